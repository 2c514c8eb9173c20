import Directory
import Foundation
import Kernel

/// The tutor's ticks on the list of who ate, from which both the sum on the button and the charges are computed.
struct MealTicks: Sendable {
    /// The one checkbox that can charge a child; its raw value is the form's field.
    enum Box: String, Sendable {
        /// Nothing has been charged yet.
        case eaten
        /// The child's charge was refused or undone.
        case again
        /// A till has already sold the child this meal.
        case second
    }

    var eaten: Set<UUID> = []
    var again: Set<UUID> = []
    var second: Set<UUID> = []

    /// Whether the child is ticked in the box that applies now; a tick in another box comes from an outdated page.
    func isTicked(_ place: Place) -> Bool {
        switch place.box {
        case .eaten: eaten.contains(place.child.id)
        case .again: again.contains(place.child.id)
        case .second: second.contains(place.child.id)
        case nil: false
        }
    }

    /// Returns the places to charge: the ticked ones and those charged by the school's rule, except at a price of zero.
    func charged(among places: [Place], _ rules: OrderRules) -> [Place] {
        places.filter { $0.price > .zero && (isTicked($0) || $0.isChargedUnticked(rules)) }
    }
}

extension Place {
    /// The checkbox that can charge the child; nil once the class's charge is paid or pending.
    var box: MealTicks.Box? {
        switch bill?.state {
        case .pending, .completed: nil
        case .refused, .undone: atTill == nil ? .again : .second
        case nil: atTill == nil ? .eaten : .second
        }
    }

    /// The amount to charge now: the meal's price, or the original price when a refused charge is retried.
    var price: Money { bill.flatMap { $0.state == .refused ? $0.amount : nil } ?? served.meal.price }

    /// Whether the school's rule charges this ordered meal even if uneaten; never for a meal that a category covers.
    ///
    /// Nor does it charge a child whom the school has sent home, however late the kitchen learned of it.
    func isChargedUnticked(_ rules: OrderRules) -> Bool { rules.isUneatenPaid && isOrdered && isAtSchool && box == .eaten && !isCovered }
}
