import Events
import Foundation
import Kernel
import Web

/// A named value in a list of data, for the partial `contracts/lines`.
struct DataLine: Encodable, Sendable, Equatable {
    let title: String
    let value: String

    init(_ title: String, _ value: String) { (self.title, self.value) = (title, value) }
}

/// What study in one group costs, as a family reads it before it applies (CE-6).
struct QuoteBlock: Encodable, Sendable, Equatable {
    /// The contract of one financial year.
    struct Year: Encodable, Sendable, Equatable {
        let days: String
        let lines: [DataLine]
        let note: String?
        /// Whether the note says that the certificate cannot pay.
        let isAlarm: Bool
    }

    /// The hidden form field with the parents' part, which the family agrees to by sending the form.
    struct Agreed: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    let group: String
    /// The first contract, and the one that would prolong it.
    let years: [Year]
    /// The field with the agreed parents' part; nil when no split of the price is shown.
    let agreed: Agreed?
}

extension QuoteBlock {
    /// Nil for a group that no certificate pays, or whose study is over.
    init?(_ group: AppliedGroup, _ certificate: CertificateCopy?, _ visit: Visit) {
        let today = group.today(at: visit.now)
        guard group.isCertified, let term = StudyTerm.first(groupStarts: group.starts, groupEnds: group.ends, on: today) else { return nil }
        func quote(_ term: StudyTerm) -> Quote {
            let year = term.starts.year
            return Quote(
                group, term: term, balance: certificate?.expectedBalance(of: year, on: today),
                rate: certificate?.rate(of: group.direction, in: year))
        }
        let first = quote(term)
        let next = StudyTerm.first(groupStarts: group.starts, groupEnds: group.ends, on: term.ends + 1)
        self.group = group.title
        years =
            [Self.year(first, isNext: false, awaitsIssue: certificate?.awaitsIssue == true, visit)]
            + (next.map { [Self.year(quote($0), isNext: true, visit)] } ?? [])
        agreed = first.split.map { Agreed(name: ApplyForms.agreed.row(group.id.text).name, value: $0.parentsPart.description) }
    }

    private static func year(_ quote: Quote, isNext: Bool, awaitsIssue: Bool = false, _ visit: Visit) -> Year {
        let money = visit.format.money
        var lines = [DataLine(visit.tr("Price"), money(quote.price))]
        var notes = isNext ? [visit.tr("The next financial year has its own contract, if the organisation renews this one.")] : []
        switch quote.outlook {
        case .split(let split):
            lines += [
                DataLine(visit.tr("The certificate pays"), money(split.certificatePart)),
                DataLine(visit.tr("The parents pay"), money(split.parentsPart)),
                DataLine(visit.tr("Remains on the certificate"), money(split.balanceLeft)),
            ]
            if awaitsIssue { notes.append(visit.tr("These sums apply once the certificate is issued and activated.")) }
            if !isNext, split.parentsPart > .zero {
                notes.append(visit.tr("Your co-payment is taken from the child's account each month."))
            }
        case .noNominal: notes.append(visit.tr("What the certificate pays is not known yet: its value this year is not set."))
        case .capReached: notes.append(ContractWords.why(.cap, visit))
        }
        return Year(
            days: ContractWords.days(quote.term.starts, quote.term.ends, visit), lines: lines,
            note: notes.isEmpty ? nil : notes.joined(separator: " "), isAlarm: quote.outlook == .capReached)
    }
}
