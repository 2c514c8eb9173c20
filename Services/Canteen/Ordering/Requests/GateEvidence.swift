import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What the gates say about the pupils of a class who have no passage on a day.
struct GateEvidence: Sendable, Equatable {
    /// A pupil counts as absent if the data go on for this long after most of his class came.
    private static let lateness: TimeInterval = 3600

    /// The pupils who have not entered.
    var absent: Set<UUID> = []
    /// The pupils who may have entered since the data ended.
    var unknown: Set<UUID> = []
    /// Up to when the data are complete; nil if they cover the whole day, or Access does not say.
    var completeUntil: Date?

    static func store(_ events: [PassagesConfirmed], in tx: borrowing Transaction) throws {
        try GateConfirmations.store(events, in: tx) { event in
            """
            select count(*) from gate_day where school_id = \(event.schoolID) and day = \(event.day) and has_direction and not ended
                and (passed_at > \(event.checkedAt)) is not true
            """
        }
    }

    static func about(_ pupils: [UUID], of record: ClassRecord, on day: Day, at now: Date, in tx: borrowing Transaction) throws -> Self {
        let unseen: Set<UUID> = try GateDays.unseen(among: pupils, school: record.schoolID, on: day, in: tx)
        guard !unseen.isEmpty else { return Self() }
        let stored: JSON<PassagesConfirmed>? = try tx.first(
            "select confirmation from gate_confirmation where school_id = \(record.schoolID)", as: JSON<PassagesConfirmed>.self)
        guard let event = stored?.value,
            let school = try Directory.schools([record.schoolID], in: tx).first,
            let building = event.buildings.first(where: { $0.buildingID == school.buildingID(ofClass: record.id) }),
            school.zone.day(of: building.completeUntil) <= day
        else { return Self(absent: unseen) }
        let until: Date = building.completeUntil
        if now < event.expiry(of: building) { return Self(absent: unseen, completeUntil: until) }
        let early: Int? = try tx.first(
            """
            select count(distinct person_id) from gate_day
            where school_id = \(school.id) and day = \(day) and person_id = any(\(pupils)) and not ended
                and passed_at <= \(until - lateness)
            """, as: Int.self)
        return 2 * (early ?? 0) > pupils.count ? Self(absent: unseen, completeUntil: until) : Self(unknown: unseen, completeUntil: until)
    }
}
