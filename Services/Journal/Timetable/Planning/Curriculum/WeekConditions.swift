import Foundation
import Kernel
import Postgres

/// What a school asks of its timetable on a day: the curriculum's hours, the teachers' blocked times and the rooms' capacities.
struct WeekConditions: Sendable {
    let curriculum: SchoolCurriculum
    /// One for each group and subject.
    private(set) var demands: [SchoolWeek.Demand] = []
    /// The teachers' wishes, and their hours in individual lessons, clubs and courses.
    private(set) var blocks: [SchoolWeek.Block] = []
    let roomCapacities: [String: Int]

    init(_ timetable: SchoolTimetable, on day: Day, in tx: borrowing Transaction) throws {
        let groups: CurriculumGroups = try CurriculumGroups(timetable.school, in: tx)
        try self.init(timetable, SchoolCurriculum.of(school: timetable.school, on: day, groups: groups, in: tx), groups, in: tx)
    }

    init(_ timetable: SchoolTimetable, _ curriculum: SchoolCurriculum, _ groups: CurriculumGroups, in tx: borrowing Transaction) throws {
        let day: Day = curriculum.day
        self.curriculum = curriculum
        roomCapacities = try RoomCapacities.of(school: timetable.school, in: tx)
        var places: [UUID: [String: Int]] = [:]
        for item in curriculum.items {
            let hours: Double = Double(item.halfHours) / 2
            for group in item.groups {
                if let known = places[group]?[item.subject] {
                    demands[known].hours += hours
                } else {
                    places[group, default: [:]][item.subject] = demands.count
                    demands.append(.init(group: group, classes: groups.homes(of: group, in: item), subject: item.subject, hours: hours))
                }
            }
        }
        for hour in try BlockedHours.of(school: timetable.school, on: day, in: tx) {
            guard let minutes = hour.minutes(by: timetable.ringing) else { continue }
            let span: SchoolWeek.Span = .init(weekday: hour.weekday, starts: minutes.lowerBound, ends: minutes.upperBound)
            blocks.append(.init(teacher: hour.teacher, span: span))
        }
        for group in timetable.clubs.groups {
            for time in timetable.clubs.weeklyTimes(of: group, on: day) {
                let span: SchoolWeek.Span = .init(weekday: time.weekday, starts: time.starts.minutes, ends: time.ends.minutes)
                blocks += group.teacherIDs(on: day).map { .init(teacher: $0, span: span, isWish: false) }
            }
        }
    }
}

extension ClubTimetable {
    /// Returns the weekly hours that a group has on a day, whether that is a school day or not.
    func weeklyTimes(of group: Group, on day: Day) -> [WeeklyTime] {
        group.isOver(on: day) ? [] : (hours[group.id] ?? []).filter { $0.hold(on: day) }.flatMap(\.times)
    }
}
