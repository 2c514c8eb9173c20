import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("A former operator's single file", .serialized, .database(CanteenService.migrations)) struct FurtherImportTests {
    let canteen: CanteenOfTests = CanteenOfTests()
    private var root: String { "/canteen/schools/\(canteen.school.text)" }

    private func director(_ counter: Counter) async throws -> Browser {
        let person: UUID = .v7()
        let rights: RightsChanged = RightsChanged(
            personID: person, version: 1, roles: [RoleHeld(schoolID: canteen.school, role: .director)], children: [], ended: false)
        let masha: PersonChanged = PersonChanged(
            personID: canteen.masha, version: 1, name: PersonName(surname: "Ким", given: "Мария"), gender: .female, accent: .sea,
            isPupil: true)
        try await canteen.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try Directory.apply([Told(masha)], in: tx)
        }
        return try await counter.reader(person, sections: ["categories"])
    }

    /// Loads a list of balances, and returns the address of the result. The preview offers nothing yet.
    private func load(_ list: String, by head: Browser) async throws -> String {
        let sent: Browser.Seen = try await head.post(root + "/balance-lists", [:], file: "file", named: "все дети.csv", Data(list.utf8))
        let address: String = try #require(sent.location)
        try await expect(!head.get(address).body.contains("name=\"carried\""))
        try await expectEqual(head.post(address).status, .seeOther)
        return address
    }

    private func carried(by page: String) throws -> [String: String] {
        ["carried": String(try #require(page.firstMatch(of: /name="carried" value="([^"]*)"/)?.output.1))]
    }

    @Test("IN-1: a file goes on to the next import only, for its uploader only, and ends at the balances") func chain() async throws {
        try await Counter.story(canteen) { counter in
            let head: Browser = try await director(counter)
            try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
            let list: Data = Data("ФИО;Класс;Номер карты;Льгота;Остаток\nКим Мария;3Б;0001234567;Малоимущие;350,00\n".utf8)
            let sent: Browser.Seen = try await head.post(root + "/category-lists", [:], file: "file", named: "все дети.csv", list)
            let meals: String = try #require(sent.location)
            try await expect(head.get(meals).body.contains("после этого списка: остатки на счетах."))
            try await expectEqual(head.post(meals).status, .seeOther)
            let page: String = try await head.get(meals).body
            expect(page.contains("Остатки из этого файла"))
            for words in ["Карты из этого файла", "Льготы из этого файла", "Передайте"] { expect(!page.contains(words), "\(words)") }
            try await expect(!director(counter).get(meals).body.contains("name=\"carried\""))

            let handed: Browser.Seen = try await head.post(root + "/balance-lists", carried(by: page))
            let balances: String = try #require(handed.location)
            try await expect(head.get(balances).body.contains("все дети.csv"))
            try await expectEqual(head.post(balances).status, .seeOther)
            try await expect(!head.get(balances).body.contains("Что ещё есть в этом файле"))

            let again: Browser.Seen = try await head.post(root + "/category-lists", carried(by: page))
            let unchanged: String = try #require(again.location)
            try await expect(head.get(unchanged).body.contains("Остатки из этого файла"), "a step with nothing new leads on")
        }
    }

    @Test("IN-1: a list of balances alone offers nothing, and a damaged carried file is refused") func nothingFurther() async throws {
        try await Counter.story(canteen) { counter in
            let head: Browser = try await director(counter)
            let result: String = try await load("ФИО;Класс;Остаток\nКим Мария;3Б;350,00\n", by: head)
            try await expect(!head.get(result).body.contains("name=\"carried\""))
            for damaged in ["%%% список.csv", "0KTQmNCe", " список.csv"] {
                try await expectEqual(head.post(root + "/balance-lists", ["carried": damaged]).status, .unprocessableContent, "\(damaged)")
            }
        }
    }
}
