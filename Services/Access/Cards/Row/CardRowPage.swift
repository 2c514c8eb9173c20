import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Cards in a row (AX-02): the page names who is next, and a card held to the reader is his.
struct CardRowPage: Page {
    struct Turn: Encodable, Sendable {
        let person: UUID
        let name: String
        let fields: [Field]
        /// Goes on without him; nil when he is the last without a card.
        let skip: String?
    }

    struct HeldCard: Encodable, Sendable {
        let card: UUID
        let name: String
        let number: String
    }

    static let template = "cards/row"
    let title: String
    let section = "cards"
    let progress: String
    let rows: LinkRow
    let address: String
    let takingBack: String
    /// The card that was given a moment ago.
    let given: HeldCard?
    /// Why a card was refused, when nobody is left whose field could say it.
    let alarm: String?
    let turn: Turn?
    /// Stands in place of the turn when everybody has a card.
    let finished: StateBlock?
    let held: [HeldCard]
    let cards: String
    let lists: String
}

extension CardRowPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let row: CardRow = try await database.read { try CardRow(for: visit, in: $0) }
        let form = try await FormRenderer(for: visit, errors: errors)
        let school: UUID = row.school
        let chosen: UUID? = row.schoolClass?.id
        title = visit.tr("Cards in a row: %@", row.schoolClass?.name.text ?? visit.tr("Staff").lowercased())
        progress = visit.tr("With a card: %@ of %@", row.people.count { !$0.hasNone }, row.people.count)
        let classes: [LinkRow.Link] = row.classes.map { one in
            LinkRow.Link(
                one.name.text, CardRow.address(school, of: one.id), isCurrent: one.id == chosen,
                note: row.missing[one.name].map { "−\($0)" })
        }
        let staff: LinkRow.Link = .init(visit.tr("Staff"), CardRow.address(school, of: nil), isCurrent: chosen == nil)
        rows = LinkRow(visit.tr("Classes"), classes + [staff])
        address = row.address()
        takingBack = Routes.address(
            "/access/schools/{school}/card-row/return", school,
            query: ["class": chosen, "staff": chosen == nil ? "yes" : nil])
        let last: UUID? = visit.query(CardRow.query.given)
        given = row.people.first { $0.id == last }.flatMap { Self.cards(of: $0).last }
        let next: FindCards.Holder? =
            row.next(from: form.reader?[CardRowForm.person] ?? visit.query(CardRow.query.from))
        let number: CardNumberInput = CardForm.inputs.number
        turn = next.map { one in
            Turn(
                person: one.id, name: one.name,
                fields: [number.field(in: form), number.question(in: form)].compactMap(\.self),
                skip: row.people.count(where: \.hasNone) > 1 ? row.address(from: row.person(after: one.id)) : nil)
        }
        alarm = next == nil ? errors?[number.line] : nil
        finished = next == nil ? Self.finished(row, visit) : nil
        held = row.people.flatMap(Self.cards)
        cards = Routes.address("/access/schools/{school}/cards", school)
        lists = Routes.address("/access/schools/{school}/card-lists", school)
    }

    private static func cards(of holder: FindCards.Holder) -> [HeldCard] {
        holder.cards.filter { $0.kind != .temporary }.map {
            HeldCard(card: $0.id, name: holder.name, number: $0.written ?? $0.number.text)
        }
    }

    private static func finished(_ row: CardRow, _ visit: Visit) -> StateBlock {
        let heading: String = visit.tr("Everybody here has a card")
        let later: [ClassRecord] = Array(row.classes.drop { $0.id != row.schoolClass?.id })
        guard let next = (later + row.classes).first(where: { row.missing[$0.name] != nil }) else {
            return .empty(heading, visit.tr("No pupil of the school is without a card."))
        }
        return .empty(
            heading, visit.tr("In another class somebody still has none."),
            link: CardRow.address(row.school, of: next.id), linkTitle: visit.tr("Go on with %@", next.name.text))
    }
}
