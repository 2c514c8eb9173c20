import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Gives each group of a divided class its own lessons, in place of those that the whole class still has in the subject
/// (LS-1, LS-3).
package struct DivideLessons: Sendable {
    /// Who teaches a group, and where.
    package struct Teaching: Sendable {
        let teacher: UUID?
        /// The group's room; nil distributes the lesson's rooms among the groups in order.
        let room: String?

        package init(teacher: UUID?, room: String?) {
            self.teacher = teacher
            self.room = room
        }
    }

    let school: UUID
    let subject: String
    /// The class's groups for the subject, sorted by title.
    package let groups: [GroupRecord]
    /// The undivided lines that still hold.
    package let lines: [TimetableLine]
    /// The first day from which the lessons can be divided without changing anything that is recorded.
    package let earliest: Day

    /// Nil when there is nothing to divide: the class has no such lessons, or its groups have their own already.
    package init?(_ subject: String, of schoolClass: UUID, on today: Day, in transaction: borrowing Transaction) throws {
        groups = try StudyGroups.dividing([schoolClass], in: transaction).filter { $0.subject == subject }
            .sorted { ($0.title, $0.id) < ($1.title, $1.id) }
        guard let first = groups.first else { return nil }
        (school, self.subject) = (first.schoolID, subject)
        let ids = groups.map(\.id)
        let classes = Set(groups.flatMap(\.classIDs))
        let merged = try Directory.groups(ofSchool: school, in: transaction).filter {
            $0.kind == .merged && classes.isSuperset(of: $0.classIDs)
        }
        let whole = Array(classes) + merged.map(\.id)
        let held = try TimetableLine.of(school: school, in: transaction).filter { $0.subject == subject && today <= $0.until ?? today }
        lines = held.filter { whole.contains($0.group) }
        guard !lines.isEmpty, !held.contains(where: { ids.contains($0.group) }) else { return nil }
        let settled = try transaction.first(
            """
            select greatest(
                (select max(day) from lesson
                where class_id = any(\(Array(classes))) and day >= \(today) and subject = \(subject) and coalesce(group_id, class_id) = any(\(whole))),
                (select max(greatest(home_on, held_on)) from lesson_change
                where school_id = \(school) and group_id = any(\(whole)) and was_subject = \(subject)))
            """, as: Day?.self)
        let founded = try GroupPeople.learners(of: ids, in: transaction).compactMap(\.from).min()
        earliest = max(today, settled.flatMap(\.self).map { $0 + 1 } ?? today, founded ?? today)
    }

    /// Whether all classes of the division have the subject at the same hours.
    /// Otherwise each group would get the hours of all of them.
    package func isAtSameHours(from day: Day) -> Bool {
        let byGroup = Dictionary(grouping: lines.filter { day <= $0.until ?? day }, by: \.group)
        return Set(byGroup.values.map { Set($0.map { Hour($0, from: day) }) }).count <= 1
    }

    private struct Hour: Hashable {
        let weekday: Int
        let number: Int
        let weeks: WeekMask
        let from: Day
        let until: Day?

        init(_ line: TimetableLine, from day: Day) {
            (weekday, number, weeks, from, until) = (line.weekday, line.number, line.weeks, max(day, line.from ?? day), line.until)
        }
    }

    /// Ends the whole class's lines before a day and writes the groups' lines from it.
    ///
    /// - Parameter teaching: the teacher and room of each group, by group ID.
    /// - Returns: the new lines.
    package func run(from day: Day, _ teaching: [UUID: Teaching], in transaction: borrowing Transaction) throws -> [TimetableLine] {
        let ending = lines.filter { day <= $0.until ?? day }
        var added: [TimetableLine] = []
        for (hour, together) in Dictionary(grouping: ending, by: { Hour($0, from: day) }) {
            let rooms = together.flatMap(\.rooms).reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
            for (index, group) in groups.enumerated() {
                let room = teaching[group.id]?.room ?? (rooms.indices.contains(index) ? rooms[index] : nil)
                added.append(
                    TimetableLine(
                        id: .v7(), group: group.id, weekday: hour.weekday, number: hour.number, subject: subject,
                        rooms: [room].compactMap(\.self), teachers: [teaching[group.id]?.teacher].compactMap(\.self), weeks: hour.weeks,
                        from: hour.from, until: hour.until))
            }
        }
        for line in ending { try ReviseLine.end(line, after: day - 1, in: transaction) }
        for line in added { try ReviseLine.save(line, school: school, in: transaction) }
        try keepTeachers(of: ending.filter { $0.holds(on: day - 1) }, from: day, in: transaction)
        return added.sorted { ($0.weekday, $0.number, $0.group) < ($1.weekday, $1.number, $1.group) }
    }

    /// Lets the teachers of the ended lines keep the whole class's gradebook until the term is over, to finish its
    /// earlier lessons.
    private func keepTeachers(of ended: [TimetableLine], from day: Day, in transaction: borrowing Transaction) throws {
        guard let term = try SchoolCalendar.of(school: school, in: transaction).term(on: day - 1), day <= term.ends else { return }
        for (group, lines) in Dictionary(grouping: ended, by: \.group) {
            try transaction.execute(
                """
                insert into study_group_teacher (group_id, person_id, subject, from_on, until_on, by_timetable)
                select g.id, teacher, \(subject), \(day)::date, \(term.ends)::date, false
                from study_group g cross join unnest(\(Array(Set(lines.flatMap(\.teachers))))::uuid[]) teacher where g.id = \(group)
                """)
        }
        try GroupStates.changed(Set(ended.map(\.group)), in: transaction)
    }
}
