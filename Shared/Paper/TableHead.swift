import Spreadsheet

/// The titles of a table's columns, below those of their groups.
struct TableHead {
    private struct Title {
        let x, width: Double
        let lines: [String]
        let isTurned: Bool
        let isInGroup: Bool
    }

    private let font: Font
    private let groups: [Title]
    private let titles: [Title]
    private let heightOfGroups: Double
    let height: Double

    /// `lefts` has the left edge of each column, and the right edge of the last.
    init(columns: [TableColumn], lefts: [Double], font: Font, type: Typesetter) {
        let padding = TableFit.padding
        func title(_ text: String, _ places: Range<Int>, isTurned: Bool, isInGroup: Bool) -> Title {
            let width = lefts[places.upperBound] - lefts[places.lowerBound]
            let lines = type.lines(of: text, font, within: isTurned ? TableFit.turnedLength : width - 2 * padding)
            return Title(x: lefts[places.lowerBound], width: width, lines: lines, isTurned: isTurned, isInGroup: isInGroup)
        }
        func height(of title: Title) -> Double {
            guard !title.lines.isEmpty else { return 0 }
            let length = title.lines.reduce(0) { max($0, type.width(of: $1, font)) }
            return (title.isTurned ? length : Double(title.lines.count) * font.lineHeight) + 2 * padding
        }
        self.font = font
        groups = columns.indices.compactMap { first in
            guard let group = columns[first].group, first == 0 || columns[first - 1].group != group else { return nil }
            let end = columns[first...].firstIndex { $0.group != group } ?? columns.count
            return title(group, first..<end, isTurned: false, isInGroup: false)
        }
        titles = columns.enumerated().map { title($1.title, $0..<$0 + 1, isTurned: $1.isTurned, isInGroup: $1.group != nil) }
        let above = groups.map(height).reduce(0, max)
        heightOfGroups = above
        self.height = titles.map { height(of: $0) + ($0.isInGroup ? above : 0) }.reduce(above, max)
    }

    func draw(in flow: inout SheetFlow) {
        guard height > 0 else { return }
        for group in groups { draw(group, top: flow.y, height: heightOfGroups, in: &flow) }
        for title in titles {
            let above = title.isInGroup ? heightOfGroups : 0
            draw(title, top: flow.y + above, height: height - above, in: &flow)
        }
        flow.y += height
    }

    private func draw(_ title: Title, top: Double, height: Double, in flow: inout SheetFlow) {
        let box = Sheet.Box(x: title.x, y: top, width: title.width, height: height)
        flow.sheet.drawings += [.shade(box), .frame(box)]
        let thickness = Double(title.lines.count) * font.lineHeight
        for (place, line) in title.lines.enumerated() {
            let offset = Double(place) * font.lineHeight
            let x =
                title.x + (title.isTurned ? (title.width - thickness) / 2 + offset : (title.width - flow.type.width(of: line, font)) / 2)
            let y = top + (title.isTurned ? height - TableFit.padding : (height - thickness) / 2 + offset)
            flow.sheet.drawings.append(.text(line, font, x: x, y: y, isTurned: title.isTurned))
        }
    }
}
