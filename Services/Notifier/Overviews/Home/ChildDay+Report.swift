import Directory
import Events
import Foundation
import Kernel

extension ChildDay {
    /// What a report of this day knows beside the notices.
    var background: ChildReport.Background {
        ChildReport.Background(
            childID: child.id, isWoman: isWoman, today: day, showsAmounts: showsAmounts,
            topUp: notices.contains(where: standing.needsMoney) ? account?.topUp(for: child.id) : nil,
            isRepresentative: sharing.tellsAbsence == true, notes: notes, taught: taught)
    }

    /// When the lesson of a mark or an absence began, of several the first; nil for anything else.
    func lessonTime(of matter: Matter) -> Date? {
        let own: [LessonSlot] = registerLessons.filter { (lesson: LessonSlot) -> Bool in
            !lesson.isClub && matter.notices.contains { $0.isAbout(lesson, among: registerLessons) }
        }
        return own.map { zone.date(day, $0.startsAt) }.min()
    }

    /// Whether the child was in a lesson; unknown to a reader without the topic of attendance, and until it begins.
    func attendance(of lesson: LessonSlot) -> LessonPresence {
        guard sharing.attendance, zone.date(day, lesson.startsAt) <= now else { return .unknown }
        let isWritten: Bool = writtenLessons.contains {
            LessonNumber.isSame($0.number, $0.subject, as: lesson.number, lesson.subject) && $0.mayBe(lesson.lessonID)
        }
        let own: [Notice] = notices.filter { !$0.isOfOtherShift(than: lesson, among: registerLessons) }
        return LessonPresence(
            number: lesson.number, lesson, on: day, isWritten: isWritten, own,
            notes ?? [], gateGap: horizon?.missingSince,
            in: zone)
    }

    /// When the lessons begin of which nobody has said whether the child was there.
    var lessonsOfUnknownPresence: Set<TimeOfDay> {
        Set(lessons.filter { !$0.isClub && attendance(of: $0) == .unknown }.map(\.startsAt))
    }
}
