import Kernel

/// What is typed into one cell of results: a value, optionally followed by a reason.
///
/// `4` · `5 олимпиада города` · `н/а` · `осв` · `зач` · `незач`, and for behaviour `обр` · `уд` · `неуд`; an empty cell
/// clears it.
struct ResultEntry: Sendable, Equatable {
    /// The result's value; nil clears the cell.
    let value: String?
    let reason: String?

    struct NotUnderstood: Error, Equatable {}

    /// The longest reason, in characters.
    static let longestReason = 300

    /// Maps each accepted spelling to its stored value.
    private static let words: [String: String] = [
        "н/а": AssessmentRules.notAssessed, "на": AssessmentRules.notAssessed, "осв": "осв", "зач": "зач", "зачёт": "зач", "зачет": "зач",
        "незач": "незач", "незачёт": "незач", "незачет": "незач", "обр": "обр", "образцовое": "обр", "уд": "уд", "удовлетворительное": "уд",
        "неуд": "неуд", "неудовлетворительное": "неуд", "зачтено": "зач", "н.а": AssessmentRules.notAssessed,
    ]

    init(value: String?, reason: String?) {
        self.value = value
        self.reason = reason
    }

    /// - Parameter rules: those of the school, which say whether there is a mark `1`.
    init(_ text: String, by rules: AssessmentRules = AssessmentRules()) throws(NotUnderstood) {
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
        guard let first = words.first else {
            self.init(value: nil, reason: nil)
            return
        }
        let reason = words.dropFirst().joined(separator: " ")
        guard reason.count <= Self.longestReason else { throw NotUnderstood() }
        func read(_ word: String) -> String? {
            (word == "1" && rules.givesOnes ? word : nil) ?? MarkValue(given: word)?.text
                ?? RussianTyping.read(word, where: { Self.words[$0] != nil }).flatMap { Self.words[$0] }
        }
        // Nothing but marks is a column that was pasted into one cell, not a mark with its reason.
        guard let value = read(first), words.count == 1 || words.contains(where: { read($0) == nil }) else { throw NotUnderstood() }
        self.init(value: value, reason: reason.isEmpty ? nil : reason)
    }

    /// The entry as it is typed into a cell: the value, then the reason.
    var text: String { [value, reason].compactMap(\.self).joined(separator: " ") }

    /// Whether the value differs from the proposal and so needs a reason (FM-2). A pass or a release never does.
    func departs(from proposal: String?) -> Bool {
        guard let value, let proposal, value != proposal else { return false }
        func judges(_ value: String) -> Bool { Int(value) != nil || value == AssessmentRules.notAssessed }
        return judges(value) && judges(proposal)
    }
}
