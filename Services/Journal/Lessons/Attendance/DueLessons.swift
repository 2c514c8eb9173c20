import Directory
import Foundation
import Kernel
import Postgres

/// The lessons that pupils of one school had to attend on some days: those of their class of that day and of their own
/// groups in it.
/// A cancelled lesson is not among them (AB-6).
struct DueLessons {
    private let stays: SchoolStays
    private let snapshot: TimetableSnapshot
    private let groups: OwnGroups
    private let written: [UUID: [Day: [WrittenLesson]]]
    /// A cache of the lessons by class and day, filled on demand.
    private var slots: [UUID: [Day: [SchoolTimetable.Slot]]] = [:]

    init(of pupils: [UUID], _ stays: SchoolStays, days: ClosedRange<Day>, in transaction: borrowing Transaction) throws {
        let snapshot = try TimetableSnapshot.of(school: stays.school, in: transaction)
        let classes = Set(
            pupils.flatMap { stays.byPupil[$0] ?? [] }.filter { $0.schoolID == stays.school && $0.meets(days) }.map(\.classID))
        self.stays = stays
        self.snapshot = snapshot
        groups = try OwnGroups.of(pupils, in: transaction)
        written = try Self.written(in: classes.sorted(), snapshot, days: days, in: transaction)
    }

    /// Returns the recorded lessons by class and day.
    /// Topics and homework are left out, so that the index `lesson_of_day` alone answers the query.
    private static func written(
        in classes: [UUID], _ snapshot: TimetableSnapshot, days: ClosedRange<Day>, in transaction: borrowing Transaction
    ) throws -> [UUID: [Day: [WrittenLesson]]] {
        let timetable = snapshot.timetable()
        // What several classes have together stands in the journal of the first.
        let journals = Set(classes + classes.flatMap(timetable.partIDs).compactMap { timetable.part($0)?.classIDs.first })
        let lessons = try transaction.records(
            """
            select id, class_id, day, number, subject, group_id from lesson
            where class_id = any(\(journals.sorted())) and day between \(days.lowerBound) and \(days.upperBound)
            """
        ) { row in
            try WrittenLesson(
                id: row["id"], classID: row["class_id"], day: row["day"], number: row["number"], subject: row["subject"], topic: nil,
                homework: nil, works: [:], due: nil, groupID: row["group_id"])
        }
        var written: [UUID: [Day: [WrittenLesson]]] = [:]
        for lesson in lessons {
            for schoolClass in lesson.groupID.flatMap(timetable.part)?.classIDs ?? [lesson.classID] {
                written[schoolClass, default: [:]][lesson.day, default: []].append(lesson)
            }
        }
        return written
    }

    /// The numbers of a pupil's lessons; none on a day when he was not at this school.
    mutating func numbers(of pupil: UUID, on day: Day) -> Set<Int> {
        guard let stay = stays.stay(of: pupil, on: day), stay.schoolID == stays.school else { return [] }
        let timetable = snapshot.timetable(only: stay.classID)
        let all = slots(of: stay.classID, on: day, timetable)
        return Set(groups.own(all, of: pupil, in: stay.classID, on: day, by: timetable).map(\.number))
    }

    /// Classmates of the same groups, who have the same lessons.
    struct Alike: Sendable {
        let pupils: [UUID]
        /// The number of lessons that each of these pupils had, by day; days without lessons are left out.
        let lessons: [Day: Int]
    }

    mutating func alike(among pupils: [UUID], days: ClosedRange<Day>) -> [Alike] {
        Dictionary(grouping: pupils, by: places).values.map { alike in
            let counts = days.map { ($0, numbers(of: alike[0], on: $0).count) }
            return Alike(pupils: alike, lessons: Dictionary(uniqueKeysWithValues: counts.filter { $0.1 > 0 }))
        }
    }

    private struct Place: Hashable {
        let id: UUID
        let from: Day?
        let until: Day?
    }

    /// A pupil's classes, and those of his groups that have lessons in the timetable.
    private func places(of pupil: UUID) -> Set<Place> {
        let timetable = snapshot.timetable()
        let classes = (stays.byPupil[pupil] ?? []).map { Place(id: $0.classID, from: $0.from, until: $0.until) }
        let parts = groups.stays(of: pupil).filter { timetable.part($0.groupID) != nil }
        return Set(classes + parts.map { Place(id: $0.groupID, from: $0.from, until: $0.until) })
    }

    private mutating func slots(of schoolClass: UUID, on day: Day, _ timetable: SchoolTimetable) -> [SchoolTimetable.Slot] {
        if let known = slots[schoolClass]?[day] { return known }
        let planned = timetable.slots(of: schoolClass, on: day)
        let recorded = written[schoolClass]?[day] ?? []
        // Nearly always so, and it spares deriving the identifier of every lesson.
        let isAsPlanned = recorded.allSatisfy { lesson in
            planned.contains { $0.number == lesson.number && $0.part?.id == lesson.groupID && $0.subject == lesson.subject }
        }
        let held = isAsPlanned ? planned : timetable.slots(of: schoolClass, on: day, written: recorded)
        slots[schoolClass, default: [:]][day] = held
        return held
    }
}

extension ClassStay {
    /// Whether the stay includes at least one of these days.
    func meets(_ days: ClosedRange<Day>) -> Bool {
        (from ?? days.upperBound) <= days.upperBound && days.lowerBound <= (until ?? days.lowerBound)
    }
}
