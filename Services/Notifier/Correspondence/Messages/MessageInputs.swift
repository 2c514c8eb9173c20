import Foundation
import Web

/// The fields of a message.
struct MessageInputs: Inputs {
    /// The recipients; also a query parameter that preselects them.
    let recipients = Input.line("to", maximumLength: 100)
        .converted(.tr("Choose a recipient."), read: { Recipient(key: $0) }, written: { $0.key }).many
    /// The ID of the message being replied to, which replaces the choice of recipients; also a query parameter.
    let answers = Input.identifier("answers").optional
    let subject = Input.line("subject", .tr("Subject"), maximumLength: maximumSubjectLength).or("")
    let text = Input.text("text", .tr("Message"), maximumLength: maximumTextLength).or("")
    let files = Input.attachments
    let unwarned: Input<Bool> = Readership.unwarned
    let link = Input.line("link", .tr("Link to a web page"), maximumLength: WebLink.maximumLength)
        .assisted(inputMode: "url", placeholder: .verbatim("https://"))
        .converted(.tr("Write an address as a browser shows it: https://example.ru"), read: { WebLink.typed($0) }, written: { $0 })
        .optional

    static let maximumSubjectLength = 150
    static let maximumTextLength = 10_000
}
