import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The profile's fragment that switches e-mail copies of messages on or off (MS-08, NT-04).
///
/// It is the same choice as on «Подписка», shown on «Профиль – Мои данные».
struct CopiesOfMessages: Encodable, Sendable {
    let isOn: Bool
    /// The explanation shown while the user has no address that copies could go to.
    let note: String?

    static func add(to book: inout RouteBook, _ database: Database, _ pages: Pages) {
        book.get("/notifier/subscription/copies", .readMessages, about: .oneself) { visit in
            let reader = visit.viewer.personID
            let copies = try await database.read { tx in
                CopiesOfMessages(
                    isOn: try AlertChoices(of: [reader], in: tx).isOn(.messages, by: .email, for: reader, about: reader),
                    note: try AlertChannel.email.reached([reader], in: tx).isEmpty
                        ? visit.tr("Letters come when your address is entered in the profile and confirmed.") : nil)
            }
            let text = pages.render(copies, template: "subscription/copies", language: visit.language)
            return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
        }
        let box = Input.box("copies", value: "on")
        book.post("/notifier/subscription/copies", .readMessages, about: .oneself, inputs: box) { visit in
            let reader = visit.viewer.personID
            let isOn = try await visit.formReader().has(box)
            try await database.transaction {
                try AlertChoices.choose([(child: reader, kind: .messages, channel: .email, isOn: isOn)], for: reader, in: $0)
            }
            return .seeOther("/identity/profile?done=copies")
        }
    }
}
