import Directory
import Foundation
import Kernel
import Web

/// A trip as its form describes it, checked against the school's clock and modules.
struct TripDraft: Sendable {
    let title: String
    let plan: TripPlan
    /// The end of the last day for answers, or the trip's start if that is earlier.
    let closesAt: Date
    /// Nil for a new trip, and for an edit that the families are not told of.
    let revision: TripRevision?
    /// Whether the teacher has yet to say if the place's new text is a correction, on which the consents depend.
    let needsSecondStep: Bool

    /// So many days before a trip the answers close, unless the teacher names a day.
    private static let usualLead = 2

    static func usualDeadline(before from: Day, today: Day) -> Day { min(from, max(today, from - usualLead)) }

    /// - Throws: `FieldErrors`.
    init(_ reader: FormReader, at school: SchoolRecord, changing before: Trip?) throws {
        let inputs: TripInputs = WriteTrip.inputs
        let visit: Visit = reader.visit
        let (title, destination, from, until, leavesAt, returnsAt, named, sum, notes, consent) = try reader.read(
            inputs.headline, inputs.destination, inputs.from, inputs.until, inputs.leavesAt, inputs.returnsAt,
            inputs.deadline, inputs.price, inputs.notes, inputs.consent)
        let price: Money = sum ?? .zero
        let modules = ConnectedModules(school.modules)
        let plan = TripPlan(
            destination: destination, from: from, until: until ?? from, leavesAt: leavesAt, returnsAt: returnsAt,
            price: price, cancelsMeals: reader.has(inputs.cancelsMeals), asksContact: reader.has(inputs.asksContact),
            notes: notes, consent: consent ?? visit.readyConsent)
        let today: Day = school.zone.day(of: visit.now)
        let deadline: Day = named ?? Self.usualDeadline(before: from, today: today)
        let beginsAt: Date = school.zone.date(from, leavesAt)
        let rewording: TripRevision.Rewording? = try reader.read(inputs.rewording)
        let isUndecided: Bool = rewording == nil && reader.has(inputs.allowsSecondStep)
        let revision: TripRevision? = before.flatMap {
            TripRevision(
                from: $0, to: plan, deadlines: TripRevision.Deadlines(old: $0.deadline, new: deadline),
                isCorrection: isUndecided || rewording == .correction, at: visit.now)
        }
        let isAsked: Bool = before == nil || revision?.asksAgain == true
        var errors = FieldErrors()
        if beginsAt <= visit.now, isAsked || before?.hasBegun(at: visit.now) == false {
            errors[inputs.from.name] = visit.tr("This date and time are in the past.")
        } else if deadline > from {
            errors[inputs.deadline.name] = visit.tr("Answers must close by the day of the trip.")
        } else if deadline < today, isAsked || deadline != before?.deadline {
            errors[inputs.deadline.name] = visit.tr("Parents need time to answer: choose a day from today on.")
        }
        if plan.until < from || plan.until > from + TripInputs.longest {
            errors[inputs.until.name] = visit.tr("The last day must be within 30 days after the first.")
        } else if plan.until == from, returnsAt <= leavesAt {
            errors[inputs.returnsAt.name] = visit.tr("The return must be later than the start.")
        }
        if price > .zero, price != before?.plan.price, !modules.has(.wallet) {
            errors[inputs.price.name] = visit.tr("This school keeps no accounts here, so a price cannot be charged.")
        } else if price > .zero, let closing = school.closedOn, closing <= plan.until, isAsked || price != before?.plan.price {
            errors[inputs.price.name] = visit.nothingCharged(fromClosing: closing)
        }
        try errors.throwIfAny()
        self.title = title
        self.plan = plan
        self.revision = revision
        needsSecondStep = isUndecided && !isAsked && revision?.rewordsPlace == true
        closesAt = min(school.zone.start(of: deadline + 1), beginsAt)
    }
}
