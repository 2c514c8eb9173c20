/// Formats a list's line numbers for a message that has the word «row» itself: `5`, or `2 («5А»)` with several sheets.
public struct RowNames: Sendable {
    private let place: @Sendable (Int) -> Sentence

    /// For lines that are the numbers of their rows.
    public init() { place = { [Table.SheetPart]().place(ofLine: $0) } }

    public init(_ table: Table) { place = { [sheets = table.sheets] in sheets.place(ofLine: $0) } }

    public init(_ list: NamedRows) { place = { list.place(ofLine: $0) } }

    /// Whether rows are named with their sheets.
    public var hasSheets: Bool { place(1).values.count > 1 }

    public subscript(_ line: Int) -> String { Self.name(of: place(line)) }

    /// The first of some lines, with commas between them.
    public func list(_ lines: [Int], atMost count: Int) -> String {
        lines.prefix(count).map { self[$0] }.joined(separator: ", ") + (lines.count > count ? " …" : "")
    }

    /// - Parameter place: as ``Table/place(ofLine:)`` gives it.
    public static func name(of place: Sentence) -> String {
        place.values.count > 1 ? "\(place.values[1]) («\(place.values[0])»)" : place.values.joined()
    }
}
