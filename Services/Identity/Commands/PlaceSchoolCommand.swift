import ArgumentParser
import Foundation
import Postgres
import Service

/// `identity place-school --school s5 --school palace --municipality river`
struct PlaceSchoolCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "place-school",
        abstract: "Put schools or organisations into a municipality, or take them out.",
        discussion: """
            The municipality keeps the certificates of their pupils from then on; a school that lies in none keeps them itself. \
            Without options the command only prints where each school lies.
            """)

    @OptionGroup var options: ServiceOptions
    @Option(help: "The code of a school or an organisation; may be repeated.") var school: [String] = []
    @Option(help: "The code of the municipality.") var municipality: String?
    @Flag(help: "Take them out of their municipality.") var out = false

    func validate() throws {
        if school.isEmpty, municipality != nil || out { throw ValidationError("Give --school.") }
        if !school.isEmpty, (municipality != nil) == out { throw ValidationError("Give either --municipality or --out.") }
    }

    func run() async throws {
        let command = PlaceSchools(schools: school, municipality: municipality, now: Date())
        let places = try await withParts(of: IdentityService.self, options) { parts in
            let outbox = parts.outbox
            do {
                return try await parts.database.transaction { transaction in
                    try command.run(in: transaction, outbox)
                    return try Self.places(of: command.schools, in: transaction)
                }
            } catch let refused as PlaceSchools.Refused {
                throw ValidationError(refused.description)
            }
        }
        for line in places { print(line) }
    }

    /// Returns a line for each named school with its municipality; for all schools if `codes` is empty.
    static func places(of codes: [String], in transaction: borrowing Transaction) throws -> [String] {
        try transaction.rows(
            """
            select s.name || ' (' || s.code || '): ' || coalesce(m.name || ' (' || m.code || ')', 'no municipality')
            from school s left join school m on m.id = s.municipality_id
            where not s.ended and not s.is_municipality and not s.is_caterer
                and (\(codes.isEmpty) or s.code = any(\(codes))) order by s.code
            """, as: String.self)
    }
}
