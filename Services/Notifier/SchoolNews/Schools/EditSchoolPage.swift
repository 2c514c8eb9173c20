import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Where a school decides what everybody may read about it.
struct EditSchoolPage: Page {
    struct Tick: Encodable, Sendable, Equatable {
        let id: String
        let value: String
        let title: String
        let isTicked: Bool
    }

    static let template = "schools/edit"

    let title: String
    let section = "announcements"
    let name: String
    let action: String
    /// The URL of the public page; nil while the page is closed.
    let shown: String?
    /// Whether the school has switched the informer off, which hides the page whatever is ticked here.
    let isSwitchedOff: Bool
    let isOpen: Bool
    let address: Field
    let about: Field
    let parts: [Tick]
    let wrongParts: String?
    let saved: String?

    static func path(of school: UUID) -> String { Routes.address("/notifier/schools/{school}/page", school) }
}

extension EditSchoolPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let id = try visit.uuid("school")
        let (school, kept) = try await database.read { tx in (try Directory.school(id, in: tx), try SchoolPage.of(id, in: tx)) }
        guard let school else { throw Problem.notFound }
        let form = try await FormRenderer(for: visit, errors: errors)
        let inputs = EditSchoolForm.inputs
        let page = kept ?? SchoolPage(schoolID: id)
        title = visit.tr("Public page of the school")
        name = school.name
        action = Self.path(of: id)
        shown = kept?.isOpen == true && school.hasInformer ? Routes.address("/notifier/schools/{school}", id) : nil
        isSwitchedOff = !school.hasInformer
        isOpen = form.reader?.has(inputs.isOpen) ?? page.isOpen
        address = form.field(inputs.address, page.address)
        about = form.field(inputs.about, page.about)
        let ticked = form.reader?[inputs.parts] ?? Array(page.shows)
        parts = SchoolPage.Part.allCases.map {
            Tick(id: "shows-\($0.rawValue)", value: $0.rawValue, title: Self.title(of: $0, visit), isTicked: ticked.contains($0))
        }
        wrongParts = errors[inputs.parts]
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }

    private static func title(of part: SchoolPage.Part, _ visit: Visit) -> String {
        switch part {
        case .contacts: visit.tr("Contacts by question, with names and telephones")
        case .bells: visit.tr("Bells")
        case .holidays: visit.tr("Holidays")
        case .menu: visit.tr("Today's menu, as soon as the kitchen has published it")
        }
    }
}
