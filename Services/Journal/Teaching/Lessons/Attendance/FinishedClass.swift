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

    /// Returns those classes by pupil ID. It sends no statement unless one of the pupils changes class on the day.
    ///
    /// - Parameters:
    ///   - moves: the places of the pupils whom an order has moved during the day.
    ///   - timetables: the timetables of their present classes, by class ID.
    ///   - written: the day's recorded lessons of those classes, by class ID and lesson ID.
    ///   - formerWritten: the same of the former classes, from a caller that has read them.
    ///   - isForGates: whether to leave out the one of two classes that is not at school.
    static func all(
        _ moves: [DayPlaces], on day: Day, _ timetables: [UUID: SchoolTimetable], written: [UUID: [UUID: WrittenLesson]],
        formerWritten: [UUID: [UUID: WrittenLesson]]? = nil, isForGates: Bool = true, in tx: borrowing Transaction
    ) throws -> [UUID: FinishedClass] {
        let changes: [DayPlaces] = moves.filter { $0.classChange.flatMap { timetables[$0.next.classID] } != nil }
        let formers: [DayPlaces.Place] = changes.compactMap { $0.classChange?.former }
        guard !formers.isEmpty else { return [:] }
        let snapshots: [UUID: TimetableSnapshot] = try TimetableSnapshot.of(schools: Set(formers.map(\.schoolID)), in: tx)
        var left: [UUID: SchoolTimetable] = [:]
        for former in formers { left[former.classID] = snapshots[former.schoolID]?.timetable(only: former.classID) }
        if formerWritten == nil {
            try tx.prefetch([WrittenLesson.query(of: left, from: day, to: day), OwnGroups.query(of: changes.map(\.pupilID))])
        }
        let recorded: [UUID: [UUID: WrittenLesson]] = try (formerWritten ?? WrittenLesson.of(left, from: day, to: day, in: tx))
            .merging(written) { $1 }
        let groups: OwnGroups = try OwnGroups.of(changes.map(\.pupilID), in: tx)
        let lessons: [UUID] = Set(changes.flatMap(\.classIDs)).flatMap { Array((recorded[$0] ?? [:]).keys) }
        let cells: [UUID: [UUID: LessonCells]] = try LessonCells.of(Set(lessons).sorted(), in: tx)
        var found: [UUID: FinishedClass] = [:]
        for places in changes {
            let own: DayOfPupil<KeyedSlot> = groups.day(
                places, timetables.merging(left) { $1 }, written: recorded, cells: cells.compactMapValues { $0[places.pupilID] })
            guard let former = own.former, former.isOwn, let timetable = left[former.place.classID] else { continue }
            // Of two classes, the gates say nothing about the one that is not at school.
            let isAtSchool: Bool = former.learning.isExpectedAtSchool
            let hasOneAtSchool: Bool = isForGates && own.isInBoth && isAtSchool != own.ordered?.learning.isExpectedAtSchool
            guard isAtSchool || !hasOneAtSchool else { continue }
            found[places.pupilID] = FinishedClass(
                id: former.place.classID, timetable: timetable, slots: former.lessons.map(\.slot), isNoted: former.isNoted,
                isInBoth: own.isInBoth && !hasOneAtSchool)
        }
        return found
    }

    /// Returns the IDs of his lessons.
    func lessonIDs(on day: Day) -> [UUID] { slots.map { $0.key(in: id, on: day).lessonID } }
}
