extension Sheet {
    /// Cells that are shown as one.
    public struct Merge: Sendable, Hashable {
        /// The merged rows, by ``Sheet/Row/number``.
        public let rows: ClosedRange<Int>
        /// The merged columns, counted from 0.
        public let columns: ClosedRange<Int>
    }

    /// A cell, by the ``Row/number`` of its row and its column from 0.
    public struct Place: Sendable, Hashable {
        public let row: Int
        public let column: Int

        public init(row: Int, column: Int) {
            self.row = row
            self.column = column
        }
    }

    /// The same sheet with the value of each merged range in all of its cells. Rows in which nothing else is written stay absent.
    public var spread: Sheet {
        guard !merges.isEmpty else { return self }
        var cells = rows.map(\.cells)
        for merge in merges {
            let covered = indices(ofRows: merge.rows)
            guard let first = covered.first else { continue }
            let value = rows[first][merge.columns.lowerBound]
            for index in covered {
                cells[index] += repeatElement("", count: max(0, merge.columns.upperBound + 1 - cells[index].count))
                for column in merge.columns where cells[index][column].isEmpty { cells[index][column] = value }
            }
        }
        return replacing(rows: zip(rows, cells).map { Row(number: $0.number, cells: $1, isHidden: $0.isHidden) })
    }

    /// The same sheet without the copies of a merged value that some programs keep in the cells which it covers.
    var withoutCoveredCopies: Sheet {
        guard !merges.isEmpty else { return self }
        var cells: [[String]] = rows.map(\.cells)
        for merge in merges {
            let covered: Range<Int> = indices(ofRows: merge.rows)
            guard let first = covered.first else { continue }
            let value: String = rows[first][merge.columns.lowerBound]
            for index in covered {
                for column in merge.columns.dropFirst(index == first ? 1 : 0) where !value.isEmpty && rows[index][column] == value {
                    cells[index][column] = ""
                }
            }
        }
        return replacing(rows: zip(rows, cells).map { Row(number: $0.number, cells: $1, isHidden: $0.isHidden) }.filter { !$0.isEmpty })
    }

    /// The same sheet with each cell that holds only a mark merged with the cell above it. Plain text has no merged cells of its own.
    public func merging(cellsMarked mark: String) -> Sheet {
        guard rows.contains(where: { $0.cells.contains(mark) }) else { return self }
        var sheet: Sheet = replacing(rows: rows.map { Row(number: $0.number, cells: $0.cells.map { $0 == mark ? "" : $0 }) })
        for (index, row) in sheet.rows.enumerated() {
            for column in row.cells.indices where !row[column].isEmpty {
                guard let last = rows[(index + 1)...].prefix(while: { $0[column] == mark }).last, last.number > row.number else { continue }
                sheet.merges.append(Merge(rows: row.number...last.number, columns: column...column))
            }
        }
        return sheet
    }

    /// The merged ranges that reach into each row, by the row's index in ``rows``.
    public var mergesByRow: [Int: [Merge]] {
        var found: [Int: [Merge]] = [:]
        for merge in merges {
            for index in indices(ofRows: merge.rows) { found[index, default: []].append(merge) }
        }
        return found
    }

    /// The same sheet without the rows of these numbers, and without the merged ranges that begin in them.
    public func without(rows numbers: Set<Int>) -> Sheet {
        guard !numbers.isEmpty else { return self }
        var sheet: Sheet = replacing(rows: rows.filter { !numbers.contains($0.number) })
        sheet.merges.removeAll { numbers.contains($0.rows.lowerBound) }
        return sheet
    }

    func replacing(rows: [Row]) -> Sheet {
        var sheet = Sheet(name: name, isHidden: isHidden, rows: rows, damage: damage)
        (sheet.merges, sheet.hiddenColumns) = (merges, hiddenColumns)
        return sheet
    }

    /// Where the rows with these numbers stand in ``rows``.
    func indices(ofRows numbers: ClosedRange<Int>) -> Range<Int> {
        func first(where isReached: (Int) -> Bool) -> Int {
            var low = 0
            var high = rows.count
            while low < high {
                let middle = (low + high) / 2
                if isReached(rows[middle].number) { high = middle } else { low = middle + 1 }
            }
            return low
        }
        let start = first { $0 >= numbers.lowerBound }
        return start..<max(start, first { $0 > numbers.upperBound })
    }
}
