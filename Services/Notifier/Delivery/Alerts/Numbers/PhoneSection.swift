import Kernel
import Web

/// The part of the «Уведомления» page that says which number receives messages, and confirms the profile's (TX-1).
struct PhoneSection: Encodable, Sendable, Equatable {
    let heading: String
    let sentence: String
    /// What has become of the code; nil if none is awaited.
    let fate: String?
    /// The field for the code; nil unless a code can be entered.
    let code: Field?
    /// Why a request or a code was refused, when there is no field to say so.
    let refusal: String?
    /// The label of the button that asks for a code; nil for a confirmed number.
    let request: String?
}

extension PhoneSection {
    init(_ standing: PhoneStanding, channel: String, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let number: String = PhoneNumber.spaced(standing.phone)
        let request: String = standing.code != nil ? visit.tr("Send a new code") : visit.tr("Send a code to %@", number)
        let awaitsCode: Bool = standing.code != nil && standing.code != .refused
        self.init(
            heading: visit.tr("%@ to the number %@", channel, number), sentence: Self.sentence(standing, visit),
            fate: standing.code.map { Self.sentence($0, visit) }, code: awaitsCode ? form.field(ConfirmPhone.code) : nil,
            refusal: awaitsCode ? nil : form.errors[ConfirmPhone.code], request: standing.isConfirmed ? nil : request)
    }

    private static func sentence(_ fate: PhoneStanding.CodeFate, _ visit: Visit) -> String {
        switch fate {
        case .queued: visit.tr("The code is on its way, and is valid for ten minutes. If it does not come, reload this page to see why.")
        case .sent: visit.tr("The code has been sent. It is valid for ten minutes.")
        case .delayed: visit.tr("The code could not be sent yet. We keep trying while it is valid; if it does not come, tell the school.")
        case .unknown: visit.tr("We do not know whether the code was sent. If it does not come in a minute, ask for a new one.")
        case .refused: visit.tr("The code was not sent: the provider refused it. Check the number; if it is right, tell the school.")
        }
    }

    private static func sentence(_ standing: PhoneStanding, _ visit: Visit) -> String {
        if standing.isConfirmed { return visit.tr("The number is confirmed.") }
        if standing.isCarriedOver { return visit.tr("Messages go to this number as before. Please confirm that it is yours.") }
        guard !standing.signedFor.isEmpty else { return visit.tr("No messages go to this number until you confirm it with a code.") }
        return visit.tr(
            "Until you confirm this number, only a school that has your application writes, to the number in it: %@.",
            standing.signedFor.map(PhoneNumber.spaced).joined(separator: ", "))
    }
}
