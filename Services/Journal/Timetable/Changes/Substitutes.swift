import Foundation

/// Substitution of one teacher: in a lesson with several teachers, only the absent one is replaced.
extension LessonChange {
    /// Whether a teacher who was to hold the lesson does not.
    func isWithout(_ teacher: UUID) -> Bool { was?.teachers.contains(teacher) == true && (isCancelled || !now.teachers.contains(teacher)) }

    /// Returns the teacher who replaces `teacher` in this lesson; nil if nobody does.
    func substitute(of teacher: UUID) -> UUID? {
        guard let was else { return nil }
        let missing = was.teachers.filter { !now.teachers.contains($0) }
        let new = now.teachers.filter { !was.teachers.contains($0) }
        return missing.firstIndex(of: teacher).flatMap { new.indices.contains($0) ? new[$0] : nil }
    }

    /// Replaces a teacher by `other`; nil leaves the lesson to his co-teachers.
    mutating func replace(_ teacher: UUID, by other: UUID?) {
        // Another decision about the whole lesson is taken back; what was said of his colleagues stays.
        if let home, let was, isCancelled || joined != nil || held != home || was.subject != now.subject { restore() }
        handOver(from: teacher, to: other)
    }

    /// Changes only who teaches. The hour, the subject and the room stay as they were decided.
    mutating func handOver(from teacher: UUID, to other: UUID?) {
        let present = now.teachers.contains(teacher) ? teacher : substitute(of: teacher)
        let place = present.flatMap { now.teachers.firstIndex(of: $0) }
        let wanted = other.flatMap { $0 == present || !now.teachers.contains($0) ? $0 : nil }
        switch (place, wanted) {
        case (let place?, let wanted?): now.teachers[place] = wanted
        case (let place?, nil): now.teachers.remove(at: place)
        case (nil, let wanted?): now.teachers.append(wanted)
        case (nil, nil): break
        }
    }

    /// Returns the lesson to its own teacher. Once all its teachers are back, the whole change is undone.
    mutating func giveBack(to teacher: UUID) {
        guard let was else { return }
        replace(teacher, by: teacher)
        if Set(now.teachers) == Set(was.teachers) { restore() }
    }
}
