import Spreadsheet

/// The columns of a table that fit side by side, drawn down as many sheets as their rows take.
struct TableBand {
    struct Row {
        let texts: [String]
        let kind: TableRow.Kind
        /// Whether it goes on with the row above, as a pupil's further rows do, which have no number of their own.
        var continues = false
    }

    private struct SetCell {
        let x, width, gap: Double
        let kind: TableColumn.Kind
        var lines: ArraySlice<String>
    }

    let columns: [TableColumn]
    let widths: [Double]
    let rows: [Row]
    let fontSize: Double

    private var bold: Font { Font(size: fontSize, isBold: true) }
    private var padding: Double { TableFit.padding }

    func draw(in flow: inout SheetFlow) {
        let lefts = widths.reduce(into: [Sheet.side]) { $0.append($0[$0.count - 1] + $1) }
        let head = TableHead(columns: columns, lefts: lefts, font: bold, type: flow.type)
        flow.need(head.height + Double(min(rows.count, 3)) * height(ofLines: 2))
        head.draw(in: &flow)
        let type: Typesetter = flow.type
        let set: [[SetCell]] = rows.map { cells(of: $0, lefts, font(of: $0), type) }
        let lineCounts: [Int] = set.map { $0.reduce(1) { max($0, $1.lines.count) } }
        for (place, row) in rows.enumerated() {
            let font = font(of: row)
            var cells = set[place]
            var left = lineCounts[place]
            // A row stays with those that continue it, and a heading with the row below it, if a sheet can hold them.
            // Only a row that no sheet could hold is divided.
            let own: Double = height(ofLines: left) + (row.kind == .heading ? height(ofLines: 2) : 0)
            let further: Range<Int> = rows[(place + 1)...].prefix { !row.continues && $0.continues }.indices
            let whole: Double = further.reduce(own) { $0 + height(ofLines: lineCounts[$1]) }
            let most: Double = flow.roomOfEmptySheet - head.height
            let wanted: Double? = [whole, own].first { $0 <= most && (place > 0 || $0 == own) }
            var turns = flow.room < wanted ?? height(ofLines: 1)
            while left > 0 {
                if turns {
                    flow.turn()
                    head.draw(in: &flow)
                }
                let count = min(left, max(Int((flow.room - padding) / font.lineHeight + 0.001), 1))
                draw(count, linesOf: &cells, font, isShaded: row.kind == .heading, in: &flow)
                left -= count
                turns = true
            }
        }
        flow.y += 9
    }

    private func font(of row: Row) -> Font { Font(size: fontSize, isBold: row.kind != .plain) }

    private func height(ofLines count: Int) -> Double { Double(count) * bold.lineHeight + padding }

    private func cells(of row: Row, _ lefts: [Double], _ font: Font, _ type: Typesetter) -> [SetCell] {
        func cell(_ text: String, x: Double, width: Double, gap: Double, _ kind: TableColumn.Kind) -> SetCell {
            SetCell(x: x, width: width, gap: gap, kind: kind, lines: type.lines(of: text, font, within: width - 2 * padding)[...])
        }
        if row.kind == .heading { return [cell(row.texts[0], x: Sheet.side, width: widths.reduce(0, +), gap: 0, .text)] }
        return columns.indices.map {
            cell(row.texts[$0], x: lefts[$0], width: widths[$0], gap: TableFit.gap(behind: $0, of: columns), columns[$0].kind)
        }
    }

    private func draw(_ count: Int, linesOf cells: inout [SetCell], _ font: Font, isShaded: Bool, in flow: inout SheetFlow) {
        for place in cells.indices {
            let cell = cells[place]
            let box = Sheet.Box(x: cell.x, y: flow.y, width: cell.width, height: height(ofLines: count))
            if isShaded { flow.sheet.drawings.append(.shade(box)) }
            flow.sheet.drawings.append(.frame(box))
            var y = flow.y + padding / 2
            for line in cell.lines.prefix(count) {
                let spare = max(cell.width - 2 * padding - cell.gap - flow.type.width(of: line, font), 0)
                let shift = cell.kind == .text ? 0 : cell.kind == .figure ? spare : spare / 2
                y = flow.sheet.write([line], font, x: cell.x + padding + shift, y: y)
            }
            cells[place].lines = cell.lines.dropFirst(count)
        }
        flow.y += height(ofLines: count)
    }
}
