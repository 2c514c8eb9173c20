import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Home and digest without gate data", .database(NotifierService.migrations)) struct GateHorizonTests {
    private let school: SchoolOfTests = SchoolOfTests()

    private func confirm(until: Date, at checked: Date, building: UUID? = nil) async throws {
        let event: PassagesConfirmed = PassagesConfirmed(
            schoolID: school.school, checkedAt: checked, day: school.day, passageCount: 0,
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
        try await check(at: school.at(9), says: "до 8:59 входа в школу не было", never: "сегодня входа")
        try await check(at: school.at(10), says: "нет данных турникетов с 8:59", never: "входа в школу")
        try await check(at: school.at(19), says: "нет данных турникетов с 8:59", never: "не отмечен")
        try await confirm(until: school.at(18), at: school.at(18))
        try await check(at: school.at(19), says: "вход в школу не отмечен", never: "нет данных")

        let entry: Notice = Notice(
            id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: school.at(8, 10), audience: .family,
            topic: .attendance, facts: .entered(place: "Вход"), version: 1)
        try await school.database.transaction { try Notice.tell([entry], in: $0) }
        try await week.play()
        try await confirm(until: school.at(9), at: school.at(18, 1))
        try await check(at: school.at(19), says: "вход в 8:10, нет данных турникетов с 9:00", never: "в школе с")
        let letter: String = try #require(try await week.letter(.daily, to: school.mother)).text.unbound
        #expect(letter.contains("вход в 8:10") && !letter.contains("в школе с"), "\(letter)")
    }
}
