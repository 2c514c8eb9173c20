import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The form that gives an admitted caterer's days a contract of his own (CT-6).
struct ContractOffer: Encodable, Sendable, Equatable {
    let title: String
    let address: String

    /// Returns the offers for a school's open months, the earliest first.
    ///
    /// Days that have passed get one only while an act waits for a decision about them.
    static func all(
        under terms: SupplyTerms, _ disagreements: [ActDisagreement], _ visit: Visit, in tx: borrowing Transaction
    ) throws -> [ContractOffer] {
        let periods: [UncontractedDays] = terms.uncontractedDays.filter { period in
            let waits: Bool = disagreements.contains {
                !$0.isDecided && $0.caterer == period.admitted.catererID && period.admitted.holds(on: $0.first)
            }
            return waits || visit.today <= period.admitted.last ?? visit.today
        }
        guard !periods.isEmpty else { return [] }
        let firstOpen: Day = try MonthBooks.of(terms.school, in: tx)?.lastClosed(in: tx)?.next.first ?? SupplyTerms.beginning
        let caterers: [SchoolRecord] = try Directory.schools(periods.map(\.admitted.catererID), in: tx)
        return periods.compactMap { period -> ContractOffer? in
            let first: Day = max(period.admitted.first, firstOpen)
            guard period.admitted.holds(on: first), let caterer = caterers.first(where: { $0.id == period.admitted.catererID }) else {
                return nil
            }
            return ContractOffer(for: caterer, from: first, through: period.admitted.last, under: terms, visit)
        }
    }

    /// Where a contract begins on the first of these days, or his own begins right after them, it is that one's first day that is wrong.
    private init(for caterer: SchoolRecord, from first: Day, through last: Day?, under terms: SupplyTerms, _ visit: Visit) {
        let early: MealContract? = terms.contracts.first { $0.startsOn == first }
        let late: MealContract? = last.flatMap { last in terms.contracts.first { $0.startsOn == last + 1 && $0.caterer == caterer.id } }
        if let wrong: MealContract = early ?? late {
            title = visit.tr(
                "%@ is admitted from %@: check the first day of the contract %@", caterer.name, first.dotted, visit.title(of: wrong))
            address = Routes.address("/ledger/schools/{school}/supplier/details", terms.school, query: ["contract-id": wrong.id])
        } else {
            title = visit.tr("%@ is admitted from %@: enter the contract", caterer.name, first.dotted)
            address = Routes.address(
                "/ledger/schools/{school}/supplier/contracts", terms.school, query: ["caterer-id": caterer.id, "starts": first])
        }
    }
}
