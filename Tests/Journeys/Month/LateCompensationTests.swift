import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Compensation at home after the closing") struct LateCompensationTests {
    private typealias School = MonthSchool
    private static let rate: Int64 = 16_804

    private struct List: Decodable {
        struct Child: Decodable {
            let id: String
            let notes: [String]
        }

        let total: Int64
        let toBePaid: Int64
        let children: [Child]
    }

    private struct Corrections: Decodable {
        struct Proposal: Decodable {
            let amount: Int64
            let recounting: String
            let keeping: String
        }

        struct Preview: Decodable {
            let action: String
            let seen: String
        }

        struct Made: Decodable {
            let reason: String
            let author: String
        }

        let proposals: [Proposal]
        let preview: Preview?
        let corrections: [Made]
        let refusal: String?
    }

    /// The accountant at a school whose October is closed.
    private struct Desk {
        let school: School
        let accountant: Browser
        var page: String { school.canteen("compensation/corrections") }

        init(_ school: School, _ readers: School.Readers) async throws {
            self.school = school
            accountant = readers.accountant
            school.setClock(School.november(1))
            try await school.sign(accountant)
            try await school.close("2026-10", accountant)
        }

        func list(_ month: String) async throws -> List {
            try await accountant.monthPage(school.canteen("compensation?month=\(month)"), as: List.self)
        }

        func read(_ address: String? = nil) async throws -> Corrections {
            try await accountant.monthPage(address ?? page, as: Corrections.self)
        }

        func address(_ change: String, from: Day, until: Day) async throws -> String {
            let child: String = try #require(try await list("2026-10").children.first).id
            return "\(page)?child=\(child)&change=\(change)&from=\(from)&until=\(until)"
        }

        /// Opens a preview and confirms it twice.
        func confirm(_ address: String, _ reason: String) async throws {
            let preview: Corrections.Preview = try #require(try await read(address).preview)
            for _ in 1...2 {
                try await expectEqual(
                    accountant.post(preview.action, ["seen": preview.seen, "reason": reason]).status,
                    .seeOther)
            }
        }

        func paper(_ month: String) async throws -> String {
            try await accountant.monthWorkbook(school.canteen("compensation.xlsx?month=\(month)"))
        }
    }

    @Test(
        "SM-10, SM-12: a hospital stay learned after the closing is struck once, in the next month, and can be put back"
    )
    func hospital() async throws {
        try await School.run { school, readers in
            let desk = try await Desk(school, readers)
            let frozen: String = try await desk.paper("2026-10")
            school.setClock(School.november(30))
            let striking: String = try await desk.address("strike", from: School.october(16), until: School.october(20))
            let preview: Corrections.Preview = try #require(try await desk.read(striking).preview)
            let shown: String = try await desk.accountant.get(striking).body
            #expect(shown.contains("504,12") && !shown.lowercased().contains(school.id(.atHome).text))
            for form in [["seen": preview.seen, "reason": " "], ["seen": UUID.v7().text, "reason": "Больница"]] {
                try await expectEqual(desk.accountant.post(preview.action, form).status, .unprocessableContent)
            }
            try await expectEqual(
                readers.director.post(preview.action, ["seen": preview.seen, "reason": "Нет"]).status,
                .notFound)
            // November has 18 school days.
            try await expectEqual(desk.list("2026-11").toBePaid, 18 * Self.rate)
            let october: String = school.canteen("compensation?month=2026-10")
            try await expect(!desk.accountant.get(october).body.contains("Поздние исправления"))
            try await desk.confirm(striking, "Больница")
            try await expect(desk.accountant.get(october).body.contains("сняли за этот месяц 504,12"))
            try await expectEqual(desk.list("2026-11").toBePaid, 15 * Self.rate)
            try await expect(desk.paper("2026-11").contains("Исправление за 16, 19, 20 октября: Больница"))
            let made: Corrections = try await desk.read()
            expect(made.proposals.isEmpty && made.corrections.map(\.reason) == ["Больница"])
            expectEqual(made.corrections.first?.author.contains("Счётова"), true)
            for (change, day, words) in [
                ("strike", School.october(19), "Ни за один"), ("strike", School.november(5), "открыта"),
                ("restore", School.october(5), "нет исключённых"),
            ] {
                let refused: Corrections = try await desk.read(desk.address(change, from: day, until: day))
                expect(refused.preview == nil && refused.refusal?.contains(words) == true, "\(words)")
            }

            school.setClock(School.november(31))
            try await school.close("2026-11", desk.accountant)
            try await expectEqual(desk.list("2026-12").total, Self.rate)
            try await desk.confirm(
                desk.address("restore", from: School.october(20), until: School.october(20)), "Выписан")
            try await expectEqual(
                [desk.list("2026-11").toBePaid, desk.list("2026-12").toBePaid],
                [
                    15 * Self.rate, 2 * Self.rate,
                ])
            try await expectEqual(desk.paper("2026-10"), frozen)
        }
    }

    @Test(
        "SM-9, SM-12: a document from last month brings its days once confirmed; a new calendar may be declined"
    )
    func lateDocument() async throws {
        try await School.run { school, readers in
            let desk = try await Desk(school, readers)
            let frozen: String = try await desk.paper("2026-10")
            try await expect(!desk.accountant.get("/canteen/sales/waiting").body.contains("Перерасчёт"))
            try await school.sell(lunchFor: School.prices.lunch, to: .paying, on: School.october(21))
            try await school.give(.atHome, to: .paying, from: 19)
            let proposal: Corrections.Proposal = try #require(try await desk.read().proposals.first)
            expect(proposal.amount == 4 * Self.rate && !proposal.recounting.contains(school.id(.paying).text))
            try await expect(desk.accountant.get("/canteen/sales/waiting").body.contains("Перерасчёт компенсации"))
            try await expectEqual(desk.list("2026-11").total, 0)
            try await desk.confirm(proposal.recounting, "Приказ принесли в ноябре")
            try await expectEqual(desk.list("2026-11").toBePaid, 4 * Self.rate)
            try await expect(!desk.accountant.get("/canteen/sales/waiting").body.contains("Перерасчёт"))

            try await school.publishCalendar(daysOff: [School.october(22)], version: 2)
            let both: [Corrections.Proposal] = try await desk.read().proposals
            try #require(both.map(\.amount) == [-Self.rate, -Self.rate])
            try await desk.confirm(both[0].keeping, "По приказу директора")
            try await desk.confirm(both[1].recounting, "Карантин")
            try await expect(desk.read().proposals.isEmpty)
            try await expectEqual(desk.list("2026-11").toBePaid, 3 * Self.rate)
            try await expectEqual(desk.paper("2026-10"), frozen)
        }
    }

    @Test("SM-10: what corrections take beyond a month's days is withheld from the next list, and only once")
    func overpaid() async throws {
        try await School.run { school, readers in
            let desk = try await Desk(school, readers)
            try await desk.confirm(
                desk.address("strike", from: School.october(1), until: School.october(7)), "Больница")
            // Of November two days remain.
            try await school.publishCalendar(daysOff: (7...30).map(School.november), version: 2)
            school.setClock(School.november(31))
            try await school.close("2026-11", desk.accountant)
            let november: List = try await desk.list("2026-11")
            expect(november.total == -3 * Self.rate && november.toBePaid == 0)
            expectEqual(november.children.first?.notes.last?.contains("удерживается"), true)
            school.setClock(School.november(62))
            let open: List = try await desk.list("2026-12")
            expect(open.total > 3 * Self.rate && open.toBePaid == open.total - 3 * Self.rate)
            try await school.close("2026-12", desk.accountant)
            try await expectEqual(desk.list("2026-12").toBePaid, open.toBePaid)
            school.setClock(School.november(92))
            let january: List = try await desk.list("2027-01")
            expect(january.total > 0 && january.toBePaid == january.total)
        }
    }

    @Test("SM-9: 23 February is not compensated, although the school has not entered it into its calendar")
    func holiday() async throws {
        try await School.run { school, readers in
            let first: Day = try #require(Day("2027-02-01"))
            try await school.site.hear(
                SchoolDaysChanged(
                    schoolID: school.id, version: 2, terms: [TermDays(first: first, last: first + 40)], daysOff: [],
                    classDays: []))
            school.setClock(first + 30)
            let list: List = try await readers.accountant.monthPage(
                school.canteen("compensation?month=2027-02"), as: List.self)
            expectEqual(list.toBePaid, 19 * Self.rate)
            let calendar: MealCalendar = try await school.site.canteen.database.read {
                try MealCalendar.of(school.id, from: first, through: first + 27, in: $0)
            }
            expectEqual([21, 22, 23].map { calendar.hasMeals(first + $0) }, [true, false, true])
        }
    }
}
