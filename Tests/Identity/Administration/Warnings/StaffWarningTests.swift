import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("Warnings to the staff", .database(School.migrations)) struct StaffWarningTests {
    let school = School(database: TestDatabase.current.database)

    /// A director, a nurse and a mother, with logins and confirmed addresses.
    private func enterPeople() async throws {
        let staff = """
            school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email
            demo,S5,Сомова,Вера,,f,director,,,,vera@example.org
            demo,S6,Котова,Нина,,f,nurse,,,,nina@example.org
            """
        try await school.open([("staff.csv", staff)])
        for (number, login) in [("S5", "vera"), ("S6", "nina"), ("G1", "olga")] { try await school.give(number, login: login) }
        try await school.database.execute("update contact set email_confirmed = true where email is not null")
    }

    private func warnings(_ kind: WarningKind) async throws -> [SendWarningLetter] {
        struct Envelope: Decodable { let data: SendWarningLetter }
        return try await school.database.rows(
            "select body from outbox where routing_key = \(SendWarningLetter.name) order by seq", as: Data.self
        )
        .map { try EventCoding.decoder.decode(Envelope.self, from: $0).data }.filter { $0.kind == kind }
    }

    @Test("Staff are told of a new browser once, also where several share it; parents are not") func newBrowser() async throws {
        try await school.story { shared, story in
            try await enterPeople()
            for login in ["vera", "vera", "nina", "olga", "vera", "nina"] { _ = try await story.signIn(shared, login) }
            try await expectEqual(warnings(.newBrowser).map(\.email), ["vera@example.org", "nina@example.org"])
            let other = Browser(await shared.sameClient)
            _ = try await story.signIn(other, "nina", "wrongpass")
            _ = try await story.signIn(other, "vera")
            let later = try await warnings(.newBrowser).dropFirst(2)
            expect(later.map(\.email) == ["vera@example.org"] && later.first?.about.contains("Firefox, Linux") == true)
        }
    }

    @Test("The director learns of changed bank details by letter, on her first page and in the log") func bankDetails() async throws {
        try await school.story { browser, story in
            try await enterPeople()
            let id = try #require(try await school.database.rows("select id from school", as: UUID.self).first)
            let change = SupplyAccountChanged(
                changeID: .v7(), schoolID: id, isSupplier: true, accountEnding: "2345", changedBy: try await school.id("S3"), at: Date())
            try await school.database.transaction { tx in
                for _ in 0..<2 { try BankDetailsChange(change).tell(school.letters, in: tx) }
                // Entered, republished, changed, repeated, and an older state late.
                for (version, account) in [(Int64(1), "1111"), (2, "1111"), (4, "7777"), (4, "7777"), (3, "5555")] {
                    let details = BankDetailsChanged(
                        schoolID: id, version: version, payee: "Школа", account: account, bank: "Банк", bic: "044525225", correspondent: "0"
                    )
                    try BankDetailsChange(details, version: version, now: Date(), in: tx)?.tell(school.letters, in: tx)
                    try WhenBankDetailsChange(details: details, version: version).react(in: tx)
                }
            }
            let letters = try await warnings(.bankDetails)
            expect(Set(letters.map(\.letterID)).count == 2 && Set(letters.map(\.email)) == ["vera@example.org"])
            _ = try await story.signIn(browser, "vera")
            let lines = try await browser.get("/identity/schools/\(id.text)/warnings").body
            #expect(lines.contains("счёт поставщика …2345") && lines.contains("счёт для платежей родителей …7777"))
            let address = "/identity/audit?kind=bank-details"
            #expect(lines.contains(address) && letters.allSatisfy { $0.link.hasSuffix(address) })
            let log = try await browser.get(address).body
            expectEqual(log.ranges(of: "<li><b>").count, 2)
            expect(log.ranges(of: "счёт поставщика: …2345").count == 1 && log.contains("Зуева"))
        }
    }
}
