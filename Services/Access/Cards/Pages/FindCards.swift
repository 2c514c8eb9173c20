import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Searches a school's card holders by name, class, roster number or card.
struct FindCards {
    /// A pupil with his cards. A member of the staff is found only by a card.
    struct Holder: Sendable {
        let id: UUID
        let name: String
        let className: ClassName?
        let rosterNumber: String?
        let isPupil: Bool
        let cards: [Card]

        /// Whether the holder has no card that opens doors, nor one that will when a temporary card is returned.
        var hasNone: Bool { !cards.contains { $0.status == .active || $0.status == .suspended } }
    }

    enum Wanted: Sendable, Equatable {
        /// A search by name, class, roster number or card.
        case typed(String)
        case ofClass(UUID)
        case without
    }

    let school: UUID

    /// Returns the school's pupils with their cards, ordered by class and name.
    func pupils(in tx: borrowing Transaction) throws -> [Holder] {
        let pupils = try Directory.pupils(ofSchool: school, in: tx)
        let cards = try Card.open(of: pupils.map(\.id), in: tx)
        return pupils.map { pupil in
            Holder(
                id: pupil.id, name: pupil.listedName, className: pupil.className, rosterNumber: pupil.rosterNumber,
                isPupil: true, cards: cards[pupil.id] ?? [])
        }
    }

    /// Returns the pupils who match the typed text or card number, and any staff member who holds that card.
    func find(_ typed: String, among pupils: [Holder], in tx: borrowing Transaction) throws -> [Holder] {
        let typed = typed.trimmingCharacters(in: .whitespacesAndNewlines)
        let holders = Set(try CardNumber.lookUp(typed: typed) { try Self.holders(of: $0, in: tx) })
        let words = typed.foldedWords
        guard !words.isEmpty else { return [] }
        let className = ClassName(typed)
        let found = pupils.filter { pupil in
            if holders.contains(pupil.id) || (className != nil && pupil.className == className) { return true }
            if let number = pupil.rosterNumber, number.lowercased() == typed.lowercased() { return true }
            let parts = pupil.name.foldedWords
            return words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
        }
        let others = Array(holders.subtracting(found.map(\.id)))
        let staff = try Reader.these(others, at: school, in: tx).values.filter { !$0.isPupil && !$0.hasLeft }
        let cards = try Card.open(of: staff.map(\.id), in: tx)
        return found
            + staff.map { one in
                Holder(
                    id: one.id, name: one.listedName ?? "", className: nil, rosterNumber: nil,
                    isPupil: false, cards: cards[one.id] ?? [])
            }
    }

    private static func holders(of number: CardNumber, in tx: borrowing Transaction) throws -> [UUID] {
        var holders = try Card.alike(number, in: tx).map(\.personID)
        // A temporary card whose days are over is still with whoever had it.
        if let spare = try SpareCard.alike(number, in: tx), let person = try SpareCard.spare(spare, in: tx)?.personID {
            holders.append(person)
        }
        return holders
    }
}
