import Foundation
import Kernel
import Postgres
import Web

/// Where a reader is no longer reached: an address from which letters came back, and devices whose push subscription is gone.
///
/// The same statement brings the changes in his family of which he has not read.
struct Unreached: Sendable {
    var address: ReturnedAddresses.Stopped?
    /// The names of the devices whose subscription is gone.
    var devices: [String] = []
    /// The address from the school's list, which cannot recover a password until its owner confirms it.
    var unconfirmedAddress: String?
    /// What other adults have changed within the last week.
    var changes: FamilyChanges = FamilyChanges()

    static func of(_ person: UUID, on today: Day, in tx: borrowing Transaction) throws -> Unreached {
        let isNews: SQL = "not c.is_read and c.changed_at >= \(today - 7)::date"
        let rows = try tx.rows(
            """
            select 'stopped' as kind, address, reason, stopped_at from (\(ReturnedAddresses.stoppedRows(of: [person]))) as stopped
            union all
            select 'device', name, '', max(gone_at) from push_device where person_id = \(person) and gone_at is not null group by name
            union all
            select 'unconfirmed', email, '', 'epoch' from contact
            where person_id = \(person) and email_from_school and not email_confirmed and email <> '' and new_email is null
            union all
            select 'changes', \(FamilyChanges.json(of: person, on: today, where: isNews)), '', 'epoch'
            order by stopped_at
            """, as: String.self, String.self, String.self, Date.self)
        return try rows.reduce(into: Unreached()) { found, row in
            let (kind, name, reason, since) = row
            switch kind {
            case "device": found.devices.append(name)
            case "unconfirmed": found.unconfirmedAddress = name
            case "changes": found.changes = try FamilyChanges(json: name)
            default: found.address = .init(address: name, reason: reason, since: since)
            }
        }
    }

    /// Returns the offer to confirm the school's address; nil if there is none, or if e-mails to it come back.
    func addressOffer(_ visit: Visit) -> Awaited.Line? {
        guard let unconfirmedAddress, address == nil else { return nil }
        return Awaited.Line(
            child: nil, text: visit.tr("Is %@ your e-mail?", unconfirmedAddress), detail: visit.tr("You need it to reset your password."),
            action: visit.tr("Confirm"), address: "/identity/profile/confirmation")
    }

    func linesOfDevices(_ visit: Visit) -> [WaitsForReader] {
        devices.map { name in
            WaitsForReader(
                text: visit.tr("Notifications no longer reach one of your devices: %@.", name.isEmpty ? visit.tr("A browser") : name),
                action: visit.tr("See what to do"), address: "/notifier/subscription")
        }
    }
}
