import Directory
import Events
import Foundation
import HTTPTypes
import JWTKit
import Kernel
import Messaging
import Postgres

@testable import Canteen
@testable import Ledger
@testable import Web

/// The strangers' world from within: its mother, her child, and somebody who has every role at their school.
struct EdgeSchool: Sendable {
    let world = World()
    let staff = UUID.v7()
    let today = SchoolZone.moscow.day(of: Date())
    var things: StrangerTests.Things = { _ in [:] }
    /// Requests that no page offers.
    var special: [EdgeRequest] = []
    /// By what programs prove themselves, by reader.
    private var authorizations: [String: String] = [:]
    private var cookies: [String: String] = [:]

    mutating func settle(in database: Database) async throws {
        let world = world
        let staff = staff
        try await world.settle(in: database)
        try await database.transaction { tx in
            let roles = Role.ofSchools.map {
                RoleHeld(schoolID: world.school, role: $0, classID: $0 == .classTeacher ? world.ownClass : nil)
            }
            try Directory.apply([Told(RightsChanged(personID: staff, version: 1, roles: roles, children: []))], in: tx)
            let people = [staff, world.mother].map {
                PersonChanged(
                    personID: $0, version: 1, name: PersonName(surname: "Краева", given: "Анна"), gender: .female, accent: .sea,
                    rosterNumber: nil, schoolID: world.school, isPupil: false, ended: false)
            }
            try Directory.apply(people.map { Told($0) }, in: tx)
            let group = GroupChanged(
                groupID: world.ownClass, schoolID: world.school, version: 2, kind: .wholeClass, title: "7", classIDs: [world.ownClass],
                teachers: [GroupTeacher(personID: staff, subject: "Алгебра")])
            try Directory.apply([Told(group)], in: tx)
            let school = SchoolChanged(
                schoolID: world.school, version: 2, name: "Школа", timeZone: "Europe/Moscow", modules: SchoolModule.all.map(\.key),
                contacts: [], ended: false)
            try Directory.apply([Told(school)], in: tx)
        }
        let secret: APISecret = APISecret()
        let apiKey: APIKeyChanged = World.apiKey(secret, grantors: [world.school: staff, world.municipality: world.authorisedBody])
        try await database.transaction { try Directory.apply([Told(apiKey)], in: $0) }
        authorizations["program"] = "Bearer \(secret.text)"
        // Signed for a day ahead: a walk with all edges takes longer than a token lives.
        let keys = JWTKeyCollection()
        let key = JWKIdentifier(string: world.keyID.text)
        let later = Date() + 86_400
        await keys.add(ecdsa: world.key, kid: key)
        let tokens = [
            "staff": SessionToken(person: staff, session: .v7(), rights: 1, name: "Анна", now: later),
            "mother": SessionToken(
                person: world.mother, session: .v7(), rights: 1, name: "Анна", kids: [.init(id: world.child, name: "Маша", accent: "sea")],
                now: later),
            "official": SessionToken(person: world.authorisedBody, session: .v7(), rights: 1, name: "Нина", now: later),
            "officer": SessionToken(person: world.educationOfficer, session: .v7(), rights: 1, name: "Нина", now: later),
            "caterer's manager": SessionToken(person: world.catererManager, session: .v7(), rights: 1, name: "Вера", now: later),
            "caterer's accountant": SessionToken(person: world.catererAccountant, session: .v7(), rights: 1, name: "Вера", now: later),
            "pupil": SessionToken(person: world.child, session: .v7(), rights: 0, name: "Маша", isPupil: true, now: later),
        ]
        let kiosk = try await keys.sign(KioskToken(pupil: world.child, session: .v7(), code: "I00000000", now: later), kid: key)
        for (reader, token) in tokens {
            let signed = try await keys.sign(token, kid: key)
            cookies[reader] = "\(SessionToken.cookie)=\(signed); \(KioskToken.cookie)=\(kiosk)"
        }
    }

