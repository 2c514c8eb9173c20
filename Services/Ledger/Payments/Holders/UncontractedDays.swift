import Events
import Foundation
import Kernel

/// Days in a row on which a caterer is admitted, while the caterer of their contract is not (CT-6).
struct UncontractedDays: Sendable, Equatable {
    let contract: UUID
    /// The admitted caterer with these days.
    let admitted: CatererAdmission
}

extension SupplyTerms {
    /// The days on which admissions and contracts disagree, whether or not they have meals; the earliest first.
    var uncontractedDays: [UncontractedDays] {
        // Nothing changes between two of these days.
        let ends: [Day] = admissions.compactMap(\.last).map { $0 + 1 }
        let starts: [Day] = Set(admissions.map(\.first) + ends + contracts.compactMap(\.startsOn)).sorted()
        var found: [UncontractedDays] = []
        for (index, start) in starts.enumerated() {
            let contract: MealContract = contract(on: start)
            let own: [UUID] = caterers(of: contract)
            let admitted: [UUID] = admissions.filter { $0.holds(on: start) }.map(\.catererID)
            guard !own.isEmpty, !admitted.contains(where: own.contains) else { continue }
            let last: Day? = starts.dropFirst(index + 1).first.map { $0 - 1 }
            for caterer in admitted {
                let before: Int? = found.firstIndex {
                    $0.contract == contract.id && $0.admitted.catererID == caterer && $0.admitted.last == start - 1
                }
                let first: Day = before.map { found[$0].admitted.first } ?? start
                let days: UncontractedDays = UncontractedDays(
                    contract: contract.id, admitted: CatererAdmission(catererID: caterer, first: first, last: last))
                if let before { found[before] = days } else { found.append(days) }
            }
        }
        return found
    }

    /// Returns whose contract it is, to compare it with the admissions; nobody if that is unknown.
    ///
    /// A contract without a link belongs to the caterer who is linked under the same INN. Failing that, it belongs to whoever was admitted
    /// first in its days and is linked under no other INN, so that admitting its own supplier is no disagreement, and replacing him is one.
    private func caterers(of contract: MealContract) -> [UUID] {
        let inn: String? = contract.supplier?.details.inn
        let sameSupplier: MealContract? = contracts.last { $0.enteredCaterer != nil && inn != nil && $0.supplier?.details.inn == inn }
        if let linked: UUID = contract.enteredCaterer ?? sameSupplier?.enteredCaterer { return [linked] }
        let linkedElsewhere: [UUID] = contracts.filter { $0.supplier != nil }.compactMap(\.enteredCaterer)
        let start: Day = contract.startsOn ?? Self.beginning
        let possible: [CatererAdmission] = admissions.filter { start <= $0.last ?? start && !linkedElsewhere.contains($0.catererID) }
        guard let first: Day = possible.map({ max($0.first, start) }).min() else { return [] }
        return possible.filter { $0.holds(on: first) }.map(\.catererID)
    }
}
