import Kernel

/// Guesses from a subject's name what it is, which is the default of ``SubjectSettings``, and whether it has homework.
enum SubjectHabits {
    /// The prefixes of the names of subjects that have no marks.
    private static let withoutMarks: [String] = [
        "классный час", "кл час", "орксэ", "основы религиозных", "основы мировых религиозных", "основы православной", "основы исламской",
        "основы буддийской", "основы иудейской", "основы светской", "динамическая пауза", "самоподготовка", "консультац", "факультатив",
    ]
    private static let extracurricular: [String] = [
        "разговоры о важном", "разговор о важном", "россия мои горизонты", "профориентац", "профминимум", "внеуроч", "кружок",
    ]
    private static let sports: [String] = ["физическая культура", "физкультура", "физ ра", "физра", "ритмика", "хореография"]
    private static let withoutHomework: [String] = sports + ["музыка", "изо", "труд", "технология", "индивидуальный проект"]

    static func kind(of subject: String) -> SubjectKind {
        if begins(subject, likeOneOf: extracurricular) { return .extracurricular }
        return begins(subject, likeOneOf: withoutMarks) ? .ungraded : .marked
    }

    static func isSport(_ subject: String) -> Bool { begins(subject, likeOneOf: sports) }

    /// Whether a subject with marks has homework.
    static func hasHomework(_ subject: String) -> Bool { !begins(subject, likeOneOf: withoutHomework) }

    private static func begins(_ subject: String, likeOneOf beginnings: [String]) -> Bool {
        let name = subject.foldedWords.joined(separator: " ")
        return beginnings.contains { name.hasPrefix($0) }
    }
}
