/// Which way somebody went.
enum Direction: String, Sendable, Codable {
    case entered, left

    /// The words and abbreviations that hardware uses.
    init?(sent text: String) {
        switch text.lowercased() {
        case "in", "entry", "enter", "entered", "0": self = .entered
        case "out", "exit", "leave", "left", "1": self = .left
        default: return nil
        }
    }

    var opposite: Direction { self == .entered ? .left : .entered }
}
