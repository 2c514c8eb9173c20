import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// The buttons with which a family orders or cancels its child's meal until ordering closes.
struct OrderButton: Encodable, Sendable, Equatable {
    let action: String
    let day: String
    let meal: String
    /// The value submitted: `yes` to order, `no` to cancel.
    let wanted: String
    /// The labels of the two buttons: for this day, and for every day from it on.
    let title: String
    let standing: String
    /// Whether only the first button is offered, as on a day on which the child may stay at home.
    let isForOneDay: Bool

    init?(_ place: Place, _ day: Day, _ rules: OrderRules?, _ zone: SchoolZone, _ visit: Visit) {
        guard rules?.ofShift(place.shift).isOpen(day, at: visit.now, in: zone) == true, place.bill == nil,
            place.absence?.isInTime == nil, !place.isKeptHome
        else { return nil }
        action = Routes.address("/canteen/children/{child}/orders", place.child.id)
        self.day = day.iso
        meal = place.meal.rawValue
        let isOrder = !place.order.isWanted || !place.isAtSchool
        wanted = isOrder ? "yes" : "no"
        title = isOrder ? place.mayStayHome ? visit.tr("Comes to school: order") : visit.tr("Order") : visit.tr("Cancel this day")
        standing = isOrder ? visit.tr("Every day") : visit.tr("Stop ordering")
        isForOneDay = place.mayStayHome
    }
}

/// The confirmation of a family's last order or cancellation, shown in the meal's row with an undo button.
struct OrderDone: Encodable, Sendable, Equatable {
    struct Undo: Encodable, Sendable, Equatable {
        let action: String
        let day: String
        let meal: String
        /// The family's previous choices, for the day and from the day on: `yes`, `no`, or empty for none.
        let wasOfDay: String
        let wasFromDay: String
    }

    enum Change: String, Sendable, CaseIterable {
        case ordered, cancelled, orderedForGood, cancelledForGood, undone

        init(isWanted: Bool, isStanding: Bool) {
            self = isStanding ? (isWanted ? .orderedForGood : .cancelledForGood) : (isWanted ? .ordered : .cancelled)
        }
    }

    /// The query parameters with which the order form's redirect describes the change.
    struct Query: Inputs {
        let change = Input.choice("done", of: Change.allCases)
        let child = Input.identifier("of")
        let meal = CanteenInputs.meal
        /// Set when the submission changed nothing, so that there is nothing to undo.
        let isRepeated = Input.tick("repeated", value: "1")
        let was = FamilyOrderForm.Before()
    }

    static let query = Query()
    let words: String
    let undo: Undo?

    /// Nil unless the query describes a change of this child's meal that is still in effect.
    init?(_ place: Place, _ day: Day, _ button: OrderButton?, _ visit: Visit) {
        let query = Self.query
        guard button != nil, let change = visit.query(query.change), visit.query(query.child) == place.child.id,
            visit.query(query.meal) == place.meal,
            change == .undone || place.order.family == [.ordered, .orderedForGood].contains(change)
        else { return nil }
        let date = visit.format.date(day)
        words =
            switch change {
            case .ordered: visit.tr("Ordered for %@.", date)
            case .cancelled: visit.tr("Cancelled for %@.", date)
            case .orderedForGood: visit.tr("Ordered for every day from %@ on.", date)
            case .cancelledForGood: visit.tr("Cancelled for every day from %@ on.", date)
            case .undone: visit.tr("The change is undone.")
            }
        func before(_ input: Input<Bool?>) -> String { input.text(of: visit.query(input), for: visit) }
        undo =
            change == .undone || visit.isAsked(query.isRepeated)
            ? nil
            : Undo(
                action: Routes.address("/canteen/children/{child}/orders/undoing", place.child.id), day: day.iso,
                meal: place.meal.rawValue, wasOfDay: before(query.was.ofDay), wasFromDay: before(query.was.fromDay))
    }

    /// The id of a meal's row on the page.
    static func row(of child: UUID, _ meal: MealKind) -> String { "\(meal.rawValue)-\(child.text)" }
}

/// The forms with which a parent or the pupil orders or cancels a meal, or undoes the last such change.
struct FamilyOrderForm {
    struct Fields: Inputs {
        let day = CanteenInputs.day
        let meal = CanteenInputs.meal
        let isWanted = FamilyOrderForm.word("wanted")
        let isStanding = CanteenInputs.isStanding
    }

