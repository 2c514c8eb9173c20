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
            tr("The contract for «%@» waits for your yes: you would pay %@", programme, format.money(parents))
        case .reserveRefused(let programme, let refusal): tr("The certificate cannot pay for «%@»: %@", programme, reason(of: refusal))
        }
    }

    private func reason(of refusal: FundingRefusal) -> String {
        switch refusal {
        case .notActive: tr("it is not activated, or has ended")
        case .noNominal: tr("it has no nominal for that year")
        case .cap: tr("the municipality has given out the money of the year")
        case .noDays: tr("the contract has no day of study")
        }
    }
}
