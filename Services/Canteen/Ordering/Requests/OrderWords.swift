import Directory
import Foundation
import Kernel
import Web

extension Places {
    /// Returns how many portions of a meal are ordered; every page that counts eaters uses this figure.
    func portions(of meal: MealKind) -> Int { of(meal).count(where: \.isOrdered) }

    /// Returns a note counting the ordered children whose absence was reported too late; nil if there are none.
    func absentWords(of meal: MealKind, _ visit: Visit) -> String? {
        let absent = of(meal).count { $0.isOrdered && !$0.isExpected }
        return absent == 0 ? nil : visit.tr("absent among them: %@, reported when the kitchen cooked already", absent)
    }
}

extension Place {
    /// Returns the note for the class's teacher that an order has ended with its free meal; nil if none has.
    func lapse(_ visit: Visit) -> Tag? {
        order.awaitsNewOrder ? .wait(visit.tr("%@ is no longer free", visit.tr(meal.title))) : nil
    }

    /// Returns a sentence on how the budget and the family share the price; nil if the budget pays nothing.
    func shares(_ visit: Visit) -> String? {
        guard let bill, bill.isPaid else {
            return awaitsBudget && !isReturned ? visit.tr("A free meal: the budget pays for it up to the day's rate.") : nil
        }
        guard bill.fromBudget > .zero else { return nil }
        return visit.tr(
            "Price %@: the budget pays %@, the family %@", visit.format.money(bill.amount), visit.format.money(bill.fromBudget),
            visit.format.money(bill.amount - bill.fromBudget - bill.fromSubsidies))
    }

    /// Returns the meal's status for the family: ordered, charged, or affected by an absence note (BY-06).
    ///
    /// - Parameter share: what the meal costs the family.
    func state(_ day: Day, _ rules: OrderRules?, share: Money, hidesAbsence: Bool = false, _ visit: Visit) -> String? {
        if isReturned {
            if atTill != nil { return visit.tr("Bought at the till.") }
            if visit.viewer.isPupil { return nil }
            return bill?.isTakenBack == true ? visit.tr("The charge was taken back.") : visit.tr("The meal was refunded.")
        }
        // Money is no business of the child's own (AC-06).
        if visit.viewer.isPupil {
            if box == nil || isUnpaid { return visit.tr("Eaten with the class.") }
            if atTill != nil { return visit.tr("Bought at the till.") }
            if let words = homeState(visit) { return words }
            return isExpected && day >= visit.today ? visit.tr("Ordered.") : nil
        }
        if box == .second { return visit.tr("Bought at the till.") }
        switch bill?.state {
        case .completed: return visit.tr("Eaten with the class and paid.")
        case .pending: return visit.tr("Eaten with the class; it is being charged.")
        case .refused: return visit.tr("Eaten with the class and not paid: there was not enough money.")
        case .undone, nil: break
        }
        if let words = homeState(visit) { return words }
        if order.awaitsNewOrder, day >= visit.today {
            return visit.tr("Not ordered: the meal is no longer free, and its order has ended. You can order it anew.")
        }
        let isCancelled = hidesAbsence && absence?.isInTime == true
        guard order.isWanted, !isCancelled else { return day < visit.today ? nil : visit.tr("Not ordered.") }
        switch hidesAbsence ? nil : absence?.isInTime {
        case true? where absence?.isTrip == true:
            return absence?.isTakenBack == true
                ? visit.tr("Not ordered: the plans for the trip changed after ordering had closed.")
                : visit.tr("Cancelled for the trip.")
        case true? where absence?.isTakenBack == true:
            return visit.tr("Not ordered: the note of absence was taken back after ordering had closed.")
        case true?:
            guard share > .zero else { return visit.tr("Cancelled by the absence note.") }
            return visit.tr("Cancelled by the absence note: %@ is not charged.", visit.format.money(share))
        case false?:
            let late: String =
                absence?.isTrip == true
                ? visit.tr("The kitchen heard of the trip after cooking began.")
                : visit.tr("The absence was reported after cooking had started.")
            let isPaid = rules?.isUneatenPaid == true && !isCovered && share > .zero
            return late + " " + (isPaid ? visit.tr("The meal must be paid.") : visit.tr("Uneaten meals are not charged."))
        case nil:
            guard day >= visit.today else { return nil }
            guard order.family == true else { return visit.tr("Ordered with the class.") }
            if order.giver == visit.viewer.personID { return visit.tr("Ordered by you.") }
            return order.giver == child.id ? visit.tr("Ordered by the child.") : visit.tr("Ordered by another adult of the family.")
        }
    }
}
