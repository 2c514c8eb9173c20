import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// What a family can do about a meal of its child, until the kitchen cooks.
struct OrderButton: Encodable, Sendable, Equatable {
    let action: String
    let day: String
    let meal: String
    /// `yes` or `no`.
    let wanted: String
    /// The labels of the two buttons: for this day, and for every day from it on.
    let title: String
    let standing: String

    init?(_ place: Place, _ day: Day, _ rules: OrderRules?, _ zone: SchoolZone, _ visit: Visit) {
        guard rules?.isOpen(day, at: visit.now, in: zone) == true, place.bill == nil, place.absence?.isInTime == nil else { return nil }
        action = Routes.address("/canteen/children/{child}/orders", place.child.id)
        self.day = day.iso
        meal = place.meal.rawValue
        let isOrder = !place.order.isWanted
        wanted = isOrder ? "yes" : "no"
        title = isOrder ? visit.tr("Order") : visit.tr("Cancel this day")
        standing = isOrder ? visit.tr("Every day") : visit.tr("Cancel for good")
    }
}

/// A parent or the pupil himself orders, or cancels what the class has ordered.
struct FamilyOrderForm {
    struct Fields: Inputs {
        let day = CanteenInputs.day
        let meal = CanteenInputs.meal
        let isWanted = Input.choice("wanted", among: [("yes", true, nil), ("no", false, nil)])
        let isStanding = CanteenInputs.isStanding
    }

    static let inputs = Fields()
    let database: Database

    func order(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let (reader, inputs) = (try await visit.formReader(), Self.inputs)
        guard let (day, meal, isWanted) = try? reader.read(inputs.day, inputs.meal, inputs.isWanted) else { throw Problem.badRequest }
        let closed = Problem(.conflict, "It is too late to change this day: the kitchen cooks already.")
        try await database.transaction { tx in
            guard let record = try Directory.child(child, in: tx), !record.hasLeft else { throw Problem.notFound }
            do {
                try OrderMeals(
                    school: record.schoolID, day: day, isStanding: reader[inputs.isStanding] ?? false, side: .family,
                    choices: [.init(child: child, meal: meal, isWanted: isWanted)], by: visit.viewer.personID
                ).run(in: tx, at: visit.now)
            } catch OrderMeals.Refused.closed {
                throw closed
            }
        }
        await CanteenService.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/meals", query: ["day": day]))
    }
}
