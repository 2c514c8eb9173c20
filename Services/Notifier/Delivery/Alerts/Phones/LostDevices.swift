import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Informs a user that the push service, or the end of a session, has ended a subscription of theirs.
///
/// They get one e-mail, and a note on the home and «Уведомления» pages until they subscribe again.
struct LostDevices: Sendable {
    private struct Letter: Sendable {
        let sentence: String
        let isSignedOut: Bool
        let address: String
    }

    /// How long a lost subscription is remembered and shown to its owner.
    static let memory: TimeInterval = 30 * 86_400
    /// How long the e-mail is delayed, since the browser may renew the subscription by itself.
    static let grace: TimeInterval = 600

    let pages: Pages
    let publicAddress: String

    /// Marks a device as gone and e-mails its owner, unless the owner has already subscribed again.
    ///
    /// - Returns: false if the browser has renewed its address meanwhile, so that the device is not gone.
    func note(_ device: PushDevice, at now: Date, in tx: borrowing Transaction) throws -> Bool {
        let stored = try tx.first(
            "select address, gone_at is not null from push_device where id = \(device.id) for no key update", as: String.self, Bool.self)
        guard let (address, isNoted) = stored, !isNoted else { return true }
        guard address == device.address else { return false }
        try tx.execute("update push_device set gone_at = \(now) where id = \(device.id)")
        let replaced = try tx.execute(
            """
            delete from push_device old where id = \(device.id) and exists (
                select from push_device newer
                where newer.person_id = old.person_id and newer.session_id = old.session_id and newer.added_at > old.added_at
                    and newer.gone_at is null)
            """)
        if replaced == 0 { try write(to: device.personID, about: device.address, called: device.name, at: now, in: tx) }
        return true
    }

    static func withdrawLetters(about addresses: [String], of person: UUID, in tx: borrowing Transaction) throws {
        try LetterQueue.withdraw(addresses.map { letter(about: $0, to: person) }, in: tx)
    }

    private static func letter(about address: String, to person: UUID) -> UUID { .derived(from: person, "gone \(address)") }

    /// Queues the e-mail about the subscription with this push address and this device's name.
    func write(
        to person: UUID, about address: String, called device: String, isSignedOut: Bool = false, at now: Date, in tx: borrowing Transaction
    ) throws {
        guard let email = try ContactAddress.emails(of: [person], in: tx)[person]?.of(nil),
            try !LetterConsents(of: [person], in: tx).stop(lettersTo: person)
        else { return }
        let zone = try Directory.zones(of: [person], in: tx)[person] ?? .moscow
        let words = Words(catalogue: pages.catalogue, language: try Language.ofReaders([person], in: tx)[person] ?? .russian, zone: zone)
        let hours = try QuietHours.of([person], in: tx)[person] ?? .usual
        let name = device.isEmpty ? words.tr("A browser") : device
        let content = Letter(
            sentence: words.tr("Notifications no longer reach one of your devices: %@.", name), isSignedOut: isSignedOut,
            address: publicAddress + "/notifier/subscription")
        let id = Self.letter(about: address, to: person)
        let letter = QueuedLetter(
            id: id, personID: person, kind: .alert, email: email, subject: words.tr("Notifications on your phone have stopped"),
            text: pages.render(content, template: "device/text", language: words.language) ?? "",
            html: pages.render(content, template: "device/html", language: words.language) ?? "",
            name: "device.\(id.text)", expiresAt: now.addingTimeInterval(7 * 86_400),
            notBefore: hours.next(after: now.addingTimeInterval(Self.grace), in: zone), grounds: .ownAccount)
        try LetterQueue.add([letter], at: now, in: tx)
    }
}
