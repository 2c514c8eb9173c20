/// «Поведение»: a result without lessons or marks, which the class teacher sets on the school's scale (FM-9).
enum Behaviour: String, CaseIterable, Sendable {
    case pass, words, five

    /// The subject name under which the result is stored.
    static let subject = "Поведение"

    /// From the best to the worst: `обр` is exemplary, `уд` and `неуд` are satisfactory or not.
    var values: [String] {
        switch self {
        case .pass: ["зач", "незач"]
        case .words: ["обр", "уд", "неуд"]
        case .five: ["5", "4", "3", "2"]
        }
    }
}
