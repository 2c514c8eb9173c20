import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A new school's first week", .database(School.migrations)) struct FirstWeekTests {
    let school = School(database: TestDatabase.current.database)

    private static let pupils = "ФИО;Дата рождения;Класс\nЛосев Илья Ильич;14.05.2013;7Б\n"
    private static let staff = """
        ФИО;Должность
        Орлов Глеб Ильич;Учитель физики
        Зуева Вера Львовна;Садовник
        Котова Нина Львовна;Буфетчица

        """

    /// Founds a school beside another, and hands on its curator's browser, in which she has just registered.
    private func story(_ tell: @escaping @Sendable (Browser, _ root: String, _ curator: UUID) async throws -> Void)
        async throws
    {
        try await school.open()
        let name = PersonName(surname: "Белова", given: "Инна", patronymic: "Петровна")
        let found = FoundSchool(
            code: "s5", name: "Школа № 5", zone: .moscow, curator: name, gender: .female, now: Date())
        let (id, curator) = try await school.database.transaction { try found.run(in: $0, school.outbox) }
        var invitations = IssueInvitations(circle: .staff(school: id), kinds: [.staff], issuedBy: nil, now: Date())
        invitations.only = [curator]
        let code: String = try #require(try await invitations.run(school.database, school.bench).first?.code.text)
        try await school.withPages { client in
            let browser = Browser(client)
            try await expect(browser.get("/identity/registration?code=\(code)").body.contains("сбросить ваш пароль"))
            let form: [String: String] = [
                "code": code, "login": "belova", "password": "gz7mtk4q", "repeated": "gz7mtk4q",
                "own-consent": School.words?.text ?? "",
            ]
            let done: Browser.Seen = try await browser.post("/identity/registration", form)
            expectEqual(done.location, "/identity/profile/confirmation?to=/identity/people")
            try await tell(browser, "/identity/schools/\(id.text)", curator)
        }
    }

    private static func upload(_ text: String, _ browser: Browser, _ root: String) async throws -> String {
        let sent = try await browser.post(root + "/lists", [:], file: "file", named: "Список.csv", Data(text.utf8))
        return try #require(sent.location)
    }

    private static func load(_ text: String, _ browser: Browser, _ root: String) async throws {
        let address: String = try await upload(text, browser, root)
        try await expectEqual(browser.post(address).status, .seeOther)
    }

    private func sections(of person: UUID) async throws -> Set<String> {
        let read: SignedInPerson? = try await school.database.read { try SignedInPerson.read(person, in: $0) }
        return Set(StaffSections.of(try #require(read)))
    }

    @Test("IN-1: a former operator's file goes on from the pupils to the cards, and not to a head's imports") func carried() async throws {
        try await story { browser, root, _ in
            let list: String = "ФИО;Дата рождения;Класс;Номер карты;Льгота;Остаток\nЛосев Илья Ильич;14.05.2013;7Б;0001234567;ОВЗ;350,00\n"
            let address: String = try await Self.upload(list, browser, root)
            let preview: String = try await browser.get(address).body
            expect(!preview.contains("name=\"carried\"") && preview.contains("после этого списка: номера карт"))
            try await expectEqual(browser.post(address).location, address)
            let page: String = try await browser.get(address).body
            let targets: [String] = page.matches(of: /action="[^"]*\/(\w+-lists)"/).map { String($0.output.1) }
            expectEqual(targets, ["card-lists"])
            expect(page.contains("\(Data(list.utf8).base64EncodedString()) Список.csv"))
        }
    }

    @Test("ID-13: the only curator is signed in, and is asked for an address instead of being sent to the curator")
    func onlyCurator() async throws {
        try await story { browser, root, _ in
            let first: String = try await browser.get("/identity/profile/confirmation").body
            #expect(first.contains("Укажите электронную почту") && !first.contains("выдадут в школе"))
            try await expect(browser.get(root + "/needs").body.contains("/identity/profile/confirmation"))
            let teacher: UUID = try await school.id("S2")
            let isAlone: Bool = try await school.database.read { try OutOfReach.isOfEveryCurator(teacher, in: $0) }
            #expect(!isAlone)
        }
    }

    @Test("Each line says what is missing, until the lists and the invitations are there") func needs() async throws {
        try await story { browser, root, _ in
            try await expect(browser.get("/identity/people").body.contains(root + "/needs"))
            try await expect(browser.get(root + "/needs").body.contains("Загрузите список учеников"))
            try await Self.load(Self.pupils, browser, root)
            try await expect(browser.get(root + "/needs").body.contains("Загрузите список сотрудников"))
            try await Self.load("ФИО;Должность\nОрлов Глеб Ильич;Учитель\nЗуева Вера Львовна;Уборщица\n", browser, root)
            try await expect(browser.get(root + "/needs").body.contains("Нет классного руководителя: 7"))
            try await expect(browser.get(root + "/classes").body.contains("нет руководителя"))
            try await Self.load("ФИО;Должность;Классное руководство\nОрлов Глеб Ильич;Учитель;7Б\n", browser, root)
            let loaded: String = try await browser.get(root + "/needs").body
            #expect(loaded.contains("data-need=\"people\" data-place=\"0\" data-done"))
            #expect(loaded.contains("Сотрудников без приглашения: 1."))
            let staff: [UUID] = try await school.database.rows("select id from person where kind = 'staff'", as: UUID.self)
            try await expectEqual(browser.post(root + "/invitations", fields: staff.map { ("only", $0.text) }).status, .ok)
            let invited: String = try await browser.get(root + "/needs").body
            #expect(invited.contains("Классов, где семьи не приглашены: 1."))
            #expect(invited.contains("/identity/classes/"))
            try await school.database.execute("update invitation set revoked_at = now() where used_at is null")
            try await expect(browser.get(root + "/needs").body.contains("Сотрудников без приглашения: 1."))
        }
    }

    @Test("Sections appear when the school has what they need, whatever another school has") func menu() async throws {
        try await story { browser, root, curator in
            try await expect(sections(of: curator).isDisjoint(with: ["year-change", "orders", "visitors"]))
            try await expect(!browser.get("/identity/people").body.contains("/identity/mergings"))
            try await Self.load(Self.pupils, browser, root)
            try await expectEqual(sections(of: curator).intersection(["year-change", "visitors"]), ["year-change"])
            try await expect(browser.get("/identity/people").body.contains("data-renew"))
            try await Self.load("ФИО;Должность\nОрлов Глеб Ильич;Охранник\n", browser, root)
            try await expect(sections(of: curator).contains("visitors"))
        }
    }

    @Test("An unknown post gets its role in the preview, never one that administers, and keeps it for the next list")
    func posts() async throws {
        try await story { browser, root, _ in
            let address: String = try await Self.upload(Self.staff, browser, root)
            let preview: String = try await browser.get(address).body
            let names: [String] = preview.matches(of: /name="(role-[0-9a-f-]{36})"/).map { String($0.output.1) }
            try #require(names.count == 2)
            #expect(preview.contains(">Садовник</label>") && preview.contains("id=\"bad\""))
            try await expectEqual(browser.post(address + "/posts", [names[0]: "director"]).status, .unprocessableContent)
            let chosen: [String: String] = [names[0]: "employee", names[1]: "cashier"]
            try await expectEqual(browser.post(address + "/posts", chosen).location, address)
            try await Self.load(Self.staff, browser, root)
            let roles: [String] = try await school.database.rows(
                """
                select role from role_held r join school s on s.id = r.school_id
                where s.code = 's5' and r.source <> 'appointment' order by role
                """, as: String.self)
            expectEqual(roles, ["cashier", "employee", "subjectTeacher"])
        }
    }
}
