import Foundation
import Kernel

/// What may be concluded from a passage that has not been reported.
extension PupilDay {
    /// Returns since when the data of his building's gates are missing; nil if they are not, or his day does not depend on them.
    package func gateDataMissingSince(at time: TimeOfDay) -> Date? {
        guard let coverage, isExpected, isTaught else { return nil }
        let ends: [TimeOfDay] = lessons.isEmpty ? [unlistedHours?.ends ?? time] : lessons.map(\.ends)
        guard let end = (ends + otherBells.map(\.ends)).max() else { return nil }
        return coverage.missingSince(at: coverage.zone.date(day, time), upTo: coverage.zone.date(day, end))
    }

    /// Whether all passages up to a time have arrived.
    func arePassagesComplete(until time: TimeOfDay) -> Bool { coverage.map { $0.completeUntil >= $0.zone.date(day, time) } ?? true }

    /// Whether the lack of a passage shows that he had not come when he was due, and has not come since.
    func gatesWouldTell(dueAt due: TimeOfDay, at time: TimeOfDay) -> Bool {
        let latest: TimeOfDay = max(due, otherBells.map(\.starts).min() ?? due)
        return isGateInUse && latest <= time && arePassagesComplete(until: latest) && gateDataMissingSince(at: time) == nil
    }

    /// Whether working gates expect him, and neither they, a teacher nor a note has said where he is.
    package func awaitsEntry(at time: TimeOfDay) -> Bool {
        guard isGateInUse, isExpected, isTaught, gateDataMissingSince(at: time) == nil else { return false }
        return [.missing, .unknown].contains(place(at: time)) && lessons.allSatisfy { $0.state == nil }
    }

    /// Returns the discrepancy that he has if the data still to come hold no passage of his.
    func suspicion(at time: TimeOfDay) -> Discrepancy? {
        var assumed: PupilDay = self
        assumed.coverage = nil
        assumed.isGateInUse = isGateInUse || hasCard && gateDataMissingSince(at: time) != nil
        return assumed.discrepancy(at: time)
    }

    /// Whether a discrepancy is known to have lasted up to a moment. A teacher's «н» needs no word from the gates.
    func confirms(_ found: Discrepancy, until moment: Date, at time: TimeOfDay) -> Bool {
        guard let coverage else { return true }
        guard discrepancy(at: time)?.kind == found.kind else { return false }
        if lessonsConcerned(at: time).contains(where: { $0.isMissed == true }) { return true }
        return coverage.completeUntil >= moment && gateDataMissingSince(at: time) == nil
    }
}
