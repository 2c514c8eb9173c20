import Foundation
import Kernel
import Tables

/// A cell of a list with one phone number or several. Only the first is stored.
struct PhoneCell {
    let first: PhoneNumber
    /// The further numbers as they are written; empty where there are none.
    let others: String

    /// - Returns: nil where the cell does not begin with a number, or goes on with something that is none.
    static func read(_ cell: String) -> PhoneCell? {
        if let only = PhoneNumber(cell) { return PhoneCell(first: only, others: "") }
        guard cell.count <= 200 else { return nil }
        let text = cell.replacingOccurrences(of: " или ", with: ",").replacingOccurrences(of: " и ", with: ",")
        let separators: Set<Character> = [",", ";", "/", " "]
        for end in text.indices where separators.contains(text[end]) {
            guard let number = PhoneNumber(String(text[..<end])) else { continue }
            let rest = String(text[end...].drop(while: { separators.contains($0) }))
            let digits = rest.prefix(while: { !$0.isLetter }).count(where: { $0.isNumber })
            // Blanks also stand inside a number, and only a Russian one has a known length.
            let isApart: Bool = text[end] == " " ? (number.text.hasPrefix("+7") && digits >= 10) : digits >= 5
            if isApart { return PhoneCell(first: number, others: rest) }
        }
        return nil
    }
}

extension CellAccount {
    /// Reports as skipped the phone numbers of a cell that nobody gets.
    ///
    /// `adults` are the parents who were read from the table, and `divided` is ``FamilyRows/divided``.
    mutating func noteFurtherPhones(
        in table: Table, beside adults: ArraySlice<Roster.Line<GuardianLine>>, divided: [String: Set<Int>]
    ) {
        let keys: [String] = ["phone"] + FamilyRows.phoneColumns
        let byLine: [Int: [Roster.Line<GuardianLine>]] = Dictionary(grouping: adults, by: \.number)
        let why = Sentence("Only the first phone number of a cell is stored.")
        for key in keys where table.places[key] != nil {
            for row in table.rows {
                if let named = NamedPhones(row[key]) {
                    let given: [String] = (byLine[row.line] ?? []).compactMap(\.content.contact.phone)
                    let left: [String] = named.phones.map(\.number.text).filter { !given.contains($0) }
                    let unowned = Sentence(
                        "The row has no adult whom this number is said of, or who lacks one.")
                    skip(table.place(ofLine: row.line), cells: left.map(PhoneNumber.spaced), why: unowned)
                    if left.count < named.phones.count {
                        guess(Sentence("Where a cell says whose each number is, each parent gets his or her own."))
                    }
                    continue
                }
                if divided[key]?.contains(row.line) == true { continue }
                guard key != "pupil_phone", let phones = PhoneCell.read(row[key]), !phones.others.isEmpty else {
                    continue
                }
                skip(table.place(ofLine: row.line), cells: [phones.others], why: why)
            }
        }
    }
}
