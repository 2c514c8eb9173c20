import Foundation
import Postgres

extension AdvisoryLock {
    /// Guards one person's meetings as a teacher and as a parent, which may be at schools with different locks.
    static let meetingsOfPerson: AdvisoryLock = AdvisoryLock("meetings of a person")
}

/// The rule that nobody receives a family and attends a meeting as a parent at once, or without the time to walk between the two.
///
/// A meeting is attended by the parent in whose name it is booked. Held and suspended meetings count, because they may yet take place.
struct TeacherAsParent: Sendable {
    /// The day's meetings at any school, without the one that is being placed.
    let meetings: [EveningMeeting]
    /// The walking time of the evening at which a meeting is being placed.
    let walkMinutes: Int

    /// Whether a parent receives a family too near a slot to meet a teacher in it.
    func receives(_ parent: UUID?, near slot: Range<Date>, with teacher: UUID) -> Bool {
        meetings.contains { $0.pair.teacher == parent && isTooNear($0, to: slot, with: teacher) }
    }

    /// Whether a teacher attends a meeting as a parent too near a slot to receive a family in it. No family may learn this.
    func visits(_ teacher: UUID, near slot: Range<Date>) -> Bool {
        meetings.contains { $0.bookedBy == teacher && isTooNear($0, to: slot, with: teacher) }
    }

    /// Whether both the parent and the teacher are free of their other role in a slot. Nobody meets herself.
    func allows(_ slot: Range<Date>, for parent: UUID?, with teacher: UUID) -> Bool {
        parent != teacher && !receives(parent, near: slot, with: teacher) && !visits(teacher, near: slot)
    }

    private func isTooNear(_ other: EveningMeeting, to slot: Range<Date>, with teacher: UUID) -> Bool {
        let planner: MeetingPlanner = MeetingPlanner(walk: TimeInterval(max(walkMinutes, other.walkMinutes) * 60))
        return !planner.allows(slot, with: teacher, beside: other.slot, with: other.pair.teacher)
    }
}

extension TeacherAsParent {
    /// Locks a meeting's parent and teacher and reads their other meetings, so that the answers hold until the transaction ends.
    init(locking meeting: EveningMeeting, at evening: Evening, now: Date, in tx: borrowing Transaction) throws {
        let teacher: UUID = meeting.pair.teacher
        let parents: [UUID] = [meeting.bookedBy].compactMap(\.self)
        for person in Set(parents + [teacher]).sorted() { try tx.lock(.meetingsOfPerson, of: person) }
        let all: [EveningMeeting] = try EveningMeeting.standing(
            with: parents, orAbout: [], orBookedBy: [teacher], onDayOf: evening, at: now, in: tx)
        self.init(meetings: all.filter { $0.id != meeting.id }, walkMinutes: evening.walkMinutes)
    }
}

extension EveningMeeting {
    /// Stores it; false if its teacher or its parent has another meeting then, even one that was booked a moment ago at another school.
    func takeIfFree(at evening: Evening, now: Date, in tx: borrowing Transaction) throws -> Bool {
        let roles: TeacherAsParent = try TeacherAsParent(locking: self, at: evening, now: now, in: tx)
        guard roles.allows(slot, for: bookedBy, with: pair.teacher) else { return false }
        return try take(in: tx)
    }
}
