import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// The supplier and the school as a month's documents name them, and who signs for each.
struct SupplyContract: Sendable {
    let school: UUID
    /// Nil while the month is open. A closed one keeps the names as they were at its closing.
    let closedOn: Day?
    /// Whether the act has a column for each budget.
    let isBySource: Bool
    /// Whether the month was signed as one act, whoever had served the meals that it corrects.
    let isOneAct: Bool
    let terms: SupplyTerms
    /// The contract that the request names; by default that of the month's last day, or of today.
    let chosen: MealContract
    /// Who held the parents' money, as was known at the closing.
    let holders: [HolderSetting]
    let schoolName: String
    let parties: [SupplyParty.Side: SupplyParty]
    let signers: MealSigners
    /// Whether the reader records payments, and may read children's account numbers.
    let isAccountant: Bool

    var isClosed: Bool { closedOn != nil }

    /// - Parameter place: the school, for a route whose path names none.
    init(for visit: Visit, month: Month, at place: UUID? = nil, in tx: borrowing Transaction) throws {
        school = try place ?? visit.uuid("school")
        let closed = try tx.closedMealMonth(month, of: school)
        closedOn = closed?.closedOn
        isBySource = closed == nil || closed?.wording.isActBySource == true
        schoolName = try closed?.wording.school ?? Directory.school(school, in: tx)?.name ?? ""
        isOneAct = closed != nil && closed?.wording.holders == nil
        let terms: SupplyTerms = try SupplyTerms(of: school, in: tx)
        self.terms = terms
        chosen = try terms.contract(visit.query(MealContract.input)) ?? terms.contract(on: min(month.next.first - 1, visit.today))
        holders = closed.map { $0.wording.holders ?? [] } ?? terms.separateHolders
        let payer: SupplyParty? = closed.flatMap { terms.payers.party(at: $0.closedAt) } ?? terms.payer
        let sides: [SupplyParty.Side: SupplyParty?] = [.supplier: chosen.supplier(closedAt: closed?.closedAt), .payer: payer]
        parties = sides.compactMapValues { $0 }
        signers = try closed?.signers ?? tx.signers(of: school)
        isAccountant = try Directory.decide(visit.viewer, .closeMealMonth, about: .school(school), on: visit.today, in: tx) == .allowed
    }

    /// The chosen contract's id for links.
    var link: UUID? { terms.link(to: chosen) }

    /// Returns the id of the contract in whose act of a month the meals of a day stand.
    func owner(of day: Day, in month: Month) -> UUID { terms.contract(on: isOneAct ? month.first : day).id }

    func facts(_ visit: Visit) -> [Paper.Block] {
        func named(_ side: SupplyParty.Side) -> String? {
            parties[side].map { "\($0.details.name), \(visit.tr("INN")) \($0.details.inn)" }
        }
        let facts: [(name: String, value: String?)] = [
            (visit.tr("Supplier"), named(.supplier) ?? String(repeating: "_", count: 40)), (visit.tr("Customer"), schoolName),
            (visit.tr("Payer"), named(.payer)), (visit.tr("Contract"), parties[.supplier]?.contract),
        ]
        return facts.compactMap { name, value in value.flatMap { $0.isEmpty ? nil : .fact(name, .text($0)) } }
    }

    /// - Parameter customer: who signs for the school.
    func signatures(_ visit: Visit, customer: String) -> [Paper.Signature] {
        [
            .init(visit.tr("For the supplier of meals"), name: parties[.supplier]?.signer ?? ""),
            .init(visit.tr("For the customer"), name: customer),
        ]
    }
}
