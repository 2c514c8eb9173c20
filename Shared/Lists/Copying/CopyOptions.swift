public import ArgumentParser
import Directory
public import Foundation
public import Messaging
public import Postgres
import Service
import Web

/// The options of a command that copies a template from one school to many.
public struct CopyOptions: ParsableArguments, Sendable {
    @Option(help: ArgumentHelp("The code or name of the school to copy from.", valueName: "school"))
    var from: String

    @Option(parsing: .upToNextOption, help: ArgumentHelp("The codes or names of the schools to copy to.", valueName: "school"))
    var to: [String]

    @Option(parsing: .upToNextOption, help: ArgumentHelp("The parts that take the place of a school's own.", valueName: "part"))
    var replace: [String] = []

    @Option(parsing: .upToNextOption, help: ArgumentHelp("The parts that are not copied.", valueName: "part"))
    var skip: [String] = []

    @Flag(help: "Print what would change, and change nothing.")
    var dryRun: Bool = false

    public init() {}

    /// Checks all options, reads the template once, and applies it to each school in a transaction of its own.
    ///
    /// - Parameter say: takes each line of the report, as soon as its school is done.
    public func run<Template: SchoolTemplate>(
        _ database: Database, _ outbox: Outbox, at now: Date = Date(), read: @escaping CopyEndpoint<Template>.Reader,
        say: (String) -> Void = { print($0) }
    ) async throws {
        let modes: [TemplatePart: TemplatePart.Mode] = try modes(of: Template.parts)
        let source: UUID = try await SchoolOption.school(from, option: "--from", in: database)
        let schools: [SchoolRecord] = try await targets(besides: source, in: database)
        let template: Template = try await database.read { try read(source, now, $0) }
        for school in schools {
            let target = TemplateTarget(school, modes: modes, by: nil, at: now, isPreview: dryRun, outbox: outbox)
            let apply: @Sendable (borrowing Transaction) throws -> [TemplateOutcome] = { try template.apply(to: target, in: $0) }
            let outcomes: [TemplateOutcome] =
                if dryRun { try await database.dryRun(apply) } else { try await database.transaction { try apply($0) } }
            say("«\(school.name)»: \(outcomes.flatMap(\.changes).count) changes\(dryRun ? " would be made" : "")")
            for line in outcomes.flatMap(\.lines) { say("  \(line)") }
        }
    }

    private func modes(of parts: [TemplatePart]) throws -> [TemplatePart: TemplatePart.Mode] {
        let keys: [String] = parts.map(\.key)
        if let unknown = (replace + skip).first(where: { !keys.contains($0) }) {
            throw ValidationError("There is no part «\(unknown)». The parts are: \(keys.joined(separator: ", ")).")
        }
        if let both = replace.first(where: skip.contains) { throw ValidationError("«\(both)» is named by both --replace and --skip.") }
        return parts.reduce(into: [:]) { $0[$1] = skip.contains($1.key) ? .skip : replace.contains($1.key) ? .replace : .add }
    }

    private func targets(besides source: UUID, in database: Database) async throws -> [SchoolRecord] {
        var schools: [SchoolRecord] = []
        for typed in to {
            let id: UUID = try await SchoolOption.school(typed, option: "--to", in: database)
            guard id != source else { throw ValidationError("«\(typed)» is the school to copy from.") }
            guard let school = try await database.read({ try Directory.school(id, in: $0) }), school.takesCopies else {
                throw ValidationError("«\(typed)» is closed.")
            }
            if !schools.contains(where: { $0.id == id }) { schools.append(school) }
        }
        return schools
    }
}
