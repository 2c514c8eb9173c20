import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Renders and queues the sign-in e-mails that Identity requests, one per ID, ahead of all other e-mail.
struct AccessLetters: Sendable {
    let pages: Pages
    /// The time zone for recipients who belong to no school.
    let zone: SchoolZone

    func take(_ commands: [SendAccessLetter], at now: Date = Date(), in tx: borrowing Transaction) throws {
        let zones = try Directory.zones(of: commands.map(\.personID), in: tx)
        try LetterQueue.add(commands.map { letter($0, zone: zones[$0.personID] ?? zone) }, at: now, in: tx)
    }

    func letter(_ command: SendAccessLetter, zone: SchoolZone) -> QueuedLetter {
        let language = Language(rawValue: command.language) ?? .russian
        let content = AccessLetterContent(command, Words(catalogue: pages.catalogue, language: language, zone: zone))
        return QueuedLetter(
            id: command.letterID, personID: command.personID, kind: .access, email: command.email, subject: content.subject,
            text: pages.render(content, template: "access/text", language: language) ?? "",
            html: pages.render(content, template: "access/html", language: language) ?? "", name: "access.\(command.letterID.text)",
            expiresAt: command.expiresAt)
    }
}
