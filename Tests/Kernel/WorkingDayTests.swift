import Kernel
import Support
import Testing

@Suite("Working days") struct WorkingDayTests {
    @Test(
        "a deadline passes over weekends, holidays, and the Monday after a holiday at a weekend",
        arguments: [
            ("2026-09-01", 5, "2026-09-08"), ("2026-12-26", 7, "2027-01-13"), ("2026-11-03", 1, "2026-11-05"),
            ("2026-03-06", 1, "2026-03-10"), ("2027-04-30", 1, "2027-05-04"), ("2023-01-06", 1, "2023-01-09"),
        ])
    func deadline(from: String, count: Int, last: String) throws {
        try expectEqual(#require(Day(from)).adding(workingDays: count).iso, last)
    }
}
