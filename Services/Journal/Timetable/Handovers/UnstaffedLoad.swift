import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The coming lessons and the groups of a teacher whose roles no longer open them, as a line of a list.
///
/// It is computed from the roles, so a role that is given back removes it.
struct UnstaffedLoad: Encodable, Sendable, Equatable {
    let teacher: UUID
    let name: String
    /// Whether the teacher holds no role at the school at all.
    let hasLeft: Bool
    /// The classes whose lessons she still opens as their class teacher.
    let keptClasses: [UUID]
    /// The classes and groups that need somebody.
    let detail: String
    /// The last day that needs somebody, as `20.11`, if the whole load ends soon, as it does before a handover.
    let lastDay: String?
    /// The form that hands the load over.
    let address: String

    /// A line that begins later than this, as after a planned return, needs nobody yet.
    private static let daysAhead: Int = 30

    /// Returns a line for each such teacher of a school, by name.
    static func all(_ timetable: SchoolTimetable, today: Day, in tx: borrowing Transaction) throws -> [UnstaffedLoad] {
        let school: UUID = timetable.school
        let load: SchoolLoad = try SchoolLoad(timetable, from: today, today: today, in: tx)
        let teachers: Set<UUID> = load.teachers
        let former: FormerTeachers = try FormerTeachers(among: teachers, in: tx)
        // A class teacher without the role of a subject teacher opens only the lessons of her own class.
        let places: [(teacher: UUID, group: UUID)] =
            load.lines.flatMap { line in line.teachers.map { (teacher: $0, group: line.group) } }
            + load.appointments.map { (teacher: $0.teacher.personID, group: $0.teacher.groupID) }
        let gone: Set<UUID> = teachers.filter { former.isLockedOut($0, at: school) }
            .union(places.filter { former.isLockedOut($0.teacher, at: school, ofClasses: timetable.classes(of: $0.group)) }.map(\.teacher))
        guard !gone.isEmpty else { return [] }
        let groups: TeacherLoad.Groups = try TeacherLoad.Groups(ofSchool: school, in: tx)
        let people: [UUID: PersonRecord] = try Directory.people(gone.sorted(), in: tx)
        let named: [UUID] = Array(people.values).sortedByName { NameOrder($0.name, id: $0.id) }.map(\.id)
        return (named + gone.subtracting(named).sorted()).compactMap { person in
            let own: TeacherLoad = TeacherLoad(of: person, within: today...load.year.days.upperBound, load, groups)
            let titles: [String] = needs(own, load, former, today: today)
            guard !titles.isEmpty else { return nil }
            let kept: [UUID] = Set(own.lines.flatMap { timetable.classes(of: $0.group) }).sorted()
                .filter { !former.isLockedOut(person, at: school, ofClasses: [$0]) }
            return UnstaffedLoad(
                teacher: person, name: people[person]?.name.initials ?? "…", hasLeft: former.includes(person, at: school),
                keptClasses: kept, detail: titles.joined(separator: "; "), lastDay: end(of: own, today: today),
                address: HandoverPage.address(school, teacher: person))
        }
    }

    /// Whether a lesson is among those that need somebody.
    func includes(_ meeting: SchoolTimetable.Meeting) -> Bool {
        meeting.slot.isHeld && meeting.slot.teachers.contains(teacher) && !keptClasses.contains { meeting.classes == [$0] }
    }

    private static func end(of own: TeacherLoad, today: Day) -> String? {
        let ends: [Day?] = own.lines.map(\.until) + own.appointments.map(\.teacher.until)
        let known: [Day] = ends.compactMap(\.self) + own.changes.map(\.held.day)
        guard own.offers.isEmpty, !ends.contains(nil), let last = known.max(), last <= today + daysAhead else { return nil }
        return last.iso.split(separator: "-").dropFirst().reversed().joined(separator: ".")
    }

    /// Returns the titles of the gradebooks, groups and courses that are left without a teacher.
    private static func needs(_ own: TeacherLoad, _ load: SchoolLoad, _ former: FormerTeachers, today: Day) -> [String] {
        let school: UUID = load.timetable.school
        func isLockedOut(_ person: UUID, of group: UUID) -> Bool {
            former.isLockedOut(person, at: school, ofClasses: own.groups.byID[group]?.classIDs ?? load.timetable.classes(of: group))
        }
        let opensNothing: Bool = former.isLockedOut(own.teacher, at: school)
        let horizon: Day = max(today, load.timetable.calendar.firstDay(ofYearWith: today)) + daysAhead
        var subjects: [UUID: Set<String>] = [:]
        for line in own.lines where (line.from ?? today) <= horizon && hasLesson(line, of: own.teacher, load, today) {
            guard isLockedOut(own.teacher, of: line.group) else { continue }
            subjects[line.group, default: []].insert(line.subject)
        }
        for change in own.changes where opensNothing && !change.isCancelled && change.now.teachers.contains(own.teacher) {
            subjects[change.group, default: []].insert(change.now.subject)
        }
        for appointment in own.appointments where !own.offers.contains(where: { $0.id == appointment.offer }) {
            let place: GroupPeople.Teacher = appointment.teacher
            let colleagues: [UUID] =
                load.appointments.map(\.teacher).filter { $0.groupID == place.groupID && $0.subject == place.subject }
                .map(\.personID)
                + load.lines.filter { $0.group == place.groupID && $0.subject == place.subject }.flatMap(\.teachers)
            guard (place.from ?? today) <= horizon, colleagues.allSatisfy({ isLockedOut($0, of: place.groupID) }) else { continue }
            subjects[place.groupID, default: []].insert(place.subject)
        }
        let taught: [String] = own.groups.sorted(subjects.keys).flatMap { group in
            (subjects[group] ?? []).sorted().map { own.groups.title(of: group, learning: $0) }
        }
        let offered: [String] = own.offers.filter { offer in
            opensNothing || own.appointments.contains { $0.offer == offer.id && isLockedOut(own.teacher, of: $0.teacher.groupID) }
        }.map(\.title)
        return taught + offered.sorted()
    }

    /// Whether a line still gives the teacher a lesson that is neither cancelled nor given to a substitute.
    private static func hasLesson(_ line: TimetableLine, of teacher: UUID, _ load: SchoolLoad, _ today: Day) -> Bool {
        let timetable: SchoolTimetable = load.timetable
        let first: Day = max(today, line.from ?? today)
        let last: Day = min(line.until ?? load.year.days.upperBound, load.year.days.upperBound)
        guard first <= last, let home = timetable.classes(of: line.group).first else { return false }
        // The school may have entered only the terms up to now, and a line without an end goes on in the next.
        if line.until == nil, !(5...6).contains(today.month) { return true }
        return (first...last).contains { day in
            timetable.calendar.weekday(followedOn: day) == line.weekday
                && timetable.slots(of: home, on: day).contains {
                    $0.number == line.number && ($0.part?.id ?? home) == line.group && $0.teachers.contains(teacher)
                }
        }
    }
}
