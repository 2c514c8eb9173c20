import Events
import Foundation
import Kernel
import Web

/// How an adult has weakened a child's protection, or taken money out. It is stored as JSON within a `FamilyDeed`.
struct Weakening: Sendable, Equatable, Codable {
    let kind: WeakeningKind
    let title: String?
    let amount: Money?
    let otherID: UUID?
    let day: Day?
    let time: TimeOfDay?
    /// When the child went out, if staff have let him go only afterwards.
    var leftAt: TimeOfDay?

    init(_ report: ReportWeakening) {
        kind = report.kind
        title = report.title
        amount = report.amount
        otherID = report.otherID
        day = report.day
        time = report.time
    }

    /// Whether it is kept from a parent who may not take the child.
    var concernsRelease: Bool { [.earlyLeavePermitted, .adultInvited, .adultAccessWidened].contains(kind) }

    /// Whether it shows that the child has an allergy or a diet.
    var concernsHealth: Bool { [.allergyEnded, .dietEnded, .allergyEndRequested, .dietsHidden].contains(kind) }

    /// Returns the path of the page that shows what holds now.
    func path(of child: UUID) -> String {
        switch kind {
        case .allergyEnded, .dietEnded, .allergyEndRequested, .dietsHidden: Routes.address("/canteen/children/{child}/diet", child)
        case .healthConsentWithdrawn: Routes.address("/identity/children/{child}/consents", child)
        case .productBanLifted, .groupBanLifted: Routes.address("/canteen/children/{child}/bans", child)
        case .limitRaised, .limitLifted: Routes.address("/ledger/children/{child}/limit", child)
        case .cardUnblocked: Routes.address("/access/security")
        case .earlyLeavePermitted: Routes.address("/access/children/{child}/early-leave", child)
        case .adultInvited, .adultAccessWidened: Routes.address("/identity/family")
        case .payoutRequested: Routes.address("/ledger/children/{child}/cash-outs", child)
        case .moneyTransferred: Routes.address("/ledger/children/{child}/statement", child)
        }
    }

    /// Returns a phrase that names neither the child nor the author.
    ///
    /// - Parameter other: the name of `otherID`, if the reader may know it.
    func phrase(other: String?, _ words: Words) -> String {
        let sum: String = amount.map(words.format.money) ?? ""
        switch kind {
        case .allergyEnded: return words.tr("an allergy record ended")
        case .dietEnded: return words.tr("a diet record ended")
        case .allergyEndRequested: return words.tr("asked to end an allergy record, which warns until the nurse agrees")
        case .healthConsentWithdrawn, .dietsHidden:
            return words.tr("consent to health data withdrawn: without it the school sees no allergies or diets")
        case .productBanLifted: return words.tr("the buffet ban on “%@” lifted", title ?? "")
        case .groupBanLifted: return words.tr("the buffet ban on the group “%@” lifted", title ?? "")
        case .limitRaised: return words.tr("the daily limit raised to %@", sum)
        case .limitLifted: return words.tr("the daily limit lifted")
        case .cardUnblocked: return words.tr("a blocked card unblocked")
        case .earlyLeavePermitted:
            let date: String = day.map { words.format.date($0) } ?? ""
            if let leftAt { return words.tr("the child left school on %@ at %@, and the school knows of it", date, leftAt.text) }
            return words.tr("allowed to leave school on %@ from %@", date, time?.text ?? "")
        case .adultInvited: return words.tr("another adult invited to see the child's data") + (title.map { ": \($0)" } ?? "")
        case .adultAccessWidened: return words.tr("an invited adult's access widened") + (other.map { ": \($0)" } ?? "")
        case .payoutRequested: return words.tr("a payout of %@ from the account requested", sum)
        case .moneyTransferred: return words.tr("%@ moved to another child's account", sum) + (other.map { ": \($0)" } ?? "")
        }
    }
}
