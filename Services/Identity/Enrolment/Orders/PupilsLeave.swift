import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Pupils leave the school: they sign in no more, and their sessions end. Their families go on reading what was and get back what is left
/// on the accounts (BY-04).
struct PupilsLeave: Sendable {
    /// What reported the leaving, which decides whether an imported list may re-admit the pupils.
    enum Source: String, Sendable {
        case roster, page
    }

    let pupils: [UUID]
    let source: Source
    let now: Date

    /// Marks the pupils as having left, and returns those who had not left already.
    func run(_ touched: inout TouchedPeople, _ outbox: Outbox, in transaction: borrowing Transaction) throws -> [UUID] {
        let left = try transaction.rows(
            "update pupil set ended = true, version = version + 1 where person_id = any(\(pupils)) and not ended returning person_id",
            as: UUID.self)
        guard !left.isEmpty else { return [] }
        try transaction.execute(
            """
            update person set ended = true, ended_at = \(now), ended_by = \(source.rawValue), version = version + 1 where id = any(\(left))
            """)
        touched.pupils.formUnion(left)
        touched.people.formUnion(left)
        touched.rights.formUnion(left)
        try EndSessions.of(left, because: "left", now: now, in: transaction, outbox)
        return left
    }
}

/// Dismisses one pupil from his page.
struct DismissPupil: Sendable {
    let personID: UUID
    let by: UUID
    let now: Date
    /// The pupil's first day away, if earlier than today.
    var earlierDay: Day?

    /// - Throws: ``EntryRefused``: the day may be before he came.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        var touched = TouchedPeople()
        let dates = PupilDates(of: personID)
        let movements = try Movements(of: [personID], in: transaction)
        if let earlierDay, let since = try dates.since(in: transaction), earlierDay <= since { throw EntryRefused.leavesBeforeComing }
        // Whose affair it was is known only before.
        let place = try transaction.first(
            "select school_id, class_id from pupil where person_id = \(personID) and not ended",
            as: UUID.self, UUID?.self)
        if let place, place.1 == nil { throw EntryRefused.hasNotCome }
        let school: UUID? = place?.0
        let left = try PupilsLeave(pupils: [personID], source: .page, now: now).run(&touched, outbox, in: transaction)
        guard !left.isEmpty else { return }
        if let earlierDay { try dates.end(before: earlierDay, in: transaction) }
        try transaction.execute("update person set rights_number = rights_number + 1 where id = \(personID)")
        try Audit.note(.personLeft, by: by, about: personID, school: school, at: now, in: transaction)
        try touched.publish(to: outbox, in: transaction)
        try movements.note(outbox, in: transaction)
    }
}

/// Re-admits a pupil who has left.
struct TakePupilBack: Sendable {
    let personID: UUID
    let schoolID: UUID
    let by: UUID
    let now: Date
    /// Nil for the pupil's last class.
    var classID: UUID?
    /// The first day back, if earlier than today.
    var earlierDay: Day?

    /// - Throws: ``EntryRefused``: the class may be there no more, or the day be before he left.
    func run(in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        let place = try transaction.first(
            """
            select c.id, c.grade, c.letter, (select max(k.until_on) + 1 from past_class k where k.person_id = u.person_id)
            from pupil u join person p on p.id = u.person_id
                left join class c on c.id = coalesce(\(classID)::uuid, u.class_id) and c.school_id = u.school_id and not c.ended
                    and u.class_id is not null
            where u.person_id = \(personID) and u.school_id = \(schoolID) and u.ended and p.roster_number is not null for update of u
            """, as: UUID?.self, Int?.self, String?.self, Day?.self)
        guard let place else { throw EntryRefused.notOfThisSchool }
        guard let home = place.0, let grade = place.1, let letter = place.2 else { throw EntryRefused.noSuchClass }
        if let earlierDay, let left = place.3, earlierDay < left { throw EntryRefused.returnsBeforeLeaving }
        let movements = try Movements(of: [personID], in: transaction)
        try transaction.execute("update pupil set ended = false, class_id = \(home), version = version + 1 where person_id = \(personID)")
        if let earlierDay { _ = try PupilDates(of: personID).begin(.on(earlierDay), in: transaction) }
        try transaction.execute(
            """
            update person set ended = false, ended_at = null, ended_by = null, version = version + 1, rights_number = rights_number + 1
            where id = \(personID)
            """)
        try Audit.note(
            .personReturned, by: by, about: personID, school: schoolID,
            detail: ["class": ClassName(grade: grade, letter: letter).description], at: now, in: transaction)
        try TouchedPeople(people: [personID], pupils: [personID], rights: [personID]).publish(to: outbox, in: transaction)
        try movements.note(outbox, in: transaction)
    }
}
