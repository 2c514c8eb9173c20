import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Today's lessons at a terminal (AC-15): when, what, where; no name of a pupil or a teacher, no mark (ID-33).
package struct KioskTodayPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        let time: String
        let subject: String
        let room: String?
        let isNow: Bool
    }

    package static let template = "kiosk/today"
    package let title: String
    package let section = "kiosk-today"
    let day: String
    /// What rings today alone.
    let short: String?
    /// Why and until when the class is at home. A pupil's own period is not for a screen in the hall.
    let atHome: String?
    let lessons: [Row]
    /// Clubs, courses and programmes.
    let afterLessons: [Row]
    let noLessons: StateBlock?

    package init(for visit: Visit, _ guest: KioskGuest, _ database: Database) async throws {
        let today = visit.today
        let (found, clubs) = try await database.read { tx -> ((SchoolTimetable, [SchoolTimetable.Slot], UUID)?, OwnClubs) in
            guard let child = try Directory.child(guest.pupil, in: tx) else { throw Problem.notFound }
            let clubs = try OwnClubs.of(child.id, from: today, to: today, in: tx)
            guard let classID = child.classID else { return (nil, clubs) }
            let timetable = try SchoolTimetable.of(school: child.schoolID, only: classID, in: tx)
            let groups = try OwnGroups.of([child.id], in: tx)
            let slots = groups.own(timetable.slots(of: classID, on: today), of: child.id, in: classID, on: today, by: timetable)
            return ((timetable, slots, classID), clubs)
        }
        let time = visit.zone.timeOfDay(of: visit.now)
        title = visit.tr("Today")
        day = visit.format.longDate(today)
        short = found?.0.shortDay(today)
        atHome = found.flatMap { timetable, _, classID in
            timetable.schoolDays.learningDay(today, of: classID).namedPeriod.map { AtHomeWords.sentence($0, visit) }
        }
        lessons = (found?.1 ?? []).map { slot in
            let bell = found.flatMap { timetable, _, classID in timetable.bell(slot.number, of: classID, on: today) }
            return Row(
                number: slot.number, time: bell.map { "\($0.starts.text)–\($0.ends.text)" } ?? "", subject: slot.subject, room: slot.room,
                isNow: bell.map { $0.starts <= time && time < $0.ends } ?? false)
        }
        let closedSchool: UUID? = found.flatMap { timetable, _, classID in
            timetable.schoolDays.learningDay(today, of: classID).keepsFromClubs ? timetable.school : nil
        }
        afterLessons = clubs.meetings(on: today).filter { $0.group.schoolID != closedSchool }.map {
            Row(number: ClubLessons.number, time: $0.hours, subject: $0.group.title, room: $0.room, isNow: $0.isRunning(at: time, on: today))
        }
        let routine: String? = found.flatMap { timetable, _, classID in
            timetable.routineWords(timetable.schoolDays.learningDay(today, of: classID), on: today, visit)
        }
        let heading: String = routine ?? visit.tr("No lessons today")
        noLessons = lessons.isEmpty && afterLessons.isEmpty ? .empty(heading, visit.tr("Have a good day.")) : nil
    }
}
