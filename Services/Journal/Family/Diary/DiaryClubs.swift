import Foundation
import Kernel
import Web

/// A pupil's clubs, courses and programmes in a week of his diary, with what their teachers have recorded (JR-08,
/// DO-4).
struct DiaryClubs: Sendable {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        /// The hours, the room and the topic, as far as they are known.
        let detail: String
        /// The pupil's mark, or else the sign of his absence.
        let sign: MarkCell?
        let isNow: Bool
        /// Whether it does not take place for this pupil, who is kept at home.
        var isOff: Bool = false
    }

    let own: OwnClubs
    /// The recorded lessons, by club ID and lesson ID.
    let written: [UUID: [UUID: WrittenLesson]]
    /// The pupil's marks and attendance, by lesson ID.
    let cells: [UUID: LessonCells]
    let seesAbsence: Bool

    /// The day's meetings, then the lessons that were recorded outside their group's hours. His own subjects are not among them.
    ///
    /// - Parameter time: the time of day now.
    func rows(on day: Day, at time: TimeOfDay, _ days: ChildDays, _ visit: Visit) -> [Row] {
        let meetings = own.plan(on: day).filter { !days.isSubject($0.group, on: day) }
        let planned = meetings.map { meeting -> Row in
            // A mark shows that he was there before the period was entered.
            if meeting.isCancelled || days.isKept(from: meeting), cells[meeting.id]?.mark == nil {
                return Row(title: meeting.group.title, detail: visit.tr("cancelled"), sign: nil, isNow: false, isOff: true)
            }
            let substitution: String? = meeting.change?.kind == .replaced ? visit.tr("substitution") : nil
            let words = [meeting.hours, meeting.room.map { visit.tr("Room %@", $0) }, substitution, meeting.change?.remark]
            return row(meeting.group, lesson: meeting.id, words, isNow: meeting.isRunning(at: time, on: visit.today))
        }
        let groups: [ClubTimetable.Group] = own.groups.filter { own.belongs(to: $0.id, on: day) && !days.isSubject($0, on: day) }
        let unplanned: [Row] = groups.flatMap { group -> [Row] in
            let lessons: [WrittenLesson] = (written[group.id] ?? [:]).values.filter { lesson in
                lesson.day == day && !meetings.contains { $0.id == lesson.id }
            }
            return lessons.sorted { $0.number < $1.number }.map { row(group, lesson: $0.id, [], isNow: false) }
        }
        return planned + unplanned
    }

    private func row(_ group: ClubTimetable.Group, lesson: UUID, _ words: [String?], isNow: Bool) -> Row {
        let cell = cells[lesson]
        let absence = seesAbsence ? cell?.attendance.flatMap { RegisterSign.text($0.state, $0.reason) } : nil
        return Row(
            title: group.title, detail: (words + [written[group.id]?[lesson]?.topic]).compactMap(\.self).joined(separator: " · "),
            sign: (cell?.allMarks ?? absence).map { MarkCell($0) }, isNow: isNow)
    }
}
