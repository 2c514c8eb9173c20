/// Finds out what kind of list a file is and where its header stands: among the first rows, under titles and dates.
struct HeaderSearch {
    /// How far down a header is looked for.
    static let depth = 20

    struct Fit {
        let sheet: Int
        /// Of the rows that are not empty.
        let row: Int
        let kind: TableKind
        /// By the key of a column, where it stands.
        let places: [String: Int]
        let missing: [TableKind.Column]
        /// Whether a column says that it is another list.
        let isForeign: Bool
    }

    let kinds: [TableKind]

    /// - Throws: ``FileRefused`` that names the columns which are missing.
    func best(in sheets: [Sheet]) throws(FileRefused) -> Fit {
        var fits: [Fit] = []
        for (index, sheet) in sheets.enumerated() {
            for (row, content) in sheet.rows.prefix(Self.depth).enumerated() {
                let names = content.cells.map { HeaderName.readings($0) }
                fits += kinds.map { fit(names, $0, sheet: index, row: row) }
            }
        }
        let whole = fits.filter { $0.missing.isEmpty && !$0.places.isEmpty && !$0.isForeign }
        // The first sheet that has a header; of it the row and the kind that explain the most columns.
        let visible = whole.filter { !sheets[$0.sheet].isHidden }
        let candidates = visible.isEmpty ? whole : visible
        let isText = sheets.allSatisfy(\.name.isEmpty)
        guard let first = candidates.map(\.sheet).min() else { throw refusal(fits) }
        let ofSheet = isText ? candidates : candidates.filter { $0.sheet == first }
        let maximumPlaces = ofSheet.map(\.places.count).max() ?? 0
        let best = ofSheet.filter { $0.places.count == maximumPlaces }
        guard let found = best.first else { throw refusal(fits) }
        // Two kinds explain it alike: the one that asks for more is meant.
        let sameRow = best.filter { $0.row == found.row && $0.sheet == found.sheet }
        func demand(_ fit: Fit) -> Int { fit.kind.columns.count { $0.isRequired } }
        let demanding = sameRow.filter { demand($0) == sameRow.map(demand).max() }
        guard demanding.count == 1, let only = demanding.first else {
            let names = demanding.map(\.kind.name).joined(separator: ", ")
            throw FileRefused(Sentence("The file may be two kinds of list (%@): leave only the columns of one.", names))
        }
        return only
    }

    private func fit(_ names: [[HeaderName]], _ kind: TableKind, sheet: Int, row: Int) -> Fit {
        var places: [String: Int] = [:]
        for column in kind.columns {
            // Its own name before what people call it, and the whole cell before a part of it.
            let key = HeaderName(column.key)
            let own = names.firstIndex { $0.first == key }
            let whole = names.firstIndex { readings in readings.first.map { column.names.contains($0) } ?? false }
            places[column.key] = own ?? whole ?? names.firstIndex { readings in readings.contains { column.names.contains($0) } }
        }
        let given = Set(kind.columns.filter { places[$0.key] != nil }.flatMap(\.gives))
        let missing = kind.columns.filter { $0.isRequired && places[$0.key] == nil && !given.contains($0.key) }
        let isForeign = names.contains { readings in readings.contains { kind.foreign.contains($0) } }
        return Fit(sheet: sheet, row: row, kind: kind, places: places, missing: missing, isForeign: isForeign)
    }

    /// What is said when no row is a header: which list it nearly is, and what it lacks.
    private func refusal(_ fits: [Fit]) -> FileRefused {
        let nearest = fits.filter { !$0.missing.isEmpty }.max {
            ($0.places.count, -$0.missing.count) < ($1.places.count, -$1.missing.count)
        }
        guard let nearest, nearest.places.count > 1 else {
            return FileRefused(
                Sentence(
                    "No names of columns were found in the first %@ rows. Write above the columns what stands in them.", "\(Self.depth)"))
        }
        let missing = nearest.missing.map { "«\($0.title)»" }.joined(separator: ", ")
        return FileRefused(Sentence("Columns are missing: %@.", missing))
    }
}
