import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The lessons that pupils had to attend in some classes of one school: those of the whole class and of their own groups.
/// A cancelled lesson is not among them (AB-6).
struct DueLessons {
    private let snapshot: TimetableSnapshot
    private let groups: OwnGroups
    private let curricula: Curricula
    /// By class.
    private let written: [UUID: [Series]]
    /// A cache of the lessons by class and day, filled on demand.
    private var held: [UUID: [Day: DayLessons]] = [:]
    private let days: ClosedRange<Day>
    /// The periods at home of single pupils, by pupil.
    private let ownPeriods: [UUID?: [HomePeriod]]

    /// The recorded lessons that a class or group had in one subject under one number.
    private struct Series {
        let classID: UUID
        let groupID: UUID?
        let number: Int
        let subject: String
        let days: [Day]
        /// The lesson of each of ``days``.
        let ids: [UUID]
    }

    /// The lessons of a class on a day.
    private struct DayLessons {
        /// The numbers of those that all its pupils have.
        let common: Set<Int>
        let divided: [SchoolTimetable.Slot]
        let all: [SchoolTimetable.Slot]

        init(_ slots: [SchoolTimetable.Slot]) {
            all = slots
            common = Set(slots.filter { $0.part == nil }.map(\.number))
            divided = slots.filter { $0.part != nil }
        }
    }

    init(of pupils: [UUID], in classes: [UUID], school: UUID, days: ClosedRange<Day>, in transaction: borrowing Transaction) throws {
        let snapshot = try TimetableSnapshot.of(school: school, in: transaction)
        let timetable = snapshot.timetable()
        self.snapshot = snapshot
        self.days = days
        curricula = timetable.curricula
        ownPeriods = Dictionary(grouping: timetable.schoolDays.homePeriods.filter { $0.pupilID != nil }, by: \.pupilID)
        groups = try OwnGroups.of(pupils, in: transaction)
        // What several classes have together stands in the journal of the first.
        let journals: [UUID] = Set(classes).union(classes.flatMap(timetable.partIDs).compactMap { timetable.part($0)?.classIDs.first })
            .union(pupils.flatMap(timetable.curricula.subjects(of:)).compactMap(\.groupID)).sorted()
        written = try Self.written(in: journals, timetable, days: days, in: transaction)
    }

    /// Returns the recorded lessons by class.
    /// Topics and homework are left out, so that the index `lesson_of_day` alone answers the query.
    private static func written(
        in journals: [UUID], _ timetable: SchoolTimetable, days: ClosedRange<Day>, in transaction: borrowing Transaction
    ) throws -> [UUID: [Series]] {
        let all: [Series] = try transaction.records(
            """
            select journal.id as class_id, series.* from unnest(\(journals)) as journal (id) cross join lateral (
                select group_id, number, subject collate "C" as subject, array_agg(day) as days, array_agg(id) as ids
                from lesson where class_id = journal.id and day between \(days.lowerBound) and \(days.upperBound)
                group by 1, 2, 3) series
            """
        ) { row in
            try Series(
                classID: row["class_id"], groupID: row["group_id"], number: row["number"], subject: row["subject"],
                days: row["days"], ids: row["ids"])
        }
        var written: [UUID: [Series]] = [:]
        for series in all {
            for schoolClass in series.groupID.flatMap(timetable.part)?.classIDs ?? [series.classID] {
                written[schoolClass, default: []].append(series)
            }
        }
        return written
    }

    /// The numbers of the lessons that a class has for a pupil on one of the days that were read.
    mutating func numbers(of pupil: UUID, in schoolClass: UUID, on day: Day) -> Set<Int> {
        guard let lessons = lessons(of: schoolClass)[day] else { return [] }
        guard ownSubjects(of: pupil, in: schoolClass, on: day).isEmpty else {
            return Set(
                groups.own(lessons.all, of: pupil, in: schoolClass, on: day, by: snapshot.timetable(only: schoolClass)).map(\.number))
        }
        guard !lessons.divided.isEmpty else { return lessons.common }
        let timetable = snapshot.timetable(only: schoolClass)
        return lessons.common.union(
            groups.own(lessons.divided, of: pupil, in: schoolClass, on: day, by: timetable).map(\.number))
    }

    private func ownSubjects(of pupil: UUID, in schoolClass: UUID, on day: Day) -> [OwnSubject] {
        curricula.subjects(of: pupil).filter { $0.classID == schoolClass && $0.holds(on: day) }
    }

    /// Returns how many lessons a pupil had on a day in the subjects that he takes apart from his class (HM-7).
    private func ownLessons(of pupil: UUID, in schoolClass: UUID, on day: Day) -> Int {
        ownSubjects(of: pupil, in: schoolClass, on: day).compactMap(\.groupID).reduce(0) { count, group in
            let planned: [Int] = snapshot.clubs.meetings(on: day) { $0.id == group }
                .filter { !snapshot.timetable().schoolDays.keeps(pupil, of: schoolClass, from: $0) }.map(\.number)
            return count + Set(planned + (written[group] ?? []).filter { $0.days.contains(day) }.map(\.number)).count
        }
    }

