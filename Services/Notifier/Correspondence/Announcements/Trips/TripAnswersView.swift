import Directory
import Foundation
import Kernel
import Web

/// What the staff see of a trip: who agreed, refused or is silent, who has paid, and what they can do next.
struct TripAnswersView: Encodable, Sendable {
    struct Row: Encodable, Sendable {
        let name: String
        let note: String?
        let contact: String?
        /// What the family has yet to pay.
        let unpaid: String?
        let isPaid: Bool
        let pupilPage: String?
    }

    /// One of the three, as a list and as a stretch of the bar, which is as long as there are pupils.
    struct Share: Encodable, Sendable {
        let key: String
        let title: String
        let count: Int
        let start: Int
        let rows: [Row]
    }

    struct PaperForm: Encodable, Sendable {
        let address: String
        let pupil: Field
        let verdict: Field
        let contact: Field
        /// Why the form asks who signed the consent; nil while it does not.
        let standingRefusal: String?
        let warning: String?
        let isUnfolded: Bool
    }

    let total: Int
    let shares: [Share]
    /// «22 × 450 ₽ = 9 900 ₽».
    let sum: String?
    let paid: String?
    /// Where «Напомнить» posts; nil while it would send nothing.
    let reminder: String?
    /// The silent pupils whose parents the reminder did not reach.
    let unreached: String?
    let reminded: String?
    let paper: PaperForm?
    let consents: String?
    let list: String?
    let change: String?
    let cancellation: Confirmation?
}

extension TripAnswersView {
    init(_ roll: TripRoll, _ links: StaffLinks, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let trip: Trip = roll.trip
        let price: Money = trip.plan.price
        let owing: Int = roll.pupils.count { $0.consent.owed(for: trip) > .zero }
        // What is on its way back to a family is not counted.
        let paid: Money = roll.pupils.map { min($0.payment?.paid ?? .zero, $0.consent.owed(for: trip)) }.total
        let mayRemind: Bool =
            roll.staff.leads && trip.question.mayRemind(at: visit.now) && !trip.announcement.isWithdrawn
        let prints: Bool = !trip.isCancelled && !roll.pupils.isEmpty
        self.init(
            total: roll.pupils.count, shares: Self.shares(of: roll, links, visit),
            sum: owing > 0 ? "\(owing) × \(visit.format.money(price)) = \(visit.format.money(price * owing))" : nil,
            paid: owing > 0 ? visit.tr("paid so far: %@", visit.format.money(paid)) : nil,
            reminder: mayRemind && !roll.pupils(.silent).isEmpty
                ? Routes.address("/notifier/trips/{trip}/reminder", trip.id) : nil,
            unreached: roll.unreached.names(among: roll.pupils(.silent).map(\.record)),
            reminded: trip.question.remindedAt.map {
                visit.tr("Last reminder: %@", visit.format.moment($0, now: visit.now))
            },
            paper: trip.mayChange(at: visit.now) && !roll.pupils.isEmpty ? Self.paper(for: roll, form) : nil,
            consents: prints ? Routes.address("/notifier/trips/{trip}/consents.pdf", trip.id) : nil,
            list: prints ? Routes.address("/notifier/trips/{trip}/list.pdf", trip.id) : nil,
            change: roll.staff.leads && trip.mayEdit(at: visit.now)
                ? Routes.address("/notifier/trips/{trip}/edit", trip.id) : nil,
            cancellation: roll.staff.leads && trip.mayCancel(at: visit.now)
                ? Confirmation(
                    id: "cancel", button: visit.tr("Cancel the trip"), heading: visit.tr("Cancel the trip?"),
                    sentence: visit.tr("The families are told, and what they paid returns. This cannot be undone."),
                    action: Routes.address("/notifier/trips/{trip}/end", trip.id), decision: visit.tr("Yes, cancel it"))
                : nil)
    }

    private static func shares(of roll: TripRoll, _ links: StaffLinks, _ visit: Visit) -> [Share] {
        let all: [(standing: TripConsent.Standing, key: String, title: String)] = [
            (.agreed, "agreed", visit.tr("They agreed")), (.refused, "refused", visit.tr("They refused")),
            (.silent, "silent", visit.tr("They have not answered")),
        ]
        var start = 0
        return all.map { standing, key, title in
            let rows: [Row] = roll.pupils(standing).map { row(of: $0, roll, links, visit) }
            defer { start += rows.count }
            return Share(key: key, title: title, count: rows.count, start: start, rows: rows)
        }
    }

    private static func row(of pupil: TripRoll.Pupil, _ roll: TripRoll, _ links: StaffLinks, _ visit: Visit) -> Row {
        let owed: Money = pupil.consent.owed(for: roll.trip)
        let paid: Money = pupil.payment?.paid ?? .zero
        let rest: String = visit.format.money(owed - paid)
        // Only Ledger can say that the money is lacking.
        let unpaid: String = pupil.payment?.unpaid ?? .zero > .zero ? visit.tr("%@ not paid", rest) : visit.tr("%@ being charged", rest)
        let signature: String? = pupil.consent.deciding.map { visit.signature(of: $0, on: roll.trip, roll.people) }
        let contact: String =
            pupil.contacts.isEmpty ? visit.tr("no telephone was given") : pupil.contacts.joined(separator: "; ")
        return Row(
            name: pupil.name,
            note: pupil.consent.isWithdrawnLate ? signature.map { visit.tr("after the deadline: %@", $0) } : signature,
            contact: pupil.consent.standing == .agreed ? contact : nil,
            unpaid: paid < owed ? unpaid : nil,
            isPaid: owed > .zero && paid >= owed, pupilPage: links.pupil(pupil.record.id))
    }

    private static func paper(for roll: TripRoll, _ form: FormRenderer) -> PaperForm {
        let visit: Visit = form.visit
        let trip: Trip = roll.trip
        let inputs: TripPaperInputs = AnswerTrip.paperInputs
        let pupils: [TripRoll.Pupil] = roll.pupils.filter { trip.asks(about: $0.record) }
        var verdicts: [(value: TripPaperInputs.Verdict, title: String)] = [
            (.yes, visit.tr("The parents agree")), (.no, visit.tr("The parents refuse")),
        ]
        if pupils.contains(where: { $0.consent.answer(of: nil) != nil }) {
            verdicts.append((.remove, visit.tr("Entered by mistake: remove it")))
        }
        return PaperForm(
            address: Routes.address("/notifier/trips/{trip}/paper", trip.id),
            pupil: form.field(inputs.pupil, among: pupils.map { (value: $0.record.id, title: $0.name) }, blank: "—"),
            verdict: form.field(inputs.verdict, among: verdicts),
            contact: form.field(inputs.contact), standingRefusal: form.errors[inputs.isByRefuser],
            warning: trip.plan.price > .zero
                ? visit.tr(
                    "A consent charges %@ to the child's account. After the deadline a refusal does not return it.",
                    visit.format.money(trip.plan.price)) : nil,
            isUnfolded: form.typed != nil)
    }
}
