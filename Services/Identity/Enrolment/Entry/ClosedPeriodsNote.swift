import Foundation
import Kernel
import Web

/// The place in a form where Journal says what a movement on the typed day changes in closed periods.
struct ClosedPeriodsNote: Encodable, Sendable {
    /// The address of Journal's fragment, to which the script adds the day.
    let fragment: String
    /// The name of the form's field with the day.
    let field: String

    /// - Parameter former: the day that the movement has now, where the form corrects it.
    init(at school: UUID, watching field: String, insteadOf former: Day? = nil) {
        fragment = Routes.address("/journal/schools/{school}/closed-periods/part", school, query: ["former": former])
        self.field = field
    }
}
