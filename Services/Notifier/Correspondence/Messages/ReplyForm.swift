import Foundation
import Kernel
import Web

/// The reply field under a thread.
struct ReplyForm: Encodable, Sendable {
    struct Fields: Inputs {
        let text: Input<String> = SendMessage.inputs.text
        let files: Input<[FormFile]> = SendMessage.inputs.files
        let link: Input<String?> = SendMessage.inputs.link
        let unwarned: Input<Bool> = Readership.unwarned
    }

    let action: String
    let text: Field
    let files: Field
    let link: Field
    /// Whether the fold with the files and the link is open.
    let isAttaching: Bool
    /// Who will read the reply, where that is not obvious.
    let readers: String?
    /// The children about whom the recipient may no longer be told.
    let warning: String?
    /// The recipient's hours for messages.
    let hours: String?

    /// - Parameter isCopied: whether the parents of the child who is answered get the reply too.
    init(answering message: Message, of thread: MessageThread, isCopied: Bool, warning: String?, _ form: FormRenderer) {
        self.warning = warning
        let visit: Visit = form.visit
        let inputs: Fields = Fields()
        action = Routes.address("/notifier/messages/{message}/replies", message.id) + MailboxPlace(visit.queryReader).queryString
        text = form.field(inputs.text)
        files = form.field(inputs.files)
        link = form.field(inputs.link)
        isAttaching = form.errors[inputs.files] != nil || !form.text(inputs.link).isEmpty
        if isCopied {
            readers = visit.tr("If you write to somebody else's child, the parents can read it too.")
        } else {
            let followsMany: Bool = thread.entries.last.map { $0.isShared && !$0.message.isOwn } ?? false
            readers = followsMany ? visit.tr("Only the sender will see your reply.") : nil
        }
        hours = thread.hours.map { hours in
            let due: Date = hours.next(after: visit.now)
            let usual: String = visit.tr("Hours for messages: %@.", hours.text(visit.format))
            guard due > visit.now else { return usual }
            let moment: String = "\(visit.format.date(visit.zone.day(of: due))), \(visit.format.time(due))"
            return usual + " " + visit.tr("You can write now; the notification will wait until %@.", moment)
        }
    }
}
