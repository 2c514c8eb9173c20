import Directory
import Foundation
import Kernel
import Postgres

/// Reads and changes who learns and teaches in groups. Each change returns whether it changed anything.
package enum GroupPeople {
    package struct Learner: Sendable, Equatable {
        package let groupID: UUID
        package let personID: UUID
        /// The pupil's first day in the group; nil if he was there from its start.
        package let from: Day?
        /// The pupil's last day in the group; nil while he is still a member.
        package let until: Day?

        var days: DayRange { DayRange(from: from, until: until) }

        package func isThere(on day: Day) -> Bool { days.includes(day) }
    }

    package struct Teacher: Sendable, Equatable {
        package let groupID: UUID
        package let personID: UUID
        package let subject: String
        package let from: Day?
        package let until: Day?
        /// Whether the timetable appointed him. Then only the timetable can dismiss him.
        package let isByTimetable: Bool

        package init(groupID: UUID, personID: UUID, subject: String, from: Day?, until: Day?, isByTimetable: Bool) {
            self.groupID = groupID
            self.personID = personID
            self.subject = subject
            self.from = from
            self.until = until
            self.isByTimetable = isByTimetable
        }

        package func isThere(on day: Day) -> Bool { DayRange(from: from, until: until).includes(day) }
    }

    /// The memberships that a read has fetched. They also answer a later question about some of the same groups.
    private final class KnownLearners: ReadMemory {
        var answers: [(groups: Set<UUID>, learners: [Learner])] = []
    }

    package static func learners(of groups: [UUID], in transaction: borrowing Transaction) throws -> [Learner] {
        guard !groups.isEmpty else { return [] }
        let asked: Set<UUID> = Set(groups)
        let known: KnownLearners = transaction.memory(KnownLearners.self)
        if let wider = known.answers.first(where: { asked.isSubset(of: $0.groups) }) {
            return wider.learners.filter { asked.contains($0.groupID) }
        }
        let found: [Learner] = try transaction.records(learnersQuery(of: groups), as: Learner.self)
        known.answers.append((groups: asked, learners: found))
        return found
    }

    static func learnersQuery(of groups: [UUID]) -> SQL {
        """
        select group_id, person_id, from_on, until_on from study_group_member
        where group_id = any(\(groups)) order by from_on nulls first, person_id
        """
    }

    /// Returns the memberships of groups that meet apart from the classes, each with the last day that the orders leave it.
    static func attendees(of groups: [UUID], in transaction: borrowing Transaction) throws -> [Learner] {
        guard !groups.isEmpty else { return [] }
        return try transaction.records(
            """
            select m.group_id, m.person_id, m.from_on, \(Directory.lastDayInGroup) as until_on
            from study_group g join study_group_member m on m.group_id = g.id
            where g.id = any(\(groups)) and m.group_id = any(\(groups)) order by m.from_on nulls first, m.person_id
            """, as: Learner.self)
    }

    package static func teachers(of groups: [UUID], in transaction: borrowing Transaction) throws -> [Teacher] {
        guard !groups.isEmpty else { return [] }
        return try transaction.records(
            """
            select group_id, person_id, subject, from_on, until_on, by_timetable from study_group_teacher
            where group_id = any(\(groups)) order by subject, from_on nulls first, person_id
            """, as: Teacher.self)
    }

    /// Adds a pupil to a group from a day on.
    package static func join(_ person: UUID, _ group: UUID, from day: Day, in transaction: borrowing Transaction) throws -> Bool {
        let isThere = try transaction.first(
            """
            select exists (
                select from study_group_member
                where group_id = \(group) and person_id = \(person) and until_on is null and (from_on is null or from_on <= \(day)))
            """, as: Bool.self)
        if isThere == true { return false }
        // What was to begin later begins now; who left yesterday was never away.
        _ = try leave(person, group, from: day, in: transaction)
        let returned = try transaction.execute(
            """
            update study_group_member set until_on = null
            where group_id = \(group) and person_id = \(person) and until_on = \(day - 1)
            """)
        if returned == 0 {
            try transaction.execute(
                "insert into study_group_member (group_id, person_id, from_on) values (\(group), \(person), \(day))")
        }
        return true
    }

    /// Takes a pupil out of a group from a day on, and deletes memberships that would have begun on that day or later.
    package static func leave(_ person: UUID, _ group: UUID, from day: Day, in transaction: borrowing Transaction) throws -> Bool {
        try endInterrupted(of: "person_id = \(person) and group_id = \(group)", from: day, in: transaction)
        let unbegun = try transaction.execute(
            "delete from study_group_member where group_id = \(group) and person_id = \(person) and from_on >= \(day)")
        let left = try transaction.execute(
            """
            update study_group_member set until_on = \(day - 1)
            where group_id = \(group) and person_id = \(person) and (until_on is null or until_on >= \(day))
            """)
        return unbegun + left > 0
    }

    /// Ends the own dates of the interrupted memberships that meet a condition, so that no cancelled order brings later days back.
    static func endInterrupted(of chosen: SQL, from day: Day, in transaction: borrowing Transaction) throws {
        try transaction.pipeline([
            "delete from interrupted_member where \(chosen) and from_on >= \(day)",
            """
            update interrupted_member set until_on = \(day - 1), has_row = has_row and coalesce(row_from_on < \(day), true),
                row_until_on = least(row_until_on, \(day - 1))
            where \(chosen) and (until_on is null or until_on >= \(day))
            """,
        ])
    }

    /// Appoints a teacher for a subject in a group from a day on.
    package static func appoint(
        _ person: UUID, _ group: UUID, teaching subject: String, from day: Day?, in transaction: borrowing Transaction
    ) throws -> Bool {
        let appointed = try transaction.execute(
            """
            insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable)
            values (\(group), \(person), \(subject), \(day), false) on conflict do nothing
            """)
        return appointed > 0
    }

    /// Ends a teacher's appointment from a day on, unless the timetable appointed him.
    package static func dismiss(
        _ person: UUID, _ group: UUID, teaching subject: String, from day: Day, in transaction: borrowing Transaction
    ) throws -> Bool {
        let unbegun = try transaction.execute(
            """
            delete from study_group_teacher
            where group_id = \(group) and person_id = \(person) and subject = \(subject) and from_on >= \(day) and not by_timetable
            """)
        let left = try transaction.execute(
            """
            update study_group_teacher set until_on = \(day - 1)
            where group_id = \(group) and person_id = \(person) and subject = \(subject) and not by_timetable
                and (until_on is null or until_on >= \(day))
            """)
        return unbegun + left > 0
    }
}

extension GroupPeople.Learner: Record {
    package init(row: DatabaseRow) throws {
        try self.init(groupID: row["group_id"], personID: row["person_id"], from: row["from_on"], until: row["until_on"])
    }
}

extension GroupPeople.Teacher: Record {
    package init(row: DatabaseRow) throws {
        try self.init(
            groupID: row["group_id"], personID: row["person_id"], subject: row["subject"], from: row["from_on"], until: row["until_on"],
            isByTimetable: row["by_timetable"])
    }
}
