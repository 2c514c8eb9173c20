import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres

@testable import Canteen
@testable import Ledger
@testable import Web

/// The same school in a municipality and with an admitted caterer, and what each service keeps of these two.
///
/// The names that it stores are those of ``NeighbourSchools/marks``, so a page shows whose records it has read.
extension EdgeSchool {
    /// Parts of the addresses at which a school deals with its municipality or its caterer.
    private static let dealings: [String] = [
        "/town-year", "/town-categories", "/categories/{category}/link", "/caterer-prices", "/supplier/caterers",
    ]

    /// Returns the reader of a route that is open only to the education officer or to a caterer's office.
    static func partner(at route: RouteBook.Route) -> String? {
        guard case .permitted(let permission, _) = route.door, Role.ofSchools.allSatisfy({ permission.roles[$0] == nil }) else {
            return nil
        }
        let readers: [(role: Role, name: String)] = [
            (.educationOfficer, "officer"), (.catererManager, "caterer's manager"), (.catererAccountant, "caterer's accountant"),
        ]
        return readers.first { permission.roles[$0.role] != nil }?.name
    }

    /// Returns the routes of the officer and the caterer's office, and a school's routes for the two. Those that end things are last.
    static func townRoutes(of book: RouteBook) -> [RouteBook.Route] {
        let routes: [RouteBook.Route] = book.routes.filter { route in
            if case .live = route.act { return false }
            return partner(at: route) != nil || dealings.contains { route.path.contains($0) }
        }
        return routes.filter { !EdgeTests.ends($0.path) } + routes.filter { EdgeTests.ends($0.path) }
    }

    /// Puts the school into the municipality, and admits the caterer.
    mutating func joinTown(in database: Database, isIdentity: Bool = false) async throws {
        try await world.joinMunicipality(in: database, isIdentity: isIdentity)
        name(world.organisations)
    }

    /// Adds identifiers for the routes that have a part in their path, or for all routes.
    private mutating func name(_ ids: [String: UUID], at part: String = "/") {
        let others: StrangerTests.Things = things
        things = { route in route.contains(part) ? others(route).merging(ids) { $1 } : others(route) }
    }

    /// Adds a request that is right for a route. The path's organisations are filled in.
    private mutating func send(
        _ method: HTTPRequest.Method, _ route: String, by reader: String, _ values: [EdgeRequest.Value], file: String? = nil
    ) {
        let places: [EdgeRequest.Value] = world.organisations.filter { route.contains("{\($0.key)}") }.map {
            EdgeRequest.Value(.path, $0.key, $0.value.text)
        }
        special.append(EdgeRequest(method: method, route: route, reader: reader, values: places + values, file: file))
    }

    /// Stores a file that somebody of the caterer's office has uploaded, and returns its identifier.
    private func upload(_ content: String, at door: String, about: String = "", by person: UUID, in database: Database) async throws -> UUID
    {
        let list: UUID = .v7()
        try await database.execute(
            """
            insert into brought_list (id, door, school_id, brought_by, brought_at, file_name, content, about)
            values (\(list), \(door), \(world.caterer), \(person), now(), 'Тайнова.csv', \(Data(content.utf8)), \(about))
            """)
        return list
    }

    // MARK: What each service needs beside

    /// Names the caterer's accountant as the person whom the manager invites and dismisses, and offers a role to somebody else.
    mutating func staffCaterer(in database: Database) async throws {
        let world: World = world
        let offer: UUID = .v7()
        let roles: [UUID] = try await database.rows("select id from role_held where person_id = \(world.catererAccountant)", as: UUID.self)
        try await database.execute(
            """
            insert into role_offer (id, person_id, school_id, role, known_as, offered_by, expires_at)
            values (\(offer), \(world.farCatererStaff), \(world.caterer), \(Role.catererAccountant.rawValue), 'Тайнова',
                \(world.catererManager), now() + interval '1 day')
            """)
        name(["person": world.catererAccountant, "offer": offer], at: "/caterers/")
        for role in roles {
            name(["role": role], at: "/caterers/")
            // The page may offer the manager's own role first, without which he would reach nothing.
            send(.post, "/identity/caterers/{caterer}/roles/{role}/end", by: "caterer's manager", [.init(.path, "role", role.text)])
        }
        send(
            .post, "/identity/caterers/{caterer}/staff/{person}/roles", by: "caterer's manager",
            [.init(.path, "person", world.catererAccountant.text), .init(.field, "role", Role.catererManager.rawValue)])
    }

