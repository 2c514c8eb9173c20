import ArgumentParser
import Directory
import Foundation
import Kernel
import Postgres
import Service
import Tables

/// `access import-cards FILE --school NAME`
struct ImportCardsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-cards", abstract: "Give cards to people: person_number,kind,number, the number in any notation.")

    @OptionGroup var options: ServiceOptions
    @Argument(help: "The list.") var file: String
    @OptionGroup var school: SchoolOption
    @OptionGroup var cards: CardFormatOptions
    @Flag(help: "Return when no line waits for its person any more.") var wait = false
    @Option(help: "How long to wait, in seconds.") var waitSeconds = 120

    func run() async throws {
        let format = cards.format()
        let table = try CardList.read(file, format: format)
        let (school, wait, limit) = (school, wait, waitSeconds)
        let report = try await withParts(of: AccessService.self, options) { parts in
            let id = try await school.chosen(in: parts.database)
            let outbox = parts.outbox
            var report = try await parts.database.transaction {
                try ImportCards(table, school: id, format: format).run(in: $0, outbox: outbox)
            }
            let end = ContinuousClock.now + .seconds(limit)
            while wait, report.waiting > 0, ContinuousClock.now < end {
                // The running service applies what waits as soon as it hears of the person.
                try await Task.sleep(for: .milliseconds(250))
                report.waiting = try await parts.database.read { try ImportCards.waiting(in: $0) }
            }
            return report
        }
        print("\(report.assigned) given, \(report.unchanged) as before, \(report.waiting) wait for their people, \(report.bad.count) bad")
        if report.withoutCard > 0 { print("\(report.withoutCard) lines have no card, and are skipped") }
        for line in table.account.lines + CardList.namesBesideNumbers(in: table).lines { print(line) }
        try RefusedLines.report(report.bad.map { "line \($0.line): \($0.reason)" })
    }
}
