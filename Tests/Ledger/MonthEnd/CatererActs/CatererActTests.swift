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

/// Two caterers, of whom the school has admitted the first until the end of October, and the people who read their acts.
private struct Office: Sendable {
    let caterer: UUID = .v7()
    let rival: UUID = .v7()
    let director: Browser
    let accountant: Browser
    let manager: Browser
    let bookkeeper: Browser
    let rivalManager: Browser
    let schoolPath: String

    var path: String { "/ledger/caterers/\(caterer.text)" }

    init(_ cabinet: Cabinet) async throws {
        let school: SchoolOfTests = cabinet.school
        let admission: CatererAdmission = CatererAdmission(
            catererID: caterer, first: school.october.first, last: school.october.next.first - 1)
        let places: [SchoolChanged] = [
            Self.place(school.school, "Школа", admissions: [admission]), Self.place(caterer, "Щи", isCaterer: true),
            Self.place(rival, "Каша", isCaterer: true),
        ]
        let roles: [(UUID, Role)] = [
            (school.school, .director), (caterer, .catererManager), (rival, .catererManager), (caterer, .catererAccountant),
        ]
        let rights: [RightsChanged] = roles.map {
            RightsChanged(personID: .v7(), version: 1, roles: [RoleHeld(schoolID: $0.0, role: $0.1)], children: [])
        }
        try await school.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try Directory.apply(rights.map { Told($0) }, in: tx)
        }
        director = try await cabinet.reader(rights[0].personID)
        manager = try await cabinet.reader(rights[1].personID)
        rivalManager = try await cabinet.reader(rights[2].personID)
        bookkeeper = try await cabinet.reader(rights[3].personID)
        accountant = try await cabinet.accountant()
        schoolPath = "/ledger/schools/\(school.school.text)"
        _ = try await accountant.post("\(schoolPath)/supplier/details", SupplierPaymentTests.supplier)
    }

    static func place(_ id: UUID, _ name: String, isCaterer: Bool? = nil, admissions: [CatererAdmission]? = nil) -> SchoolChanged {
        SchoolChanged(
            schoolID: id, version: 1, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], isCaterer: isCaterer,
            admissions: admissions)
    }

    @discardableResult
    func link(_ contract: UUID, to caterer: UUID?, by reader: Browser? = nil) async throws -> HTTPResponse.Status {
        let form: [String: String] = ["contract-id": contract.text, "caterer-id": caterer?.text ?? ""]
        return try await (reader ?? director).post("\(schoolPath)/supplier/caterers", form).status
    }

    func debts() async throws -> Debts { try await JSONDecoder().decode(Debts.self, from: manager.bytes("\(path)/acts.json")) }
}

private struct Act: Decodable {
    struct Row: Decodable {
        let title: String
        let count: Int
    }

    let rows: [Row]
}

private struct Debts: Decodable {
    let debt: Int64
    let ahead: Int64
}