    func head(of reader: String) -> HTTPFields {
        var head: HTTPFields = [.accept: "text/html", .origin: "https://localhost", .xForwardedFor: "127.0.0.1"]
        head[.cookie] = cookies[reader]
        head[.authorization] = authorizations[reader]
        return head
    }

    /// The bare request to a route, by each reader.
    func requests(_ method: HTTPRequest.Method, _ route: String) -> [EdgeRequest] {
        if route.contains("/api/v1/") { return listRequests(route) }
        let known = things(route).merging(["child": world.child, "class": world.ownClass, "school": world.school]) { $1 }
        let values: [EdgeRequest.Value] = route.components(separatedBy: "/").filter { $0.hasPrefix("{") }.map { step in
            let name = String(step.dropFirst().dropLast())
            if name.lowercased().hasSuffix("day") { return .init(.path, name, today.iso) }
            if name == "group", !route.contains("programme") { return .init(.path, name, world.ownClass.text) }
            return .init(.path, name, known[name]?.text ?? "1")
        }
        let readers =
            route.contains("/tills/self/") ? ["till"] : route.contains("/municipal") ? ["official"] : ["mother", "staff", "pupil"]
        return readers.map { EdgeRequest(method: method, route: route, reader: $0, values: values) }
    }

    /// The requests for a list of the API, with a period and without one. A list refuses the parameters that it does not have.
    private func listRequests(_ route: String) -> [EdgeRequest] {
        let places: [EdgeRequest.Value] = PathParameters.names(in: route).map { .init(.path, $0, world.organisations[$0]?.text ?? "1") }
        let period: [EdgeRequest.Value] = [.init(.query, "from", today.iso), .init(.query, "to", today.iso)]
        let limited: [EdgeRequest.Value] = places + [.init(.query, "limit", "2")]
        return [limited + period, limited].map { EdgeRequest(method: .get, route: route, reader: "program", values: $0) }
    }

    // MARK: What each service needs beside

    func employ(in database: Database) async throws {
        let world = world
        let staff = staff
        try await database.transaction { tx in
            try tx.execute(
                "insert into person (id, kind, surname, given_name, gender, accent) values (\(staff), 'staff', 'Краева', 'Анна', 'female', 'sea')"
            )
            for role in Role.ofSchools {
                let schoolClass: UUID? = role == .classTeacher ? world.ownClass : nil
                try tx.execute(
                    """
                    insert into role_held (id, person_id, school_id, role, class_id)
                    values (\(UUID.v7()), \(staff), \(world.school), \(role.rawValue), \(schoolClass))
                    """)
            }
        }
    }

