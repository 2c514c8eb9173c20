import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The account of a pupil who has left or finished school (BY-04).
struct Leaver: Sendable, Equatable {
    let child: UUID
    let school: UUID
    let number: String
    let pupilCode: String
    let balance: Money
    /// Unpaid months of contracts of supplementary education and unpaid trips, which wait for money.
    let owed: Money
    /// Whether the family has a pending request for a payout.
    let isAsked: Bool
    var lastClass: ClassName?
    var lastDay: Day?

    /// Returns the leavers with money, a debt or unpaid months: the last to leave first, then by class and number.
    ///
    /// - Parameter child: whose account is listed even if it is settled, or a former member of staff's.
    static func all(of schools: [UUID], with child: UUID? = nil, in tx: borrowing Transaction) throws -> [Leaver] {
        let found = try tx.records(
            """
            select m.person_id, m.school_id, m.number, m.pupil_code, m.balance, unpaid.owed,
                exists (select from cash_out c where c.account_id = m.id and c.state = 'asked') as is_asked
            from meals_account m
            cross join lateral (
                select coalesce(sum(d.amount), 0)::bigint as owed from service_due d join paid_service s on s.id = d.service_id
                where d.account_id = m.id and d.state = 'due' and not \(PaidService.inCatalogue)
            ) unpaid
            where m.school_id = any(\(schools)) and not m.is_open
                and (not m.is_staff and (m.balance <> 0 or unpaid.owed > 0) or m.person_id = \(child)::uuid)
            """
        ) { row in
            try Leaver(
                child: row["person_id"], school: row["school_id"], number: row["number"], pupilCode: row["pupil_code"],
                balance: row["balance"], owed: row["owed"], isAsked: row["is_asked"])
        }
        guard !found.isEmpty else { return [] }
        let stays = Dictionary(
            try Directory.stays(ofPupils: found.map(\.child), in: tx).map { ($0.personID, $0) }, uniquingKeysWith: { $1 })
        let classes = try Directory.classes(Array(Set(stays.values.map(\.classID))), in: tx)
        let names = Dictionary(classes.map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        let placed = found.map { leaver -> Leaver in
            var leaver = leaver
            leaver.lastDay = stays[leaver.child]?.until
            leaver.lastClass = stays[leaver.child].flatMap { names[$0.classID] }
            return leaver
        }
        return placed.sorted { $0.order < $1.order }
    }

    var isSettled: Bool { balance == .zero && owed == .zero }

    private var order: (Int, ClassName, String) { (-(lastDay?.daysSince1970 ?? 0), lastClass ?? ClassName(grade: 99, letter: ""), number) }

    /// Returns the open accounts, at the same school, of the children who share a legal representative with this one.
    static func siblings(of account: Account, at now: Date, in tx: borrowing Transaction) throws -> [Account] {
        let adults = try Directory.everybodyLetIn(to: [account.personID], in: tx)
        let represented = try tx.rows(
            "select r.guardian_id, r.child_id from \(Directory.representatives) r where r.guardian_id = any(\(adults))",
            as: UUID.self, UUID.self)
        let parents = Set(represented.filter { $0.1 == account.personID }.map(\.0))
        let children = represented.filter { parents.contains($0.0) && $0.1 != account.personID }.map(\.1)
        return try tx.accounts(.children(children), at: now).filter { $0.isOpen && $0.schoolID == account.schoolID }
            .sorted { $0.number < $1.number }
    }
}

/// What is on the accounts of all who have left. Debts are not set off against other families' money.
struct LeaverTotals: Encodable, Sendable, Equatable {
    var accounts = 0
    var money: Money = .zero
    var debtors = 0
    var debt: Money = .zero

    /// Describes the totals in a sentence or two; nil when there is nothing to settle.
    func words(_ visit: Visit) -> String? {
        let sentences = [
            accounts == 0
                ? nil : visit.tr("Left on the accounts of pupils who have gone: %@ (accounts: %@).", visit.money(money), accounts),
            debtors == 0 ? nil : visit.tr("Debts of pupils who have gone: %@ (accounts: %@).", visit.money(debt), debtors),
        ].compactMap(\.self)
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }
}

extension LeaverTotals {
    init(of schools: [UUID], in tx: borrowing Transaction) throws {
        let sums = try tx.first(
            """
            select count(*) filter (where balance > 0), coalesce(sum(balance) filter (where balance > 0), 0)::bigint,
                count(*) filter (where balance < 0), coalesce(-sum(balance) filter (where balance < 0), 0)::bigint
            from meals_account where school_id = any(\(schools)) and not is_open and not is_staff
            """, as: Int.self, Money.self, Int.self, Money.self)
        self.init()
        if let sums { (accounts, money, debtors, debt) = sums }
    }
}
