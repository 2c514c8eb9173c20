import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A reader's own children on a trip, or the pupil himself, with what he may know and do about each.
struct TripFamily: Sendable {
    struct Child: Sendable {
        let record: ChildRecord
        let consent: TripConsent
        let mayAnswer: Bool
        let seesMoney: Bool
    }

    private(set) var children: [Child] = []
    private(set) var cards: [TripCard] = []
    private(set) var contacts: [UUID: String] = [:]
    private(set) var people: [UUID: PersonRecord] = [:]

    init(of viewer: Viewer, _ powers: Powers, on trip: Trip, at now: Date, in tx: borrowing Transaction) throws {
        let ids: [UUID] = viewer.isPupil ? [viewer.personID] : powers.children(for: .readMessages)
        guard !ids.isEmpty, !trip.announcement.isWithdrawn else { return }
        let consents: [UUID: TripConsent] = try TripConsent.all(of: trip, for: ids, shownAt: now, in: tx)
        // A family that has answered still reads what became of the answer after the child has left the class.
        let own: [ChildRecord] = try Directory.children(ids, in: tx).filter { trip.addresses($0) || consents[$0.id] != nil }
        guard !own.isEmpty else { return }
        let answerable: [UUID] = powers.children(for: .answerQuestions)
        let paying: [UUID] = powers.children(for: .seeMoney)
        children = own.map {
            Child(
                record: $0, consent: consents[$0.id] ?? TripConsent(), mayAnswer: answerable.contains($0.id),
                seesMoney: paying.contains($0.id))
        }
        if trip.terms > 1 || !trip.revisions.isEmpty || trip.plan.price > .zero, children.contains(where: \.seesMoney) {
            cards = try TripCard.all(of: [trip.id], for: own.map(\.id), on: trip.zone.day(of: now), at: now, in: tx)
        }
        if children.contains(where: \.mayAnswer) {
            contacts = try TripContact.offered(to: viewer.personID, for: own.map(\.id), on: trip.id, in: tx)
        }
        let answerers: [UUID] = consents.values.flatMap(\.voices).map(\.answeredBy)
        people = try Directory.people(answerers + [trip.announcement.writtenBy, trip.announcement.leaderID], in: tx)
    }
}

/// One child's answer on a trip's page, and his parent's form.
struct TripChildView: Encodable, Sendable {
    struct Buttons: Encodable, Sendable {
        let address: String
        /// The words to agree to; nil where a yes is not offered.
        let consent: String?
        let contact: Field?
        /// What follows from a press for the money.
        let money: String?
        /// Whether the page says that the price stays owed.
        let isWarned: Bool
        let yes: String?
        let no: String?
        /// Whether the reader has answered, so that the form is folded.
        let isFolded: Bool
    }

    let name: String
    let accent: String
    let standing: String
    /// Who answered, when and how; for parents only.
    let voices: [String]
    let explanation: String?
    let payment: String?
    /// The address of the page of payment, where the money is short.
    let topUp: String?
    let balanceAfterConsent: String?
    let wrong: String?
    let buttons: Buttons?
}

extension TripChildView {
    init(_ child: TripFamily.Child, of family: TripFamily, on trip: Trip, _ form: FormRenderer, _ words: Words) {
        let visit: Visit = form.visit
        let consent: TripConsent = child.consent
        let went: Bool = trip.hasBegun(at: visit.now) && consent.standing == .agreed
        let standing: String =
            switch consent.standing {
            case .agreed: visit.tr("Consent is given")
            case .refused: visit.tr("Does not take part")
            case .silent: visit.tr("No answer yet")
            }
        let buttons: Buttons? = Buttons(for: child, offering: family.contacts[child.record.id], on: trip, form)
        let closing: Day? = visit.closing(before: trip)
        var card: TripCard? = family.cards.first { $0.childID == child.record.id && closing == nil }
        card?.owed = consent.owed(for: trip)
        // Whoever has refused reads what a consent would leave only beside its button.
        card?.offersConsent = buttons?.consent != nil && consent.standing == .silent
        let text: TripCard.Text? = card?.text(words, seesMoney: child.seesMoney)
        card?.offersConsent = true
        let refund: [String] = consent.owed(for: trip) > .zero ? [visit.tr("What was paid for this trip goes back to the account.")] : []
        let closed: String? = closing.map { ([visit.nothingCharged(fromClosing: $0)] + refund).joined(separator: " ") }
        self.init(
            name: child.record.name?.given ?? "", accent: child.record.accent.rawValue,
            standing: trip.isCancelled || !trip.asks(about: child.record) && !went ? visit.tr("Does not take part") : standing,
            voices: (child.mayAnswer ? consent.voices : []).map {
                let signature: String = visit.signature(of: $0, on: trip, family.people)
                return $0.isYes ? visit.tr("Consent: %@", signature) : visit.tr("Refusal: %@", signature)
            },
            explanation: Self.explanation(child, trip, visit),
            payment: (child.seesMoney ? closed : nil) ?? text?.money, topUp: text?.topUp,
            balanceAfterConsent: child.seesMoney && buttons?.consent != nil && consent.standing == .refused ? card?.balance(words) : nil,
            wrong: form.errors[AnswerTrip.inputs.isYes], buttons: buttons)
    }

