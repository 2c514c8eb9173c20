import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A school's timetable, classes and staff, as the deputy head's planning pages need them.
package struct Planner: Sendable {
    let school: UUID
    package let timetable: SchoolTimetable
    let classes: [ClassRecord]
    /// Who may teach, by surname.
    let staff: [PersonRecord]
    /// The teachers in the timetable who still work at the school.
    private let named: Set<UUID>
    private let names: [UUID: String]
    /// The names of pupils by their individual groups; empty unless the page asks for them.
    var pupils: [UUID: String] = [:]

    package init(_ school: UUID, in transaction: borrowing Transaction) throws {
        self.school = school
        timetable = try SchoolTimetable.of(school: school, in: transaction)
        let teachers = try TeacherNames(of: timetable, in: transaction).byID
        let roles = try Directory.roles(of: Set(teachers.keys), in: transaction)
        named = Set(roles.filter { $0.value.contains { $0.schoolID == school } }.keys)
        classes = try Directory.classes(ofSchool: school, in: transaction)
        staff = try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: transaction)
        names = Dictionary(staff.map { ($0.id, $0.name.initials) }, uniquingKeysWith: { $1 }).merging(teachers) { $1 }
    }

    /// Makes a planner from what the caller has read. Only the given staff may teach.
    init(_ timetable: SchoolTimetable, classes: [ClassRecord], staff: [PersonRecord], in transaction: borrowing Transaction) throws {
        school = timetable.school
        self.timetable = timetable
        self.classes = classes
        self.staff = staff
        named = []
        names = try TeacherNames(of: timetable, in: transaction).byID.merging(staff.map { ($0.id, $0.name.initials) }) { known, _ in known }
    }

    func day(_ day: Day, in transaction: borrowing Transaction) throws -> SchoolDay {
        try days(day...day, in: transaction)[0]
    }

    func days(_ days: ClosedRange<Day>, in transaction: borrowing Transaction) throws -> [SchoolDay] {
        try SchoolDay.of(timetable, days, order: classes.map(\.id), in: transaction)
    }

    /// The id of the list that suggests known subjects, because another spelling would make a new subject.
    static let subjects = "subjects"

    func subjects(inYearWith day: Day) -> [String] { Set(timetable.lines(inYearWith: day).map(\.subject)).sorted() }

    /// Whether a group can be given a lesson: it belongs to the school and is not a class that has ended.
    func mayLearn(_ group: GroupRecord) -> Bool {
        group.schoolID == school && (group.kind != .wholeClass || classes.contains { $0.id == group.id })
    }

    /// Whether somebody can be given a lesson.
    package func mayTeach(_ person: UUID) -> Bool { named.contains(person) || staff.contains { $0.id == person } }

    func name(_ teacher: UUID) -> String { names[teacher] ?? "…" }

    /// Returns the title of a group with a journal of its own: `Шахматы`; `Белова Маша · Алгебра, индивидуально (7Б)`.
    func title(ofClub id: UUID) -> String? { timetable.clubs.group(id).map { withPupil($0.title, of: id) } }

    private func withPupil(_ title: String, of group: UUID) -> String { pupils[group].map { "\($0) · \(title)" } ?? title }

    /// Returns the classes and group of a lesson as text: `7 «Б», 1 группа`; `10 «А», 10 «Б»`.
    func who(_ meeting: SchoolTimetable.Meeting) -> String {
        if meeting.isOfClub { return meeting.classes.compactMap(title(ofClub:)).joined(separator: ", ") }
        let homes = classes.filter { meeting.classes.contains($0.id) }.map(\.name.text).joined(separator: ", ")
        return [homes, meeting.slot.part.flatMap { $0.isWhole ? nil : $0.title }].compactMap(\.self).joined(separator: ", ")
    }

    /// Returns who learns what: `7 «Б» Алгебра`; `Шахматы`.
    func heading(_ meeting: SchoolTimetable.Meeting) -> String {
        guard meeting.isOfClub else { return "\(who(meeting)) \(meeting.slot.subject)" }
        return meeting.classes.compactMap(timetable.clubs.group).map { withPupil($0.heading, of: $0.id) }.joined(separator: ", ")
    }

    /// Returns what stands before a lesson in a list: its number as `3.`, or the time at which a group's meeting begins.
    func ordinal(_ meeting: SchoolTimetable.Meeting, on day: Day) -> String {
        timetable.hours(ofMeeting: meeting.slot.number, of: meeting.classes[0], on: day)?.starts.text ?? "\(meeting.slot.number)."
    }

    /// Returns a lesson's group, teachers and rooms as text: `2 группа, И. П. Громова, 310`.
    func words(group meeting: SchoolTimetable.Meeting) -> String {
        ([meeting.slot.part?.title ?? ""] + meeting.slot.teachers.map(name) + meeting.slot.rooms).joined(separator: ", ")
    }

    /// Returns a lesson's subject, teachers and rooms as text: `Английский язык, А. П. Ветрова, 214`.
    func words(_ content: LessonChange.Content) -> String {
        ([content.subject] + content.teachers.map(name) + content.rooms).joined(separator: ", ")
    }

    func time(_ hour: SchoolDay.Hour, on day: Day) -> String {
        let bell = hour.classes.first.map { timetable.bell(hour.number, of: $0, on: day) } ?? timetable.ringing.usual[hour.number]
        return bell.map { "\($0.starts.text)–\($0.ends.text)" } ?? ""
    }

    /// A clash as a sentence.
    func words(_ clash: SchoolDay.Clash, _ visit: Visit) -> String {
        switch clash {
        case .teacher(let teacher, let other) where other.isOfClub: visit.tr("%@ is busy with a group then: %@", name(teacher), who(other))
        case .teacher(let teacher, let other): visit.tr("%@ teaches %@ then: %@", name(teacher), who(other), other.slot.subject)
        case .room(let room, let other): visit.tr("Room %@ is taken then: %@, %@", room, who(other), other.slot.subject)
        case .pupils(let other): visit.tr("The pupils have another lesson then: %@, %@", who(other), other.slot.subject)
        }
    }
}

extension SchoolTimetable {
    /// Who teaches a subject in the school year of a day, whichever class.
    func teachers(of subject: String, inYearWith day: Day) -> Set<UUID> {
        Set(lines(inYearWith: day).filter { $0.subject == subject }.flatMap(\.teachers))
            .union(clubs.groups.filter { $0.subject == subject }.flatMap { $0.teacherIDs(on: day) })
    }
}
