import ArgumentParser
import Directory
import Foundation
import Kernel
import Postgres
import Service

/// `identity school list`, and the commands that change a school.
struct SchoolCommand: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "school", abstract: "List, rename, close and reopen schools, and correct a time zone.",
        subcommands: [List.self, Rename.self, SetZone.self, Close.self, Reopen.self])

    struct List: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Print each school's code, name, time zone, number of pupils and closing day.")

        @OptionGroup var options: ServiceOptions

        func run() async throws {
            let lines: [String] = try await withParts(of: IdentityService.self, options) { parts in
                try await parts.database.read { try Self.lines(in: $0) }
            }
            for line in lines { print(line) }
        }

        static func lines(in tx: borrowing Transaction) throws -> [String] {
            try tx.rows(
                """
                select concat_ws(E'\\t', code, name, time_zone,
                    'pupils: ' || (select count(*) from pupil where school_id = s.id and not ended),
                    coalesce('closed from ' || to_char(closed_on, 'YYYY-MM-DD'), 'open'))
                from school s where not ended and not is_municipality and not is_caterer order by code
                """, as: String.self)
        }
    }

    struct Rename: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Give a school a new name.",
            discussion: "Issued documents keep the old name. The office changes the full name on its letterhead.")

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption
        @Option(help: "The new name, as families read it.") var name: String

        func run() async throws {
            let name: String = name.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            guard (1...200).contains(name.count) else { throw ValidationError("--name has 1 to 200 characters.") }
            try await SchoolCommand.change(school, options) { found, parts in
                let namesakes: [String] = try await parts.database.rows(
                    "select code from school where name = \(name) and id <> \(found.id) and not ended", as: String.self)
                for code in namesakes { print("The school \(code) has this name too. People cannot tell the two apart in lists.") }
                return (.name(name), "is called «\(name)»")
            }
        }
    }

    struct SetZone: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            commandName: "set-zone", abstract: "Correct a school's time zone.",
            discussion: "Bells and deadlines keep their hours by the new clock. What is recorded keeps its moment and its day.")

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption
        @Option(help: "The time zone, such as Asia/Yekaterinburg.") var zone: String

        func run() async throws {
            guard let known = SchoolZone(zone) else { throw ValidationError("«\(zone)» is no time zone. Write it as Europe/Samara.") }
            try await SchoolCommand.change(school, options) { _, _ in (.zone(known), "is in the time zone \(known.identifier)") }
        }
    }

    struct Close: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(
            abstract: "Show what a school leaves unfinished, and with --yes close it.",
            discussion:
                "A closed school starts no enrolment, sale or top-up, and sends no digests or alerts. Its staff still read and export.")

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption
        @Option(help: "The first day on which it is closed, as 2027-09-01; today by default.") var from: String?
        @Flag(help: "Close it. Without this flag the command changes nothing.") var yes: Bool = false

        func run() async throws {
            let first: Day? = from.flatMap { Day($0) }
            guard (first == nil) == (from == nil) else { throw ValidationError("--from is a day such as 2027-09-01.") }
            try await SchoolCommand.change(school, options) { found, parts in
                let today: Day = found.zone.day(of: Date())
                let day: Day = first ?? min(found.closedOn ?? today, today)
                guard day >= today || day == found.closedOn else {
                    throw ValidationError("--from may not be in the past: what the school has done since then stays done.")
                }
                print("«\(found.name)» leaves unfinished:")
                for line in try await ClosingPreview(school: found.id).lines(parts.database, parts.outbox) { print("  \(line)") }
                guard yes else { return (nil, "is unchanged. Repeat the command with --yes to close it from \(day.iso)") }
                return (.close(from: day), "is closed from \(day.iso)")
            }
        }
    }

    struct Reopen: AsyncParsableCommand {
        static let configuration: CommandConfiguration = CommandConfiguration(abstract: "Take back a school's closing.")

        @OptionGroup var options: ServiceOptions
        @OptionGroup var school: SchoolOption

        func run() async throws { try await SchoolCommand.change(school, options) { _, _ in (.reopen, "is open") } }
    }

    private struct Found: Sendable {
        let id: UUID
        let name: String
        let zone: SchoolZone
        let closedOn: Day?
    }

    /// Finds the school, makes the change that `decide` returns, and prints its words after the school's name.
    private static func change(
        _ option: SchoolOption, _ options: ServiceOptions, _ decide: (Found, Parts) async throws -> (ChangeSchool.Change?, String)
    ) async throws {
        let typed: String? = option.typed
        try await withParts(of: IdentityService.self, options) { parts in
            let found: Found = try await parts.database.read { try find(typed, in: $0) }
            let (change, words) = try await decide(found, parts)
            if let change {
                let command: ChangeSchool = ChangeSchool(school: found.id, change: change, now: Date())
                _ = try await parts.database.transaction { [outbox = parts.outbox] in try command.run(in: $0, outbox) }
            }
            print("«\(found.name)» \(words).")
        }
    }

    private static func find(_ typed: String?, in tx: borrowing Transaction) throws -> Found {
        let choice = try SchoolChoice(
            among: "select id, code, name from school where not ended and not is_municipality and not is_caterer order by code", in: tx)
        let id: UUID
        do { id = try choice.school(typed) } catch { throw ValidationError(error.description) }
        let row = try tx.first("select name, time_zone, closed_on from school where id = \(id)", as: String.self, String.self, Day?.self)
        return Found(id: id, name: row?.0 ?? "", zone: row.flatMap { SchoolZone($0.1) } ?? .moscow, closedOn: row?.2)
    }
}
