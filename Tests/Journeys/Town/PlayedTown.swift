import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Synchronization
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import JournalCore
@testable import Ledger

/// The town of a `TownPlan` in all six services, on the eve of its month.
///
/// The month is played on the pages' clock. It lies in the future, so that consumers, which read the real clock, find nothing outdated.
struct PlayedTown: Sendable {
    let portal: SixPortal
    let plan: TownPlan
    /// Where the schools' exports and the pages of the officer and the caterers are saved for the script.
    let folder: URL
    /// People by their numbers in the roster, organisations by their codes or names, and classes by their letters.
    private var ids: [String: UUID] = [:]
    private let clock: DaySchool.Clock

    var now: Date { clock.now.withLock { $0 } }
    var town: String { "municipalities/\(id("town").text)" }

    static func with(_ plan: TownPlan, in folder: URL, _ story: @escaping @Sendable (PlayedTown) async throws -> Void) async throws {
        let clock: DaySchool.Clock = DaySchool.Clock()
        try await SixPortal.with(clock: { clock.now.withLock { $0 } }) { try await story(PlayedTown(plan, folder, $0, clock)) }
    }

    private init(_ plan: TownPlan, _ folder: URL, _ portal: SixPortal, _ clock: DaySchool.Clock) async throws {
        self.portal = portal
        self.plan = plan
        self.folder = folder
        self.clock = clock
        ids = try await portal.enrol(Self.roster(plan))
        setClock(plan.first - 1, 6)
        try await foundPartners()
        try await enterCategories()
        for (number, school) in TownPlan.schools.enumerated() where school.isTeaching {
            try await openLessons(at: number)
            if school.hasGates { try await openGate(at: number) }
        }
        try await portal.carry()
        for (number, school) in TownPlan.schools.enumerated() where school.isFeeding {
            try await openKitchen(at: number)
            for (place, term) in plan.firstTerms(at: number).enumerated() {
                try await signContract(with: term.caterer, at: number, from: place == 0 ? nil : term.first)
            }
        }
        try await portal.carry()
    }

    func id(_ name: String) -> UUID { ids[name] ?? .least }
    func id(school: Int) -> UUID { id("school\(school)") }
    func id(pupil: Int) -> UUID { id("P\(pupil)") }
    func id(home: Int) -> UUID { id(TownPlan.classes[home].letter) }

    /// Returns the address of a school in a service.
    func address(_ service: String, _ school: Int) -> String { "/\(service)/schools/\(id(school: school).text)" }

    func categoryAddress(_ title: String) -> String { "/canteen/\(town)/categories/\(id(title).text)" }

    func director(_ school: Int) async throws -> Browser { try await portal.browser(of: id("D\(school)")) }
    func accountant(_ school: Int) async throws -> Browser { try await portal.browser(of: id("A\(school)")) }
    /// Returns the officer for «town» and «neighbour», and a caterer's manager for his name.
    func office(_ organisation: String) async throws -> Browser { try await portal.browser(of: id("head of \(organisation)")) }

    /// Sets the pages' clock to a time in Moscow.
    func setClock(_ day: Day, _ hour: Int, _ minute: Int = 0) {
        let moment: Date = SchoolZone.moscow.date(day, TimeOfDay.midnight.adding(minutes: hour * 60 + minute))
        clock.now.withLock { $0 = moment }
    }

    func jobs(of service: String) -> JobContext {
        let parts: Parts = portal.six.member(service).parts
        return JobContext(parts.database, parts.outbox, logger: parts.logger)
    }

    static func card(of pupil: Int) -> String { "00012345\(10 + pupil)" }

