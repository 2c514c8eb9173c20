import Spreadsheet

/// Puts the parts of a paper on numbered sheets.
struct Pagination {
    let paper: Paper
    let type: Typesetter
    let words: PaperWords

    var sheets: [Sheet] {
        if paper.binding == .halves, !paper.parts.isEmpty { return HalfSheets(paper: paper, type: type, words: words).sheets }
        let parts = paper.parts.isEmpty ? [Paper.Part(blocks: [])] : paper.parts
        guard case .book(let signature) = paper.binding else {
            let all = joined(parts, after: [])
            let numbers = Self.numbers(of: all)
            return zip(all, numbers).map { numbered($0, words.page($1, of: numbers[numbers.count - 1])) }
        }
        let book = bound(parts, signature)
        return zip(book, Self.numbers(of: book)).enumerated().map {
            $0 == 0 ? $1.0 : numbered($1.0, words.page($1.1, sheet: $0 + 1, of: book.count))
        }
    }

    private func bound(_ parts: [Paper.Part], _ signature: Paper.Signature) -> [Sheet] {
        // The contents take as many sheets with the widest numbers as with the true ones.
        let widest = 9999
        let draft = contents(parts.compactMap(\.entry).map { ($0, widest) }, widest: widest)
        var book = joined(parts, after: [titleSheet] + draft)
        let entries = zip(book, Self.numbers(of: book)).compactMap { sheet, number in sheet.entry.map { ($0, number) } }
        book.replaceSubrange(1...draft.count, with: contents(entries, widest: widest))
        return book + sheets(of: .init(blocks: [.notice(words.bound(sheets: book.count + 1)), .text(words.seal)], signatures: [signature]))
    }

    /// A book's first side. It is counted, and shows no number.
    private var titleSheet: Sheet {
        var sheet = Sheet(.portrait)
        let texts: [(text: String, font: Font, top: Double)] = [
            (paper.school, Font(size: 13), 70), (paper.title, Font(size: 24, isBold: true), 300),
            (paper.period, Font(size: 15), 0),
        ]
        var y: Double = 0
        for (text, font, top) in texts {
            y = max(y + 14, top)
            for line in type.lines(of: text, font, within: sheet.innerWidth).prefix(6) {
                y = sheet.write([line], font, x: (sheet.width - type.width(of: line, font)) / 2, y: y)
            }
        }
        return sheet
    }

    private func contents(_ entries: [(String, Int)], widest: Int) -> [Sheet] {
        var flow = SheetFlow(.init(words.contents, blocks: []), of: paper, type, words)
        let numbers = type.width(of: String(widest), Font(size: 10)) + 4 * TableFit.padding
        TableBand(
            columns: [.init(""), .init("", .figure)], widths: [flow.sheet.innerWidth - numbers, numbers],
            rows: entries.map { .init(texts: [$0, String($1)], kind: .plain) }, fontSize: 10
        ).draw(in: &flow)
        return flow.sheets
    }

    private func joined(_ parts: [Paper.Part], after first: [Sheet]) -> [Sheet] {
        parts.reduce(into: first) { all, part in
            if part.side == .left, !all.isEmpty, all.count.isMultiple(of: 2) { all += sheets(of: .init(blocks: [.text(words.emptySheet)])) }
            all += sheets(of: part)
        }
    }

    private func sheets(of part: Paper.Part) -> [Sheet] {
        var flow = SheetFlow(part, of: paper, type, words)
        for block in part.blocks { flow.add(block) }
        var sheets = flow.sheets
        sheets[0].entry = part.entry
        sheets[0].sharesNumber = part.side == .right
        return sheets
    }

    private static func numbers(of sheets: [Sheet]) -> [Int] {
        sheets.reduce(into: []) { numbers, sheet in numbers.append(numbers.last.map { sheet.sharesNumber ? $0 : $0 + 1 } ?? 1) }
    }

    private func numbered(_ sheet: Sheet, _ text: String) -> Sheet {
        let font = Font(size: 8)
        var sheet = sheet
        sheet.write([text], font, x: sheet.width - Sheet.side - type.width(of: text, font), y: sheet.height - Sheet.bottom + 8)
        return sheet
    }
}
