import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms that enter, prolong, end and withdraw a period at home. Each previews first, and is idempotent.
struct HomePeriodForms {
    static let inputs: HomePeriodInputs = HomePeriodInputs()
    static let lastDay: LastDayInputs = LastDayInputs()

    let database: Database
    let outbox: Outbox

    func addRoutes(to book: inout RouteBook) {
        let database: Database = database
        let school: RouteSubject = RouteSubject.school(parameter: "school")
        let periods: String = "/journal/schools/{school}/home-periods"
        let inputs: HomePeriodInputs = Self.inputs
        let query: any Inputs = inputs.kind.and(
            inputs.days, inputs.everyone, inputs.grades, inputs.classes, inputs.pupil, inputs.isForPupil)
        let again = { @Sendable (visit: Visit, errors: FieldErrors) in try await HomePeriodPage(for: visit, database, errors: errors) }
        book.page(periods, .manageTimetable, about: school) { try await HomePeriodsPage(for: $0, database) }
        book.page(periods + "/new", .manageTimetable, about: school, inputs: query) { try await NewHomePeriodPage(for: $0, database) }
        book.form(
            periods, .manageTimetable, about: school, inputs: inputs, again: { try await NewHomePeriodPage(for: $0, database, errors: $1) }
        ) { try await enter($0) }
        book.page(periods + "/{period}", .manageTimetable, about: school, inputs: Input.saved) {
            try await HomePeriodPage(for: $0, database)
        }
        // The preview of a change is the period's page, which reads its notice from the query.
        let saved: any Inputs = Input.saved.inQuery
        book.form(periods + "/{period}/last-day", .manageTimetable, about: school, inputs: Self.lastDay.and(saved), again: again) {
            try await setLastDay($0)
        }
        book.form(periods + "/{period}/withdrawal", .manageTimetable, about: school, inputs: Self.lastDay.sure.and(saved), again: again) {
            try await withdraw($0)
        }
    }

    private func enter(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        guard try reader.read(Self.inputs.sure) else { return .page(try await NewHomePeriodPage(for: visit, database, isPreview: true)) }
        let id: UUID = try await database.transaction { tx in
            let following: FollowLessons = try FollowLessons(school: school, in: tx)
            try StudyGroups.lock(school, in: tx)
            try AnnounceClassDays.lock(school, in: tx)
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
            let period: EnteredPeriod = try Self.inputs.period(reader, snapshot, in: tx)
            if let known = snapshot.days.entered.first(where: period.repeats) { return known.id }
            try save(period.sortingRecordedLessons(snapshot, visit, in: tx), at: school, following, visit, in: tx)
            return period.id
        }
        return .seeOther(Routes.address("/journal/schools/{school}/home-periods/{period}", school, id, query: ["saved": 1]))
    }

    private func setLastDay(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        return try await change(visit, previewing: .lastDay) { period, school, tx in
            var changed: EnteredPeriod = period
            changed.last = try Self.lastDay.day(reader, of: period)
            guard changed.last != period.last else { return nil }
            return try changed.sortingRecordedLessons(TimetableSnapshot.of(school: school, in: tx), visit, in: tx)
        }
    }

    private func withdraw(_ visit: Visit) async throws -> Answer {
        try await change(visit, previewing: .withdrawal) { period, _, _ in
            var withdrawn: EnteredPeriod = period
            withdrawn.isWithdrawn = true
            return period.isWithdrawn ? nil : withdrawn
        }
    }

    /// Previews or saves a change of the period that the path names.
    ///
    /// - Parameter edit: returns the changed period; nil if it is so already.
    private func change(
        _ visit: Visit, previewing change: HomePeriodPage.Change,
        _ edit: @escaping @Sendable (EnteredPeriod, UUID, borrowing Transaction) throws -> EnteredPeriod?
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("period")
        guard try await visit.formReader().read(Self.lastDay.sure) else {
            return .page(try await HomePeriodPage(for: visit, database, previewing: change))
        }
        try await database.transaction { tx in
            let following: FollowLessons = try FollowLessons(school: school, in: tx)
            try StudyGroups.lock(school, in: tx)
            try AnnounceClassDays.lock(school, in: tx)
            guard let period = try EnteredPeriod.find(id, school: school, in: tx) else { throw Problem.notFound }
            guard var changed = try edit(period, school, tx) else { return }
            changed.changed = EnteredPeriod.Signature(person: visit.viewer.personID, moment: visit.now)
            try save(changed, at: school, following, visit, in: tx)
        }
        return .seeOther(Routes.address("/journal/schools/{school}/home-periods/{period}", school, id, query: ["saved": 1]))
    }

    private func save(_ period: EnteredPeriod, at school: UUID, _ following: FollowLessons, _ visit: Visit, in tx: borrowing Transaction)
        throws
    {
        try period.save(at: school, in: tx)
        if let pupil = period.whom.pupil, try FollowCurricula.run(for: [pupil], at: school, in: tx) {
            try GroupStates.tell(of: school, in: tx, outbox: outbox)
        }
        try following.run(at: visit.now, in: tx, outbox: outbox)
        try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
    }
}
