import Events
import Foundation
import Kernel

/// A forecast of how Ledger will split a contract's price, from Journal's copy of the certificate (CE-6).
/// It is not binding: Ledger decides at the confirmation, and the family is asked again if its part is then greater.
struct Quote: Sendable, Equatable {
    enum Outlook: Sendable, Equatable {
        /// The certificate can pay: the price split between it and the parents, with the months and the balance left.
        case split(ContractPrice)
        /// The child has no certificate, or its nominal (face value) for the year is not set yet.
        case noNominal
        /// The register's limit is reached (SE-05).
        case capReached
    }

    /// The days of the contract.
    let term: StudyTerm
    /// The price of those days.
    let price: Money
    let outlook: Outlook

    /// The split of the price; nil when the certificate cannot pay.
    var split: ContractPrice? { if case .split(let split) = outlook { split } else { nil } }

    /// Computes the quote from the child's certificate as of `today`.
    init(_ group: AppliedGroup, term: StudyTerm, _ certificate: CertificateCopy?, on today: Day) {
        let year = term.starts.year
        self.init(
            group, term: term, balance: certificate?.balance(of: year, on: today), rate: certificate?.rate(of: group.direction, in: year))
    }

    /// Computes the quote from a given balance and rate.
    ///
    /// - Parameters:
    ///   - balance: the certificate's balance for the year in which the contract begins.
    ///   - rate: that year's rate for the programme's direction.
    init(_ group: AppliedGroup, term: StudyTerm, balance: CertificateBalance?, rate: Money?) {
        let split = ContractPrice(
            wholePrice: group.price, hours: group.hours, rate: rate, groupFrom: group.starts, groupUntil: group.ends, from: term.starts,
            until: term.ends, freeBalance: balance?.free ?? .zero)
        self.term = term
        price = split.price
        outlook = balance?.nominal == nil ? .noNominal : balance?.isCapReached == true ? .capReached : .split(split)
    }
}
