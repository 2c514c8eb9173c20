import Kernel

/// Tells a subject that a whole class learns in subgroups from one that only some of its pupils have chosen.
package enum CompulsorySubject {
    /// What the name of an elective contains.
    private static let signsOfChoice: [String] = [
        "электив", "факультатив", "спецкурс", "по выбору", "кружок", "внеуроч", "консультац",
    ]

    /// Whether every pupil belongs into one of a subject's subgroups. A single subgroup is for those who chose it.
    package static func isCompulsory(_ subject: String, subgroups: Int) -> Bool {
        guard subgroups > 1 else { return false }
        let name: String = subject.foldedWords.joined(separator: " ")
        return !signsOfChoice.contains { name.contains($0) }
    }
}
