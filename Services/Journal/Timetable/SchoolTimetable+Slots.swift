import Events
import Foundation
import Kernel

extension SchoolTimetable {
    /// A part of a class that learns by itself, or several classes that learn together.
    package struct Part: Sendable, Hashable {
        package let id: UUID
        package let title: String
        /// The first is the class in whose journal its lessons stand.
        package let classIDs: [UUID]
        /// Whether all pupils of its classes are in it.
        let isWhole: Bool
    }

    package struct Slot: Sendable, Equatable {
        package let number: Int
        package let subject: String
        let rooms: [String]
        let teachers: [UUID]
        /// Who learns; nil for the whole class.
        package var part: Part?
        /// What is otherwise on this day than in the timetable.
        package var change: LessonChange?
        /// Whether it is held here and now: neither cancelled nor moved to another hour.
        var isHeld: Bool = true
        /// Whether it would be held here, if a period at home did not cancel it.
        var isSuspended: Bool = false

        /// `214`, `214, 215`.
        var room: String? { rooms.isEmpty ? nil : rooms.joined(separator: ", ") }

        /// Where it stands in the books.
        package func key(in schoolClass: UUID, on day: Day) -> LessonKey {
            var key: LessonKey = LessonKey(classID: part?.classIDs.first ?? schoolClass, day: day, number: number, groupID: part?.id)
            if let own = change?.heldID, own != key.lessonID { key.ownID = own }
            return key
        }
    }

    package struct Bell: Sendable, Hashable {
        package let starts: TimeOfDay
        package let ends: TimeOfDay
    }
}
