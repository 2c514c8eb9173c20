import Spreadsheet

/// Fills the sheets of one part from top to bottom, and begins a new one when it is full.
struct SheetFlow {
    let type: Typesetter
    let words: PaperWords
    private(set) var done: [Sheet] = []
    var sheet: Sheet
    /// The vertical position of the next block on the current sheet.
    var y: Double
    var textSize: Double = 10
    /// A blank sheet with only the part's header and signature lines.
    private let empty: Sheet
    private let top: Double
    private let bottom: Double

    init(_ part: Paper.Part, of paper: Paper, on blank: Sheet? = nil, _ type: Typesetter, _ words: PaperWords) {
        (self.type, self.words) = (type, words)
        var form = SheetForm(sheet: blank ?? Sheet(part.orientation), type: type)
        top = form.head(of: part, in: paper, words)
        bottom = form.foot(part.signatures)
        (empty, sheet, y) = (form.sheet, form.sheet, top)
    }

    /// Fills sheets that have no header and no signature lines, with `margin` above and below.
    init(blank: Sheet, margin: Double, _ type: Typesetter, _ words: PaperWords) {
        self.type = type
        self.words = words
        top = margin
        bottom = blank.height - margin
        empty = blank
        sheet = blank
        y = margin
    }

    var sheets: [Sheet] { done + [sheet] }
    var room: Double { bottom - y }
    var roomOfEmptySheet: Double { bottom - top }

    /// Starts a new sheet if less than `height` is left on this one, unless it is still empty.
    mutating func need(_ height: Double) {
        if room < height, y > top { turn() }
    }

    mutating func turn() {
        done.append(sheet)
        (sheet, y) = (empty, top)
    }

    mutating func add(_ block: Paper.Block) {
        switch block {
        case .heading(let text):
            need(90)
            if y > top { y += 6 }
            paragraph(text, Font(size: textSize + 1, isBold: true))
        case .text(let text): paragraph(text, Font(size: textSize))
        case .notice(let text): paragraph(text, Font(size: textSize, isBold: true))
        case .fact(let label, let value): paragraph("\(label): \(words.text(of: value))", Font(size: textSize))
        case .table(let table) where table.columns.isEmpty: break
        case .table(let table):
            // A class stays on one sheet where a smaller font allows it.
            let plain = adding(table, fontSize: TableFit.fontSizes[0])
            guard plain.done.count == done.count + 1, table.rows.count <= 45 else { return self = plain }
            let flow = self
            let count = done.count
            self = TableFit.fontSizes.dropFirst().lazy.map { flow.adding(table, fontSize: $0) }.first { $0.done.count == count } ?? plain
        }
    }

    private func adding(_ table: DataTable, fontSize: Double) -> SheetFlow {
        var flow = self
        for band in TableFit(table, within: sheet.innerWidth, largestFont: fontSize, type, words).bands { band.draw(in: &flow) }
        return flow
    }

    private mutating func paragraph(_ text: String, _ font: Font) {
        for line in type.lines(of: text, font, within: sheet.innerWidth) {
            need(font.lineHeight)
            y = sheet.write([line], font, y: y)
        }
        y += 3
    }
}

/// What every sheet of a part has: its head and its signature lines.
private struct SheetForm {
    var sheet: Sheet
    let type: Typesetter

    /// Draws the sheet's header, and returns the y at which the contents begin.
    mutating func head(of part: Paper.Part, in paper: Paper, _ words: PaperWords) -> Double {
        let small = Font(size: 9)
        let large = Font(size: 12, isBold: true)
        let middle = Font(size: 10.5, isBold: true)
        let when = "\(paper.period) · \(words.asOf) \(words.date(paper.asOf))"
        var y = Sheet.top
        for (text, font) in [(paper.school, small), (paper.title, large), (part.title, middle), (when, small)] {
            y = sheet.write(short(text, font, within: sheet.innerWidth), font, y: y)
        }
        sheet.drawings.append(.frame(.init(x: Sheet.side, y: y + 3, width: sheet.innerWidth, height: 0)))
        return y + 11
    }

    /// Draws the signature lines, and returns the y at which the contents must end.
    mutating func foot(_ signatures: [Paper.Signature]) -> Double {
        let font = Font(size: 9)
        let inRow = min(max(signatures.count, 2), sheet.width > sheet.height ? 4 : 3)
        let width = sheet.innerWidth / Double(inRow)
        var y = sheet.height - Sheet.bottom
        for first in stride(from: 0, to: signatures.count, by: inRow).reversed() {
            let row = signatures[first...].prefix(inRow).map {
                (role: short($0.role, font, within: width - 14), name: short($0.name, font, within: width - 14))
            }
            let rule = y - Double(row.map(\.name.count).reduce(1, max)) * font.lineHeight - 1
            y = rule - 15 - Double(row.map(\.role.count).reduce(1, max)) * font.lineHeight
            for (place, signature) in row.enumerated() {
                let x = Sheet.side + Double(place) * width
                sheet.write(signature.role, font, x: x, y: y)
                sheet.drawings.append(.frame(.init(x: x, y: rule, width: width - 14, height: 0)))
                sheet.write(signature.name, font, x: x, y: rule + 1)
            }
            y -= 8
        }
        return y
    }

    /// Wraps a text and cuts it to four lines, so that header and footer leave room for the contents.
    private func short(_ text: String, _ font: Font, within width: Double) -> [String] {
        let lines = type.lines(of: text, font, within: width)
        return lines.count <= 4 ? lines : lines.prefix(3) + ["…"]
    }
}
