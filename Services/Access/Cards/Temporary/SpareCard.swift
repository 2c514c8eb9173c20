import Foundation
import Kernel
import Postgres

/// A card that the school lends to someone who has forgotten or lost their own (AX-04); in stock or lent out.
struct SpareCard: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    /// What the school has written on it: «7».
    let label: Int
    /// Its number as it was typed or read.
    let written: String
    /// Who has it; nil while it lies at the school.
    let personID: UUID?
    /// The row of `card` that stands for it while somebody has it.
    let cardID: UUID?
    let givenOn: Day?
    /// The last day on which it opens doors.
    let validUntil: Day?
    /// Whether the card opens doors now; its holder may keep it past its last day.
    let isOpen: Bool

    private static let columns: SQL = """
        select s.id, s.school_id, s.label, s.written, s.person_id, s.card_id, s.given_on, c.valid_until,
            coalesce(c.status = 'active', false) as is_open
        from spare_card s left join card c on c.id = s.card_id
        """

    /// A school's temporary cards, ordered by label.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [SpareCard] {
        try tx.records("\(columns) where s.school_id = \(school) and not s.ended order by s.label", as: SpareCard.self)
    }

    /// The temporary cards that a person holds now.
    static func held(by person: UUID, in tx: borrowing Transaction) throws -> [SpareCard] {
        try tx.records("\(columns) where s.person_id = \(person) and not s.ended order by s.label", as: SpareCard.self)
    }

    static func spare(_ id: UUID, in tx: borrowing Transaction) throws -> SpareCard? {
        try tx.records("\(columns) where s.id = \(id) and not s.ended", as: SpareCard.self).first
    }

    static func school(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from spare_card where id = \(id) and not ended", as: UUID.self)
    }

    /// The temporary card whose number matches this one.
    static func alike(_ number: CardNumber, in tx: borrowing Transaction) throws -> UUID? {
        try tx.rows(
            "select id, value, mask from spare_card where low16 = \(number.low16) and not ended", as: UUID.self, Int64.self, Int64.self
        ).first { _, value, mask in
            CardNumber(value: UInt64(bitPattern: value), mask: UInt64(bitPattern: mask)).matches(number)
        }.map { id, _, _ in id }
    }

    /// Marks the temporary card as back at the school once the `card` that stood for it has ended.
    static func layBack(card: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("update spare_card set person_id = null, card_id = null, given_on = null where card_id = \(card)")
    }
}

extension SpareCard: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], label: row["label"], written: row["written"], personID: row["person_id"],
            cardID: row["card_id"], givenOn: row["given_on"], validUntil: row["valid_until"], isOpen: row["is_open"])
    }
}
