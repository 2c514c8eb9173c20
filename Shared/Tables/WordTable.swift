/// A table of a Word document, and the columns that a reader sees in it.
struct WordTable {
    struct Cell {
        var blocks: [WordText.Block] = []
        /// How many columns of the grid it covers.
        var span = 1
        var continuesAbove = false
        var continuesLeft = false
        /// The list by which Word numbers its paragraph; 0 for none.
        var list = 0

        /// Its paragraphs, a line each. A table within it gives a line for each of its rows.
        var text: String {
            blocks.flatMap { block -> [String] in
                switch block {
                case .paragraph(let text): [text]
                case .table(let table): table.rows.map { $0.texts.filter { !$0.isEmpty }.joined(separator: " ") }
                }
            }.filter { !$0.isEmpty }.joined(separator: "\n")
        }

        var hasTable: Bool { blocks.contains { if case .table = $0 { true } else { false } } }
    }

    struct Row {
        var cells: [Cell] = []
        /// How many columns of the grid are left out before its first cell.
        var before = 0
        var isDeleted = false

        var texts: [String] { cells.map(\.text) }

        /// The grid line at which each cell begins, and the one at which the last ends.
        var lines: [Int] { cells.reduce(into: [before]) { $0.append($0[$0.count - 1] + $1.span) } }
    }

    var rows: [Row] = []
    /// How far each line of the grid is from the left one.
    var edges: [Int] = [0]

    /// The row that has the most cells; its cells are the table's columns.
    ///
    /// The grid has more: a border that was dragged a little in one row adds a column to it.
    var fullest: Row { rows.max { $0.cells.count < $1.cells.count } ?? Row() }

    /// Whether it only frames other tables.
    var isFrame: Bool {
        (rows.count == 1 || fullest.cells.count == 1) && rows.contains { $0.cells.contains(where: \.hasTable) }
    }

    /// Returns the columns that each cell of a row covers.
    ///
    /// - Parameter borders: the ``Row/lines`` of the fullest row.
    func columns(of row: Row, between borders: [Int]) -> [ClosedRange<Int>] {
        let lines: [Int] = row.lines
        var places: [Int] = []
        for (index, line) in lines.enumerated() {
            // Each cell gets a column of its own, and leaves one for each cell after it.
            let first: Int = (places.last ?? -1) + 1
            let last: Int = borders.count - (lines.count - index)
            var place: Int = first
            while place < last, abs(edge(borders[place + 1]) - edge(line)) < abs(edge(borders[place]) - edge(line)) {
                place += 1
            }
            places.append(place)
        }
        return zip(places, places.dropFirst()).map { $0...($1 - 1) }
    }

    /// Where a line of the grid stands. Columns that the grid does not list are of a usual width.
    private func edge(_ line: Int) -> Int {
        line < edges.count ? edges[line] : edges[edges.count - 1] + (line - edges.count + 1) * 1000
    }
}
