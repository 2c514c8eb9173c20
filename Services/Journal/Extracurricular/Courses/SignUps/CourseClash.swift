import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A lesson, a club or another course that a pupil already has at the hours of a course (CO-4).
struct CourseClash: Sendable, Equatable {
    let time: WeeklyTime
    let what: String

    /// Returns the error message: `В это время вы заняты: среда, 14:00–14:45, Алгебра.`
    func sentence(_ visit: Visit) -> String { visit.tr("You are busy at that time: %@, %@.", time.text(visit), what) }

    /// A weekly lesson, club or programme of the pupil at the course's hours. Changes of single days are ignored.
    static func withLessons(
        of pupil: ChildRecord, _ offer: CourseOffer, _ period: CourseOffer.Period, in transaction: borrowing Transaction
    ) throws -> CourseClash? {
        guard let home = pupil.classID else { return nil }
        let timetable = try SchoolTimetable.of(school: pupil.schoolID, only: home, in: transaction)
        let groups = try OwnGroups.of([pupil.id], in: transaction)
        for time in offer.times {
            for day in period.from...period.until where day.weekday == time.weekday {
                guard timetable.calendar.weekday(followedOn: day) == time.weekday else { continue }
                let usual = timetable.plan(of: home, on: day).filter { $0.change == nil }
                for lesson in groups.own(usual, of: pupil.id, in: home, on: day, by: timetable) {
                    guard let bell = timetable.bell(lesson.number, of: home, onEvery: time.weekday, from: day) else { continue }
                    let held = WeeklyTime(weekday: time.weekday, starts: bell.starts, ends: bell.ends)
                    if held.meets(time) { return CourseClash(time: held, what: lesson.subject) }
                }
            }
        }
        let clubs = try OwnClubs.of(pupil.id, from: period.from, to: period.until, in: transaction)
        let met = (period.from...period.until).lazy.flatMap(clubs.meetings(on:)).first { meeting in
            meeting.source != .courseOffer && offer.times.contains(where: meeting.time.meets)
        }
        return met.map { CourseClash(time: $0.time, what: $0.group.title) }
    }

    /// Returns a clash with another course in which the pupil has a seat or waits for one; nil if there is none.
    static func withCourses(
        of pupil: UUID, _ offer: CourseOffer, _ period: CourseOffer.Period, besides: Set<UUID> = [], in transaction: borrowing Transaction
    ) throws -> CourseClash? {
        let signUps = try SignUp.found("person_id = \(pupil) and offer_id <> \(offer.id)", in: transaction)
            .filter { $0.state.isOpen && !besides.contains($0.offerID) }
        for other in try CourseOffer.found("id = any(\(signUps.map(\.offerID)))", in: transaction) where !other.hasEnded {
            let chosen = other.periods.first { known in signUps.contains { $0.periodID == known.id } }
            guard let chosen, chosen.meets(period), let time = offer.meets(other) else { continue }
            return CourseClash(time: time, what: other.title)
        }
        return nil
    }
}
