import Foundation
import Web

/// The fields in which a family lets an adult in. `TypedTerms` and `InviteAdult` check them.
enum FamilyInputs {
    static let children = Input.identifier("child").many
    static let topics = Input.raw("topic").many
    static let lastDay = Input.raw("until")
    static let label = Input.raw("label")
    static let outcome = Input.line("done", maximumLength: 20)

    /// What ``terms(in:)`` reads.
    static var ofTerms: any Inputs { topics.and(lastDay.conditional) }
    static var ofInvitation: any Inputs { children.and(ofTerms, label.conditional) }

    /// Returns the topics and the last day of a form, unchecked.
    static func terms(in form: FormReader) -> TypedTerms {
        TypedTerms(topics: Array(Set(form[topics] ?? [])), until: form[lastDay] ?? "")
    }
}
