import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Home and digest without gate data", .database(NotifierService.migrations)) struct GateHorizonTests {
    private let school: SchoolOfTests = SchoolOfTests()

    private func confirm(until: Date, at checked: Date, building: UUID? = nil, count: Int = 0) async throws {
        let event: PassagesConfirmed = PassagesConfirmed(
            schoolID: school.school, checkedAt: checked, day: school.day, passageCount: count,
            buildings: [.init(buildingID: building ?? school.school, completeUntil: until)])
        try await school.database.transaction { try GateHorizon.store([event, event], in: $0) }
    }

    private func check(at now: Date, says wanted: String, never unwanted: String) async throws {
        for reader in [school.mother, school.masha] {
            let text: String = try await school.withClient(at: now) { [school] in
                try await school.get($0, "/notifier/home", reader, accept: "application/json").1.unbound
            }
            #expect(text.contains(wanted) && !text.contains(unwanted), "\(wanted): \(text)")
        }
    }

    @Test("nothing is said of where a child is after the passages of his building end") func horizon() async throws {
        let week: WeekOfTests = WeekOfTests(school: school)
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await confirm(until: school.at(7), at: school.at(7), building: .v7())
        try await check(at: school.at(9), says: "входа в школу пока не было", never: "нет данных")
        try await confirm(until: school.at(8, 59), at: school.at(8, 59))
        try await confirm(until: school.at(8), at: school.at(8))
        try await check(at: school.at(9), says: "до 8:59 вход в школу не отмечен", never: "сегодня входа")
        try await check(at: school.at(10), says: "нет данных турникетов с 8:59", never: "в школу не")
        try await check(at: school.at(19), says: "нет данных турникетов с 8:59", never: "не отмечен")
        try await confirm(until: school.at(18), at: school.at(18))
        try await check(at: school.at(19), says: "вход в школу не отмечен", never: "нет данных")

        let entry: Notice = notice(.entered(place: "Вход"), at: 8, 10)
        try await school.database.transaction { try Notice.tell([entry], in: $0) }
        try await week.play()
        try await confirm(until: school.at(9), at: school.at(18, 1))
        try await check(at: school.at(19), says: "вход в 8:10, нет данных турникетов с 9:00", never: "в школе с")
        let letter: String = try #require(try await week.letter(.daily, to: school.mother)).text.unbound
        #expect(letter.contains("вход в 8:10") && !letter.contains("в школе с"), "\(letter)")
    }

    @Test("a child who left during his lessons may have come back while the data are missing") func afterExit() async throws {
        try await WeekOfTests(school: school).tell(only: [], balance: Money(roubles: 5000))
        let passages = [notice(.entered(place: "Вход"), at: 8, 10), notice(.left(place: "Вход"), at: 8, 40)]
        try await school.database.transaction { try Notice.tell(passages, in: $0) }
        try await confirm(until: school.at(8, 45), at: school.at(8, 46))
        try await check(at: school.at(10), says: "в 8:40, нет данных турникетов с 8:45", never: "в школе с")
        try await confirm(until: school.at(18), at: school.at(18))
        try await check(at: school.at(19), says: "8:40", never: "нет данных")
    }

    private func notice(_ facts: Notice.Facts, at hour: Int, _ minute: Int = 0) -> Notice {
        Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: school.at(hour, minute), audience: .family,
            topic: .attendance, facts: facts, version: 1)
    }

    @Test("a confirmation counts only once its passages are in the feed") func overtaking() async throws {
        try await WeekOfTests(school: school).tell(only: [], balance: Money(roubles: 5000))
        for minute in [57, 58] {
            try await confirm(until: school.at(8, minute), at: school.at(8, minute), count: 1)
            try await check(at: school.at(9), says: "нет данных турникетов", never: "входа в школу")
        }
        let entry: Notice = notice(.entered(place: "Вход"), at: 8, 10)
        try await school.database.transaction { try Notice.tell([entry], in: $0) }
        try await confirm(until: school.at(8, 59), at: school.at(8, 59), count: 1)
        try await check(at: school.at(9), says: "в школе с 8:10", never: "нет данных")
    }

    /// Checks Friday's five lessons, by the hour from 8:30, in the day and in the week. The first and the last have a topic.
    private func expectAttended(_ wanted: [Int], sourceLocation: SourceLocation = #_sourceLocation) async throws {
        let found: [[Int]] = try await school.database.read { [school] tx in
            let child: ChildRecord = try #require(try Directory.children([school.masha], in: tx).first)
            let day: ChildDay = try ChildDay(
                child, on: school.day, for: Sharing(guardianWith: Set(Topic.allCases)), at: school.at(19), in: tx)
            let material: WeekMaterial = try WeekMaterial(of: [child], week: (day.day - 4)...day.day, sentOn: day.day, to: [], in: tx)
            let week: ChildWeek = ChildWeek(
                LetterMaterial.Child(record: child, sharing: day.sharing), day.notices, for: school.mother, day.modules, at: day.now,
                in: day.zone, from: material)
            return [
                day.lessons.filter { !$0.isClub && day.attendance(of: $0) == .there }.map(\.number),
                (week.days.last?.lessons ?? []).enumerated().filter { $0.element == .there }.map { $0.offset + 1 },
            ]
        }
        #expect(found == [wanted, wanted], sourceLocation: sourceLocation)
    }

    @Test("a lesson does not count as attended by a topic entered ahead, against the gates, or after their data end")
    func attendedLessons() async throws {
        try await WeekOfTests(school: school).tell(only: [], balance: Money(roubles: 5000))
        let planned: LessonRecorded = LessonRecorded(
            lessonID: .v7(), version: 1, classID: school.schoolClass, day: school.day, number: 3, subject: "Физика", topic: "Масса",
            wasHeld: false)
        try await school.database.transaction { try NotifierHearings.remember(lessons: [Received(planned)], in: $0) }
        try await expectAttended([1, 5])
        let steps: [(news: Notice, completeUntil: Int, attended: [Int])] = [
            (notice(.discrepancy(.absentWithoutReason, lessonNumbers: [], passedGateAt: nil), at: 9), 19, []),
            (notice(.entered(place: "Вход"), at: 8), 10, [1, 2]), (notice(.left(place: "Вход"), at: 11, 20), 19, [1, 2, 3]),
        ]
        for step in steps {
            try await school.database.transaction { try Notice.tell([step.news], in: $0) }
            try await confirm(until: school.at(step.completeUntil), at: school.at(19))
            try await expectAttended(step.attended)
        }
    }
}
