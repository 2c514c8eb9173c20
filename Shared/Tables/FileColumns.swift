/// A file's columns under its author's titles, for the page on which a user says what they mean.
public struct FileColumns: Sendable, Equatable {
    public struct Column: Sendable, Equatable {
        public let title: String
        /// The first values in the column.
        public let examples: [String]
        /// The key of the field that the column was matched to; nil when there is none.
        public let meaning: String?
    }

    /// The columns that have a title, each title once.
    public let columns: [Column]
    /// The titles of the required columns that the file lacks.
    public let missing: [String]

    /// The ambiguous matches of columns to fields.
    public let doubts: [Table.Doubt]

    /// - Returns: nil when no row can be the one with the titles.
    public init?(of file: TableFile, as kind: TableKind) {
        guard HeaderSearch.canSearch(file.sheets) else { return nil }
        guard let fit = (try? HeaderSearch(kinds: [kind]).best(in: file.sheets)) ?? Self.widest(in: file, as: kind) else { return nil }
        let sheet = file.sheets[fit.sheet]
        let layout = Layout(fit.header, of: kind, above: sheet.rows[fit.header.rows.upperBound...])
        let below = sheet.rows.dropFirst(fit.header.rows.upperBound).prefix(20)
            .filter { SideRow($0.cells) != .numbering }
        var seen: Set<HeaderName> = []
        columns = fit.header.titles.enumerated().compactMap { index, title in
            guard !title.isEmpty, seen.insert(HeaderName(title)).inserted else { return nil }
            let values = below.map { CellValue.text.shown($0[index].shortenedCell) }.filter { !$0.isEmpty }
            return Column(
                title: title, examples: Array(values.prefix(3)), meaning: kind.columns.first { layout.places[$0.key] == index }?.key)
        }
        missing = fit.missing.map(\.title)
        doubts = layout.doubts
    }

    /// The likeliest header where none is understood: the first row with the most titles, in the likeliest sheet.
    ///
    /// That is the sheet with the most known titles, and then with the most cells below them.
    private static func widest(in file: TableFile, as kind: TableKind) -> HeaderSearch.Fit? {
        var likeliest: (fit: HeaderSearch.Fit, rank: [Int])?
        for (index, sheet) in file.sheets.enumerated() where !sheet.isHidden {
            var best: (header: Header, width: Int)?
            for header in Header.candidates(in: sheet) where header.rows.count == 1 || header.isCertain {
                let filled = header.titles.filter { !$0.isEmpty }
                guard filled.count > max(1, best?.width ?? 0), !filled.contains(where: Header.isValue) else { continue }
                best = (header, filled.count)
            }
            guard let (header, width) = best else { continue }
            let fit = HeaderSearch.Fit(header, of: kind, in: sheet, at: index)
            // The sheets of a text are the same text by other separators.
            let rank: [Int] = file.form == .text ? [width] : [fit.places.count, width * (sheet.rows.count - header.rows.upperBound), width]
            if likeliest?.rank.lexicographicallyPrecedes(rank) ?? true { likeliest = (fit, rank) }
        }
        return likeliest?.fit
    }
}

extension TableKind {
    /// Returns the titles of the required columns that are missing when the columns with these keys are present.
    public func missing(_ keys: Set<String>) -> [String] {
        let given = Set(columns.filter { keys.contains($0.key) }.flatMap(\.gives))
        return columns.filter { $0.isRequired && !keys.contains($0.key) && !given.contains($0.key) }.map(\.title)
    }

    /// Returns this kind with a school's own column titles added.
    ///
    /// - Parameter names: the column key for each title; an empty key skips the column.
    public func calling(_ names: [String: String]) -> TableKind {
        var kind = self
        for (title, key) in names.sorted(by: { $0.key < $1.key }) { kind.said[HeaderName(title)] = key }
        return kind
    }
}
