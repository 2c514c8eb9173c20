import Directory
import Events
import Foundation
import Kernel

/// The extracurricular courses that the pupils of a class take on a day, with their weekly hours (AF-4).
struct ExtracurricularLoad {
    /// A subject of the class's timetable, or a group.
    struct Course {
        let title: String
        /// The weekly hours of each pupil who takes it, in hundredths; zero in a group that has no hours.
        let hours: [UUID: Int]
    }

    /// The most hours a week that the school allows a pupil.
    let mostHours: Int
    let pupils: [UUID]
    let courses: [Course]

    var idle: [UUID] { pupils.filter { pupil in courses.allSatisfy { $0.hours[pupil] == nil } } }
    var overloaded: [UUID] { pupils.filter { total(of: $0) > mostHours * 100 } }

    init(_ one: ReportClass, on day: Day, _ groups: OwnGroups, _ settings: SubjectSettings, mostHours: Int) {
        let timetable: SchoolTimetable = one.plan.timetable
        func isExtracurricular(_ subject: String) -> Bool { settings.kind(of: subject, grade: one.name.grade, on: day).isExtracurricular }
        var members: [UUID: [UUID]] = [:]
        for stay in one.pupils.flatMap(groups.stays) where stay.isThere(on: day) {
            members[stay.groupID, default: []].append(stay.personID)
        }
        var subjects: [String: [UUID: Int]] = [:]
        // A line of several classes is listed once for each.
        var seen: Set<UUID> = []
        for line in timetable.lines(inYearWith: day) where line.holds(on: day) && timetable.classes(of: line.group).contains(one.id) {
            guard isExtracurricular(line.subject), seen.insert(line.id).inserted else { continue }
            let share: Int = 100 * line.weeks.text.count { $0 == "1" } / line.weeks.text.count
            let learners: [UUID] = timetable.part(line.group)?.isWhole == false ? members[line.group] ?? [] : one.pupils
            for pupil in learners where !timetable.curricula.exempts(pupil, from: line.subject, on: day) {
                subjects[line.subject, default: [:]][pupil, default: 0] += share
            }
        }
        var chosen: [Course] = []
        for group in timetable.clubs.groups where members[group.id] != nil {
            let weekly: Int = 100 * timetable.clubs.weeklyHours(of: group, on: day)
            var hours: [UUID: Int] = [:]
            for pupil in members[group.id] ?? [] {
                if timetable.curricula.own(in: group.id, of: pupil, on: day) != nil {
                    if isExtracurricular(group.subject) { subjects[group.subject, default: [:]][pupil] = weekly }
                } else if group.purpose == .extracurricular {
                    hours[pupil] = weekly
                }
            }
            if !hours.isEmpty { chosen.append(Course(title: group.title, hours: hours)) }
        }
        self.mostHours = mostHours
        pupils = one.pupils
        courses = subjects.sorted { $0.key < $1.key }.map { Course(title: $0.key, hours: $0.value) } + chosen
    }

    /// Returns a pupil's weekly hours, in hundredths.
    func total(of pupil: UUID) -> Int { courses.reduce(0) { $0 + ($1.hours[pupil] ?? 0) } }
}

extension ClubTimetable {
    /// Returns how many hours a week a group has by the weekly hours that hold on a day.
    func weeklyHours(of group: Group, on day: Day) -> Int {
        (hours[group.id] ?? []).filter { $0.hold(on: day) }.flatMap(\.times).reduce(0) {
            $0 + group.purpose.hours(ofMinutes: $1.ends.minutes - $1.starts.minutes)
        }
    }
}
