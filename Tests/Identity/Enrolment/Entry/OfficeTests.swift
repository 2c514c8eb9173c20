import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("The secretary's work", .database(School.migrations)) struct OfficeTests {
    private let school: School = School(database: TestDatabase.current.database)
    private let today: Day = SchoolZone.moscow.day(of: Date())
    private let corrected: [String: String] = ["phone": "8 916 555-44-33", "email": "office@example.org"]

    /// Runs a story in which Зуева is the secretary, and hands on her browser and the school's path.
    private func story(_ tell: @escaping @Sendable (Browser, TestClient, String) async throws -> Void) async throws {
        try await school.open()
        try await school.store(.secretary, of: "S3", at: "demo")
        let place: String = "/identity/schools/\(try await school.place(coded: "demo").text)"
        try await school.withPages { client in try await tell(school.signedIn("S3", at: client), client, place) }
    }

    private func form(of parent: String, child: String = "P1") async throws -> String {
        "/identity/people/\(try await school.id(child).text)/parents/\(try await school.id(parent).text)/contacts"
    }

    /// Where Notifier is told to reach a person.
    private func reached(_ number: String) async throws -> [String?] {
        let id: UUID = try await school.id(number)
        let contact: ContactChanged? = try await school.database.read { try PeopleFacts.contacts(.ids([id]), in: $0).first }
        return [contact?.phone, contact?.email]
    }

    private func confirmLastLetter(_ client: TestClient, _ form: [String: String] = [:]) async throws -> HTTPResponse.Status {
        let link: String = try #require(try await school.askedLetters().last { $0.kind == .confirmAddress }?.link)
        return try await Browser(client).post("/identity/confirmation/\(link.split(separator: "/").last ?? "")", form).status
    }

    @Test("ID-11: notifications follow a correction, which is audited and outlasts the old list") func correction() async throws {
        try await story { secretary, _, _ in
            let path: String = try await form(of: "G1")
            try await expect(secretary.get(path).body.contains("value=\"olga@example.org\""))
            try await expectEqual(secretary.post(path, ["phone": "12"]).status, .unprocessableContent)
            try await school.forget()
            for _ in 1...2 { try await expectEqual(secretary.post(path, corrected).status, .seeOther) }
            try await expectEqual(reached("G1"), ["+79165554433", "office@example.org"])
            try await expectEqual(school.take(ListedPhoneChanged.self).map(\.phone), ["+79165554433"])
            try await expectEqual(
                school.database.rows("select by_person_id from audit where action = 'contacts-corrected'", as: UUID.self),
                [try await school.id("S3")])
            try await school.open()
            try await expectEqual(reached("G1"), ["+79165554433", "office@example.org"])
            try await school.open(School.files.map { ($0.name, $0.text.replacing("+79160000001", with: "+79160000011")) })
            try await expectEqual(reached("G1"), ["+79160000011", "office@example.org"])
            try await expectEqual(secretary.post(path, ["phone": ""]).status, .seeOther)
            try await expectEqual(reached("G1"), [nil, "office@example.org"])
        }
    }

    @Test("ID-11: what a parent entered or confirmed is neither shown nor changed") func ownContacts() async throws {
        try await story { secretary, _, _ in
            _ = try await school.register(school.registration(code: school.code(for: "G1", child: "P1", in: "7Б")))
            let token: String = String(try await school.link(.confirmAddress).split(separator: "/").last ?? "")
            _ = try await school.database.transaction { try ConfirmAddress(token: token, now: school.now).run(in: $0, school.outbox) }
            let path: String = try await form(of: "G1")
            for page in [try await secretary.get(path).body, try await secretary.get(path + ".json").body] {
                expect(page.contains("000-00-01") && !page.contains("000-00-09") && !page.contains("olga.v@"))
            }
            // Typing her own number first does not make it the school's.
            try await expectEqual(secretary.post(path, ["phone": "+79160000009"]).status, .seeOther)
            try await expectEqual(secretary.post(path, corrected).status, .seeOther)
            try await school.open()
            try await expectEqual(reached("G1"), ["+79160000009", "olga.v@example.org"])
            try await expect(secretary.get(path).body.contains("555-44-33"))
        }
    }

    @Test("ID-15: the mailbox that the office typed gives no way into the account") func noTakeover() async throws {
        try await story { secretary, client, _ in
            let mother: Browser = try await school.signedIn("G1", at: client)
            try await expectEqual(secretary.post(form(of: "G1"), corrected).status, .seeOther)
            _ = try await mother.post("/identity/profile/confirmation")
            try await expectEqual(confirmLastLetter(client, ["password": "guessed"]), .unprocessableContent)
            let recovery = AskForRecovery(text: "office@example.org", address: "10.0.0.1", now: Date())
            _ = try await recovery.run(school.database, school.letters)
            try await expect(school.askedLetters().allSatisfy { $0.kind != .recoverAccess })
            try await expectEqual(confirmLastLetter(client, ["password": "gz7mtk4q"]), .ok)
            try await expectEqual(school.profile("G1")?.isEmailConfirmed, true)
        }
    }

    /// Loads the secretary's list with one line about Ветрова.
    private func upload(phone: String, email: String) async throws {
        let list: String = """
            pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email
            P1,G1,мать,Ветрова,Ольга,Игоревна,f,\(phone),\(email)

            """
        let scope: ImportScope = try await ImportScope(school: school.place(coded: "demo"), by: school.id("S3"))
        let roster: Roster = try Roster(files: [("guardians.csv", list)])
        try await expectEqual(ImportRoster(roster: roster, scope: scope).run(school.database, school.outbox).badLines, [])
    }

    @Test("ID-11: no list changes what a parent entered or confirmed") func listAndOwnContacts() async throws {
        try await story { secretary, _, _ in
            _ = try await school.register(school.registration(code: school.code(for: "G1", child: "P1", in: "7Б")))
            let token: String = String(try await school.link(.confirmAddress).split(separator: "/").last ?? "")
            _ = try await school.database.transaction { try ConfirmAddress(token: token, now: school.now).run(in: $0, school.outbox) }
            try await upload(phone: "+79165554433", email: "office@example.org")
            try await expectEqual(reached("G1"), ["+79160000009", "olga.v@example.org"])
            try await expect(secretary.get(form(of: "G1")).body.contains("555-44-33"))
            try await school.open()
            try await expectEqual(reached("G1"), ["+79160000009", "olga.v@example.org"])
            try await expectEqual(school.profile("G1")?.isEmailConfirmed, true)
        }
    }

    @Test("ID-15: an address that a list has changed needs the password, unless the parent had never signed in", arguments: [true, false])
    func listedAddress(hadSignedIn: Bool) async throws {
        try await story { _, client, _ in
            if !hadSignedIn { try await upload(phone: "+79165554433", email: "office@example.org") }
            let mother: Browser = try await school.signedIn("G1", at: client)
            try await upload(phone: "+79165554433", email: "office@example.org")
            try await expectEqual(reached("G1"), ["+79165554433", "office@example.org"])
            _ = try await mother.post("/identity/profile/confirmation")
            if hadSignedIn { try await expectEqual(confirmLastLetter(client), .unprocessableContent) }
            try await expectEqual(confirmLastLetter(client, hadSignedIn ? ["password": "gz7mtk4q"] : [:]), .ok)
            try await upload(phone: "+79160000001", email: "olga@example.org")
            try await expectEqual(reached("G1"), ["+79160000001", "office@example.org"])
        }
    }

    @Test("ID-19: a parent without a password confirms a corrected address in her own session") func withoutPassword() async throws {
        try await story { secretary, client, _ in
            let mother: Browser = try await school.signedIn("G1", at: client)
            // A sign-in through Gosuslugi leaves the same: a session and no login.
            try await school.database.execute("delete from login where person_id = \(try await school.id("G1"))")
            try await expectEqual(secretary.post(form(of: "G1"), corrected).status, .seeOther)
            _ = try await mother.post("/identity/profile/confirmation")
            let link: String = try #require(try await school.askedLetters().last { $0.kind == .confirmAddress }?.link)
            let path: String = "/identity/confirmation/\(link.split(separator: "/").last ?? "")"
            for other in [Browser(client), secretary] {
                let seen: Browser.Seen = try await other.post(path)
                expectEqual(seen.status, .unprocessableContent)
                expect(seen.body.contains("/identity/sign-in?to=") && !seen.body.contains("Слишком много"))
            }
            try await expectEqual(school.profile("G1")?.isEmailConfirmed, false)
            let page: String = try await mother.get(path).body
            expect(page.contains("action=\"\(path)\"") && !page.contains("name=\"password\""))
            try await expectEqual(mother.post(path).status, .ok)
            try await expectEqual(school.profile("G1")?.isEmailConfirmed, true)
        }
    }

    @Test("A shared parent is only read; another child's parent and other staff get nothing") func limits() async throws {
        try await story { secretary, client, _ in
            try await expectEqual(secretary.post(form(of: "G3"), corrected).status, .notFound)
            try await expectEqual(school.signedIn("S2", at: client).get(form(of: "G1")).status, .notFound)
            try await school.open([("school.csv", "school,name,time_zone,modules,password_signs\nother,Другая,Europe/Moscow,canteen,no\n")])
            try await school.store(.nurse, of: "G1", at: "other")
            let page: String = try await secretary.get(form(of: "G1")).body
            expect(page.contains("000-00-01") && !page.contains("name=\"phone\""))
            try await expectEqual(secretary.post(form(of: "G1"), corrected).status, .conflict)
            try await expectEqual(reached("G1"), ["+79160000001", "olga@example.org"])
        }
    }

    @Test("SC-06: the secretary and a deputy head add a subject teacher, no other role, and never themselves")
    func teachers() async throws {
        try await story { secretary, client, place in
            let path: String = place + "/staff/new"
            let teacher: [String: String] = ["surname": "Кедрова Юлия Олеговна", "role": "subjectTeacher", "subject": "Химия"]
            try await expect(secretary.get("/identity/people").body.contains(path))
            try await expect(!secretary.get(path).body.contains("value=\"curator\""))
            for role in ["classTeacher", "curator", "cashier"] {
                try await expectEqual(
                    secretary.post(path, teacher.merging(["role": role, "class": "7Б"]) { $1 }).status, .unprocessableContent)
            }
            let own: String = try await school.id("S3").text
            for (name, namesake) in [("Зуева Вера Львовна", own), ("Зуева Вера Львовна", "other"), ("Зуева Вера Ивановна", own)] {
                let tried: Browser.Seen = try await secretary.post(path, teacher.merging(["surname": name, "namesake": namesake]) { $1 })
                expect(tried.status == .unprocessableContent && tried.body.contains("role=\"alert\""))
            }
            let next: String = try await secretary.visit(secretary.post(path, teacher).location ?? "").body
            expect(next.contains("Кедрова Юлия Олеговна теперь") && next.contains("Савина Инна Петровна"))
            try await expectEqual(
                school.database.rows(
                    "select r.role from role_held r join person p on p.id = r.person_id where p.surname = 'Кедрова'", as: String.self),
                ["subjectTeacher"])

            try await school.store(.deputyHead, of: "G3", at: "demo")
            let deputy: Browser = try await school.signedIn("G3", at: client)
            let hired: Browser.Seen = try await deputy.post(path, teacher.merging(["surname": "Лосев Фёдор Ильич"]) { $1 })
            try await expect(deputy.visit(hired.location ?? "").body.contains("Дать учителю группы и часы"))
            try await expectEqual(school.signedIn("S2", at: client).get(path).status, .notFound)
        }
    }

    @Test("The secretary counts boys and girls, prints a class's list, and is told who gives a password") func reading() async throws {
        try await story { secretary, client, place in
            let list: String = "/identity/classes/\(try await school.classID("7Б").text)/list"
            let classes: String = try await secretary.get(place + "/classes").body.replacing("\u{a0}", with: " ")
            for text in ["2 мальчика, 1 девочка", "1 мальчик, 1 девочка", "1 мальчик, 0 девочек", list] {
                #expect(classes.contains(text), "\(text)")
            }
            let page: String = try await secretary.get(list).body
            expect(page.contains("марта 2013") && !page.contains("/papers"))
            expect(page.contains("могут быть из списков другой школы"))
            try await expectEqual(secretary.get(list + ".xlsx").status, .ok)
            try await expect(!school.signedIn("S1", at: client).get(place + "/classes").body.contains(list))

            try await school.give("G1", login: "olga")
            let mother: String = try await secretary.get("/identity/people/\(school.id("G1").text)").body
            #expect(mother.contains("пароль выдаёт куратор школы: Савина Инна Петровна"))
            for path in ["\(try await school.id("G2").text)", "\(try await school.id("P1").text)/parents"] {
                try await expect(secretary.get("/identity/people/" + path).body.contains("Приглашения выдаёт куратор школы: Савина"))
            }
            let newcomer: [String: String] = [
                "class": try await school.classID("7Б").text, "surname": "Лосев Фёдор Ильич", "birth": "03.02.2013",
            ]
            let entered = try await secretary.post(place + "/pupils/new", newcomer)
            let next: String = try await secretary.visit(entered.location ?? "").body
            expect(next.contains("Приглашения выдаёт куратор школы: Савина") && !next.contains("/invitations?family"))
        }
    }

    @Test("D-05: until Journal's groups have come, only the role of a class teacher opens and finds a pupil") func noGroups() async throws {
        try await story { _, client, _ in
            let teacher: Browser = try await school.signedIn("S2", at: client)
            let found: String = try await teacher.get("/identity/search?q=%D0%B2%D0%B5%D1%82%D1%80%D0%BE%D0%B2").body
            for (pupil, isOwn) in [("P1", true), ("P2", false)] {
                let page: String = "/identity/people/\(try await school.id(pupil).text)"
                try await expectEqual(teacher.get(page).status, isOwn ? .ok : .notFound, "\(pupil)")
                expectEqual(found.contains(page), isOwn, "\(pupil)")
            }
        }
    }

    @Test("A move offers the parallel classes first, other grades apart, and not the pupil's own class") func moveChoice() async throws {
        try await story { secretary, _, place in
            _ = try await secretary.post(place + "/classes", ["class": "7Я"])
            let page: String = try await secretary.get("\(place)/orders/new?kind=otherClass&pupil=\(school.id("P1").text)").body
            let groups: [String] = page.components(separatedBy: "<optgroup")
            try #require(groups.count == 3)
            try await expect(groups[1].contains(school.classID("7Я").text) && groups[1].contains("Та же параллель"))
            try await expect(groups[2].contains(school.classID("3А").text))
            try await expect(!page.contains("<option value=\"\(school.classID("7Б").text)"))
        }
    }

    @Test("SC-06: whoever may add a teacher corrects his subjects, but gives and takes no role by it") func subjects() async throws {
        try await story { secretary, client, place in
            try await expect(secretary.get(place + "/staff/new").body.contains("<option value=\"Математика\">"))
            let hired: [String: String] = ["surname": "Кедрова Юлия Олеговна", "role": "subjectTeacher", "subject": "матем, Химия"]
            _ = try await secretary.post(place + "/staff/new", hired)
            let id: UUID = try #require(
                try await school.database.rows("select id from person where surname = 'Кедрова'", as: UUID.self).first)
            let path: String = place + "/staff/subjects"
            try await expect(secretary.get("/identity/people/\(id.text)/data").body.contains("\(path)?teacher=\(id.text)"))
            try await expect(secretary.get("\(path)?teacher=\(id.text)").body.contains("name=\"subject\""))
            try await school.store(.deputyHead, of: "G3", at: "demo")
            let deputy: Browser = try await school.signedIn("G3", at: client)
            let held: SQL = "select coalesce(subject, '') from role_held where person_id = \(id) and not ended order by 1"
            for (reader, typed, expected) in [(secretary, "Математика, Химия", ["Математика", "Химия"]), (deputy, "", [""])] {
                try await expectEqual(reader.post(path, ["teacher": id.text, "subject": typed]).status, .seeOther)
                try await expectEqual(school.database.rows(held, as: String.self), expected)
            }
            for other in ["S3", "G1"] {
                try await expectEqual(secretary.post(path, ["teacher": school.id(other).text, "subject": "Химия"]).status, .notFound)
            }
        }
    }

    @Test("A leaver's own page leads to the form of return, and an order preselects his class too") func wayBack() async throws {
        try await story { secretary, _, place in
            let anna: String = try await school.id("P1").text
            let back: String = "\(place)/leavers/\(anna)/return"
            _ = try await secretary.post("/identity/people/\(anna)/leaving", ["left": (today - 10).iso])
            let entry: String = try await secretary.get("\(place)/alphabetical-book/\(anna)").body
            expect(entry.contains(back) && !entry.contains("Зачислить снова"))
            for path in [back, "\(place)/orders/new?kind=enrolment&pupil=\(anna)"] {
                try await expect(secretary.get(path).body.contains("value=\"\(school.classID("7Б").text)\" selected"), "\(path)")
            }
        }
    }

    @Test("A leaver returns on the named day into the named class") func leaver() async throws {
        try await story { secretary, _, place in
            let anna: UUID = try await school.id("P1")
            let third: UUID = try await school.classID("3А")
            let path: String = "\(place)/leavers/\(anna.text)/return"
            _ = try await secretary.post("/identity/people/\(anna.text)/leaving", ["left": (today - 10).iso])
            let page: String = try await secretary.get(path).body
            expect(page.contains("name=\"since\"") && page.contains("closed-periods/part"))
            expect(page.contains("data-this-month=\"\(today.iso.prefix(7))-01\"") && page.contains("в первом открытом месяце"))
            for (day, home, field) in [(today - 11, third, "since"), (today + 1, third, "since"), (today - 4, UUID.v7(), "class")] {
                try await expect(secretary.post(path, ["since": day.iso, "class": home.text]).body.contains("id=\"\(field)-wrong\""))
            }
            try await expectEqual(secretary.post(path, ["since": (today - 4).iso, "class": third.text]).status, .seeOther)
            let stays = try await school.database.read { try Directory.stays(ofPupils: [anna], in: $0) }
            expectEqual(stays.map(\.until), [today - 11, nil])
            expect(stays.last?.from == today - 4 && stays.last?.classID == third)
            try await expectEqual(
                school.database.rows("select effective_on from order_line where person_id = \(anna) and kind = 'enrolment'", as: Day.self),
                [today - 4])
        }
    }

    @Test("The page of lists offers staff to the curator, and not to the secretary, whose list gives no roles") func lists() async throws {
        try await story { secretary, client, place in
            let hers: String = try await secretary.get(place + "/lists").body
            let curators: String = try await school.signedIn("S1", at: client).get(place + "/lists").body
            for offer in ["/list-examples/staff", "сотрудников или классов", "родителей и сотрудников"] {
                #expect(curators.contains(offer) && !hers.contains(offer), "\(offer)")
            }
            #expect(hers.contains("/list-examples/pupils") && hers.contains("/list-examples/guardians"))
            #expect(hers.contains("Новых сотрудников загружает куратор") && !curators.contains("Новых сотрудников загружает куратор"))
        }
    }
}
