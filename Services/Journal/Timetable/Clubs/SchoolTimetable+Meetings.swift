import Foundation
import Kernel

/// A club, a course or a programme's group stands in the timetable in place of a class, with its meetings as lessons.
extension SchoolTimetable {
    /// Returns the timetable that also answers for the school's groups.
    ///
    /// - Parameter named: the groups whose teachers join ``teacherIDs``.
    func including(_ clubs: ClubTimetable, naming named: [ClubTimetable.Group]) -> SchoolTimetable {
        var wider: SchoolTimetable = self
        wider.clubs = clubs
        wider.teacherIDs = Set(teacherIDs + named.flatMap(\.teachers).map(\.personID)).sorted()
        return wider
    }

    /// Returns the timetable in which a group also meets at these places, whatever its hours say.
    func adding(meetings places: [LessonChange.Place], of group: UUID) -> SchoolTimetable {
        var wider: SchoolTimetable = self
        for place in places { wider.addedMeetings[group, default: [:]][place.day, default: []].insert(place.number) }
        return wider
    }

    /// Returns a group's meetings of a day as lessons, without that day's changes.
    func usualSlots(of group: ClubTimetable.Group, on day: Day) -> [Slot] {
        let planned: [ClubTimetable.Meeting] = group.isOver(on: day) ? [] : clubs.usualMeetings(of: group, on: day)
        let numbers: Set<Int> = Set(planned.map(\.number)).union(addedMeetings[group.id]?[day] ?? [])
        return numbers.sorted().map { number in
            let rooms: [String] = planned.filter { $0.number == number }.compactMap(\.room)
            return Slot(number: number, subject: group.subject, rooms: rooms, teachers: group.teacherIDs(on: day))
        }
    }

    /// Returns the clock hours of a group's meeting; nil for one outside its weekly hours.
    func hours(ofMeeting number: Int, of group: UUID, on day: Day) -> Bell? {
        let meetings: [ClubTimetable.Meeting] = clubs.group(group).map { clubs.usualMeetings(of: $0, on: day) } ?? []
        return meetings.first { $0.number == number }.map { Bell(starts: $0.time.starts, ends: $0.time.ends) }
    }
}

extension LessonKey {
    /// Whether it is a meeting of a group with a journal of its own; ``classID`` then names that group.
    var isMeeting: Bool { number >= ClubLessons.number }

    /// The group that the addresses of the lesson's pages name; nil for a whole class.
    var addressedGroup: UUID? { isMeeting ? classID : groupID }
}
