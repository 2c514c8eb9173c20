import Foundation
import Web

/// The fields of the forms of appeals.
enum AppealInputs {
    /// What is said in an appeal, by either side.
    struct Words: Inputs {
        let text = Input.text("text", .tr("Text"), maximumLength: MessageInputs.maximumTextLength)
            .ifEmpty(.tr("Write what you have to say."))
        let files = Input.attachments
    }

    /// What a new appeal has besides its first words.
    struct Question: Inputs {
        /// The first of the writer's, where none is named.
        let school = Input.identifier("school", .tr("School")).optional
        /// Also a parameter of the page.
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
