import Web

extension SubjectKind {
    /// The kinds among which a school chooses, with their values in forms and their titles.
    static let options: [(text: String, value: SubjectKind, title: Phrase?)] = [
        ("marks", .marked, .tr("With marks")), ("pass", .passed, .tr("Pass or fail")), ("ungraded", .ungraded, .tr("Not graded")),
        ("extracurricular", .extracurricular, .tr("Extracurricular, with a pass")),
        ("extracurricularUngraded", .ungradedExtracurricular, .tr("Extracurricular, not graded")),
    ]

    func title(_ visit: Visit) -> String { Self.options.first { $0.value == self }?.title?.text(for: visit) ?? "" }

    /// Whether a teacher may set a value as a result.
    func accepts(_ value: String) -> Bool {
        if hasAverage || value == AssessmentRules.pass { return true }
        if awaitsResult { return [AssessmentRules.fail, AssessmentRules.notAssessed, Release.sign].contains(value) }
        return !isExtracurricular && value == Release.sign
    }

    /// Returns the sentences that say which results are accepted; nil for a subject with marks.
    func hint(_ visit: Visit) -> String? {
        if hasAverage { return nil }
        if isExtracurricular { return visit.tr("This is an extracurricular course: type «зач» or leave the cell empty.") }
        if awaitsResult { return visit.tr("This subject has no marks: type зач, незач, осв or н/а.") }
        return visit.tr("This subject is not graded and needs no result. You may type «зач» or «осв».")
    }
}