@Suite("A caterer's acts and debts", .database(LedgerService.migrations)) struct CatererActTests {
    let school = SchoolOfTests()

    @Test("CT-6, CT-10: only the director's link opens a contract's acts, also after the admission, and never an account")
    func link() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            let query: String = "month=2026-10&contract-id=\(school.school.text)"
            let pages: [String] = ["contract?contract-id=\(school.school.text)", "act?\(query)", "act.pdf?\(query)", "act.xlsx?\(query)"]
            func statuses(_ reader: Browser, of caterer: UUID) async throws -> Set<Int> {
                var codes: Set<Int> = []
                for page in pages { try await codes.insert(reader.get("/ledger/caterers/\(caterer.text)/\(page)").status.code) }
                return codes
            }
            try await school.lunch(school.masha, on: school.october.first, "все", 11_000, rate: 11_000)
            try await school.closeOctober()
            try await expectEqual(statuses(office.manager, of: office.caterer), [404])
            try await expect(office.director.get("\(office.schoolPath)/month").body.contains("/supplier/caterers"))
            try await expect(office.director.get("\(office.schoolPath)/supplier/caterers").body.contains(office.caterer.text))
            try await expect(office.link(school.school, to: office.caterer, by: office.accountant) != .seeOther)
            try await expectEqual(office.link(school.school, to: office.rival), .unprocessableContent)
            try await expectEqual(office.link(.v7(), to: office.caterer), .notFound)
            for _ in 1...2 { try await expectEqual(office.link(school.school, to: office.caterer), .seeOther) }
            try await expectEqual(statuses(office.manager, of: office.caterer), [200])
            try await expectEqual(statuses(office.rivalManager, of: office.rival), [404])
            try await expect(!statuses(office.rivalManager, of: office.caterer).contains(200))
            try await expect(office.manager.get("/ledger/caterer").location?.hasPrefix("\(office.path)/acts") == true)
            let act: String = try await office.manager.get("\(office.path)/act.json?\(query)").body
            expect(act.contains(#""total":11000"#) && !act.contains("0270000001") && !act.contains("lines"))
            try await expect(office.manager.get("\(office.schoolPath)/act/lines?month=2026-10").status != .ok)
            try await office.link(school.school, to: nil)
            try await expectEqual(statuses(office.manager, of: office.caterer), [404])
        }
    }

    @Test("CT-10: the office's act has the school's rows and sums, and no ration that may name a child", arguments: Seeds.of(0..<8))
    func secrets(seed: Int) async throws {
        try await Cabinet.story(school) { cabinet in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            try await office.link(school.school, to: office.caterer)
            let rations: [String] =
                ["1-4 классы", "5А", "8 912 345-67-89"] + (0..<4).map { _ in dice.secret(among: ["5-11 классы", "ОВЗ"]) }
            for (day, ration) in rations.enumerated() {
                try await school.lunch(school.masha, on: school.october.first + day, ration, 9_000, rate: 9_000)
            }
            if seed.isMultiple(of: 2) { try await school.closeOctober() }
            let contract: String = "contract-id=\(school.school.text)"
            let query: String = "month=2026-10&\(contract)"
            let own: Act = try await JSONDecoder().decode(Act.self, from: office.accountant.bytes("\(office.schoolPath)/act.json?\(query)"))
            let shown: Act = try await JSONDecoder().decode(Act.self, from: office.manager.bytes("\(office.path)/act.json?\(query)"))
            expectEqual(Set(own.rows.map(\.title)), Set(rations.map { "Обед, \($0)" }))
            expectEqual(shown.rows.map(\.title), own.rows.map { $0.title == "Обед, 1-4 классы" ? $0.title : "Обед, другой рацион" })
            expectEqual(shown.rows.map(\.count), own.rows.map(\.count))
            try await expect(office.manager.get("\(office.path)/act.json?\(query)").body.contains(#""total":63000"#))
            for text in try await office.manager.everyShape(of: "\(office.path)/act", query: query) {
                expect(text.contains("другой") && !text.contains(SeededGenerator.secretMark))
            }
            for page in ["acts.json", "contract.json?\(contract)"] {
                let seen: Browser.Seen = try await office.manager.get("\(office.path)/\(page)")
                expect(seen.status == .ok && !seen.body.lowercased().contains(SeededGenerator.secretMark))
            }
        }
    }

    @Test("CT-6: the overview has the debt of the contract's page, with open months and without a successor's meals")
    func debts() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            _ = try await office.accountant.post("\(office.schoolPath)/supplier/details", SupplierPaymentTests.payer)
            try await office.link(school.school, to: office.caterer)
            for (day, kopecks) in [(school.october.first, 100_000), (school.today - 11, 20_000), (school.today, 3_000)] as [(Day, Int64)] {
                try await school.lunch(school.masha, on: day, "все", kopecks, rate: kopecks)
            }
            try await expectEqual(office.debts().debt, 123_000)
            try await school.closeOctober()
            _ = try await office.accountant.post("\(office.schoolPath)/supplier/contracts", ContractTests.successor)
            for (month, amount) in [("2026-10", "400"), ("2026-11", "50")] {
                let form: [String: String] = [
                    "amount": amount, "day": "20.11.2026", "number": amount, "source": "municipal", "month": month,
                    "contract-id": school.school.text,
                ]
                try await expectEqual(office.accountant.post("\(office.schoolPath)/supplier/payments", form).status, .seeOther)
            }
            let known: Debts = try await office.debts()
            expectEqual([known.debt, known.ahead], [75_000, 0])
            let query: String = "contract-id=\(school.school.text)"
            try await expect(office.manager.get("\(office.path)/contract.json?\(query)").body.contains(#""debt":75000"#))
            try await expect(office.accountant.get("\(office.schoolPath)/supplier.json?\(query)").body.contains(#""debt":75000"#))
            try await expect(office.manager.get("\(office.path)/act.json?month=2026-11&\(query)").body.contains(#""total":20000"#))
            try await expectEqual(office.manager.get("\(office.path)/act?month=2026-12&\(query)").status, .notFound)
        }
    }

    @Test("CT-6: a caterer holds the money on the days of his linked contract, and a corrected supplier ends the link")
    func holding() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            func holders() async throws -> [UUID?] {
                let terms: SupplyTerms = try await school.database.read { try SupplyTerms(of: school.school, in: $0) }
                return [school.today - 11, school.today - 10].map { terms.holdingCaterer(on: $0) }
            }
            try await office.link(school.school, to: office.caterer)
            try await expectEqual(holders(), [nil, nil])
            try await expect(!office.manager.get("\(office.path)/acts").body.contains("по остаткам родителей"))
            _ = try await office.accountant.post("\(office.schoolPath)/holders", ["kind": "supplier"])
            try await expect(office.manager.get("\(office.path)/acts").body.contains("по остаткам родителей"))
            _ = try await office.accountant.post("\(office.schoolPath)/supplier/details", SupplierPaymentTests.supplier)
            try await expectEqual(holders(), [office.caterer, office.caterer])
            _ = try await office.accountant.post("\(office.schoolPath)/supplier/contracts", ContractTests.successor)
            try await expectEqual(holders(), [office.caterer, nil])
            let corrected: [String: String] = ContractTests.successor.merging(["contract-id": school.school.text, "mistake": "yes"]) { $1 }
            try await expectEqual(office.accountant.post("\(office.schoolPath)/supplier/details", corrected).status, .seeOther)
            try await expectEqual(holders(), [nil, nil])
        }
    }

    @Test("CT-6, CT-8: the debt from stored sums equals the school's, whenever the sums were stored", arguments: Seeds.of(0..<4))
    func storedSums(seed: Int) async throws {
        try await Cabinet.story(school) { cabinet in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            let first: Day = school.october.next.first - 3
            let start: Date = SchoolZone.moscow.start(of: first)
            try await office.link(school.school, to: office.caterer)
            _ = try await office.accountant.post("\(office.schoolPath)/holders", ["kind": "supplier"])
            try await school.topUp(school.masha, 5_000, at: start)
            let subsidy: GrantSubsidy = GrantSubsidy(
                id: .v7(), child: school.masha, title: "Сироты", certificate: "У-17", issuer: "Опека", validFrom: first,
                validUntil: school.today, purpose: .any, amount: .roubles(300), rhythm: .once, by: school.accountant)
            _ = try await school.database.transaction { try subsidy.run(in: $0, school.outbox, at: start) }
            let job: PublishMealMonths = PublishMealMonths(context: JobContext(school.database, school.outbox))
            for day in first...(first + 6) {
                let late: Int = Int.random(in: 0...min(2, first.days(until: day)), using: &dice)
                let rate: Int64? = Bool.random(using: &dice) ? 5_000 : nil
                try await school.lunch(school.masha, on: day - late, "все", 9_000, rate: rate, bookedOn: day)
                for minutes in [1.0, 17, 40] where Bool.random(using: &dice) {
                    _ = try await job.round(at: SchoolZone.moscow.start(of: day) + 12 * 3_600 + minutes * 60)
                }
                let exact: Money = try await school.database.read { try $0.supplierAccount(of: school.school).debt() }
                try await expectEqual(office.debts().debt, exact.kopecks)
            }
            try await expect(office.debts().debt > 0)
        }
    }

    @Test("CT-10: his accountant reads numbers and balances only while he holds the money, and keeps his statement")
    func balances() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            let query: String = "contract-id=\(school.school.text)"
            func statuses(_ reader: Browser) async throws -> Set<Int> {
                var codes: Set<Int> = []
                for page in ["balances", "balances.xlsx"] {
                    try await codes.insert(reader.get("\(office.path)/\(page)?\(query)").status.code)
                }
                return codes
            }
            func read(_ page: String, _ more: String = "") async throws -> String {
                try await office.bookkeeper.get("\(office.path)/\(page)?\(query)\(more)").body
            }
            try await office.link(school.school, to: office.caterer)
            try await school.topUp(school.masha, 500, at: SchoolZone.moscow.start(of: school.october.first))
            try await school.lunch(school.masha, on: school.october.first, "все", 11_000, rate: 8_000)
            try await school.topUp(school.masha, 30)
            try await expectEqual(statuses(office.bookkeeper), [404])
            _ = try await office.accountant.post("\(office.schoolPath)/holders", ["kind": "supplier"])
            try await expectEqual(statuses(office.bookkeeper), [200])
            try await expect(!statuses(office.manager).contains(200))
            try await expect(read("acts").contains("/balances?"))
            let found: String = try await read("balances.json", "&q=0270000001")
            expect(found.contains(#""balance":50000"#) && !found.contains("I44F2EUE") && !found.contains(school.masha.text))
            try await expect(read("statement.json").contains(#""held":50000"#))
            for text in try await office.bookkeeper.everyShape(of: "\(office.path)/statement", query: query) {
                expect(!text.contains("0270000001") && !text.contains(office.schoolPath))
            }

            _ = try await office.accountant.post("\(office.schoolPath)/supplier/contracts", ContractTests.successor)
            try await expectEqual(statuses(office.bookkeeper), [404])
            let later: String = try await read("statement.json")
            expect(later.contains(#""closing":8000"#) && !later.contains(#""held":5"#))
            try await expect(read("statement.json", "&last=2026-10").contains(#""held":47000"#))
        }
    }

    @Test("CT-6: the overview, the school's page and the statement show one debt between holders, also after a late sale")
    func debtOfBalances() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            let query: String = "contract-id=\(school.school.text)"
            func check(owing kopecks: Int) async throws {
                for page in ["acts.json", "contract.json?\(query)"] {
                    try await expect(office.manager.get("\(office.path)/\(page)").body.contains("\"owing\":\(kopecks)"), "\(page)")
                }
            }
            try await office.link(school.school, to: office.caterer)
            _ = try await office.accountant.post("\(office.schoolPath)/holders", ["kind": "supplier"])
            try await school.topUp(school.masha, 500, at: SchoolZone.moscow.start(of: school.october.first))
            _ = try await office.accountant.post("\(office.schoolPath)/supplier/contracts", ContractTests.successor)
            try await check(owing: 50_000)
            let statement: String = try await office.bookkeeper.get("\(office.path)/statement?\(query)").body
            expect(statement.contains("есть долг по остаткам родителей: 500") && !statement.contains("задолженности нет"))
            try await expect(
                !office.bookkeeper.get("\(office.path)/statement?\(query)&last=2026-10").body.contains("есть долг по остаткам"))

            try await school.lunch(school.masha, on: school.october.first, "все", 11_000, rate: 8_000)
            let later: Date = school.now + 3600
            try await expectEqual(SupplierBalances.dueSchools(at: later, school.database), [school.school])
            try await SupplierBalances.store(of: school.school, at: later, school.database)
            try await expectEqual(SupplierBalances.dueSchools(at: later, school.database), [])
            try await check(owing: 47_000)
        }
    }

    @Test("CT-8: the debts of a hundred schools take as many statements as those of two")
    func statements() async throws {
        try await Cabinet.story(school) { cabinet in
            let school: SchoolOfTests = cabinet.school
            let office: Office = try await Office(cabinet)
            func add(_ count: Int) async throws -> Int {
                let ids: [UUID] = (1...count).map { _ in .v7() }
                let month: Day = school.october.first
                try await school.database.transaction { tx in
                    let admission: CatererAdmission = CatererAdmission(catererID: office.caterer, first: month)
                    try Directory.apply(ids.map { Told(Office.place($0, "Лицей", admissions: [admission])) }, in: tx)
                    for id in ids { try tx.openBooks(of: id, version: 1, zone: .moscow, at: school.now) }
                    try tx.pipeline([
                        """
                        insert into supply_contract (id, school_id, caterer_id)
                        select id, id, \(office.caterer) from unnest(\(ids)::uuid[]) id
                        """,
                        "insert into closed_month (school_id, month, closed_at) select id, \(month), now() from unnest(\(ids)::uuid[]) id",
                        """
                        insert into told_month (id, school_id, month, version, sums, until, is_over, is_closed)
                        select id, id, \(month), 1, '[{"day": "2026-10-06", "amount": 1000}]', now(), true, true
                        from unnest(\(ids)::uuid[]) id
                        """,
                    ])
                }
                _ = try await office.debts()
                let log = StatementLog()
                try await expectEqual(log.noting { try await office.manager.get("\(office.path)/acts") }.status, .ok)
                return log.statements.count
            }
            let few: Int = try await add(2)
            try await expectEqual(add(98), few)
            expect(few <= 25)
            try await expectEqual(office.debts().debt, 100_000)
        }
    }
}
