import Directory
import Foundation
import Kernel
import Postgres

/// The cards that ended when their holders left school. They open nothing; the guard is told whose they were.
struct LeaversCards {
    private struct Ended {
        let card: Card
        /// The school that its holder left; nil for a card that ended in another way.
        let leftSchool: UUID?
    }

    /// The one that was given last comes first.
    private let ended: [Ended]

    /// Reads the ended cards that may match some numbers; no numbers cost no statement.
    init(for numbers: [CardNumber], in tx: borrowing Transaction) throws {
        guard !numbers.isEmpty else {
            ended = []
            return
        }
        let rows = try tx.records(
            """
            select id, person_id, written, value, mask, kind, status, valid_until, version, is_lost,
                left_as is not null and kind <> 'temporary' as has_left
            from card where status = 'ended' and low16 = any(\(Array(Set(numbers.map(\.low16)))))
            order by given_at desc, id
            """
        ) { row in try (card: Card(row: row), hasLeft: row["has_left", as: Bool.self]) }
        let leavers = try Directory.children(rows.filter(\.hasLeft).map(\.card.personID), in: tx).filter(\.hasLeft)
        ended = rows.map { row in
            let holder = row.hasLeft ? leavers.first { $0.id == row.card.personID } : nil
            return Ended(card: row.card, leftSchool: holder?.schoolID)
        }
    }

    /// Returns who held a number last, if he left this school with it. Ask only about a number that is nobody's now.
    func holder(of number: CardNumber, at school: UUID) -> UUID? {
        ended.first { $0.card.number.matches(number) }.flatMap { $0.leftSchool == school ? $0.card.personID : nil }
    }

    /// Returns the school's leavers whose card a typed text may name.
    static func holders(typed: String, at school: UUID, in tx: borrowing Transaction) throws -> [UUID] {
        try CardNumber.lookUp(typed: typed) { number in
            try LeaversCards(for: [number], in: tx).holder(of: number, at: school).map { [$0] } ?? []
        }
    }
}
