import Events
import Kernel
import Web

/// The price of a contract, who pays it and in which months, as the family reads and prints it (CE-5 to CE-10).
struct ContractMoney: Encodable, Sendable, Equatable {
    struct Month: Encodable, Sendable, Equatable {
        let title: String
        let certificate: String
        let parents: String
        /// A note on whether the month is charged to the certificate, and how much of the month was not delivered.
        let note: String?
    }

    let lines: [DataLine]
    /// The monthly payments, net of refunds.
    let months: [Month]
    /// The sum of the months.
    let total: Month
    let notes: [String]

    /// Builds the summary; nil for a refused contract.
    init?(_ one: FamilyContract, _ visit: Visit) {
        guard one.state != .refused else { return nil }
        let format = visit.format
        let schedule = one.split?.months ?? []
        let price = one.contract.payment == .free ? visit.tr("Free of charge, at the budget's expense") : format.money(one.price)
        lines = [DataLine(visit.tr("Price"), price)] + (one.split.map { Self.parts($0, visit) } ?? [])
        months = schedule.map { month in
            let percent = one.contract.funding?.undelivered(in: month.month) ?? 0
            let notes = [
                month.isPaid ? visit.tr("charged to the certificate") : nil,
                percent > 0 ? visit.tr("%@ percent not delivered", percent) : nil,
            ]
            let note = notes.compactMap(\.self).joined(separator: ", ")
            return Month(
                title: format.month(month.month, thisYear: one.today.year), certificate: format.amount(month.certificate),
                parents: format.amount(month.parents), note: note.isEmpty ? nil : note)
        }
        total = Month(
            title: visit.tr("In all"), certificate: format.amount(schedule.map(\.certificate).total),
            parents: format.amount(schedule.map(\.parents).total), note: nil)
        notes = Self.notes(one, visit)
    }

    private static func parts(_ split: FundingChanged, _ visit: Visit) -> [DataLine] {
        var lines = [DataLine(visit.tr("The certificate pays"), visit.format.money(split.certificatePart))]
        if !split.isInherited { lines.append(DataLine(visit.tr("The parents pay"), visit.format.money(split.parentsPart))) }
        if split.returned > .zero { lines.append(DataLine(visit.tr("Returned to the certificate"), visit.format.money(split.returned))) }
        return lines
    }

    private static func notes(_ one: FamilyContract, _ visit: Visit) -> [String] {
        guard let funding = one.contract.funding else {
            return one.contract.payment == .free ? [] : [visit.tr("No money for this contract goes through Zvonok.")]
        }
        var notes: [String] = []
        if let from = funding.chargedFrom {
            notes.append(
                visit.tr(
                    "This contract was made before certificates paid here. The certificate pays from %@; nothing is taken from the parents.",
                    visit.format.date(from)))
        } else if let split = one.split {
            notes.append(visit.tr("A month is due in full if the contract stands on its first day, whatever the attendance."))
            if split.parentsPart > .zero { notes.append(visit.tr("Your co-payment is taken from the child's account each month.")) }
        } else {
            notes.append(visit.tr("If the parents' part is more than %@, you will be asked first.", visit.format.money(funding.agreedPart)))
        }
        if one.split != nil, !funding.isAnswered { notes.append(visit.tr("The last change is not in the sums yet.")) }
        return notes
    }
}
