import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// A school's lists of opening balances, with the form that sends the draft to the accountant.
struct OpeningBalancesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let line: Int
        let text: String
        let isNamed: Bool
        /// Ledger's page for asking its payout; nil unless it has money to pay out.
        let payout: String?
    }

    struct List: Encodable, Sendable, Equatable {
        let id: UUID
        let heading: String
        let summary: String
        let state: String
        /// The rows that match no pupil, unless a later list has posted or repeated them.
        let setAside: [Row]
    }

    static let template: String = "opening/index"
    let title: String
    let section: String = "categories"
    let schoolName: String
    let upload: String
    let alarm: String?
    let saved: String?
    let draft: List?
    /// The URL of the draft's form; nil unless the reader has loaded it.
    let action: String?
    let blanking: String
    /// Whether an earlier list stands, so that the draft needs no act.
    let mayCorrect: Bool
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
        let known: SentBalances = SentBalances(lists)
        title = visit.tr("Opening balances")
        schoolName = name
        upload = ListDoor.openingBalances.address(of: school)
        alarm = form.errors[inputs.list]
        saved = visit.isAsked(.saved) ? visit.tr("The name is blanked.") : nil
        draft = unsent.map { Self.shown($0, known.setAside, visit) }
        action = unsent?.loadedBy == visit.viewer.personID ? Routes.address("/canteen/schools/{school}/opening-balances", school) : nil
        blanking = Routes.address("/canteen/schools/{school}/opening-balances/blanking", school)
        mayCorrect = lists.contains(where: \.stands)
        fields =
            mayCorrect
            ? [form.field(inputs.day.optional), form.field(inputs.total.optional)]
            : [form.field(inputs.day), form.field(inputs.total)]
        isSetAside = form.errors[inputs.list] == nil && form.reader?[inputs.setsAside] == true
        isRepeat = unsent.map(known.isRepeated) ?? false
        isRepeatMeant = form.errors[inputs.list] == nil && form.reader?[inputs.repeats] == true
        sent = lists.filter { $0.sentAt != nil }.map { Self.shown($0, known.setAside, visit) }
    }

    private static func shown(_ list: OpeningList, _ known: SetAsideRows, _ visit: Visit) -> List {
        let aside: [OpeningList.Row] = list.setAside
        let state: String =
            switch list.isConfirmed {
            case nil: list.sentAt == nil ? visit.tr("not sent yet") : visit.tr("waits for the accountant")
            case true?: list.isCorrection ? visit.tr("correction confirmed") : visit.tr("confirmed by the accountant")
            case false?: list.isCorrection ? visit.tr("correction declined") : visit.tr("declined by the accountant")
            }
        let act: String? = list.day.map { visit.tr("Act of %@: %@", visit.format.date($0), visit.format.money(list.total)) }
        let listed: [OpeningList.Row] = aside.filter { !list.stands || known.isCurrent($0) }
        return List(
            id: list.id,
            heading: list.isCorrection ? visit.tr("Correction: %@", visit.format.money(list.total)) : act ?? visit.tr("Loaded list"),
            summary: visit.tr("Pupils: %@. Rows that match nobody: %@.", list.rows.count - aside.count, aside.count), state: state,
            setAside: listed.map { shown($0, of: list, known, visit) })
    }

    private static func shown(_ row: OpeningList.Row, of list: OpeningList, _ known: SetAsideRows, _ visit: Visit) -> Row {
        let isPaid: Bool = row.asideID.map(known.paidOut.contains) ?? false
        // Ledger's pages of payouts show the same code in place of the name.
        let words: [String] = [
            row.name.isEmpty ? visit.tr("no name is kept") : "", row.label, visit.format.money(row.amount),
            list.stands ? row.asideID.map { visit.tr("row code %@", $0.text.suffix(6).uppercased()) } ?? "" : "",
            isPaid ? visit.tr("paid out to the family") : "",
        ]
        let isPayable: Bool = list.isConfirmed == true && list.paidOut != nil && row.amount > .zero && !isPaid
        return Row(
            line: row.line, text: words.filter { !$0.isEmpty }.joined(separator: " · "), isNamed: !row.name.isEmpty,
            payout: isPayable ? Routes.address("/ledger/schools/{school}/set-aside", list.school, query: ["row": row.asideID]) : nil)
    }
}
