import ArgumentParser
import Events
import Foundation
import Kernel
import Postgres
import Service

/// `identity place-school --school s5 --school palace --municipality river --from 2027-09-01`
struct PlaceSchoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "place-school",
        abstract: "Put schools or organisations into a municipality, or take them out.",
        discussion: """
            The municipality counts their days in its figures and keeps the certificates of their pupils; a school that lies in none \
            keeps them itself. A placement replaces whatever was entered for its first day and later ones. \
            Without options the command only prints where each school lies.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The code of a school or an organisation; may be repeated.") var school: [String] = []
    @Option(help: "The code of the municipality.") var municipality: String?
    @Flag(help: "Take them out of their municipality.") var out = false
    @Option(help: "The first day, as 2027-09-01. By default a first placement covers all earlier days, and a later one begins today.")
    var from: String?

    func validate() throws {
        if school.isEmpty, municipality != nil || out || from != nil { throw ValidationError("Give --school.") }
        if !school.isEmpty, (municipality != nil) == out { throw ValidationError("Give either --municipality or --out.") }
        if let from, Day(from).map({ $0.year >= 2000 }) != true { throw ValidationError("--from is a day such as 2027-09-01.") }
    }

    func run() async throws {
        let command = PlaceSchools(schools: school, municipality: municipality, from: from.flatMap { Day($0) }, now: Date())
        let places = try await withParts(of: IdentityService.self, options) { parts in
            let outbox = parts.outbox
            do {
                return try await parts.database.transaction { transaction in
                    try Self.places(of: command.schools, changes: command.run(in: transaction, outbox), in: transaction)
                }
            } catch let refused as PlaceSchools.Refused {
                throw ValidationError(refused.description)
            }
        }
        for line in places { print(line) }
    }

    /// Returns a line for each named school with its municipalities and their days; for all schools if `codes` is empty.
    ///
    /// - Parameter changes: each gets a further line under its school.
    static func places(
        of codes: [String], changes: [UUID: [SchoolPlacements.Change]] = [:], in transaction: borrowing Transaction
    ) throws -> [String] {
        let towns: [UUID: String] = try Dictionary(
            uniqueKeysWithValues: transaction.rows(
                "select id, name || ' (' || code || ')' from school where is_municipality", as: UUID.self, String.self))
        let chosen: SQL = "not ended and not is_municipality and not is_caterer and (\(codes.isEmpty) or code = any(\(codes)))"
        let placements: [UUID: [SchoolPlacement]] = try Dictionary(
            uniqueKeysWithValues: SchoolPlacements.of(schoolsWhere: chosen, in: transaction).map { ($0.school, $0.all) })
        let schools: [(UUID, String)] = try transaction.rows(
            "select id, name || ' (' || code || ')' from school where \(chosen) order by code", as: UUID.self, String.self)
        return schools.flatMap { id, name -> [String] in
            let places: [String] = (placements[id] ?? []).map { one in
                let words: [String?] = [towns[one.municipalityID], one.first.map { "from \($0.iso)" }, one.last.map { "to \($0.iso)" }]
                return words.compactMap(\.self).joined(separator: " ")
            }
            let moved: [String] = (changes[id] ?? []).map { change in
                let days: String = change.first.map { "from \($0.iso)" } ?? "of all days"
                let names: [String] = [change.former, change.new].map { $0.flatMap { towns[$0] } ?? "no municipality" }
                return "  Its figures \(days) to \(change.last.iso), closed months included, have passed from \(names[0]) to \(names[1])."
            }
            return ["\(name): \(places.isEmpty ? "no municipality" : places.joined(separator: "; "))"] + moved
        }
    }
}
