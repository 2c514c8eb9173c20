import ArgumentParser
import Directory
import Foundation
import Kernel
import Service
import Tables

/// `access import-log FILE --device NAME --users USERS.csv`
struct ImportLogCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-log", abstract: "Bring in a terminal's stored log (ATTLOG).",
        discussion: """
            The log goes through the same rules as live readings: repeats dropped, directions told from who is inside. USERS.csv \
            (user,person_number) says who is who. Importing the same log again changes nothing. Passages of the days before today are \
            history: they stand in the feed at their time and raise no alert and no daily letter.
            """)

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The log.") var file: String
    @Option(help: "The device it comes from, as registered.") var device: String
    @OptionGroup var school: SchoolOption
    @Option(help: "user,person_number: who the terminal's users are.") var users: String
    @Option(help: "Days to add to every date; an old log can be shown as a recent one.") var moveDays = 0
    @Option(help: "Leave out marks before this day (after moving).") var since: String?
    @Option(help: "Leave out marks after this day (after moving).") var until: String?

    func run() async throws {
        let stored = try TerminalLog(contentsOfFile: file)
        let table = try NamedRows(contentsOfFile: users, as: CardList.users)
        var log = ImportLog(stored, device: device, users: table, movedBy: moveDays)
        log.first = since.flatMap { Day($0) } ?? log.first
        log.last = until.flatMap { Day($0) } ?? log.last
        let (wanted, school) = (log, school)
        let done = try await withParts(of: AccessService.self, options) { parts in
            let id = try await school.named(in: parts.database)
            return try await wanted.run(parts.database, parts.outbox, at: Date(), school: id)
        }
        guard let done else { throw ValidationError("there is no device «\(device)»: register it first") }
        let sum = done.result
        print("\(log.log.marks.count) marks read, \(done.inPeriod) in the period: \(sum.passages) passages, \(sum.doubleTouches) double touches, \(sum.repeats) known already")
        if !done.strangers.isEmpty { print("users without a person: \(done.strangers.sorted().joined(separator: ", "))") }
        for line in stored.account.lines { print(line) }
        for line in ImportLog.account(of: table).lines { print("\(users): \(line)") }
        try RefusedLines.report(done.refused.sorted { $0.line < $1.line }.map { "line \($0.line): \($0.reason)" })
    }
}
