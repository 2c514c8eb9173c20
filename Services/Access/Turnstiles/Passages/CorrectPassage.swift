import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// A guard gives a passage another direction or time of its day, takes it back, or lets it count again. No later reading undoes that.
struct CorrectPassage: Sendable {
    enum Change: Sendable, Equatable {
        /// Without a time the passage keeps its own.
        case set(Direction, TimeOfDay?)
        case takeBack
    }

    enum Outcome: String, Sendable, CaseIterable {
        case corrected, takenBack
        /// The passage was already as requested.
        case unchanged
    }

    enum Refused: Error, Equatable {
        /// The school has no such passage.
        case unknown
        case notYet
    }

    let passage: UUID
    let school: UUID
    let change: Change
    let reason: String
    let by: UUID

    func run(at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws -> Outcome {
        let person = try stored(in: tx).personID
        _ = try Presence.locked(of: [person], in: tx)
        // Read again: a batch of readings may have held the person.
        let was = try stored(in: tx)
        let zone = try Directory.zone(of: school, in: tx)
        var next = was
        switch change {
        case .takeBack: next.isEnded = true
        case .set(let direction, let time):
            (next.direction, next.isEnded) = (direction, false)
            if let time, was.isTimeUnknown || time != zone.timeOfDay(of: was.occurredAt) {
                (next.occurredAt, next.isTimeUnknown) = (zone.date(was.day, time), false)
            }
            guard next.occurredAt <= max(now, was.occurredAt) else { throw Refused.notYet }
        }
        var settling = SettlePassages(zones: [school: zone])
        settling.add(person, at: was.occurredAt)
        let isNews = next != was
        if isNews {
            let touched = try touched(was, in: tx)
            (next.version, next.isCorrected, next.isRepaired) = (was.version + 1, true, false)
            try keep(was, next, touched, at: now, in: tx)
            try Passage.replace([next], in: tx)
            try outbox.publish(next.changed, in: tx)
            for time in [next.occurredAt, touched.lowerBound, touched.upperBound] { settling.add(person, at: time) }
        }
        // The directions that were worked out from this one follow it, and so does presence.
        try settling.run(in: tx, outbox: outbox)
        return !isNews ? .unchanged : next.isEnded ? .takenBack : .corrected
    }

    private func stored(in tx: borrowing Transaction) throws -> Passage {
        guard let found = try Passage.shown(passage, at: school, in: tx) else { throw Refused.unknown }
        return found
    }

    /// Returns the time from the first to the last card swipe of a passage.
    private func touched(_ passage: Passage, in tx: borrowing Transaction) throws -> ClosedRange<Date> {
        if let earlier = try PassageCorrection.of(passage: passage.id, in: tx).last { return earlier.touched }
        let time = passage.occurredAt
        let touches = try Stretch.all([passage.personID: (time - 1)...(time + 86_400)], in: tx)[passage.personID]?.touches ?? []
        let times = WayThrough().crossings(of: touches).first { $0.named.id == passage.id }?.touches.map(\.time) ?? []
        return (times.min() ?? time)...(times.max() ?? time)
    }

    private func keep(_ was: Passage, _ next: Passage, _ touched: ClosedRange<Date>, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into passage_correction (passage_id, number, school_id, person_id, day, was_direction, was_at, direction, occurred_at,
                is_taken_back, touched_from, touched_until, reason, made_by, made_at, was_time_unknown)
            values (\(passage), (select coalesce(max(number), 0) + 1 from passage_correction where passage_id = \(passage)), \(school),
                \(was.personID), \(was.day), \(was.direction?.rawValue ?? "unknown"), \(was.occurredAt), \((next.direction ?? .entered).rawValue),
                \(next.occurredAt), \(next.isEnded), \(touched.lowerBound), \(touched.upperBound), \(reason), \(by), \(now),
                \(was.isTimeUnknown))
            """)
    }
}
