public import Foundation

/// Checks that a list means the same in the shapes that schools give it: with rows that are no data, with a cell left
/// empty, and as a document of Word or LibreOffice.
public enum OtherShapes {
    /// What an importer has made of a file.
    public struct Outcome: Sendable, Equatable {
        /// A text for each record.
        public var stored: [String]
        /// The refused rows, or the refusal of the file.
        public var refused: [String]
        /// The lines of its account.
        public var said: [String]

        public init(stored: [String], refused: [String], said: [String]) {
            self.stored = stored
            self.refused = refused
            self.said = said
        }
    }

    private static let totals: [String] = [
        "Итого", "ИТОГО:", "Всего", "Всего часов", "Всего по списку", "Общее количество", "Всего записей в списке",
    ]
    private static let signatures: [String] = [
        "Директор школы ________ Зуева А.А.", "Классный руководитель: Громова И. П.", "Составила ______ /Савина И.Л./",
    ]
    private static let captions: [String] = ["Директор", "Заказчик:", "Поставщик:"]
    private static let footers: [String] = ["Страница 1 из 2", "Дата формирования: 20.11.2026", "* по данным школы"]
    private static let sections: [String] = ["Раздел 2. Повторение (4 ч)", "Повторение изученного – 12 часов"]

    /// - Parameters:
    ///   - rows: a sample that is taken whole, with its header in the first row.
    ///   - seed: chooses the wordings.
    ///   - keepsSections: whether the importer stores headings of sections, so that none is added.
    ///   - bring: imports a file with this name, and takes it all back.
    /// - Returns: what was misread. A test expects nothing.
    public static func misread(
        _ rows: [[String]], seed: Int, keepsSections: Bool = false, bring: (Data, String) async throws -> Outcome
    ) async throws -> [String] {
        func book(_ rows: [[String]]) -> SampleBook {
            var book = SampleBook("")
            book.sheets[0].rows = rows
            return book
        }
        let clean: Outcome = try await bring(book(rows).xlsx, "list.xlsx")
        guard clean.refused.isEmpty, !clean.stored.isEmpty else { return ["the sample is not taken: \(clean)"] }
        var misread: [String] = []
        func check(_ what: String, _ outcome: Outcome, isNamed: Bool) {
            if outcome.stored != clean.stored || !outcome.refused.isEmpty || isNamed && outcome.said == clean.said {
                misread.append("\(what) gives \(outcome) in place of \(clean)")
            }
        }
        check("DOCX", try await bring(book(rows).docx, "list.docx"), isNamed: false)
        var all: [[String]] = rows
        for (row, place) in added(to: rows, seed: seed, keepsSections: keepsSections) {
            var changed: [[String]] = rows
            changed.insert(row, at: place ?? changed.count)
            all.insert(row, at: place ?? all.count)
            check("the row \(row)", try await bring(book(changed).xlsx, "list.xlsx"), isNamed: true)
        }
        check("DOCX with all added rows", try await bring(book(all).docx, "list.docx"), isNamed: true)
        check("ODT with all added rows", try await bring(book(all).odt, "list.odt"), isNamed: true)

        // An empty cell changes only its own row's record, and that does not vanish without a word.
        let others: Outcome = try await bring(book(Array(rows.dropLast())).xlsx, "list.xlsx")
        let kept: Set<String> = Set(others.stored).intersection(clean.stored)
        let last: [String] = rows[rows.count - 1]
        for column in last.indices where !last[column].isEmpty && last.count(where: { !$0.isEmpty }) > 1 {
            var changed: [[String]] = rows
            changed[rows.count - 1][column] = ""
            let outcome: Outcome = try await bring(book(changed).xlsx, "list.xlsx")
            let isNamed: Bool = !outcome.refused.isEmpty || outcome.said != clean.said
            if !isNamed, !kept.isSubset(of: outcome.stored) || outcome.stored == others.stored {
                misread.append("an empty cell for «\(last[column])» gives \(outcome) in place of \(clean)")
            }
        }
        return misread
    }

    /// A row of each kind with the index at which it is inserted; nil for the end.
    private static func added(to rows: [[String]], seed: Int, keepsSections: Bool) -> [(row: [String], place: Int?)] {
        var random = SeededGenerator(seed: seed)
        func one(of texts: [String]) -> String { texts[random.below(texts.count)] }
        let width: Int = rows[0].count
        var added: [(row: [String], place: Int?)] = [
            (["\(one(of: totals)) \(rows.count - 1)"], nil), ([one(of: signatures)], nil), ([one(of: footers)], nil),
            ([one(of: captions)], nil),
        ]
        if !keepsSections { added.append(([one(of: sections)], 1 + random.below(rows.count - 1))) }
        // `1 2` may be a row of a list of two columns.
        if width > 2 { added.append(((1...width).map { "\($0)" }, 1)) }
        return added
    }
}
