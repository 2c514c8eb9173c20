import Directory
import Events
import Foundation
import Postgres
import Web

/// What some people's cards do at gates that decide by their own lists (GA-7).
///
/// It compares a card's present status with the guard's ticks, so it is right before the review has made the task.
struct CardsAtOwnLists: Sendable {
    private struct Entry: Sendable {
        let card: UUID
        let opens: Bool?
        /// Whether the holder still learns or works at the list's school.
        let isAtHisSchool: Bool
    }

    private let entries: [UUID: [Entry]]

    init(of people: [UUID], in tx: borrowing Transaction) throws {
        let rows: [Entry] = try tx.records(
            """
            select t.card_id, t.opens, exists (
                select from \(Directory.peopleOfSchools) p where p.person_id = c.person_id and p.school_id = l.school_id) as is_his
            from card c join own_list_card t on t.card_id = c.id join own_list l on l.device_id = t.list_id
            where c.person_id = any(\(people))
            """
        ) { row in try Entry(card: row["card_id"], opens: row["opens"], isAtHisSchool: row["is_his"]) }
        entries = Dictionary(grouping: rows, by: \.card)
    }

    /// The cards that some gate may still open for, whatever their status.
    var mayOpen: [UUID] { entries.filter { $0.value.contains { $0.opens != false } }.map(\.key) }

    /// Returns whether some gate may not treat a card as its status says.
    func isBehind(_ card: Card) -> Bool {
        entries[card.id, default: []].contains { entry in
            card.status == .active ? entry.isAtHisSchool && entry.opens != true : entry.opens != false
        }
    }

    /// Returns the sentence that a page adds to a card's status; nil where the status says everything.
    func note(on card: Card, _ visit: Visit) -> String? {
        guard isBehind(card) else {
            return card.status == .blocked && entries[card.id] != nil ? visit.tr("It opens nothing and pays for nothing.") : nil
        }
        switch card.status {
        case .active: return visit.tr("It may not open the gates until the school enters it there.")
        case .suspended: return visit.tr("It pays for nothing, but may still open the gates. If it is lost, block it.")
        case .blocked, .ended: return visit.tr("It pays for nothing, but may still open the gates until the school blocks it there.")
        }
    }
}
