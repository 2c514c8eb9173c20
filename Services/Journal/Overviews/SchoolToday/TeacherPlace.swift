import Foundation
import Kernel
import Web

/// Where the timetable has a teacher at this moment and next, with today's substitutions, in words.
struct TeacherPlace {
    let now: String
    let next: String?

    private struct Engagement {
        /// Nil for a lesson without a bell.
        let bell: SchoolTimetable.Bell?
        let words: String
    }

    /// - Parameter teaches: whether she has weekly hours.
    init(_ facts: TeacherFacts, teaches: Bool, _ visit: Visit) {
        let today: Day = visit.today
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        let isAbsent: Bool = facts.absences.contains { $0.from <= today }
        guard !facts.roles.isEmpty, !isAbsent else {
            now = facts.roles.isEmpty ? visit.tr("Does not work at this school") : visit.tr("Absent today")
            next = nil
            return
        }
        let all: [Engagement] = Self.engagements(facts, visit)
        let running: [Engagement] = all.filter { $0.bell.map { $0.starts <= time && time < $0.ends } ?? false }
        let begins: TimeOfDay? = all.compactMap(\.bell?.starts).filter { time < $0 }.min()
        func words(_ some: [Engagement]) -> String { some.map(\.words).joined(separator: "; ") }
        next = begins.map { begins in visit.tr("Next: %@", words(all.filter { $0.bell?.starts == begins })) }
        if !running.isEmpty {
            now = visit.tr("Now, by the timetable: %@", words(running))
        } else if all.contains(where: { $0.bell == nil }) {
            now = visit.tr("Today, by the timetable: %@", words(all))
        } else if !all.isEmpty {
            now = begins == nil ? visit.tr("Today's lessons are over") : visit.tr("No lesson now")
        } else if teaches {
            now = facts.timetable.whyFree(nil, on: today, visit) ?? visit.tr("No lessons today")
        } else {
            now = visit.tr("No hours in the timetable yet")
        }
    }

    /// Returns the lessons and the groups' meetings that she holds today.
    private static func engagements(_ facts: TeacherFacts, _ visit: Visit) -> [Engagement] {
        let today: Day = visit.today
        let week: TimetableReading = facts.presentWeek
        func engagement(_ bell: SchoolTimetable.Bell?, _ parts: [String?]) -> Engagement {
            let words: [String?] = parts + [bell.map { "\($0.starts.text)–\($0.ends.text)" }]
            return Engagement(bell: bell, words: words.compactMap(\.self).filter { !$0.isEmpty }.joined(separator: " · "))
        }
        let lessons: [Engagement] = (week.lessons[today] ?? []).filter(\.slot.isHeld).map { lesson in
            let slot: SchoolTimetable.Slot = lesson.slot
            return engagement(
                facts.timetable.bell(slot.number, of: lesson.classes[0], on: today),
                [
                    visit.tr("lesson %@", slot.number), slot.subject,
                    week.detail(of: lesson, on: today, for: week.choice, namingRoom: true, visit),
                    ChangeNote(slot, on: today, visit)?.words,
                ])
        }
        let meetings: [Engagement] = week.clubMeetings(on: today).map { meeting in
            engagement(
                SchoolTimetable.Bell(starts: meeting.time.starts, ends: meeting.time.ends),
                [meeting.group.title, meeting.room.map { week.name(of: .room($0), visit) }])
        }
        return lessons + meetings
    }
}
