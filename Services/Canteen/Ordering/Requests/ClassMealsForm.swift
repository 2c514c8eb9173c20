import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The form that saves a class's meal order.
struct ClassMealsForm {
    /// The form's fields; a checkbox's value is `<child id>.<meal>`.
    struct Fields: Inputs {
        let day = CanteenInputs.day
        let isStanding = CanteenInputs.isStanding
        /// The checkboxes that are ticked.
        let eats = Input.line("eats", maximumLength: 100).many
        /// The checkboxes that were ticked when the page was rendered.
        let was = Input.line("was", maximumLength: 100).many
        /// All the checkboxes that the page showed.
        let seen = Input.line("seen", maximumLength: 100).many
        /// A meal that is ordered for everybody, in place of the ticks.
        let forEverybody = Input.choice("all", of: MealKind.allCases).optional
    }

    static let inputs = Fields()
    let database: Database
    /// Whether it is the form of a coming class, which takes no day before the change of year.
    var isComing = false

    /// Saves a class's order; for a single day only the ticks that this user changed, so a colleague's changes stay.
    func order(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        guard let day = reader[inputs.day] else { throw Problem.badRequest }
        let isStanding = reader[inputs.isStanding] ?? false
        let (ticked, tickedBefore, shown) = try reader.read(inputs.eats, inputs.was, inputs.seen)
        let eats = Set(ticked)
        let was = Set(tickedBefore)
        let seen = Set(shown)
        let everybody: MealKind? = reader[inputs.forEverybody]
        let closed = FieldErrors(["form": visit.tr("It is too late to change this day: cooking has started.")])
        try await database.transaction { tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let ahead: RequestAhead? = try RequestAhead(at: record.schoolID, for: visit, in: tx)
                .flatMap { day >= $0.firstDay ? $0 : nil }
            guard ahead?.opens(schoolClass) ?? !isComing else {
                throw FieldErrors(["form": visit.tr("On this day the class has other pupils than yours.")])
            }
            let roll: MealRoll = try MealRoll(of: [record], at: record.schoolID, on: day, in: tx)
            let places = try Places(of: roll, in: tx)
            let rules: OrderRules = try OrderRules.of(record.schoolID, in: tx).of(schoolClass, on: day, by: places.calendar.schoolDays)
            guard try rules.isOpen(day, at: visit.now, in: Directory.zone(of: record.schoolID, in: tx)) else { throw closed }
            let choices = places.all.compactMap { place -> OrderMeals.Choice? in
                // What the family has said is the family's.
                guard isStanding ? place.order.family == nil : place.isForClassToSay else { return nil }
                if let everybody {
                    return place.meal == everybody && !place.isOrdered
                        ? .init(child: place.child.id, meal: place.meal, isWanted: true) : nil
                }
                let value = "\(place.child.id.text).\(place.meal.rawValue)"
                guard seen.contains(value), isStanding || eats.contains(value) != was.contains(value) else { return nil }
                return .init(child: place.child.id, meal: place.meal, isWanted: eats.contains(value))
            }
            // A request for a pupil who is only expected depends on the change of year or the order that brings him.
            let ofYear = Set(choices.filter { ahead?.coming.classID(of: $0.child) == schoolClass })
            let ofOrders = Set(choices.filter { roll.coming.contains($0.child) }).subtracting(ofYear)
            let parts: [(choices: Set<OrderMeals.Choice>, prepared: (change: UUID?, schoolClass: UUID)?)] = [
                (ofYear, (ahead?.coming.changeID, schoolClass)), (ofOrders, (nil, schoolClass)),
                (Set(choices).subtracting(ofYear).subtracting(ofOrders), nil),
            ]
            do {
                for part in parts {
                    try OrderMeals(
                        school: record.schoolID, day: day, isStanding: isStanding, side: .schoolClass, choices: part.choices,
                        by: visit.viewer.personID, prepared: part.prepared
                    ).run(in: tx, at: visit.now)
                }
            } catch OrderMeals.Refused.closed {
                throw closed
            }
        }
        await CanteenNews.ordersChanged.tell(database)
        let query: KeyValuePairs<String, (any AddressValue)?> = ["day": day, "saved": isStanding ? "all" : "day"]
        return .seeOther(
            isComing
                ? Routes.address("/canteen/coming-classes/{class}/meals", schoolClass, query: query)
                : Routes.address("/canteen/classes/{class}/meals", schoolClass, query: query))
    }
}
