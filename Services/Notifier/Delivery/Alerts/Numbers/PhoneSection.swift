import Kernel
import Web

/// The part of the «Подписка» page that says which number receives messages, and confirms the profile's (TX-1).
struct PhoneSection: Encodable, Sendable, Equatable {
    let heading: String
    let sentence: String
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
        let request: String = standing.awaitsCode ? visit.tr("Send a new code") : visit.tr("Send a code to %@", number)
        self.init(
            heading: visit.tr("%@ to the number %@", channel, number), sentence: Self.sentence(standing, visit),
            code: standing.awaitsCode ? form.field(ConfirmPhone.code) : nil,
            refusal: standing.awaitsCode ? nil : form.errors[ConfirmPhone.code], request: standing.isConfirmed ? nil : request)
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
