import Foundation
import Kernel

/// When somebody is not disturbed: what happens then is told when they are over, if it is still true.
struct QuietHours: Sendable, Equatable {
    let from: TimeOfDay
    let until: TimeOfDay

    /// For whoever has chosen none: nobody wants letters about school at night.
    static let usual = QuietHours(from: TimeOfDay(hour: 22, minute: 0) ?? .midnight, until: TimeOfDay(hour: 7, minute: 0) ?? .midnight)

    /// They may go over midnight; the same hour twice is none.
    func contains(_ time: TimeOfDay) -> Bool {
        from <= until ? from <= time && time < until : from <= time || time < until
    }

    /// The first moment from which somebody may be told.
    func next(after moment: Date, in zone: SchoolZone) -> Date {
        let time = zone.timeOfDay(of: moment)
        guard contains(time) else { return moment }
        let day = zone.day(of: moment)
        return zone.date(time < until ? day : day + 1, until)
    }
}
