import Foundation
import Kernel

/// The lessons that each teacher taught as a substitute, and what became of those he missed (LS-13).
struct SubstitutionHours: Sendable, Equatable {
    /// What a teacher did for others.
    struct Given: Sendable, Equatable {
        var substituted = 0
        /// The number of lessons in which the teacher took a second group along with his own.
        var together = 0

        var all: Int { substituted + together }
    }

    /// What became of the lessons of a teacher who did not come.
    struct Missed: Sendable, Equatable {
        var substituted = 0
        var together = 0
        var cancelled = 0
        /// The number of lessons replaced by another subject.
        var otherSubject = 0

        var all: Int { substituted + together + cancelled + otherSubject }
        /// The number of lessons of the teacher's subject that were not held, by which its plan is behind.
        var short: Int { cancelled + otherSubject }
    }

    private(set) var given: [UUID: Given] = [:]
    private(set) var missed: [UUID: Missed] = [:]

    /// What all teachers did for others.
    var allGiven: Given {
        given.values.reduce(Given()) { Given(substituted: $0.substituted + $1.substituted, together: $0.together + $1.together) }
    }

    /// What became of all lessons whose teachers did not come.
    var allMissed: Missed {
        missed.values.reduce(Missed()) { sum, one in
            Missed(
                substituted: sum.substituted + one.substituted, together: sum.together + one.together,
                cancelled: sum.cancelled + one.cancelled, otherSubject: sum.otherSubject + one.otherSubject)
        }
    }

    /// - Parameter changes: the changes to count. A lesson that classes share has one per class and counts once.
    init(_ changes: [LessonChange]) {
        struct Hour: Hashable {
            let place: LessonChange.Place
            let teachers: [UUID]
            let rooms: [String]
            let was: [UUID]
            let group: UUID?
        }
        var known: Set<Hour> = []
        for change in changes {
            guard let was = change.was, let home = change.home else {
                for teacher in change.now.teachers where !change.isCancelled { given[teacher, default: Given()].substituted += 1 }
                continue
            }
            // One teacher had both classes: that is one lesson.
            let group = was.teachers.isEmpty ? change.group : nil
            let hour = Hour(place: home, teachers: change.now.teachers, rooms: was.rooms, was: was.teachers, group: group)
            guard known.insert(hour).inserted else { continue }
            let others = change.isCancelled ? [] : change.now.teachers.filter { !was.teachers.contains($0) }
            for teacher in others {
                if change.joined == nil {
                    given[teacher, default: Given()].substituted += 1
                } else {
                    given[teacher, default: Given()].together += 1
                }
            }
            for teacher in was.teachers where change.isCancelled || !change.now.teachers.contains(teacher) {
                switch change.kind {
                case .cancelled: missed[teacher, default: Missed()].cancelled += 1
                case .joined: missed[teacher, default: Missed()].together += 1
                case .otherSubject: missed[teacher, default: Missed()].otherSubject += 1
                case .replaced, .moved, .added, .otherRoom: missed[teacher, default: Missed()].substituted += 1
                }
            }
        }
    }
}
