import Foundation
import Kernel
import Postgres

/// On which days the gates could have seen a child. A day before the school's gates or his card is no missed day.
struct GateWatch: Sendable, Codable {
    /// The day of the first entry of any pupil of his school.
    var firstDay: Day?
    /// Those of the days asked for on which some pupil entered his school.
    var workedDays: [Day] = []
    /// Those of the days asked for on which a teacher, a door list or a till has seen him.
    var seenDays: [Day] = []
    /// The day of his own first passage, which proves that he had a card by then.
    var firstPassage: Day?
    /// The earliest change of his present cards, in seconds since 1970.
    var cardSince: Double?
    /// False while Notifier's copy of his cards may be incomplete.
    var areCardsKnown: Bool = false

    /// Returns the expression that reads it.
    static func json(of child: SQL, at school: SQL, days: ClosedRange<Day>) -> SQL {
        let entries: SQL = "notice n where n.school_id = \(school) and n.kind = 'entered' and not n.ended"
        return """
            jsonb_build_object(
                'firstDay', (select min(n.day) from \(entries)),
                'workedDays', array(select d from unnest(\(Array(days))::date[]) as d where exists (select from \(entries) and n.day = d)),
                'seenDays', array(select day from sighting where child_id = \(child) and day = any(\(Array(days))::date[]) and is_seen),
                'firstPassage', (
                    select min(n.day) from notice n where n.child_id = \(child) and n.kind in ('entered', 'left') and not n.ended),
                'cardSince', (select extract(epoch from min(changed_at)) from known_card where person_id = \(child)),
                'areCardsKnown', \(KnownCards.json(of: child)) is not null)
            """
    }

    /// Whether the child is known to have a card or a passage.
    var hasCard: Bool { cardSince != nil || firstPassage != nil }
    /// Whether he is known to have neither.
    var hasNoCard: Bool { areCardsKnown && !hasCard }

    /// Whether the school's gates, or the child's first card, are known to be later than a day.
    func begins(after day: Day, in zone: SchoolZone) -> Bool {
        if let firstDay, day < firstDay { return true }
        guard let cardSince else { return false }
        let issued: Day = zone.day(of: Date(timeIntervalSince1970: cardSince))
        return day < min(issued, firstPassage ?? issued)
    }

    /// Whether the gates recorded others on a day, and could have recorded him.
    func covers(_ day: Day, in zone: SchoolZone) -> Bool { workedDays.contains(day) && !hasNoCard && !begins(after: day, in: zone) }
}
