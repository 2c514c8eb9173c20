import Foundation
import Kernel
import Postgres
import Web

/// What becomes of a lesson whose teacher does not come.
enum Decision: Sendable, Hashable {
    case none
    /// This teacher substitutes, in the same subject.
    case teacher(UUID)
    /// The lesson's co-teachers hold it without the absent one.
    case others
    /// The group joins another group's lesson, which has this ID.
    case together(UUID)
    case cancelled
    /// A change that only the lesson's own page can make, such as another hour or subject.
    case otherwise

    init?(_ text: String) {
        let parts = text.split(separator: "-", maxSplits: 1).map(String.init)
        let id = parts.count == 2 ? UUID(uuidString: parts[1]) : nil
        switch (parts.first, id) {
        case (nil, _): self = .none
        case ("teacher", let id?): self = .teacher(id)
        case ("together", let id?): self = .together(id)
        case ("others", _): self = .others
        case ("cancelled", _): self = .cancelled
        case ("otherwise", _): self = .otherwise
        default: return nil
        }
    }

    /// What was decided about a lesson of somebody who does not come.
    ///
    /// A lesson is undecided while he is still to hold it, and again when whoever has taken it over is absent too.
    init(of meeting: SchoolTimetable.Meeting, without teacher: UUID, on day: SchoolDay) {
        guard let change = meeting.slot.change, !meeting.isHeld(by: teacher), day.absentSubstitute(in: meeting, for: teacher) == nil else {
            self = .none
            return
        }
        if let successor = change.successor(of: teacher) {
            self = .teacher(successor)
            return
        }
        self =
            switch change.kind {
            case .cancelled: .cancelled
            case .joined: change.joined.map { .together($0) } ?? .otherwise
            case .replaced where change.held != change.home: .otherwise
            case .replaced: change.substitute(of: teacher).map { .teacher($0) } ?? .others
            case .otherRoom: .none
            case .added, .otherSubject, .moved: .otherwise
            }
    }

    var text: String {
        switch self {
        case .none: ""
        case .teacher(let id): "teacher-\(id.text)"
        case .together(let id): "together-\(id.text)"
        case .others: "others"
        case .cancelled: "cancelled"
        case .otherwise: "otherwise"
        }
    }
}

/// The lessons of a teacher who does not come.
enum AbsentTeacherReading {
    /// The longest absence whose lessons are decided one by one, in days.
    static let longest = 60

    static func read(
        _ id: UUID, _ school: UUID, in transaction: borrowing Transaction
    ) throws -> (planner: Planner, absence: AbsentTeacher, days: [SchoolDay]) {
        guard let absence = try AbsentTeacher.find(id, school: school, in: transaction) else { throw Problem.notFound }
        let planner = try Planner.namingPupils(school, in: transaction)
        return (planner, absence, try planner.days(absence.from...min(absence.until, absence.from + longest), in: transaction))
    }
}

extension SchoolDay {
    /// A teacher's lessons of this day: his own, whatever has become of them, and those that he was given as a substitute.
    func lessons(of teacher: UUID) -> [SchoolTimetable.Meeting] {
        meetings.filter { meeting in
            let slot = meeting.slot
            if slot.isSuspended { return false }
            // What has moved within the day stands where it is held now.
            if !slot.isHeld, let change = slot.change, !change.isCancelled, change.held.day == day { return false }
            if (slot.change?.was?.teachers ?? slot.teachers).contains(teacher) { return true }
            if slot.isHeld, slot.change?.successor(of: teacher) != nil { return true }
            // A group that has joined his own lesson follows the decision about that one.
            let host = slot.change?.joined.flatMap(self.meeting)
            return meeting.isHeld(by: teacher) && host?.isHeld(by: teacher) != true
        }
    }

    /// Counts the hours of an absent teacher about which something is still to be decided.
    func countOpenHours(of teacher: UUID) -> Int {
        countHours(of: lessons(of: teacher).filter { Decision(of: $0, without: teacher, on: self) == .none })
    }

    /// Returns the teacher's substitute in a lesson, if that substitute is absent too.
    func absentSubstitute(in meeting: SchoolTimetable.Meeting, for teacher: UUID) -> UUID? {
        guard meeting.slot.isHeld else { return nil }
        return meeting.slot.change?.substitute(of: teacher).flatMap { absent.contains($0) ? $0 : nil }
    }

    /// Returns the changes plus those that follow for groups that have joined the changed lessons.
    /// Such a group gets the lesson's new teachers, or is on its own again.
    func withJoinedGroups(_ changes: [LessonChange]) -> [LessonChange] {
        changes
            + meetings.flatMap { meeting -> [LessonChange] in
                guard let joined = meeting.slot.change?.joined, let host = changes.first(where: { $0.heldID == joined }) else { return [] }
                return meeting.changes(on: day) { change in
                    if host.isCancelled || host.joined != nil { change.restore() } else { change.now.teachers = host.now.teachers }
                }
            }
    }
}

extension SchoolTimetable.Meeting {
    /// Whether the lesson takes place here, with this teacher.
    func isHeld(by teacher: UUID) -> Bool { slot.isHeld && slot.teachers.contains(teacher) }
}
