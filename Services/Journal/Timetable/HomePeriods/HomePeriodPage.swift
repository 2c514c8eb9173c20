import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// One period at home, with the forms that prolong it, end it early and withdraw it.
struct HomePeriodPage: Page {
    enum Change: Sendable { case lastDay, withdrawal }

    struct Fact: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    static let template: String = "home-periods/show"
    let title: String
    let section: String = "substitutions"
    let whom: String
    let address: String
    let back: String
    let facts: [Fact]
    let isWithdrawn: Bool
    let last: Field
    let preview: HomePeriodPreview?
    let saved: String?
    /// The curriculum of a pupil who is taught at home.
    let curriculum: String?
}

extension HomePeriodPage {
    static func address(_ school: UUID, _ period: UUID) -> String {
        Routes.address("/journal/schools/{school}/home-periods/{period}", school, period)
    }

    private struct Reading: Sendable {
        let period: EnteredPeriod
        let names: HomePeriodNames
        let people: [UUID: PersonRecord]
        let preview: HomePeriodPreview?
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil, previewing change: Change? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("period")
        let typed: Form? = change != nil || errors != nil ? try await visit.formReader().form : nil
        let form: FormRenderer = FormRenderer(for: visit, typed: typed, errors: errors)
        let read: Reading = try await database.read { tx in
            guard let period = try EnteredPeriod.find(id, school: school, in: tx) else { throw Problem.notFound }
            var preview: HomePeriodPreview?
            if change == .withdrawal, !period.isWithdrawn { preview = try Self.withdrawal(of: period, at: school, visit, in: tx) }
            if change == .lastDay, let reader = form.reader { preview = try Self.lastDay(of: period, at: school, reader, in: tx) }
            return Reading(
                period: period, names: try HomePeriodNames(for: [period.whom], in: tx),
                people: try Directory.people([period.made.person, period.changed.person], in: tx), preview: preview)
        }
        let period: EnteredPeriod = read.period
        func signed(_ signature: EnteredPeriod.Signature) -> String {
            let parts: [String?] = [read.people[signature.person]?.name.initials, visit.format.moment(signature.moment, now: visit.now)]
            return parts.compactMap(\.self).joined(separator: ", ")
        }
        let isChanged: Bool = period.isWithdrawn || period.changed != period.made
        let known: [Fact?] = [
            Fact(name: visit.tr("Days at home"), value: HomePeriodNames.text(of: period.days, visit)),
            period.reason.map { Fact(name: visit.tr("Reason"), value: $0) },
            period.order.map { Fact(name: visit.tr("Number and date of the order"), value: $0) },
            Fact(name: visit.tr("Who entered it"), value: signed(period.made)),
            isChanged ? Fact(name: visit.tr("Who changed it last"), value: signed(period.changed)) : nil,
        ]
        title = HomePeriodNames.title(of: period.kind, visit)
        whom = read.names.text(of: period.whom, visit)
        address = Self.address(school, id)
        back = HomePeriodsPage.address(school)
        facts = known.compactMap(\.self)
        isWithdrawn = period.isWithdrawn
        last = form.field(HomePeriodForms.lastDay.last, period.last)
        preview = read.preview
        curriculum = period.kind == .taughtAtHome ? period.whom.pupil.map { CurriculumPage.address(school, $0) } : nil
        saved = visit.isAsked(.saved) && !period.isWithdrawn ? visit.tr("Saved") : nil
    }

    private static func withdrawal(
        of period: EnteredPeriod, at school: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> HomePeriodPreview {
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        var preview: HomePeriodPreview = HomePeriodPreview(
            heading: visit.tr("These days return to the school: %@", HomePeriodNames.text(of: period.days, visit)),
            action: Routes.address("/journal/schools/{school}/home-periods/{period}/withdrawal", school, period.id), sent: [],
            button: visit.tr("Withdraw the period"))
        try preview.addLost(HomePeriodEffect(period, on: period.days, snapshot, today: visit.today, in: tx), snapshot, visit, in: tx)
        var withdrawn: EnteredPeriod = period
        withdrawn.isWithdrawn = true
        try preview.addDisplaced(by: withdrawn, snapshot, visit, in: tx)
        return preview
    }

    private static func lastDay(
        of period: EnteredPeriod, at school: UUID, _ reader: FormReader, in tx: borrowing Transaction
    ) throws -> HomePeriodPreview {
        let visit: Visit = reader.visit
        let input: Input<Day> = HomePeriodForms.lastDay.last
        let last: Day = try HomePeriodForms.lastDay.day(reader, of: period)
        guard last != period.last else { throw FieldErrors(input, visit.tr("This is the last day already.")) }
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        let days: ClosedRange<Day> = (min(last, period.last) + 1)...max(last, period.last)
        let text: String = HomePeriodNames.text(of: days, visit)
        let isLonger: Bool = period.last < last
        var preview: HomePeriodPreview = HomePeriodPreview(
            heading: isLonger ? visit.tr("These days are added: %@", text) : visit.tr("These days return to the school: %@", text),
            action: Routes.address("/journal/schools/{school}/home-periods/{period}/last-day", school, period.id),
            sent: [HomePeriodPreview.Sent(name: input.name, value: last.iso)],
            button: isLonger ? visit.tr("Prolong the period") : visit.tr("End the period early"))
        var changed: EnteredPeriod = period
        changed.last = last
        changed = try changed.sortingRecordedLessons(snapshot, visit, in: tx)
        try preview.addDisplaced(by: changed, snapshot, visit, in: tx)
        guard isLonger else {
            try preview.addLost(HomePeriodEffect(period, on: days, snapshot, today: visit.today, in: tx), snapshot, visit, in: tx)
            return preview
        }
        try preview.addGained(HomePeriodEffect(changed, on: days, snapshot, today: visit.today, in: tx), snapshot, visit, in: tx)
        return preview
    }
}
