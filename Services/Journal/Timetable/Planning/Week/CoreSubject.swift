import Kernel

/// The subjects that need a rested pupil.
enum CoreSubject: String, Codable, Sendable {
    case mathematics, russian

    /// Recognises a subject by its name. Algebra, geometry and probability are mathematics, and literature is not Russian.
    init?(named subject: String) {
        let words: [String] = subject.foldedWords.map { String($0) }
        func begins(with stems: [String]) -> Bool { words.first.map { word in stems.contains { word.hasPrefix($0) } } ?? false }
        func has(_ stem: String) -> Bool { words.contains { $0.hasPrefix(stem) } }
        if begins(with: ["матем", "алгеб", "геом", "вероятн"]) || words == ["мат", "ка"] {
            self = .mathematics
        } else if begins(with: ["письмо"]) || begins(with: ["рус", "родн"]) && has("рус") && (has("яз") || words.count == 1) {
            self = .russian
        } else {
            return nil
        }
    }
}
