import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Canteen
@testable import Ledger

/// The two schools of a `MealHistory` in Canteen and Ledger, which are told its facts one by one.
struct TwoCanteens: Sendable {
    static let paidIn: Int64 = 500_000

    let site: WeekSchool

    /// Children 4 and 5 are poor: their cash is paid in for children 2 and 7, who stay at the same schools.
    static func paidIn(for child: Int) -> Int64 { [2: 2 * paidIn, 4: 0, 5: 0, 7: 2 * paidIn][child] ?? paidIn }

    static func day(_ number: Int) -> Day { MonthSchool.october(1 + number) }

    func school(_ number: Int) -> UUID { .derived(from: site.id, "school \(number)") }
    func accountant(of school: Int) -> UUID { .derived(from: site.id, "accountant \(school)") }
    func child(_ number: Int) -> UUID { .derived(from: site.id, "child \(number)") }

    /// - Parameter hour: counted from the start of 1 October.
    func setClock(hour: Int) {
        site.setClock(day: WeekSchool.monday.days(until: Self.day(hour / 24)), hour: hour % 24)
    }

    func open() async throws {
        setClock(hour: 0)
        try await site.publishKey()
        for number in MealHistory.schools { try await open(school: number) }
        for number in MealHistory.grades.indices {
            let first: Int = MealHistory.firstSchool(of: number)
            try await site.hear(
                PersonChanged(
                    personID: child(number), version: 1, name: PersonName(surname: "Ученица\(number)", given: "Анна"),
                    gender: .female, accent: .sea, schoolID: school(first), isPupil: true))
            try await place(number, movedOn: nil)
            guard Self.paidIn(for: number) > 0 else { continue }
            let topUp = TopUpAtDesk(
                id: .v7(), child: child(number), amount: Money(kopecks: Self.paidIn(for: number)), receipt: "\(number)",
                by: accountant(of: first))
            _ = try await site.ledger.database.transaction { try topUp.run(in: $0, site.ledger.outbox, at: site.now) }
        }
        try await site.deliver()
    }

    /// Tells a fact that does not come through the accountant.
    func tell(_ fact: MealHistory.Fact) async throws {
        switch fact {
        case .entered(let document, let days): try await enter(document, days: days)
        case .ended(let document, let lastDay):
            try await change(document) {
                $0.validUntil = Self.day(lastDay)
                $0.isStopped = true
            }
        case .withdrawn(let document): try await change(document) { $0.isDeleted = true }
        case .rate(let category, let school, let from, let kopecks):
            try await save(
                category, at: school, later: [MealRate(from: Self.day(from), amount: Money(kopecks: kopecks))])
        case .moved(let child, let firstDay): try await place(child, movedOn: Self.day(firstDay))
        case .sold(let sale): try await sale.way == .withClass ? confirm(sale) : settle(sale)
        case .refunded(let sale, let goods, let kopecks): try await refund(kopecks, for: goods, of: sale)
        case .inHospital, .closed: Issue.record("\(fact) is the accountant's")
        }
        try await site.deliver()
    }

    private func schoolClass(_ grade: Int, at number: Int) -> UUID { .derived(from: school(number), "grade \(grade)") }

    private func id(of category: MealHistory.Category, at number: Int) -> UUID {
        .derived(from: school(number), category.rawValue)
    }

    private func id(of sale: MealHistory.Sale) -> UUID {
        sale.way == .withClass
            ? ConfirmMeal.saleID(of: child(sale.child), sale.goods[0].meal ?? .lunch, on: Self.day(sale.day))
            : .derived(from: child(sale.child), "sale \(sale.day) \(sale.hour)")
    }

    private func atCanteen(_ change: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void) async throws {
        try await site.canteen.database.transaction { try change($0, site.canteen.outbox) }
    }

    private func open(school number: Int) async throws {
        let id: UUID = school(number)
        try await site.hear(
            SchoolChanged(
                schoolID: id, version: 1, name: "Школа № \(number + 1)", timeZone: "Europe/Moscow", modules: [],
                contacts: [], ended: false))
        for grade in Set(MealHistory.grades) {
            try await site.hear(
                ClassChanged(
                    classID: schoolClass(grade, at: number), schoolID: id, version: 1, grade: grade, letter: "А"))
        }
        let term = TermDays(first: Self.day(0), last: Self.day(MealHistory.lastDay))
        try await site.hear(SchoolDaysChanged(schoolID: id, version: 1, terms: [term], daysOff: [], classDays: []))
        let role = RoleHeld(schoolID: id, role: .accountant)
        try await site.hear(RightsChanged(personID: accountant(of: number), version: 1, roles: [role], children: []))
        for category in MealHistory.Category.allCases { try await save(category, at: number, later: []) }
    }

    private func place(_ number: Int, movedOn day: Day?) async throws {
        let first: Int = MealHistory.firstSchool(of: number)
        let present: Int = day == nil ? first : 1 - first
        let grade: Int = MealHistory.grades[number]
        let past: PastClass? = day.map {
            PastClass(schoolID: school(first), classID: schoolClass(grade, at: first), until: $0 - 1)
        }
        try await site.hear(
            PupilChanged(
                personID: child(number), version: day == nil ? 1 : 2, schoolID: school(present),
                classID: schoolClass(grade, at: present), accountNumber: "027000000\(number)",
                pupilCode: "I0000000\(number)", since: day, pastClasses: past.map { [$0] } ?? []))
    }

