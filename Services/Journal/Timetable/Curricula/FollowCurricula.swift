import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Computes from pupils' entries the days of their own subjects, their places in courses, and their groups of one.
///
/// It runs in the transaction of every change that they depend on: an entry, a period at home, a move and a change of year.
package enum FollowCurricula {
    private struct Place: Equatable, Sendable {
        let classID: UUID
        let way: StudyWay
        let group: UUID?
    }

    /// Follows pupils whom Identity has moved. It runs before `FollowStays`, which then finds their places in courses right.
    package static func react(to pupils: [UUID], at now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        let schools: [UUID] = try tx.rows(
            "select distinct school_id from curriculum_entry where person_id = any(\(pupils)) order by 1", as: UUID.self)
        for school in schools { try publish(for: pupils, at: school, now, in: tx, outbox) }
    }

    /// Follows some pupils, and publishes the groups and days that change.
    static func publish(for pupils: [UUID], at school: UUID, _ now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        guard try run(for: pupils, at: school, in: tx) else { return }
        try GroupStates.tell(of: school, in: tx, outbox: outbox)
        try AnnounceClassDays(school: school).run(at: now, in: tx, outbox: outbox)
    }

    /// Ends, with the day before `day`, the entries that name a course which one pupil leaves, or for nil all do.
    package static func leave(
        _ course: GroupRecord, pupil: UUID?, on day: Day, at now: Date, in tx: borrowing Transaction, _ outbox: Outbox
    ) throws {
        let pupils: [UUID] = try tx.rows(
            """
            update curriculum_entry set is_withdrawn = from_on >= \(day), until_on = greatest(from_on, least(until_on, \(day - 1)))
            where school_id = \(course.schoolID) and group_id = \(course.id) and person_id = coalesce(\(pupil)::uuid, person_id)
                and not is_withdrawn
            returning person_id
            """, as: UUID.self)
        if !pupils.isEmpty { try publish(for: pupils, at: course.schoolID, now, in: tx, outbox) }
    }

    /// Stores what holds for some pupils, or for nil all of the school, and returns whether anything has changed.
    @discardableResult
    static func run(for pupils: [UUID]?, at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try StudyGroups.lock(school, in: tx)
        let isChosen: SQL = pupils.map { "person_id = any(\($0))" } ?? "true"
        let named: [(pupil: UUID, group: UUID?, isOfOne: Bool)] = try tx.rows(
            """
            select distinct person_id, group_id, way is not distinct from 'individually' from curriculum_entry
            where school_id = \(school) and \(isChosen) order by 1, 2
            """, as: UUID.self, UUID?.self, Bool.self)
        guard !named.isEmpty else { return false }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
        var isChanged: Bool = false
        var groups: Set<UUID> = []
        for pupil in named.map(\.pupil).withoutRepeats {
            let holdings: [String: [Day: PupilCurriculum.Holding]] = try PupilCurriculum(of: pupil, timetable, in: tx).holdings
            if try storeSubjects(holdings, of: pupil, at: school, in: tx) { isChanged = true }
            for one in named where one.pupil == pupil {
                guard let group = one.group else { continue }
                let days: [Day: PupilCurriculum.Holding] = holdings.values.reduce(into: [:]) { found, ofSubject in
                    found.merge(ofSubject.filter { $0.value.entry.terms.group == group }) { $1 }
                }
                if one.isOfOne, try GroupOfOne(id: group, school: school, days: days).store(in: tx) { groups.insert(group) }
                if try storePlace(of: pupil, in: group, on: Array(days.keys), in: tx) { groups.insert(group) }
            }
        }
        try GroupStates.changed(groups, in: tx)
        return isChanged || !groups.isEmpty
    }

    private static func storeSubjects(
        _ holdings: [String: [Day: PupilCurriculum.Holding]], of pupil: UUID, at school: UUID, in tx: borrowing Transaction
    ) throws -> Bool {
        let rows: [(subject: String, run: DayRun<Place>)] = holdings.flatMap { subject, days -> [(subject: String, run: DayRun<Place>)] in
            let places: [Day: Place] = days.compactMapValues { holding in
                holding.entry.terms.way.map { Place(classID: holding.classID, way: $0, group: holding.entry.terms.group) }
            }
            return DayRun.all(in: places).map { (subject: subject, run: $0) }
        }
        let places: [Place] = rows.map(\.run.value)
        let wanted: SQL = """
            unnest(\(rows.map(\.subject))::text[], \(rows.map(\.run.first))::date[], \(rows.map(\.run.last))::date[],
                \(places.map(\.classID))::uuid[], \(places.map(\.way.rawValue))::text[], \(places.map(\.group))::uuid[])
                as w (subject, from_on, until_on, class_id, way, group_id)
            """
        let deleted: Int = try tx.execute(
            """
            delete from own_subject o where person_id = \(pupil) and school_id = \(school) and not exists (
                select from \(wanted) where (w.subject, w.from_on, w.until_on, w.class_id, w.way, w.group_id)
                    is not distinct from (o.subject, o.from_on, o.until_on, o.class_id, o.way, o.group_id))
            """)
        let added: Int = try tx.execute(
            """
            insert into own_subject (school_id, person_id, subject, from_on, until_on, class_id, way, group_id)
            select \(school), \(pupil), w.* from \(wanted) on conflict do nothing
            """)
        return deleted + added > 0
    }

    /// Makes a pupil a member on those of some days on which he is not one anyway, and on no others by his curriculum.
    private static func storePlace(of pupil: UUID, in group: UUID, on days: [Day], in tx: borrowing Transaction) throws -> Bool {
        let isHis: SQL = "group_id = \(group) and person_id = \(pupil)"
        // The group's page opens the end of a membership that it takes over.
        let isComputed: SQL = "(by_curriculum is true and until_on is not null)"
        let stored: [(days: DayRange, isComputed: Bool)] = try tx.rows(
            "select from_on, until_on, \(isComputed) from study_group_member where \(isHis) order by from_on",
            as: Day?.self, Day?.self, Bool.self
        ).map { (days: DayRange(from: $0.0, until: $0.1), isComputed: $0.2) }
        let lacking: [Day] = days.filter { day in !stored.contains { !$0.isComputed && $0.days.includes(day) } }
        let runs: [DayRun<Bool>] = DayRun.all(in: Dictionary(lacking.map { ($0, true) }) { $1 })
        guard runs.map({ DayRange(from: $0.first, until: $0.last) }) != stored.filter(\.isComputed).map(\.days) else { return false }
        try tx.execute("delete from study_group_member where \(isHis) and \(isComputed)")
        try tx.execute(
            """
            insert into study_group_member (group_id, person_id, by_curriculum, from_on, until_on)
            select \(group), \(pupil), true, run.* from unnest(\(runs.map(\.first))::date[], \(runs.map(\.last))::date[]) run
            """)
        return true
    }
}
