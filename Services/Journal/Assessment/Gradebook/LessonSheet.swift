import Web

/// How the open lesson's fields are laid out beside the table: two sentences, the work, and the rare fields folded away.
struct LessonSheet: Encodable, Sendable, Equatable {
    /// The topic and the homework.
    let sentences: [Field]
    /// What the marks are for, and their weight.
    let work: [Field]
    let due: Field
    /// Whether a rare field has a value or an error.
    let isUnfolded: Bool

    /// - Parameter fields: the topic, the homework, the due day and the first work's fields.
    init(_ fields: [Field], _ points: [PointsColumn]) {
        sentences = Array(fields.prefix(2))
        due = fields[2]
        work = Array(fields.dropFirst(3))
        isUnfolded = ([due] + points.map(\.field)).contains { !$0.value.isEmpty || $0.wrong != nil }
    }
}
