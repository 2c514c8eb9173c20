import Directory
import Events
import Foundation
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("The letter about the new year", .database(NotifierService.migrations)) struct NewYearLetterTests {
    private let town = TalkingSchool(seed: 6200)
    private let change: UUID = .v7()
    private let aunt: UUID = .v7()
    private let day: Day = Day(year: 2027, month: 9, day: 1) ?? Day(daysSince1970: 0)

    private var child: UUID { town.pupil(0).id }
    private var leaver: UUID { town.pupil(1).id }
    private var mother: UUID { town.mother(0).id }

    private func noon(_ offset: Int) -> Date { SchoolZone.moscow.start(of: day + offset) + 43_200 }

    /// The child's mother reads everything, his aunt his meals alone; the leaver's mother has an address too.
    private func open() async throws {
        try await town.open()
        let grant = Guardianship(childID: child, topics: [.meals], isPrimary: false, until: nil)
        let rights = RightsChanged(personID: aunt, version: 1, roles: [], children: [grant])
        let contacts: [Received<ContactChanged>] = [mother, aunt, town.mother(1).id].map {
            Received(
                ContactChanged(
                    personID: $0, version: 1, email: "\($0.text)@example.org", emailConfirmed: true,
                    language: $0 == aunt ? "en" : "ru"))
        }
        try await town.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try NotifierHearings.remember(contacts: contacts, in: tx)
        }
    }

    /// Schedules the child for a class, or withdraws the change; then the other services answer.
    private func plan(_ version: Int64, class index: Int?, isAnswered: Bool = true, at now: Date) async throws {
        let school: UUID = town.schools[0]
        let places: ComingPlaces? = index.map { index in
            let next: UUID = town.classes[index].id
            return ComingPlaces(
                pupils: [.init(personID: child, classID: next), .init(personID: leaver, classID: nil)],
                teachers: [.init(personID: town.person(.classTeacher).id, classID: next)])
        }
        let heard: Received<YearChangeChanged> = Received(
            YearChangeChanged(
                changeID: change, version: version, schoolID: school, year: 2026,
                state: places == nil ? .prepared : .scheduled, day: day, coming: places), time: now)
        let results = YearResultsChanged(
            changeID: change, version: 1, schoolID: school, nextFirstDay: day,
            standings: [YearStanding(personID: child, debts: ["Алгебра"])])
        let meals = NewYearMealsChanged(
            changeID: change, version: version, schoolID: school, changeVersion: heard.version,
            children: [ChildMealsChange(personID: child, noLongerFree: ["breakfast"])])
        let services = NewYearServicesChanged(
            changeID: change, version: version, schoolID: school, changeVersion: heard.version,
            children: [ChildServicesChange(personID: child, ending: ["Продлёнка"])])
        try await town.database.transaction { tx in
            try WhenYearChanges.react(to: heard, in: tx, Outbox(service: "notifier"))
            try NewYearSource.remember(Received(results), in: tx)
            try NewYearSource.remember(Received(meals), in: tx)
            if isAnswered { try NewYearSource.remember(Received(services), in: tx) }
        }
    }

    private func tell(at now: Date) async throws -> Int {
        let letters = try await NewYearLetters(
            pages: town.parts().pages, publicAddress: "https://school.test")
        return try await TellOfNewYear(context: JobContext(town.database, Outbox(service: "test")), letters: letters)
            .round(at: now)
    }

    private func letters(to person: UUID) async throws -> [String] {
        try await town.database.rows(
            "select body_text from letter where person_id = \(person) order by queued_at", as: String.self)
    }

    private func notices() async throws -> [Int] {
        try await town.database.rows("select count(*) from notice where not ended", as: Int.self)
    }

    @Test("MV-13: a week ahead each guardian gets one letter, by his topics; a leaver's family gets none")
    func once() async throws {
        try await open()
        try await plan(1, class: 1, at: noon(-60))
        try await expectEqual(tell(at: noon(-8)), 0)
        try await expectEqual(tell(at: noon(-7) - 8 * 3600), 0)
        try await expectEqual(tell(at: noon(-7)), 2)
        let whole: String = try #require(try await letters(to: mother).first)
        for words in [town.classes[1].name.text, "Классная", "алгебра", "завтрак", "Продлёнка", "сентября"] {
            #expect(whole.contains(words), "\(words)")
        }
        let part: String = try #require(try await letters(to: aunt).first)
        expect(part.contains("No longer free: breakfast") && !part.contains("лгебра") && !part.contains("Продлёнка"))
        try await plan(2, class: nil, at: noon(-6))
        try await expectEqual(tell(at: noon(-6) + 3600), 0)
        try await plan(3, class: 1, at: noon(-6) + 7200)
        try await expectEqual(tell(at: noon(-5)), 0)
        try await expectEqual(notices(), [3])
    }

    @Test("MV-13: a silent service is waited for half an hour, and a letter that has become false is corrected")
    func corrected() async throws {
        try await open()
        try await plan(1, class: 1, isAnswered: false, at: noon(-5))
        try await expectEqual(tell(at: noon(-5) + 600), 0)
        try await expectEqual(tell(at: noon(-5) + 1800), 2)
        try await plan(2, class: 0, at: noon(-4))
        try await expectEqual(tell(at: noon(-4) + 60), 2)
        try await expectEqual(letters(to: mother).last?.contains(town.classes[0].name.text), true)
        try await plan(3, class: nil, at: noon(-3))
        try await expectEqual(tell(at: noon(-2)), 2)
        try await expectEqual(letters(to: mother).last?.contains("больше не действует"), true)
        try await expectEqual(notices(), [0])
        try await expectEqual(tell(at: noon(-1)), 0)
    }
}
