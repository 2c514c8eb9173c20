import ArgumentParser
import Foundation
import Messaging
import Postgres
import Service
import Tables

/// `identity import-roster DIR|FILE…`
struct ImportRosterCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-roster",
        abstract: "Bring in a school's lists: schools, classes, pupils, guardians, staff.",
        discussion: """
            CSV in UTF-8 with a header row; a file is known by its columns, a folder gives school.csv, classes.csv, \
            pupils.csv, guardians.csv, staff.csv and contacts.csv. Within a school the same numbers are the same people: it may be \
            repeated as often as the lists change. A pupil moves from another school only if number, name and birthday agree. \
            Bad lines are reported with file, line and reason, the rest is taken, and the exit status is 65.
            """)

    @OptionGroup var options: ServiceOptions

    @Argument(help: "Folders or files.")
    var paths: [String]

    @Flag(help: "The lists are complete: whoever is missing has left. A list with a bad line ends nobody.")
    var complete = false

    @Flag(help: "Return when the others have been told, which needs a running service.")
    var wait = false

    @Option(help: "How long to wait, in seconds.")
    var waitSeconds = 120

    func run() async throws {
        let roster = try Roster(paths: paths)
        let (complete, wait, limit) = (complete, wait, waitSeconds)
        let report = try await withParts(of: IdentityService.self, options) { parts in
            let clock = ContinuousClock()
            let started = clock.now
            let report = try await ImportRoster(roster: roster, isComplete: complete, requiresSecondStep: SecondStepRule.isForNewSchools(parts))
                .run(parts.database, parts.outbox)
            print(report.table)
            print("in \(started.duration(to: clock.now).formatted(.units(allowed: [.seconds, .milliseconds])))")
            if complete, report.pupils.ended > 0, report.pupils.added > 0 {
                let anew = try await parts.database.read { try CameAnew.all(in: $0) }
                if let warning = CameAnew.warning(anew) { print(warning) }
            }
            if wait { try await OutboxEmptied(database: parts.database).wait(upTo: .seconds(limit)) }
            return report
        }
        for table in roster.tables {
            for line in table.account.lines { print("\(table.name): \(line)") }
        }
        for line in report.moves ?? [] { print(line) }
        for line in report.account?.lines ?? [] { print(line) }
        let refused: [String] = roster.described(report.badLines).map { line, _, subject in
            "\(line)\(subject.map { " (\($0))" } ?? "")"
        }
        try RefusedLines.report(refused, consequence: report.whoWasNotEnded)
    }
}

extension ImportRoster.Report {
    /// What `--complete` has left undone because of bad lines; nil if nothing.
    var whoWasNotEnded: String? {
        spared.map { kinds in
            """
            --complete ended nobody among the \(kinds.map(\.rawValue).joined(separator: " and the ")), because of the refused lines. \
            Whoever is missing there keeps all rights until you correct those lines and import again.
            """
        }
    }

    /// The counts as a table for a terminal.
    var table: String {
        func row(_ cells: [String]) -> String {
            cells.enumerated().map { index, cell in
                let blank = String(repeating: " ", count: max(0, 10 - cell.count))
                return index == 0 ? cell + blank : blank + cell
            }.joined()
        }
        var lines = [row(["", "new", "changed", "as before", "left"])]
        for (name, count) in [
            ("schools", schools), ("classes", classes), ("pupils", pupils), ("guardians", guardians), ("staff", staff),
        ] {
            lines.append(row([name, "\(count.added)", "\(count.changed)", "\(count.unchanged)", "\(count.ended)"]))
        }
        return lines.joined(separator: "\n")
    }
}
