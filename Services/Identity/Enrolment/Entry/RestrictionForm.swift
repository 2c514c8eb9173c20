import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The part of a parent's page on which the office forbids him to take the child from school, or lifts that restriction.
struct RestrictionForm: Encodable, Sendable {
    struct Fields: Inputs {
        let from: Input<Day> = Input<Day>.day("from", .tr("First day of the restriction")).within(days: -5000...366)
        let until: Input<Day?> = Input<Day>.day("until", .tr("Last day, if the document names one")).within(days: 0...7000).optional
        let kind: Input<RightsEnding.PaperKind> = ParentRightsRoutes.inputs.kind
        let number: Input<String> = ParentRightsRoutes.inputs.number
        let day: Input<Day> = ParentRightsRoutes.inputs.day
    }

    static let inputs: Fields = Fields()

    let action: String
    /// The entry that stands; the form then has no fields.
    let entry: ParentRightsPage.Entry?
    let fields: [Field]
    let isOpen: Bool
    /// Why a form was refused although an entry stands.
    let refusal: String?

    init(_ standing: RestrictionEntry?, of parent: UUID, called name: PersonName, about child: UUID, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let inputs: Fields = Self.inputs
        action = Routes.address("/identity/people/{person}/parents/{parent}/restriction", child, parent)
        isOpen = form.typed != nil
        refusal = standing == nil ? nil : form.errors[inputs.from]
        let kinds: [(value: RightsEnding.PaperKind, title: String)] = RightsEnding.PaperKind.allCases.map { ($0, visit.tr($0.title)) }
        let all: [Field] = [
            form.field(inputs.from, visit.today, id: "restricted-from"), form.field(inputs.until, id: "restricted-until"),
            form.field(inputs.kind, .court, among: kinds, id: "restricted-document"), form.field(inputs.number, id: "restricted-number"),
            form.field(inputs.day, id: "restricted-dated"),
        ]
        fields = standing == nil ? all : []
        let lifting: Confirmation = Confirmation(
            id: "lift", button: visit.tr("Lift the restriction"), heading: name.full,
            sentence: visit.tr("From today this parent may take the child again, and his or her permissions hold again."),
            action: Routes.address("/identity/people/{person}/parents/{parent}/restriction/lifting", child, parent),
            decision: visit.tr("Lift the restriction"))
        entry = standing.map { held in
            let from: String = visit.fullDate(held.from)
            return ParentRightsPage.Entry(
                sentence: held.until.map { visit.tr("May not take the child from school from %@ to %@.", from, visit.fullDate($0)) }
                    ?? visit.tr("May not take the child from school from %@.", from),
                paper: visit.tr("%@ № %@ of %@", visit.tr(held.paperKind.title), held.paper.number, visit.fullDate(held.paper.day)),
                cancellation: visit.viewer.personID == parent ? nil : lifting)
        }
    }

    /// Reads the entry that a sent form describes.
    static func entry(sentBy visit: Visit) async throws -> RestrictionEntry {
        let (from, until, kind, number, day) = try await visit.formReader().read(
            inputs.from, inputs.until, inputs.kind, inputs.number, inputs.day)
        guard from <= until ?? from else { throw FieldErrors(inputs.until, visit.tr("The last day cannot precede the first.")) }
        return RestrictionEntry(
            childID: try visit.uuid("person"), parentID: try visit.uuid("parent"), from: from, until: until, paperKind: kind,
            paper: SignedPaper(number: number, day: day))
    }
}
