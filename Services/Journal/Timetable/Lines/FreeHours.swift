import Foundation
import Kernel
import Web

/// The free hours of one day of the week, to be chosen from while one plans (LS-12).
struct FreeHours: Encodable, Sendable, Equatable {
    /// The weekday's name, such as `вторник`.
    let title: String
    let hours: LinkRow
}

extension LineClashes {
    /// The hours of a weekday at which a class has bells.
    func hours(of schoolClass: UUID, on weekday: Int) -> [Int] {
        timetable.numbers.filter { $0 > 0 && timetable.bell($0, of: schoolClass, onEvery: weekday, from: first) != nil }
    }

    /// Returns the other hours of a weekday to which a line could move without a clash.
    func free(_ line: TimetableLine, learning part: SchoolTimetable.Part?, on weekday: Int) -> [Int] {
        hours(of: part?.classIDs.first ?? line.group, on: weekday).filter { number in
            (weekday, number) != (line.weekday, line.number) && of(line.at(weekday, number), learning: part).isEmpty
        }
    }
}

extension TimetableLine {
    /// The same lesson at another hour.
    func at(_ weekday: Int, _ number: Int) -> TimetableLine {
        TimetableLine(
            id: id, group: group, weekday: weekday, number: number, subject: subject, rooms: rooms, teachers: teachers, weeks: weeks,
            from: from, until: until)
    }
}
