import Web

/// A list of which the first rows are shown and the others are folded.
struct FoldedList<Row: Encodable & Sendable>: Encodable, Sendable {
    let first: [Row]
    let rest: [Row]
    /// The label of the control that unfolds the rest.
    let more: String

    /// Nil for an empty list.
    init?(_ rows: [Row], shown: Int, _ visit: Visit) {
        guard !rows.isEmpty else { return nil }
        first = Array(rows.prefix(shown))
        rest = Array(rows.dropFirst(shown))
        more = visit.tr("Show %@ more", rest.count)
    }
}
