import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity
@testable import Ledger

@Suite("A school's life cycle") struct SchoolLifeCycleTests {
    private static func change(_ change: ChangeSchool.Change, _ schools: TwoSchools) async throws {
        try await schools.portal.at("identity") { try ChangeSchool(school: schools.id("two"), change: change, now: Date()).run(in: $0, $1) }
        try await schools.portal.carry()
    }

    private static func topUp(_ child: String, _ schools: TwoSchools) async throws -> HTTPResponse.Status {
        let form = ["id": UUID.v7().text, "amount": "100", "receipt": String(UUID.v7().text.suffix(12))]
        return try await schools.send("/ledger/children/\(schools.id(child).text)/top-ups", form).status
    }

    @Test("a closed school starts no sale, top-up or enrolment, is offered in no form, and is still read") func closing() async throws {
        try await TwoSchools.with { schools in
            let (today, two, identity) = (SchoolZone.moscow.day(of: Date()), schools.id("two"), schools.portal.six.member("identity"))
            try await expectEqual(Self.topUp("GIRL", schools), .seeOther)
            async let preview = ClosingPreview(school: two, patience: .seconds(60)).lines(identity.database, identity.outbox)
            while try await schools.rows(at: "identity", "select id from closing_preview", as: UUID.self).isEmpty { await Task.yield() }
            try await schools.portal.carry()
            let lines = try await preview
            expect(lines.contains("pupils who have not left: 1") && lines.contains("accounts with money: 1, 100.00 RUB"), "\(lines)")

            try await Self.change(.close(from: today + 1), schools)
            try await expectEqual(Self.topUp("GIRL", schools), .seeOther)
            try await Self.change(.close(from: today), schools)
            try await expectEqual([Self.topUp("GIRL", schools), Self.topUp("BOY", schools)], [.unprocessableContent, .seeOther])
            for (path, buyer) in [("cash-sales", [:]), ("sales", ["person": schools.id("GIRL").text])] {
                let seen = try await schools.send(schools.at("two", "/canteen/till/\(path)"), schools.bun(of: "two").merging(buyer) { $1 })
                expect(seen.status == .conflict && seen.body.contains("Школа закрыта, продаж нет"), "\(path)")
            }
            let newcomer = ["surname": "Белов", "given": "Лев", "gender": "m", "birth": "01.02.2015", "class": schools.id("В").text]
            try await expect(schools.send("/identity/schools/\(two.text)/pupils/new", newcomer).body.contains("не принимает учеников"))
            let girl = "/ledger/children/\(schools.id("GIRL").text)/top-up"
            let paying = try await schools.mother().get(girl).body
            expect(
                paying.contains("Школа № 2. Школа закрыта с") && !paying.contains("Остальные способы") && !paying.contains("В терминале"))
            let calendar = try await schools.portal.six.member("canteen").database.read { try Directory.schoolDays(of: two, in: $0) }
            expect((0..<7).allSatisfy { calendar.byCalendar(today + $0) == false } && calendar.byCalendar(today - 1) == nil)
            let transfer = "/identity/children/\(schools.id("BOY").text)/transfer"
            try await expect(!schools.mother().get(transfer).body.contains("value=\"\(two.text)\""))
            let people = try await schools.staff().get(schools.at("two", "/identity/search") + "&q=Агеева").body
            expect(people.contains("Школа закрыта с") && people.contains("Ева"))
            try await expect(identity.database.read { try SchoolCommand.List.lines(in: $0) }[1].hasSuffix("closed from \(today.iso)"))

            try await Self.change(.reopen, schools)
            try await expectEqual(Self.topUp("GIRL", schools), .seeOther)
            try await expect(schools.mother().get(transfer).body.contains("value=\"\(two.text)\""))
        }
    }

    @Test("a new name and time zone reach every service, and an order and a receipt keep the old name") func renaming() async throws {
        try await TwoSchools.with { schools in
            let two = schools.id("two")
            try await schools.portal.at("identity") { tx, _ in
                _ = try Orders.paper(
                    SignedPaper(number: "1", day: SchoolZone.moscow.day(of: Date())), of: two, by: nil, now: Date(), in: tx)
            }
            try await expect(schools.staff().get(schools.at("two", "/canteen/diets")).body.contains("Школа № 2"))
            try await expectEqual(Self.topUp("GIRL", schools), .seeOther)
            try await Self.change(.name("Лицей"), schools)
            let receipts = try await schools.rows(at: "ledger", "select transfer_id from receipt", as: UUID.self)
            let receipt = try await schools.staff().json("/ledger/schools/\(two.text)/receipts/\(try #require(receipts.first).text)")
            expectEqual(receipt["school"] as? String, "Школа № 2")
            try await Self.change(.zone(#require(SchoolZone("Asia/Omsk"))), schools)
            let page = try await schools.staff().get(schools.at("two", "/canteen/diets")).body
            expect(page.contains("Лицей") && !page.contains("Школа № 2") && page.contains("Asia/Omsk"))
            let zones: SQL = "select distinct time_zone from meals_account where school_id = \(two)"
            try await expectEqual(schools.rows(at: "ledger", zones, as: String.self), ["Asia/Omsk"])
            try await expectEqual(schools.rows(at: "identity", "select school_name from pupil_order", as: String.self), ["Школа № 2"])
        }
    }
}
