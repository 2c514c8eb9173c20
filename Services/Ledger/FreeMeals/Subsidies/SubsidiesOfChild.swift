import Foundation
import Kernel
import Postgres

/// One movement on a subsidy's account.
struct SubsidyMovement: Equatable {
    let subsidy: UUID
    let kind: String
    let at: Date
    var what: String
    /// Nil for what is no purchase.
    let purchase: Purchase?
    let amount: Money
    let balance: Money
}

extension SubsidyMovement: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            subsidy: row["id"], kind: row["kind"], at: row["made_at"], what: row["what"],
            purchase: row["purchase", as: String?.self].flatMap(Purchase.init), amount: row["amount"], balance: row["balance"])
    }
}

/// Which subsidies to read.
enum SubsidyKey {
    case child(UUID)
    /// Those of these schools that have not ended, and those ended since a moment.
    case schools([UUID], since: Date)
}

extension Transaction {
    func subsidies(_ key: SubsidyKey) throws -> [Subsidy] {
        let condition: SQL =
            switch key {
            case .child(let child): "m.person_id = \(child) order by s.ended_at is not null, s.valid_until desc, s.id"
            case .schools(let schools, let since):
                """
                s.school_id = any(\(schools)) and (s.ended_at is null or s.ended_at >= \(since))
                order by s.ended_at is not null, s.valid_until, m.number, s.id
                """
            }
        return try records(
            """
            select s.id, m.person_id, s.school_id, m.number, m.pupil_code, s.title, s.certificate, s.issuer, s.valid_from,
                s.valid_until, s.pays_for, s.amount, s.every, s.balance, s.ended_at, s.ended_by is not null as is_revoked,
                case when not m.is_open then least(s.valid_until + 1, \(AccrueSubsidies.restOfLeaverGoesBack)) end as back_on
            from subsidy s join meals_account m on m.id = s.meals_id
            where \(condition) limit 2000
            """, as: Subsidy.self)
    }

    /// The latest movements of a child's subsidies, newest first.
    func subsidyMovements(of subsidies: [UUID], most: Int) throws -> [SubsidyMovement] {
        try records(
            """
            select s.id, latest.kind, latest.made_at, latest.what, latest.amount, latest.balance, latest.purchase
            from unnest(\(subsidies)) as s(id)
            cross join lateral (
                select t.kind, t.made_at, t.what, t.purchase, e.amount, e.balance, e.position
                from entry e join transfer t on t.id = e.transfer_id
                where e.account_id = s.id and e.position is not null
                order by e.position desc limit \(most)
            ) latest
            order by s.id, latest.position desc
            """, as: SubsidyMovement.self)
    }
}

extension Subsidy: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], child: row["person_id"], schoolID: row["school_id"], accountNumber: row["number"], pupilCode: row["pupil_code"],
            title: row["title"], certificate: row["certificate"], issuer: row["issuer"], validFrom: row["valid_from"],
            validUntil: row["valid_until"], purpose: SubsidyPurpose(rawValue: row["pays_for"]) ?? .collective, amount: row["amount"],
            rhythm: SubsidyRhythm(rawValue: row["every"]) ?? .once, balance: row["balance"], endedAt: row["ended_at"],
            isRevoked: row["is_revoked"], restGoesBackOn: row["back_on"])
    }
}
