import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The forms that restrict or end a parent's rights to a pupil, or the entries that have done so.
struct ParentRightsPage: Page {
    static let template: String = "entry/rights"

    /// The entry that stands.
    struct Entry: Encodable, Sendable {
        let sentence: String
        let paper: String
        /// The dialog that cancels the entry; the parent concerned has none.
        let cancellation: Confirmation?
    }

    let title: String
    let section: String = "people"
    let child: String
    let parent: String
    let parentsAddress: String
    let action: String
    let entry: Entry?
    /// The form's fields, of which there are none while an entry stands.
    let fields: [Field]
    /// Whether that form was refused, and so is unfolded.
    let isOpen: Bool
    /// Why a second entry was refused.
    let refusal: String?
    /// Nil once the rights have ended.
    let restriction: RestrictionForm?

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let childID: UUID = try visit.uuid("person")
        let parentID: UUID = try visit.uuid("parent")
        let (pupil, adult, ending, back) = try await database.read { tx -> (PersonName, PersonName, RightsEnding?, String) in
            guard let pupil = try Directory.child(childID, in: tx)?.name,
                let adult = try EndParentRights.name(ofParent: parentID, of: childID, in: tx)
            else { throw Problem.notFound }
            let back: String = try ParentRightsRoutes.parentsAddress(of: childID, in: tx)
            return (pupil, adult, try RightsEnding.standing(of: parentID, about: childID, in: tx), back)
        }
        title = visit.tr("A parent's rights")
        child = pupil.full
        parent = adult.full
        parentsAddress = back
        action = Routes.address("/identity/people/{person}/parents/{parent}/rights", childID, parentID)
        entry = ending.map { Self.entry($0, of: adult, visit) }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let isRestricting: Bool = visit.path.hasSuffix("/restriction")
        fields = ending == nil ? Self.fields(form.ifSent(!isRestricting)) : []
        isOpen = form.typed != nil && !isRestricting
        refusal = ending == nil || isRestricting ? nil : errors[ParentRightsRoutes.inputs.from]
        let standing: RestrictionEntry? = try await database.read {
            try RestrictionEntry.standing(of: parentID, about: childID, since: visit.today, in: $0)
        }
        let hasRights: Bool = ending.map { visit.today < $0.from } ?? true
        restriction = hasRights ? RestrictionForm(standing, of: parentID, called: adult, about: childID, form.ifSent(isRestricting)) : nil
    }

    private static func entry(_ ending: RightsEnding, of adult: PersonName, _ visit: Visit) -> Entry {
        let cancellation: Confirmation = Confirmation(
            id: "restore", button: visit.tr("Cancel the entry"), heading: adult.full,
            sentence: visit.tr("What this entry has ended holds again, except requests for a payout or an erasure."),
            action: Routes.address(
                "/identity/people/{person}/parents/{parent}/rights/restoration", ending.childID, ending.guardianID),
            decision: visit.tr("Give the rights back"))
        let day: String = visit.fullDate(ending.from)
        return Entry(
            sentence: ending.from <= visit.today
                ? visit.tr("The rights have been ended since %@.", day) : visit.tr("The rights end from %@.", day),
            paper: visit.tr(
                "%@ № %@ of %@", visit.tr(ending.paperKind.title), ending.paperNumber, visit.fullDate(ending.paperDay)),
            cancellation: visit.viewer.personID == ending.guardianID ? nil : cancellation)
    }

    private static func fields(_ form: FormRenderer) -> [Field] {
        let inputs: ParentRightsInputs = ParentRightsRoutes.inputs
        let kinds: [(value: RightsEnding.PaperKind, title: String)] = RightsEnding.PaperKind.allCases.map {
            ($0, form.visit.tr($0.title))
        }
        return [
            form.field(inputs.from, form.visit.today), form.field(inputs.kind, .court, among: kinds),
            form.field(inputs.number), form.field(inputs.day),
        ]
    }
}
