import Foundation
import Kernel
import Postgres

/// Erases a person's card numbers from the stored readings, refusals and raw messages of devices.
enum EraseReadings {
    /// Erases the person's card numbers. Call it while the cards and readings are still linked to the person.
    static func of(_ person: UUID, in tx: borrowing Transaction) throws {
        let cards = try Card.all(of: person, in: tx)
        // A card that had ended, or was held to another school's gate, was read as nobody's.
        let nobodys = try tx.rows(
            """
            select sent.card, device.settings from device join (
                select device_id, card from reading where person_id is null and card is not null
                union select device_id, card from refusal where person_id is null and card <> ''
            ) sent on sent.device_id = device.id
            """, as: String.self, JSON<DeviceSettings>.self)
        let unknown = nobodys.filter { text, settings in
            [settings.value.cards.read(text), try? CardNumber(text)].contains { number in
                number.map { number in cards.contains { $0.number.matches(number) } } ?? false
            }
        }.map { text, _ in text }
        try tx.execute("update refusal set card = '' where person_id is null and card = any(\(unknown))")
        // Where a device counts nothing, the card is part of the key.
        let sent = try tx.rows(
            """
            with his as (
                select device_id, key, card from reading
                where person_id = \(person) or (person_id is null and card = any(\(unknown)))
            ), forgotten as (
                update reading r set person_id = null, card = null, card_id = null,
                    key = case when strpos(r.key, r.card || '@') = 1 or (length(r.card) >= 6 and strpos(r.key, r.card) > 0)
                        then gen_random_uuid()::text else r.key end
                from his where r.device_id = his.device_id and r.key = his.key
            )
            select distinct card from his where card <> ''
            """, as: String.self)
        let spellings = Set(sent + cards.map(\.number.text) + cards.compactMap(\.written))
        guard !spellings.isEmpty else { return }
        try WaitingBatch.erase(cards: spellings.sorted(), in: tx)
        // What was understood has the card as a text of its own; in anything else it may stand anywhere.
        try tx.execute(
            """
            update raw_reading r set body = '' where exists (
                select from unnest(\(spellings.sorted())) as s (card)
                where position(convert_to(case when r.outcome = 'readings' then '"' || s.card || '"' else s.card end, 'UTF8') in r.body) > 0)
            """)
    }
}
