import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Computes the days on which memberships hold from their own dates and their pupils' stays.
///
/// `study_group_member` has the days that hold, which every page reads and `GroupChanged` carries. Where these are fewer than
/// the membership's own, `interrupted_member` keeps the own dates, so that a cancelled or redated order gives the days back.
/// A membership belongs to one unbroken stay: a pupil who has really been away does not get it back when he returns.
package enum FollowStays {
    /// A membership that ended more than this many days ago, and before the pupil's last move, is history and stays as it is.
    private static let recentDays: Int = 62

    /// A row of `study_group_member` or of `interrupted_member`, with its group.
    private struct Place: Record {
        let groupID: UUID
        let personID: UUID
        let schoolID: UUID
        let takesAnySchool: Bool
        let classIDs: [UUID]
        let isOfEndedGroup: Bool
        /// The identifier in `interrupted_member`; nil for a membership that holds on all its days.
        let id: UUID?
        var own: DayRange
        /// The days of its row in `study_group_member`; nil when it holds on no day.
        let held: DayRange?
        let takenWithChange: UUID?
        let interruptedAt: Date?

        init(row: DatabaseRow) throws {
            groupID = try row["group_id"]
            personID = try row["person_id"]
            schoolID = try row["school_id"]
            takesAnySchool = try row["kind", as: String.self] == GroupKind.supplementary.rawValue
            classIDs = try row["class_ids"]
            isOfEndedGroup = try row["ended"]
            id = try row["id"]
            own = try DayRange(from: row["from_on"], until: row["until_on"])
            held = try row["has_row", as: Bool.self] ? DayRange(from: row["row_from_on"], until: row["row_until_on"]) : nil
            takenWithChange = try row["taken_with_change"]
            interruptedAt = try row["interrupted_at"]
        }
    }

    /// Brings the memberships of these pupils in line with their stays, and returns the groups that changed.
    package static func run(for pupils: [UUID], at now: Date, in tx: borrowing Transaction) throws -> Set<UUID> {
        let places: [Place] = try tx.records(
            """
            select m.*, g.school_id, g.kind, g.class_ids, g.ended from (
                select id, group_id, person_id, from_on, until_on, has_row, row_from_on, row_until_on, taken_with_change, interrupted_at
                from interrupted_member where person_id = any(\(pupils))
                union all
                select null, group_id, person_id, from_on, until_on, true, from_on, until_on, taken_with_change, null
                from study_group_member where person_id = any(\(pupils))
            ) m join study_group g on g.id = m.group_id order by m.person_id, m.group_id, m.from_on nulls first
            """, as: Place.self)
        guard !places.isEmpty else { return [] }
        let stays: [UUID: UnbrokenStays] = try UnbrokenStays.of(places.map(\.personID), in: tx)
        var days: [UUID: Day] = [:]
        for school in Set(places.map(\.schoolID)) { days[school] = try Directory.zone(of: school, in: tx).day(of: now) }
        var statements: [SQL] = []
        var changed: Set<UUID> = []
        for ofGroup in Dictionary(grouping: places, by: { [$0.personID, $0.groupID] }).values {
            guard let first = ofGroup.first, let stays = stays[first.personID], let today = days[first.schoolID] else { continue }
            if follow(ofGroup, stays, today: today, at: now, writing: &statements) { changed.insert(first.groupID) }
        }
        if !statements.isEmpty { try tx.pipeline(statements) }
        return changed
    }

    /// Adds the statements for one pupil's places in one group, and returns whether the days that hold have changed.
    private static func follow(_ places: [Place], _ stays: UnbrokenStays, today: Day, at now: Date, writing statements: inout [SQL]) -> Bool
    {
        var rows: [DayRange] = places.filter { $0.id == nil }.map(\.own)
        let horizon: Day = min(today - recentDays, stays.lastMove ?? today)
        let whole: [Place] = places.filter { place in
            place.id == nil && !place.isOfEndedGroup && place.own.until ?? horizon >= horizon
                && !places.contains { $0.id != nil && $0.held == place.own }
        }
        var isChanged: Bool = false
        for var place in whole + places.filter({ $0.id != nil }) {
            if let held = place.held {
                guard let index = rows.firstIndex(of: held) else {
                    // Somebody has given the membership other dates since, and those stand.
                    statements.append("delete from interrupted_member where id = \(place.id)")
                    continue
                }
                rows.remove(at: index)
            }
            var holding: DayRange? = days(of: place, stays, today: today, at: now)
            // The days that come back stop where a later membership in the same group begins.
            for other in rows where place.id != nil && holding != place.held && holding?.overlaps(other) == true {
                let before: DayRange? = other.from.flatMap { holding?.shared(with: DayRange(from: nil, until: $0 - 1)) }
                holding = before?.isEmpty == false ? before : place.held
                if let holding { place.own.until = holding.until }
            }
            if let holding { rows.append(holding) }
            if holding != place.held {
                isChanged = true
                statements += store(place, holding: holding, at: now)
            } else if place.id != nil, holding == place.own {
                statements.append("delete from interrupted_member where id = \(place.id)")
            }
        }
        return isChanged
    }

    /// Returns the days on which a membership holds; nil when there are none.
    private static func days(of place: Place, _ stays: UnbrokenStays, today: Day, at now: Date) -> DayRange? {
        let school: UUID? = place.takesAnySchool ? nil : place.schoolID
        let begun: [DayRange] = stays.stretches(at: school, in: place.classIDs)
        let coming: [DayRange] = stays.comingStretch(at: school, in: place.classIDs).map { [$0] } ?? []
        // The days before the pupil's records began take nothing from a membership.
        func widened(_ days: DayRange) -> DayRange { days.from == stays.firstDay ? DayRange(from: nil, until: days.until) : days }
        var found: [DayRange] = []
        if let held = place.held {
            found = begun.filter { (place.id == nil ? widened($0) : $0).overlaps(held) }
            if found.isEmpty { found = coming.filter(held.overlaps) }
            if found.isEmpty, stays.isWithoutPast {
                let past: DayRange = place.id == nil ? held.shared(with: DayRange(from: nil, until: today - 1)) : held
                return past.isEmpty ? nil : past
            }
        }
        if found.isEmpty {
            // An order that is corrected soon takes the places that were given under it to its new day.
            let isRecent: Bool = place.interruptedAt.map { now < $0 + SuspendedSeat.keptFor } ?? true
            let stay: DayRange? =
                (begun + coming).first { place.own.from.map($0.includes) ?? ($0.from == stays.firstDay) }
                ?? (begun + coming).first { isRecent && $0.overlaps(place.own) }
            found = stay.map { [$0] } ?? []
        }
        guard let first = found.first, let last = found.last else { return nil }
        let holding: DayRange = place.own.shared(with: DayRange(from: widened(first).from, until: last.until))
        return holding.isEmpty ? nil : holding
    }

    private static func store(_ place: Place, holding: DayRange?, at now: Date) -> [SQL] {
        let isRow: SQL = """
            group_id = \(place.groupID) and person_id = \(place.personID)
                and from_on is not distinct from \(place.held?.from)::date and until_on is not distinct from \(place.held?.until)::date
            """
        var statements: [SQL] = []
        if let id = place.id { statements.append("delete from interrupted_member where id = \(id)") }
        if let holding, place.held != nil {
            statements.append("update study_group_member set from_on = \(holding.from), until_on = \(holding.until) where \(isRow)")
        } else if let holding {
            statements.append(
                """
                insert into study_group_member (group_id, person_id, from_on, until_on, taken_with_change)
                values (\(place.groupID), \(place.personID), \(holding.from), \(holding.until), \(place.takenWithChange))
                """)
        } else {
            statements.append("delete from study_group_member where \(isRow)")
        }
        guard holding != place.own else { return statements }
        statements.append(
            """
            insert into interrupted_member
                (id, group_id, person_id, from_on, until_on, has_row, row_from_on, row_until_on, taken_with_change, interrupted_at)
            values (\(UUID.v7()), \(place.groupID), \(place.personID), \(place.own.from), \(place.own.until), \(holding != nil),
                \(holding?.from), \(holding?.until), \(place.takenWithChange), \(now))
            """)
        return statements
    }
}
