import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

private func day(_ text: String) throws -> Day { try #require(Day(text)) }

/// Today is Friday, 20 November 2026. The third lesson begins at 10:30 in the first shift, and at 15:30 in the second.
@Suite("Shifts and bells by class, weekday and dates", .serialized, .database(JournalService.migrations)) struct ClassHoursTests {
    private let school = School()
    private var year: String { "/journal/schools/\(school.school.text)/school-year" }

    private func story(_ tell: @escaping @Sendable (Browser) async throws -> Void) async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            let bells = ["shift": "2", "weekday": "0", "from-3": "15:30", "to-3": "16:15"]
            try await expectEqual(deputy.post("\(year)/bells", bells).status, .seeOther)
            try await tell(deputy)
        }
    }

    private func timetable() async throws -> SchoolTimetable {
        try await school.database.read { [school] in try SchoolTimetable.of(school: school.school, in: $0) }
    }

    /// Returns the published shift and the times of the third lesson on each day.
    private func hours(_ days: String...) async throws -> [String] {
        let timetable = try await timetable()
        let told = try await school.database.read { try PublishSchoolDays.page(KeysetPage(limit: 2), in: $0) }
        let published = SchoolDays(try #require(told.first))
        return try days.map(day).map { day in
            let bell = timetable.bell(3, of: school.schoolClass, on: day)
            return "\(published.shift(of: school.schoolClass, on: day)) \(bell?.starts.text ?? "")–\(bell?.ends.text ?? "")"
        }
    }

    @Test("LS-8: a change of shift leaves earlier days and planned changes; without a day it holds always") func changes() async throws {
        try await story { [self] deputy in
            let (early, late) = ("1 10:30–11:15", "2 15:30–16:15")
            for _ in 1...2 {
                try await expectEqual(
                    deputy.post("\(year)/shifts", ["late": school.schoolClass.text, "from": "2026-11-16"]).status, .seeOther)
            }
            try await expectEqual(deputy.post("\(year)/shifts", ["from": ""]).status, .unprocessableContent)
            _ = try await deputy.post("\(year)/shifts", ["from": "2026-12-07"])
            _ = try await deputy.post("\(year)/shifts", ["late": school.schoolClass.text, "from": "2026-11-10"])
            try await expectEqual(hours("2026-11-06", "2026-11-13", "2026-12-04", "2026-12-11"), [early, late, late, early])
            let page = try await deputy.get(year).body
            expect(page.contains("\(year)/shifts/2026-12-07/end") && page.contains(/декабря\s—/) && !page.contains("ещё нет звонков"))
            for first in ["2026-12-07", "2026-11-10"] { _ = try await deputy.post("\(year)/shifts/\(first)/end") }
            try await expectEqual(hours("2026-11-06", "2026-11-13", "2026-12-11"), [early, late, late])
            _ = try await deputy.post("\(year)/shifts", ["late": school.schoolClass.text])
            try await expectEqual(hours("2026-11-06", "2026-12-11"), [late, late])
        }
    }

    @Test("LS-8: today's ticks do not undo a planned change unasked, and own bells that outrank it are named") func planned() async throws {
        try await story { [self] deputy in
            let bells = ["class": school.schoolClass.text, "first": "2026-11-09", "last": "2026-12-08", "from-3": "10:20", "to-3": "10:55"]
            _ = try await deputy.post("\(year)/class-hours", bells)
            try await expect(!deputy.get(year).body.contains("не в той смене"))
            _ = try await deputy.post("\(year)/shifts", ["late": school.schoolClass.text, "from": "2026-12-07", "shown": "2026-11-20"])
            let asked = try await deputy.post("\(year)/shifts", ["from": "2026-12-14", "shown": "2026-11-20"])
            expect(asked.status == .unprocessableContent && asked.body.contains("name=\"shown\" value=\"2026-12-14\""))
            #expect(asked.body.contains("value=\"\(school.schoolClass.text)\" checked") && asked.body.contains("не в той смене"))
            try await expectEqual(hours("2026-12-18"), ["2 15:30–16:15"])
            try await expectEqual(deputy.post("\(year)/shifts", ["from": "2026-12-14", "shown": "2026-12-14"]).status, .seeOther)
            try await expectEqual(hours("2026-12-11", "2026-12-18"), ["2 15:30–16:15", "1 10:30–11:15"])
        }
    }

    @Test("LS-8, LS-12: a weekday's shift follows a moved day, counts for clashes, and ends without changing the past") func weekday()
        async throws
    {
        try await story { [self] deputy in
            let form = ["class": school.schoolClass.text, "weekday": "5", "first": "2026-11-09", "shift": "2"]
            for wrong in [["class": UUID.v7().text], ["last": "2026-11-01"], ["shift": "3"], ["weekday": "9"], ["from-1": "9:00"]] {
                try await expectEqual(deputy.post("\(year)/class-hours", form.merging(wrong) { $1 }).status, .unprocessableContent)
            }
            try await expectEqual(deputy.post("\(year)/class-hours", form.merging(["shift": ""]) { $1 }).status, .unprocessableContent)
            for _ in 1...2 { try await expectEqual(deputy.post("\(year)/class-hours", form).status, .seeOther) }
            for (moved, works) in [("2026-11-28", "5"), ("2026-12-04", "3")] {
                _ = try await deputy.post("\(year)/days", ["day": moved, "works": works])
            }
            try await expectEqual(
                hours("2026-11-06", "2026-11-13", "2026-11-18", "2026-11-28", "2026-12-04").map { $0.prefix(7) },
                ["1 10:30", "2 15:30", "1 10:30", "2 15:30", "1 10:30"])
            let (stored, other) = (try await timetable(), UUID.v7())
            let overlaps = try ["2026-11-02", "2026-11-09"].map {
                stored.overlap((3, [school.schoolClass]), (3, [other]), onEvery: 5, from: try day($0))
            }
            expectEqual(overlaps, [true, false])

            let page = try await deputy.get("\(year)/class-hours").body
            expect(page.contains("2-я смена; пятница; с 9") && page.contains("\(year)/class-hours/end") && !page.contains("[["))
            expectEqual(stored.ringing.classHours.count, 1)
            let everyDay = ["class": school.schoolClass.text, "first": "2026-11-09", "from-3": "10:20", "to-3": "10:55"]
            try await expectEqual(deputy.post("\(year)/class-hours", everyDay).status, .unprocessableContent)
            let id = try #require(stored.ringing.classHours.first?.id)
            for _ in 1...2 { try await expectEqual(deputy.post("\(year)/class-hours/end", ["hours": id.text]).status, .seeOther) }
            try await expectEqual(hours("2026-11-13", "2026-11-20"), ["2 15:30–16:15", "1 10:30–11:15"])
        }
    }

    @Test("LS-8: own bells leave a class in its shift, and the diary names a day's other shift") func usualShift() async throws {
        try await school.story { [self] client in
            let deputy = try await school.reader(school.director, client)
            _ = try await deputy.post("\(year)/shifts", ["late": school.schoolClass.text])
            let bells = ["class": school.schoolClass.text, "first": "2026-11-09", "shift": "", "from-3": "15:20", "to-3": "15:55"]
            try await expectEqual(deputy.post("\(year)/class-hours", bells).status, .seeOther)
            try await expectEqual(hours("2026-11-20"), ["2 15:20–15:55"])
            let friday = ["class": school.schoolClass.text, "weekday": "5", "first": "2026-11-09", "shift": "1"]
            try await expectEqual(deputy.post("\(year)/class-hours", friday).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(mother.get(school.diary + "?week=2026-11-20").body.ranges(of: "1-я смена, уроки").count, 1)
        }
    }

    @Test("LS-8: own bells hold between their dates, and a short day never lengthens them") func ownBells() async throws {
        try await story { [self] deputy in
            let form = ["class": school.schoolClass.text, "first": "2026-11-09", "last": "2026-12-11", "from-3": "10:20", "to-3": "10:55"]
            try await expectEqual(deputy.post("\(year)/class-hours", form).status, .seeOther)
            for (short, ring) in [("2026-11-27", "40"), ("2026-12-04", "30")] {
                _ = try await deputy.post("\(year)/short-days", ["short": short, "ring": ring])
            }
            try await expectEqual(
                hours("2026-11-06", "2026-11-27", "2026-12-04", "2026-12-11", "2026-12-18"),
                ["1 10:30–11:15", "1 10:20–10:55", "1 10:15–10:45", "1 10:20–10:55", "1 10:30–11:15"])
            try await expectEqual(timetable().bell(4, of: school.schoolClass, on: day("2026-11-20"))?.starts.text, "12:20")
        }
    }
}
