import Foundation
import Support

/// The left halves of a class journal's spreads, read back from where their words stand on the sheets.
struct PrintedSpreads {
    struct Cell: Hashable {
        let gradebook: String
        /// `12.11`.
        let date: String
        /// Which of its gradebook's lessons on that day, from 0.
        let lesson: Int
        let surname: String
        /// Without spaces.
        let text: String
    }

    struct Spread {
        let gradebook: String
        let period: String
        let dates: [String]
        let surnames: [String]
        /// What stands to the right of the lessons, by surname.
        let results: [String: String]
        /// From 1.
        let sheet: Int
    }

    let pages: [String]
    private(set) var spreads: [Spread] = []
    private(set) var cells: [Cell] = []

    init(_ pdf: Data, surnames: Set<String>) async throws {
        pages = try await PrintedText.pages(of: pdf)
        for (place, words) in try await PrintedText.words(of: pdf).enumerated() {
            // Only there are dates turned.
            let dates = words.filter { $0.text.wholeMatch(of: /\d\d\.\d\d/) != nil && $0.bottom - $0.top > $0.right - $0.left }
            guard !dates.isEmpty, let title = pages[place].firstMatch(of: /(?m)^ *(.+?) +· +(\d-я четверть) *$/) else { continue }
            let names = words.filter { surnames.contains($0.text) }.sorted { $0.top < $1.top }
            read(words, dates.sorted { $0.left < $1.left }, names, of: String(title.1), in: String(title.2), sheet: place + 1)
        }
    }

    private mutating func read(
        _ words: [PrintedText.Word], _ dates: [PrintedText.Word], _ names: [PrintedText.Word], of gradebook: String, in period: String,
        sheet: Int
    ) {
        let before = spreads.filter { $0.gradebook == gradebook }.flatMap(\.dates)
        var results: [String: String] = [:]
        for name in names {
            let row = words.filter { abs($0.top + $0.bottom - name.top - name.bottom) < 8 }.sorted { $0.left < $1.left }
            // The first two are the number and the name.
            for (text, middle) in Self.joined(row).dropFirst(2) {
                guard let column = dates.firstIndex(where: { abs(($0.left + $0.right) / 2 - middle) < 3 }) else {
                    results[name.text, default: ""] += text
                    continue
                }
                let date = dates[column].text
                let lesson = (before + dates[..<column].map(\.text)).count { $0 == date }
                cells.append(Cell(gradebook: gradebook, date: date, lesson: lesson, surname: name.text, text: text))
            }
        }
        spreads.append(
            Spread(
                gradebook: gradebook, period: period, dates: dates.map(\.text), surnames: names.map(\.text), results: results, sheet: sheet)
        )
    }

    /// Words of one cell are a space apart, those of two cells twice the padding or more.
    private static func joined(_ row: [PrintedText.Word]) -> [(text: String, middle: Double)] {
        var runs: [[PrintedText.Word]] = []
        for word in row {
            if let last = runs.last?.last, word.left - last.right < 4 { runs[runs.count - 1].append(word) } else { runs.append([word]) }
        }
        return runs.map { (text: $0.map(\.text).joined(), middle: ($0[0].left + $0[$0.count - 1].right) / 2) }
    }
}
