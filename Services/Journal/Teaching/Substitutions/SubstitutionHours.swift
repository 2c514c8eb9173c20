import Foundation
import Kernel

/// The lessons that each teacher taught as a substitute, and what became of those he missed (LS-13).
struct SubstitutionHours: Sendable, Equatable {
    /// What a teacher did for others, in hours. A lesson is one hour, and a group's meeting may be several.
    struct Given: Sendable, Equatable {
        var substituted = 0
        /// The number of lessons in which the teacher took a second group along with his own.
        var together = 0
        /// The lessons that are given to him and have not been held: still to come, or not recorded.
        var assigned = 0

        /// The hours that he has held.
        var all: Int { substituted + together }
    }

    /// What became of the lessons of a teacher who did not come.
    struct Missed: Sendable, Equatable {
        var substituted = 0
        var together = 0
        var cancelled = 0
        /// The number of lessons replaced by another subject.
        var otherSubject = 0
        /// The lessons about which something is decided that has not happened: still to come, or not recorded.
        var awaited = 0

        var all: Int { substituted + together + cancelled + otherSubject + awaited }
        /// The number of lessons of the teacher's subject that were not held, by which its plan is behind.
        var short: Int { cancelled + otherSubject }
    }

    /// One lesson that is given to substitutes.
    struct Lesson: Sendable, Equatable {
        /// The change for each class or group that has it; never empty. Those of a класс-комплект differ in their subjects.
        let changes: [LessonChange]
        let absent: [UUID]
        let substitutes: [UUID]
        let isHeld: Bool
        /// How many hours it counts as.
        let length: Int

        var change: LessonChange { changes[0] }
        var groups: [UUID] { changes.map(\.group) }
    }

    /// The substituted lessons, in the order of the changes.
    private(set) var lessons: [Lesson] = []
    private(set) var given: [UUID: Given] = [:]
    private(set) var missed: [UUID: Missed] = [:]

    /// What all teachers did for others.
    var allGiven: Given {
        given.values.reduce(Given()) { sum, one in
            Given(
                substituted: sum.substituted + one.substituted, together: sum.together + one.together,
                assigned: sum.assigned + one.assigned)
        }
    }

    /// What became of all lessons whose teachers did not come.
    var allMissed: Missed {
        missed.values.reduce(Missed()) { sum, one in
            Missed(
                substituted: sum.substituted + one.substituted, together: sum.together + one.together,
                cancelled: sum.cancelled + one.cancelled, otherSubject: sum.otherSubject + one.otherSubject,
                awaited: sum.awaited + one.awaited)
        }
    }

    /// - Parameters:
    ///   - changes: the changes to count. A lesson that classes share has one per class and counts once.
    ///   - timetable: tells apart the lessons of one number in two shifts; nil where all classes have the same bells.
    ///   - hasHappened: whether a change is a fact, and no longer a plan.
    init(_ changes: [LessonChange], in timetable: SchoolTimetable? = nil, hasHappened: (LessonChange) -> Bool) {
        struct Hour: Hashable {
            let place: LessonChange.Place
            let teachers: [UUID]
            let rooms: [String]
            let was: [UUID]
            let group: UUID?
        }
        var places: [Hour: [(index: Int, bell: SchoolTimetable.Bell?)]] = [:]
        var shared: [[LessonChange]] = []
        for change in changes {
            // One teacher had both classes: that is one lesson, even if the bells of one class end it earlier.
            let home = change.home ?? change.held
            let bell: SchoolTimetable.Bell? = timetable?.bell(at: home, of: change.group)
            let hasTeacher: Bool = change.was?.teachers.isEmpty == false || !change.now.teachers.isEmpty
            let hour = Hour(
                place: home, teachers: change.now.teachers, rooms: (change.was ?? change.now).rooms, was: change.was?.teachers ?? [],
                group: hasTeacher ? nil : change.group)
            if let place = places[hour]?.first(where: { known in bell.flatMap { known.bell?.overlaps($0) } ?? (known.bell == bell) }) {
                shared[place.index].append(change)
            } else {
                places[hour, default: []].append((shared.count, bell))
                shared.append([change])
            }
        }
        for same in shared {
            // A lesson of which one class's part is cancelled has been held for the other.
            let held: [LessonChange] = same.filter { !$0.isCancelled }
            let counted: [LessonChange] = held.isEmpty ? same : held
            let length: Int = counted.compactMap { timetable?.teachingHours(at: $0.held, of: $0.group) }.max() ?? 1
            count(counted, length: length, isFact: counted.contains(where: hasHappened))
        }
    }

    private mutating func count(_ changes: [LessonChange], length: Int, isFact: Bool) {
        let change: LessonChange = changes[0]
        let usual: [UUID] = change.was?.teachers ?? []
        let others: [UUID] = change.isCancelled ? [] : change.now.teachers.filter { !usual.contains($0) }
        let absent: [UUID] = usual.filter { change.isCancelled || !change.now.teachers.contains($0) }
        if !others.isEmpty {
            lessons.append(Lesson(changes: changes, absent: absent, substitutes: others, isHeld: isFact, length: length))
        }
        let hours: WritableKeyPath<Given, Int> =
            !isFact ? \.assigned : change.joined == nil ? \.substituted : \.together
        for teacher in others { given[teacher, default: Given()][keyPath: hours] += length }
        let outcome: WritableKeyPath<Missed, Int> =
            switch change.kind {
            case .cancelled: \.cancelled
            case .joined: \.together
            case .otherSubject: \.otherSubject
            case .replaced, .moved, .added, .otherRoom: \.substituted
            }
        for teacher in absent { missed[teacher, default: Missed()][keyPath: isFact ? outcome : \.awaited] += 1 }
    }
}
