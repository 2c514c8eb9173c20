import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page on which closed months of compensation are corrected: what waits, the form for days, and what was done.
struct CompensationCorrectionsPage: Page {
    /// A child whose closed days differ from documents and calendar.
    struct Proposal: Encodable, Sendable, Equatable {
        let id: UUID
        let who: String
        let lines: [String]
        let kopecks: Int64
        let amountText: String
        let reason: Field
    }

    /// What the form for days would store.
    struct Preview: Encodable, Sendable, Equatable {
        let id: UUID
        let who: String
        let lines: [String]
        let kopecks: Int64
        let amountText: String
        let change: String
        let from: Day
        let until: Day
        let reason: String
    }

    struct Correction: Encodable, Sendable, Equatable {
        let who: String
        let days: String
        let reason: String
        /// Who made it, and when.
        let author: String
        let amountText: String
    }

    static let template: String = "month/corrections"
    let title: String
    let section: String = "month"
    let school: String
    /// The first open month, on whose list corrections stand; nil while no month is closed.
    let month: String?
    let list: String
    let proposals: [Proposal]
    let preview: Preview?
    let fields: [Field]
    let corrections: [Correction]
    let correcting: String
    let recounting: String
    let saved: String?
    let refusal: String?
    let nothing: StateBlock

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id: UUID = try visit.uuid("school")
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let read: CorrectionsReading = try await database.read { try CorrectionsReading(id, for: visit, in: $0) }
        let inputs: CorrectCompensation.Days = CorrectCompensation.days
        let recount: CorrectCompensation.Recount = CorrectCompensation.recount
        let blank: FormRenderer = FormRenderer(for: visit, typed: nil)
        title = visit.tr("Corrections of compensation")
        school = read.school
        month = read.closed?.firstOpen.period(visit)
        list = Routes.address("/canteen/schools/{school}/compensation", id, query: ["month": read.closed?.firstOpen.iso])
        proposals = read.children.compactMap { child in
            guard let decisions = read.closed?.decisions(.recount, of: child.person), !decisions.isEmpty else { return nil }
            let amount: Money = decisions.map(\.amount).total
            let own: FormRenderer = form.reader?[recount.child] == child.id ? form : blank
            return Proposal(
                id: child.id, who: child.who, lines: Self.lines(decisions, visit), kopecks: amount.kopecks,
                amountText: visit.format.signed(amount), reason: own.field(recount.reason, id: "why-\(child.id.text)"))
        }
        preview = form.errors[inputs.shown] == nil ? nil : form.reader.flatMap { Self.preview($0, read, visit) }
        let choices: [(value: UUID, title: String)] = read.children.map { (value: $0.id, title: $0.who) }
        fields =
            choices.isEmpty
            ? []
            : [
                form.field(inputs.child, among: choices, label: visit.tr("Pupil")), form.field(inputs.change, .strike),
                form.field(inputs.days.first), form.field(inputs.days.last), form.field(inputs.reason),
            ]
        corrections = read.corrections
        correcting = Routes.address("/canteen/schools/{school}/compensation/corrections", id)
        recounting = Routes.address("/canteen/schools/{school}/compensation/recount", id)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        refusal = choices.isEmpty ? form.errors.line : form.errors[recount.shown] ?? form.errors[recount.child]
        nothing = .empty(
            visit.tr("Nothing to correct"), visit.tr("Nobody was compensated in the closed months of the last year."))
    }

    private static func preview(_ sent: FormReader, _ read: CorrectionsReading, _ visit: Visit) -> Preview? {
        let inputs: CorrectCompensation.Days = CorrectCompensation.days
        guard let child = read.children.first(where: { $0.id == sent[inputs.child] }), let period = sent[inputs.days],
            let change = sent[inputs.change], let reason = sent[inputs.reason],
            let decisions = read.closed?.decisions(change, of: child.person, in: period), !decisions.isEmpty
        else { return nil }
        let amount: Money = decisions.map(\.amount).total
        return Preview(
            id: child.id, who: child.who, lines: lines(decisions, visit), kopecks: amount.kopecks,
            amountText: visit.format.signed(amount), change: change.rawValue, from: period.lowerBound,
            until: period.upperBound, reason: reason)
    }

    /// Returns a sentence for the days that come and one for those that go.
    private static func lines(_ decisions: [ClosedCompensation.Decision], _ visit: Visit) -> [String] {
        Dictionary(grouping: decisions, by: \.standing).sorted { $0.key.rawValue < $1.key.rawValue }.map { standing, own in
            let days: String = visit.format.list(of: own.map(\.day.day))
            let sum: String = visit.format.signed(own.map(\.amount).total)
            switch standing {
            case .added, .kept: return visit.tr("To be paid by document and calendar: %@, %@", days, sum)
            case .removed: return visit.tr("Paid without a document, or for no meal day: %@, %@", days, sum)
            case .struck: return visit.tr("To be struck out: %@, %@", days, sum)
            }
        }
    }
}

private struct CorrectionsReading: Sendable {
    struct Child: Sendable {
        /// The child's id in the page: `person`, or an alias for the accountant.
        let id: UUID
        let person: UUID
        let who: String
    }

    let school: String
    let closed: ClosedCompensation?
    let children: [Child]
    /// The last year's, newest first.
    let corrections: [CompensationCorrectionsPage.Correction]

    init(_ id: UUID, for visit: Visit, in transaction: borrowing Transaction) throws {
        let closed: ClosedCompensation? = try ClosedCompensation(of: id, today: visit.today, in: transaction)
        let made = try transaction.records(
            """
            select person_id, array_agg(distinct day order by day) as days, sum(amount_kopecks)::bigint as amount, reason,
                corrected_by, corrected_at
            from corrected_day where school_id = \(id) and day >= \(visit.today - ClosedCompensation.reach)
            group by person_id, reason, corrected_by, corrected_at order by max(id) desc
            """
        ) { row in
            try (
                person: row["person_id", as: UUID.self], days: row["days", as: [Day].self],
                amount: row["amount", as: Money.self], reason: row["reason", as: String.self],
                by: row["corrected_by", as: UUID.self], at: row["corrected_at", as: Date.self]
            )
        }
        let booked: BookedMonth = try BookedMonth.of(id, closed?.firstOpen ?? SheetMonth(of: visit.today), in: transaction)
        let named: Set<UUID> = Set((closed?.children ?? []) + made.map(\.person))
        let naming: MonthNaming = try MonthNaming(booked, people: named, isOfAccounts: false, for: visit, in: transaction)
        let people: [UUID] = (closed?.children ?? []).sortedByName { naming.order(of: $0) }
        let ids: [UUID] = try CompensationList.identifiers(of: people, at: id, for: visit, in: transaction)
        let staff: [UUID: PersonRecord] = try Directory.people(made.map(\.by), in: transaction)
        school = naming.roster.titles.school
        self.closed = closed
        children = zip(ids, people).map {
            Child(id: $0, person: $1, who: "\(naming.pupil($1)), \(naming.schoolClass(of: $1, on: visit.today))")
        }
        corrections = made.map { one in
            let day: String = visit.format.date(booked.zone.day(of: one.at), thisYear: visit.today.year)
            return CompensationCorrectionsPage.Correction(
                who: naming.pupil(one.person), days: visit.format.list(of: one.days), reason: one.reason,
                author: "\(staff[one.by]?.name.initials ?? visit.tr("Data erased")), \(day)",
                amountText: visit.format.signed(one.amount))
        }
    }
}
