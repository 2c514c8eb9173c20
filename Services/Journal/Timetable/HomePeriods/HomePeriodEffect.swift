import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What a period at home does on some of its days, compared with the school without it.
struct HomePeriodEffect: Sendable {
    let period: HomePeriod
    let days: ClosedRange<Day>
    private(set) var pupils: Int = 1
    private(set) var schoolDays: Int = 0
    /// How many of the school days lie outside the entered terms, where there is no timetable.
    private(set) var daysBeyondTerms: Int = 0
    /// The lessons that would be held without the period, by their identifiers.
    private(set) var lessons: Set<UUID> = []
    /// Those of them that the period takes away.
    private(set) var gone: Set<UUID> = []
    /// Those of them that stay because they have been held and recorded.
    private(set) var recorded: Set<UUID> = []
    /// Those of them that are joint, and go on for the other classes.
    private(set) var joint: Set<UUID> = []
    /// How many announced class tests lose their lesson.
    private(set) var tests: Int = 0
    /// The other periods of the same pupils on these days.
    private(set) var overlaps: [HomePeriod] = []

    init(_ entered: EnteredPeriod, on days: ClosedRange<Day>, _ snapshot: TimetableSnapshot, today: Day, in tx: borrowing Transaction)
        throws
    {
        var draft: SchoolDaysDraft = snapshot.days
        draft.entered.removeAll { $0.id == entered.id }
        let without: SchoolTimetable = snapshot.timetable().following(draft)
        draft.entered.append(entered)
        let with: SchoolTimetable = snapshot.timetable().following(draft).ofGradebooks
        period = draft.published(entered)
        self.days = days
        let concerned: [(day: Day, schoolClass: UUID)] = try Self.concerned(by: period, on: days, without, in: tx)
        let known: SchoolDays = without.schoolDays
        let pupil: UUID? = period.pupilID
        let taught: Set<Day> = Set(concerned.filter { known.isSchoolDay($0.day, for: $0.schoolClass) }.map(\.day))
        schoolDays = taught.count
        daysBeyondTerms = taught.count { known.byCalendar($0) == nil }
        overlaps = known.homePeriods.filter { other in
            other.first <= days.upperBound && days.lowerBound <= other.last
                && concerned.contains { known.applies(other, on: $0.day, to: $0.schoolClass, pupil: pupil) }
        }
        guard pupil == nil else { return }
        let counted: Day = min(max(today, days.lowerBound), days.upperBound)
        let classes: [UUID] = Set(concerned.map(\.schoolClass)).sorted()
        var children: Set<UUID> = []
        // The last day adds those whom an order brings into the classes meanwhile.
        for day in Set([counted, days.upperBound]) {
            children.formUnion(try Directory.pupils(ofClasses: classes, on: day, in: tx).values.joined().map(\.id))
        }
        pupils = children.count
        for (day, schoolClass) in concerned { count(schoolClass, on: day, without: without, with: with) }
        tests = try ControlWork.planned(at: with.school, from: days.lowerBound, to: days.upperBound, in: tx).count { work in
            let group: UUID = work.key.groupID ?? work.key.classID
            return with.isClosed(for: group, on: work.day) && !without.isClosed(for: group, on: work.day)
                && !with.closedDays.wasHeld(work.key.lessonID)
        }
    }

    private mutating func count(_ schoolClass: UUID, on day: Day, without: SchoolTimetable, with: SchoolTimetable) {
        func held(_ timetable: SchoolTimetable) -> Set<UUID> {
            Set(timetable.slots(of: schoolClass, on: day).map { $0.key(in: schoolClass, on: day).lessonID })
        }
        let usual: Set<UUID> = held(without)
        lessons.formUnion(usual)
        guard ClosedDays.Closure(period.kind) != nil else { return }
        let left: Set<UUID> = usual.intersection(held(with))
        gone.formUnion(usual.subtracting(left))
        recorded.formUnion(left.filter(with.closedDays.wasHeld))
        joint.formUnion(left.filter { !with.closedDays.wasHeld($0) })
    }

    /// Returns each of the days with each class that the period concerns then; for one pupil, with his class of that day.
    private static func concerned(
        by period: HomePeriod, on days: ClosedRange<Day>, _ timetable: SchoolTimetable, in tx: borrowing Transaction
    ) throws -> [(day: Day, schoolClass: UUID)] {
        let stays: [ClassStay] = try Directory.stays(ofPupils: period.pupilID.map { [$0] } ?? [], includingComing: true, in: tx)
        var found: [(day: Day, schoolClass: UUID)] = []
        for day in days {
            let own: [UUID] = stays.filter { $0.schoolID == timetable.school && $0.includes(day) }.map(\.classID)
            for id in period.classIDs + own where timetable.schoolDays.applies(period, on: day, to: id, pupil: period.pupilID) {
                found.append((day: day, schoolClass: id))
            }
        }
        return found
    }
}
