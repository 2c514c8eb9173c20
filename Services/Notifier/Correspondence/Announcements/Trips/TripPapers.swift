import Directory
import Foundation
import Kernel
import Paper
import Postgres
import Spreadsheet
import Web

/// What is printed for a trip: a consent to sign for each child, and the list that goes along (PO-2).
struct TripPapers: Sendable {
    private let visit: Visit
    private let roll: TripRoll
    private let school: String

    private var trip: Trip { roll.trip }

    init(for visit: Visit, _ database: Database) async throws {
        let id: UUID = try visit.uuid("trip")
        self.visit = visit
        (roll, school) = try await database.read { tx -> (TripRoll, String) in
            guard let trip = try Trip.one(id, in: tx), let staff = try TripStaff(visit.viewer, of: trip, in: tx) else {
                throw Problem.notFound
            }
            guard !trip.isCancelled else { throw Problem.tripIsOver }
            return (
                try TripRoll(of: trip, for: staff, at: visit.now, in: tx),
                try Directory.school(trip.announcement.schoolID, in: tx)?.name ?? ""
            )
        }
    }

    /// A blank form for each silent family, then a filled one for each consent that is not on paper yet.
    func consents() async throws -> Answer {
        let agreed: [TripRoll.Pupil] = roll.pupils(.agreed).filter { $0.consent.answer(of: nil) == nil }
        let sheets: [Paper.Part] = (roll.pupils(.silent) + agreed).map(sheet(for:))
        let nothing = Paper.Part(blocks: [.text(visit.tr("Every family has refused or answered on paper."))])
        return try await answer(visit.tr("Consent of the parents"), sheets.isEmpty ? [nothing] : sheets, binding: .halves)
    }

    private func sheet(for pupil: TripRoll.Pupil) -> Paper.Part {
        let plan: TripPlan = trip.plan
        let given: TripAnswer? = pupil.consent.deciding
        let line = String(repeating: "_", count: 32)
        let price: String = plan.price > .zero ? visit.format.money(plan.price) : visit.tr("free of charge")
        var blocks: [Paper.Block] = facts(of: [pupil]) + [.fact(visit.tr("Price for one pupil"), .text(price))]
        if given == nil { blocks.append(.fact(visit.tr("Answer by"), .text(trip.closing(visit.format)))) }
        if !plan.notes.isEmpty { blocks.append(.text(plan.notes.textLines.filter { !$0.isEmpty }.joined(separator: " · "))) }
        if plan.cancelsMeals {
            blocks.append(.text(visit.tr("School meals of these days are cancelled for those who go.")))
        }
        blocks.append(.text(given?.consent ?? plan.consent))
        if plan.price > .zero {
            blocks.append(
                .text(
                    visit.tr(
                        "If you agree, the child's account is charged %@. You get a refund only if you withdraw by %@.",
                        price, trip.closing(visit.format))))
        }
        if let given {
            blocks.append(.text(visit.tr("Consent: %@", visit.signature(of: given, on: trip, roll.people))))
        } else {
            blocks.append(.text(visit.tr("Underline one: I give my consent / I refuse")))
            blocks.append(.fact(visit.tr("The parent's full name"), .text(line + line)))
        }
        let contact: String = pupil.contacts.isEmpty ? line : pupil.contacts.joined(separator: "; ")
        blocks.append(.fact(visit.tr("Emergency phone"), .text("\(contact) · \(visit.tr("Date")): \(line.prefix(14))")))
        let signer: String = given.flatMap { roll.people[$0.answeredBy]?.name.initials } ?? ""
        return Paper.Part(
            pupil.name, blocks: blocks,
            signatures: [Paper.Signature(visit.tr("Parent or legal guardian"), name: signer)])
    }

    /// Those who go, with whom to ring and a column to count them in.
    func list() async throws -> Answer {
        let rows: [TableRow] = roll.pupils(.agreed).enumerated().map { index, pupil in
            let signature: String? = pupil.consent.deciding.map { visit.signature(of: $0, on: trip, roll.people) }
            return TableRow([
                .number(index + 1), .text(pupil.name), .text(pupil.contacts.joined(separator: "; ")),
                .text(signature ?? ""), .empty,
            ])
        }
        let table = DataTable(
            columns: [
                TableColumn("№", .figure), TableColumn(visit.tr("Pupil")), TableColumn(visit.tr("Emergency phone")),
                TableColumn(visit.tr("Who consented")), TableColumn(visit.tr("Is with us"), .mark),
            ], rows: rows, repeatedColumns: 2)
        let body: Paper.Block = rows.isEmpty ? .text(visit.tr("Nobody has agreed yet.")) : .table(table)
        let part = Paper.Part(
            blocks: facts(of: roll.pupils) + [body], signatures: [Paper.Signature(visit.tr("Leader of the group"))])
        return try await answer(visit.tr("List of those who go"), [part])
    }

    private func facts(of pupils: [TripRoll.Pupil]) -> [Paper.Block] {
        let classes: [String] = pupils.map(\.record).filter(trip.asks(about:)).compactMap(\.className?.text)
        return [
            .heading(trip.announcement.title), .fact(visit.tr("When"), .text(trip.plan.when(visit.format))),
            .fact(visit.tr("Place"), .text(trip.plan.destination)),
            .fact(visit.tr("Class"), .text(classes.withoutRepeats.joined(separator: ", "))),
        ]
    }

    private func answer(_ title: String, _ parts: [Paper.Part], binding: Paper.Binding = .loose) async throws -> Answer {
        let period = "\(visit.format.date(trip.plan.from)) \(trip.plan.from.year)"
        let paper = Paper(title: title, school: school, period: period, asOf: visit.today, binding: binding, parts: parts)
        return try await paper.answer(.pdf, visit).about(school: trip.announcement.schoolID)
    }
}
