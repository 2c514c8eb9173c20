import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("A municipality above the school", .database(School.migrations)) struct MunicipalityTests {
    let school = School(database: TestDatabase.current.database)

    @discardableResult
    private func found(_ code: String = "river", asSchool: Bool = false) async throws -> (id: UUID, head: UUID) {
        let found = FoundSchool(
            code: code, name: "Речной район", zone: .moscow, curator: PersonName(surname: "Громова", given: "Нина"), gender: .female,
            now: Date(), isMunicipality: !asSchool)
        let outbox = school.outbox
        let (id, head) = try await school.database.transaction { try found.run(in: $0, outbox) }
        return (id, head)
    }

    /// Returns what the command prints.
    @discardableResult
    private func place(_ codes: [String], in municipality: String?, from: Day? = nil) async throws -> [String] {
        let command = PlaceSchools(schools: codes, municipality: municipality, from: from, now: Date())
        let outbox = school.outbox
        return try await school.database.transaction { tx in
            try PlaceSchoolCommand.places(of: codes, changes: command.run(in: tx, outbox), in: tx)
        }
    }

    private func value<T: Sendable>(_ read: @escaping @Sendable (borrowing Transaction) throws -> T?) async throws -> T {
        try #require(try await school.database.read(read))
    }

    private func number(of person: UUID) async throws -> String {
        try await value { try $0.first("select roster_number from person where id = \(person)", as: String.self) }
    }

    @Test("CT-3: a first placement covers all earlier days, a later one begins on its day, and nobody has to act on that day")
    func dates() async throws {
        try await school.open()
        let river: UUID = try await found().id
        let lake: UUID = try await found("lake").id
        let today: Day = SchoolZone.moscow.day(of: Date())
        func record() async throws -> SchoolRecord { try await value { try Directory.schools(in: $0).first } }
        func towns() async throws -> [UUID?] {
            let known: SchoolRecord = try await record()
            return [-900, -3, 0, 4, 5].map { known.municipality(on: today + $0) }
        }
        try await place(["demo"], in: "river")
        let ahead: [String] = try await place(["demo"], in: "lake", from: today + 5)
        try await expectEqual(towns(), [river, river, river, river, lake])
        expectEqual(
            ahead,
            ["Школа «Набережная» (demo): Речной район (river) to \((today + 4).iso); Речной район (lake) from \((today + 5).iso)"])
        let job: DuePlacements = DuePlacements(context: JobContext(school.database, school.outbox))
        for (days, moved, present) in [(4, 0, river), (5, 1, lake), (5, 0, lake)] {
            try await expectEqual(job.round(at: SchoolZone.moscow.start(of: today + days) + 43_200), moved)
            try await expectEqual(record().registerID, present)
        }
        let back: [String] = try await place(["demo"], in: "lake", from: today - 3)
        let passed: String = "closed months included, have passed from Речной район (river) to Речной район (lake)."
        expectEqual(Array(back.dropFirst()), ["  Its figures from \((today - 3).iso) to \(today.iso), \(passed)"])
        try await expectEqual(towns(), [river, lake, lake, lake, lake])
        try await place(["demo"], in: nil, from: today + 5)
        try await expectEqual(towns(), [river, lake, lake, lake, nil])
        try await place(["demo"], in: "river", from: today - 3)
        try await expectEqual(record().placements, SchoolPlacement.undated(river))
    }

    @Test("CT-3: a departure that is applied again after a restore keeps the earlier days and a later placement") func leaving() {
        let towns: [UUID] = [.v7(), .v7()]
        let day: Day = Day(daysSince1970: 20_000)
        let later: SchoolPlacement = SchoolPlacement(municipalityID: towns[1], first: day + 10)
        let all: [SchoolPlacement] = [SchoolPlacement(municipalityID: towns[0], last: day + 9), later]
        let placements: SchoolPlacements = SchoolPlacements(school: .v7(), zone: .moscow, present: towns[0], all: all)
        expectEqual(placements.leaving(towns[0], on: day), [SchoolPlacement(municipalityID: towns[0], last: day - 1), later])
        expectEqual(placements.leaving(towns[0], on: day + 10), all)
    }

    @Test("CE-1: the operator puts a school in and takes it out; lists and commands of schools do not see the municipality")
    func placing() async throws {
        try await school.open()
        let (town, head) = try await found()
        func registers() async throws -> [UUID] { try await school.database.read { try Directory.schools(in: $0).map(\.registerID) } }
        let alone = try await registers()
        await #expect(throws: PlaceSchools.Refused.noSchool("river")) { try await place(["demo", "river"], in: "river") }
        await #expect(throws: PlaceSchools.Refused.noMunicipality("demo")) { try await place(["demo"], in: "demo") }
        await #expect(throws: FoundSchool.CodeTaken.self) { try await found("demo") }
        await #expect(throws: FoundSchool.CodeTaken.self) { try await found("river", asSchool: true) }
        try await school.forget()
        for _ in 0..<2 { try await place(["demo"], in: "river") }
        try await expectEqual(registers(), [town])
        try await expectEqual(school.said(SchoolChanged.name), 1)
        try await expectEqual(
            school.database.read { try PlaceSchoolCommand.places(of: [], in: $0) },
            [
                "Школа «Набережная» (demo): Речной район (river)"
            ])

        let report = try await school.open([
            ("school.csv", "school,name,time_zone,modules\nriver,Школа,Europe/Moscow,canteen\ndemo,Гимназия,Europe/Moscow,canteen\n"),
            ("classes.csv", "school,class\nriver,1А\n,2А\n"),
        ])
        expect(report.badLines.count == 2 && report.classes.added == 1, "a line without a school is still the only school's")
        try await expectEqual(registers(), [town])
        try await expectEqual(school.database.read { try SchoolCurator.theOnlyOne(in: $0)?.surname }, "Савина")

        try await school.forget()
        try await expect(found() == (town, head))
        try await expectEqual([school.said(SchoolChanged.name), school.said(RightsChanged.name)], [0, 0], "repeated, it changes nothing")
        try await place(["demo"], in: nil)
        try await expectEqual(registers(), alone)

        _ = try await found("second", asSchool: true)
        try await expect(school.database.read { try SchoolCurator.theOnlyOne(in: $0) } == nil, "two schools have no only curator")
    }

    @Test("CE-1: founding again corrects the zone only where one is given, and never takes another municipality's code")
    func foundingAgain() async throws {
        let (town, _) = try await found()
        let east = try #require(SchoolZone("Asia/Kamchatka"))
        let outbox = school.outbox
        func again(_ name: String, head: String, correctsZone: Bool) async throws -> String {
            let found = FoundSchool(
                code: "river", name: name, zone: east, curator: PersonName(surname: head, given: "Нина"), gender: .female, now: Date(),
                isMunicipality: true, correctsZone: correctsZone)
            _ = try await school.database.transaction { try found.run(in: $0, outbox) }
            return try await value { try Directory.school(town, in: $0)?.zone.identifier }
        }
        await #expect(throws: FoundSchool.OtherMunicipality(name: "Речной район")) {
            try await again("Горный район", head: "Скалова", correctsZone: true)
        }
        try await expectEqual(again("Речной район", head: "Громова", correctsZone: false), "Europe/Moscow")
        try await school.forget()
        try await expectEqual(again("Речной район", head: "Громова", correctsZone: true), "Asia/Kamchatka")
        try await expectEqual(school.take(SchoolChanged.self).map(\.timeZone), ["Asia/Kamchatka"])
    }

    @Test("CE-1: the authorised body enters, invites, appoints and dismisses; the keeper registers and begins at his desk")
    func staff() async throws {
        try await school.story { browser, story in
            let (town, head) = try await found()
            try await school.give(try await number(of: head), login: "gromova")
            _ = try await story.signIn(browser, "gromova")
            let base = "/identity/municipalities/\(town.text)"
            try await expect(browser.get("/identity/municipal-staff").body.contains("\(base)/staff/new"))
            let form = ["surname": "Кедрова Юлия Олеговна", "role": "registerKeeper"]
            let wrong = try await browser.post("\(base)/staff/new", ["surname": "Кедрова Юлия Олеговна", "role": "director"])
            expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"role-wrong\""))
            try await expectEqual(browser.post("\(base)/staff/new", form).status, .seeOther)
            try await expect(browser.post("\(base)/staff/new", form).body.contains("работает или работал"))
            let keeper = try await value { try $0.first("select id from person where surname = 'Кедрова'", as: UUID.self) }

            let sheet = try await browser.post("\(base)/staff/\(keeper.text)/invitation")
            let code = try #require(sheet.body.firstMatch(of: /class="sheet-number">([^<]+)</)).1
            try await expect(browser.get("/identity/municipal-staff").body.contains("приглашение действует до"))
            _ = try await school.register(school.registration(code: String(code), login: "kedrova", at: Date()))
            let desk = Browser(await browser.sameClient)
            try await expectEqual(story.signIn(desk, "kedrova").location?.hasSuffix("/identity/certificates"), true)
            let first = try await desk.get("/identity/profile/confirmation").body
            expect(first.contains("администратор сервера") && !first.contains("выдадут в школе") && !first.contains("только в школе"))
            let profile = try await desk.get("/identity/profile").body
            #expect(profile.contains("/ledger/certificate-money") && profile.contains("action=\"/identity/profile/name\""))
            for absent in ["/notifier/messages", "/notifier/subscription", "/identity/municipal-staff", "/journal/"] {
                #expect(!profile.contains(absent), "\(absent)")
            }
            try await expectEqual(desk.post("/identity/profile/name", ["surname": "Кедрова", "given": "Юлиана"]).status, .seeOther)
            try await expectEqual(desk.post("\(base)/staff/\(keeper.text)/roles", ["role": "authorisedBody"]).status, .notFound)

            try await expectEqual(browser.post("\(base)/staff/\(keeper.text)/roles", ["role": "curator"]).status, .badRequest)
            try await expectEqual(browser.post("\(base)/staff/\(keeper.text)/roles", ["role": "authorisedBody"]).status, .seeOther)
            let curator = try await school.id("S1")
            for act in ["roles", "invitation"] {
                try await expectEqual(browser.post("\(base)/staff/\(curator.text)/\(act)", ["role": "registerKeeper"]).status, .notFound)
            }
            let held = try await school.database.rows("select id, person_id from role_held order by id", as: UUID.self, UUID.self)
            for (role, person) in held {
                let expected: HTTPResponse.Status = person == keeper ? .seeOther : person == head ? .forbidden : .notFound
                try await expectEqual(browser.post("\(base)/roles/\(role.text)/end").status, expected)
            }
            try await expectEqual(school.rights(try await number(of: keeper))?.roles, [])
            try await expect(!browser.get("/identity/municipal-staff").body.contains("Кедрова"))
        }
    }

    @Test("CE-1: a school gives no role of a municipality, and cannot invite its people in their place; a dismissal ends the invitation")
    func sides() async throws {
        try await school.story { browser, story in
            let (town, head) = try await found()
            try await school.give("S4", login: "tsarev")
            _ = try await story.signIn(browser, "tsarev")
            let own = try await value { try $0.first("select id from school where code = 'demo'", as: UUID.self) }
            func appoint(_ number: String, _ role: Role, at place: UUID) async throws -> HTTPResponse.Status {
                try await browser.post("/identity/schools/\(place.text)/appointment", ["number": number, "role": role.rawValue]).status
            }
            for role in Role.ofMunicipalities {
                try await expectEqual([appoint("S3", role, at: own), appoint("S3", role, at: town)], [.unprocessableContent, .notFound])
            }
            let official = try await number(of: head)
            try await expectEqual(appoint(official, .librarian, at: own), .seeOther)
            try await expectEqual(school.database.read { try SchoolsOf.person(head, in: $0) }, [town])
            try await school.give(official, login: "gromova")
            try await expectEqual(school.acceptOffers(of: head), 1)
            expectEqual(Appointment(own: [.authorisedBody], isOneself: false).roles, Role.ofMunicipalities)
            expectEqual(Appointment(own: [.registerKeeper], isOneself: false).roles, [])

            _ = try await story.signIn(browser, "gromova")
            let base = "/identity/municipalities/\(town.text)"
            _ = try await browser.post("\(base)/staff/new", ["surname": "Кедрова Юлия Олеговна", "role": "registerKeeper"])
            let (role, keeper) = try await value {
                try $0.first(
                    "select id, person_id from role_held where school_id = \(town) and person_id <> \(head)", as: UUID.self, UUID.self)
            }
            _ = try await browser.post("\(base)/staff/\(keeper.text)/invitation")
            _ = try await browser.post("\(base)/roles/\(role.text)/end")
            try await expectEqual(school.database.rows("select revoked_at is not null from invitation", as: Bool.self), [true])
        }
    }

    @Test("Certificates are in the menu where they are kept; an organiser begins at his applications, a new school at its people")
    func sections() async throws {
        let more = [
            ("school.csv", "school,name,time_zone,modules\npalace,Дворец,Europe/Moscow,management\n"),
            (
                "staff.csv",
                "school,staff_number,surname,given_name,gender,role\npalace,D1,Маякова,Вера,f,curator\ndemo,S5,Юдина,Яна,f,socialPedagogue\n"
            ),
        ]
        try await school.open()
        try await school.open(more)
        let head = try await found().head
        let founder = try await found("new", asSchool: true).head
        func seen(_ id: UUID) async throws -> (certificates: [String], start: String) {
            let person = try await value { try SignedInPerson.read(id, in: $0) }
            return (StaffSections.of(person).filter { $0.hasPrefix("certificate") }, StaffSections.start(of: person, at: []))
        }
        let all = ["certificate-desk", "certificate-money", "certificate-terms"]
        try await expect(seen(school.id("D1")) == ([], "/journal/applications"))
        try await expect(seen(school.id("S1")) == ([], "/identity/people"))
        try await expect(seen(founder) == ([], "/identity/people"))
        try await expect(seen(school.id("S5")) == (all, "/journal/my-class"))
        try await expect(seen(head) == (all, "/identity/certificates"))
        try await school.database.execute("update role_held set ended = true where role = 'registerKeeper'")
        try await expect(seen(head) == (["certificate-money", "certificate-terms"], "/ledger/certificate-money"))
        try await place(["demo"], in: "river")
        try await expect(seen(school.id("S5")) == ([], "/journal/my-class"))
        try await place(["new"], in: "river")
        try await expect(seen(founder) == ([], "/identity/people"))
        let programme: GroupChanged = GroupChanged(
            groupID: .v7(), schoolID: try await school.place(coded: "new"), version: 1, kind: .supplementary, title: "Хор", classIDs: [])
        try await school.database.transaction { try Directory.apply([Told(programme)], in: $0) }
        try await expect(seen(founder) == ([], "/journal/applications"))
    }
}
