import Service
import Web

extension ExportOmission {
    /// What the export page says is left out for this reason, and why.
    func words(_ visit: Visit) -> (what: String, why: String) {
        switch self {
        case .secrets:
            (
                visit.tr("Sign-ins, passwords, PINs, keys, СНИЛС, passports and families' bank details"),
                visit.tr("A copied file must not open anybody's account or documents.")
            )
        case .personal:
            (
                visit.tr("Messages, requests, remarks, parents' notes, complaints, ratings, bans and personal settings"),
                visit.tr("They are private. Each person takes his own from his profile.")
            )
        case .papers:
            (
                visit.tr(
                    "Months of meals, the archive, copies of reports, payment orders, certificates and their money"),
                visit.tr("They have their own papers and pages: take them there before you leave.")
            )
        case .details:
            (
                visit.tr("Sales, refunds, card payments, banks' registers and raw readings of turnstiles"),
                visit.tr("What came of them is exported: the entries on accounts, and the passages.")
            )
        case .unfinished:
            (
                visit.tr("Invitations, applications, orders of meals, drafts and the preparation of a new year"),
                visit.tr("Finish or withdraw them first: only the outcome is exported.")
            )
        case .teaching:
            (
                visit.tr("Tests with pupils' answers, offers of modular courses and attached files"),
                visit.tr("They open only on their own pages. The marks for them and the courses' groups are exported.")
            )
        case .records:
            (
                visit.tr("Announcements, news, events, absent teachers, visitors, alarms and logs of who did what"),
                visit.tr("They are not carried to another system. Print what you need from their pages.")
            )
        case .settings:
            (
                visit.tr(
                    "Rules, devices, tills, spare cards, the catalogue of services, the school's details and other settings"
                ),
                visit.tr("Another system is set up anew.")
            )
        case .working:
            (
                visit.tr("Queues, notifications, counters and working copies"),
                visit.tr("The system makes them itself from the other data.")
            )
        }
    }
}
