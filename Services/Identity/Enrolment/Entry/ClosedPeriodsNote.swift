import Foundation
import Kernel
import Web

/// The place in a form where Journal says what a movement on the typed day changes in closed periods.
struct ClosedPeriodsNote: Encodable, Sendable {
    /// The address of Journal's fragment, to which the script adds the day.
    let fragment: String
    /// The name of the form's field with the day.
    let field: String
    /// The first day of the school's present month. Ledger can have closed only earlier months.
    let thisMonth: String

    /// - Parameter former: the day that the movement has now, where the form corrects it.
    init(at school: UUID, watching field: String, today: Day, insteadOf former: Day? = nil) {
        fragment = Routes.address("/journal/schools/{school}/closed-periods/part", school, query: ["former": former])
        self.field = field
        thisMonth = String(today.iso.prefix(7)) + "-01"
    }
}
