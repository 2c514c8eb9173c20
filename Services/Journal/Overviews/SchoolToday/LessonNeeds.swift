import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Journal's lines of what a school still needs: year, bells, timetable and groups.
///
/// A school that keeps its marks elsewhere needs its classes' weekdays instead, and the rest only for a timetable that it has.
struct LessonNeeds {
    private let timetable: SchoolTimetable
    /// The classes that have pupils.
    private let classes: [UUID]
    private let visit: Visit

    private var school: UUID { timetable.school }
    private var calendar: SchoolCalendar { timetable.calendar }

    /// An organisation that has clubs and no classes gets no lines.
    static func page(for visit: Visit, _ database: Database) async throws -> SchoolNeeds {
        try await SchoolNeeds(for: visit, database) { school, tx in
            let all: [UUID] = try Directory.classes(ofSchool: school.id, in: tx).map(\.id)
            let found: ([UUID], Bool)? = try tx.first(
                """
                select array(
                        select own.id from unnest(\(all)::uuid[]) as own (id)
                        cross join lateral (select from \(Directory.pupilsInClasses) p where p.class_id = own.id limit 1) placed),
                    exists (select from study_group where school_id = \(school.id) and kind = 'supplementary')
                """, as: [UUID].self, Bool.self)
            guard let (classes, hasProgrammes) = found, !classes.isEmpty || !hasProgrammes else { return [] }
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school.id, in: tx)
            let needs = LessonNeeds(timetable: snapshot.timetable(), classes: classes, visit: visit)
            guard school.keepsMarks else { return try needs.withoutGradebook(entered: snapshot.days.enteredRoutines, in: tx) }
            return [
                (.year, needs.year), (.bells, needs.bells), (.timetable, try needs.week ?? needs.teachers(in: tx)),
                (.groups, try needs.groups(in: tx)),
            ]
        }
    }

    private func withoutGradebook(
        entered: [EnteredRoutine], in tx: borrowing Transaction
    ) throws -> [(kind: SchoolNeeds.Kind, gap: SchoolNeeds.Gap?)] {
        guard withoutWeek.count < classes.count else { return [(.year, year), (.classDays, days(entered))] }
        return [
            (.year, year), (.bells, bells), (.classDays, days(entered)), (.timetable, try teachers(in: tx)), (.groups, try groups(in: tx)),
        ]
    }

    private func days(_ entered: [EnteredRoutine]) -> SchoolNeeds.Gap? {
        guard !classes.isEmpty else { return .init(visit.tr("After the list of pupils.")) }
        let count: Int = Set(withoutWeek).subtracting(entered.map(\.classID)).count
        guard count > 0 else { return nil }
        return .init(
            visit.tr("Classes whose weekdays are not entered: %@.", count), at: ClassRoutinesPage.address(school),
            needing: .manageTimetable)
    }

    private var year: SchoolNeeds.Gap? {
        let today: Day = visit.today
        let present: String = Routes.address("/journal/schools/{school}/school-year", school, query: ["part": "terms"])
        guard calendar.terms.contains(where: { today <= $0.ends }) else {
            let isComing: Bool = calendar.terms.isEmpty ? today.month == 6 : (5...10).contains(today.month)
            let coming: String = Routes.address("/journal/schools/{school}/school-year/next", school)
            return .init(
                isComing ? visit.tr("Enter the terms of the new school year.") : visit.tr("Check and save the terms."),
                at: isComing ? coming : present, needing: .manageTimetable
            ).orCopied(at: Routes.address("/journal/schools/{school}/year-copy", school))
        }
        // The Mondays that stand for holidays are left to the school: the government moves them in some years.
        let open: [Day] = PublicHolidays(within: calendar.general, calendar, today: today).days
        guard let holiday: Day = open.first(where: { $0.isPublicHoliday && $0.weekday < 6 }) else { return nil }
        return .init(
            visit.tr("A public holiday stands as a day with lessons: %@.", visit.format.date(holiday)), at: present,
            needing: .manageTimetable)
    }

    private var bells: SchoolNeeds.Gap? {
        guard timetable.ringing.plans.isEmpty else { return nil }
        return .init(
            visit.tr("Check and save when lessons begin and end."),
            at: Routes.address("/journal/schools/{school}/school-year", school, fragment: "bells"),
            needing: .manageTimetable
        ).orCopied(at: Routes.address("/journal/schools/{school}/year-copy", school))
    }

    /// The classes that have no lessons from today on.
    private var withoutWeek: [UUID] {
        let lines: [TimetableLine] = timetable.lines(inYearWith: visit.today)
        let groups: Set<UUID> = Set(lines.filter { visit.today <= ($0.until ?? visit.today) }.map(\.group))
        let taught: Set<UUID> = Set(groups.flatMap(timetable.classes(of:)))
        return classes.filter { !taught.contains($0) }
    }

    private var week: SchoolNeeds.Gap? {
        guard !classes.isEmpty else { return .init(visit.tr("After the list of pupils.")) }
        let count: Int = withoutWeek.count
        guard count > 0 else { return nil }
        let missing: String = visit.tr("Classes without a timetable: %@.", count)
        let turn: Day? = calendar.scheduledTurn?.day ?? calendar.lastTurn
        if let turn, visit.today <= turn + SchoolCalendar.daysOfNewYear {
            let newYear: String = Routes.address("/journal/schools/{school}/new-year", school)
            return .init(missing, at: newYear, needing: .changeYear)
        }
        return .init(
            missing, at: Routes.address("/journal/schools/{school}/timetable-files", school), needing: .manageTimetable)
    }

    private func teachers(in tx: borrowing Transaction) throws -> SchoolNeeds.Gap? {
        let unstaffed: [UnstaffedLoad] = try UnstaffedLoad.all(timetable, today: visit.today, in: tx)
        guard !unstaffed.isEmpty else { return nil }
        return .init(
            visit.tr("Teachers who have left or lost their role, and whose lessons need somebody: %@.", unstaffed.count),
            at: HandoverPage.address(school, teacher: unstaffed.count == 1 ? unstaffed[0].teacher : nil), needing: .manageTimetable)
    }

    private func groups(in tx: borrowing Transaction) throws -> SchoolNeeds.Gap? {
        guard withoutWeek.count < classes.count else { return .init(visit.tr("After the timetable.")) }
        let count: Int = try UnplacedPupils(timetable, today: visit.today, in: tx).count
        guard count > 0 else { return nil }
        return .init(
            visit.tr("Pupils without a subgroup: %@.", count), at: UnplacedPupils.address(school), needing: .keepOrders)
    }
}
