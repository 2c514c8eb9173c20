import Foundation
import Kernel

/// The weekly hours of the groups that are parts of classes, which say what groups one pupil can attend together.
struct SubgroupHours: Sendable {
    private let lines: [UUID: [TimetableLine]]

    /// Takes the timetable's lines that hold on a day or later in its school year.
    init(_ timetable: SchoolTimetable, from day: Day) {
        // What is prepared for the classes' next pupils is nothing to the present ones.
        let turn: Day? = timetable.calendar.scheduledTurn.flatMap { day < $0.day ? $0.day : nil }
        self.init(
            timetable.lines(inYearWith: day).filter { line in
                timetable.part(line.group)?.isWhole == false && day <= (line.until ?? day)
                    && turn.map { (line.from ?? day) < $0 } ?? true
            })
    }

    init(_ divided: [TimetableLine]) { lines = Dictionary(grouping: divided, by: \.group) }

    /// The groups that have lessons.
    var groups: [UUID] { lines.keys.sorted() }

    /// Whether a pupil of the groups `own` is free at all hours of another group.
    ///
    /// Who learns German while the others have English is free for no group of English, and does not lack it.
    func isFree(for group: UUID, beside own: Set<UUID>) -> Bool {
        let taken: [TimetableLine] = own.subtracting([group]).flatMap { lines[$0] ?? [] }
        return !(lines[group] ?? []).contains { line in
            taken.contains { $0.weekday == line.weekday && $0.number == line.number && $0.meets(line) }
        }
    }
}
