import Kernel
import Support
import Testing

@Suite("Working days") struct WorkingDayTests {
    @Test(
        "a deadline passes over weekends, holidays, and the Monday after a holiday at a weekend",
        arguments: [
            ("2026-09-01", 5, "2026-09-08"), ("2026-12-26", 7, "2027-01-14"), ("2026-11-03", 1, "2026-11-05"),
            ("2026-03-06", 1, "2026-03-10"), ("2027-04-30", 1, "2027-05-04"), ("2023-01-06", 1, "2023-01-09"),
        ])
    func deadline(from: String, count: Int, last: String) throws {
        try expectEqual(#require(Day(from)).adding(workingDays: count).iso, last)
    }

    @Test(
        "a decree moves days off and makes Saturdays working days; a year without one follows the Labour Code",
        arguments: [
            (2024, "04-29 04-30 05-10 12-30 12-31", "04-27 11-02 12-28"), (2025, "05-02 05-08 06-13 11-03 12-31", "11-01"),
            (2026, "01-09 03-09 05-11 12-31", ""), (2027, "02-22 05-03 05-10 06-14 11-05 12-31", "02-20"), (2198, "11-05", ""),
        ])
    func movedDays(year: Int, weekdaysOff: String, workingWeekends: String) throws {
        let first: Day = try #require(Day(year: year, month: 1, day: 1))
        let days: [Day] = (0..<366).map { first + $0 }.filter { $0.year == year }
        func listed(_ isListed: (Day) -> Bool) -> String {
            days.filter(isListed).map { String($0.iso.dropFirst(5)) }.joined(separator: " ")
        }
        let off: String = listed { $0.weekday < 6 && !$0.isWorkingDay && !$0.isPublicHoliday }
        let working: String = listed { $0.weekday > 5 && $0.isWorkingDay }
        expectEqual(off, weekdaysOff)
        expectEqual(working, workingWeekends)
    }
}
