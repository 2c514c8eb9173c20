import Events
import Foundation
import Kernel
import Postgres

/// What is known of a child's absence on a day.
struct Absence: Sendable, Equatable {
    let reason: AbsenceNoteReason
    /// Whether the absence note came before ordering closed; nil if the child is away for part of the day and may eat.
    let isInTime: Bool?
    /// The hours of an absence for part of the day; nil for an open start or end.
    let from: TimeOfDay?
    let until: TimeOfDay?
    /// Whether the note was withdrawn or changed after ordering closed, so that the child comes but has no meal.
    var isTakenBack = false
    /// Whether a trip has taken the meal off the order.
    var cancelsForTrip: Bool { isTrip && isInTime == true && !isTakenBack }
    var isTrip = false

    static func of(_ children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [UUID: Absence] {
        let rows = try transaction.records(
            """
            select n.person_id, n.reason, a.is_in_time, n.away_from, n.away_until,
                a.day is not null and not exists (
                    select from absence_note o
                    where o.person_id = n.person_id and o.is_whole and not o.ended and a.day between o.from_on and o.until_on
                ) as is_taken_back
            from absence_note n left join absence a on a.person_id = n.person_id and a.day = \(day) and a.note_id = n.id
            where n.person_id = any(\(children)) and (a.day is not null
                or not n.ended and not n.is_whole and \(day) between n.from_on and n.until_on)
            order by a.day is null, n.told_at desc
            """
        ) { row in
            let absence = try Absence(
                reason: AbsenceNoteReason(rawValue: row["reason"]) ?? .other, isInTime: row["is_in_time"], from: row["away_from"],
                until: row["away_until"], isTakenBack: row["is_taken_back"],
                isTrip: row["reason", as: String.self] == ToldAbsence.trip)
            return (try row["person_id", as: UUID.self], absence)
        }
        return Dictionary(rows, uniquingKeysWith: { first, _ in first })
    }
}
