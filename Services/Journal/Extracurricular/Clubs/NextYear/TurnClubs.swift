import Directory
import Foundation
import Kernel
import Postgres

/// Carries out the answers about clubs when a change of year is applied, and takes them back when it is undone.
///
/// A club without an answer stays as it is. The caller holds the lock of the school's groups.
enum TurnClubs {
    /// Carries out the answers that wait.
    ///
    /// - Parameter first: the day from which they hold.
    /// - Returns: the clubs that changed.
    static func carryOut(_ step: ClubsOfNewYear, from first: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        let clubs: [ClubsOfNewYear.Club] = try step.clubs(in: tx).filter { $0.answer?.isCarriedOut == false }
        guard !clubs.isEmpty else { return [] }
        let ids: [UUID] = clubs.map(\.id)
        let members: [UUID: [ClubsOfNewYear.Member]] = try step.members(of: ids, in: tx)
        let teachers: [UUID: [GroupPeople.Teacher]] = try step.teachers(of: ids, in: tx)
        let staff: Set<UUID> = Set(try step.staff(in: tx).map(\.id))
        for club in clubs {
            var added: [UUID] = []
            var leading: Set<UUID> = []
            if club.answer?.goesOn == true {
                added = try keep(members[club.id] ?? [], in: club, since: step.day, droppingFrom: first, in: tx)
                let used: [UUID] = try tx.rows(
                    "select plan_id from plan_use where class_id = \(club.id) and year = \(step.year) and plan_id is not null",
                    as: UUID.self)
                // Its second year may have other topics, so the copy is only offered.
                try LessonPlan.copy(used, into: step.year + 1, in: tx)
                let present: [UUID] = (teachers[club.id] ?? []).map(\.personID)
                leading = staff.intersection(club.answer?.teacher.map { [$0] } ?? present)
            }
            try appoint(leading, to: club, from: first, step.change, in: tx)
            if club.answer?.goesOn == false { try StudyGroups.close(club.id, on: first, in: tx) }
            try tx.execute(
                """
                update club_answer set carried_out_on = \(first), added_class_ids = \(added)::uuid[]
                where change_id = \(step.change) and group_id = \(club.id)
                """)
        }
        return Set(ids)
    }

    /// Opens the closed clubs and returns the dropped pupils; the answers wait for the next application.
    /// Teachers are restored with all others, by the change's identifier.
    ///
    /// - Returns: the clubs that changed.
    static func takeBack(_ change: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        let isCarriedOut: SQL = "a.change_id = \(change) and a.carried_out_on is not null"
        try tx.execute(
            """
            update study_group g set ended = g.ended and a.goes_on, class_ids = array(
                select one from unnest(g.class_ids) with ordinality as own (one, place)
                where one <> all(a.added_class_ids) order by place)
            from club_answer a where \(isCarriedOut) and g.id = a.group_id
            """)
        try tx.execute(
            """
            update study_group_member m set until_on = null from club_answer a join study_group g on g.id = a.group_id
            where \(isCarriedOut) and m.group_id = a.group_id and not g.ended and m.until_on = a.carried_out_on - 1
                and (m.dropped_by_change = \(change) or not a.goes_on)
                and not exists (
                    select from study_group_member again
                    where (again.group_id, again.person_id) = (m.group_id, m.person_id) and again.until_on is null)
            """)
        return Set(
            try tx.rows(
                """
                update club_answer a set carried_out_on = null, added_class_ids = '{}' where \(isCarriedOut)
                returning group_id
                """, as: UUID.self))
    }

    /// A club for certain classes follows the pupils who go on into their new ones.
    ///
    /// - Returns: the classes that it has gained.
    private static func keep(
        _ members: [ClubsOfNewYear.Member], in club: ClubsOfNewYear.Club, since turn: Day, droppingFrom first: Day,
        in tx: borrowing Transaction
    ) throws -> [UUID] {
        for member in members where member.isDropped {
            _ = try GroupPeople.leave(member.pupil.id, club.id, from: first, in: tx)
        }
        guard !club.classIDs.isEmpty else { return [] }
        let staying: [ClubsOfNewYear.Member] = members.filter { !$0.isDropped }
        let added: [UUID] = Set(staying.compactMap(\.classID)).subtracting(club.classIDs).sorted()
        try tx.execute("update study_group set class_ids = class_ids || \(added)::uuid[] where id = \(club.id)")
        for member in staying { _ = try GroupPeople.join(member.pupil.id, club.id, from: turn, in: tx) }
        return added
    }

    /// Makes these the club's only teachers. An appointment that was made for a later day stays.
    private static func appoint(
        _ teachers: Set<UUID>, to club: ClubsOfNewYear.Club, from first: Day, _ change: UUID,
        in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            update study_group_teacher set until_on = \(first - 1), ended_by_change = \(change)
            where group_id = \(club.id) and until_on is null and (from_on is null or from_on < \(first))
                and person_id <> all(\(Array(teachers))::uuid[])
            """)
        guard let named = club.answer?.teacher, teachers.contains(named) else { return }
        try tx.execute(
            """
            insert into study_group_teacher (group_id, person_id, subject, from_on, by_timetable, taken_with_change)
            values (\(club.id), \(named), \(club.subject), \(first), false, \(change)) on conflict do nothing
            """)
    }
}
