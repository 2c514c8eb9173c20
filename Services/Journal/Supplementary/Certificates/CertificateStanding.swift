import Events
import Kernel
import Web

/// How far a certificate has come, and what the family does next (SE-01, CE-3).
struct CertificateStanding: Encodable, Sendable, Equatable {
    let tag: Tag
    /// Nil for an active certificate about which nothing is open.
    let sentence: String?
    /// The keeper's no to the last request.
    let declined: String?
    /// Whether typing a number would help.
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
                "The keeper of the register declined the request on %@: %@", visit.format.date($0.day, thisYear: today.year), $0.reason)
        }
        var words: [String] = []
        if hasExpired {
            tag = .plain(visit.tr("expired"))
            words.append(visit.tr("A certificate holds until the child is eighteen. Its last day was %@.", lastDay ?? ""))
        } else if copy.isActive(on: today) {
            tag = .plain(visit.tr("activated"))
            if let lastDay, account?.lastDay?.year == today.year { words.append(visit.tr("Its last day is %@.", lastDay)) }
            if let number = copy.requestedNumber { words.append(visit.tr("The keeper of the register is checking the number %@.", number)) }
            if account?.claims.isEmpty == false || account?.isNumberShared == true {
                words.append(visit.tr("The records disagree about its number, and the keeper will settle that. It works meanwhile."))
            }
        } else {
            if let number = copy.requestedNumber {
                tag = .wait(visit.tr("waits for the keeper"))
                words.append(visit.tr("The keeper of the register has your request for the number %@.", number))
            } else if copy.number != nil {
                tag = .wait(visit.tr("issued, not activated"))
            } else {
                tag = .wait(visit.tr("not issued"))
                words.append(visit.tr("The keeper of the register issues the certificate."))
            }
            words.append(
                visit.tr("It is activated after a check of the child's documents. Until then you can apply, but nobody can enrol."))
        }
        sentence = words.isEmpty ? nil : words.joined(separator: " ")
    }
}
