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
@testable import Ledger

@Suite("Sales that come late") struct LateSalesTests {
    private typealias School = MonthSchool

    private struct Report: Decodable {
        struct Repeated: Decodable {
            let address: String
            let isReturnable: Bool
        }

        let repeated: [Repeated]
        let isRight: Bool
    }

    private static func booked(_ account: OrganisationAccount, of id: UUID, _ school: School) async throws -> Int64 {
        try await school.site.ledger.database.rows(
            "select coalesce(sum(amount), 0)::bigint from leg where account_id = \(account.id(of: id))", as: Int64.self
        ).reduce(0, +)
    }

    private static func spent(_ pupil: School.Pupil, _ school: School) async throws -> Int64 {
        let account: Account? = try await school.site.ledger.database.read {
            try $0.account(of: school.id(pupil), at: school.site.now)
        }
        return 500_000 - (account?.balance.kopecks ?? 0)
    }

    private static func report(of day: Day, _ accountant: Browser) async throws -> Report {
        try await accountant.monthPage("/canteen/sales?day=\(day)", as: Report.self)
    }

    @Test("SC-01, SM-5: what a pupil ate before his move is paid to the school that served it, and refunded by it")
    func moved() async throws {
        try await School.run { school, readers in
            let lunch: Int64 = School.prices.lunch
            let primary: Int64 = School.prices.primary
            school.setClock(School.october(7))
            try await school.move(.paying, from: school.senior, to: nil, on: School.october(7))
            try await school.move(.mover, from: school.junior, to: nil, on: School.october(7))
            try await school.confirm(.lunch, of: [.paying], in: school.senior, on: School.october(6))
            try await school.confirm(.lunch, of: [.mover], in: school.junior, on: School.october(6))
            let offline: UUID = try await school.sell(lunchFor: lunch, to: .paying, on: School.october(5))
            let undone: UUID = try await school.sell(lunchFor: lunch, to: .paying, on: School.october(2))
            try await school.undo(undone)
            try await expectEqual(Self.booked(.supplier, of: school.id, school), 2 * lunch + primary)
            try await expectEqual(Self.booked(.municipality, of: school.id, school), -primary)
            try await school.refund(lunch, of: offline, to: .paying)
            try await expectEqual(
                school.site.ledger.database.rows("select school_id from refund_request", as: UUID.self),
                [
                    school.id
                ])
            try await expectEqual(Self.booked(.supplier, of: school.id, school), lunch + primary)
            try await expectEqual(Self.booked(.supplier, of: school.otherSchool, school), 0)
            try await expectEqual(Self.spent(.paying, school), lunch)
            try await school.sumUp()
            let sheets: MonthPages.Sheets = try await readers.accountant.monthPage(
                school.canteen("meal-sheets?month=2026-10"), as: MonthPages.Sheets.self)
            expectEqual(sheets.agreement.state, "agrees")

            // His former school's closing counts, and its tills cannot charge him for ever.
            school.setClock(School.november(2))
            try await school.sign(readers.accountant)
            try await school.close("2026-10", readers.accountant)
            try await school.sell(lunchFor: lunch, to: .paying, on: School.october(1))
            let november: Money = try await school.site.ledger.database.read {
                try $0.supplierAct(of: school.id, month: Month(of: School.november(1))).total
            }
            expectEqual(november.kopecks, lunch)
            await #expect(throws: SellGoods.Refused.noPupilHere) {
                try await school.sell(lunchFor: lunch, to: .paying, on: School.october(14))
            }
        }
    }

    @Test("AC-12: the school that served a meal decides about its refund, and the pupil's new school does not")
    func refundAfterMove() async throws {
        try await School.run { school, _ in
            let tutors: [UUID] = [.v7(), .v7()]
            for (tutor, place) in zip(tutors, [school.id, school.otherSchool]) {
                let role = RoleHeld(schoolID: place, role: .tutor, classID: nil)
                try await school.site.hear(RightsChanged(personID: tutor, version: 1, roles: [role], children: []))
            }
            school.setClock(School.october(7))
            let sale: UUID = try await school.sell(lunchFor: School.prices.lunch, to: .paying, on: School.october(6))
            try await school.move(.paying, from: school.senior, to: nil, on: School.october(7))
            let request = AskRefund(
                id: .v7(), chargeID: Attempt.chargeID(of: sale, number: 1), child: school.id(.paying),
                amount: Money(kopecks: School.prices.lunch), reason: "Не ела", by: school.accountant)
            try await school.site.ledger.database.transaction { try request.run(in: $0, at: school.site.now) }
            try await school.site.withPages(of: tutors.map { ($0, []) }) { (readers: [Browser]) async throws in
                let end = "refunds/\(request.id.text)/confirmation"
                for path in [
                    "/ledger/children/\(request.child.text)/\(end)",
                    "/ledger/schools/\(school.otherSchool.text)/\(end)",
                ] {
                    try await expectEqual(readers[1].post(path).status, .notFound)
                }
                try await expect(readers[0].get("/ledger/refunds").body.contains(school.ledger(end)))
                try await expectEqual(readers[0].post(school.ledger(end)).status, .seeOther)
            }
            try await expectEqual(Self.spent(.paying, school), 0)
        }
    }

    @Test("BY-01: a meal that offline tills sold three times is listed twice, and each press returns one portion once")
    func soldAgain() async throws {
        try await School.run { school, readers in
            let accountant: Browser = readers.accountant
            let day: Day = School.october(5)
            school.setClock(School.october(6))
            try await school.sell(lunchFor: School.prices.lunch, to: .paying, on: day)
            try await expect(Self.report(of: day, accountant).isRight)
            for _ in 1...2 { try await school.sell(lunchFor: School.prices.lunch, withBun: true, to: .paying, on: day) }
            let listed: Report = try await Self.report(of: day, accountant)
            try #require(listed.repeated.count == 2 && !listed.isRight)
            try await expect(accountant.get("/canteen/sales?day=\(day)").body.contains("Вернуть 110"))
            let waiting: String = try await accountant.get("/canteen/sales/waiting").body
            #expect(waiting.contains("Продано дважды") && waiting.contains(">2<"))
            try await expectEqual(readers.teacher.post(listed.repeated[0].address, ["meal": "lunch"]).status, .notFound)
            try await expectEqual(
                accountant.post(listed.repeated[0].address, ["meal": "soup"]).status, .unprocessableContent)
            for one in listed.repeated + listed.repeated {
                async let other: Browser.Seen = accountant.post(one.address, ["meal": "lunch"])
                let statuses: [HTTPResponse.Status] = try await [
                    accountant.post(one.address, ["meal": "lunch"]).status, other.status,
                ]
                expectEqual(statuses, [.seeOther, .seeOther])
                try await school.site.deliver()
            }
            try await expectEqual(Self.spent(.paying, school), School.prices.lunch + 2 * School.prices.bun)
            try await expectEqual(
                Self.booked(.supplier, of: school.id, school), School.prices.lunch + 2 * School.prices.bun)
            try await expect(Self.report(of: day, accountant).repeated.isEmpty)
            try await expect(!accountant.get("/canteen/sales/waiting").body.contains("Продано дважды"))
        }
    }

    @Test("SM-5: of a meal sold twice the budget's sale stays; a second portion or a refund ends the wait too")
    func otherExits() async throws {
        try await School.run { school, readers in
            let accountant: Browser = readers.accountant
            let price: Int64 = School.prices.primary
            school.setClock(School.october(9))
            func sellTwice(on day: Day) async throws -> (second: UUID, address: String) {
                try await school.sell(lunchFor: price, to: .primary, on: day)
                let second: UUID = try await school.sell(lunchFor: price, to: .primary, on: day)
                let listed: [Report.Repeated] = try await Self.report(of: day, accountant).repeated
                try #require(listed.count == 1 && listed[0].address.contains(second.text))
                return (second, listed[0].address)
            }
            func press(_ address: String, _ more: [String: String] = [:]) async throws {
                try await expectEqual(accountant.post(address, more.merging(["meal": "lunch"]) { $1 }).status, .seeOther)
                try await school.site.deliver()
            }
            try await press(sellTwice(on: School.october(5)).address)
            try await expectEqual(Self.spent(.primary, school), 0)

            let eaten: String = try await sellTwice(on: School.october(6)).address
            try await press(eaten, ["second": "yes"])
            try await press(eaten)
            try await expectEqual(Self.spent(.primary, school), price)

            let (sale, refunded) = try await sellTwice(on: School.october(7))
            try await school.refund(price, of: sale, to: .primary)
            try await press(refunded)
            try await expectEqual(Self.spent(.primary, school), price)
            try await expectEqual(Self.booked(.municipality, of: school.id, school), -3 * price)
            try await expect(!accountant.get("/canteen/sales/waiting").body.contains("Продано дважды"))
        }
    }

    @Test("SM-12, BS-2: the check names the days with meals for which the register has no lessons, if the school keeps one")
    func unchecked() async throws {
        struct Checks: Decodable {
            struct Unchecked: Decodable {
                let classes: String
                let days: String
            }

            let passed: [String]
            let unchecked: [Unchecked]
        }
        try await School.run { school, readers in
            func teach(on day: Day) async throws {
                let lesson = LessonSlot(
                    lessonID: .v7(), number: 1, startsAt: .midnight, endsAt: .midnight, subject: "Чтение",
                    isCancelled: false,
                    isClub: false)
                try await school.site.hear(
                    ClassDayChanged(
                        classDayID: .v7(), classID: school.senior, schoolID: school.id, day: day, version: 1,
                        lessons: [lesson]))
            }
            let address: String = school.canteen("month/checks?month=2026-10")
            school.setClock(School.october(2))
            for day in 1...2 {
                try await school.confirm(.lunch, of: [.paying], in: school.senior, on: School.october(day))
            }
            try await teach(on: School.october(1))
            let partly: Checks = try await readers.accountant.monthPage(address, as: Checks.self)
            expectEqual(
                partly.unchecked.map { "\($0.classes): \($0.days)".replacing("\u{A0}", with: " ") },
                [
                    "6 «Б»: 2 октября"
                ])
            expectEqual(partly.passed.first?.contains("кроме 2"), true)
            try await expect(
                readers.accountant.get(school.canteen("month/steps?month=2026-10")).body.contains(
                    "Не удалось проверить"))
            func keepMarks(_ isHere: Bool, version: Int64) async throws {
                let modules: [String] = isHere ? [] : [SchoolRecord.withoutGradebook]
                try await school.site.hear(
                    SchoolChanged(
                        schoolID: school.id, version: version, name: "Школа", timeZone: "Europe/Moscow", modules: modules, contacts: [],
                        ended: false))
            }
            try await keepMarks(false, version: 100)
            let outside: Checks = try await readers.accountant.monthPage(address, as: Checks.self)
            expect(outside.unchecked.isEmpty && outside.passed.first?.contains("кроме") == false)
            try await keepMarks(true, version: 101)
            try await expectEqual(readers.accountant.monthPage(address, as: Checks.self).unchecked.count, 1)
            try await teach(on: School.october(2))
            let whole: Checks = try await readers.accountant.monthPage(address, as: Checks.self)
            expect(whole.unchecked.isEmpty && whole.passed.first?.contains("кроме") == false)
        }
    }
}
