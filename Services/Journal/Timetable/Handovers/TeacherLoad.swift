import Directory
import Events
import Foundation
import Kernel
import Postgres

/// What one teacher has to teach within some days, in parts that can be handed over one by one.
///
/// A part is a class with its subgroups, or else a group of several classes, a club or a course. Each gradebook of a part can go alone.
struct TeacherLoad: Sendable {
    /// The groups and classes of a school that have not ended.
    struct Groups: Sendable {
        let byID: [UUID: GroupRecord]
        private let classes: [UUID: ClassName]

        init(ofSchool school: UUID, in tx: borrowing Transaction) throws {
            byID = Dictionary(try Directory.groups(ofSchool: school, in: tx).map { ($0.id, $0) }) { $1 }
            classes = Dictionary(try Directory.classes(ofSchool: school, in: tx).map { ($0.id, $0.name) }) { $1 }
        }

        /// Returns the part of a load to which a group belongs; nil for a group or class that has ended.
        fileprivate func part(of id: UUID) -> UUID? {
            if classes[id] != nil { return id }
            guard let group = byID[id], group.kind != .wholeClass else { return nil }
            guard group.kind == .subgroup, group.classIDs.count == 1 else { return id }
            return classes[group.classIDs[0]] == nil ? nil : group.classIDs[0]
        }

        /// Returns `7 «Б»`, `7 «Б», 1 группа` or `Шахматы`.
        func title(of id: UUID) -> String {
            if let name = classes[id] { return name.text }
            guard let group = byID[id] else { return "…" }
            let homes: [ClassName] = group.kind == .subgroup ? group.classIDs.compactMap { classes[$0] } : []
            return (homes.sorted().map(\.text) + [group.title]).joined(separator: ", ")
        }

        /// Returns `7 «Б» Биология`, or the bare title of a club that is called by its subject.
        func title(of id: UUID, learning subject: String) -> String {
            let title: String = title(of: id)
            return title.hasPrefix(subject) ? title : "\(title) \(subject)"
        }

        /// Returns gradebooks with their titles, in the order of their groups.
        func listed(_ books: Set<HandedGradebook>) -> [(id: UUID, title: String)] {
            sorted(Set(books.map(\.group))).flatMap { group -> [(id: UUID, title: String)] in
                let own: [HandedGradebook] = books.filter { $0.group == group }.sorted { $0.subject < $1.subject }
                return own.map { (id: $0.id, title: title(of: group, learning: $0.subject)) }
            }
        }

        /// Sorts classes by their names, and other groups after them by their titles.
        func sorted(_ ids: some Sequence<UUID>) -> [UUID] {
            func order(_ id: UUID) -> (Int, String, UUID) {
                ((classes[id] ?? byID[id]?.classIDs.first.flatMap { classes[$0] })?.grade ?? .max, title(of: id), id)
            }
            return ids.sorted { order($0) < order($1) }
        }
    }

    let teacher: UUID
    let groups: Groups
    let lines: [TimetableLine]
    let appointments: [SchoolLoad.Appointment]
    /// The lessons of single days that name the teacher.
    let changes: [LessonChange]
    let offers: [SchoolLoad.Offer]

    /// - Parameter only: the parts and gradebooks to include; empty for all.
    init(
        of teacher: UUID, within days: ClosedRange<Day>, only: Set<UUID> = [], _ school: SchoolLoad, _ groups: Groups
    ) {
        func isAsked(_ part: UUID?, _ book: HandedGradebook? = nil) -> Bool {
            guard let part else { return false }
            return only.isEmpty || only.contains(part) || book.map { only.contains($0.id) } == true
        }
        let first: Day = days.lowerBound
        let last: Day = days.upperBound
        self.teacher = teacher
        self.groups = groups
        lines = school.lines.filter {
            $0.teachers.contains(teacher) && $0.holds(within: first..<(last + 1)) && isAsked(groups.part(of: $0.group), $0.handedGradebook)
        }
        appointments = school.appointments.filter { appointment in
            let own: GroupPeople.Teacher = appointment.teacher
            return own.personID == teacher && (own.from ?? last) <= last && first <= (own.until ?? first)
                && isAsked(appointment.offer ?? groups.part(of: own.groupID), appointment.handedGradebook)
        }
        changes = school.changes.filter { change in
            (change.now.teachers + (change.was?.teachers ?? [])).contains(teacher) && days.contains(change.held.day)
                && isAsked(groups.part(of: change.group), change.handedGradebook)
        }
        offers = school.offers.filter { $0.teacher == teacher && isAsked($0.id) }
    }

    /// The gradebooks in which the teacher has lines, appointments or lessons of single days.
    var gradebooks: Set<HandedGradebook> {
        Set(lines.map(\.handedGradebook)).union(appointments.map(\.handedGradebook)).union(changes.map(\.handedGradebook))
    }

    /// The parts with their titles, classes first. A part with several gradebooks is followed by each of them.
    var parts: [(id: UUID, title: String)] {
        let offered: [UUID: String] = Dictionary(offers.map { ($0.id, $0.title) }) { $1 }
        var courses: [UUID: String] = offered
        var own: Set<UUID> = Set((lines.map(\.group) + changes.map(\.group)).compactMap(groups.part))
        for appointment in appointments {
            if let offer = appointment.offer {
                courses[offer] = offered[offer] ?? appointment.teacher.subject
            } else if let part = groups.part(of: appointment.teacher.groupID) {
                own.insert(part)
            }
        }
        let books: Set<HandedGradebook> = gradebooks
        let taught: [(id: UUID, title: String)] = groups.sorted(own).flatMap { part -> [(id: UUID, title: String)] in
            let inside: Set<HandedGradebook> = books.filter { groups.part(of: $0.group) == part }
            let whole: [(id: UUID, title: String)] = [(id: part, title: groups.title(of: part))]
            return inside.count > 1 ? whole + groups.listed(inside) : whole
        }
        return taught + courses.sorted { ($0.value, $0.key) < ($1.value, $1.key) }.map { ($0.key, $0.value) }
    }

    /// Counts the hours of the week that some lines fill. Lines that follow each other at one hour count once.
    static func weeklyHours(_ lines: [TimetableLine]) -> Int {
        Set(lines.map { "\($0.group) \($0.weekday) \($0.number)" }).count
    }
}
