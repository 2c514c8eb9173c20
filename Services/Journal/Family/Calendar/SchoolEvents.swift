import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The events of a child's calendar: lessons with their changes, rooms, homework and control works;
/// clubs; trips; days off; periods at home.
enum SchoolEvents {
    /// How many days back and ahead.
    static let back = 7
    static let ahead = 35

    /// - Parameters:
    ///   - holidays: what the days between two terms are called.
    ///   - cancelled: the title of a cancelled lesson from its usual one. Not every calendar program shows `STATUS`.
    ///   - remote: what stands in place of a remote lesson's room.
    ///   - atHome: the events of the child's periods at home.
    /// - Returns: nil for a child who has no class, had none and is given none.
    static func of(
        _ child: ChildRecord, on today: Day, _ zone: SchoolZone, holidays: String, cancelled: (String) -> String, remote: String? = nil,
        atHome: (ChildDays) -> [ICalendar.Event] = { _ in [] }, in transaction: borrowing Transaction
    ) throws -> [ICalendar.Event]? {
        let snapshot = try TimetableSnapshot.of(school: child.schoolID, in: transaction)
        // Before the change of year the class had other pupils.
        let from = min(today, max(today - back, snapshot.calendar.lastTurn ?? today - back))
        let to = today + ahead
        guard let places = try PupilPlaces(of: child, in: transaction) else { return nil }
        let homes: [PupilPlaces.Place] = places.places(from: from, to: to).filter { $0.classID != child.id }
        let others: Set<UUID> = Set(homes.map(\.schoolID)).subtracting([child.schoolID])
        var snapshots: [UUID: TimetableSnapshot] = others.isEmpty ? [:] : try TimetableSnapshot.of(schools: others, in: transaction)
        snapshots[child.schoolID] = snapshot
        let childDays: ChildDays = ChildDays(
            child: child.id, places: places, calendars: snapshots.mapValues { $0.timetable().schoolDays },
            outside: try OutsideMarks.schools(among: Set(snapshots.keys), nil, in: transaction))
        var lessons: [ICalendar.Event] = []
        for place in homes {
            let days: [Day] = (from...to).filter { places.place(on: $0) == place }
            guard let first = days.first, let last = days.last, let there = snapshots[place.schoolID] else { continue }
            lessons += try Self.lessons(
                of: child, in: place.classID, on: days, there.timetable(only: place.classID), today: today,
                isOpen: places.sight(of: place.classID, from: first, to: last) != .timetable && !childDays.outside.contains(place.schoolID),
                place.schoolID == child.schoolID ? zone : Directory.zone(of: place.schoolID, in: transaction), cancelled: cancelled,
                childDays, remote: remote, in: transaction)
        }
        let own = try OwnClubs.of(child.id, from: from, to: to, in: transaction)
        let homework: GroupHomework = try GroupHomework(own, childDays, from: from, to: to, in: transaction)
        let clubs = (from...to).flatMap(own.plan(on:)).map { meeting -> ICalendar.Event in
            let isOff: Bool = meeting.isCancelled || childDays.isKept(from: meeting)
            let title: String = childDays.title(of: meeting.group, on: meeting.day)
            let tasks: [String] = homework.tasks(for: meeting.id).filter { $0.missing == nil }.map(\.text)
            return ICalendar.Event(
                id: meeting.id.text,
                time: .from(zone.date(meeting.day, meeting.time.starts), to: zone.date(meeting.day, meeting.time.ends)),
                title: isOff ? cancelled(title) : title, place: meeting.room, words: tasks.isEmpty ? nil : tasks.joined(separator: "\n"),
                isCancelled: isOff)
        }
        let trips: [ICalendar.Event] = try TripPlace.of([child.id], from: from, to: today + 366, in: transaction).map {
            ICalendar.Event(
                id: $0.id.text, time: .from(zone.date($0.from, $0.leavesAt), to: zone.date($0.until, $0.returnsAt)),
                title: $0.title, place: $0.destination.isEmpty ? nil : $0.destination)
        }
        var free: [String: ICalendar.Event] = [:]
        for (school, there) in snapshots.sorted(by: { $0.key < $1.key }) {
            free.merge(daysOff(there.calendar, from: from, holidays: holidays) { places.school(on: $0) == school }) { first, _ in first }
        }
        let daysAway: [ICalendar.Event] = free.sorted { $0.key < $1.key }.map(\.value) + atHome(childDays)
        return lessons + clubs + trips + daysAway
    }

