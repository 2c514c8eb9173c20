import Foundation
import Kernel

/// Counts a gradebook's coming lessons before and after a change, as its plan does.
struct LessonPositions {
    private let lessons: BookLessons
    private let old: [LessonChange.Place]
    private let new: [LessonChange.Place]

    init(_ lessons: BookLessons, of book: PlannedRecords.Book) {
        func coming(_ keys: [LessonKey], _ begun: Set<UUID>) -> [LessonChange.Place] {
            keys.filter { $0.classID == book.classID && $0.groupID == book.groupID && !begun.contains($0.lessonID) }.map(\.dayAndNumber)
        }
        self.lessons = lessons
        old = coming(lessons.old, lessons.formerlyBegun)
        new = coming(lessons.new, lessons.begun)
    }

    /// Returns how many coming lessons precede an hour after the change.
    func position(of place: LessonChange.Place) -> Int { new.prefix { $0.precedes(place) }.count }

    /// Returns how many coming lessons may precede a preparation; nil if it goes wherever its own lesson is.
    func limit(of record: PlannedRecords.Lesson) -> Int? {
        let own: UUID = record.origin?.lesson ?? record.id
        if let was = lessons.oldByID[own], let now = lessons.newByID[own], was.dayAndNumber != now.dayAndNumber { return nil }
        return formerPosition(of: record).map { $0 + max(0, record.spare) }
    }

    /// Returns a preparation's spare lessons once it is stored under the identifier `target`.
    func spare(of record: PlannedRecords.Lesson, at target: UUID) -> Int {
        guard let former = formerPosition(of: record) else { return 0 }
        return former + record.spare - (lessons.newByID[target].map { position(of: $0.dayAndNumber) } ?? new.count)
    }

    /// A preparation that waits for a lesson comes after all lessons.
    private func formerPosition(of record: PlannedRecords.Lesson) -> Int? {
        guard let place = lessons.oldByID[record.id]?.dayAndNumber else { return record.origin == nil ? nil : old.count }
        return old.prefix { $0.precedes(place) }.count
    }
}