    private static func explanation(_ child: TripFamily.Child, _ trip: Trip, _ visit: Visit) -> String? {
        guard !trip.isCancelled else { return nil }
        guard trip.addresses(child.record) else { return visit.tr("The child has left the class that is going.") }
        guard !trip.hasBegun(at: visit.now) else { return nil }
        let consent: TripConsent = child.consent
        guard trip.asks(about: child.record) else { return visit.tr("By that day the child will have left the class that goes.") }
        guard !trip.lostChildren.contains(child.record.id) else {
            return visit.tr("Your access to the child ends before that day, so you cannot answer.")
        }
        guard child.mayAnswer else {
            return consent.standing == .silent ? visit.tr("A parent or legal guardian gives the answer.") : nil
        }
        if let refusal = consent.voices.last(where: { !$0.isYes && $0.voice != visit.viewer.personID }) {
            return refusal.isOnPaper
                ? visit.tr("The school has a refusal on paper. If you have changed your mind, tell the teacher.")
                : visit.tr(
                    "The other parent has said no for now. The child goes when neither objects: do talk it over.")
        }
        if consent.standing != .agreed, !trip.question.isOpen(at: visit.now) {
            return visit.tr("The last day for answers has passed. If the child is to go after all, ask the teacher.")
        }
        if consent.standing == .refused, trip.terms > 1 { return visit.tr("The refusal stands until whoever gave it takes it back.") }
        guard consent.standing == .silent else { return nil }
        return trip.terms > 1
            ? visit.tr("The new terms need a new consent.")
            : visit.tr("Without an answer the child does not go.")
    }
}

extension Visit {
    /// Returns the day from which the school of a coming trip with a price is closed, if the trip reaches that day.
    fileprivate func closing(before trip: Trip) -> Day? {
        let school: SchoolRecord? = schools.first { $0.id == trip.announcement.schoolID && $0.isClosed(on: trip.plan.until) }
        return trip.plan.price > .zero && !trip.hasBegun(at: now) ? school?.closedOn : nil
    }

    func nothingCharged(fromClosing day: Day) -> String {
        tr("Nothing is charged for %@, the school's closing day, or for later days.", format.date(day))
    }
}

extension TripChildView.Buttons {
    /// Nil where the reader has nothing to press.
    fileprivate init?(for child: TripFamily.Child, offering contact: String?, on trip: Trip, _ form: FormRenderer) {
        let visit: Visit = form.visit
        guard child.mayAnswer, !trip.isCancelled, !trip.hasBegun(at: visit.now) else { return nil }
        let id: UUID = child.record.id
        guard trip.asks(about: child.record), !trip.lostChildren.contains(id) else { return nil }
        let own: Bool? = child.consent.answer(of: visit.viewer.personID)?.isYes
        let isOpen: Bool = trip.question.isOpen(at: visit.now)
        let goes: Bool = child.consent.standing == .agreed
        guard isOpen || goes else { return nil }
        let offersYes: Bool = isOpen && own != true
        let takesContact: Bool = offersYes || own == true
        let price: String = visit.format.money(trip.plan.price)
        let deadline: String = trip.closing(visit.format)
        let money: String =
            isOpen
            ? visit.tr(
                "If you agree, the child's account is charged %@. You get a refund only if you withdraw by %@.",
                price, deadline)
            : visit.tr("The deadline has passed: if you decline now, you still pay %@.", price)
        self.init(
            address: Routes.address("/notifier/children/{child}/trips/{trip}/answer", id, trip.id),
            consent: offersYes ? trip.plan.consent : nil,
            contact: takesContact ? form.field(AnswerTrip.inputs.contact, contact, id: "phone-\(id.text)") : nil,
            money: trip.plan.price > .zero && visit.closing(before: trip) == nil ? money : nil, isWarned: !isOpen,
            yes: offersYes ? visit.tr("I give my consent") : takesContact ? visit.tr("Save the phone number") : nil,
            no: own == false ? nil : own == true ? visit.tr("Withdraw my consent") : visit.tr("I refuse"),
            isFolded: (own != nil || goes) && form.typed == nil)
    }
}
