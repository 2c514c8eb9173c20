import Events
import Foundation
import Kernel
import Web

/// An offer in the profile of the person to whom it was made.
struct ReceivedOffer: Encodable, Sendable {
    let id: UUID
    let school: String
    let terms: String

    init(_ visit: Visit, _ offer: RoleOffer) {
        id = offer.id
        school = offer.schoolName
        terms = visit.terms(of: offer)
    }
}

/// An offer on the pages of the school or municipality that made it.
struct SentOffer: Encodable, Sendable {
    let knownAs: String
    let terms: String
    /// The dialog that withdraws the offer; nil if the user could not give this role.
    let withdrawal: Confirmation?

    init(_ visit: Visit, _ offer: RoleOffer, givable: [Role]) {
        knownAs = offer.knownAs
        terms = visit.terms(of: offer)
        let action =
            PartnerKind(holding: offer.role)?.end(ofOffer: offer.id, at: offer.schoolID)
            ?? Routes.address("/identity/schools/{school}/role-offers/{offer}/end", offer.schoolID, offer.id)
        let question = Confirmation(
            id: "withdraw-\(offer.id.text)", button: visit.tr("Revoke"), heading: offer.knownAs,
            sentence: visit.tr("The role can no longer be accepted."), action: action, decision: visit.tr("Withdraw the offer"))
        withdrawal = givable.contains(offer.role) ? question : nil
    }
}

extension Visit {
    fileprivate func terms(of offer: RoleOffer) -> String {
        let role = [tr(offer.role.english), offer.className?.description, offer.subject].compactMap(\.self).joined(separator: ", ")
        return tr("%@ · the offer holds until %@", role, lastDay(offer.expiresAt))
    }
}
