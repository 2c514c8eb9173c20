import Foundation
import Web

/// The fields of the forms of appeals.
enum AppealInputs {
    /// The inputs of one entry in an appeal, by either side.
    struct Words: Inputs {
        let text = Input.text("text", .tr("Text"), maximumLength: MessageInputs.maximumTextLength)
            .ifEmpty(.tr("Write what you have to say."))
        let files = Input.attachments
    }

    /// The inputs of a new appeal, besides its first entry.
    struct Question: Inputs {
        /// The school; if omitted, the author's first.
        let school = Input.identifier("school", .tr("School")).optional
        /// Whom the appeal is to; also a query parameter that preselects the choice.
        let addressee = Input.choice("addressee", .tr("To whom"), of: Appeal.Addressee.allCases) { addressee in
            Phrase { $0.name(of: addressee) }
        }
        let subject = Input.line("subject", .tr("What it is about"), maximumLength: MessageInputs.maximumSubjectLength)
            .ifEmpty(.tr("Write what it is about."))
    }

    static let words = Words()
    static let question = Question()
    static let state = Input<Appeal.State>.choice("state", of: [.taken, .closed])
}
