import Events
import Foundation
import Kernel
import Web

extension Words {
    /// What has become of a certificate, or of its money.
    func certificate(_ news: Notice.CertificateNews) -> String {
        switch news {
        case .activated: tr("The certificate of supplementary education is activated")
        case .requestDeclined(""): tr("The request to activate the certificate was declined")
        case .requestDeclined(let reason): tr("The request to activate the certificate was declined") + ": " + reason
        case .reserved(let programme, let certificate, .zero):
            tr("The programme «%@» takes %@ of the certificate", programme, format.money(certificate))
        case .reserved(let programme, let certificate, let parents):
            tr(
                "The programme «%@» takes %@ of the certificate, and you pay %@", programme, format.money(certificate),
                format.money(parents))
        case .splitWaits(let programme, let parents, _):
            tr("The contract for «%@» needs your approval: you would pay %@", programme, format.money(parents))
        case .reserveRefused(let programme, let refusal): tr("The certificate cannot pay for «%@»: %@", programme, reason(of: refusal))
        }
    }

    private func reason(of refusal: FundingRefusal) -> String {
        switch refusal {
        case .notActive: tr("it is not activated, or has ended")
        case .noNominal: tr("its value for that year is not set")
        case .cap: tr("the municipality has allocated this year's funds")
        case .noDays: tr("the contract covers no lessons")
        }
    }
}
