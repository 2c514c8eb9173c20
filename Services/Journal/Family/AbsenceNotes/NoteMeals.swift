import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What a child's notes of absence did to his meals, as Canteen has decided it (BY-06).
/// Only for readers who see his meals.
package struct NoteMeals: Sendable {
    /// The deadlines for ordering meals from today on, sorted by day.
    private let cutOffs: [MealCutOff]
    private let days: ChildDays

    /// For how many days ahead the ordering deadlines are read.
    private static let ahead = 14
    /// The most days by which a deadline precedes its meals: from a Friday to a Monday.
    private static let longestLead: Int = 3

    package static let hearing = Hearing(
        queue: "journal.meals", [.each(MealsCancelled.self) { heard, tx, _ in try remember(heard, in: tx) }.withoutCatchingUp()])

    /// Stores on a note which meals Canteen has cancelled and which it was too late to cancel.
    /// An equal version is applied too: it is published again when the note takes over the days of another note.
    static func remember(_ heard: Received<MealsCancelled>, in transaction: borrowing Transaction) throws {
        let meals = heard.event
        let paid: [Day] = meals.late.filter { $0.price != Money(kopecks: 0) }.map(\.day)
        try transaction.execute(
            """
            update absence_note set meals_cancelled_on = \(Set(meals.saved.map(\.day)).sorted()),
                meals_cooked_on = \(Set(meals.late.map(\.day)).sorted()),
                meals_free_on = \(Set(meals.late.map(\.day)).subtracting(paid).sorted()),
                meals_version = \(heard.version)
            where id = \(meals.noteID) and coalesce(meals_version, 0) <= \(heard.version)
            """)
    }

    init(of child: ChildRecord, _ days: ChildDays, today: Day, in transaction: borrowing Transaction) throws {
        self.days = days
        cutOffs = try MealCutOff.of(child.schoolID, from: today, through: today + Self.ahead, in: transaction)
    }

    /// Returns sentences on how a note affected the child's meals.
    /// - Parameter shown: the days to mention; nil for all.
    func sentences(of note: AbsenceNote, within shown: ClosedRange<Day>? = nil, _ visit: Visit) -> [String] {
        let term: AbsenceTerm? = note.mealsUntil.map { AbsenceTerm(from: note.term.from, until: $0) } ?? note.heldTerm
        func isAway(_ day: Day) -> Bool { !note.isWithdrawn && note.term.isWholeDays && term?.takesIn(day) == true }
        func listed(_ days: [Day], where fits: (Day) -> Bool) -> String? {
            let days = days.filter { fits($0) && shown?.contains($0) != false }
            guard let first = days.first, let last = days.last else { return nil }
            return visit.format.days(first, last)
        }
        let released: [Day] = note.mealsCancelledOn.filter { !isAway($0) && !days.areMealsOff(on: $0) }
        let moment: Date = note.lapsesAfter == nil ? note.writtenAt : visit.now
        let lost = listed(released) { isClosed($0, at: moment) }
        let doubtful: String? = listed(released) { mayBeClosed($0, on: visit.zone.day(of: moment)) }
        let hasMeals: Bool = cutOffs.contains { $0.day == note.term.from } && !days.areMealsOff(on: note.term.from)
        let keepsMeals = !note.isWithdrawn && !note.term.isWholeDays && lost == nil && doubtful == nil && hasMeals
        return [
            listed(note.mealsFreeOn, where: isAway).map { visit.tr("The kitchen was cooking for %@ already; these meals are free.", $0) },
            listed(note.mealsCookedOn.filter { !note.mealsFreeOn.contains($0) }, where: isAway).map {
                visit.tr("The kitchen was cooking for %@ already, but you pay only for what the child eats.", $0)
            },
            listed(note.mealsCancelledOn, where: isAway).map { visit.tr("The meals of %@ are cancelled and not charged.", $0) },
            lost.map { visit.tr("The meals of %@ stay cancelled: ordering has closed.", $0) },
            doubtful.map { visit.tr("The meals page shows whether the meals of %@ are ordered again.", $0) },
            keepsMeals ? visit.tr("A part of a day does not cancel meals.") : nil,
        ].compactMap(\.self)
    }

    /// Returns a sentence on what withdrawing the note would do to meals; nil if it has cancelled no coming meals.
    func ifWithdrawn(_ note: AbsenceNote, _ visit: Visit) -> String? {
        let cancelled = note.mealsCancelledOn.filter { $0 >= visit.today && !days.areMealsOff(on: $0) }
        guard !cancelled.isEmpty else { return nil }
        if cancelled.contains(where: { mayBeClosed($0, on: visit.today) }) {
            return visit.tr("The meals are ordered again where ordering is still open; the meals page has the deadline.")
        }
        guard let closed = cancelled.last(where: { isClosed($0, at: visit.now) }) else { return visit.tr("The meals are ordered again.") }
        return visit.tr("Up to %@ the meals stay cancelled: ordering has closed.", visit.format.date(closed))
    }

    /// Returns a sentence with the next deadline by which a note cancels meals; nil if none is known.
    func hint(_ visit: Visit) -> String? {
        let expected: [MealCutOff] = cutOffs.filter { days.learningDay($0.day)?.isExpectedAtSchool != false }
        return expected.first { visit.now < $0.until || !days.isInFirstShift(on: $0.day) }.map { next in
            guard days.isInFirstShift(on: next.day) else {
                return visit.tr("A note for whole days cancels ordered meals while ordering is open; the meals page has the deadline.")
            }
            let moment = "\(visit.format.date(visit.zone.day(of: next.until))), \(visit.format.time(next.until))"
            return visit.tr(
                "A note for whole days cancels ordered meals; for those of %@ send it by %@.", visit.format.date(next.day), moment)
        }
    }

    private func isClosed(_ day: Day, at moment: Date) -> Bool {
        days.isInFirstShift(on: day) && cutOffs.contains { $0.day == day && $0.until <= moment }
    }

    /// Whether a day's deadline is that of another shift, which only Canteen knows, and near enough to have passed.
    private func mayBeClosed(_ day: Day, on today: Day) -> Bool {
        !days.isInFirstShift(on: day) && day <= today + Self.longestLead && cutOffs.contains { $0.day == day }
    }
}
