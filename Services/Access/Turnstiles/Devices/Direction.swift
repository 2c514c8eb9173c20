/// Which way somebody went.
enum Direction: String, Sendable, Codable {
    case entered, left

    /// The words and abbreviations that hardware uses.
    static let words: [String: Direction] = [
        "in": .entered, "entry": .entered, "enter": .entered, "entered": .entered, "0": .entered,
        "out": .left, "exit": .left, "leave": .left, "left": .left, "1": .left,
    ]

    init?(sent text: String) {
        guard let known = Self.words[text.lowercased()] else { return nil }
        self = known
    }

    var opposite: Direction { self == .entered ? .left : .entered }
}
