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

/// The fields of the form that replaces a caterer.
struct CatererChangeInputs: Inputs {
    let first: Input<Day> = Input.day("first", .tr("Change the caterer from"), hint: .tr("The first day on which the new caterer feeds."))
        .within(days: -1830...366)
    let former: Input<UUID> = Input.identifier("former", .tr("Former caterer")).ifEmpty(.tr("Choose the caterer."))
    let successor: Input<UUID> = Input.identifier("caterer", .tr("New caterer")).ifEmpty(.tr("Choose the caterer."))
    /// Without it the form only answers with its preview.
    let isConfirmed: Input<Bool> = .tick("confirmed")
    /// Whether the preview has asked about roles, so that no ticked role means that all of them stay.
    let areRolesAsked: Input<Bool> = .tick("roles-asked")
    let roles: Input<[UUID]> = Input.identifier("role").many
}
