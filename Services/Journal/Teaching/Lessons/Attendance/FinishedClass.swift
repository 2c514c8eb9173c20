import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The class in which a pupil still has lessons on the day of his move within the school.
struct FinishedClass {
    let id: UUID
    let timetable: SchoolTimetable
    /// His lessons there, by the subgroups of the day before.
    let slots: [SchoolTimetable.Slot]
    /// Whether he has a mark, an absence or a lateness in one of them.
    let isNoted: Bool
    /// Whether the new class's lessons are his too.
    let isInBoth: Bool

    /// Returns those classes by pupil ID. It sends no statement unless one of the pupils began the day in another class.
    ///
    /// - Parameters:
    ///   - began: where pupils began the day, by pupil ID.
    ///   - timetables: the timetables of their present classes, by class ID.
    ///   - written: the day's recorded lessons of those classes, by class ID and lesson ID.
    ///   - formerWritten: the same of the former classes, from a caller that has read them.
    ///   - isForGates: whether to leave out the one of two classes that is not at school.
    static func all(
        _ began: [UUID: [PupilPlaces.Place]], on day: Day, _ timetables: [UUID: SchoolTimetable], written: [UUID: [UUID: WrittenLesson]],
        formerWritten: [UUID: [UUID: WrittenLesson]]? = nil, isForGates: Bool = true, in tx: borrowing Transaction
    ) throws -> [UUID: FinishedClass] {
        let stays: [ClassStay] = try Directory.stays(ofPupils: began.keys.sorted(), in: tx)
        let eve: Day = day - 1
        var moves: [(former: ClassStay, next: UUID)] = []
        for former in stays where former.until == eve {
            guard let next = stays.first(where: { $0.personID == former.personID && $0.includes(day) }),
                next.schoolID == former.schoolID, next.classID != former.classID, timetables[next.classID] != nil,
                began[former.personID]?.contains(where: { $0.classID == former.classID }) == true
            else { continue }
            moves.append((former: former, next: next.classID))
        }
        guard !moves.isEmpty else { return [:] }
        let snapshots: [UUID: TimetableSnapshot] = try TimetableSnapshot.of(schools: Set(moves.map(\.former.schoolID)), in: tx)
        var left: [UUID: SchoolTimetable] = [:]
        for (former, _) in moves { left[former.classID] = snapshots[former.schoolID]?.timetable(only: former.classID) }
        var recorded: [UUID: [UUID: WrittenLesson]] = formerWritten ?? [:]
        if formerWritten == nil { recorded = try WrittenLesson.of(left, from: day, to: day, in: tx) }
        let groups: OwnGroups = try OwnGroups.of(moves.map(\.former.personID), in: tx)
        let lessons: [UUID] = recorded.values.flatMap(\.keys) + moves.flatMap { Array((written[$0.next] ?? [:]).keys) }
        let cells: [UUID: [UUID: LessonCells]] = try LessonCells.of(Set(lessons).sorted(), in: tx)
        var found: [UUID: FinishedClass] = [:]
        for (former, next) in moves {
            guard let timetable = left[former.classID], let calendar = snapshots[former.schoolID]?.timetable().schoolDays else { continue }
            let pupil: UUID = former.personID
            func hasEntry(_ lesson: UUID) -> Bool {
                cells[lesson]?[pupil].map { !$0.marks.isEmpty || $0.attendance?.state ?? .present != .present } ?? false
            }
            let held: [SchoolTimetable.Slot] = timetable.slots(
                of: former.classID, on: day, written: Array((recorded[former.classID] ?? [:]).values))
            let slots: [SchoolTimetable.Slot] = groups.own(held, of: pupil, in: former.classID, on: eve, by: timetable)
            let isNoted: Bool = slots.contains { hasEntry($0.key(in: former.classID, on: day).lessonID) }
            var spent: DayOfMove = calendar.dayOfMove(
                day, from: former.classID, to: next, hasFormerLessons: !slots.isEmpty, isNotedInFormer: isNoted,
                isNotedInNew: (written[next] ?? [:]).keys.contains { hasEntry($0) })
            // Of two classes, the gates say nothing about the one that is not at school.
            let isAtSchool: Bool = calendar.learningDay(day, of: former.classID, pupil: pupil).isExpectedAtSchool
            if isForGates, spent == .inBoth, isAtSchool != calendar.learningDay(day, of: next, pupil: pupil).isExpectedAtSchool {
                spent = isAtSchool ? .inFormerClass : .inNewClass
            }
            guard spent != .inNewClass else { continue }
            found[pupil] = FinishedClass(
                id: former.classID, timetable: timetable, slots: slots, isNoted: isNoted, isInBoth: spent == .inBoth)
        }
        return found
    }

    /// Returns the IDs of his lessons.
    func lessonIDs(on day: Day) -> [UUID] { slots.map { $0.key(in: id, on: day).lessonID } }
}
