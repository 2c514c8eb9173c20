import Kernel

/// Guesses from a subject's name whether it has marks and homework, so that nobody is asked for what it never has.
enum SubjectHabits {
    /// The prefixes of the names of subjects that have no marks.
    private static let withoutMarks = [
        "классный час", "кл час", "разговоры о важном", "разговор о важном", "орксэ", "основы религиозных", "основы мировых религиозных",
        "основы православной", "основы исламской", "основы буддийской", "основы иудейской", "основы светской", "россия мои горизонты",
        "профориентац", "профминимум", "внеуроч", "динамическая пауза", "самоподготовка", "консультац", "факультатив", "кружок",
    ]
    private static let withoutHomework = [
        "физическая культура", "физкультура", "физ ра", "физра", "ритмика", "хореография", "музыка", "изо", "труд", "технология",
        "индивидуальный проект",
    ]

    static func hasMarks(_ subject: String) -> Bool { !begins(subject, likeOneOf: withoutMarks) }

    static func hasHomework(_ subject: String) -> Bool { !begins(subject, likeOneOf: withoutMarks + withoutHomework) }

    private static func begins(_ subject: String, likeOneOf beginnings: [String]) -> Bool {
        let name = subject.foldedWords.joined(separator: " ")
        return beginnings.contains { name.hasPrefix($0) }
    }
}
