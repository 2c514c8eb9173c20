import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Service
import Support
import Testing

@testable import Ledger
@testable import Postgres

@Suite("Admissions that disagree with contracts", .database(LedgerService.migrations)) struct CatererChangeTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let former: UUID = .v7()
    private let successor: UUID = .v7()
    private var path: String { "/ledger/schools/\(school.school.text)" }
    private var first: Day { school.october.first }

    /// The former caterer until 14 October, and his successor from the next day.
    private var change: [CatererAdmission] {
        [
            CatererAdmission(catererID: former, first: first - 30, last: first + 13),
            CatererAdmission(catererID: successor, first: first + 14),
        ]
    }

    private func admit(_ admissions: [CatererAdmission], version: Int64 = 2) async throws {
        let places: [SchoolChanged] = [(school.school, "Школа"), (former, "Ложка"), (successor, "Вилка")].map { id, name in
            SchoolChanged(
                schoolID: id, version: version, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [],
                isCaterer: id != school.school, admissions: id == school.school ? admissions : nil)
        }
        try await school.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try ActDecision.lapse(at: places.map(\.schoolID), in: tx)
        }
    }

    /// Enters the admissions, the signers and the first contract, and returns the accountant.
    private func open(_ cabinet: Cabinet, _ admissions: [CatererAdmission], isLinked: Bool = true) async throws -> Browser {
        try await admit(admissions)
        let accountant: Browser = try await cabinet.accountant()
        for party in [SupplierPaymentTests.supplier, SupplierPaymentTests.payer] {
            try await expectEqual(accountant.post("\(path)/supplier/details", party).status, .seeOther)
        }
        let signers: [String: String] = ["head": "Главнова", "chief-accountant": "Балансова", "author": "Счётова", "telephone": "1234567"]
        try await expectEqual(accountant.post("\(path)/month/signers", signers).status, .seeOther)
        if isLinked { try await school.database.execute("update supply_contract set caterer_id = \(former)") }
        return accountant
    }

    private func feed(on days: [Day]) async throws {
        for day in days { try await school.lunch(school.masha, on: day, "все", 10_000, rate: 10_000) }
    }

    private func close(_ accountant: Browser) async throws -> HTTPResponse.Status {
        try await accountant.post("\(path)/month/closing", ["month": "2026-10"]).status
    }

    private func pay(_ accountant: Browser, month: String, number: Int) async throws -> HTTPResponse.Status {
        let form: [String: String] = [
            "amount": "1", "day": "20.11.2026", "number": "\(number)", "month": month, "contract-id": school.school.text,
        ]
        return try await accountant.post("\(path)/supplier/payments", form).status
    }

    private func decide(_ accountant: Browser, month: String = "2026-10", caterer: UUID? = nil) async throws -> HTTPResponse.Status {
        let form: [String: String] = ["month": month, "contract-id": school.school.text, "caterer-id": (caterer ?? successor).text]
        return try await accountant.post("\(path)/supplier/disagreements", form).status
    }

    private func terms() async throws -> SupplyTerms { try await school.database.read { try SupplyTerms(of: school.school, in: $0) } }

    @Test("CT-6: the offered form makes the link, and takes the successor's meals out of the former act", arguments: [true, false])
    func offer(isLinked: Bool) async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, change, isLinked: isLinked)
            let offer: String = "\(path)/supplier/contracts?caterer-id=\(successor.text)&starts=2026-10-15"
            try await expect(accountant.get("/ledger/desk").body.contains("caterer-id=\(successor.text)"), "it is offered before any meal")
            try await feed(on: [first + 13, first + 14])
            let pages: [String] = ["/ledger/desk", "\(path)/month?month=2026-10", "\(path)/act?month=2026-10", "\(path)/supplier"]
            for page in pages { try await expect(accountant.get(page).body.contains("Вилка"), "\(page)") }
            let cells: String = try await SchoolOfTests.rows(ofXLSX: accountant.bytes("\(path)/act.xlsx?month=2026-10"))
            expect(cells.contains("Вилка"))
            try await expect(accountant.get("\(path)/supplier/disagreements").body.contains("Оставить питание"))
            try await expectEqual(close(accountant), .unprocessableContent)
            let shown: String = try await accountant.get(offer).body
            expect(shown.contains("value=\"Вилка\"") && shown.contains("value=\"\(successor.text)\" selected"))

            func enter(for caterer: UUID) async throws -> HTTPResponse.Status {
                let form: [String: String] = ContractTests.successor.merging(["starts": "15.10.2026", "caterer-id": caterer.text]) { $1 }
                return try await accountant.post("\(path)/supplier/contracts", form).status
            }
            try await expectEqual([enter(for: former), enter(for: .v7())], [.unprocessableContent, .unprocessableContent])
            for _ in 1...2 { try await expectEqual(enter(for: successor), .seeOther) }
            try await expectEqual(terms().contracts.map(\.caterer), [isLinked ? former : nil, successor])
            for page in pages { try await expect(!accountant.get(page).body.contains("Вилка"), "\(page)") }
            try await expectEqual(close(accountant), .seeOther)
        }
    }

    @Test("CT-6: a decision frees one month's act, closed or not, and an advance waits for all of them") func decision() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, [CatererAdmission(catererID: former, first: first)])
            try await feed(on: [first + 20, school.today])
            try await expectEqual(close(accountant), .seeOther)
            try await expectEqual(decide(accountant), .notFound)
            try await admit(change, version: 3)
            for month in ["2026-10", "2026-11", ""] {
                try await expectEqual(pay(accountant, month: month, number: 1), .unprocessableContent)
            }
            for _ in 1...2 { try await expectEqual(decide(accountant), .seeOther) }
            try await expectEqual(pay(accountant, month: "2026-10", number: 1), .seeOther)
            for month in ["2026-11", ""] { try await expectEqual(pay(accountant, month: month, number: 2), .unprocessableContent) }
            try await expectEqual(decide(accountant, month: "2026-11"), .seeOther)
            try await expectEqual(pay(accountant, month: "", number: 2), .seeOther)
            try await expect(accountant.get("\(path)/act?month=2026-10").body.contains("По решению бухгалтера"))
        }
    }

    @Test("CT-6: a decision is undone until it is paid, and the offered contract does not ask for paid meals again") func kept()
        async throws
    {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, change)
            let page: String = "\(path)/supplier/disagreements"
            func undo() async throws -> HTTPResponse.Status {
                let form: [String: String] = [
                    "month": "2026-11", "contract-id": school.school.text, "caterer-id": successor.text, "undo": "yes",
                ]
                return try await accountant.post(page, form).status
            }
            func enter(_ more: [String: String]) async throws -> Browser.Seen {
                let form: [String: String] = ContractTests.successor.merging(more) { $1 }
                return try await accountant.post("\(path)/supplier/contracts", form)
            }
            try await feed(on: [school.today])
            try await expectEqual([decide(accountant, month: "2026-11"), undo(), undo()], [.seeOther, .seeOther, .seeOther])
            try await expectEqual(pay(accountant, month: "2026-11", number: 1), .unprocessableContent)
            try await expectEqual(decide(accountant, month: "2026-11"), .seeOther)
            let shown: String = try await accountant.get(page).body
            for words in ["Ноябрь 2026", "Ваше решение", "Отменить решение", "с 15.10.2026: внесите договор с", (school.today + 1).iso] {
                expect(shown.contains(words), "\(words)")
            }
            try await expectEqual([pay(accountant, month: "2026-11", number: 1), undo()], [.seeOther, .conflict])

            let refused: Browser.Seen = try await enter(["check-paid": "yes"])
            expectEqual(refused.status, .unprocessableContent)
            expect(refused.body.contains("по которому уже оплачено"))
            try await expectEqual(terms().contracts.count, 1)
            try await expectEqual(enter(["check-paid": "yes", "move-paid": "yes"]).status, .seeOther)
        }
    }

    @Test("CT-6: a decision lapses with the admission that it was about, unless its month is closed") func lapsed() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, change)
            try await feed(on: [first + 20, school.today])
            try await expectEqual([decide(accountant), close(accountant)], [.seeOther, .seeOther])
            try await expectEqual(decide(accountant, month: "2026-11"), .seeOther)
            try await admit(change, version: 3)
            try await expectEqual(pay(accountant, month: "2026-11", number: 1), .seeOther)
            try await admit([CatererAdmission(catererID: former, first: first - 30)], version: 4)
            try await admit(change, version: 5)
            try await expectEqual(pay(accountant, month: "2026-11", number: 2), .unprocessableContent)
            try await expectEqual(pay(accountant, month: "2026-10", number: 2), .seeOther)
        }
    }

    @Test("CT-6: a month is refused exactly if a day with meals had only another caterer admitted", arguments: Seeds.of(0..<8))
    func generated(seed: Int) async throws {
        try await Cabinet.story(school) { cabinet in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let admissions: [CatererAdmission] = [former, successor].flatMap { caterer -> [CatererAdmission] in
                let days: [Day] = (0..<31).shuffled(using: &dice).prefix(4).sorted().map { first + $0 }
                return [0, 2].map { CatererAdmission(catererID: caterer, first: days[$0], last: days[$0 + 1]) }
            }
            let fed: [Day] = (0..<31).shuffled(using: &dice).prefix(4).sorted().map { first + $0 }
            let accountant: Browser = try await open(cabinet, admissions)
            try await feed(on: fed)
            let expected: Day? = fed.first { day in admissions.filter { $0.holds(on: day) }.map(\.catererID) == [successor] }
            let found: [ActDisagreement] = try await school.database.read {
                try ActDisagreement.all(under: SupplyTerms(of: school.school, in: $0), in: $0)
            }
            expectEqual(found.map(\.first), expected.map { [$0] } ?? [])
            try await expectEqual(close(accountant), expected == nil ? .seeOther : .unprocessableContent)
            try await expectEqual([decide(accountant), close(accountant)], [.seeOther, .seeOther])
        }
    }

    @Test("CT-6: a school that admits nobody, or only the supplier of its unlinked contract, notices nothing") func quiet() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, [], isLinked: false)
            try await feed(on: [first, first + 20])
            try await expectEqual(terms().uncontractedDays, [])
            try await admit([CatererAdmission(catererID: former, first: first + 10)], version: 3)
            try await expectEqual(terms().uncontractedDays, [])
            try await expectEqual(close(accountant), .seeOther)
        }
    }

    @Test("CT-6, CT-10: a link opens no act and no account without an admission, and counts again with one") func link() async throws {
        try await Cabinet.story(school) { cabinet in
            let accountant: Browser = try await open(cabinet, change)
            _ = try await accountant.post("\(path)/holders", ["kind": "supplier"])
            let rights: RightsChanged = RightsChanged(
                personID: .v7(), version: 1, roles: [RoleHeld(schoolID: former, role: .catererAccountant)], children: [])
            try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let office: Browser = try await cabinet.reader(rights.personID)
            let own: String = "/ledger/caterers/\(former.text)"
            func access() async throws -> Set<Bool> {
                let query: String = "contract-id=\(school.school.text)"
                let held: HeldSchools = try await school.database.read { try HeldSchools(of: former, in: $0) }
                return [
                    try await office.get("\(own)/contract?\(query)").status == .ok,
                    try await office.get("\(own)/act?month=2026-10&\(query)").status == .ok,
                    try await office.get("\(own)/acts").body.contains(query), held.holds(school.school, on: first),
                ]
            }
            try await expectEqual(access(), [true])
            try await admit([change[1]], version: 3)
            try await expectEqual(access(), [false])
            for page in ["/ledger/desk", "\(path)/holders", "\(path)/supplier"] {
                try await expect(accountant.get(page).body.contains("допуска у него нет"), "\(page)")
            }
            try await expect(office.get("\(own)/acts").body.contains("Школа удалила ваш допуск"))
            let statements: String = try await office.get("/ledger/caterer/statements").body
            expect(statements.contains("Школа удалила ваш допуск") && !statements.contains("Ни одна школа не указала"))
            try await expectEqual(accountant.post("\(path)/supplier/details", SupplierPaymentTests.supplier).status, .seeOther)
            try await admit(change, version: 4)
            try await expectEqual(access(), [true])
        }
    }
}
