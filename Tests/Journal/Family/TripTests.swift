import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

/// On Friday Masha has biology from 10:30 to 11:15 and history from 12:20 to 13:05.
@Suite("A trip in the journal", .serialized, .database(JournalService.migrations)) struct TripTests {
    private let school = School()
    private let id: UUID = .v7()
    private var friday: Day { SchoolZone.moscow.day(of: School.noon) }

    private func time(_ text: String) throws -> TimeOfDay { try #require(TimeOfDay(text)) }

    private func hear(_ version: Int64, on day: Day, until: String = "12:00", ended: Bool = false) async throws {
        let place = try TripPlaceChanged(
            placeID: id, version: version, tripID: id, schoolID: school.school, personID: school.masha,
            title: "Планетарий", destination: "Садовая, 5", from: day, until: day, leavesAt: time("10:00"),
            returnsAt: time(until), owed: Money(kopecks: 45_000), cancelsMeals: false, leaderID: school.classTeacher,
            at: School.noon - 86_400, ended: ended)
        try await school.database.transaction { [outbox = school.outbox] in
            try WhenTripPlaceChanges.react(to: Received(place), in: $0, outbox)
        }
    }

    private func register() async throws -> [String] {
        try await school.database.rows("select state || coalesce(' ' || reason, '') from attendance", as: String.self)
    }

    @Test("It excuses the lessons that it overlaps while she goes, and stands in diary and calendar")
    func excusing() async throws {
        try await school.story { [school] client in
            let biologist = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await hear(1, on: friday)
            let book = try await biologist.get(school.gradebook + School.biology + "&day=2026-11-20&number=3").body
            #expect(book.contains("value=\"у/п\"") && book.contains("Планетарий"))
            try await expect(biologist.get(school.lesson + "/keypad").body.contains("В поездке:"))
            try await expectEqual(biologist.post(school.lesson, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(register(), ["excused valid"])
            try await hear(3, on: friday, ended: true)
            try await hear(2, on: friday)
            try await expectEqual(register(), ["absent"])
            try await expect(!mother.get(school.diary).body.contains("Планетарий"))
            try await hear(4, on: friday, until: "10:30")
            try await expectEqual(register(), ["absent"], "it is back when the lesson begins")
            try await hear(5, on: friday, until: "13:00")
            try await expectEqual(register(), ["excused valid"])
            let teacher = try await school.reader(school.classTeacher, client)
            let today: String = try await teacher.get("/journal/classes/\(school.schoolClass.text)/today").body
            #expect(today.contains("Планетарий"))

            try await hear(6, on: friday + 2)
            try await expectEqual(register(), ["absent"])
            try await expect(mother.get(school.diary).body.contains("<b>Планетарий</b>: 10:00–12:00, Садовая, 5"))
            let places: [String] = try await school.database.read { [friday] tx in
                guard let child = try Directory.child(school.masha, in: tx) else { return [] }
                let events = try SchoolEvents.of(child, on: friday, .moscow, holidays: "", cancelled: { $0 }, in: tx)
                return (events ?? []).filter { $0.title == "Планетарий" }.compactMap(\.place)
            }
            expectEqual(places, ["Садовая, 5"])
        }
    }

    @Test("A yes and its withdrawal at two copies leave no excuse, and an erased pupil gets no place")
    func lateFacts() async throws {
        try await school.story { [school] client in
            let biologist: Browser = try await school.reader(school.biologist, client)
            _ = try await biologist.post(school.lesson, ["cell-\(school.masha.text)": "н"])
            for turn in Int64(1)...5 {
                async let agreed: Void = hear(2 * turn, on: friday)
                async let withdrawn: Void = hear(2 * turn + 1, on: friday, ended: true)
                _ = try await (agreed, withdrawn)
                try await expectEqual(register(), ["absent"])
            }
            try await school.database.transaction { try WhatIsKept.book.forget(school.masha, in: $0) }
            try await hear(12, on: friday, ended: true)
            try await expectEqual(school.database.rows("select count(*) from trip_place", as: Int.self), [0])
        }
    }

    @Test("BY-08: leaving with the class is no discrepancy; staying away after its return is one")
    func leaving() async throws {
        try await school.story { [school] _ in
            try await hear(1, on: friday)
            let passages: [PassageRecorded] = try ["8:47", "9:50"].enumerated().map { step, text in
                PassageRecorded(
                    passageID: .v7(), personID: school.masha, schoolID: school.school, deviceID: .v7(), place: "Вход",
                    direction: step == 0 ? .entered : .left, occurredAt: SchoolZone.moscow.date(friday, try time(text)),
                    receivedAt: School.noon, day: friday, repaired: false)
            }
            let found: PupilDay? = try await school.database.transaction { [friday] tx in
                try WhenSomebodyPasses.remember(passages, in: tx)
                guard let record = try Directory.schoolClass(school.schoolClass, in: tx) else { return nil }
                let today: ClassToday = try ClassToday.of(record, on: friday, .moscow, in: tx)
                return today.pupils.first { $0.child.id == school.masha }?.day
            }
            let day: PupilDay = try #require(found)
            expectEqual(day.place(at: try time("11:00")), .excused)
            for text in ["9:55", "11:00", "12:10"] { expect(day.discrepancy(at: try time(text)) == nil, "\(text)") }
            let late = Discrepancy(kind: .leftEarly, lessons: [4], passedAt: try time("9:50"))
            expectEqual(day.discrepancy(at: try time("12:30")), late)
        }
    }
}
