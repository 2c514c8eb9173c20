import Foundation
import Kernel
import Postgres

/// The accountant's stored decision to leave another caterer's meals in a month's act, with what was done by it since (CT-6).
struct ActDecision: Sendable, Record {
    let month: Month
    let contract: UUID
    let caterer: UUID
    let by: UUID
    let at: Date
    /// When the act, or an advance under its contract, was last paid after the decision. A reversed payment does not count.
    let lastPaidAt: Date?
    /// Whether the month was closed after the decision.
    let isClosedByIt: Bool

    var canBeUndone: Bool { lastPaidAt == nil && !isClosedByIt }

    init(row: DatabaseRow) throws {
        month = try Month(of: row["month"])
        contract = try row["contract_id"]
        caterer = try row["caterer_id"]
        by = try row["decided_by"]
        at = try row["decided_at"]
        lastPaidAt = try row["last_paid_at"]
        isClosedByIt = try row["is_closed_by_it"]
    }

    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [ActDecision] {
        try tx.records(
            """
            select d.month, d.contract_id, d.caterer_id, d.decided_by, d.decided_at,
                (select max(p.made_at) from supplier_payment p
                where p.school_id = d.school_id and p.contract_id = d.contract_id and coalesce(p.month, d.month) = d.month
                    and p.made_at >= d.decided_at and p.reverses is null and not p.is_return
                    and not exists (select from supplier_payment r where r.school_id = d.school_id and r.reverses = p.id)) as last_paid_at,
                exists (select from closed_month c where c.school_id = d.school_id and c.month = d.month and c.closed_at >= d.decided_at)
                    as is_closed_by_it
            from act_decision d where d.school_id = \(school)
            """, as: ActDecision.self)
    }

    /// Deletes the decisions of open months whose disagreement has ended, so that a later admission is asked about again.
    static func lapse(at schools: [UUID], in tx: borrowing Transaction) throws {
        for school in try tx.rows("select distinct school_id from act_decision where school_id = any(\(schools))", as: UUID.self) {
            let acts: [ActDisagreement] = try ActDisagreement.all(under: SupplyTerms(of: school, in: tx), in: tx)
            for decision in try all(of: school, in: tx) where !acts.contains(where: decision.decides) {
                try tx.execute(
                    """
                    delete from act_decision d
                    where school_id = \(school) and month = \(decision.month.first) and contract_id = \(decision.contract)
                        and caterer_id = \(decision.caterer)
                        and not exists (select from closed_month c where c.school_id = d.school_id and c.month >= d.month)
                    """)
            }
        }
    }

    func decides(_ one: ActDisagreement) -> Bool { one.month == month && one.contract == contract && one.caterer == caterer }

    /// Returns the last day of its month whose meals she may have seen when she decided or paid.
    func lastKeptDay(in zone: SchoolZone) -> Day { min(zone.day(of: lastPaidAt ?? at), month.next.first - 1) }
}
