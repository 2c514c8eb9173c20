import Kernel

/// Finds out what kind of list a file is and where its header stands: among the first rows, under titles and dates.
struct HeaderSearch {
    /// How far down a header is looked for.
    static let depth = 20
    /// The maximum number of cells, in all sheets together, that are tried as titles.
    private static let maximumTitles = 100_000

    static func canSearch(_ sheets: [Sheet]) -> Bool {
        sheets.flatMap { $0.rows.prefix(depth) }.reduce(0) { $0 + min($1.cells.count, TableLimits.columns) } <= maximumTitles
    }

    struct Fit {
        let sheet: Int
        let header: Header
        let kind: TableKind
        /// The index of each column, by its key.
        let places: [String: Int]
        let missing: [TableKind.Column]
        /// Whether the header has a column that marks the file as another kind of list.
        let isForeign: Bool
        /// The class that is named above the header or by the sheet, and the index of the row that names it.
        private(set) var schoolClass: (name: ClassName, row: Int?)?

        init(_ header: Header, of kind: TableKind, in content: Sheet, at sheet: Int) {
            let places = Layout(header, of: kind).places
            (self.sheet, self.header, self.kind, self.places) = (sheet, header, kind, places)
            isForeign = header.readings.contains {
                kind.said[$0.whole] == nil && ([$0.whole] + $0.bare).contains(where: kind.foreign.contains)
            }
            var given = Set(kind.columns.filter { places[$0.key] != nil }.flatMap(\.gives))
            if let key = kind.blockClass?.key, !places.isEmpty {
                let above = (0..<header.rows.lowerBound).reversed().lazy.compactMap { row in
                    ClassTitle.find(in: content.rows[row].cells.joined(separator: " ").cell).map { (name: $0, row: Int?.some(row)) }
                }
                schoolClass = above.first ?? ClassTitle.find(in: content.name).map { ($0, nil) }
                if schoolClass != nil { given.insert(key) }
            }
            missing = kind.columns.filter { $0.isRequired && places[$0.key] == nil && !given.contains($0.key) }
        }
    }

    let kinds: [TableKind]

    /// - Throws: ``FileRefused`` that names the columns which are missing.
    func best(in sheets: [Sheet]) throws(FileRefused) -> Fit {
        guard Self.canSearch(sheets) else { throw TableLimits.tooComplex }
        var fits: [Fit] = []
        for (index, sheet) in sheets.enumerated() {
            for header in Header.candidates(in: sheet) { fits += kinds.map { Fit(header, of: $0, in: sheet, at: index) } }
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
        let sameRow = best.filter { $0.header.rows == found.header.rows && $0.sheet == found.sheet }
        func demand(_ fit: Fit) -> Int { fit.kind.columns.count { $0.isRequired } }
        let demanding = sameRow.filter { demand($0) == sameRow.map(demand).max() }
        guard demanding.count == 1, let only = demanding.first else {
            let names = demanding.map(\.kind.name).joined(separator: ", ")
            throw FileRefused(Sentence("The file may be two kinds of list (%@): leave only the columns of one.", names))
        }
        return only
    }

    /// Returns the error for a file without a fitting header: the columns that the nearest match lacks.
    private func refusal(_ fits: [Fit]) -> FileRefused {
        let nearest = fits.filter { !$0.missing.isEmpty }.max {
            ($0.places.count, -$0.missing.count) < ($1.places.count, -$1.missing.count)
        }
        guard let nearest, nearest.places.count > 1 else {
            let needed = kinds.count == 1 ? kinds[0].columns.filter(\.isRequired).map { "«\($0.title)»" } : []
            if !needed.isEmpty {
                return FileRefused(
                    Sentence(
                        "No names of columns were found in the first %@ rows. This list needs: %@.", "\(Self.depth)",
                        needed.joined(separator: ", ")))
            }
            return FileRefused(
                Sentence(
                    "No names of columns were found in the first %@ rows. Write above the columns what stands in them.", "\(Self.depth)"))
        }
        let missing = nearest.missing.map { "«\($0.title)»" }.joined(separator: ", ")
        return FileRefused(Sentence("Columns are missing: %@.", missing))
    }
}
