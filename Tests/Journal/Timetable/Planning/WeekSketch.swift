import Foundation

@testable import JournalCore

/// Builds a week without a database. Classes, groups and teachers are numbers, and hour 23 is Tuesday's third lesson.
struct WeekSketch {
    var week: SchoolWeek = SchoolWeek(classes: [], lessons: [])

    var check: WeekCheck { WeekCheck(week, week.presentPlacement) }
    var obstacles: [WeekObstacle] { WeekObstacle.all(in: week) }

    /// The findings with their weekdays and numbers: `pupilWindow 12`.
    var findings: [String] {
        check.findings.map { finding in
            finding.kind.rawValue + (finding.weekday.map { " \($0)" } ?? "") + (finding.number.map { "\($0)" } ?? "")
        }
    }

    init(grades: [Int]) {
        for (number, grade) in grades.enumerated() {
            week.classes.append(SchoolWeek.SchoolClass(id: Self.id(number), name: "\(number)", grade: grade, days: Self.days(shift: 1)))
        }
    }

    static func id(_ number: Int) -> UUID { UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, UInt8(number))) }

    static func hour(_ code: Int) -> SchoolWeek.Hour { SchoolWeek.Hour(weekday: code / 10, number: code % 10) }

    /// Returns days of eight lessons, one an hour, from 8:00 in the first shift and from 12:00 in the second.
    static func days(shift: Int, count: Int = 5) -> [SchoolWeek.StudyDay] {
        let bells: [SchoolWeek.Bell] = (1...8).map { (number: Int) in
            let starts: Int = (3 + 4 * shift + number) * 60
            return SchoolWeek.Bell(number: number, starts: starts, ends: starts + 45)
        }
        return (1...count).map { SchoolWeek.StudyDay(weekday: $0, shift: shift, bells: bells) }
    }

    /// Adds a lesson at each hour; 0 leaves it without a place. Without a subject, each has one of its own.
    mutating func add(
        _ hours: some Sequence<Int>, _ subject: String? = nil, of schoolClass: Int = 0, group: Int? = nil, by teachers: [Int] = [],
        in rooms: [String] = [], _ change: (inout SchoolWeek.Lesson) -> Void = { _ in }
    ) {
        for code in hours {
            let name: String = subject ?? "Subject \(week.lessons.count)"
            var lesson: SchoolWeek.Lesson = SchoolWeek.Lesson(
                group: Self.id(group ?? schoolClass), classes: [Self.id(schoolClass)], division: group == nil ? nil : name, subject: name,
                teachers: teachers.map(Self.id), roomChoices: rooms)
            if code > 0 { lesson.present = SchoolWeek.Place(hour: Self.hour(code), rooms: Array(rooms.prefix(1))) }
            change(&lesson)
            week.lessons.append(lesson)
        }
    }

    /// Blocks an hour of the first shift, or for lesson 0 the whole day.
    mutating func block(_ teachers: [Int], at code: Int, isWish: Bool = true) {
        let span: SchoolWeek.Span = week.classes[0].span(of: Self.hour(code)) ?? SchoolWeek.Span(weekday: code / 10)
        week.blocks += teachers.map { SchoolWeek.Block(teacher: Self.id($0), span: span, isWish: isWish) }
    }
}
