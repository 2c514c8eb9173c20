import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// An act that has meals of days on which its contract's caterer was not admitted, and another was (CT-6).
///
/// It is closed and paid only after the accountant has decided that these meals stay in it. A contract for their days ends it too.
struct ActDisagreement: Sendable, Equatable {
    let month: Month
    let contract: UUID
    /// The admitted caterer.
    let caterer: UUID
    let catererName: String
    /// The first such day with meals.
    let first: Day
    let isClosed: Bool
    let isDecided: Bool

    static func address(at school: UUID) -> String { Routes.address("/ledger/schools/{school}/supplier/disagreements", school) }

    /// Returns a school's disagreements, the earliest first. It reads nothing while admissions and contracts agree on all days.
    static func all(under terms: SupplyTerms, in tx: borrowing Transaction) throws -> [ActDisagreement] {
        let periods: [UncontractedDays] = terms.uncontractedDays
        guard let earliest: Day = periods.first?.admitted.first else { return [] }
        let school: UUID = terms.school
        let since: Day = Month(of: earliest).first
        // Closed months are read from their stored sums. No line is made before its month begins, in any zone.
        let days: [(Day, Day, Bool, [String])] = try tx.rows(
            """
            select month, day, exists (select from closed_month c where c.school_id = \(school) and c.month = meals.month offset 0),
                array(select contract_id || ' ' || caterer_id from act_decision d where d.school_id = \(school) and d.month = meals.month)
            from (
                select t.month, s.day, s.amount from told_month t, jsonb_to_recordset(t.sums) s (day date, amount bigint)
                where t.school_id = \(school) and t.month >= \(since) and t.is_closed
                union all
                select l.month, l.day, l.amount from (
                    select greatest(\(since)::date, (max(month) + interval '1 month')::date) as month
                    from closed_month where school_id = \(school)) first_open
                cross join lateral (
                    select month, day, amount from meal_line
                    where supplier_id = \(OrganisationAccount.supplier.id(of: school)) and month >= first_open.month
                        and made_at >= (first_open.month - 2)::timestamptz offset 0) l
                union all
                select month, day, \(CashSales.signedAmount) from cash_movement where school_id = \(school) and month >= \(since)
            ) meals
            where day >= \(earliest) group by month, day having sum(amount) > 0 order by month, day
            """, as: Day.self, Day.self, Bool.self, [String].self)
        let caterers: [SchoolRecord] = try Directory.schools(periods.map(\.admitted.catererID), in: tx)
        var found: [ActDisagreement] = []
        for (begin, day, isClosed, decisions) in days {
            let month: Month = Month(of: begin)
            for period in periods where period.admitted.holds(on: day) {
                let caterer: UUID = period.admitted.catererID
                if found.contains(where: { $0.month == month && $0.contract == period.contract && $0.caterer == caterer }) { continue }
                found.append(
                    ActDisagreement(
                        month: month, contract: period.contract, caterer: caterer,
                        catererName: caterers.first { $0.id == caterer }?.name ?? "", first: day, isClosed: isClosed,
                        isDecided: decisions.contains("\(period.contract.text) \(caterer.text)")))
            }
        }
        return found
    }

    /// Returns why its act cannot be closed or paid yet.
    func request(_ visit: Visit) -> String {
        visit.tr("First decide whose act has the meals of the days when %@ was admitted.", catererName)
    }

    func words(_ visit: Visit) -> String {
        let name: String = visit.monthWithYear(month)
        let fact: String = visit.tr(
            "%@: the act has meals from %@, when %@ was admitted, and not the contract's caterer.",
            name.prefix(1).uppercased() + name.dropFirst(), first.dotted, catererName)
        return isDecided ? "\(fact) \(visit.tr("The accountant has left them in this act."))" : fact
    }
}

/// A disagreement as the pages of a month, an act and its payments show it.
struct DisagreementNotice: Encodable, Sendable, Equatable {
    let words: String
    let isDecided: Bool
    /// The page on which it is decided, and the decision is undone; nil for a reader who may not decide.
    let address: String?

    init(_ disagreement: ActDisagreement, at school: UUID, mayDecide: Bool, _ visit: Visit) {
        words = disagreement.words(visit)
        isDecided = disagreement.isDecided
        address = mayDecide ? ActDisagreement.address(at: school) : nil
    }
}
