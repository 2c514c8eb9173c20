import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A family's complaint about a purchase, which the canteen looks into and answers.
///
/// A complaint moves no money: a refund is made separately, by a tutor (AC-12).
struct Complaint: Sendable, Equatable {
    enum About: String, Sendable, CaseIterable {
        case notBought, notGiven, quality, price, other
    }

    enum State: String, Sendable {
        /// The complaint is submitted, and nobody has looked at it yet.
        case said
        /// The canteen is looking into the complaint.
        case taken
        case answered
    }

    let id: UUID
    let saleID: UUID
    let personID: UUID
    let about: About
    let words: String
    let saidBy: UUID
    let saidAt: Date
    let state: State
    let answer: String?
    let answeredAt: Date?

    private static func found(_ rest: SQL, in transaction: borrowing Transaction) throws -> [Complaint] {
        try transaction.records(
            "select id, sale_id, person_id, about, words, said_by, said_at, state, answer, answered_at from complaint where \(rest)",
            as: Complaint.self)
    }

    /// Returns the complaints about these sales by sale id, oldest first.
    static func about(_ sales: [UUID], in transaction: borrowing Transaction) throws -> [UUID: [Complaint]] {
        guard !sales.isEmpty else { return [:] }
        return Dictionary(grouping: try found("sale_id = any(\(sales)) order by said_at, id", in: transaction), by: \.saleID)
    }

    /// Returns up to 200 of a school's complaints: all unanswered ones, then answered ones made since `moment`.
    static func told(to school: UUID, since moment: Date, in transaction: borrowing Transaction) throws -> [Complaint] {
        try found(
            """
            school_id = \(school) and (state <> 'answered' or said_at > \(moment))
            order by state = 'answered', case when state = 'answered' then null else said_at end, said_at desc, id limit 200
            """, in: transaction)
    }

    static func waiting(at school: UUID, in transaction: borrowing Transaction) throws -> Int {
        try transaction.first("select count(*) from complaint where school_id = \(school) and state <> 'answered'", as: Int.self) ?? 0
    }

    func tag(_ visit: Visit) -> Tag { state.tag(visit) }
}

extension Complaint.State {
    func tag(_ visit: Visit) -> Tag {
        switch self {
        case .said: .wait(visit.tr("sent to the canteen"))
        case .taken: .wait(visit.tr("under review"))
        case .answered: .plain(visit.tr("answered"))
        }
    }
}

extension Complaint: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], saleID: row["sale_id"], personID: row["person_id"], about: About(rawValue: row["about"]) ?? .other,
            words: row["words"], saidBy: row["said_by"], saidAt: row["said_at"], state: State(rawValue: row["state"]) ?? .said,
            answer: row["answer"], answeredAt: row["answered_at"])
    }
}

extension Complaint.About {
    /// The English title, which pages translate through the catalogue.
    var title: String {
        switch self {
        case .notBought: "My child did not buy this"
        case .notGiven: "Paid for but not received"
        case .quality: "The food was bad"
        case .price: "The price is wrong"
        case .other: "Something else"
        }
    }
}

/// Records a family's complaint about a purchase.
struct Complain {
    static let maximumLength = 500

    enum Refused: Error, Equatable {
        /// The child has no such purchase.
        case noSale
        /// An earlier complaint about this purchase is not answered yet.
        case waits
    }

    let sale: UUID
    let child: UUID
    let about: Complaint.About
    let words: String
    let by: UUID

    /// - Throws: `Refused`.
    func run(in transaction: borrowing Transaction, at now: Date) throws {
        let school = try transaction.first(
            "select school_id from sale where id = \(sale) and person_id = \(child) and state in ('completed', 'undone')", as: UUID.self)
        guard let school else { throw Refused.noSale }
        let isNew = try transaction.execute(
            """
            insert into complaint (id, sale_id, person_id, school_id, about, words, said_by, said_at)
            values (\(UUID.v7(at: now)), \(sale), \(child), \(school), \(about.rawValue), \(words), \(by), \(now))
            on conflict (sale_id) where state <> 'answered' do nothing
            """)
        guard isNew == 1 else { throw Refused.waits }
    }
}

/// Marks a complaint as being looked into, or answers it, which closes it and notifies the family.
struct AnswerComplaint {
    let id: UUID
    let school: UUID
    /// Nil marks the complaint as being looked into, without an answer.
    let answer: String?
    let by: UUID

    /// - Returns: false if the complaint belongs to another school or is already answered.
    func run(in transaction: borrowing Transaction, outbox: Outbox, at now: Date) throws -> Bool {
        let state = answer == nil ? Complaint.State.taken : .answered
        let found = try transaction.first(
            """
            update complaint set state = \(state.rawValue), answer = \(answer), answered_by = \(by), answered_at = \(now)
            where id = \(id) and school_id = \(school) and state <> 'answered' returning sale_id, person_id
            """, as: UUID.self, UUID.self)
        guard let (sale, person) = found else { return false }
        guard let answer else { return true }
        try outbox.publish(
            ComplaintAnswered(
                complaintID: id, saleID: sale, personID: person, schoolID: school, items: Sale.sale(sale, in: transaction)?.items ?? [],
                answer: answer, at: now, day: Directory.zone(of: school, in: transaction).day(of: now)),
            in: transaction)
        return true
    }
}
