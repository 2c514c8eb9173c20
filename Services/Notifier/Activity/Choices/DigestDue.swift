import Events
import Foundation
import Kernel
import Postgres

/// How often a guardian wants a letter (NT-01).
enum Rhythm: String, Sendable, CaseIterable, Codable {
    case daily, weekly, both, never
}

/// When a guardian's letters are due, in the time of the school.
struct LetterChoice: Sendable, Equatable {
    let rhythm: Rhythm
    let sendAt: TimeOfDay
    /// 1 = Monday; the day of the weekly letter.
    let weekday: Int

    /// What everyone gets who has chosen nothing: every evening at seven.
    static let unchosen = LetterChoice(rhythm: .daily, sendAt: TimeOfDay(hour: 19, minute: 0) ?? .midnight, weekday: 5)

    /// From this hour on a weekly letter tells of its own day too.
    private static let endOfLessons = 15

    /// The letters that should have gone out by now and may still go out.
    ///
    /// A letter that could not be sent at its hour is sent later the same day; after midnight the next one tells it all.
    func due(now: Date, zone: SchoolZone) -> [DigestKind] {
        guard zone.timeOfDay(of: now) >= sendAt else { return [] }
        let weekly: [DigestKind] = zone.day(of: now).weekday == weekday ? [.weekly] : []
        switch rhythm {
        case .never: return []
        case .daily: return [.daily]
        case .weekly: return weekly
        case .both: return [.daily] + weekly
        }
    }

    /// When the chosen hour strikes next.
    func nextHour(after now: Date, zone: SchoolZone) -> Date {
        let next = zone.date(zone.day(of: now) + (zone.timeOfDay(of: now) < sendAt ? 0 : 1), sendAt)
        // In the night in which the clocks go back, an hour that has struck may come again.
        return max(next, now.addingTimeInterval(1))
    }

    /// The seven days of which a weekly letter of this day tells. One that goes out before the lessons are over ends with the day before.
    func week(sentOn day: Day) -> ClosedRange<Day> {
        let last = sendAt.hour < Self.endOfLessons ? day - 1 : day
        return (last - 6)...last
    }

    static func of(_ person: UUID, in tx: borrowing Transaction) throws -> LetterChoice {
        try tx.record(
            "select rhythm, with_weekly, send_at::text as send_at, weekday from letter_choice where person_id = \(person)"
        ) { try LetterChoice(row: $0) } ?? .unchosen
    }
}
