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
        let gates: String
        let opens: Bool?
        /// Whether the holder still learns or works at the list's school.
        let isAtHisSchool: Bool
    }

    private let entries: [UUID: [Entry]]

    init(of people: [UUID], in tx: borrowing Transaction) throws {
        let rows: [Entry] = try tx.records(
            """
            select t.card_id, l.places || ' (' || l.system || ')' as gates, t.opens, exists (
                select from \(Directory.peopleOfSchools) p where p.person_id = c.person_id and p.school_id = l.school_id) as is_his
            from card c join own_list_card t on t.card_id = c.id join own_list l on l.device_id = t.list_id
            where c.person_id = any(\(people)) order by l.device_id
            """
        ) { row in try Entry(card: row["card_id"], gates: row["gates"], opens: row["opens"], isAtHisSchool: row["is_his"]) }
        entries = Dictionary(grouping: rows, by: \.card)
    }

    /// The cards that some gate may still open for, whatever their status.
    var mayOpen: [UUID] { entries.filter { $0.value.contains { $0.opens != false } }.map(\.key) }

    /// Returns the gates that may not treat a card as its status says; nil if there are none.
    func gates(behind card: Card) -> String? {
        let behind: [Entry] = entries[card.id, default: []].filter { entry in
            card.status == .active ? entry.isAtHisSchool && entry.opens != true : entry.opens != false
        }
        return behind.isEmpty ? nil : behind.map(\.gates).joined(separator: ", ")
    }

    /// Returns the sentence that a page adds to a card's status; nil where the status says everything.
    func note(on card: Card, _ visit: Visit) -> String? {
        guard let gates = gates(behind: card) else {
            return card.status == .blocked && entries[card.id] != nil ? visit.tr("It opens nothing and pays for nothing.") : nil
        }
        switch card.status {
        case .active: return visit.tr("Until the guard enters it, it may not open these gates: %@.", gates)
        case .suspended: return visit.tr("It pays for nothing, but may still open these gates: %@. If it is lost, block it.", gates)
        case .blocked, .ended:
            return visit.tr("It pays for nothing, but may still open these gates until the guard blocks it there: %@.", gates)
        }
    }
}
