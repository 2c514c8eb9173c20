import Events
import Foundation
import Kernel
import Postgres

/// A carrier of a number (card, bracelet, fob) and whose it is.
struct Card: Sendable, Equatable {
    let id: UUID
    let personID: UUID
    let number: CardNumber
    /// As whoever gave it wrote it; nil for a card of which only the bits are known.
    let written: String?
    let kind: Carrier
    let status: CardStatus
    let validUntil: Day?
    let version: Int64
    /// Whether it was the family that blocked it last.
    var isLost = false

    /// Only the school opens it again.
    var isBlockedBySchool: Bool { status == .blocked && !isLost }

    /// The cards that could be one of these numbers, by their low 16 bits.
    static func candidates(
        for numbers: [CardNumber], in transaction: borrowing Transaction
    ) throws -> [Int: [Card]] {
        guard !numbers.isEmpty else { return [:] }
        let cards = try transaction.records(
            "\(columns) where status <> 'ended' and low16 = any(\(Array(Set(numbers.map(\.low16)))))", as: Card.self)
        return Dictionary(grouping: cards, by: \.number.low16)
    }

    /// A person's cards, newest first.
    static func all(of person: UUID, in transaction: borrowing Transaction) throws -> [Card] {
        try transaction.records("\(columns) where person_id = \(person) order by changed_at desc", as: Card.self)
    }

    /// The cards of several people that have not ended, the newest last.
    static func open(of people: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Card]] {
        guard !people.isEmpty else { return [:] }
        let cards = try transaction.records("\(columns) where person_id = any(\(people)) and status <> 'ended' order by changed_at, id", as: Card.self)
        return Dictionary(grouping: cards, by: \.personID)
    }

    /// The cards that have not ended and cannot be told from this number.
    static func alike(_ number: CardNumber, in transaction: borrowing Transaction) throws -> [Card] {
        (try candidates(for: [number], in: transaction)[number.low16] ?? []).filter { $0.number.matches(number) }
    }

    /// Those of these blocked cards that their holder has blocked himself, and nobody after him.
    static func blockedByHolder(among cards: [Card], in transaction: borrowing Transaction) throws -> Set<UUID> {
        let blocked: [UUID] = cards.filter { $0.status == .blocked }.map(\.id)
        guard !blocked.isEmpty else { return [] }
        return Set(
            try transaction.rows(
                "select id from card where id = any(\(blocked)) and blocked_by_holder_in = version", as: UUID.self))
    }

    /// Whose card it is; nil when there is no such card.
    static func person(of id: UUID, in transaction: borrowing Transaction) throws -> UUID? {
        try transaction.first("select person_id from card where id = \(id)", as: UUID.self)
    }

    static func card(_ id: UUID, in transaction: borrowing Transaction) throws -> Card? {
        try transaction.records("\(columns) where id = \(id) for update", as: Card.self).first
    }

    /// These cards, ended ones too.
    static func these(_ ids: [UUID], in transaction: borrowing Transaction) throws -> [Card] {
        guard !ids.isEmpty else { return [] }
        return try transaction.records("\(columns) where id = any(\(ids)) order by id", as: Card.self)
    }

    /// A page of all cards, for republishing.
    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [CardChanged] {
        try events(where: page.rows(by: "id"), in: transaction)
    }

    /// These cards as everyone else hears of them.
    static func events(of ids: [UUID], in transaction: borrowing Transaction) throws -> [CardChanged] {
        try ids.isEmpty ? [] : events(where: "id = any(\(ids)) order by id", in: transaction)
    }

    private static func events(where condition: SQL, in transaction: borrowing Transaction) throws -> [CardChanged] {
        try transaction.records("select \(fields), changed_at from card where \(condition)") { row in
            let card: Card = try Card(row: row)
            return CardChanged(
                cardID: card.id, version: card.version, personID: card.personID, number: card.number.text, kind: card.kind.told,
                status: card.status, validUntil: card.validUntil, ended: card.status == .ended,
                isBlockedBySchool: card.isBlockedBySchool, changedAt: try row["changed_at", as: Date.self])
        }
    }

    private static let fields: SQL = "id, person_id, written, value, mask, kind, status, valid_until, version, is_lost"
    private static let columns: SQL = "select \(fields) from card"
}

extension Card: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], personID: row["person_id"],
            number: CardNumber(value: UInt64(bitPattern: row["value", as: Int64.self]), mask: UInt64(bitPattern: row["mask", as: Int64.self])),
            written: row["written"], kind: Carrier(rawValue: row["kind"]) ?? .serviceCard,
            status: CardStatus(rawValue: row["status"]) ?? .ended, validUntil: row["valid_until"], version: row["version"],
            isLost: row["is_lost"])
    }
}
