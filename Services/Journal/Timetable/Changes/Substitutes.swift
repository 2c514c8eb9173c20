import Foundation

/// Substitution of one teacher: in a lesson with several teachers, only the absent one is replaced.
extension LessonChange {
    /// Whether a teacher who was to hold the lesson does not.
    func isWithout(_ teacher: UUID) -> Bool {
        successor(of: teacher) != nil || was?.teachers.contains(teacher) == true && (isCancelled || !now.teachers.contains(teacher))
    }

    /// Whether the successor still substitutes in the absent substitute's place.
    func isInForce(_ relief: Relief) -> Bool {
        now.teachers.contains(relief.successor) && !now.teachers.contains(relief.substitute)
            && was?.teachers.contains(relief.successor) != true
    }

    /// Returns who has taken this lesson over from an absent substitute; nil for any other teacher.
    func successor(of substitute: UUID) -> UUID? { reliefs.first { $0.substitute == substitute && isInForce($0) }?.successor }

    /// Returns the teacher who replaces `teacher` in this lesson; nil if nobody does.
    func substitute(of teacher: UUID) -> UUID? {
        if let successor = successor(of: teacher) { return successor }
        guard let was else { return nil }
        let missing = was.teachers.filter { !now.teachers.contains($0) }
        let new = now.teachers.filter { !was.teachers.contains($0) }
        return missing.firstIndex(of: teacher).flatMap { new.indices.contains($0) ? new[$0] : nil }
    }

    /// Replaces a teacher by `other`; nil leaves the lesson to his co-teachers.
    mutating func replace(_ teacher: UUID, by other: UUID?) {
        guard successor(of: teacher) == nil else { return handOver(from: teacher, to: other) }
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
        guard let present, let wanted, present != wanted else { return }
        if present == teacher, was?.teachers.contains(teacher) != true { reliefs.append(Relief(substitute: teacher, successor: present)) }
        // When a substitute gets the lesson back, those who followed him have no more part in it.
        if let back = reliefs.firstIndex(where: { $0.substitute == wanted }) {
            reliefs = Array(reliefs[..<back]) + reliefs[back...].filter { $0.successor != present }
        }
        for index in reliefs.indices where reliefs[index].successor == present { reliefs[index].successor = wanted }
    }

    /// Returns the lesson to its own teacher. Once all its teachers are back, the whole change is undone.
    mutating func giveBack(to teacher: UUID) {
        guard successor(of: teacher) == nil else { return handOver(from: teacher, to: teacher) }
        guard let was else { return }
        replace(teacher, by: teacher)
        if Set(now.teachers) == Set(was.teachers) { restore() }
    }
}
