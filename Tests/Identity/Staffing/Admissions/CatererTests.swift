import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A caterer and his admissions", .database(School.migrations)) struct CatererTests {
    let school: School = School(database: TestDatabase.current.database)

    private func found(_ code: String = "kombinat") async throws -> (id: UUID, manager: UUID) {
        let found: FoundSchool = FoundSchool(
            code: code, name: "Комбинат \(code)", zone: .moscow, curator: PersonName(surname: "Блинова", given: "Вера"), gender: .female,
            now: Date(), isCaterer: true)
        let outbox = school.outbox
        let (id, manager) = try await school.database.transaction { try found.run(in: $0, outbox) }
        return (id, manager)
    }

    private func value<T: Sendable>(_ read: @escaping @Sendable (borrowing Transaction) throws -> T?) async throws -> T {
        try #require(try await school.database.read(read))
    }

    private func ownID() async throws -> UUID {
        try await value { try $0.first("select id from school where code = 'demo'", as: UUID.self) }
    }

    /// Adds a director, two cooks and a cashier to the school.
    private func hire() async throws {
        let rows: String = """
            school,staff_number,surname,given_name,gender,role
            demo,K0,Орлова,Анна,f,director
            demo,K1,Щукина,Зоя,f,kitchen
            demo,K2,Ершова,Яна,f,kitchen
            demo,K3,Линёва,Ада,f,cashier

            """
        try await school.open([("staff.csv", rows)])
        try await school.give("K0", login: "orlova")
    }

    @Test("CT-6: a caterer is in no list of schools, and his code is nobody else's") func lists() async throws {
        try await school.open()
        let own: UUID = try await ownID()
        let (caterer, manager) = try await found()
        try await expect(found() == (caterer, manager))
        await #expect(throws: FoundSchool.CodeTaken.self) { try await found("demo") }
        try await expectEqual(school.database.read { try Directory.school(caterer, in: $0)?.isCaterer }, true)
        try await expectEqual(school.database.read { try Directory.schools(in: $0).map(\.id) }, [own])
        try await expectEqual(school.database.read { try PlaceSchoolCommand.places(of: [], in: $0).count }, 1)
        try await expectEqual(school.database.read { try SchoolCurator.theOnlyOne(in: $0)?.surname }, "Савина")
        let report = try await school.open([
            ("school.csv", "school,name,time_zone,modules\nkombinat,Школа,Europe/Moscow,canteen\n"), ("classes.csv", "school,class\n,2А\n"),
        ])
        expect(report.badLines.count == 1 && report.classes.added == 1, "a line without a school is still the only school's")
    }

    @Test("CT-6: the manager enters and invites his accountant; each begins at his own page, and neither has a school's sections")
    func staff() async throws {
        try await school.story { browser, story in
            let (caterer, manager) = try await found()
            let number: String = try await value { try $0.first("select roster_number from person where id = \(manager)", as: String.self) }
            try await school.give(number, login: "blinova")
            try await expectEqual(story.signIn(browser, "blinova").location?.hasSuffix("/canteen/caterer"), true)
            let base: String = "/identity/caterers/\(caterer.text)"
            try await expect(browser.get("/identity/caterer-staff").body.contains("\(base)/staff/new"))
            try await expect(browser.get("\(base)/rules").body.contains("Для управляющих и бухгалтеров"))
            let name: String = "Кедрова Юлия Олеговна"
            for role in ["kitchen", "educationOfficer"] {
                try await expectEqual(browser.post("\(base)/staff/new", ["surname": name, "role": role]).status, .unprocessableContent)
            }
            try await expectEqual(browser.post("\(base)/staff/new", ["surname": name, "role": "catererAccountant"]).status, .seeOther)
            let clerk: UUID = try await value { try $0.first("select id from person where surname = 'Кедрова'", as: UUID.self) }
            let sheet = try await browser.post("\(base)/staff/\(clerk.text)/invitation")
            let code = try #require(sheet.body.firstMatch(of: /class="sheet-number">([^<]+)</)).1
            _ = try await school.register(school.registration(code: String(code), login: "kedrova", at: Date()))
            let desk: Browser = Browser(await browser.sameClient)
            try await expectEqual(story.signIn(desk, "kedrova").location?.hasSuffix("/ledger/caterer/statements"), true)
            let profile: String = try await desk.get("/identity/profile").body
            for absent in ["/notifier/messages", "/identity/caterer-staff", "/canteen/", "/journal/"] {
                #expect(!profile.contains(absent), "\(absent)")
            }
            try await expectEqual(desk.get("\(base)/staff/new").status, .notFound)
            try await expectEqual(browser.get("/identity/municipalities/\(caterer.text)/staff/new").status, .notFound)
            try await school.database.execute("update school set second_factor = true where id = \(caterer)")
            try await expect(school.database.read { try StaffDemands(of: clerk, in: $0).needsSecondStep })
        }
        expectEqual(Appointment(own: [.catererManager], isOneself: false).roles, Role.ofCaterers)
        expect(Set(Appointment(own: [.operatorOfSystem, .authorisedBody], isOneself: false).roles).isDisjoint(with: Role.ofCaterers))
    }

    @Test("CT-1: an education officer has the department's four sections, and begins at its schools") func officer() {
        expectEqual(StaffSections.of([.educationOfficer]), ["department", "department-month", "department-categories", "department-terms"])
        let officer: SignedInPerson = SignedInPerson(
            id: .v7(), name: PersonName(surname: "Громова", given: "Нина"), rightsNumber: 1, language: "ru", isPupil: false,
            children: [], roles: [.educationOfficer], closed: [])
        expectEqual(StaffSections.start(of: officer, at: []), "/journal/department")
    }

    @Test("CT-6: the director alone admits a caterer, for days that do not overlap, and Directory follows") func admitting() async throws {
        try await school.story { browser, story in
            try await hire()
            let own: UUID = try await ownID()
            let caterer: UUID = try await found().id
            let page: String = "/identity/schools/\(own.text)/admissions"
            let today: Day = SchoolZone.moscow.day(of: Date())
            func admit(_ who: UUID, _ first: Day, _ last: Day? = nil) async throws -> HTTPResponse.Status {
                try await browser.post(page, ["caterer": who.text, "first": first.iso, "last": last?.iso ?? ""]).status
            }
            func known() async throws -> [CatererAdmission] { try await value { try Directory.school(own, in: $0)?.admissions } }
            try await school.give("S4", login: "tsarev")
            _ = try await story.signIn(browser, "tsarev")
            try await expectEqual(admit(caterer, today), .notFound)
            try await expect(!browser.get("/identity/staff").body.contains(page))

            _ = try await story.signIn(browser, "orlova")
            try await expect(browser.get("/identity/staff").body.contains(page))
            try await expectEqual([admit(own, today), admit(caterer, today, today - 1)], [.unprocessableContent, .unprocessableContent])
            for _ in 0..<2 { try await expectEqual(admit(caterer, today, today + 9), .seeOther) }
            try await expectEqual([admit(caterer, today + 9), admit(caterer, today - 5)], [.unprocessableContent, .unprocessableContent])
            try await expectEqual(known(), [CatererAdmission(catererID: caterer, first: today, last: today + 9)])
            try await expectEqual(school.database.read { try Directory.schools(ofCaterer: caterer, in: $0).map(\.id) }, [own])

            let id: UUID = try await value { try $0.first("select id from caterer_admission", as: UUID.self) }
            try await expectEqual(browser.post("\(page)/\(id.text)", ["first": today.iso, "last": ""]).status, .seeOther)
            try await expectEqual(known(), [CatererAdmission(catererID: caterer, first: today)])
            try await expectEqual(browser.post("\(page)/\(UUID.v7().text)/end").status, .notFound)
            try await expectEqual(browser.post("\(page)/\(id.text)/end").status, .seeOther)
            try await expectEqual(known(), [])
        }
    }

    @Test("CT-6: one form ends and begins the admissions after its preview, and asks about roles once the last day has come")
    func replacing() async throws {
        try await school.story { browser, story in
            try await hire()
            let own: UUID = try await ownID()
            let former: UUID = try await found().id
            let successor: UUID = try await found("vilka").id
            let page: String = "/identity/schools/\(own.text)/caterer-change"
            let today: Day = SchoolZone.moscow.day(of: Date())
            func send(from day: Day, _ more: [String: String] = [:]) async throws -> Browser.Seen {
                try await browser.post(page, ["former": former.text, "caterer": successor.text, "first": day.iso].merging(more) { $1 })
            }
            func known() async throws -> Set<CatererAdmission> { try await Set(value { try Directory.school(own, in: $0)?.admissions }) }
            func changed(from day: Day) -> Set<CatererAdmission> {
                [CatererAdmission(catererID: former, first: today - 30, last: day - 1), CatererAdmission(catererID: successor, first: day)]
            }
            _ = try await story.signIn(browser, "orlova")
            _ = try await browser.post("/identity/schools/\(own.text)/admissions", ["caterer": former.text, "first": (today - 30).iso])
            try await expect(browser.get(page).body.contains("Сменить организатора"))
            for confirmed in ["no", "yes"] {
                try await expectEqual(send(from: today - 30, ["confirmed": confirmed]).status, .unprocessableContent)
                for wrong in [former, own] {
                    try await expectEqual(send(from: today, ["confirmed": confirmed, "caterer": wrong.text]).status, .unprocessableContent)
                }
            }
            try await expect(!send(from: today + 9).body.contains("Щукина"))
            try await expect(send(from: today).body.contains("Щукина"))
            try await expectEqual(known(), [CatererAdmission(catererID: former, first: today - 30)], "a preview changes nothing")

            let cook: UUID = try await school.id("K1")
            let role: UUID = try await value { try $0.first("select id from role_held where person_id = \(cook)", as: UUID.self) }
            let saving: [String: String] = ["confirmed": "yes", "roles-asked": "yes", "role": role.text]
            for _ in 1...2 { try await expectEqual(send(from: today + 9, saving).status, .seeOther) }
            try await expectEqual(known(), changed(from: today + 9))
            try await expectEqual(school.rights("K1")?.roles.map(\.role), [.kitchen])
            try await expectEqual(send(from: today, saving).status, .seeOther)
            try await expectEqual(known(), changed(from: today))
            try await expectEqual(school.rights("K1")?.roles.map(\.role), [])
            try await expectEqual(school.rights("K2")?.roles.map(\.role), [.kitchen])
        }
    }

    @Test("CT-6: once an admission has ended, the director is asked which kitchen and cashier roles end") func roles() async throws {
        try await school.story { browser, story in
            try await hire()
            let own: UUID = try await ownID()
            let caterer: UUID = try await found().id
            let page: String = "/identity/schools/\(own.text)/admissions"
            let today: Day = SchoolZone.moscow.day(of: Date())
            _ = try await story.signIn(browser, "orlova")
            func isAsked() async throws -> [Bool] {
                let needs: String = try await browser.get("/identity/schools/\(own.text)/needs").body
                return [needs, try await browser.get(page).body].map { $0.contains("Какие роли снять?") }
            }
            func role(of number: String) async throws -> UUID {
                let person: UUID = try await school.id(number)
                return try await value { try $0.first("select id from role_held where person_id = \(person)", as: UUID.self) }
            }
            _ = try await browser.post(page, ["caterer": caterer.text, "first": (today - 30).iso, "last": (today + 5).iso])
            let id: UUID = try await value { try $0.first("select id from caterer_admission", as: UUID.self) }
            let answer: String = "\(page)/\(id.text)/roles"
            _ = try await browser.post(answer, ["role": role(of: "K2").text])
            try await expectEqual(isAsked(), [false, false], "a last day that lies ahead asks nothing, and ends no role")

            _ = try await browser.post("\(page)/\(id.text)", ["first": (today - 30).iso, "last": (today - 2).iso])
            try await expectEqual(isAsked(), [true, true])
            _ = try await browser.post(page, ["caterer": caterer.text, "first": (today - 1).iso])
            try await expectEqual(isAsked(), [false, false], "a caterer who goes on has not left")
            let next: UUID = try await value { try $0.first("select id from caterer_admission where id <> \(id)", as: UUID.self) }
            _ = try await browser.post("\(page)/\(next.text)/end")

            try await expectEqual(browser.post(answer, ["role": role(of: "K1").text]).status, .seeOther)
            try await expectEqual(isAsked(), [false, false])
            try await expectEqual(school.rights("K1")?.roles.map(\.role), [])
            try await expectEqual(school.rights("K2")?.roles.map(\.role), [.kitchen])
            try await expectEqual(school.rights("K3")?.roles.map(\.role), [.cashier])
        }
    }
}