    /// Makes the caterer the school's supplier and the holder of its money, with an unclear payment for each of his decisions.
    mutating func bankAtCaterer(in database: Database) async throws {
        let world: World = world
        let day: String = today.dotted
        let (statement, payments) = try await database.transaction { tx -> (String, [ListedPayment]) in
            try tx.execute(
                "insert into supply_contract (id, school_id, caterer_id) values (\(world.school), \(world.school), \(world.caterer))")
            try tx.execute(
                """
                insert into supply_party (school_id, side, name, inn, kpp, account, bank, city, bic, correspondent, signer, contract,
                    changed_by, changed_at, contract_id)
                values (\(world.school), 'supplier', 'Комбинат', '7707083893', '', '40702810400000000001', 'Банк', '', '044525225', '', '',
                    '1', \(World.colleague), now(), \(world.school))
                """)
            try tx.execute(
                """
                insert into money_holder (id, school_id, kind, made_by, made_at)
                values (\(UUID.v7()), \(world.school), 'supplier', \(World.colleague), now())
                """)
            // The same document in another caterer's statement would be a repeat.
            let known: Int = try tx.first("select count(*) from statement_payment", as: Int.self) ?? 0
            let documents: [String] = ((known + 1)...(known + 4)).map { number in
                """
                СекцияДокумент=Платежное поручение
                Номер=\(number)
                Дата=\(day)
                Сумма=\(number)00.00
                Плательщик=Тайнова Мария
                НазначениеПлатежа=За питание
                КонецДокумента

                """
            }
            let statement: String = "1CClientBankExchange\nВерсияФормата=1.03\n\(documents.joined())КонецФайла\n"
            guard let read = try PaymentFiles.read(Data(statement.utf8), name: "") as? BankStatement else { throw Problem.notFound }
            _ = try LoadCatererStatement(statement: read, schools: HeldSchools(of: world.caterer, in: tx), by: world.catererAccountant)
                .run(in: tx, at: Date())
            return (String(decoding: try JSONEncoder().encode(read), as: UTF8.self), try ListedPayment.waiting(at: world.caterer, in: tx))
        }
        let reader: String = "caterer's accountant"
        let path: String = "/ledger/caterers/{caterer}/bank-payments/{number}"
        let decisions: [[(step: String, fields: [EdgeRequest.Value])]] = [
            [("assignment", [.init(.field, "account", "0000000000")])], [("handover", [.init(.field, "recipient", world.school.text)])],
            [("return", [.init(.field, "paper", "1")])], [("not-ours", []), ("reopening", [])],
        ]
        for (payment, forms) in zip(payments, decisions) {
            let number: EdgeRequest.Value = .init(.path, "number", payment.number)
            for form in forms {
                send(.post, "\(path)/\(form.step)", by: reader, [number, .init(.field, "partner", payment.partnerName)] + form.fields)
            }
        }
        let contract: EdgeRequest.Value = .init(.query, "contract-id", world.school.text)
        for page in ["contract", "act", "act.xlsx", "act.pdf", "balances", "balances.xlsx", "statement", "statement.xlsx", "statement.pdf"]
        {
            send(.get, "/ledger/caterers/{caterer}/\(page)", by: reader, [contract])
        }
        let door: String = "/ledger/caterers/{caterer}/statement-lists"
        let list: UUID = try await upload(statement, at: door, by: world.catererAccountant, in: database)
        try await database.execute("update brought_list set is_document = true where id = \(list)")
        name(["list": list], at: door)
        // Only a table has columns and refused rows.
        let table: UUID = try await upload(
            "txn_id;date;account;sum\n1;01.12.2026;1;10\n", at: door, by: world.catererAccountant, in: database)
        for page in ["columns", "refused"] { name(["list": table], at: "\(door)/{list}/\(page)") }
    }

