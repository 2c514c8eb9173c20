import ArgumentParser
import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// `identity api-key issue --school s5 --name "Nightly export" --scope roster --last-day 2027-12-31`
struct APIKeyCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "api-key", abstract: "Issue, list and revoke the read-only keys of programs.",
        subcommands: [Issue.self, List.self, Revoke.self])

    struct Issue: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Issue a key for a school or a municipality, and print its secret once.",
            discussion: """
                Each scope is granted in the name of the member of staff who may grant it: the director, the accountant for money, or \
                the authorised body for town. It ends with that person's role. The standard output holds only the secret.
                """)

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption
        @Option(help: "The program's name, as the school reads it.") var name: String
        @Option(help: "roster, passages, money, meals, journal or town; may be repeated.") var scope: [String]
        @Option(help: "The last day on which the key works, as 2027-12-31; at most two years ahead.") var lastDay: String
        @Option(help: "A grantor's number in the school's lists, where several may grant a scope; may be repeated.")
        var grantor: [String] = []

        func run() async throws {
            let (secret, notes) = try await withParts(of: IdentityService.self, options) { parts in
                try await parts.database.transaction { [outbox = parts.outbox] in try issue(at: Date(), in: $0, outbox) }
            }
            FileHandle.standardError.write(Data(notes.map { $0 + "\n" }.joined().utf8))
            print(secret.text)
        }

        /// Returns the secret, and the lines that tell the key's number and its grantors.
        func issue(at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> (secret: APISecret, notes: [String]) {
            let place: SchoolRecord = try APIKeyCommand.place(school.typed, in: tx)
            let title: String = name.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            let possible: [APIScope] = APIKey.scopes(at: place)
            let scopes: [APIScope] = possible.filter { scope.contains($0.rawValue) }
            guard (1...APIKeyInputs.longestName).contains(title.count) else {
                throw ValidationError("--name has 1 to \(APIKeyInputs.longestName) characters.")
            }
            guard scopes.count == Set(scope).count else {
                throw ValidationError("At «\(place.name)» --scope is one of: \(possible.map(\.rawValue).joined(separator: ", ")).")
            }
            let wrongDay: ValidationError = ValidationError("--last-day is a day within two years from today, written as 2027-12-31.")
            guard let last: Day = Day(lastDay) else { throw wrongDay }
            let changes: ChangeAPIKeys = ChangeAPIKeys(school: place, by: nil, now: now, outbox: outbox, isByOperator: true)
            let key: ChangeAPIKeys.Issued
            do {
                key = try changes.issue(title, grantors(of: scopes, at: place, in: tx), lastDay: last, in: tx)
            } catch ChangeAPIKeys.Refused.lastDay {
                throw wrongDay
            }
            let granted: [APIKey.Scope] = try APIKey.one(key.id, at: place.id, in: tx)?.scopes ?? []
            let notes: [String] = granted.map { "\($0.scope.rawValue) is granted by \($0.grantor?.full ?? "nobody")." }
            return (key.secret, ["The key's number is \(key.number)."] + notes)
        }

        /// Returns the grantor of each scope: the only person who may grant it, or the only such person that `--grantor` names.
        private func grantors(of scopes: [APIScope], at place: SchoolRecord, in tx: borrowing Transaction) throws -> [APIScope: UUID] {
            let staff: [(UUID, String, String)] = try tx.rows(
                """
                select p.id, coalesce(n.number, p.roster_number, p.id::text), p.surname || ' ' || p.given_name
                from person p left join list_number n on n.person_id = p.id and n.school_id = \(place.id)
                where p.id in (select person_id from role_held where school_id = \(place.id) and not ended) order by 2
                """, as: UUID.self, String.self, String.self)
            if let unknown: String = grantor.first(where: { number in !staff.contains { $0.1 == number } }) {
                throw ValidationError("Nobody on the staff of «\(place.name)» has the number \(unknown).")
            }
            let roles: [UUID: [RoleHeld]] = try Directory.roles(of: Set(staff.map(\.0)), in: tx)
            for (person, number, name) in staff where grantor.contains(number) {
                guard scopes.contains(where: { $0.mayBeGranted(by: roles[person] ?? [], at: place.id) }) else {
                    throw ValidationError("\(number) (\(name)) may grant none of these scopes.")
                }
            }
            return try scopes.reduce(into: [:]) { granted, scope in
                let able: [(UUID, String, String)] = staff.filter { scope.mayBeGranted(by: roles[$0.0] ?? [], at: place.id) }
                let meant: [(UUID, String, String)] = able.count == 1 ? able : able.filter { grantor.contains($0.1) }
                guard !able.isEmpty else { throw ValidationError("Nobody at «\(place.name)» has the role that grants \(scope.rawValue).") }
                guard meant.count == 1 else {
                    let choice: String = able.map { "\($0.1) (\($0.2))" }.joined(separator: ", ")
                    throw ValidationError("Say who grants \(scope.rawValue). Give --grantor one of: \(choice).")
                }
                granted[scope] = meant[0].0
            }
        }
    }

    struct List: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Print the number, name, last day and scopes in force of each valid key that reads a school or a municipality.")

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption

        func run() async throws {
            let keys: [APIKey] = try await withParts(of: IdentityService.self, options) { parts in
                try await parts.database.read { tx in
                    let place: SchoolRecord = try APIKeyCommand.place(school.typed, in: tx)
                    return try APIKey.listed(at: place, now: Date(), in: tx).filter { $0.isAlive(on: place.zone.day(of: Date())) }
                }
            }
            for key in keys {
                let scopes: String = key.scopes.filter(\.isInForce).map(\.scope.rawValue).joined(separator: ",")
                print([key.number, key.name, key.lastDay.iso, scopes].joined(separator: "\t"))
            }
        }
    }

    struct Revoke: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(abstract: "Revoke a key for good, at every school.")

        @OptionGroup var options: ServiceOptions
        @Argument(help: "The key's number, as `api-key list` prints it.") var number: String

        func run() async throws {
            let name: String = try await withParts(of: IdentityService.self, options) { parts in
                try await parts.database.transaction { [outbox = parts.outbox] in try revoke(at: Date(), in: $0, outbox) }
            }
            print("The key «\(name)» is revoked.")
        }

        /// Returns the key's name.
        func revoke(at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> String {
            let key: (UUID, UUID, String)? = try tx.first(
                "select id, school_id, name from api_key where number = \(APIKey.number(typed: number))",
                as: UUID.self, UUID.self, String.self)
            guard let (id, issuer, name) = key, let place: SchoolRecord = try Directory.school(issuer, in: tx) else {
                throw ValidationError("No key has this number.")
            }
            try ChangeAPIKeys(school: place, by: nil, now: now, outbox: outbox, isByOperator: true).end(id, in: tx)
            return name
        }
    }

    /// Returns the school or municipality that `--school` names; without it, the only one.
    private static func place(_ typed: String?, in tx: borrowing Transaction) throws -> SchoolRecord {
        let choice: SchoolChoice = try SchoolChoice(
            among: "select id, code, name from school where not ended and not is_caterer order by code", in: tx)
        let id: UUID
        do { id = try choice.school(typed) } catch { throw ValidationError(error.description) }
        guard let place: SchoolRecord = try Directory.school(id, in: tx) else { throw ValidationError("The school has ended.") }
        return place
    }
}
