import Configuration
import Foundation
import Postgres
import Service

/// The way by which texts reach telephone numbers: the operator's own gateway, or a ready sender of SMS.
struct Gateway: Sendable {
    enum Way: Sendable {
        case signed(SignedGateway)
        case sms(SMSSender)
    }

    /// The channel's name on the subscription page, such as «SMS».
    let title: String
    let way: Way

    static let settings: [Setting] =
        SignedGateway.settings + SMSSender.settings + [
            Setting("gateway.title", "what families call that way of being told", default: "SMS")
        ]

    /// Nil if neither way is set up. Where both are, the signed gateway is used.
    init?(_ configuration: ConfigReader) {
        if let signed = SignedGateway(configuration) {
            way = .signed(signed)
        } else if let sender = try? SMSSender(configuration) {
            way = .sms(sender)
        } else {
            return nil
        }
        title = configuration.string(forKey: "gateway.title", default: "SMS")
    }

    /// The ready sender, to which alone the schools' limits and the short texts apply.
    var sms: SMSSender? { if case .sms(let sender) = way { sender } else { nil } }

    /// Returns whether a school's alerts of a kind may go this way.
    func carries(_ kind: AlertKind, of school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try sms == nil || SMSAllowance.of([school], in: tx)[school]?.kinds.contains(kind) == true
    }
}
