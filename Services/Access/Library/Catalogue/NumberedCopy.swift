import Foundation
import Kernel
import Postgres

/// A copy with an inventory number, found however the number is typed or scanned.
struct NumberedCopy: Sendable, Equatable {
    let id: UUID
    let bookID: UUID
    let number: String
    let isWrittenOff: Bool

    /// The copy that a text names, also one that is written off; nil if there is none, or if two fit equally well.
    static func named(_ typed: String, at school: UUID, in tx: borrowing Transaction) throws -> NumberedCopy? {
        let typed = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        let copies = try sharingDigits(with: [typed], at: school, in: tx)
        if let exact = copies.first(where: { $0.number == typed }) { return exact }
        let spellings = [typed, RussianTyping.onRussianKeys(typed), RussianTyping.onLatinKeys(typed)]
        // Leading zeros are ignored last: a library may have both 017 and 17.
        for keepsZeros in [true, false] {
            let keys = copies.map { key($0.number, keepsZeros: keepsZeros) }
            for wanted in spellings.map({ key($0, keepsZeros: keepsZeros) }) {
                let fitting = zip(copies, keys).filter { $1 == wanted }
                if let first = fitting.first { return fitting.count == 1 ? first.0 : nil }
            }
        }
        return nil
    }

    /// The copies of a school whose numbers have the same digits from 1 to 9 as one of these.
    static func sharingDigits(with numbers: [String], at school: UUID, in tx: borrowing Transaction) throws -> [NumberedCopy] {
        let digits = numbers.map { String(decoding: $0.utf8.filter { (49...57).contains($0) }, as: UTF8.self) }
        return try tx.records(
            """
            select id, book_id, number, ended_on is not null as is_written_off from library_copy
            where school_id = \(school) and number is not null and regexp_replace(number, '[^1-9]', '', 'g') = any(\(digits))
            """
        ) { try NumberedCopy(id: $0["id"], bookID: $0["book_id"], number: $0["number"], isWrittenOff: $0["is_written_off"]) }
    }

    /// What all spellings of a number have in common: its runs of letters and of digits. «№ б 9001» and «Б-9001» both give «Б», «9001».
    ///
    /// Runs of digits stay apart, so that 2024-15 is not 202-415.
    static func key(_ number: String, keepsZeros: Bool = true) -> [String] {
        let bare = RussianTyping.withLatinTwins(number.folded).drop { $0.isWhitespace || "№#".contains($0) }
        var runs: [String] = []
        var wasDigit: Bool?
        for sign in bare {
            // A sign at the very beginning separates nothing: it may be a Russian letter typed in the Latin layout.
            if sign.isWhitespace || !runs.isEmpty && "-‐‑‒–—−/._".contains(sign) {
                wasDigit = nil
                continue
            }
            if sign.isNumber != wasDigit { runs.append("") }
            runs[runs.count - 1].append(sign)
            wasDigit = sign.isNumber
        }
        return keepsZeros ? runs : runs.map { String($0.drop { $0 == "0" }) }
    }
}
