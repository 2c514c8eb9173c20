import Events
import Foundation
import Kernel

/// What Ledger answers to a contract for which nothing is reserved yet (CE-6, CE-7, CE-13). A rule without I/O.
struct FundingDecision: Equatable {
    /// What the child's certificate and its register offer in the contract's year.
    struct Means: Equatable {
        var isActive = false
        /// Nil where the year has no nominal for this child.
        var freeBalance: Money?
        var rate: Money?
        /// The money left under the register's cap; nil without a cap.
        var roomUnderCap: Money?
    }

    let state: FundingState
    let refusal: FundingRefusal?
    let split: Funding.Split

    init(_ request: FundingRequested, _ means: Means) {
        var split = Funding.Split(request.price(rate: means.rate, freeBalance: means.freeBalance ?? .zero))
        let room = max(means.roomUnderCap ?? split.certificate, .zero)
        var refusal: FundingRefusal?
        if request.takesNoEffect {
            state = .ended
        } else if request.isRunning {
            // The child studies already, so the contract gets what there is. The family never pays for what is missing.
            let before = min(max(request.reservedBefore ?? split.certificate, .zero), split.price)
            split.certificate = min(split.certificate, before, room)
            split.parents = request.isInherited ? .zero : min(split.price - before, max(request.agreedParentsPart, .zero))
            state = .reserved
        } else {
            refusal = Self.refusal(of: split, means, room: room)
            state = refusal != nil ? .refused : split.parents > max(request.agreedParentsPart, .zero) ? .needsConsent : .reserved
        }
        self.refusal = refusal
        self.split = split
    }

    private static func refusal(of split: Funding.Split, _ means: Means, room: Money) -> FundingRefusal? {
        if split.until < split.from { return .noDays }
        if !means.isActive { return .notActive }
        if means.freeBalance == nil { return .noNominal }
        return split.certificate > room ? .cap : nil
    }
}

extension FundingRequested {
    /// Whether the contract was withdrawn, or terminated before its first day.
    var takesNoEffect: Bool { isWithdrawn || endsOn.map { $0 < from } ?? false }

    /// Whether the child was enrolled without waiting for Ledger's answer.
    var isRunning: Bool { isInherited || reservedBefore != nil }
}

extension FundingDecision.Means {
    /// Takes the means as of the day of confirmation, so that a late answer, in the next month or year, is the same.
    init(_ account: CertificateAccount, for request: FundingRequested) {
        let year = account.balance.year
        let certificate = account.certificate
        // A frozen balance holds also for a contract that was confirmed before the first one, and is heard after it.
        let frozenOn = certificate.years.first { $0.year == year && $0.frozen != nil }?.chosenOn
        let balance = certificate.balance(
            of: year, on: max(request.confirmedOn, frozenOn ?? request.confirmedOn),
            terms: CertificateTermsChanged(registerID: account.registerID, version: 0, years: [account.terms.ofYear]))
        self.init(
            isActive: account.isActive(on: max(request.from, request.confirmedOn)),
            freeBalance: balance.nominal == nil || request.confirmedOn.year > year ? nil : balance.free,
            rate: account.terms.rate(of: request.direction), roomUnderCap: account.terms.room)
    }
}
