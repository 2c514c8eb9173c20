import Foundation
import Kernel
import Postgres
import Web

/// Where a reader is not reached: an address that is missing or from which letters came back, and devices without a push subscription.
///
/// The same statement brings the changes in his family of which he has not read.
struct Unreached: Sendable {
    var address: ReturnedAddresses.Stopped?
    /// The names of the devices whose subscription is gone.
    var devices: [String] = []
    /// The address from the school's list, which cannot recover a password until its owner confirms it.
    var unconfirmedAddress: String?
    /// Whether the reader wants digests and has no address that e-mails may go to.
    var lacksAddress: Bool = false
    /// The address that such a reader has entered and not confirmed.
    var enteredAddress: String?
    /// The telephone number that the reader is asked to confirm.
    var unconfirmedPhone: String?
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
            select 'lacking', coalesce((select coalesce(new_email, email) from contact where person_id = \(person)), ''), '', 'epoch'
            where not exists (select from contact c cross join lateral \(ContactAddress.emails) e where c.person_id = \(person))
                and not exists (select from letter_choice where person_id = \(person) and rhythm = \(Rhythm.never.rawValue))
            union all
            select 'phone', phone, '', 'epoch' from (\(PhoneStanding.awaited(of: person))) as awaited
            union all
            select 'changes', \(FamilyChanges.json(of: person, on: today, where: isNews)), '', 'epoch'
            order by stopped_at
            """, as: String.self, String.self, String.self, Date.self)
        return try rows.reduce(into: Unreached()) { found, row in
            let (kind, name, reason, since) = row
            switch kind {
            case "device": found.devices.append(name)
            case "unconfirmed": found.unconfirmedAddress = name
            case "phone": found.unconfirmedPhone = name
            case "lacking":
                found.lacksAddress = true
                found.enteredAddress = name.isEmpty ? nil : name
            case "changes": found.changes = try FamilyChanges(json: name)
            default: found.address = .init(address: name, reason: reason, since: since)
            }
        }
    }

    /// Returns the warning that no e-mails will come, or else the offer to confirm the school's address unless e-mails to it come back.
    ///
    /// - Parameter couldBeMailed: whether a confirmed address would bring the reader e-mails.
    func addressOffer(_ visit: Visit, couldBeMailed: Bool) -> Awaited.Line? {
        if lacksAddress, couldBeMailed {
            var warning: Awaited.Line = addressWarning(visit)
            warning.isDueToday = true
            return warning
        }
        guard let unconfirmedAddress, address == nil else { return nil }
        return Awaited.Line(
            child: nil, text: visit.tr("Is %@ your e-mail?", unconfirmedAddress), detail: visit.tr("You need it to reset your password."),
            action: visit.tr("Confirm"), address: "/identity/profile/confirmation")
    }

    private func addressWarning(_ visit: Visit) -> Awaited.Line {
        let text: String = visit.tr("You will get no e-mails from the school.")
        guard let enteredAddress else {
            return Awaited.Line(
                child: nil, text: text, detail: visit.tr("We do not have your address."), action: visit.tr("Enter an address"),
                address: "/identity/profile#email")
        }
        return Awaited.Line(
            child: nil, text: text, detail: visit.tr("The address %@ is not confirmed.", enteredAddress), action: visit.tr("Confirm"),
            address: "/identity/profile/confirmation")
    }

    /// Returns the lines about lost devices and, if the installation sends texts, about an unconfirmed number.
    func linesOfPhones(_ visit: Visit, sendsTexts: Bool) -> [WaitsForReader] {
        let lost: [WaitsForReader] = devices.map { name in
            WaitsForReader(
                text: visit.tr("Notifications no longer reach one of your devices: %@.", name.isEmpty ? visit.tr("A browser") : name),
                action: visit.tr("See what to do"), address: "/notifier/subscription")
        }
        guard sendsTexts, let unconfirmedPhone else { return lost }
        return lost + [PhoneStanding.line(about: unconfirmedPhone, visit)]
    }
}
