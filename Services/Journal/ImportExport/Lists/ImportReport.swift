import Directory
import Foundation
import Kernel
import Postgres
import Tables

/// What became of a list.
package struct ImportReport: Sendable, Equatable {
    package struct BadLine: Sendable, Equatable, Comparable {
        package let line: Int
        let why: Sentence
        package var reason: String { "\(why)" }

        init(line: Int, why: Sentence) {
            self.line = line
            self.why = why
        }

        init(line: Int, reason: String) { self.init(line: line, why: Sentence(reason)) }

        package static func < (left: BadLine, right: BadLine) -> Bool { left.line < right.line }
    }

    /// Lines that hold now, whether they changed anything or not.
    var taken = 0
    /// Lines about people who are not known yet.
    var waiting = 0
    package var bad: [BadLine] = []
    /// What the operator should know besides.
    var notes: [String] = []
    /// The cells that are stored nowhere although their lines are not refused, and what was guessed.
    package var account = CellAccount()
    /// By line, the sheet and the row, where a list has several sheets.
    package private(set) var sheetRows: [Int: Sentence] = [:]

    init() {}

    init(_ table: NamedRows, columns: [String]) {
        bad = table.damage.map { BadLine(line: $0.line, why: $0.why) }
        account = table.account
        for line in table.rows.map(\.line) + table.damage.map(\.line) where table.place(ofLine: line).values.count > 1 {
            sheetRows[line] = table.place(ofLine: line)
        }
        let missing = columns.filter { !table.columns.contains($0) }
        if !missing.isEmpty { bad.append(BadLine(line: 1, reason: "columns are missing: \(missing.joined(separator: ", "))")) }
    }

    mutating func refuse(_ line: Int, _ reason: String) { refuse(line, Sentence(reason)) }

    mutating func refuse(_ line: Int, _ why: Sentence) { bad.append(BadLine(line: line, why: why)) }

    package var text: String {
        var parts = ["\(taken) lines taken"]
        if waiting > 0 { parts.append("\(waiting) wait for their pupils") }
        if !bad.isEmpty { parts.append("\(bad.count) not taken") }
        return ([parts.joined(separator: ", ")] + notes).joined(separator: "\n")
    }
}

/// Somebody of the staff as a list names him.
enum ListedStaff {
    /// By his number, also where a spreadsheet has dropped the zeros in front and nobody else can be meant.
    static func find(_ number: String, at school: UUID, in transaction: borrowing Transaction) throws -> PersonRecord? {
        var found: [String: PersonRecord] = [:]
        for candidate in LostZeros.candidates(number) where found[number] == nil {
            found[candidate] = try Directory.person(rosterNumber: candidate, school: school, in: transaction)
        }
        return LostZeros.find(number, in: found)
    }
}
