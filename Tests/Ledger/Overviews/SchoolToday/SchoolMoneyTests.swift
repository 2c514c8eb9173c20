import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("A school's money for its head", .database(LedgerService.migrations)) struct SchoolMoneyTests {
    let school = SchoolOfTests()

    @Test("AC-06, D-05: the head reads what was charged today and what is owed, and no account") func sums() async throws {
        try await Cabinet.story(school) { cabinet in
            let school = cabinet.school
            let person = UUID.v7()
            let role = RoleHeld(schoolID: school.school, role: .director, classID: nil)
            let told = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false)
            _ = try await school.database.transaction { tx in
                try Directory.apply([Told(told)], in: tx)
                return try Directory.apply(
                    [Told(RightsChanged(personID: person, version: 1, roles: [role], children: [], ended: false))], in: tx)
            }
            let head = try await cabinet.reader(person)
            let address = "/ledger/schools/\(school.school.text)/today"
            let quiet = try await head.get(address + "/line")
            expect(quiet.status == .ok && quiet.body.contains(" hidden>"))
            for child in [school.masha, school.egor] { try await school.topUp(child, 200) }
            try await school.decide([school.charge(school.masha, 50, .collective), school.charge(school.egor, 110, .collective)])
            let line = try await head.get(address + "/line").body
            expect(line.contains(">160") && line.contains("Долгов нет.") && !line.contains(" hidden>") && !line.contains("<html"))
            let page = try await head.get(address).body
            expect(page.contains(">160") && !page.contains("[[") && !page.contains("I44F2EUE") && !page.contains("0270\u{a0}000"))
            try await expect(cabinet.accountant().get("/ledger/settlement.json").body.contains(#""dueToSupplier":16000"#))
            try await expectEqual(cabinet.mother().get(address).status, .notFound)
            try await expectEqual(head.get("/ledger/children/\(school.masha.text)/statement").status, .notFound)
        }
    }
}
