/// The columns of a file as its author calls them, for somebody who says what stands in them.
public struct FileColumns: Sendable, Equatable {
    public struct Column: Sendable, Equatable {
        public let title: String
        /// What stands below it first.
        public let examples: [String]
        /// The key of what it was taken for; nil when that is not known.
        public let meaning: String?
    }

    /// Those that have a title, each title once.
    public let columns: [Column]
    /// What a list of this kind needs and this one has not, as people call it.
    public let missing: [String]

    /// What could be read in two ways.
    public let doubts: [Table.Doubt]

    /// - Returns: nil when no row can be the one with the titles.
    public init?(of file: TableFile, as kind: TableKind) {
        guard HeaderSearch.canSearch(file.sheets) else { return nil }
        guard let fit = (try? HeaderSearch(kinds: [kind]).best(in: file.sheets)) ?? Self.widest(in: file, as: kind) else { return nil }
        let sheet = file.sheets[fit.sheet]
        let layout = Layout(fit.header, of: kind, above: sheet.rows[fit.header.rows.upperBound...])
        let below = sheet.rows.dropFirst(fit.header.rows.upperBound).prefix(20)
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

    /// The likeliest header where none is understood: the first row with the most titles.
    private static func widest(in file: TableFile, as kind: TableKind) -> HeaderSearch.Fit? {
        var best: (sheet: Int, header: Header, width: Int)?
        for (index, sheet) in file.sheets.enumerated() where !sheet.isHidden {
            for header in Header.candidates(in: sheet) where header.rows.count == 1 || header.isCertain {
                let filled = header.titles.filter { !$0.isEmpty }
                guard filled.count > max(1, best?.width ?? 0), !filled.contains(where: Header.isValue) else { continue }
                best = (index, header, filled.count)
            }
        }
        return best.map { HeaderSearch.Fit($0.header, of: kind, in: file.sheets[$0.sheet], at: $0.sheet) }
    }
}

extension TableKind {
    /// What is missing where these columns are there, as people call it.
    public func missing(_ keys: Set<String>) -> [String] {
        let given = Set(columns.filter { keys.contains($0.key) }.flatMap(\.gives))
        return columns.filter { $0.isRequired && !keys.contains($0.key) && !given.contains($0.key) }.map(\.title)
    }

    /// The same kind for somebody who calls its columns otherwise.
    ///
    /// - Parameter names: by the title of a column, the key of what stands in it; empty for what is none of the list's.
    public func calling(_ names: [String: String]) -> TableKind {
        var kind = self
        for (title, key) in names.sorted(by: { $0.key < $1.key }) { kind.said[HeaderName(title)] = key }
        return kind
    }
}
