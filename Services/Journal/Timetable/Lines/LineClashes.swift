import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Finds the clashes of a weekly lesson (LS-12): its teacher, room or pupils are busy at that time.
package struct LineClashes: Sendable {
    package enum Clash: Sendable, Equatable {
        case teacher(UUID, TimetableLine)
        case room(String, TimetableLine)
        case pupils(TimetableLine)
        case individualLesson(GroupHour)
    }

    let timetable: SchoolTimetable
    /// The first day that is checked.
    let first: Day
    let lines: [TimetableLine]
    private let individualHours: [GroupHour]
    /// The pupils of each subgroup, by group ID.
    let members: [UUID: Set<UUID>]
    private let roomCapacities: [String: Int]

    /// - Parameter day: the first day to check; lines that ended before it are ignored.
    package init(_ timetable: SchoolTimetable, from day: Day, in transaction: borrowing Transaction) throws {
        self.timetable = timetable
        first = day
        roomCapacities = try RoomCapacities.of(school: timetable.school, in: transaction)
        individualHours = GroupHour.all(for: .individual, timetable, from: day)
        lines = try TimetableSnapshot.of(school: timetable.school, in: transaction).lines(since: day)
        let learners = try transaction.records(
            """
            select group_id, person_id from study_group_member m join study_group g on g.id = m.group_id
            where g.school_id = \(timetable.school) and g.kind = \(GroupKind.subgroup.rawValue) and (until_on is null or until_on >= \(day))
            """
        ) { try (group: $0["group_id", as: UUID.self], person: $0["person_id", as: UUID.self]) }
        members = Dictionary(grouping: learners, by: \.group).mapValues { Set($0.map(\.person)) }
    }

    /// Monday to Friday, and any other weekday on which the school has lessons.
    var weekdays: [Int] { Set(1...5).union(lines.map(\.weekday)).sorted() }

    /// Returns the other lines that are held at the same time as `line`.
    ///
    /// - Parameter old: the ID of the line that `line` replaces, which is left out.
    func held(with line: TimetableLine, of classes: [UUID], insteadOf old: UUID? = nil) -> [TimetableLine] {
        lines.filter { other in
            other.id != line.id && other.id != old && other.weekday == line.weekday && other.meets(line)
                && timetable.overlap(
                    (line.number, classes), (other.number, timetable.classes(of: other.group)), onEvery: line.weekday,
                    from: max(first, line.from ?? first, other.from ?? first), until: [line.until, other.until].compactMap(\.self).min())
        }
    }

    /// Returns the clashes of teachers, rooms and pupils that a line would cause.
    ///
    /// - Parameters:
    ///   - part: the group that has the lesson; nil for the whole class.
    ///   - old: the ID of the line that `line` replaces.
    package func of(_ line: TimetableLine, learning part: SchoolTimetable.Part?, insteadOf old: UUID? = nil) -> [Clash] {
        let classes = part?.classIDs ?? [line.group]
        let others: [TimetableLine] = held(with: line, of: classes, insteadOf: old)
        let full: [String] = line.rooms.filter { room in others.count { $0.rooms.contains(room) } >= roomCapacities[room] ?? 1 }
        let ofLines: [Clash] = others.flatMap { other -> [Clash] in
            let isTogether = timetable.sitTogether(line.content, of: classes, other.content, of: timetable.classes(of: other.group))
            let teachers = isTogether ? [] : line.teachers.filter(other.teachers.contains)
            let rooms = isTogether ? [] : full.filter(other.rooms.contains)
            let isBoth = meet(part, classes, timetable.part(other.group), timetable.classes(of: other.group))
            return teachers.map { .teacher($0, other) } + rooms.map { .room($0, other) } + (isBoth ? [.pupils(other)] : [])
        }
        return ofLines + individualHours.filter { $0.clashes(with: line, of: classes, timetable) }.map { .individualLesson($0) }
    }

    /// Whether somebody would have to be in both lessons.
    private func meet(
        _ one: SchoolTimetable.Part?, _ classes: [UUID], _ other: SchoolTimetable.Part?, _ others: [UUID]
    ) -> Bool {
        guard others.contains(where: classes.contains) else { return false }
        guard let one, !one.isWhole, let other, !other.isWhole else { return true }
        return one.id == other.id || !(members[one.id] ?? []).isDisjoint(with: members[other.id] ?? [])
    }
}

extension Planner {
    /// Returns a group's classes and title as text: `7 «Б», 1 группа`; `10 «А», 10 «Б»`.
    func who(_ group: UUID) -> String {
        let part = timetable.part(group)
        let homes = timetable.classes(of: group)
        return
            (classes.filter { homes.contains($0.id) }.map(\.name.text) + [part.flatMap { $0.isWhole ? nil : $0.title }].compactMap(\.self))
            .joined(separator: ", ")
    }

    package func words(_ clash: LineClashes.Clash, _ visit: Visit) -> String {
        switch clash {
        case .teacher(let teacher, let other): visit.tr("%@ teaches %@ then: %@", name(teacher), who(other.group), other.subject)
        case .room(let room, let other): visit.tr("Room %@ is taken then: %@, %@", room, who(other.group), other.subject)
        case .individualLesson(let hour): hour.busyWords(self, visit)
        case .pupils(let other): visit.tr("The pupils have another lesson then: %@, %@", who(other.group), other.subject)
        }
    }

    /// The subgroups and merged groups of a class, which can have lines in the timetable. Clubs cannot.
    func groups(of schoolClass: UUID, in transaction: borrowing Transaction) throws -> [GroupRecord] {
        try Directory.groups(ofSchool: school, in: transaction)
            .filter { [.subgroup, .merged].contains($0.kind) && $0.classIDs.contains(schoolClass) }
    }
}
