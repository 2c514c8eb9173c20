import Events
import Kernel
import Web

/// The status of a certificate as its page shows it, with the family's next step (SE-01, CE-3).
struct CertificateStanding: Encodable, Sendable, Equatable {
    let tag: Tag
    /// The explanation of the status; nil for an active certificate with nothing pending.
    let sentence: String?
    /// The message that the register keeper declined the last request, with the reason.
    let declined: String?
    /// Whether the family can request activation: the certificate is neither active nor expired.
    let mayRequest: Bool
    /// Whether a request waits for the keeper.
    let isRequested: Bool

    init(_ copy: CertificateCopy, _ visit: Visit) {
        let account = copy.account
        let today = visit.today
        let lastDay = account?.lastDay.map { visit.format.date($0, thisYear: today.year) }
        let hasExpired = account?.hasExpired(on: today) == true
        isRequested = copy.requestedNumber != nil
        mayRequest = !hasExpired && !copy.isActive(on: today)
        declined = (isRequested ? nil : account?.declined).map {
            visit.tr(
                "The request was declined on %@: %@", visit.format.date($0.day, thisYear: today.year), $0.reason)
        }
        var words: [String] = []
        if hasExpired {
            tag = .plain(visit.tr("expired"))
            words.append(visit.tr("A certificate is valid until the child turns 18. Its last day was %@.", lastDay ?? ""))
        } else if copy.isActive(on: today) {
            tag = .plain(visit.tr("activated"))
            if let lastDay, account?.lastDay?.year == today.year { words.append(visit.tr("Its last day is %@.", lastDay)) }
            if let number = copy.requestedNumber, !number.isEmpty {
                words.append(visit.tr("The number %@ is being checked.", number))
            }
            if account?.claims.isEmpty == false || account?.isNumberShared == true {
                words.append(visit.tr("The records disagree about its number. Staff will correct them; it works meanwhile."))
            }
        } else {
            if let number = copy.requestedNumber {
                tag = .wait(visit.tr("being checked"))
                words.append(
                    number.isEmpty
                        ? visit.tr("Your request for a certificate has been sent.")
                        : visit.tr("Your request for the number %@ is being checked.", number))
            } else if copy.number != nil {
                tag = .wait(visit.tr("issued, not activated"))
            } else {
                tag = .wait(visit.tr("not issued"))
                words.append(visit.tr("The child has no certificate yet."))
            }
            words.append(
                visit.tr("It is activated after a check of the child's documents. Until then you can apply, but nobody can enrol."))
        }
        sentence = words.isEmpty ? nil : words.joined(separator: " ")
    }
}
