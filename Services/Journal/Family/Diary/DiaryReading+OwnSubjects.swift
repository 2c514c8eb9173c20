import Directory
import Events
import Foundation
import Kernel
import Web

extension DiaryReading {
    /// Returns a day's meetings in the subjects that the pupil takes apart from his class, cancelled ones included.
    func ownMeetings(on day: Day) -> [ClubTimetable.Meeting] {
        clubs.own.plan(on: day).filter { childDays.isSubject($0.group, on: day) }
    }

    /// Returns the homework of a day that stands in no lesson's row, that of clubs included.
    func looseTasks(on day: Day, in classID: UUID) -> [DueHomework.Task] {
        (due[classID]?.loose(on: day) ?? []) + groupHomework.tasks(on: day, besides: ownMeetings(on: day).map(\.id))
    }

    /// Puts the lessons of his own subjects among the rows of his class's lessons, by their hours (HM-7).
    func addingOwnLessons(to ofClass: [DiaryPage.Row], on day: Day, _ homework: DiaryPage.Tasks, _ visit: Visit) -> [DiaryPage.Row] {
        let groups: [ClubTimetable.Group] = clubs.own.groups.filter { childDays.isSubject($0, on: day) }
        guard !groups.isEmpty, let classID = places?.place(on: day).classID else { return ofClass }
        let meetings: [ClubTimetable.Meeting] = ownMeetings(on: day)
        var rows: [DiaryPage.Row] = ofClass
        for meeting in meetings {
            let later: Int? = rows.firstIndex { row in
                timetables[classID]?.bell(row.number, of: classID, on: day).map { meeting.time.starts < $0.starts } == true
            }
            rows.insert(row(meeting.key, in: meeting.group, meeting, homework, visit), at: later ?? rows.count)
        }
        for group in groups {
            let numbers: [Int] = (clubs.written[group.id] ?? [:]).values.filter { lesson in
                lesson.day == day && !meetings.contains { $0.id == lesson.id }
            }.map(\.number)
            rows += numbers.sorted().map { row(LessonKey(classID: group.id, day: day, number: $0), in: group, nil, homework, visit) }
        }
        return rows
    }

    /// - Parameter meeting: nil for a lesson that was recorded outside the group's hours.
    private func row(
        _ key: LessonKey, in group: ClubTimetable.Group, _ meeting: ClubTimetable.Meeting?, _ homework: DiaryPage.Tasks, _ visit: Visit
    ) -> DiaryPage.Row {
        let id: String = "l-\(key.lessonID.text)"
        let lesson: WrittenLesson? = clubs.written[group.id]?[key.lessonID]
        let cell: LessonCells? = clubs.cells[key.lessonID]
        let marks: [DiaryPage.Mark] = self.marks(cell, in: key.lessonID, lesson, id: id, visit)
        let noted: (words: String, sign: String?)? = absence(in: cell, visit)
        let isOff: Bool = marks.isEmpty && meeting.map { $0.isCancelled || childDays.isKept(from: $0) } == true
        let hours: [String?] = [
            meeting?.hours, group.purpose == .individual ? visit.tr("takes it individually") : group.title,
            meeting?.room.map { visit.tr("Room %@", $0) }, meeting?.change?.kind == .replaced ? visit.tr("substitution") : nil,
            meeting?.change?.remark,
        ]
        return DiaryPage.Row(
            number: key.number, subject: group.subject, homework: lesson?.homework ?? "",
            due: homework.shown(groupHomework.tasks(for: key.lessonID), for: key.day), topic: lesson?.topic, mark: marks.first,
            others: Array(marks.dropFirst()), absence: noted?.words, absenceSign: noted?.sign,
            isNow: !isOff && meeting?.isRunning(at: visit.zone.timeOfDay(of: visit.now), on: visit.today) == true, rowID: id,
            change: isOff ? ChangeNote(instead: nil, isOff: true, words: visit.tr("cancelled")) : nil,
            link: isOff ? nil : links[key.lessonID], hours: hours.compactMap(\.self).joined(separator: " · "))
    }
}
