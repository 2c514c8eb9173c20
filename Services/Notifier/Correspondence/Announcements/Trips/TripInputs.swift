import Foundation
import Kernel
import Web

/// The fields of a trip.
struct TripInputs: Inputs {
    /// The classes; whoever has only one need not name it. A change does not read them.
    let classes: Input<[UUID]> = Input.identifier("class").many
    let headline: Input<String> = .headline(.tr("Name of the trip or event"))
    let destination: Input<String> = Input.line("place", .tr("Place"), maximumLength: 200)
        .ifEmpty(.tr("Write where the pupils go."))
    let from: Input<Day> = Input.day("from", .tr("Date")).within(days: -Self.longest...366)
        .explained(.tr("Choose a day from today on, within a year."))
    let until: Input<Day?> = Input.day("until", .tr("Last day"), hint: .tr("Only for a trip of several days.")).optional
    let leavesAt: Input<TimeOfDay> = Input.time("leaves", .tr("We set out at"))
    let returnsAt: Input<TimeOfDay> = Input.time("returns", .tr("We are back at"))
    let deadline: Input<Day?> = Input.day("deadline", .tr("Last day for answers")).optional
    let price: Input<Money?> = Input.sum(
        "price", .tr("Price for one pupil"), in: Money.zero...Money(roubles: 100_000),
        hint: .tr("Empty if it is free. It is charged to the child's account after the parents' consent.")
    ).optional
    let cancelsMeals: Input<Bool> = .box("meals")
    let asksContact: Input<Bool> = .box("contact")
    let notes: Input<String> = Input.text(
        "notes", .tr("What else to know"), maximumLength: 2_000, hint: .tr("Pupils read this too.")
    ).or("")
    /// Left empty, the ready text.
    let consent: Input<String?> = Input.text("consent", .tr("Text of the consent"), maximumLength: 1_000).optional
    /// Sent by a form that can show the second step. Without it, a new text of the place counts as a move.
    let allowsSecondStep: Input<Bool> = .box("review")
    let rewording: Input<TripRevision.Rewording?> = Input.choice("rewording", of: TripRevision.Rewording.allCases).optional

    /// The most days between the first day and the last.
    static let longest = 30

    /// The classes of a published trip cannot be changed.
    var ofChange: any Inputs {
        headline.and(
            destination, from, until, leavesAt, returnsAt, deadline, price, cancelsMeals, asksContact, notes, consent, allowsSecondStep,
            rewording)
    }
}

/// The fields of a parent's answer.
struct TripAnswerInputs: Inputs {
    let isYes: Input<Bool> = Input.choice(
        "answer", among: [(text: "yes", value: true, title: nil), (text: "no", value: false, title: nil)])
    /// The number of the dates, place and price that the page showed.
    let terms: Input<Int> = Input.whole("terms", in: 1...1_000_000)
    /// Sent by a page that has said that the price stays owed.
    let isWarned: Input<Bool> = .box("warned")
    let contact: Input<String?> = Input<String>.emergencyContact.optional
}

/// The fields of an answer on paper.
struct TripPaperInputs: Inputs {
    enum Verdict: String, Sendable, CaseIterable {
        case yes, no
        /// The paper was entered by mistake.
        case remove
    }

    let pupil: Input<UUID> = Input.identifier("pupil", .tr("Pupil")).explained(.tr("Choose a pupil of this trip."))
    let verdict: Input<Verdict> = Input.choice("paper", .tr("What the paper says"), of: Verdict.allCases)
    /// Sent by a form that can ask who has signed. Without it, a paper replaces the one before.
    let allowsSecondStep: Input<Bool> = .box("review")
    /// Whether a consent is signed by whoever refused on paper.
    let isByRefuser: Input<Bool> = .box("refuser")
    let terms: Input<Int> = Input.whole("terms", in: 1...1_000_000)
    let contact: Input<String?> = Input<String>.emergencyContact.optional
}

extension Input<String> {
    fileprivate static var emergencyContact: Input {
        line(
            "phone", .tr("Emergency phone"), maximumLength: 100,
            hint: .tr("Those who lead the trip will see it. A name may stand beside the number.")
        ).checked(.tr("Write a number like +7 916 123-45-67.")) { text, _ in text.count(where: \.isNumber) >= 6 }
    }
}

extension Visit {
    /// The consent that a trip has unless the teacher writes another.
    var readyConsent: String {
        tr("I agree that my child takes part, with the school's staff, at the time and place stated.")
    }
}
