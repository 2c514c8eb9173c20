/// What a subject is in one grade: how it is graded, and whether it belongs to the curriculum.
package struct SubjectKind: Sendable, Hashable {
    /// What a pupil gets for a period.
    package enum Grading: String, Sendable {
        case marks, pass, ungraded
    }

    package let grading: Grading
    /// Whether it is «внеурочная деятельность», which never has marks (AF-3).
    package let isExtracurricular: Bool

    static let marked: SubjectKind = SubjectKind(grading: .marks, isExtracurricular: false)
    static let passed: SubjectKind = SubjectKind(grading: .pass, isExtracurricular: false)
    static let ungraded: SubjectKind = SubjectKind(grading: .ungraded, isExtracurricular: false)
    static let extracurricular: SubjectKind = SubjectKind(grading: .pass, isExtracurricular: true)
    static let ungradedExtracurricular: SubjectKind = SubjectKind(grading: .ungraded, isExtracurricular: true)

    /// Whether the marks of its lessons make an average.
    package var hasAverage: Bool { grading == .marks }

    /// Whether every pupil who takes it needs a result. Only such results enter reports and can become debts.
    package var awaitsResult: Bool { !isExtracurricular && grading != .ungraded }
}
