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

    @Test("IN-1: the loaded file goes on to the imports that its uploader may use, and nobody else gets it") func carried() async throws {
        try await Counter.story(canteen) { counter in
            let head: Browser = try await director(counter)
            try await canteen.category("Малоимущие", .document, 1...11, [.lunch], roubles: 82)
            let list: String = "ФИО;Класс;Номер карты;Льгота;Остаток\nКим Мария;3Б;0001234567;Малоимущие;350,00\n"
            let result: String = try await load(list, by: head)
            let page: String = try await head.get(result).body
            expect(page.contains("Льготы из этого файла"))
            for label in ["Карты из этого файла", "Остатки из этого файла"] { expect(!page.contains(label), "\(label)") }
            try await expect(!director(counter).get(result).body.contains("name=\"carried\""))

            let value: Substring = try #require(page.firstMatch(of: /name="carried" value="([^"]*)"/)?.output.1)
            let sent: Browser.Seen = try await head.post(root + "/category-lists", ["carried": String(value)])
            let preview: String = try #require(sent.location)
            try await expect(head.get(preview).body.contains("все дети.csv"))
            try await expectEqual(head.post(preview).status, .seeOther)
            try await expectEqual(canteen.database.rows("select person_id from meal_entitlement", as: UUID.self), [canteen.masha])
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
