import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a list of opening balances for the accountant. A list that is known already gains only its set-aside rows.
enum WhenOpeningListIsSent {
    static let hearing: Hearing = Hearing(
        queue: "ledger.opening-balances",
        [.each(OpeningListSent.self) { heard, tx, outbox in try remember(heard.event, in: tx, outbox) }.needing(revision: 2)])

    static func remember(_ list: OpeningListSent, in tx: borrowing Transaction, _ outbox: Outbox) throws {
        let people: [UUID] = list.balances.map(\.personID)
        let amounts: [Money] = list.balances.map(\.amount)
        let numbers: [String] = list.balances.map { $0.formerNumber ?? "" }
        let aside: [String] = (list.setAsideNumbers ?? []).map { String($0.drop { $0 == "0" }) }.filter { !$0.isEmpty }
        guard Set(people).count == people.count, amounts.allSatisfy({ $0.absolute <= .mostWritten }) else {
            throw Unacceptable("opening list \(list.listID.text) names a pupil twice or has an impossible sum")
        }
        let rows: JSON<[OpeningListSent.SetAsideRow]>? = list.setAsideRows.map { JSON($0) }
        let added: Int = try tx.execute(
            """
            insert into opening_list as known
                (id, school_id, day, total, set_aside, sent_by, sent_at, set_aside_numbers, set_aside_rows, is_correction)
            values (\(list.listID), \(list.schoolID), \(list.day), \(amounts.total + list.setAside), \(list.setAside), \(list.sentBy),
                \(list.sentAt), \(aside), \(rows), \(list.isCorrection ?? false))
            on conflict (id) do update set set_aside_rows = excluded.set_aside_rows, is_correction = excluded.is_correction
            where known.set_aside_rows is null and excluded.set_aside_rows is not null
            """)
        guard added == 1 else { return }
        try tx.execute(
            """
            insert into opening_line (list_id, person_id, amount, former_number)
            select \(list.listID)::uuid, person_id, amount, nullif(number, '')
            from unnest(\(people), \(amounts), \(numbers)) as new (person_id, amount, number)
            on conflict do nothing
            """)
        try OpeningList.publish(list.listID, in: tx, outbox)
    }
}
