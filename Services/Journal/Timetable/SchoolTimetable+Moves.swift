import Events
import Foundation
import Kernel

extension SchoolTimetable {
    /// The lessons of a class that are moved within a day, away from it or into it; nil when there are none.
    func moves(of schoolClass: UUID, on day: Day) -> [LessonMove]? {
        guard !changed(on: day).isEmpty else { return nil }
        func hour(_ place: LessonChange.Place) -> LessonMove.Hour {
            LessonMove.Hour(day: place.day, number: place.number, endsAt: bell(place.number, of: schoolClass, on: place.day)?.ends)
        }
        // A lesson that is moved within the day stands in its plan twice.
        var seen: Set<UUID> = []
        let moves = plan(of: schoolClass, on: day).compactMap { slot -> LessonMove? in
            guard let change = slot.change, let home = change.home, !change.isCancelled, change.held != home,
                seen.insert(change.lesson).inserted
            else { return nil }
            return LessonMove(
                lessonID: change.lesson, subject: change.now.subject, groupID: slot.part.flatMap { $0.isWhole ? nil : $0.id },
                from: hour(home), to: hour(change.held))
        }
        return moves.isEmpty ? nil : moves
    }
}
