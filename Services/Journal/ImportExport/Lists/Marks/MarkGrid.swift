/// One table of marks as its file has it: pupils or subjects down the side, and days, periods or subjects across.
struct MarkGrid: Sendable {
    /// What its rows name.
    enum Side: Sendable {
        case pupils, subjects, both
    }

    struct Row: Sendable {
        let number: Int
        /// Empty where the table has no such column, like `subject` and `schoolClass`.
        let pupil: String
        let subject: String
        let schoolClass: String
        /// The filled cells, each with its place in ``MarkGrid/columns``.
        let cells: [(column: Int, text: String)]
    }

    let sheet: String
    var columns: [GridHeader.Column]
    let side: Side
    /// The rows above the header, the nearest first.
    var titles: [(row: Int, text: String)] = []
    var rows: [Row] = []

    var hasPupils: Bool { side != .subjects }
    var hasSubjects: Bool { side != .pupils }
}
