import Directory
import Events
import Foundation
import Kernel
import HTTPTypes
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen
@testable import Ledger

/// The school of October 2026, with its 17 school days, four categories and a pupil for each case; Canteen and Ledger as in `WeekSchool`.
struct MonthSchool: Sendable {
    enum Pupil: Int, CaseIterable, Sendable {
        case primary, disabled, poor, paying, mover, atHome

        var surname: String { ["Яшина", "Орлова", "Белова", "Котова", "Мухина", "Домова"][rawValue] }
        var account: String { "027000000\(rawValue)" }
    }

    enum Category: String, CaseIterable, Sendable {
        case primary = "Начальная школа"
        case disabled = "ОВЗ"
        case poor = "Малоимущие"
        case atHome = "ОВЗ на дому"
    }

    /// Who reads the pages.
    struct Readers: Sendable {
        let accountant: Browser
        let director: Browser
        /// Of the second grade.
        let teacher: Browser
    }

    static func october(_ day: Int) -> Day { WeekSchool.monday - 47 + day }
    static func november(_ day: Int) -> Day { october(31 + day) }
    static let schoolDays = (1...23).map(october).filter { $0.weekday <= 5 }
    /// In kopecks.
    static let prices: (primary: Int64, breakfast: Int64, lunch: Int64, bun: Int64) = (7_109, 5_804, 11_000, 3_250)

    let site: WeekSchool
    let accountant: UUID = .v7()
    let director: UUID = .v7()
    let teacher: UUID = .v7()
    let otherSchool: UUID = .v7()

    var id: UUID { site.id }
    var junior: UUID { site.classes[0] }
    var senior: UUID { site.classes[1] }

    func id(_ pupil: Pupil) -> UUID { .derived(from: id, pupil.surname) }
    func id(of category: Category) -> UUID { .derived(from: id, category.rawValue) }

    static func run(_ story: @escaping @Sendable (MonthSchool, Readers) async throws -> Void) async throws {
        try await TestDatabase.with(CanteenService.migrations) { canteen in
            try await TestDatabase.with(LedgerService.migrations) { ledger in
                let school = MonthSchool(site: try await WeekSchool(canteen: canteen.database, ledger: ledger.database))
                try await school.open()
                try await school.site.withPages(of: [school.accountant, school.director, school.teacher].map { ($0, []) }) {
                    try await story(school, Readers(accountant: $0[0], director: $0[1], teacher: $0[2]))
                }
                try await expect(ledger.database.read { try VerifyBooks.firstDifference(in: $0) } == nil)
            }
        }
    }

    func setClock(_ day: Day, hour: Int = 13) { site.setClock(day: WeekSchool.monday.days(until: day), hour: hour) }

