import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The moment at which the passages of a child's building end. Nothing is said of where he is after it.
struct GateHorizon: Sendable {
    let completeUntil: Date
    /// Whether later data should have arrived by now.
    let isOverdue: Bool

    /// Nil if Access says nothing of the building.
    init?(of building: UUID, in event: PassagesConfirmed, at now: Date) {
        guard let found = event.buildings.first(where: { $0.buildingID == building }) else { return nil }
        completeUntil = found.completeUntil
        isOverdue = event.expiry(of: found) <= now
    }

    /// Since when the data are missing; nil if they only lag as they always do.
    var missingSince: Date? { isOverdue ? completeUntil : nil }

    /// Keeps each school's latest event whose passages are in the feed.
    static func store(_ events: [PassagesConfirmed], in tx: borrowing Transaction) throws {
        try GateConfirmations.store(events, in: tx) { event in
            """
            select count(*) from \(Directory.pupilsWithZones) pupil, lateral (
                select from notice where child_id = pupil.person_id and day = \(event.day) and kind in ('entered', 'left') and not ended
                    and happened_at <= \(event.checkedAt) offset 0) passage
            where pupil.school_id = \(event.schoolID)
            """
        }
    }
}
