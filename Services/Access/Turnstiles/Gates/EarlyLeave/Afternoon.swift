import Directory
import Foundation
import Kernel
import Postgres

/// A pupil's meetings of clubs, courses and extended-day groups on one day, and what lets him out of them.
struct Afternoon: Sendable, Equatable {
    /// The meetings at the school from which no teacher has marked him absent.
    var meetings: [PupilsDay.Lesson] = []
    /// When the teacher of an extended-day group let him go, by the meeting.
    var pickups: [UUID: TimeOfDay] = [:]
    /// From when his guardians let him leave alone.
    var aloneFrom: TimeOfDay?

    /// Returns when he was released from a meeting. A child who is taken home also misses what meets meanwhile or soon after.
    func release(from meeting: PupilsDay.Lesson) -> TimeOfDay? {
        meetings.filter { meeting.starts <= $0.ends.adding(minutes: PupilsDay.minutesBeforeLessons) }
            .compactMap { $0.id.flatMap { pickups[$0] } }.min()
    }

    /// Reads the afternoons of some pupils of a school; a pupil without a meeting is left out.
    static func of(_ pupils: [UUID], at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [UUID: Afternoon] {
        guard !pupils.isEmpty else { return [:] }
        let rows: [(UUID, JSON<[PupilsDay.Lesson]>, [UUID], TimeOfDay?)] = try tx.rows(
            """
            select m.person_id, h.meetings,
                array(select a.lesson_id from noted_attendance a
                    where a.person_id = m.person_id and a.day = h.day and a.is_absent and a.lesson_id is not null),
                (select max(l.from_time) from alone_permission l where l.person_id = m.person_id and l.school_id = h.school_id
                    and not l.ended and \(Directory.giverMayRelease("l.given_by", about: "l.person_id", on: "h.day")))
            from class_hours h join \(Directory.memberships(of: pupils, on: day)) m on m.group_id = h.class_id
            where h.school_id = \(school) and h.day = \(day) and h.meetings <> '[]'
            """, as: UUID.self, JSON<[PupilsDay.Lesson]>.self, [UUID].self, TimeOfDay?.self)
        guard !rows.isEmpty else { return [:] }
        let open: [UUID: GroupRecord] = try Directory.groups(Array(Set(rows.flatMap(\.1.value).compactMap(\.groupID))), in: tx)
        var found: [UUID: Afternoon] = [:]
        for (pupil, meetings, missed, aloneFrom) in rows {
            found[pupil, default: Afternoon(aloneFrom: aloneFrom)].meetings += meetings.value.filter { meeting in
                meeting.groupID.flatMap { open[$0] } != nil && !missed.contains { $0 == meeting.id }
            }
        }
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        let pickups: [(UUID, UUID, Date)] = try tx.rows(
            "select person_id, lesson_id, left_at from noted_pickup where person_id = any(\(pupils)) and day = \(day) and not ended",
            as: UUID.self, UUID.self, Date.self)
        for (pupil, lesson, moment) in pickups { found[pupil]?.pickups[lesson] = zone.timeOfDay(of: moment) }
        return found
    }
}
