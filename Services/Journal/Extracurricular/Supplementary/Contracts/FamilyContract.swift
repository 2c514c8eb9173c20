import Events
import Foundation
import Kernel
import Web

/// A contract with its group and today's date in the organisation's time zone, for the family's pages.
struct FamilyContract: Sendable {
    let contract: StudyContract
    let group: AppliedGroup
    let today: Day

    init(_ contract: StudyContract, in group: AppliedGroup, at now: Date) {
        (self.contract, self.group, today) = (contract, group, group.today(at: now))
    }

    var state: StudyTerm.State { contract.term.state(on: today) }
    var isOver: Bool { [.finished, .terminated, .refused].contains(state) }
    var address: String { Routes.address("/journal/children/{child}/contracts/{contract}", contract.childID, contract.id) }

    /// Ledger's split of the price; nil unless money was reserved or the split awaits the parent's consent.
    var split: FundingChanged? {
        guard let funding = contract.funding, state != .refused, funding.wasReserved || state == .waitsForParent else { return nil }
        return funding.answer
    }

    /// The months that are reserved or paid.
    var months: [FundedMonth] { contract.funding?.wasReserved == true ? split?.months ?? [] : [] }

    /// The price of the contract's days (CE-5).
    var price: Money {
        if let split, !split.isInherited { return split.price }
        return ContractPrice(
            wholePrice: contract.wholePrice, hours: 0, rate: nil, groupFrom: group.starts, groupUntil: group.ends,
            from: contract.term.starts, until: contract.term.ends, freeBalance: .zero
        ).price
    }

    /// Returns one line on who pays how much; nil when there is no split or the contract is over.
    func parts(_ visit: Visit) -> String? {
        guard let split, !isOver else { return nil }
        let certificate = visit.format.money(split.certificatePart)
        guard !split.isInherited else { return visit.tr("The certificate pays %@.", certificate) }
        return visit.tr("The certificate pays %@, the parents %@.", certificate, visit.format.money(split.parentsPart))
    }

    /// Returns the question that awaits the family's answer, with its deadline; nil when there is none.
    func question(_ visit: Visit) -> String? {
        let term = contract.term
        if state == .waitsForParent, let until = term.consentUntil, let split {
            guard contract.funding?.guardianID != nil else {
                return visit.tr(
                    "The organisation has signed the child up. The co-payment is %@. The place is held for you until %@.",
                    visit.format.money(split.parentsPart), visit.format.date(until))
            }
            return visit.tr(
                "The co-payment is %@, more than agreed. The place is held, awaiting consent, until %@.",
                visit.format.money(split.parentsPart), visit.format.date(until))
        }
        guard state == .awaiting, let until = term.objectionUntil else { return nil }
        let silence = visit.tr("Renewed. It counts as accepted unless declined by %@.", visit.format.date(until))
        return [silence, parts(visit)].compactMap(\.self).joined(separator: " ")
    }

    /// Returns the text on when the contract would end if ended today, and what is paid or returned (CE-10).
    func costOfEnding(_ visit: Visit) -> String {
        let lastDay = contract.lastDay(ifEndedOn: today)
        var words = lastDay.map { [visit.tr("Study goes on until %@: this month is paid in full.", visit.format.date($0))] } ?? []
        let left = months.filter { month in lastDay.map { month.month > $0 } ?? true }
        let certificate = left.map(\.certificate).total
        let parents = left.map(\.parents).total
        if certificate > .zero { words.append(visit.tr("%@ goes back to the certificate.", visit.format.money(certificate))) }
        if parents > .zero { words.append(visit.tr("The parents pay %@ less.", visit.format.money(parents))) }
        if contract.isProlonged { words.append(visit.tr("Its renewal is cancelled too.")) }
        words.append(visit.tr("The place will be free for others. To come back you apply again."))
        return words.joined(separator: " ")
    }
}
