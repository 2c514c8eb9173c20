import Foundation

/// What makes a teacher's week inconvenient.
struct TeacherMeasures: Sendable, Equatable {
    let id: UUID
    /// The weekday of each window: an empty hour between two lessons of one shift that is not blocked.
    private(set) var windowWeekdays: [Int] = []
    /// The weekdays on which the teacher comes for one lesson and has no other work.
    private(set) var singleLessonWeekdays: [Int] = []
    /// The empty hours between a lesson of one shift and a lesson of the other.
    private(set) var hoursBetweenShifts: Int = 0

    var windows: Int { windowWeekdays.count }
    var singleLessonDays: Int { singleLessonWeekdays.count }

    init(_ teacher: UUID, _ sittings: [WeekIndex.Sitting], _ index: WeekIndex) {
        id = teacher
        let working: Set<Int> = Set((index.blocks[teacher] ?? []).filter { !$0.isWish }.map(\.span.weekday))
        for week in index.cycle {
            var windows: [Int] = []
            var singles: [Int] = []
            var waiting: Int = 0
            for day in week.days(of: sittings) {
                let weekday: Int = day[0].hour.weekday
                if day.allSatisfy(day[0].overlaps), !working.contains(weekday) { singles.append(weekday) }
                for (before, after) in zip(day, day.dropFirst()) {
                    let own: [SchoolWeek.StudyDay] = [before, after].compactMap { index.home(of: $0.lesson)?.day(weekday) }
                    let empty: Int = emptyHours(between: before, after, by: own, index)
                    if own.first?.shift == own.last?.shift { windows += repeatElement(weekday, count: empty) } else { waiting += empty }
                }
            }
            if windows.count > windowWeekdays.count { windowWeekdays = windows }
            if singles.count > singleLessonWeekdays.count { singleLessonWeekdays = singles }
            hoursBetweenShifts = max(hoursBetweenShifts, waiting)
        }
    }

    private func emptyHours(
        between before: WeekIndex.Sitting, _ after: WeekIndex.Sitting, by days: [SchoolWeek.StudyDay], _ index: WeekIndex
    ) -> Int {
        guard let ends = before.span?.ends, let starts = after.span?.starts else {
            return max(0, after.hour.number - before.hour.number - 1)
        }
        var empty: [SchoolWeek.Span] = []
        for day in days {
            for bell in day.bells where ends <= bell.starts && bell.ends <= starts {
                empty.append(SchoolWeek.Span(weekday: day.weekday, starts: bell.starts, ends: bell.ends))
            }
        }
        return SchoolWeek.Span.mostDisjoint(empty.filter { index.blocks(of: id, during: $0).isEmpty })
    }
}

extension SchoolWeek.Span {
    /// Returns how many of some spans one person can attend.
    static func mostDisjoint(_ spans: some Sequence<SchoolWeek.Span>) -> Int {
        var last: SchoolWeek.Span?
        var count: Int = 0
        for span in spans.sorted(by: { ($0.weekday, $0.ends) < ($1.weekday, $1.ends) }) where last?.overlaps(span) != true {
            last = span
            count += 1
        }
        return count
    }
}
