import Kernel
import Postgres
import Web

/// The days and hours of a trip, by its school's clock.
struct TripTimes: Sendable, Equatable, Codable {
    let from: Day
    let until: Day
    let leavesAt: TimeOfDay
    let returnsAt: TimeOfDay

    /// The JSON of the times of `announcement a`; null unless it is a trip.
    static let ofAnnouncement: SQL = """
        case when a.kind = 'trip' then (
            select jsonb_build_object(
                'from', from_on, 'until', until_on, 'leavesAt', left(leaves_at::text, 5), 'returnsAt', left(returns_at::text, 5))
            from trip where announcement_id = a.id) end
        """

    /// «20 ноября, 9:00–14:00», or «20 ноября, 9:00 — 22 ноября, 18:00».
    func text(_ format: Format, withWeekday: Bool = false) -> String {
        from == until
            ? "\(withWeekday ? format.longDate(from) : format.date(from)), \(leavesAt.text)–\(returnsAt.text)"
            : "\(format.date(from)), \(leavesAt.text) — \(format.date(until)), \(returnsAt.text)"
    }
}

extension Announcement {
    /// Returns its text for a reader. The first line of a trip's text is its date, which is stored in the author's language.
    func localizedText(_ format: Format) -> String {
        guard let tripTimes else { return text }
        return tripTimes.text(format, withWeekday: true) + String(text.drop { !$0.isNewline })
    }
}
