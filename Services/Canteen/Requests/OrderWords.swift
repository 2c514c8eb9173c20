import Directory
import Kernel
import Web

extension Place {
    /// What the family reads about a meal of its child: whether it is ordered, and what a note of absence did to it (BY-06).
    func state(_ day: Day, _ rules: OrderRules?, hidesAbsence: Bool = false, _ visit: Visit) -> String? {
        // Money is no business of the child's own (AC-06).
        if visit.viewer.isPupil {
            if bill != nil { return visit.tr("Eaten with the class.") }
            return isExpected && day >= visit.today ? visit.tr("Ordered.") : nil
        }
        switch bill?.state {
        case .completed: return visit.tr("Eaten with the class and paid.")
        case .pending: return visit.tr("Eaten with the class; it is being charged.")
        case .refused: return visit.tr("Eaten with the class and not paid: there was not enough money.")
        case .undone, nil: break
        }
        let isCancelled = hidesAbsence && absence?.isInTime == true
        guard order.isWanted, !isCancelled else { return day < visit.today ? nil : visit.tr("Not ordered.") }
        switch hidesAbsence ? nil : absence?.isInTime {
        case true? where absence?.isTakenBack == true:
            return visit.tr("Not ordered: the note of absence was taken back after ordering had closed.")
        case true?:
            return visit.tr("Cancelled, because the child does not come: %@ stay on the account.", visit.format.money(served.meal.price))
        case false?:
            let late = visit.tr("The child does not come, but you told so when the kitchen cooked already.")
            return late + " "
                + (rules?.isUneatenPaid == true ? visit.tr("The meal must be paid.") : visit.tr("Who does not eat pays nothing."))
        case nil:
            return day < visit.today ? nil : order.family == true ? visit.tr("Ordered by the family.") : visit.tr("Ordered with the class.")
        }
    }
}
