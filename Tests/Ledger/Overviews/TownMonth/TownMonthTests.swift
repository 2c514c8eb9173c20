import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("The month of a municipality's schools", .database(LedgerService.migrations)) struct TownMonthTests {
    let school = SchoolOfTests()
    private let town: UUID = .v7()
    private let officer: UUID = .v7()

    private var address: String { "/ledger/municipalities/\(town.text)/month" }

    /// Puts a school with one class into the town, and appoints the town's officer.
    private func join(_ id: UUID, _ name: String) async throws {
        let places: [SchoolChanged] = [
            SchoolChanged(
                schoolID: town, version: 1, name: "Озёрск", timeZone: "Europe/Moscow", modules: [], contacts: [], isMunicipality: true),
            SchoolChanged(schoolID: id, version: 9, name: name, timeZone: "Europe/Moscow", modules: [], contacts: [], municipalityID: town),
        ]
        let rights = RightsChanged(personID: officer, version: 1, roles: [RoleHeld(schoolID: town, role: .educationOfficer)], children: [])
        try await school.database.transaction { tx in
            try Directory.apply(places.map { Told($0) }, in: tx)
            try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: id, version: 1, grade: 5, letter: "Я"))], in: tx)
            try Directory.apply([Told(rights)], in: tx)
        }
    }

    /// Adds a school whose one pupil had a regional lunch for 90 roubles, under the title of the first school's category.
    private func addSecondSchool() async throws {
        let second = SchoolOfTests()
        let pupil: PupilChanged = second.pupil(second.masha, number: 7)
        try await school.database.transaction { tx in
            try tx.openBooks(of: second.school, version: 1, zone: .moscow, at: second.now)
            try WhenPupilAppears(pupil: pupil, version: 1).react(in: tx, second.outbox, at: second.now)
        }
        try await join(second.school, "Лицей")
        try await school.database.execute("insert into town_category_title (municipality_id, title) values (\(town), 'Категория 8200')")
        try await second.assign(rate: 9_000, to: .regional)
        try await school.database.execute("update meal_category set title = 'Категория 8200' where school_id = \(second.school)")
        try await second.lunch(second.masha, on: school.october.first, "5-11 классы", 9_000, rate: 9_000)
    }

    private func read(_ month: Month) async throws -> TownMonth {
        try await school.database.read { try TownMonth(of: town, months: month...month, today: school.today, in: $0) }
    }

    @Test("CT-3: the month adds up the schools' reports, keeps a closed one as stored, and names open and unknown ones")
    func sums() async throws {
        try await Cabinet.story(school) { cabinet in
            try await join(school.school, "Гимназия")
            try await join(.v7(), "Школа без учёта")
            try await addSecondSchool()
            try await school.assign(rate: 8_200, to: .regional)
            for day in 0..<3 { try await school.lunch(school.masha, on: school.october.first + day, "5-11 классы", 8_200, rate: 8_200) }
            try await school.closeOctober()
            try await school.assign(rate: 8_200, to: .municipal)

            let october: TownMonth = try await read(school.october)
            expectEqual(october.schools.map(\.state), [.closed, .open, .unknown])
            expectEqual(october.shares.budgets, [.regional])
            expectEqual(october.rows(areCorrections: false).map(\.figures.childDays), [4])
            expectEqual(october.own?.children, 2)
            expectEqual(october.own?.amount, .roubles(336))
            expectEqual(october.own?.mean, .roubles(84))

            let reader: Browser = try await cabinet.reader(officer)
            try await expectEqual(reader.get("/ledger/department").location, address)
            let page: String = try await reader.get(address).body
            expect(page.contains("могут измениться: Лицей.") && page.contains("за этот месяц: Школа без учёта.") && page.contains("84,00"))
            let printed: String = try await SchoolOfTests.words(ofPDF: reader.bytes(address + ".pdf"))
            expect(printed.contains("2 4 84,00 336,00") && printed.contains("Школа без учёта нет данных"))
            try await expect(reader.bytes(address + ".xlsx").starts(with: "PK".utf8))
            try await expectEqual(cabinet.accountant().get(address).status, .notFound)
            try await expectEqual(reader.get("/ledger/schools/\(school.school.text)/meal-report").status, .notFound)

            // The school closed September with October, but did not use Zvonok then.
            let september: TownMonth = try await read(school.october.previous)
            expect(september.own == nil && september.schools.allSatisfy { $0.state == .unknown })
        }
    }

    @Test("the API has the month's figures by school and day") func api() async throws {
        struct Listed: Decodable, Equatable {
            let day: String
            let childDays: Int
            let amount: Int64
        }
        try await Cabinet.story(school) { cabinet in
            try await join(school.school, "Гимназия")
            try await addSecondSchool()
            try await school.assign(rate: 8_200, to: .regional)
            let first: Day = school.october.first
            for day in [first, first + 1, school.today] { try await school.lunch(school.masha, on: day, "5-11 классы", 8_200, rate: 8_200) }
            let program: APIProgram = try await APIProgram(cabinet.client, school.database, scopes: ["town"], at: [town])
            let list: String = "/ledger/api/v1/municipalities/\(town.text)/free-meals"
            let october: [Listed] = try await program.rows(list, during: (first + 9)...(first + 9))
            try await expectEqual(october.map(\.amount).reduce(0, +), read(school.october).own?.amount.kopecks)
            let all: [Listed] = try await program.rows(list, during: first...school.today)
            expectEqual(all.map(\.day), [first, first, first + 1, school.today].map(\.iso))
            expectEqual(all.map(\.childDays), [1, 1, 1, 1])
        }
    }

    /// Tells Ledger the title of the regional category that pays at a rate.
    private func entitle(rate: Int64, _ title: String, by author: UUID?, version: Int64 = 1) async throws {
        let category: MealCategoryChanged = MealCategoryChanged(
            categoryID: .derived(from: school.school, "category \(rate)"), version: version, schoolID: school.school, title: title,
            kind: .document, gradeFrom: 1, gradeTo: 11, meals: ["lunch"], budget: .regional, rates: [], titledBy: author)
        try await school.database.transaction { try KnownCategories.remember(Received(category), in: $0) }
    }

    @Test("CT-1: the officer reads only her own titles of categories, and the schools' own ones as one row", arguments: Seeds.of(0..<8))
    func secrets(seed: Int) async throws {
        try await Cabinet.story(school) { cabinet in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            try await join(school.school, "Гимназия")
            try await entitle(rate: 8_000, "Малоимущие", by: town)
            try await entitle(rate: 8_100, dice.secret(among: ["Малоимущие", "ОВЗ"]), by: nil)
            try await entitle(rate: 8_200, dice.secret(among: ["Малоимущие", "Опека"]), by: dice.chance(50) ? nil : UUID.v7())
            for (day, rate) in ([8_000, 8_100, 8_200] as [Int64]).enumerated() {
                try await school.lunch(school.masha, on: school.october.first + day, "5-11 классы", rate, rate: rate)
            }
            let isClosed: Bool = seed.isMultiple(of: 2)
            if isClosed {
                try await school.closeOctober()
                try await entitle(rate: 8_000, dice.secret(among: ["Малоимущие"]), by: nil, version: 2)
                try await entitle(rate: 8_100, "Многодетные", by: town, version: 2)
            }
            let rows: [TownMonth.Line] = try await read(school.october).rows(areCorrections: false)
            expectEqual(rows.map(\.subject.title), ["Малоимущие", nil])
            expectEqual(rows.map { [$0.figures.children, $0.figures.childDays] }, [[1, 1], [1, 2]])
            expectEqual(rows.map(\.figures.amount), [.roubles(80), .roubles(163)])
            for text in try await cabinet.reader(officer).everyShape(of: address, query: "month=2026-10") {
                expect(text.contains("собственные") && !text.contains(SeededGenerator.secretMark))
            }
            let own: TownFigure = TownFigure(town: town, months: school.october...school.october, budget: .regional, grades: .senior)
            let opened: String = try await cabinet.reader(officer).get(own.address).body.lowercased()
            expect(opened.contains("163,00") && !opened.contains(SeededGenerator.secretMark))
        }
    }

    @Test("CT-3: a late meal of a closed month is a correction, as in the school's own report") func corrections() async throws {
        try await school.open()
        try await join(school.school, "Гимназия")
        try await school.assign(rate: 8_200, to: .regional)
        try await school.lunch(school.masha, on: school.october.first, "5-11 классы", 8_200, rate: 8_200)
        try await school.closeOctober()
        try await school.lunch(school.egor, on: school.october.first + 29, "5-11 классы", 8_000, rate: 8_200, bookedOn: school.today)
        try await school.lunch(school.masha, on: school.today, "5-11 классы", 8_200, rate: 8_200)
        let november: Month = school.october.next
        let own: BudgetReport = try await school.database.read { try BudgetReport(of: school.school, month: november, in: $0) }
        let all: TownMonth = try await read(november)
        expectEqual(all.own, BudgetReport.Figures(own.own))
        expectEqual(all.rows(areCorrections: true).map(\.figures), own.rows(of: own.corrections).map(\.figures))
        expectEqual(all.shares[.regional], .roubles(162))
        expectEqual(all.corrected(from: .regional), .roubles(80))
        expectEqual(all.schools.map(\.correctedMonths), [[school.october]])
        try await expectEqual(read(school.october).lines.amount, .roubles(82))
    }

    @Test("CT-5: the month names a school until it recounts a lowered rate, and its accountant reads both sums") func waiting() async throws
    {
        try await Cabinet.story(school) { cabinet in
            let meals = RecountSchool(books: school)
            let day: Day = school.today - 1
            try await meals.seat()
            try await join(school.school, "Гимназия")
            try await meals.rate(8_405, of: meals.primary)
            try await meals.eat(school.masha, on: day)
            try await expectEqual(read(Month(of: day)).schools.map(\.awaitsRecount), [false])
            try await meals.rate(7_050, of: meals.primary, version: 2)
            try await expect(cabinet.reader(officer).get(address + "?month=\(Month(of: day).iso)").body.contains("не учтён: Гимназия."))
            let page: String = try await cabinet.accountant().get(RecountPage.address(school.school, Month(of: day))).body
            expect(page.contains("норма — 70,50") && page.contains("оплачено до 84,05"))
            try await meals.eat(school.masha, on: school.today)
            for (version, first, isAwaited) in [(10, day + 2, false), (11, day + 1, true), (12, day, true)] as [(Int64, Day, Bool)] {
                let joined: SchoolChanged = SchoolChanged(
                    schoolID: school.school, version: version, name: "Гимназия", timeZone: "Europe/Moscow", modules: [], contacts: [],
                    municipalityID: town, placements: [SchoolPlacement(municipalityID: town, first: first)])
                try await school.database.transaction { try Directory.apply([Told(joined)], in: $0) }
                try await expectEqual(read(Month(of: first)).schools.map(\.awaitsRecount), [isAwaited])
            }
            try await meals.recount()
            try await expectEqual(read(Month(of: day)).schools.map(\.awaitsRecount), [false])
        }
    }

    @Test("CT-3: a range of months opens down to schools and days, and to no school of another town") func opening() async throws {
        try await Cabinet.story(school) { cabinet in
            try await join(school.school, "Гимназия")
            try await school.assign(rate: 8_200, to: .regional)
            for day in [school.october.first, school.today] {
                try await school.lunch(school.masha, on: day, "5-11 классы", 8_200, rate: 8_200)
            }
            let reader: Browser = try await cabinet.reader(officer)
            for text in try await reader.everyShape(of: address, query: "month=2026-11&to=2026-10") {
                expect(text.contains("164") && text.contains("ноябрь 2026"))
            }
            try await expect(reader.get(address + "?month=2024-01&to=2026-11").body.contains("не больше 12 месяцев"))
            var figure: TownFigure = TownFigure(town: town, months: school.october...school.october.next, part: .own)
            let all: String = try await reader.get(figure.address).body
            expect(all.contains("Гимназия") && all.contains("164,00") && all.contains("school=\(school.school.text)"))
            figure.school = school.school
            let one: String = try await reader.get(figure.address).body
            expect(one.contains("октября") && one.contains("82,00") && !one.contains("Маша"))
            figure.school = .v7()
            try await expectEqual(reader.get(figure.address).status, .notFound)
        }
    }

    @Test("CT-3: a budget's share opens to a page whose total is that share") func share() async throws {
        try await Cabinet.story(school) { cabinet in
            let meals: RecountSchool = RecountSchool(books: school)
            let day: Day = school.today - 1
            let percentages: BudgetPercentages = BudgetPercentages(federal: 7_000, regional: 2_000, municipal: 1_000)
            let terms: MealTerms = MealTerms(grades: 1...4, meals: ["lunch"], budget: .federal, percentages: percentages)
            let category: MealCategoryChanged = MealCategoryChanged(
                categoryID: meals.primary, version: 1, schoolID: school.school, title: "Начальная школа", kind: .grade, gradeFrom: 1,
                gradeTo: 4, meals: ["lunch"], budget: .federal, rates: [MealRate(from: day - 30, amount: .roubles(80), terms: terms)])
            try await meals.seat()
            try await join(school.school, "Гимназия")
            try await school.database.transaction { try WhenRightsChange.react(to: Received(category), in: $0, at: school.now) }
            try await meals.eat(school.masha, on: day)
            let reader: Browser = try await cabinet.reader(officer)
            try await expect(reader.get(address + "?month=\(Month(of: day).iso)").body.contains("share=regional"))
            let figure: TownFigure = TownFigure(town: town, months: Month(of: day)...Month(of: day), share: .regional)
            let page: String = try await reader.get(figure.address).body
            expect(page.contains(#"Всего</th><td class="a">16,00"#) && page.contains("80,00"))
            expect(!page.contains("56,00") && !page.contains("Средняя стоимость"))
        }
    }

    @Test("CT-8: twelve schools need as many statements as two") func statements() async throws {
        try await Cabinet.story(school) { cabinet in
            var counts: [Int] = []
            for added in [2, 10] {
                for _ in 0..<added { try await join(.v7(), "Школа") }
                let reader: Browser = try await cabinet.reader(officer)
                try await expectEqual(reader.get(address).status, .ok)
                let log = StatementLog()
                _ = try await log.noting { try await reader.get(address + "?month=2026-09&to=2026-11") }
                counts.append(log.statements.count)
            }
            expectEqual(counts[1], counts[0])
        }
    }
}
