import Events
import Foundation
import Kernel
import Web

/// Days and lessons as they stand inside a sentence.
extension Words {
    /// «на завтра», «на среду», «на 11 января».
    func due(_ day: Day, seenFrom today: Day) -> String {
        switch today.days(until: day) {
        case 1: return tr("for tomorrow")
        case 2...6:
            let names = [
                tr("for Monday"), tr("for Tuesday"), tr("for Wednesday"), tr("for Thursday"), tr("for Friday"), tr("for Saturday"),
                tr("for Sunday"),
            ]
            return names[day.weekday - 1]
        default: return tr("due %@", format.date(day))
        }
    }

    /// «Понедельник» within the coming six days, and «Понедельник, 11 января» after them.
    func title(ofDay day: Day, seenFrom today: Day) -> String { day <= today + 6 ? format.weekdayTitle(day) : format.longDate(day) }

    /// «алгебра, история; ещё не записано: физика»; nil without subjects.
    func homeworkInShort(_ subjects: [SubjectHomework]) -> String? {
        guard !subjects.isEmpty else { return nil }
        let set: [String] = subjects.filter { $0.state.task != nil }.map { subjectInSentence($0.subject) }
        let unwritten: [String] = subjects.filter { $0.state == .notWritten }.map { subjectInSentence($0.subject) }
        let parts: [String] = [
            set.isEmpty ? nil : set.joined(separator: ", "),
            unwritten.isEmpty ? nil : tr("not entered yet: %@", unwritten.joined(separator: ", ")),
        ].compactMap(\.self)
        return parts.isEmpty ? tr("nothing is set") : parts.joined(separator: "; ")
    }

    /// «на втором уроке».
    func inLesson(_ number: Int) -> String {
        guard !LessonNumber.isOfMeeting(number) else { return tr("in a lesson") }
        let names = [
            tr("in the first lesson"), tr("in the second lesson"), tr("in the third lesson"), tr("in the fourth lesson"),
            tr("in the fifth lesson"), tr("in the sixth lesson"), tr("in the seventh lesson"), tr("in the eighth lesson"),
        ]
        return names.indices.contains(number - 1) ? names[number - 1] : tr("in lesson %@", number)
    }

    /// «кабинет 12», but «Малый зал».
    func room(_ name: String) -> String { name.first?.isNumber == true ? tr("room %@", name) : name }

    /// Returns the timeline's caption about the current or next lesson; empty unless the day is today.
    func caption(of day: ChildDay) -> String {
        guard day.isToday, (day.trip?.ends ?? day.now) <= day.now, let last = day.timetable.last else { return "" }
        let time = zone.timeOfDay(of: day.now)
        func title(_ lesson: LessonSlot) -> String { lesson.isClub ? lesson.subject : subjectInSentence(lesson.subject) }
        if let lesson = day.current, !lesson.isClub, case .inside = day.presence, day.gateGap == nil, !day.isMarkedAbsent(from: lesson) {
            return "\(inLesson(lesson.number)), \(title(lesson))" + (lesson.room.map { " · " + room($0) } ?? "")
        }
        if let lesson = day.timetable.running(at: time, pickups: day.notices.compactMap(\.pickup)) {
            return tr("now: %@, until %@", title(lesson), lesson.endsAt.text)
        }
        if let lesson = day.timetable.first(where: { $0.startsAt > time }) {
            return tr("next at %@: %@", lesson.startsAt.text, title(lesson))
        }
        if day.routine != nil, !day.areLessonsOver { return "" }
        return last.isClub ? tr("classes are over") : tr("lessons are over")
    }
}

extension [LessonSlot] {
    /// Returns what a child has at a time. A lesson outranks a group's meeting, and a meeting is over for a child who was collected.
    func running(at time: TimeOfDay, pickups: [PickupNews]) -> LessonSlot? {
        let departures: [TimeOfDay] = pickups.filter { !$0.isCorrection && !$0.hasReturned }.map(\.time)
        let held: [LessonSlot] = filter { $0.startsAt <= time && time < $0.endsAt }
        return held.first { !$0.isClub } ?? held.first { meeting in departures.allSatisfy { $0 < meeting.startsAt } }
    }
}