    private static func roster(_ plan: TownPlan) -> KeyValuePairs<String, [String]> {
        let schools: [String] = TownPlan.schools.enumerated().map { number, school in
            let zone: String = school.traits.contains(.anHourAhead) ? "Europe/Samara" : "Europe/Moscow"
            let modules: String =
                school.traits.contains(.noCanteen) ? "entrance" : school.traits.contains(.noTimetable) ? SchoolRecord.withoutGradebook : ""
            return "school\(number),\(school.name),\(zone),\(modules)"
        }
        let pupils: [String] = plan.pupils.enumerated().map { number, pupil in
            let home: TownPlan.Class = TownPlan.classes[pupil.firstClass]
            return "school\(home.school),\(home.name),P\(number),\(pupil.surname),Анна,f,2015-03-04"
        }
        let offices: [String] = TownPlan.schools.enumerated().flatMap { number, school -> [String] in
            ["director", "kitchen"].map { "school\(number),D\(number),\(school.name),Вера,f,\($0)," }
                + ["school\(number),A\(number),\(school.name),Нина,f,accountant,"]
        }
        let teachers: [String] = TownPlan.classes.enumerated().map { number, home in
            "school\(home.school),T\(number),\(home.letter)оркина,Ольга,f,classTeacher,\(home.name)"
        }
        return [
            "school.csv": ["school,name,time_zone,modules"] + schools,
            "classes.csv": ["school,class"] + TownPlan.classes.map { "school\($0.school),\($0.name)" },
            "pupils.csv": ["school,class,pupil_number,surname,given_name,gender,birth_date"] + pupils,
            "guardians.csv": [
                "pupil_number,guardian_number,relation,surname,given_name,gender", "P\(TownPlan.mover),MOTHER,мать,Агеева,Софья,f",
            ],
            "staff.csv": ["school,staff_number,surname,given_name,gender,role,class"] + offices + teachers,
        ]
    }

    /// Founds two municipalities and the caterers. A municipality's first person becomes its education officer too.
    private mutating func foundPartners() async throws {
        let identity: SixServices.Member = portal.six.member("identity")
        let towns: [String] = ["town", "neighbour"]
        for (number, name) in (towns + TownPlan.caterers).enumerated() {
            let isTown: Bool = towns.contains(name)
            let found: FoundSchool = FoundSchool(
                code: isTown ? name : "caterer\(number)", name: name, zone: .moscow, curator: PersonName(surname: "Блинова", given: "Вера"),
                gender: .female, now: Date(), isMunicipality: isTown, isCaterer: !isTown)
            let (organisation, head): (UUID, UUID) = try await identity.database.transaction { try found.run(in: $0, identity.outbox) }
            ids[name] = organisation
            ids["head of \(name)"] = head
        }
        let officers: [(town: UUID, person: UUID)] = towns.map { (id($0), id("head of \($0)")) }
        try await portal.at("identity") { tx, outbox in
            for officer in officers {
                try tx.execute(
                    """
                    insert into role_held (id, person_id, school_id, role)
                    values (\(UUID.v7()), \(officer.person), \(officer.town), \(Role.educationOfficer.rawValue))
                    """)
            }
            try RightsOf.changed(Set(officers.map(\.person)), in: tx, outbox)
            try PlaceSchools(schools: TownPlan.schools.indices.map { "school\($0)" }, municipality: "town", now: Date())
                .run(in: tx, outbox)
        }
        for number in TownPlan.schools.indices {
            for term in plan.firstTerms(at: number) {
                let form: [String: String] = ["caterer": id(term.caterer).text, "first": term.first.iso, "last": term.last?.iso ?? ""]
                try await director(number).submit(address("identity", number) + "/admissions", form)
            }
        }
        try await portal.carry()
    }

    /// The officer enters two categories for all schools.
    private mutating func enterCategories() async throws {
        let primary: [String: String] = [
            "title": TownPlan.primaryCategory, "kind": "grade", "grade-from": "1", "grade-to": "4", "meal": "lunch", "budget": "federal",
            "rate": "70",
        ]
        let poor: [String: String] = [
            "title": TownPlan.townCategory, "kind": "document", "grade-from": "5", "grade-to": "11", "meal": "lunch", "budget": "regional",
            "rate": "120",
        ]
        for form in [primary, poor] {
            let whole: [String: String] = form.merging(["id": UUID.v7().text, "rate-from": plan.first.iso]) { $1 }
            let address: String = try await office("town").submit("/canteen/\(town)/categories", whole)
            ids[form["title"] ?? ""] = UUID(uuidString: String(address.suffix(36)))
        }
    }

