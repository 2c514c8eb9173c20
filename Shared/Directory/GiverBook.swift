/// Says, for each table that names who asked, gave or ordered something, what becomes of its rows when that person's rights end.
///
/// The list is complete: a test compares it with the schema, so that a new table cannot leave the question open.
public struct GiverBook: Sendable {
    /// What becomes of a row.
    public enum Fate: Sendable, Equatable {
        /// It stops holding with the rights; the text names the code that sees to that.
        case lapses(String)
        /// It goes on holding; the text says why.
        case stands(String)

        /// A diet, ban, limit, blocked card or refusal.
        public static let protectsChild: Fate = .stands("It protects the child.")
        /// Nothing of it waits to be carried out.
        public static let isDone: Fate = .stands("It records something that has been carried out.")
        /// It does not depend on who entered it.
        public static let isSchools: Fate = .stands("It is the school's record or decision, and outlasts the employee who entered it.")
    }

    /// The fate of each table.
    public let tables: [(name: String, fate: Fate)]

    /// - Parameter entries: the names of tables, separated by white space, with their fate.
    public init(_ entries: KeyValuePairs<String, Fate>) {
        tables = entries.flatMap { names, fate in names.split(whereSeparator: \.isWhitespace).map { (String($0), fate) } }
    }
}