    /// Whether a class had lessons for a pupil on a day, and `isMissed` holds for the number of each (AB-3).
    ///
    /// - Parameter missed: how many lessons he missed in all. Those of his own subjects are counted, because their numbers repeat.
    mutating func isWholeDay(of pupil: UUID, in schoolClass: UUID, on day: Day, missed: Int, isMissed: (Int) -> Bool) -> Bool {
        guard ownSubjects(of: pupil, in: schoolClass, on: day).isEmpty else {
            let common: Set<Int> = numbers(of: pupil, in: schoolClass, on: day)
            return common.allSatisfy(isMissed) && missed >= common.count + ownLessons(of: pupil, in: schoolClass, on: day)
        }
        guard let lessons = lessons(of: schoolClass)[day], lessons.common.allSatisfy(isMissed) else { return false }
        // Nearly always so, and it spares finding his groups.
        if !lessons.common.isEmpty, lessons.divided.allSatisfy({ isMissed($0.number) }) { return true }
        let own: Set<Int> = numbers(of: pupil, in: schoolClass, on: day)
        return !own.isEmpty && own.allSatisfy(isMissed)
    }

    /// Classmates of the same groups, who have the same lessons.
    struct Alike: Sendable {
        let pupils: [UUID]
        /// The number of lessons that each of these pupils had, by day; days without lessons are left out.
        let lessons: [Day: Int]
    }

    /// Returns the lessons that pupils had in a class on the days of their stays in it.
    mutating func alike(among pupils: [UUID], in schoolClass: UUID, _ stays: SchoolStays, days: ClosedRange<Day>) -> [Alike] {
        Dictionary(grouping: pupils) { places(of: $0, stays) }.values.map { alike in
            let own: [Day] = days.filter {
                stays.stay(of: alike[0], on: $0)?.classID == schoolClass && !isFree(alike[0], in: schoolClass, on: $0)
            }
            let counts: [(Day, Int)] = own.map { day in
                (day, numbers(of: alike[0], in: schoolClass, on: day).count + ownLessons(of: alike[0], in: schoolClass, on: day))
            }
            return Alike(pupils: alike, lessons: Dictionary(uniqueKeysWithValues: counts.filter { $0.1 > 0 }))
        }
    }

    /// Whether a pupil's own period at home frees him from his class's lessons on a day.
    func isFree(_ pupil: UUID, in schoolClass: UUID, on day: Day) -> Bool {
        guard ownPeriods[pupil] != nil else { return false }
        let learning: LearningDay = snapshot.timetable().schoolDays.learningDay(day, of: schoolClass, pupil: pupil)
        return learning.homePeriod?.pupilID == pupil && learning.lessons != .atSchool && learning.lessons != .remote
            && !learning.hasOwnLessons
    }

    private struct Place: Hashable {
        let id: UUID
        let from: Day?
        let until: Day?
    }

    /// A pupil's classes, his own periods at home, and those of his groups that have lessons in the timetable.
    private func places(of pupil: UUID, _ stays: SchoolStays) -> Set<Place> {
        // Nobody is like a pupil who has a curriculum of his own.
        guard curricula.subjects(of: pupil).isEmpty else { return [Place(id: pupil, from: nil, until: nil)] }
        let timetable = snapshot.timetable()
        let classes = (stays.byPupil[pupil] ?? []).map { Place(id: $0.classID, from: $0.from, until: $0.until) }
        let parts = groups.stays(of: pupil).filter { timetable.part($0.groupID) != nil }
        let periods: [Place] = (ownPeriods[pupil] ?? []).map { Place(id: $0.id, from: $0.first, until: $0.last) }
        return Set(classes + periods + parts.map { Place(id: $0.groupID, from: $0.from, until: $0.until) })
    }

    /// Returns a class's lessons by day: the timetable's, replaced by the recorded ones where those differ.
    private mutating func lessons(of schoolClass: UUID) -> [Day: DayLessons] {
        if let known = held[schoolClass] { return known }
        let timetable: SchoolTimetable = snapshot.timetable(only: schoolClass)
        let recorded: [Series] = written[schoolClass] ?? []
        let planned: [SchoolTimetable.AlikeDays] = timetable.alikeDays(of: schoolClass, within: days)
        var found: [Day: DayLessons] = [:]
        var places: [Day: Int] = [:]
        for (place, alike) in planned.enumerated() {
            let lessons = DayLessons(alike.slots)
            for day in alike.days {
                found[day] = lessons
                places[day] = place
            }
        }
        // Nearly every day is as planned, and that spares deriving the identifier of every lesson.
        var unplanned: [Day: [WrittenLesson]] = [:]
        for series in recorded {
            let fits: [Bool] = planned.map { alike in
                alike.slots.contains {
                    $0.number == series.number && $0.part?.id == series.groupID && $0.subject == series.subject
                }
            }
            for day in series.days where places[day].map({ !fits[$0] }) ?? true { unplanned[day] = [] }
        }
        for series in recorded where !unplanned.isEmpty {
            for (day, id) in zip(series.days, series.ids) {
                unplanned[day]?.append(
                    WrittenLesson(
                        id: id, classID: series.classID, day: day, number: series.number, subject: series.subject,
                        topic: nil, homework: nil, works: [:], due: nil, groupID: series.groupID))
            }
        }
        for (day, lessons) in unplanned {
            found[day] = DayLessons(timetable.slots(of: schoolClass, on: day, written: lessons))
        }
        held[schoolClass] = found
        return found
    }
}

extension ClassStay {
    /// Whether the stay includes at least one of these days.
    func meets(_ days: ClosedRange<Day>) -> Bool {
        (from ?? days.upperBound) <= days.upperBound && days.lowerBound <= (until ?? days.lowerBound)
    }
}