    private func homes(at school: Int) -> [Int] { TownPlan.classes.indices.filter { TownPlan.classes[$0].school == school } }

    private func pupils(at school: Int) -> [Int] { homes(at: school).flatMap { plan.members(of: $0, on: plan.first) } }

    /// Every class with a timetable has one lesson from Monday to Friday.
    private func openLessons(at number: Int) async throws {
        let school: UUID = id(school: number)
        let terms: NamedRows = try NamedRows("name,starts,ends", ["1-я четверть,\(plan.first),\(plan.last + 10)"])
        let bells: NamedRows = try NamedRows("number,starts,ends", ["1,08:30,09:15"])
        let lessons: NamedRows = try NamedRows(
            "class,day,number,subject,teacher,room",
            homes(at: number).flatMap { home in
                ["mon", "tue", "wed", "thu", "fri"].map { "\(TownPlan.classes[home].name),\($0),1,Математика,T\(home),1\(home)" }
            })
        try await portal.at("journal") { tx, outbox in
            try expectEqual(ImportTerms(table: terms).run(school: school, in: tx).bad, [])
            if !TownPlan.schools[number].traits.contains(.noTimetable) {
                try expectEqual(ImportBells(table: bells).run(school: school, in: tx).bad, [])
                try expectEqual(ImportTimetable(table: lessons).run(school: school, at: now, in: tx).bad, [])
            }
            try GroupStates.tell(in: tx, outbox: outbox)
        }
        if homes(at: number).contains(TownPlan.quarantinedClass) {
            let form: [String: String] = [
                "kind": "suspended", "class": id(home: TownPlan.quarantinedClass).text, "first": plan.quarantine.lowerBound.iso,
                "last": plan.quarantine.upperBound.iso, "reason": "грипп", "sure": "1",
            ]
            try await director(number).submit(address("journal", number) + "/home-periods", form)
        }
        try await portal.at("journal") { try AnnounceClassDays(school: school).run(at: now, in: $0, outbox: $1) }
    }

    private func openGate(at school: Int) async throws {
        try await portal.at("access") { tx, outbox in
            _ = try RegisterDevice(school: id(school: school), name: "hall\(school)", place: "Главный вход", direction: nil)
                .run(in: tx, outbox: outbox)
            for pupil in pupils(at: school) {
                let written: String = Self.card(of: pupil)
                try AssignCard(person: id(pupil: pupil), number: CardNumber(written), written: written, kind: .serviceCard)
                    .run(in: tx, outbox: outbox)
            }
        }
    }

    /// Publishes the menus, gives the documents, places the standing orders and tops up the accounts.
    private func openKitchen(at number: Int) async throws {
        let school: UUID = id(school: number)
        let rules: [String: String] = ["time": "08:00", "day": "same", "second-time": "12:00", "second-day": "same"]
        try await director(number).submit("/canteen/kitchen/orders", rules)
        let menu: NamedRows = try NamedRows("ration,shift,date,meal,dish,yield_g,price_rub", menuLines(at: number))
        let own: MealCategory = MealCategory(
            id: .v7(), schoolID: school, title: TownPlan.ownCategory, kind: .document, grades: 5...11, meals: [.lunch], budget: .municipal,
            rates: [MealRate(from: plan.first, amount: Money(roubles: 60))])
        try await portal.at("canteen") { tx, outbox in
            _ = try ImportMenu(menu, school: school).run(in: tx, outbox: outbox)
            if TownPlan.schools[number].traits.contains(.ownCategory) { try SaveCategory(category: own).run(in: tx, outbox: outbox) }
            let categories: [MealCategory] = try MealCategory.all(of: school, in: tx)
            for pupil in pupils(at: number) {
                guard let document = plan.pupils[pupil].document else { continue }
                let category: MealCategory = try #require(categories.first { $0.title == document.category })
                guard let child = try Directory.child(id(pupil: pupil), in: tx) else { throw CancellationError() }
                try GiveCategory(
                    category: category, child: child, documentKind: "Приказ", documentNumber: "17", validFrom: document.from,
                    validUntil: nil, by: nil
                ).run(on: document.from, in: tx, outbox: outbox)
            }
        }
        try await order(for: pupils(at: number), at: number, from: plan.first)
        try await portal.at("ledger") { tx, outbox in
            for pupil in pupils(at: number) {
                let topUp: TopUpAtDesk = TopUpAtDesk(
                    id: .v7(), child: id(pupil: pupil), amount: Money(roubles: 5_000), receipt: "\(pupil)", by: id("A\(number)"))
                _ = try topUp.run(in: tx, outbox, at: now)
            }
        }
    }

