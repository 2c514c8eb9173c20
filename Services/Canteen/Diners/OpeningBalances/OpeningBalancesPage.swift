import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// A school's lists of opening balances, with the form that sends the draft to the accountant.
struct OpeningBalancesPage: Page {
    struct List: Encodable, Sendable, Equatable {
        let id: UUID
        let heading: String
        let summary: String
        let state: String
        /// A line for each row that matches no pupil.
        let setAside: [String]
    }

    static let template: String = "opening/index"
    let title: String
    let section: String = "categories"
    let schoolName: String
    let upload: String
    let alarm: String?
    let draft: List?
    /// The URL of the draft's form; nil unless the reader has loaded it.
    let action: String?
    let fields: [Field]
    let isSetAside: Bool
    /// Whether the draft changes nothing, and whether the reader has chosen to send it all the same.
    let isRepeat: Bool
    let isRepeatMeant: Bool
    /// The newest first.
    let sent: [List]

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let (name, lists) = try await database.read { tx in
            try (Directory.school(school, in: tx)?.name ?? "", OpeningList.all(of: school, in: tx))
        }
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let inputs: SendOpeningList = SendOpeningList.inputs
        let unsent: OpeningList? = lists.first { $0.sentAt == nil }
        title = visit.tr("Opening balances")
        schoolName = name
        upload = ListDoor.openingBalances.address(of: school)
        alarm = form.errors[inputs.list]
        draft = unsent.map { Self.shown($0, visit) }
        action = unsent?.loadedBy == visit.viewer.personID ? Routes.address("/canteen/schools/{school}/opening-balances", school) : nil
        fields = [form.field(inputs.day), form.field(inputs.total)]
        isSetAside = form.errors[inputs.list] == nil && form.reader?[inputs.setsAside] == true
        isRepeat = unsent.map(SentBalances(lists).isRepeated) ?? false
        isRepeatMeant = form.errors[inputs.list] == nil && form.reader?[inputs.repeats] == true
        sent = lists.filter { $0.sentAt != nil }.map { Self.shown($0, visit) }
    }

    private static func shown(_ list: OpeningList, _ visit: Visit) -> List {
        let aside: [OpeningList.Row] = list.setAside
        let state: String =
            switch list.isConfirmed {
            case nil: list.sentAt == nil ? visit.tr("not sent yet") : visit.tr("waits for the accountant")
            case true?: visit.tr("confirmed by the accountant")
            case false?: visit.tr("declined by the accountant")
            }
        return List(
            id: list.id,
            heading: list.day.map { visit.tr("Act of %@: %@", visit.format.date($0), visit.format.money(list.total)) }
                ?? visit.tr("Loaded list"),
            summary: visit.tr("Pupils: %@. Rows that match nobody: %@.", list.rows.count - aside.count, aside.count), state: state,
            setAside: aside.map { row in
                let name: String = row.name.isEmpty ? visit.tr("no name is kept") : row.name
                return [name, row.className, row.formerNumber ?? "", visit.format.money(row.amount)].filter { !$0.isEmpty }
                    .joined(separator: " · ")
            })
    }
}
