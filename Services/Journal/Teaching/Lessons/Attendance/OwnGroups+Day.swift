import Directory
import Events
import Foundation
import Kernel

/// A lesson of the timetable with its place in the books.
struct KeyedSlot: ClassLesson {
    let slot: SchoolTimetable.Slot
    let key: LessonKey

    var outline: LessonOutline { LessonOutline(id: key.lessonID, subject: slot.subject, groupID: slot.part?.id) }
}

extension OwnGroups {
    /// Returns a pupil's day by Journal's own timetables and registers.
    ///
    /// - Parameters:
    ///   - timetables: those of his classes, by class ID.
    ///   - written: the recorded lessons of those classes, by class ID and lesson ID.
    ///   - cells: his own cells, by lesson ID.
    func day(
        _ places: DayPlaces, seenAt: Set<UUID> = [], _ timetables: [UUID: SchoolTimetable], written: [UUID: [UUID: WrittenLesson]],
        cells: [UUID: LessonCells]
    ) -> DayOfPupil<KeyedSlot> {
        let day: Day = places.day
        let noted: Set<UUID> = Set(cells.filter { !$1.marks.isEmpty || $1.attendance?.state ?? .present != .present }.keys)
        return DayOfPupil<KeyedSlot>(places, seenAt: seenAt, noted: noted) { place, groupsOn in
            let id: UUID = place.classID
            guard let timetable = timetables[id] else { return .init(lessons: [], groups: [UUID: String](), calendar: SchoolDays()) }
            let recorded: [WrittenLesson] = (written[id] ?? [:]).values.filter { $0.day == day }
            let held: [SchoolTimetable.Slot] = timetable.slots(of: id, on: day, written: recorded)
            return .init(
                lessons: held.map { KeyedSlot(slot: $0, key: $0.key(in: id, on: day)) },
                groups: InClass(stays: stays(of: places.pupilID), schoolClass: id, day: groupsOn, timetable: timetable),
                calendar: timetable.schoolDays)
        }
    }
}
