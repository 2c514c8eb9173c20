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

@Suite("The page of tills", .database(CanteenService.migrations)) struct TillsPageTests {
    let canteen = CanteenOfTests()

    @Test("A curator adds, renames and ends his school's tills; a key is shown once") func setsUp() async throws {
        try await Counter.story(canteen) { counter in
            let person: UUID = .v7()
            let role = RoleHeld(schoolID: canteen.school, role: .curator, classID: nil)
            let rights = RightsChanged(
                personID: person, version: 1, roles: [role], children: [], ended: false)
            let foreign: UUID = try await canteen.database.transaction { tx in
                try Directory.apply([Told(rights)], in: tx)
                return try RegisterTill(school: .v7(), name: "Чужая").run(in: tx, outbox: canteen.outbox).tillID
            }
            let curator: Browser = try await counter.reader(person, sections: ["tills"])
            let address = "/canteen/schools/\(canteen.school.text)/tills"
            let added: Browser.Seen = try await curator.post(address, ["name": "Касса 1"])
            PagesTests.isWhole(added)
            let key: String = String(try #require(added.body.firstMatch(of: /till-key">([^<]+)/)).1)
            let found: Till? = try await Till.presenting(key, canteen.database)
            let till: Till = try #require(found)
            try await expect(curator.post(address, ["name": "Касса 1"]).body.contains("уже есть"))
            try await expectEqual(curator.post("\(address)/\(till.id.text)", ["name": " "]).status, .unprocessableContent)
            try await expectEqual(curator.post("\(address)/\(till.id.text)", ["name": "Столовая"]).status, .seeOther)
            let page: Browser.Seen = try await curator.get("/canteen/tills")
            PagesTests.isWhole(page)
            expect(page.body.contains("<b>Столовая</b>") && !page.body.contains(key) && !page.body.contains("Чужая"))
            try await expectEqual(curator.post("\(address)/\(foreign.text)/end", [:]).status, .notFound)
            let cashier: Browser = try await counter.reader(canteen.cashier, sections: ["till"])
            try await expectEqual(cashier.post(address, ["name": "Своя"]).status, .notFound)
            try await expectEqual(curator.post("\(address)/\(till.id.text)/end", [:]).status, .seeOther)
            let ended: Till? = try await Till.presenting(key, canteen.database)
            expectNil(ended)
        }
    }
}
