import Events
import Foundation
import Kernel
import Web

/// The rendered name, gender and number fields that all person forms share, filled with typed or stored values.
struct PersonFields: Encodable, Sendable {
    let surname: Field
    let given: Field
    let patronymic: Field
    let gender: Field
    let number: Field

    /// - Parameters:
    ///   - form: draws them.
    ///   - known: what is stored; nil for somebody new.
    ///   - numberHint: what a number is for, where it may be left out.
    init(_ form: FormRenderer, known: (card: PersonCard, gender: Gender)? = nil, numberHint: String) {
        let visit = form.visit
        let inputs = PersonInputs()
        let name = known?.card.name
        surname = form.field(
            inputs.surname, name?.surname, hint: known == nil ? visit.tr("The whole name may be pasted here: it is taken apart.") : nil,
            isFocused: known == nil && form.errors.messages.isEmpty)
        given = form.field(inputs.given, name?.given)
        patronymic = form.field(inputs.patronymic, name?.patronymic)
        gender = form.field(
            inputs.gender, known?.gender, among: [(value: .female, title: visit.tr("female")), (value: .male, title: visit.tr("male"))],
            blank: visit.tr("as the name says"))
        number = form.field(inputs.number, known?.card.rosterNumber, hint: numberHint)
    }
}

extension FormRenderer {
    /// Returns a renderer that shows the submitted values trimmed, since personal data are often pasted.
    static func trimming(for visit: Visit, errors: FieldErrors) async throws -> FormRenderer {
        let typed = try await FormRenderer(for: visit, errors: errors).typed
        return FormRenderer(for: visit, typed: typed.map { Form(values: $0.values.mapValues { $0.map(\.trimmed) }) }, errors: errors)
    }

    /// Returns the typed name if the form was rejected with the question about namesakes; otherwise nil.
    func name(askedAbout answer: Input<String>) -> PersonName? {
        guard errors[answer] != nil, let reader else { return nil }
        var ignored = FieldErrors()
        return PersonInputs().name(in: reader, noting: &ignored)
    }
}
