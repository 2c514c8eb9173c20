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

@Suite("Who confirms a refund", .database(LedgerService.migrations)) struct WhoConfirmsTests {
    let school = SchoolOfTests()

    @Test("AC-12: accountant and director count and confirm what others have asked, also for a pupil who has moved")
    func accountantAndDirector() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let head: UUID = .v7()
            let told = SchoolChanged(
                schoolID: school.school, version: 1, name: "Школа", timeZone: "Europe/Moscow", modules: ["wallet"],
                contacts: [])
            let role = RoleHeld(schoolID: school.school, role: .director, classID: nil)
            let rights = RightsChanged(personID: head, version: 1, roles: [role], children: [])
            let moved = PupilChanged(
                personID: school.egor, version: 2, schoolID: .v7(), accountNumber: "0270000002", pupilCode: "I44F2EUE2")
            func ask(_ child: UUID, by: UUID) async throws -> UUID {
                try await school.topUp(child, 100)
                let charge: Charge = school.charge(child, 40)
                try await school.decide([charge])
                let ask = AskRefund(
                    id: .v7(), chargeID: charge.chargeID, child: child, amount: charge.amount, reason: "Ошибка", by: by)
                try await school.database.transaction { try ask.run(in: $0, at: school.now) }
                return ask.id
            }
            let own: UUID = try await ask(school.masha, by: school.accountant)
            let mothers: UUID = try await ask(school.egor, by: school.mother)
            try await school.database.transaction { tx in
                try Directory.apply([Told(told)], in: tx)
                try Directory.apply([Told(rights)], in: tx)
                try Directory.apply([Told(moved)], in: tx)
                try WhenPupilAppears(pupil: moved, version: 2).react(in: tx, school.outbox, at: school.now)
            }
            let accountant: Browser = try await cabinet.accountant()
            let director: Browser = try await cabinet.reader(head)
            let root = "/ledger/schools/\(school.school.text)"
            let desk: String = try await accountant.get("/ledger/desk").body
            #expect(desk.contains(#"Заявления на возврат</span> <span class="tag tag--wait">1<"#))
            try await expect(director.get(root + "/today/line").body.contains(#"<span class="big">2</span>"#))
            try await expect(director.get("/ledger/refunds/waiting").body.contains("Заявления на возврат: 2"))

            let ofMasha = "/ledger/children/\(school.masha.text)/refunds/\(own.text)/confirmation"
            let ofEgor = "\(root)/refunds/\(mothers.text)/confirmation"
            try await expectEqual(accountant.post(ofMasha).status, .unprocessableContent)
            try await expectEqual(cabinet.reader(cabinet.otherAccountant).post(ofEgor).status, .notFound)
            try await expect(accountant.get("/ledger/refunds").body.contains(ofEgor))
            try await expectEqual(accountant.post(ofEgor).status, .seeOther)
            try await expectEqual(director.post(ofMasha).status, .seeOther)
            for child in [school.masha, school.egor] {
                try await expectEqual(school.account(child)?.balance, .roubles(100))
            }
            try await expect(!director.get("/ledger/refunds/waiting").body.contains("<p"))
            try await expect(school.firstDifference() == nil)
        }
    }
}
