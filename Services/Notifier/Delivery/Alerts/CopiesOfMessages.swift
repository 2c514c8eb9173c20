import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The profile's fragment that switches e-mail copies of messages on or off (MS-08, NT-04).
///
/// It is the same choice as on «Уведомления», shown on «Профиль – Мои данные».
struct CopiesOfMessages: Encodable, Sendable {
    let isOn: Bool
    /// Whether the user is mailed who has written to him.
    let wantsNotes: Bool
    /// The explanation shown while the user has no address that copies could go to.
    let note: String?

    static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        book.get("/notifier/subscription/copies", .readMessages, about: .oneself) { visit in
            let reader = visit.viewer.personID
            let copies = try await database.read { tx in
                let choices: AlertChoices = try AlertChoices(of: [reader], in: tx)
                return CopiesOfMessages(
                    isOn: choices.isOn(.messages, by: .email, for: reader, about: reader),
                    wantsNotes: choices.wantsMessageNotes(reader, isPupil: visit.viewer.isPupil),
                    note: try AlertChannel.email.reached([reader], in: tx).isEmpty
                        ? visit.tr("To get e-mails, add your address to your profile and confirm it.") : nil)
            }
            let text = pages.render(copies, template: "subscription/copies", language: visit.language)
            return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
        }
        let box = Input.box("copies", value: "on")
        let notes: Input<Bool> = Input.box("notes", value: "on")
        book.post("/notifier/subscription/copies", .readMessages, about: .oneself, inputs: box.and(notes)) { visit in
            let reader = visit.viewer.personID
            let form: FormReader = try await visit.formReader()
            let isOn = form.has(box)
            let wantsNotes: Bool = form.has(notes)
            try await database.transaction {
                try AlertChoices.choose([(child: reader, kind: .messages, channel: .email, isOn: isOn)], for: reader, in: $0)
                try AlertChoices.chooseMessageNotes(wantsNotes, for: reader, in: $0)
            }
            return .seeOther("/identity/profile?done=copies")
        }
    }
}
