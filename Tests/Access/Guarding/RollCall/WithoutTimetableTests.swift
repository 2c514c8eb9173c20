import Directory
import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Access

@Suite("The gates and a class without a timetable", .database(AccessService.migrations)) struct WithoutTimetableTests {
    private let site: SchoolWithOnlineGate = SchoolWithOnlineGate()
    private var school: SchoolWithLibrary { site.school }

    private static func time(_ text: String) -> TimeOfDay { SchoolWithOnlineGate.time(text) }

    private func enter(start: String?, learnsToday: Bool = true, period: HomePeriodKind? = nil, version: Int64 = 1) async throws {
        let today: Day = school.today
        let routine = ClassRoutine(
            classID: school.schoolClass, weekdays: [(learnsToday ? today : today + 1).weekday], start: start.map(Self.time))
        let event = SchoolDaysChanged(
            schoolID: school.school, version: version, terms: [TermDays(first: today - 7, last: today + 7)],
            homePeriods: period.map { [HomePeriod(id: .v7(), kind: $0, first: today, last: today, classIDs: [school.schoolClass])] },
            routines: [routine])
        _ = try await site.database.transaction { try Directory.apply([Told(event)], in: $0) }
    }

    private func expected(at time: String) async throws -> Set<UUID> {
        let moment: Date = site.at(time)
        return try await site.database.read { [school] tx in
            let record: SchoolRecord = try #require(try Directory.school(school.school, in: tx))
            let people: [UUID: ExpectedByLessons.Entry] = try ExpectedByLessons(at: record, moment, in: tx).people[school.school] ?? [:]
            return Set(people.filter { $0.value.hours.contains { $0.contains(moment) } }.keys).intersection(school.pupils)
        }
    }

    @Test("BS-3: without a gate, a class is expected from its usual start until the evening, on its school days only")
    func hours() async throws {
        try await school.open()
        try await enter(start: "8:30")
        try await site.publishNote(.v7(), version: 1, first: nil, last: nil)
        let present: Set<UUID> = try await expected(at: "8:15")
        expect(present.count == 4 && !present.contains(school.masha))
        for (time, count) in [("8:14", 0), ("18:59", 4), ("19:00", 0)] { try await expectEqual(expected(at: time).count, count, "\(time)") }
        try await enter(start: nil, version: 2)
        try await expectEqual(expected(at: "7:00"), present)
        try await enter(start: nil, learnsToday: false, version: 3)
        try await expectEqual(expected(at: "10:00"), [])
        try await enter(start: nil, period: .remote, version: 4)
        try await expectEqual(expected(at: "10:00"), [])
        try await enter(start: nil, period: .mayStayHome, version: 5)
        try await expectEqual(expected(at: "10:00"), present)
    }

    @Test("BS-3: a note's hours, a trip and a pickup take their time out of a day without a timetable")
    func minutes() {
        let hours: Range<TimeOfDay> = Self.time("8:15")..<Self.time("19:00")
        var day = PupilsDay(lessons: [])
        expectEqual(day.minutesAtSchool(within: hours, notes: [.init(first: 3)]), [480..<1140])
        expectEqual(day.minutesAtSchool(within: hours, notes: [.init(first: 3, from: Self.time("10:00"))]), [480..<600])
        day.trips = [PupilsDay.Trip(leaves: Self.time("10:00"), returns: Self.time("12:00"))]
        day.afternoon.pickups = [.v7(): Self.time("8:00"), .v7(): Self.time("16:00")]
        expectEqual(day.minutesAtSchool(within: hours), [480..<600, 720..<960])
    }

    @Test("BS-3: a pupil who was seen without an entry stays on the roll until the evening")
    func sighting() async throws {
        try await school.open()
        try await enter(start: "8:30")
        let report = PresenceReported(
            schoolID: school.school, classID: school.schoolClass, day: school.today, reportedAt: school.now,
            people: [PersonPresence(personID: school.masha, records: [PresenceRecord(kind: .purchase, second: 9 * 3600)])])
        try await site.database.transaction { try WhenPresenceIsReported.store(report, in: $0) }
        for (moment, isExpected) in [(site.at("12:00"), true), (site.at("19:00"), false)] {
            let seen: ExpectedBySightings = try await site.database.read { [school] tx in
                try ExpectedBySightings(at: try #require(try Directory.school(school.school, in: tx)), moment, in: tx)
            }
            expectEqual(seen.people[school.school]?[school.masha] != nil, isExpected)
        }
    }

    @Test("BS-3: the page of the early-leave rule names the classes that it covers and cannot hold")
    func earlyLeave() async throws {
        try await school.story { [self] client in
            try await enter(start: "8:30")
            let keeper: Browser = try await school.browser(client, school.gateGuard)
            for (grade, isNamed) in [(4, false), (7, true)] {
                try await site.setRule(lastGrade: grade)
                let page: String = try await keeper.get("/access/schools/\(school.school.text)/early-leave").body
                expectEqual(page.contains("турникеты не задержат учеников"), isNamed)
            }
        }
    }
}
