import Foundation
import Kernel
import Web

/// The fields of the forms about a school's caterers.
struct AdmissionInputs: Sendable {
    let caterer: Input<UUID> = Input.identifier("caterer", .tr("Caterer")).ifEmpty(.tr("Choose the caterer."))
    let first: Input<Day> = Input.day("first", .tr("First day of the admission"))
    let last: Input<Day?> = Input.day("last", .tr("Last day of the admission"), hint: .tr("Leave it empty if no end is known.")).optional
    let roles: Input<[UUID]> = Input.identifier("role").many
}
