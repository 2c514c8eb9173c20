import Foundation
import Kernel
import Postgres

/// What the guard is shown of a gate that stayed shut, or that let through a card which does not open.
struct Refusal: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    let deviceID: UUID
    /// The card's holder; nil for a card that is nobody's at this school, so the guard sees no other school's names.
    /// With the reason `unknownCard`, the leaver whose card it was.
    let personID: UUID?
    /// The card's number as the device sent it.
    let card: String
    /// The code of a `RefusalReason`.
    let reason: String
    let direction: Direction?
    let occurredAt: Date
    let day: Day
    /// The gate opened all the same: by its own decision, or because it was the way out.
    var wasLetThrough = false
    var isTimeUnknown: Bool = false
    /// Whether the holder may have gone through, although that makes no passage. Such an entry puts him on the roll.
    var isDoubtful: Bool = false

    /// Returns the refusal ID shared by an online question and the reading that names it.
    ///
    /// It includes day and card because devices number their questions anew after a restart.
    static func id(ofQuestion question: String, card: CardNumber?, at device: UUID, on day: Day) -> UUID {
        .derived(from: device, "question \(day) \(card?.low16 ?? -1) \(question)")
    }

    /// Stores the refusal of an online question; a repeat changes nothing. Call `GateNews.tell` after the commit.
    ///
    /// - Parameters:
    ///   - card: the card's number as the device sent it.
    ///   - number: that number parsed, if it can be read.
    ///   - wasLetThrough: the answer was yes all the same, because it was the way out.
    static func record(
        question: String, at device: Device, card: String, number: CardNumber?, person: UUID?, reason: String, direction: Direction?,
        time: Date, day: Day, wasLetThrough: Bool = false, in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            insert into refusal (id, school_id, device_id, person_id, card, reason, direction, occurred_at, day, was_asked, was_let_through)
            values (\(id(ofQuestion: question, card: number, at: device.id, on: day)), \(device.schoolID), \(device.id), \(person), \(card),
                \(reason), \(direction?.rawValue), \(time), \(day), true, \(wasLetThrough))
            on conflict (id) do update set reason = excluded.reason, was_asked = true where not refusal.was_asked
            """)
    }

    /// Stores the refusals from readings. One that follows a refused question adds no row, even if it does not name it.
    static func record(_ refusals: [Refusal], in tx: borrowing Transaction) throws {
        var seen: Set<UUID> = []
        let all = refusals.sorted { $0.wasLetThrough && !$1.wasLetThrough }.filter { seen.insert($0.id).inserted }
        guard !all.isEmpty else { return }
        try tx.execute(
            """
            insert into refusal (id, school_id, device_id, person_id, card, reason, direction, occurred_at, day, was_let_through,
                is_time_unknown, is_doubtful)
            select * from unnest(\(all.map(\.id)), \(all.map(\.schoolID)), \(all.map(\.deviceID)), \(all.map(\.personID)), \(all.map(\.card)),
                \(all.map(\.reason)), \(all.map { $0.direction?.rawValue }), \(all.map(\.occurredAt)), \(all.map(\.day)),
                \(all.map(\.wasLetThrough)), \(all.map(\.isTimeUnknown)), \(all.map(\.isDoubtful)))
                as told (id, school_id, device_id, person_id, card, reason, direction, occurred_at, day, was_let_through)
            where not exists (
                select from refusal asked
                where asked.school_id = told.school_id and asked.day = told.day and asked.device_id = told.device_id and asked.was_asked
                    and (asked.was_let_through or not told.was_let_through)
                    and (asked.card = told.card or asked.person_id = told.person_id)
                    and asked.occurred_at between told.occurred_at - interval '30 seconds' and told.occurred_at + interval '30 seconds')
            order by id
            on conflict (id) do update set was_let_through = true, is_doubtful = excluded.is_doubtful,
                direction = coalesce(excluded.direction, refusal.direction), person_id = coalesce(refusal.person_id, excluded.person_id),
                reason = case when refusal.person_id is null then excluded.reason else refusal.reason end
            where excluded.was_let_through
            """)
    }
}
