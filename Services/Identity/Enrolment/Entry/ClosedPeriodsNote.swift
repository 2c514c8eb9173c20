import Foundation
import Kernel
import Web

/// The place in a form where Journal says what a movement on the typed day changes in closed periods,
/// and Ledger how many charges for meals it touches.
struct ClosedPeriodsNote: Encodable, Sendable {
    /// The address of Journal's fragment, to which the script adds the day.
    let fragment: String
    /// The name of the form's field with the day.
    let field: String
    /// The first day of the school's present month. Ledger can have closed only earlier months.
    let thisMonth: String
    /// The address of Ledger's fragment, to which the script adds the day and the ticked pupils.
    let charges: String

    /// - Parameters:
    ///   - former: the day that the movement has now, where the form corrects it.
    ///   - pupil: whom the form is about, where it has no ticks for pupils.
    init(at school: UUID, watching field: String, today: Day, insteadOf former: Day? = nil, of pupil: UUID? = nil) {
        charges = Routes.address("/ledger/schools/{school}/touched-charges/order", school, query: ["former": former, "pupil": pupil])
        fragment = Routes.address("/journal/schools/{school}/closed-periods/part", school, query: ["former": former])
        self.field = field
        thisMonth = String(today.iso.prefix(7)) + "-01"
    }
}
