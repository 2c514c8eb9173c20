import Kernel

/// Gives a subject or a room the spelling that the school already uses, so that case and «ё» do not make a second one.
struct KnownSpellings: Sendable {
    private var known: [String: String]

    /// - Parameter names: the preferred ones first.
    init(_ names: [String]) { known = Dictionary(names.map { ($0.foldedLine, $0) }) { first, _ in first } }

    func spelling(_ typed: String) -> String { known[typed.foldedLine] ?? typed }

    /// Returns the known spelling of a name. A new name becomes known as it is.
    mutating func adopt(_ typed: String) -> String {
        let name: String = spelling(typed)
        known[typed.foldedLine] = name
        return name
    }
}