    /// The family's choices before the change that is undone; absent where it had made none.
    struct Before: Inputs {
        let ofDay = FamilyOrderForm.word("was-of-day").optional
        let fromDay = FamilyOrderForm.word("was-from-day").optional
    }

    static let inputs = Fields()
    static let undoInputs = inputs.day.and(inputs.meal).and(Before())
    let database: Database
    let outbox: Outbox

    private static func word(_ name: String) -> Input<Bool> { Input.choice(name, among: [("yes", true, nil), ("no", false, nil)]) }

    func order(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        guard let (day, meal, isWanted) = try? reader.read(inputs.day, inputs.meal, inputs.isWanted) else { throw Problem.badRequest }
        let isStanding = reader[inputs.isStanding] ?? false
        let before = try await changing(meal, on: day, visit) { child, tx in
            let before = try FamilyWords.of(child, meal, on: day, in: tx)
            try OrderMeals(
                school: child.schoolID, day: day, isStanding: isStanding, side: .family,
                choices: [.init(child: child.id, meal: meal, isWanted: isWanted)], by: visit.viewer.personID
            ).run(in: tx, at: visit.now)
            return before
        }
        let after = isStanding ? FamilyWords(fromDay: isWanted) : FamilyWords(ofDay: isWanted, fromDay: before.fromDay)
        return try back(to: meal, on: day, .init(isWanted: isWanted, isStanding: isStanding), was: before == after ? nil : before, visit)
    }

    /// Restores the family's previous choices for a meal; sending the form twice has the same result.
    func undo(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let was = Before()
        guard let (day, meal, ofDay, fromDay) = try? reader.read(inputs.day, inputs.meal, was.ofDay, was.fromDay) else {
            throw Problem.badRequest
        }
        try await changing(meal, on: day, visit) { child, tx in
            try FamilyWords(ofDay: ofDay, fromDay: fromDay).restore(child, meal, on: day, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return try back(to: meal, on: day, .undone, was: FamilyWords(), visit)
    }

    /// Makes a change, and publishes for the parents what comes of it.
    private func changing<Result: Sendable>(
        _ meal: MealKind, on day: Day, _ visit: Visit,
        _ change: @escaping @Sendable (ChildRecord, borrowing Transaction) throws -> Result
    ) async throws -> Result {
        let child = try visit.uuid("child")
        let result = try await database.transaction { tx in
            guard let present = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let record: ChildRecord = try DiningPlace.placing(present, on: day, in: tx)
            guard !record.hasLeft else { throw Problem.notFound }
            guard try !Eater.of(record, on: day, in: tx).isAway else {
                throw Problem(.conflict, "By this day the child will have left the school. Nothing is ordered.")
            }
            let giver: UUID = visit.viewer.personID
            guard try Directory.rights(ofGivers: [giver], in: tx).hold(of: giver, about: child, on: day) else {
                throw Problem(.conflict, "Your access ends before this day.")
            }
            do {
                let before = try MealWanted(meal, by: record, on: day, in: tx)
                let result: Result = try change(record, tx)
                let after = try MealWanted(meal, by: record, on: day, in: tx)
                if giver == child {
                    try outbox.publish(after.changes(since: before, at: visit.now), in: tx)
                } else {
                    try outbox.publish(after.changes(since: before, by: giver, at: visit.now), in: tx)
                }
                return result
            } catch OrderMeals.Refused.closed {
                throw Problem(.conflict, "It is too late to change this day: cooking has started.")
            }
        }
        await CanteenNews.ordersChanged.tell(database)
        return result
    }

    /// Redirects to the changed meal's row on the family's page.
    ///
    /// - Parameter was: the previous choices; nil if nothing has changed.
    private func back(to meal: MealKind, on day: Day, _ change: OrderDone.Change, was: FamilyWords?, _ visit: Visit) throws -> Answer {
        let child = try visit.uuid("child")
        func word(_ isWanted: Bool?) -> String? { isWanted.map { $0 ? "yes" : "no" } }
        return .seeOther(
            Routes.address(
                "/canteen/meals",
                query: [
                    "day": day, "done": change.rawValue, "of": child, "meal": meal.rawValue, "repeated": was == nil ? 1 : nil,
                    "was-of-day": word(was?.ofDay), "was-from-day": word(was?.fromDay),
                ], fragment: OrderDone.row(of: child, meal)))
    }
}
