import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres

/// The study group of a course that has opened: its gradebook, its teacher and the admitted pupils (TS-09).
struct CourseGroup {
    let offer: CourseOffer
    let period: CourseOffer.Period

    /// The group's identifier, derived from the period so that creating the group twice gives one group.
    var id: UUID { period.groupID ?? .derived(from: period.id, "course group") }

    /// The group's title, with the period's dates when the course has several periods.
    private var title: String {
        guard offer.periods.count > 1 else { return offer.title }
        func short(_ day: Day) -> String { "\(day.day < 10 ? "0" : "")\(day.day).\(day.month < 10 ? "0" : "")\(day.month)" }
        return "\(offer.title) (\(short(period.from))–\(short(period.until)))"
    }

    func found(on today: Day, in transaction: borrowing Transaction) throws {
        try StudyGroups.lock(offer.schoolID, in: transaction)
        _ = try StudyGroups.found(id, .course, title, offer.title, classes: [], school: offer.schoolID, in: transaction)
        _ = try GroupPeople.appoint(offer.teacherID, id, teaching: offer.title, from: today, in: transaction)
        try GroupStates.changed([id], in: transaction)
    }

    /// Adds pupils to the group, from today to the last day of the course.
    func join(_ people: [UUID], on today: Day, in transaction: borrowing Transaction) throws {
        guard !people.isEmpty, today <= period.until else { return }
        try StudyGroups.lock(offer.schoolID, in: transaction)
        for person in people {
            _ = try GroupPeople.join(person, id, from: today, in: transaction)
            _ = try GroupPeople.leave(person, id, from: period.until + 1, in: transaction)
        }
        // A course may open while a seat is kept for a pupil who has left.
        try GroupStates.changed(try FollowStays.run(for: people, at: Date(), in: transaction).union([id]), in: transaction)
    }

    /// Replaces the group's teacher from today on.
    func handOver(to teacher: UUID, on today: Day, in transaction: borrowing Transaction) throws {
        try StudyGroups.lock(offer.schoolID, in: transaction)
        let subject = try Directory.group(id, in: transaction)?.subject ?? offer.title
        _ = try GroupPeople.dismiss(offer.teacherID, id, teaching: subject, from: today, in: transaction)
        _ = try GroupPeople.appoint(teacher, id, teaching: subject, from: today, in: transaction)
        try GroupStates.changed([id], in: transaction)
    }

    func leave(_ person: UUID, on today: Day, in transaction: borrowing Transaction) throws {
        try StudyGroups.lock(offer.schoolID, in: transaction)
        if try GroupPeople.leave(person, id, from: today, in: transaction) { try GroupStates.changed([id], in: transaction) }
    }
}
