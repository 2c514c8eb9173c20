import Web

/// How the open lesson's fields are laid out beside the table: two sentences, the work, and the due day folded away.
struct LessonSheet: Encodable, Sendable, Equatable {
    /// The topic and the homework.
    let sentences: [Field]
    /// What the marks are for, and their weight.
    let work: [Field]
    let due: Field
    /// Whether the due day has a value or an error.
    let isUnfolded: Bool

    /// - Parameter fields: the topic, the homework, the due day and the first work's fields.
    init(_ fields: [Field]) {
        sentences = Array(fields.prefix(2))
        due = fields[2]
        work = Array(fields.dropFirst(3))
        isUnfolded = !due.value.isEmpty || due.wrong != nil
    }
}