    private func menuLines(at school: Int) -> [String] {
        let price: String = Money(kopecks: Int64(plan.prices[school])).description
        return plan.dishes.keys.sorted().filter { plan.hasMenu(school, on: $0) }.flatMap { day -> [String] in
            let dish: String = plan.dishes[day]?[school] ?? ""
            return [
                "1-4 классы,,\(day),Обед,Борщ,200,10", "1-4 классы,,\(day),Обед,\(dish),100,\(price)",
                "5-11 классы,,\(day),Завтрак,Омлет,100,58.04", "5-11 классы,,\(day),Обед,Борщ,300,20",
                "5-11 классы,,\(day),Обед,\(dish),200,\(price)",
            ]
        }
    }

    /// Places the standing orders of some pupils of a school.
    func order(for pupils: [Int], at school: Int, from day: Day) async throws {
        let choices: [OrderMeals.Choice] = pupils.flatMap { pupil in
            [
                OrderMeals.Choice(child: id(pupil: pupil), meal: .breakfast, isWanted: plan.pupils[pupil].hasBreakfast),
                OrderMeals.Choice(child: id(pupil: pupil), meal: .lunch, isWanted: plan.pupils[pupil].hasLunch),
            ]
        }
        let order: OrderMeals = OrderMeals(
            school: id(school: school), day: day, isStanding: true, side: .schoolClass, choices: Set(choices), by: id("D\(school)"))
        try await portal.at("canteen") { tx, _ in try order.run(in: tx, at: now) }
    }

    /// The accountant enters a contract. The director links the first one, and a later one is linked by her form.
    ///
    /// - Parameter day: the first day of a later contract; nil for the first contract.
    func signContract(with caterer: String, at school: Int, from day: Day?) async throws {
        let supplier: String = address("ledger", school) + "/supplier"
        let link: [String: String] = ["caterer-id": id(caterer).text]
        var form: [String: String] = [
            "side": "supplier", "name": "ООО «\(caterer)»", "inn": caterer == "Щи" ? "7707083893" : "0001000010", "kpp": "770701001",
            "account": "40702810938000012345", "bank": "ПАО Сбербанк", "city": "г. Москва", "bic": "044525225",
            "correspondent": "30101810400000000225", "contract": day == nil ? "№ 1" : "№ 2", "vat": "", "signer": "Пирогов П. П.",
        ]
        if let day {
            form["starts"] = day.iso
            try await accountant(school).submit("\(supplier)/contracts", form.merging(link) { $1 })
        } else {
            try await accountant(school).submit("\(supplier)/details", form)
            let signed: [UUID] = try await contracts(at: school)
            try await director(school).submit("\(supplier)/caterers", link.merging(["contract-id": signed[0].text]) { $1 })
        }
    }

    /// Returns a school's contracts, in the order of its caterers.
    func contracts(at school: Int) async throws -> [UUID] {
        guard !TownPlan.schools[school].caterers.isEmpty else { return [] }
        let place: UUID = id(school: school)
        return try await portal.six.member("ledger").database.read { try SupplyTerms(of: place, in: $0).contracts.map(\.id) }
    }
}
