import Foundation
import Kernel

extension SchoolTimetable {
    /// A lesson as its teacher has it: with everybody who learns there, once however many classes they come from
    /// (LS-5).
    struct Meeting: Sendable, Equatable {
        struct Lesson: Sendable, Equatable {
            let key: LessonKey
            let slot: Slot
        }

        var classes: [UUID]
        /// The lessons that are held together: one per class, or a single one if the classes form one group.
        private(set) var lessons: [Lesson]

        init(_ slot: Slot, of schoolClass: UUID, on day: Day) {
            classes = [schoolClass]
            lessons = [Lesson(key: slot.key(in: schoolClass, on: day), slot: slot)]
        }

        var slot: Slot { lessons[0].slot }
        /// The identifier that pages use; it stays when the lesson is changed or moved.
        var id: UUID { slot.change?.lesson ?? lessons[0].key.lessonID }

        fileprivate mutating func join(_ other: Meeting) {
            classes += other.classes
            for lesson in other.lessons where !lessons.contains(where: { $0.key == lesson.key }) { lessons.append(lesson) }
        }
    }

    /// The key by which lessons of several classes are merged into one meeting.
    private struct Place: Hashable {
        let number: Int
        /// In two shifts the same number is not the same time. A group of several classes follows the bells of its first.
        let bell: Bell?
        let subject: String
        let rooms: [String]
        let teachers: [UUID]
        /// The title or ID of the group, which keeps different groups from being merged; nil for classes with a
        /// teacher.
        let group: String?
        let isHeld: Bool
    }

    /// The school's lessons of a day in the order in which they begin, one for each group.
    /// Cancelled and moved ones are included.
    ///
    /// - Parameter order: the classes of the school.
    func meetings(on day: Day, order: [UUID]) -> [Meeting] {
        var found: [Meeting] = []
        var places: [Place: Int] = [:]
        for schoolClass in order {
            for slot in plan(of: schoolClass, on: day) {
                // Classes that sit in one room with one teacher learn together, whether anybody has made a group of them or not.
                // So do the parts of two classes that are called the same; two parts of one class never are.
                let group =
                    slot.teachers.isEmpty ? (slot.part?.id ?? schoolClass).text : slot.part.map { $0.isWhole ? $0.id.text : $0.title }
                let place = Place(
                    number: slot.number, bell: bell(slot.number, of: slot.part?.classIDs.first ?? schoolClass, on: day),
                    subject: slot.subject, rooms: slot.rooms, teachers: slot.teachers, group: group, isHeld: slot.isHeld)
                let meeting = Meeting(slot, of: schoolClass, on: day)
                if let index = places[place] {
                    found[index].join(meeting)
                } else {
                    places[place] = found.count
                    found.append(meeting)
                }
            }
        }
        // A teacher of two shifts has the first lesson of the second after the last of the first.
        let begins = found.map { meeting in bell(meeting.slot.number, of: meeting.classes[0], on: day)?.starts.minutes }
        guard begins.allSatisfy({ $0 != nil }) else { return found.sorted { $0.slot.number < $1.slot.number } }
        return zip(found, begins).map { (meeting: $0, begins: $1 ?? 0) }
            .sorted { ($0.begins, $0.meeting.slot.number) < ($1.begins, $1.meeting.slot.number) }.map(\.meeting)
    }
}
