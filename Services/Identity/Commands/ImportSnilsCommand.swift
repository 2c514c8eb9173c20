import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service
import Tables

/// `identity import-snils FILE…`
struct ImportSnilsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "import-snils",
        abstract: "Enter by which СНИЛС people come in through Gosuslugi.",
        discussion: """
            CSV in UTF-8 with the columns person_number (of the roster) and snils. Only a hash under gosuslugi.snilsKey is \
            stored; delete the file afterwards. Bad lines are reported with file, line and reason, the rest is taken.
            """)

    @OptionGroup var options: ServiceOptions

    @Argument(help: "Files.")
    var paths: [String]

    @Option(help: "The school's code or name; needed where several schools have a number.")
    var school: String?

    func run() async throws {
        let school = school
        let tables = try paths.map { ($0, try NamedRows(contentsOfFile: $0, as: ImportSnils.list)) }
        let (taken, bad) = try await withParts(of: IdentityService.self, options) { parts -> (Int, [String]) in
            guard let book = PortalSettings.book(parts.configuration) else {
                throw ValidationError("gosuslugi.snilsKey is not set: the numbers cannot be stored safely.")
            }
            var (taken, bad) = (0, [String]())
            for (path, table) in tables {
                let report = try await ImportSnils(table: table, book: book, now: Date(), school: school).run(parts.database)
                taken += report.taken
                bad += report.badLines.map { "\(path):\($0.line): \($0.reason)" }
            }
            return (taken, bad)
        }
        print("\(taken) numbers taken")
        for (path, table) in tables {
            for line in table.account.withoutExcerpts.lines { print("\(path): \(line)") }
        }
        try RefusedLines.report(bad)
    }
}

/// Enters the numbers of one table, line by line.
struct ImportSnils: Sendable {
    static let list = TableKind(
        "snils",
        [
            .init("person_number", "номер", "личный номер", value: .number, isRequired: true),
            .init("snils", "СНИЛС", value: .line, isRequired: true),
        ])

    let table: NamedRows
    let book: SnilsBook
    let now: Date
    /// Its code or name, where several schools have a number.
    var school: String?

    struct Report: Sendable, Equatable {
        struct BadLine: Sendable, Equatable {
            let line: Int
            let reason: String
        }

        var taken = 0
        var badLines: [BadLine] = []
    }

    func run(_ database: Database) async throws -> Report {
        var report = Report(badLines: table.damage.map { Report.BadLine(line: $0.line, reason: $0.reason) })
        for row in table.rows {
            let (number, book, now) = (row["person_number"], book, now)
            guard let snils = Snils(row["snils"]) else {
                report.badLines.append(.init(line: row.line, reason: "this is no СНИЛС"))
                continue
            }
            do {
                let isKnown = try await database.transaction { transaction -> Bool in
                    guard let id = try NumberedPerson(number: number, school: school).find(in: transaction) else { return false }
                    try book.enter(snils, for: id, by: nil, now: now, in: transaction)
                    return true
                }
                if isKnown { report.taken += 1 } else { report.badLines.append(.init(line: row.line, reason: "nobody has the number «\(number)»")) }
            } catch let ambiguous as NumberedPerson.Ambiguous {
                report.badLines.append(.init(line: row.line, reason: ambiguous.description))
            } catch SnilsBook.Refused.isTaken {
                report.badLines.append(.init(line: row.line, reason: "this СНИЛС is entered for somebody else"))
            }
        }
        return report
    }
}