    /// The groups of the directory, of which Journal is the owner; and a term around today, with a lesson on every day.
    func teach(in database: Database) async throws {
        let world = world
        let staff = staff
        let today = today
        try await database.transaction { tx in
            for group in world.groups {
                try tx.execute(
                    """
                    insert into study_group (id, school_id, kind, title, subject, class_ids, version, told_version)
                    values (\(group.groupID), \(group.schoolID), \(group.kind.rawValue), \(group.title), \(group.subject),
                        \(group.classIDs), 2, 2)
                    """)
                for member in group.members {
                    try tx.execute("insert into study_group_member (group_id, person_id) values (\(group.groupID), \(member.personID))")
                }
            }
            try tx.execute(
                """
                insert into study_group_teacher (group_id, person_id, subject, by_timetable)
                values (\(world.ownClass), \(staff), 'Алгебра', true)
                """)
            try tx.execute(
                """
                insert into term (id, school_id, name, starts_on, ends_on)
                values (\(UUID.v7()), \(world.school), '1 четверть', \(today - 20), \(today + 40))
                """)
            try tx.execute("insert into bell (school_id, number, starts_at, ends_at) values (\(world.school), 1, '00:00', '00:45')")
            try tx.execute("update timetable_line set subject = 'Алгебра', teacher_ids = \([staff]) where school_id = \(world.school)")
            try tx.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject, teacher_ids)
                select gen_random_uuid(), \(world.school), \(world.ownClass), weekday, 1, 'Алгебра', \([staff])
                from generate_series(2, 7) as weekday
                """)
        }
    }

    /// Lets somebody of the caterer's office send a form, which no page of the school offers.
    mutating func offer(_ route: String, toCaterers role: String, fields: [EdgeRequest.Value] = []) {
        let values: [EdgeRequest.Value] = [EdgeRequest.Value(.path, "caterer", world.caterer.text)] + fields
        special.append(EdgeRequest(method: .post, route: route, reader: "caterer's \(role)", values: values))
    }

    /// A partner who takes payments.
    mutating func admitPartner(in database: Database) async throws {
        let partner = Partner(
            id: .v7(), name: "bank", title: "Банк", dialect: .osmp, method: .terminal, addresses: ["127.0.0.1/32"], userName: "bank",
            passwordHash: Partner.hash("secret"), tellsBalance: true, least: Money(roubles: 1), most: Money(roubles: 15_000), zone: .moscow,
            codes: [:], isRevoked: false)
        try await database.transaction { try $0.keep(partner, at: Date()) }
        authorizations["partner"] = "Basic " + Data("bank:secret".utf8).base64EncodedString()
        let asked = [("command", "pay"), ("txn_id", "1"), ("account", "0000000000"), ("sum", "10.00"), ("txn_date", "20261120120000")]
        let values = asked.map { EdgeRequest.Value(.query, $0.0, $0.1) } + [EdgeRequest.Value(.path, "partner", "bank")]
        special.append(EdgeRequest(method: .get, route: "/ledger/partners/{partner}", reader: "partner", values: values))
    }

    /// A till, a lunch for today, and what older versions took into a menu: prices that cannot be added, figures that are none.
    mutating func cook(in database: Database) async throws {
        let school = world.school
        let staff = staff
        let today = today
        let key = try await database.transaction { tx -> String in
            let outbox = Outbox(service: "canteen")
            func lunch(_ price: Money, _ figure: Double) -> DraftMeal {
                let dish = DraftDish(name: "Суп", yieldGrams: "\(figure)", price: price, kilocalories: figure, protein: figure)
                return DraftMeal(kind: .lunch, ration: "", shift: "", dishes: [dish, dish])
            }
            let figures: [Day: Double] = [today: 250, today + 1: .nan, today - 1: 1e300]
            for (day, figure) in figures {
                try ImportMenu.save(day, [lunch(Money(roubles: 40), figure)].compactMap(\.served), school: school, in: tx, outbox: outbox)
            }
            try MenuDraft(meals: [lunch(Money(kopecks: .max), 1e300)]).save(school, on: today + 2, by: staff, in: tx, at: Date())
            return try RegisterTill(school: school, name: "Касса").run(in: tx, outbox: outbox).key
        }
        authorizations["till"] = "Bearer \(key)"
        let line: JSONValue = ["item": .text(things("")["product"]?.text ?? ""), "quantity": 1]
        let sale: JSONValue = [
            "saleID": .text(EdgeRequest.new), "sequence": 1, "person": .text(world.child.text), "items": [line],
            "prices": .text(school.text), "soldAt": .text(Date().iso8601),
        ]
        let cells: [EdgeRequest.Value] = [
            ("day_no", "1"), ("meal", "Обед"), ("dish", "Суп"), ("yield_g", "250"), ("price_rub", "40"), ("kcal", "120"),
        ].map { .init(.cell, $0.0, $0.1) }
        special += [
            EdgeRequest(method: .post, route: "/canteen/tills/self/sales", reader: "till", json: sale),
            EdgeRequest(method: .post, route: "/canteen/tills/self/offline-sales", reader: "till", json: ["sales": [sale]]),
            EdgeRequest(
                method: .post, route: "/canteen/kitchen/cycle", reader: "staff", values: cells + [.init(.field, "ration", "все")],
                file: "list"),
            EdgeRequest(method: .get, route: DraftPage.path, reader: "staff", values: [.init(.query, "day", (today + 2).iso)]),
        ]
    }
}
