import Foundation
import Kernel

/// The daily hours in which a user gets no alerts; those still valid afterwards are sent then.
struct QuietHours: Sendable, Equatable {
    let from: TimeOfDay
    let until: TimeOfDay

    /// For whoever has chosen none: nobody wants letters about school at night.
    static let usual = QuietHours(from: TimeOfDay(hour: 22, minute: 0) ?? .midnight, until: TimeOfDay(hour: 7, minute: 0) ?? .midnight)

    /// Returns whether a time is quiet. The hours may span midnight; equal bounds mean no quiet hours.
    func contains(_ time: TimeOfDay) -> Bool {
        from <= until ? from <= time && time < until : from <= time || time < until
    }

    /// Returns `moment`, or the end of the quiet hours if it falls within them.
    func next(after moment: Date, in zone: SchoolZone) -> Date {
        let time = zone.timeOfDay(of: moment)
        guard contains(time) else { return moment }
        let day = zone.day(of: moment)
        return zone.date(time < until ? day : day + 1, until)
    }
}
