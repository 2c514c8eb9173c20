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
    /// Days that have passed get one only while an act waits for a decision about them. An offer begins after the days that the
    /// accountant has left in the former act.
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
        let kept: [(act: ActDisagreement, through: Day)] = try keptDays(of: disagreements, at: terms.school, in: tx)
        return periods.compactMap { period -> ContractOffer? in
            let own: [Day] = kept.filter { $0.act.contract == period.contract && $0.act.caterer == period.admitted.catererID }
                .map { $0.through + 1 }
            let first: Day = own.reduce(max(period.admitted.first, firstOpen), max)
            guard period.admitted.holds(on: first), let caterer = caterers.first(where: { $0.id == period.admitted.catererID }) else {
                return nil
            }
            return ContractOffer(for: caterer, from: first, through: period.admitted.last, under: terms, visit)
        }
    }

    private static func keptDays(
        of disagreements: [ActDisagreement], at school: UUID, in tx: borrowing Transaction
    ) throws -> [(act: ActDisagreement, through: Day)] {
        guard disagreements.contains(where: \.isDecided) else { return [] }
        let zone: SchoolZone = try Directory.zone(of: school, in: tx)
        return try ActDecision.all(of: school, in: tx).compactMap { decision in
            disagreements.first(where: decision.decides).map { (act: $0, through: decision.lastKeptDay(in: zone)) }
        }
    }

    /// Where a contract begins on the first of these days, or his own begins right after them, it is that contract that is wrong.
    private init(for caterer: SchoolRecord, from first: Day, through last: Day?, under terms: SupplyTerms, _ visit: Visit) {
        let early: MealContract? = terms.contracts.first { $0.startsOn == first }
        let late: MealContract? = last.flatMap { last in terms.contracts.first { $0.startsOn == last + 1 && $0.caterer == caterer.id } }
        let admitted: Day = terms.admissions.first { $0.catererID == caterer.id && $0.holds(on: first) }?.first ?? first
        if let wrong: MealContract = early ?? late {
            let name: String = visit.title(of: wrong)
            title =
                early == nil || admitted != first
                ? visit.tr("%@ is admitted from %@: check the first day of the contract %@", caterer.name, admitted.dotted, name)
                : visit.tr(
                    "%@ is admitted from %@, when the contract %@ begins: correct its first day, or cancel it if it is a mistake",
                    caterer.name, first.dotted, name)
            address = Routes.address("/ledger/schools/{school}/supplier/details", terms.school, query: ["contract-id": wrong.id])
        } else {
            title =
                admitted == first
                ? visit.tr("%@ is admitted from %@: enter the contract", caterer.name, first.dotted)
                : visit.tr("%@ is admitted from %@: enter the contract from %@", caterer.name, admitted.dotted, first.dotted)
            address = Routes.address(
                "/ledger/schools/{school}/supplier/contracts", terms.school, query: ["caterer-id": caterer.id, "starts": first])
        }
    }
}
