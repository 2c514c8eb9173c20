import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Why a gate stays shut. The raw value is the code that devices read and tables keep.
enum RefusalReason: String, Sendable, Codable, CaseIterable {
    case unreadable
    case unknownCard
    case blocked
    /// The card's owner has a temporary card.
    case suspended
    case expired
    /// The card's owner neither studies nor works at the gate's school.
    case notOfThisSchool
    /// The reader sees too little to tell it from another person's card.
    case ambiguous
    /// A young pupil wants to leave before his lessons end.
    case earlyLeave
    /// The gate decided by itself, and we know no reason.
    case byGate

    /// The reason's English text, which `ru.po` translates. It names nobody.
    var english: String {
        switch self {
        case .unreadable: "The card could not be read"
        case .unknownCard: "The card is not known"
        case .blocked: "The card is blocked"
        case .suspended: "A temporary card replaces this one"
        case .expired: "The card has expired"
        case .notOfThisSchool: "The card is not of this school"
        case .ambiguous: "The reader cannot tell this card from another"
        case .earlyLeave: "No permission to leave before lessons end"
        case .byGate: "The gate refused by itself"
        }
    }
}

/// The one rule of whether a card opens at a school on a day: for allow-lists, online questions and the guard's refusals.
enum Admission: Sendable, Equatable {
    case opens(Card)
    /// The reason, and the card if it belongs to one of the school's own people.
    case refused(RefusalReason, Card?)

    /// The card; nil for one that is nobody's at this school, and for one that may be either of two people's.
    var card: Card? {
        switch self {
        case .opens(let card): card
        case .refused(_, let card): card
        }
    }

    var person: UUID? { card?.personID }

    /// Why the card is refused; nil when it opens.
    var reason: RefusalReason? {
        if case .refused(let reason, _) = self { reason } else { nil }
    }

    /// A number opens only if every card of the school that it may be opens, and all of them are one person's. So a blocked card never
    /// passes as its look-alike, and no passage is told to the wrong family.
    ///
    /// - Parameters:
    ///   - seen: as much of the number as the reader sees.
    ///   - cards: those of the school's people; at least all with the same low 16 bits.
    static func of(_ seen: CardNumber, among cards: [Card], on day: Day) -> Admission {
        let alike = cards.filter { $0.status != .ended && $0.number.matches(seen) }.sorted { $0.id < $1.id }
        guard let first = alike.first else { return .refused(.unknownCard, nil) }
        guard alike.allSatisfy({ $0.personID == first.personID }) else { return .refused(.ambiguous, nil) }
        for card in alike {
            if let reason = fault(of: card, on: day) { return .refused(reason, card) }
        }
        return .opens(first)
    }

    /// Returns why this card does not open on a day, regardless of look-alike cards; nil if it opens.
    static func fault(of card: Card, on day: Day) -> RefusalReason? {
        switch card.status {
        case .active: card.validUntil.map { $0 < day } == true ? .expired : nil
        case .blocked: .blocked
        case .suspended: .suspended
        case .ended: .unknownCard
        }
    }

    /// Decides whether a number opens at a school on a day, with one SQL statement.
    static func of(_ seen: CardNumber, at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> Admission {
        try Candidates(for: [seen], on: day, in: tx).admission(of: seen, at: school, on: day)
    }

    /// The cards that may match some numbers, with their owners' schools, read with one statement.
    struct Candidates: Sendable {
        private let byLowBits: [Int: [(card: Card, schools: [UUID])]]

        /// - Parameter day: a pupil who began this day at a school counts there too.
        init(for numbers: [CardNumber], on day: Day? = nil, in tx: borrowing Transaction) throws {
            let rows = try tx.records(
                """
                select c.id, c.person_id, c.written, c.value, c.mask, c.kind, c.status, c.valid_until, c.version, c.is_lost,
                    array(select p.school_id from \(Directory.peopleOfSchools) p where p.person_id = c.person_id
                        union select b.school_id from \(Directory.places(of: "c.person_id", on: "\(day)::date")) b
                        where b.is_finishing) as schools
                from card c where c.status <> 'ended' and c.low16 = any(\(Array(Set(numbers.map(\.low16)))))
                """
            ) { row in try (card: Card(row: row), schools: row["schools", as: [UUID].self]) }
            byLowBits = Dictionary(grouping: rows, by: \.card.number.low16)
        }

        func admission(of seen: CardNumber, at school: UUID, on day: Day) -> Admission {
            let all = byLowBits[seen.low16] ?? []
            let verdict = Admission.of(seen, among: all.filter { $0.schools.contains(school) }.map(\.card), on: day)
            let isElsewhere = verdict.reason == .unknownCard && all.contains { $0.card.number.matches(seen) }
            return isElsewhere ? .refused(.notOfThisSchool, nil) : verdict
        }
    }

    /// Returns the cards of a school's pupils and staff, except ended ones.
    static func cards(of school: UUID, in tx: borrowing Transaction) throws -> [Card] {
        try tx.records(
            """
            select id, person_id, written, value, mask, kind, status, valid_until, version, is_lost from card
            where status <> 'ended'
                and person_id = any(array(select p.person_id from \(Directory.peopleOfSchools) p where p.school_id = \(school)))
            """, as: Card.self)
    }

    /// Returns the cards of the pupils who finish a day at a school that they have left on it. For that school they expire with the day.
    static func cards(finishing day: Day, at school: UUID, in tx: borrowing Transaction) throws -> [Card] {
        try tx.records(
            """
            select id, person_id, written, value, mask, kind, status, least(valid_until, \(day)) as valid_until, version, is_lost from card
            where status <> 'ended' and person_id = any(array(
                select b.person_id from \(Directory.places(at: "\(school)", on: "\(day)")) b
                where b.is_finishing and not exists (
                    select from \(Directory.peopleOfSchools) p where p.person_id = b.person_id and p.school_id = \(school))))
            """, as: Card.self)
    }
}