    private func open() async throws {
        setClock(Self.october(1), hour: 7)
        try await site.publishKey()
        try await name(school: "Школа № 7", junior: "А", version: 1)
        try await site.hear(
            SchoolChanged(
                schoolID: otherSchool, version: 1, name: "Лицей", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
        try await site.hear(ClassChanged(classID: senior, schoolID: id, version: 1, grade: 6, letter: "Б", ended: false))
        try await publishCalendar(daysOff: [], version: 1)
        for (person, role, surname) in [
            (accountant, Role.accountant, "Счётова"), (director, .director, "Главнова"), (teacher, .classTeacher, "Учителева"),
        ] {
            let held = RoleHeld(schoolID: id, role: role, classID: role == .classTeacher ? junior : nil)
            try await site.hear(RightsChanged(personID: person, version: 1, roles: [held], children: []))
            try await name(person, surname, version: 1)
        }
        for pupil in Pupil.allCases {
            try await name(id(pupil), pupil.surname, version: 1)
            try await site.hear(
                PupilChanged(
                    personID: id(pupil), version: 1, schoolID: id, classID: [.primary, .mover].contains(pupil) ? junior : senior,
                    accountNumber: pupil.account, pupilCode: "I0000000\(pupil.rawValue)", pastClasses: []))
            let topUp = TopUpAtDesk(id: .v7(), child: id(pupil), amount: Money(roubles: 5000), receipt: pupil.account, by: accountant)
            _ = try await site.ledger.database.transaction { [site] in try topUp.run(in: $0, site.ledger.outbox, at: site.now) }
        }
        for (category, rate) in zip(Category.allCases, [Int64(7_109), 16_804, 8_200, 16_804]) {
            try await save(category, rates: [(1, rate)])
        }
        try await give(.disabled, to: .disabled, from: 1)
        try await give(.poor, to: .poor, from: 12)
        try await give(.atHome, to: .atHome, from: 1)
        let lines = Self.schoolDays.flatMap { day in
            [
                "1-4 классы,,\(day),Обед,Плов,200,71.09", "5-11 классы,,\(day),Завтрак,Каша,200,58.04",
                "5-11 классы,,\(day),Обед,Плов,250,110",
            ]
        }
        let menu = try NamedRows(text: (["ration,shift,date,meal,dish,yield_g,price_rub"] + lines).joined(separator: "\n"))
        try await atCanteen { tx, outbox in _ = try ImportMenu(menu, school: id).run(in: tx, outbox: outbox) }
    }

    private func atCanteen(_ change: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) async throws {
        try await site.canteen.database.transaction { [outbox = site.canteen.outbox] in try change($0, outbox) }
        try await site.deliver()
    }

    // MARK: What Identity and Journal say

    func name(school: String, junior letter: String, version: Int64) async throws {
        try await site.hear(
            SchoolChanged(schoolID: id, version: version, name: school, timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))
        try await site.hear(ClassChanged(classID: junior, schoolID: id, version: version, grade: 2, letter: letter, ended: false))
    }

    func name(_ person: UUID, _ surname: String, version: Int64) async throws {
        try await site.hear(
            PersonChanged(
                personID: person, version: version, name: PersonName(surname: surname, given: "Анна"), gender: .female, accent: .sea,
                schoolID: id, isPupil: Pupil.allCases.contains { id($0) == person }))
    }

    /// - Parameter schoolClass: nil for the other school.
    func move(_ pupil: Pupil, from former: UUID, to schoolClass: UUID?, on day: Day, version: Int64 = 2) async throws {
        try await site.hear(
            PupilChanged(
                personID: id(pupil), version: version, schoolID: schoolClass == nil ? otherSchool : id, classID: schoolClass,
                accountNumber: pupil.account, pupilCode: "I0000000\(pupil.rawValue)", since: day,
                pastClasses: [PastClass(schoolID: id, classID: former, until: day - 1)]))
    }

    func publishCalendar(daysOff: [Day], version: Int64) async throws {
        let terms = [
            TermDays(first: Self.october(1) - 30, last: Self.october(23)), TermDays(first: Self.november(5), last: Self.november(50)),
        ]
        try await site.hear(SchoolDaysChanged(schoolID: id, version: version, terms: terms, daysOff: daysOff, classDays: []))
    }

    // MARK: What the canteen does

    /// - Parameter rates: each with its first day of October.
    func save(_ category: Category, title: String? = nil, rates: [(from: Int, kopecks: Int64)]) async throws {
        let saved = MealCategory(
            id: id(of: category), schoolID: id, title: title ?? category.rawValue,
            kind: category == .primary ? .grade : category == .atHome ? .home : .document, grades: category == .primary ? 1...4 : 5...11,
            meals: category == .atHome ? [] : category == .disabled ? [.breakfast, .lunch] : [.lunch],
            budget: category == .primary ? .federal : .regional,
            rates: rates.map { MealRate(from: Self.october($0.from), amount: Money(kopecks: $0.kopecks)) })
        try await atCanteen { try SaveCategory(category: saved).run(in: $0, outbox: $1) }
    }

    func give(_ category: Category, to pupil: Pupil, from day: Int) async throws {
        try await atCanteen { tx, outbox in
            guard let given = try MealCategory.one(id(of: category), of: id, in: tx), let child = try Directory.child(id(pupil), in: tx)
            else { throw CancellationError() }
            try GiveCategory(
                category: given, child: child, documentKind: "Приказ", documentNumber: "17", validFrom: Self.october(day), validUntil: nil,
                by: nil
            ).run(on: Self.october(day), in: tx, outbox: outbox)
        }
    }

    /// The tutor's word that they ate with their class.
    func confirm(_ meal: MealKind, of pupils: [Pupil], in schoolClass: UUID, on day: Day) async throws {
        let confirm = ConfirmMeal(
            schoolClass: schoolClass, day: day, meal: meal, ticks: MealTicks(eaten: Set(pupils.map(id(_:)))), by: teacher)
        try await atCanteen { try confirm.run(in: $0, outbox: $1, at: site.now) }
    }

    /// A lunch that a till sold on a day without the network, and sends now.
    @discardableResult
    func sell(lunchFor kopecks: Int64, withBun: Bool = false, to pupil: Pupil, on day: Day) async throws -> UUID {
        let items = [
            PriceList.Item(
                item: senior, name: "Обед", title: "Обед", group: "lunch", price: Money(kopecks: kopecks), meal: .lunch, parts: ["Плов"]),
            PriceList.Item(
                item: junior, name: "Булочка", title: "Булочка", group: "Выпечка", price: Money(kopecks: Self.prices.bun), meal: nil,
                parts: []),
        ]
        let list = PriceList(school: id, day: day, items: items)
        let start = SchoolZone.moscow.start(of: day)
        let sale = SellGoods(
            saleID: .v7(), school: id, till: nil, buyer: .person(id(pupil)),
            basket: Basket(lines: items.prefix(withBun ? 2 : 1).map { Basket.Line(item: $0.item, quantity: 1) }), kind: .personal,
            soldAt: start + 12 * 3600, localSequence: nil, soldBy: nil)
        try await atCanteen { tx, outbox in
            try PriceList.keep([list], in: tx, at: start)
            _ = try SettleSale(sale: sale, prices: list.id).run(now: site.now, in: tx, outbox: outbox)
        }
        return sale.saleID
    }

    func undo(_ sale: UUID) async throws {
        try await atCanteen { tx, outbox in
            guard let found = try Sale.locked(sale, in: tx) else { throw CancellationError() }
            try UndoSale.withdraw(found, because: "Ошибка", note: "a slip", in: tx, outbox: outbox)
        }
    }

    // MARK: What Ledger does

    func refund(_ kopecks: Int64, of sale: UUID, to pupil: Pupil) async throws {
        let request = AskRefund(
            id: .v7(), chargeID: Attempt.chargeID(of: sale, number: 1), child: id(pupil), amount: Money(kopecks: kopecks), reason: "Не ел",
            by: accountant)
        try await site.ledger.database.transaction { tx in
            try request.run(in: tx, at: site.now)
            try DecideRefund(id: request.id, child: request.child, refusal: nil, by: teacher).run(in: tx, site.ledger.outbox, at: site.now)
        }
        try await site.deliver()
    }

    /// Lets Ledger publish its sums a minute from now.
    @discardableResult
    func sumUp() async throws -> Int {
        let work = PublishMealMonths(context: JobContext(site.ledger.database, site.ledger.outbox, logger: site.ledger.logger))
        let count = try await work.round(at: site.now + 60)
        try await site.deliver()
        return count
    }

    func sign(_ accountant: Browser, head: String = "И. П. Главнова") async throws {
        let names = ["head": head, "chief-accountant": "О. Н. Балансова", "author": "А. Счётова", "telephone": "8 (495) 123-45-67"]
        try await expectEqual(accountant.post(ledger("month/signers"), names).status, .seeOther)
    }

    func close(_ month: String, _ accountant: Browser) async throws {
        try await expectEqual(accountant.post(ledger("month/closing"), ["month": month]).status, .seeOther)
        try await site.deliver()
    }

    func ledger(_ page: String) -> String { "/ledger/schools/\(id.text)/\(page)" }
    func canteen(_ page: String) -> String { "/canteen/schools/\(id.text)/\(page)" }
}