    private func save(_ category: MealHistory.Category, at number: Int, later: [MealRate]) async throws {
        let saved = MealCategory(
            id: id(of: category, at: number), schoolID: school(number), title: category.rawValue,
            kind: category == .primary ? .grade : category == .atHome ? .home : .document,
            grades: category == .primary ? 1...4 : 1...11, meals: category.meals(at: number).compactMap(\.meal),
            budget: try #require(MealBudget(rawValue: category.budget)),
            rates: [MealRate(from: Self.day(0), amount: Money(kopecks: category.firstRate))] + later)
        try await atCanteen { try SaveCategory(category: saved).run(in: $0, outbox: $1) }
    }

    private func enter(_ document: MealHistory.Document, days: ClosedRange<Int>) async throws {
        try await atCanteen { tx, outbox in
            let category: MealCategory? = try MealCategory.one(
                id(of: document.category, at: document.school), of: school(document.school), in: tx)
            let pupil: ChildRecord? = try Directory.child(child(document.child), in: tx)
            try GiveCategory(
                category: #require(category), child: #require(pupil), documentKind: "Приказ", documentNumber: "17",
                validFrom: Self.day(days.lowerBound), validUntil: Self.day(days.upperBound), by: nil
            ).run(on: SchoolZone.moscow.day(of: site.now), in: tx, outbox: outbox)
        }
    }

    private func change(
        _ document: MealHistory.Document, by edit: @escaping @Sendable (inout MealEntitlement) -> Void
    ) async throws {
        try await atCanteen { tx, outbox in
            let held: [MealEntitlement] = try MealEntitlement.all(
                in: id(of: document.category, at: document.school), of: child(document.child), in: tx)
            var stored: MealEntitlement = try #require(held.first)
            edit(&stored)
            try stored.save(by: nil, in: tx, outbox: outbox)
        }
    }

    /// The kitchen publishes the menus of the days on which a tutor will confirm a meal.
    func publishMenus(for history: MealHistory) async throws {
        let sales: [MealHistory.Sale] = history.entries.compactMap {
            if case .sold(let sale) = $0.fact, sale.way == .withClass { sale } else { nil }
        }
        for (number, own) in Dictionary(grouping: sales, by: \.school) {
            var lines: [String] = ["ration,shift,date,meal,dish,yield_g,price_rub"]
            for day in Set(own.map(\.day)) {
                for goods in [MealHistory.Goods.breakfast, .lunch] {
                    let price: Double = Double(goods.price(at: number)) / 100
                    lines += WeekSchool.rations.map { "\($0),,\(Self.day(day)),\(goods.title),Каша,200,\(price)" }
                }
            }
            let menu = try NamedRows(text: lines.joined(separator: "\n"))
            try await atCanteen { _ = try ImportMenu(menu, school: school(number)).run(in: $0, outbox: $1) }
        }
    }

    private func confirm(_ sale: MealHistory.Sale) async throws {
        let confirmation = ConfirmMeal(
            schoolClass: schoolClass(MealHistory.grades[sale.child], at: sale.school), day: Self.day(sale.day),
            meal: try #require(sale.goods[0].meal), ticks: MealTicks(eaten: [child(sale.child)]), by: site.staff)
        try await atCanteen { tx, outbox in
            let charges: Int = try confirmation.run(in: tx, outbox: outbox, at: site.now)
            expectEqual(charges, 1, "\(sale)")
        }
    }

    private func settle(_ sale: MealHistory.Sale) async throws {
        let items: [PriceList.Item] = sale.goods.map { goods in
            PriceList.Item(
                item: .derived(from: site.id, goods.title), name: goods.title, title: goods.title,
                group: goods.meal?.rawValue ?? "Напитки", price: Money(kopecks: goods.price(at: sale.school)),
                meal: goods.meal, parts: goods.meal == nil ? [] : ["Каша"])
        }
        let prices = PriceList(school: school(sale.school), day: Self.day(sale.day), items: items)
        let midnight: Date = SchoolZone.moscow.start(of: prices.day)
        let sold = SellGoods(
            saleID: id(of: sale), school: prices.school, till: nil, buyer: .person(child(sale.child)),
            basket: Basket(lines: items.map { Basket.Line(item: $0.item, quantity: 1) }), kind: .personal,
            soldAt: midnight + TimeInterval(sale.hour * 3_600), localSequence: nil, soldBy: nil)
        try await atCanteen { tx, outbox in
            try PriceList.keep([prices], in: tx, at: midnight)
            _ = try SettleSale(sale: sold, prices: prices.id).run(now: site.now, in: tx, outbox: outbox)
        }
    }

    private func refund(_ kopecks: Int64, for goods: MealHistory.Goods?, of sale: MealHistory.Sale) async throws {
        let paid: [UUID] = try await site.canteen.database.rows(
            "select charge_id from attempt where sale_id = \(id(of: sale)) and state = 'accepted'", as: UUID.self)
        let request = try AskRefund(
            id: .v7(), chargeID: #require(paid.first), child: child(sale.child),
            amount: Money(kopecks: kopecks), reason: "Не ела", by: site.mother,
            lines: Set(sale.goods.indices.filter { sale.goods[$0] == goods }))
        try await site.ledger.database.transaction { tx in
            try request.run(in: tx, at: site.now)
            try DecideRefund(id: request.id, child: request.child, refusal: nil, by: accountant(of: sale.school))
                .run(in: tx, site.ledger.outbox, at: site.now)
        }
    }
}

extension MealHistory.Goods {
    fileprivate var meal: MealKind? { self == .breakfast ? .breakfast : self == .lunch ? .lunch : nil }
    fileprivate var title: String { meal.map(SellGoods.russianTitle) ?? "Сок" }
}
