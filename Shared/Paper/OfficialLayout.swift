/// Sets an ``OfficialPaper`` on sheets with a left margin of 30 mm. Sheets after the first have their number on top.
struct OfficialLayout {
    /// What the left margin has beyond `Sheet.side`.
    private static let gutter: Double = 43
    private static let indent: Double = 35
    private static let plain = Font(size: 12)
    private static let bold = Font(size: 12, isBold: true)

    private var flow: SheetFlow

    init(_ paper: OfficialPaper, _ type: Typesetter, _ words: PaperWords) {
        flow = SheetFlow(blank: Sheet(.portrait, narrowerBy: Self.gutter), margin: 57, type, words)
        head(of: paper)
        for (place, block) in paper.blocks.enumerated() {
            // The signature never stands alone on a sheet.
            if place == paper.blocks.count - 1 { flow.need(130) }
            add(block)
        }
        sign(paper.signature)
        end(with: paper.ending)
    }

    var sheets: [Sheet] {
        flow.sheets.enumerated().map { place, narrow in
            var sheet = Sheet(.portrait)
            sheet.drawings = narrow.drawings.map { $0.moved(right: Self.gutter) }
            let middle: Double = Self.gutter + narrow.width / 2
            if place > 0 { sheet.write([String(place + 1)], Font(size: 10), x: middle, y: Sheet.top) }
            return sheet
        }
    }

    private var width: Double { flow.sheet.innerWidth }

    private mutating func head(of paper: OfficialPaper) {
        centre(paper.letterhead.authority, Font(size: 10.5))
        flow.y += 3
        centre(paper.letterhead.name, Font(size: 13, isBold: true))
        flow.y += 3
        centre(paper.letterhead.details, Font(size: 9))
        rule(from: 0, to: width, y: flow.y + 6)
        rule(from: 0, to: width, y: flow.y + 7.5)
        flow.y += 30
        centre(paper.kind, Font(size: 16, isBold: true))
        flow.y += 10
        flow.need(Self.plain.lineHeight)
        flow.sheet.write([paper.date], Self.plain, y: flow.y)
        write(paper.number, Self.plain, at: max(width - flow.type.width(of: paper.number, Self.plain), 0))
        centre(paper.letterhead.place, Self.plain)
        flow.y += 18
        guard !paper.subject.isEmpty else { return }
        for line in flow.type.lines(of: paper.subject, Self.bold, within: width / 2) { write(line, Self.bold) }
        flow.y += 18
    }

    private mutating func add(_ block: OfficialPaper.Block) {
        switch block {
        case .paragraph(let text):
            for paragraph in text.split(whereSeparator: \.isNewline) { indented(String(paragraph)) }
        case .heading(let text):
            flow.need(80)
            flow.y += 4
            for line in flow.type.lines(of: text, Self.bold, within: width) { write(line, Self.bold) }
            flow.y += 10
        case .table(let table): flow.add(.table(table))
        }
    }

    private mutating func indented(_ text: String) {
        guard let first = flow.type.lines(of: text, Self.plain, within: width - Self.indent).first else { return }
        flow.need(3 * Self.plain.lineHeight)
        write(first, Self.plain, at: Self.indent)
        let rest = String(text.dropFirst(first.count).drop { $0 == " " })
        for line in flow.type.lines(of: rest, Self.plain, within: width) { write(line, Self.plain) }
        flow.y += 6
    }

    private mutating func sign(_ signature: Paper.Signature) {
        flow.y += 28
        signatureLine(signature.role, right: signature.name)
    }

    private mutating func end(with ending: OfficialPaper.Ending) {
        switch ending {
        case .seal(let mark):
            flow.y += 10
            write(mark, Font(size: 10), at: width * 0.3)
        case .acknowledgement(let title, let names, let blankDate):
            flow.y += 28
            flow.need(60)
            write(title, Self.plain)
            for name in names {
                flow.y += 10
                signatureLine(name, right: blankDate)
            }
        }
    }

    /// Writes a text on the left, a line to sign on, and a text on the right. An empty text is a line too.
    private mutating func signatureLine(_ left: String, right: String) {
        let lefts: [String] = flow.type.lines(of: left, Self.plain, within: width * 0.42)
        let rights: [String] = flow.type.lines(of: right, Self.plain, within: width * 0.34)
        let height: Double = Double(max(lefts.count, rights.count, 1)) * Self.plain.lineHeight
        flow.need(height)
        let foot: Double = flow.y + height
        flow.sheet.write(lefts, Self.plain, y: foot - Double(lefts.count) * Self.plain.lineHeight)
        for (place, line) in rights.enumerated() {
            let x: Double = Sheet.side + width - flow.type.width(of: line, Self.plain)
            flow.sheet.write([line], Self.plain, x: x, y: foot - Double(rights.count - place) * Self.plain.lineHeight)
        }
        if lefts.isEmpty { rule(from: 0, to: width * 0.41, y: foot - 2) }
        rule(from: width * 0.44, to: width * 0.64, y: foot - 2)
        if rights.isEmpty { rule(from: width * 0.67, to: width, y: foot - 2) }
        flow.y = foot
    }

    private mutating func centre(_ text: String, _ font: Font) {
        for line in flow.type.lines(of: text, font, within: width) {
            write(line, font, at: (width - flow.type.width(of: line, font)) / 2)
        }
    }

    private mutating func write(_ line: String, _ font: Font, at x: Double = 0) {
        flow.need(font.lineHeight)
        flow.y = flow.sheet.write([line], font, x: Sheet.side + x, y: flow.y) + 1.5
    }

    private mutating func rule(from left: Double, to right: Double, y: Double) {
        flow.sheet.drawings.append(.frame(Sheet.Box(x: Sheet.side + left, y: y, width: right - left, height: 0)))
    }
}

extension Sheet.Drawing {
    fileprivate func moved(right shift: Double) -> Sheet.Drawing {
        func moved(_ box: Sheet.Box) -> Sheet.Box {
            Sheet.Box(x: box.x + shift, y: box.y, width: box.width, height: box.height)
        }
        return switch self {
        case .text(let text, let font, let x, let y, let isTurned):
            .text(text, font, x: x + shift, y: y, isTurned: isTurned)
        case .frame(let box): .frame(moved(box))
        case .shade(let box): .shade(moved(box))
        }
    }
}