    /// Gives the municipality a category, and the caterer a product, a cyclic menu and two uploaded files.
    mutating func caterForTown(in database: Database) async throws {
        let world: World = world
        let product: UUID = .v7()
        let category: MealCategory = MealCategory(
            id: .v7(), schoolID: world.municipality, title: "Секретина", kind: .document, grades: 1...11, meals: [.lunch],
            budget: .municipal, rates: [MealRate(from: today, amount: Money(kopecks: 8_200))])
        try await database.transaction { tx in
            try SaveTownCategory(category: TownCategory(terms: category), now: Date()).run(in: tx, outbox: Outbox(service: "canteen"))
            try tx.execute(
                """
                insert into product (id, school_id, name, product_group, price_kopecks)
                values (\(product), \(world.caterer), 'Секретина', 'выпечка', 4500)
                """)
            let lunch = DraftMeal(kind: .lunch, ration: "все", shift: "", dishes: [DraftDish(name: "Суп", price: Money(roubles: 40))])
            let week: [Int: [DraftMeal]] = Dictionary(uniqueKeysWithValues: (1...5).map { ($0, [lunch]) })
            try CyclicMenu.replace("все", with: week, school: world.caterer, in: tx)
        }
        name(["town-category": category.id])
        name(["category": category.id], at: "/municipalities/")
        name(["product": product], at: "/caterers/")
        let reader: String = "caterer's manager"
        let root: String = "/canteen/caterers/{caterer}"
        let dish: [(title: String, text: String)] = [
            ("day_no", "1"), ("meal", "Обед"), ("dish", "Суп"), ("yield_g", "250"), ("price_rub", "40"), ("kcal", "120"),
        ]
        let table: String = [dish.map(\.title), dish.map(\.text)].map { $0.joined(separator: ",") + "\n" }.joined()
        let cycle: UUID = try await upload(table, at: MenuFileForms.path, about: "\(today.iso) все", by: world.catererManager, in: database)
        let prices: UUID = try await upload(
            "Название;Цена\nБулочка;35\n", at: root + "/price-lists", by: world.catererManager, in: database)
        name(["list": cycle], at: root + "/cycle-lists")
        name(["list": prices], at: root + "/price-lists")
        let cells: [EdgeRequest.Value] = dish.map { EdgeRequest.Value(.cell, $0.title, $0.text) }
        send(.post, root + "/cycle-lists", by: reader, cells + [.init(.field, "ration", "все")], file: "list")
        send(.get, root + "/cyclic-menu/day", by: reader, [.init(.query, "ration", "все"), .init(.query, "number", "1")])
        send(.get, root + "/menu/day", by: reader, [.init(.query, "day", (today.monday + 7).iso)])
        send(.post, root + "/cyclic-menu/end", by: reader, [.init(.query, "ration", "все")])
        send(.post, "/canteen/schools/{school}/caterer-prices", by: "staff", [.init(.field, "from", world.caterer.text)])
        let followed: EdgeRequest.Value = .init(.field, "town-category", category.id.text)
        let link: String = "/canteen/schools/{school}/categories/{category}/link"
        let own: EdgeRequest.Value = .init(.path, "category", things(link)["category"]?.text ?? "")
        send(.post, "/canteen/schools/{school}/town-categories", by: "staff", [followed])
        send(.post, link, by: "staff", [own, followed])
    }

    /// Stores a school year of one term that the municipality offers its schools.
    func offerYear(in database: Database) async throws {
        let year: Int = today.month >= 7 ? today.year : today.year - 1
        let term: String = #"{"name": "1 четверть", "first": "\#(year)-09-01", "last": "\#(year)-10-25", "grades": []}"#
        let dates: [String] = [term, ""].map { #"{"terms": [\#($0)], "breaks": [], "days": []}"# }
        try await database.execute(
            """
            insert into town_year (municipality_id, year, version, dates, withdrawn)
            values (\(world.municipality), \(year), 1, \(dates[0])::text::jsonb, \(dates[1])::text::jsonb)
            """)
    }
}
