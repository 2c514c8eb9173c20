import Foundation
import Kernel
import Web

/// A side's details as they were entered once.
struct PartyVersion: Sendable, Equatable {
    let party: SupplyParty
    let contract: UUID?
    let changedAt: Date
}

extension [PartyVersion] {
    /// Returns the details that were in force at a moment; nil if none were entered by then.
    func party(at moment: Date) -> SupplyParty? { last { $0.changedAt <= moment }?.party }
}

/// A school's contract with a supplier of meals. It has the meals from its first day until the next contract begins.
struct MealContract: Sendable, Equatable {
    /// The field or query parameter that names a contract. The released field `contract` is a contract's number.
    static let input: Input<UUID?> = Input.identifier("contract-id").optional

    let id: UUID
    /// Nil for a school's first contract.
    var startsOn: Day?
    /// The last day that the paper names. Later meals stay with the contract until another is entered.
    var endsOn: Day?
    /// The first day of the next contract.
    var replacedOn: Day?
    /// The supplier's details with the contract's number and VAT, oldest first.
    var versions: [PartyVersion] = []
    /// The caterer to whom the contract is linked, whether or not the link counts. It opens nothing to him.
    var enteredCaterer: UUID?
    /// The caterer whose office reads the contract's acts (CT-6); see `SupplyTerms.links`.
    var caterer: UUID?

    var supplier: SupplyParty? { versions.last?.party }

    /// Returns the supplier as the act of a month that was closed at this moment names him; nil stands for an open month.
    func supplier(closedAt: Date?) -> SupplyParty? { closedAt.flatMap { versions.party(at: $0) } ?? supplier }

    func overlaps(_ month: Month) -> Bool {
        (startsOn ?? month.first) < month.next.first && (replacedOn ?? month.next.first) > month.first
    }
}

extension Visit {
    /// Returns a contract's name: «ООО «Обед», № 12».
    func title(of contract: MealContract) -> String {
        guard let supplier = contract.supplier else { return tr("The supplier is not entered") }
        return [supplier.details.name, supplier.contractTitle].filter { !$0.isEmpty }.joined(separator: ", ")
    }

    /// Returns the days of a contract or a holder in words; nil if it has neither a first nor a last one.
    func term(from first: Day?, through last: Day?) -> String? {
        let ends: [String] = [first.map { tr("from %@", $0.dotted) }, last.map { tr("through %@", $0.dotted) }].compactMap(\.self)
        return ends.isEmpty ? nil : ends.joined(separator: " ")
    }
}
