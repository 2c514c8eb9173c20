import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The events of a child's calendar: lessons with their changes, rooms, homework and control works;
/// clubs; trips; days off.
enum SchoolEvents {
    /// How many days back and ahead.
    static let back = 7
    static let ahead = 35

    /// - Parameters:
    ///   - holidays: what the days between two terms are called.
    ///   - cancelled: the title of a cancelled lesson from its usual one. Not every calendar program shows `STATUS`.
    /// - Returns: nil for a child who has no class and is given none by a scheduled change of year.
    static func of(
        _ child: ChildRecord, on today: Day, _ zone: SchoolZone, holidays: String, cancelled: (String) -> String,
        in transaction: borrowing Transaction
    ) throws -> [ICalendar.Event]? {
        let snapshot = try TimetableSnapshot.of(school: child.schoolID, in: transaction)
        // Before the change of year the class had other pupils.
        let from = min(today, max(today - back, snapshot.calendar.lastTurn ?? today - back))
        let to = today + ahead
        let present = child.classID.map { PastPlaces([], present: .init(schoolID: child.schoolID, classID: $0)) }
        let places = try PastPlaces.adding(
            comingOf: child, to: present, through: to, snapshot.calendar, in: transaction)
        guard let places else { return nil }
        var lessons: [ICalendar.Event] = []
        for place in places.places(from: from, to: to) where place.classID != child.id {
            let days = (from...to).filter { places.place(on: $0) == place }
            guard let first = days.first, let last = days.last else { continue }
            lessons += try Self.lessons(
                of: child, in: place.classID, from: first, to: last, snapshot.timetable(only: place.classID),
                today: today,
                zone, cancelled: cancelled, in: transaction)
        }
        let own = try OwnClubs.of(child.id, from: from, to: to, in: transaction)
        let clubs = (from...to).flatMap(own.meetings(on:)).map { meeting in
            ICalendar.Event(
                id: meeting.id.text,
                time: .from(zone.date(meeting.day, meeting.time.starts), to: zone.date(meeting.day, meeting.time.ends)),
                title: meeting.group.title, place: meeting.room)
        }
        let trips: [ICalendar.Event] = try TripPlace.of([child.id], from: from, to: today + 366, in: transaction).map {
            ICalendar.Event(
                id: $0.id.text, time: .from(zone.date($0.from, $0.leavesAt), to: zone.date($0.until, $0.returnsAt)),
                title: $0.title, place: $0.destination.isEmpty ? nil : $0.destination)
        }
        return lessons + clubs + trips + daysOff(snapshot.calendar, from: from, holidays: holidays)
    }

    private static func lessons(
        of child: ChildRecord, in schoolClass: UUID, from: Day, to: Day, _ timetable: SchoolTimetable, today: Day,
        _ zone: SchoolZone, cancelled: (String) -> String, in transaction: borrowing Transaction
    ) throws -> [ICalendar.Event] {
        let names = try TeacherNames(of: timetable, in: transaction)
        let written = try WrittenLesson.of(schoolClass, from: from, to: to, in: transaction)
        let groups = try OwnGroups.of([child.id], in: transaction)
        let due = try DueHomework.of(child.id, in: schoolClass, from: from, to: to, timetable, groups, in: transaction)
        let planned = try ControlWork.of(schoolClass, timetable, from: from, to: to, today: today, in: transaction)
            .filter { !$0.isOfLessonPlan || $0.day >= today }
        return (from...to).flatMap { day -> [ICalendar.Event] in
            let own = groups.own(timetable.plan(of: schoolClass, on: day), of: child.id, in: schoolClass, on: day, by: timetable)
            return own.compactMap { slot -> ICalendar.Event? in
                guard let lesson = timetable.announced(slot, of: schoolClass, on: day, names) else { return nil }
                var works = (written[lesson.lessonID]?.works ?? [:]).sorted { $0.key < $1.key }.compactMap(\.value.title)
                if works.isEmpty { works = planned.filter { $0.isWritten(in: slot, on: day) }.map(\.title) }
                let homework = due.tasks(for: slot, on: day).map(\.text).joined(separator: "\n")
                let title = works.isEmpty ? lesson.subject : "\(lesson.subject): \(works.joined(separator: ", "))"
                return ICalendar.Event(
                    id: lesson.lessonID.text, time: .from(zone.date(day, lesson.startsAt), to: zone.date(day, lesson.endsAt)),
                    title: lesson.isCancelled ? cancelled(title) : title, place: lesson.room,
                    words: [lesson.teacher, homework.isEmpty ? nil : homework].compactMap(\.self).joined(separator: "\n"),
                    isCancelled: lesson.isCancelled)
            }
        }
    }

    /// Holidays of the calendar, and the days between two terms.
    static func daysOff(_ calendar: SchoolCalendar, from: Day, holidays: String) -> [ICalendar.Event] {
        let named = calendar.unusual.filter { $0.value.worksAs == nil && $0.key >= from }.sorted { $0.key < $1.key }.map { day, off in
            ICalendar.Event(id: "off-\(day)", time: .days(day, day), title: off.name)
        }
        let terms = calendar.terms(of: nil)
        let between = zip(terms, terms.dropFirst()).filter { term, next in
            next.starts > from && calendar.endOfHolidays(on: term.ends + 1) == next.starts - 1
        }.map { term, next in
            ICalendar.Event(id: "holidays-\(term.ends)", time: .days(term.ends + 1, next.starts - 1), title: holidays)
        }
        return named + between
    }
}
