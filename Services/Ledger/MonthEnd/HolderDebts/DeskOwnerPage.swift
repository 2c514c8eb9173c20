import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Whose the cash at a school's desk is, with the form that says so from a day on.
struct DeskOwnerPage: Page {
    struct Fields: Inputs {
        let owner: Input<DeskOwner.Kind> = .choice("owner", .tr("Whose the cash is"), of: DeskOwner.Kind.allCases)
        let startsOn: Input<Day> = Input.day("starts", .tr("From which day")).within(days: -1830...366)
    }

    static let inputs: Fields = Fields()
    static let template: String = "holder/desk"
    let title: String
    let section: String = "settlement"
    let schoolName: String
    let saved: String?
    /// A line for each entry, the newest first.
    let entries: [String]
    let fields: [Field]
    let action: String
    let holdersPath: String

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let (name, owners) = try await database.read { tx in
            try (Directory.school(school, in: tx)?.name ?? "", DeskOwner.all(of: school, in: tx))
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let kinds: [(value: DeskOwner.Kind, title: String)] = DeskOwner.Kind.allCases.map { ($0, Self.words($0, visit)) }
        let present: DeskOwner.Kind = owners.last { $0.startsOn <= visit.today }?.kind ?? .holder
        title = visit.tr("Whose the cash at the desk is")
        schoolName = name
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        entries = owners.reversed().map { "\(Self.words($0.kind, visit)) · \(visit.tr("from %@", $0.startsOn.dotted))" }
        fields = [form.field(Self.inputs.owner, present, among: kinds), form.field(Self.inputs.startsOn, visit.today)]
        action = Routes.address("/ledger/schools/{school}/holders/desk", school)
        holdersPath = Routes.address("/ledger/schools/{school}/holders", school)
    }

    private static func words(_ kind: DeskOwner.Kind, _ visit: Visit) -> String {
        kind == .school ? visit.tr("School") : visit.tr("The receiver of the parents' money")
    }
}