    /// - Parameter isOpen: whether works and homework are named; if not, the events say only what the timetable does.
    private static func lessons(
        of child: ChildRecord, in schoolClass: UUID, on days: [Day], _ timetable: SchoolTimetable, today: Day, isOpen: Bool,
        _ zone: SchoolZone, cancelled: (String) -> String, _ childDays: ChildDays, remote: String?, in transaction: borrowing Transaction
    ) throws -> [ICalendar.Event] {
        guard let from = days.first, let to = days.last else { return [] }
        let names = try TeacherNames(of: timetable, in: transaction).hidingFormer(from: today, in: transaction)
        let written = isOpen ? try WrittenLesson.of(schoolClass, from: from, to: to, in: transaction) : [:]
        let groups = try OwnGroups.of([child.id], in: transaction)
        let due = isOpen ? try DueHomework.of(child.id, in: schoolClass, from: from, to: to, timetable, groups, in: transaction) : nil
        let planned = (isOpen ? try ControlWork.of(schoolClass, timetable, from: from, to: to, today: today, in: transaction) : [])
            .filter { !$0.isOfLessonPlan || $0.day >= today }
        let links: [UUID: String] = try childDays.links(on: from...to, [schoolClass: timetable], groups, in: transaction)
        return days.flatMap { day -> [ICalendar.Event] in
            // A pupil at home without lessons of his own does not keep his class's hours.
            guard childDays.learningDay(day)?.followsClassFromHome != true else { return [] }
            let isRemote: Bool = childDays.isRemote(on: day)
            let own = groups.own(timetable.plan(of: schoolClass, on: day), of: child.id, in: schoolClass, on: day, by: timetable)
            return own.compactMap { slot -> ICalendar.Event? in
                guard let lesson = timetable.announced(slot, of: schoolClass, on: day, names) else { return nil }
                var works = (written[lesson.lessonID]?.works ?? [:]).sorted { $0.key < $1.key }.compactMap(\.value.title)
                if works.isEmpty { works = planned.filter { $0.isWritten(in: slot, on: day) }.map(\.title) }
                let homework = (due?.tasks(for: slot, on: day) ?? []).filter { $0.missing == nil }.map(\.text).joined(separator: "\n")
                let title = works.isEmpty ? lesson.subject : "\(lesson.subject): \(works.joined(separator: ", "))"
                return ICalendar.Event(
                    id: lesson.lessonID.text, time: .from(zone.date(day, lesson.startsAt), to: zone.date(day, lesson.endsAt)),
                    title: lesson.isCancelled ? cancelled(title) : title, place: isRemote ? remote : lesson.room,
                    words: [links[lesson.lessonID], lesson.teacher, homework.isEmpty ? nil : homework].compactMap(\.self)
                        .joined(separator: "\n"),
                    isCancelled: lesson.isCancelled)
            }
        }
    }

    /// Returns the holidays of a calendar and the days between two terms, by the identifiers of their events.
    ///
    /// - Parameter isThere: whether the pupil is at the calendar's school on a day; holidays count by their last day.
    private static func daysOff(
        _ calendar: SchoolCalendar, from: Day, holidays: String, isThere: (Day) -> Bool
    ) -> [String: ICalendar.Event] {
        var events: [String: ICalendar.Event] = [:]
        for (day, off) in calendar.unusual where off.worksAs == nil && day >= from && isThere(day) {
            events["off-\(day)"] = ICalendar.Event(id: "off-\(day)", time: .days(day, day), title: off.name)
        }
        let terms = calendar.terms(of: nil)
        for (term, next) in zip(terms, terms.dropFirst()) {
            let last: Day = next.starts - 1
            guard last >= from, calendar.endOfHolidays(on: term.ends + 1) == last, isThere(last) else { continue }
            let id: String = "holidays-\(term.ends)"
            events[id] = ICalendar.Event(id: id, time: .days(term.ends + 1, last), title: holidays)
        }
        return events
    }
}
