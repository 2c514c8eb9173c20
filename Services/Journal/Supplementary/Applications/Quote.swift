import Events
import Foundation
import Kernel

/// What Ledger is expected to decide about a contract, by Journal's copy of the certificate (CE-6). It binds nobody: Ledger decides at
/// the confirmation, and the family is asked again if its part is greater then.
struct Quote: Sendable, Equatable {
    enum Outlook: Sendable, Equatable {
        /// The days, the price, both parts, the months and what remains.
        case split(ContractPrice)
        /// The child has no certificate, or the year has no nominal yet.
        case noNominal
        /// The register's limit is reached (SE-05).
        case capReached
    }

    /// The days of the contract.
    let term: StudyTerm
    /// The price of those days.
    let price: Money
    let outlook: Outlook

    /// Nil where the certificate cannot pay.
    var split: ContractPrice? { if case .split(let split) = outlook { split } else { nil } }

    /// By a child's certificate as it stands on a day.
    init(_ group: AppliedGroup, term: StudyTerm, _ certificate: CertificateCopy?, on today: Day) {
        let year = term.starts.year
        self.init(
            group, term: term, balance: certificate?.balance(of: year, on: today), rate: certificate?.rate(of: group.direction, in: year))
    }

    /// - Parameters:
    ///   - balance: of the year in which the contract begins.
    ///   - rate: that year's, for the programme's direction.
    init(_ group: AppliedGroup, term: StudyTerm, balance: CertificateBalance?, rate: Money?) {
        let split = ContractPrice(
            wholePrice: group.price, hours: group.hours, rate: rate, groupFrom: group.starts, groupUntil: group.ends, from: term.starts,
            until: term.ends, freeBalance: balance?.free ?? .zero)
        self.term = term
        price = split.price
        outlook = balance?.nominal == nil ? .noNominal : balance?.isCapReached == true ? .capReached : .split(split)
    }
}
