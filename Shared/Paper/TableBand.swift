import Spreadsheet

/// The columns of a table that fit side by side, drawn down as many sheets as their rows take.
struct TableBand {
    struct Row {
        let texts: [String]
        let kind: TableRow.Kind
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
        for row in rows {
            let font = Font(size: fontSize, isBold: row.kind != .plain)
            var cells = cells(of: row, lefts, font, flow.type)
            var left = cells.reduce(1) { max($0, $1.lines.count) }
            // A heading stays with the row below it. Only a row that no sheet could hold is divided.
            let wanted = height(ofLines: left) + (row.kind == .heading ? height(ofLines: 2) : 0)
            var turns = flow.room < (wanted <= flow.roomOfEmptySheet - head.height ? wanted : height(ofLines: 1))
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
