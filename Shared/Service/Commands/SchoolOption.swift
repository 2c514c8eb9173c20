public import ArgumentParser
import Directory
public import Foundation
public import Postgres

/// The option `--school` of the commands that act on one school.
public struct SchoolOption: ParsableArguments, Sendable {
    @Option(name: .customLong("school"), help: ArgumentHelp("The school's code or full name, if there are several.", valueName: "school"))
    public var typed: String?

    public init() {}

    /// Returns the school that the option means. It waits half a minute for a school that is just arriving from Identity.
    public func chosen(in database: Database) async throws -> UUID { try await Self.school(typed, option: "--school", in: database) }

    /// Does the same for the value of another option, which a refusal then names.
    public static func school(_ typed: String?, option: String, in database: Database) async throws -> UUID {
        let deadline: ContinuousClock.Instant = .now + .seconds(30)
        while true {
            let choice: SchoolChoice = try await database.read { try SchoolChoice(in: $0) }
            do {
                return try choice.school(typed)
            } catch {
                guard error.isUnknown, .now < deadline else { throw ValidationError(error.description.replacing("--school", with: option)) }
            }
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Returns the school that the option names; nil if it was left out.
    public func named(in database: Database) async throws -> UUID? { typed == nil ? nil : try await chosen(in: database) }
}
