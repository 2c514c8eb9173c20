import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

/// Somebody of the school with a browser.
private struct Visitor: Sendable {
    let client: TestClient
    let token: String

    func get(_ path: String, accept: String = "text/html") async throws -> (status: HTTPResponse.Status, body: String) {
        let answer = try await client.execute(
            uri: path, method: .get, headers: [.accept: accept, .cookie: "\(SessionToken.cookie)=\(token)"], body: nil)
        let body = String(buffer: answer.body)
        for wrong in ["[[", "{{"] { #expect(!body.contains(wrong), "\(path)") }
        return (answer.status, body)
    }

    func post(_ path: String, _ form: [(String, String)]) async throws -> (status: HTTPResponse.Status, body: String, location: String?) {
        let fields = form.map { "\($0.0)=\($0.1.addingPercentEncoding(withAllowedCharacters: .alphanumerics) ?? "")" }
        let answer = try await client.execute(
            uri: path, method: .post,
            headers: [
                .accept: "text/html", .contentType: "application/x-www-form-urlencoded", .origin: "https://localhost",
                .cookie: "\(SessionToken.cookie)=\(token)",
            ], body: ByteBuffer(string: fields.joined(separator: "&")))
        return (answer.status, String(buffer: answer.body), answer.headers[.location])
    }
}

/// A class of six, its deputy head, teachers and a mother.
private struct Gymnasium: Sendable {
    let school = TwoClasses()
    let deputy = UUID.v7()
    let classTeacher = UUID.v7()
    let mother = UUID.v7()
    let names = ["Агапов", "Белова", "Ветров", "Громова", "Дятлов", "Ежова"]
    let pupils = (0..<6).map { _ in UUID.v7() }
    let key = ES256PrivateKey()
    let keyID = UUID.v7()

    func open() async throws {
        let classes = [school.schoolClass(school.one, "А"), school.schoolClass(school.other, "Б")]
        try await school.hear(classes, pupils.map { school.pupil($0, in: school.one) })
        try await school.database.transaction { [self] tx in
            try Directory.apply(
                [
                    Told(
                        SchoolChanged(
                            schoolID: school.school, version: 1, name: "Гимназия", timeZone: "Europe/Moscow", modules: [], contacts: []))
                ],
                in: tx)
            try Directory.apply(
                [school.teacher(school.english, "S1"), school.teacher(school.sport, "S2")].map { Told($0) }
                    + pupils.enumerated().map { index, id in
                        Told(
                            PersonChanged(
                                personID: id, version: 1, name: PersonName(surname: names[index], given: "Саша"),
                                gender: index.isMultiple(of: 2) ? .male : .female, accent: .sea, schoolID: school.school,
                                classID: school.one,
                                isPupil: true))
                    }, in: tx)
            func rights(_ person: UUID, _ role: Role, _ schoolClass: UUID? = nil) -> Told<RightsChanged> {
                Told(
                    RightsChanged(
                        personID: person, version: 1, roles: [RoleHeld(schoolID: school.school, role: role, classID: schoolClass)],
                        children: []))
            }
            try Directory.apply(
                [
                    rights(deputy, .deputyHead), rights(classTeacher, .classTeacher, school.one), rights(school.english, .subjectTeacher),
                    rights(school.sport, .subjectTeacher),
                    Told(
                        RightsChanged(
                            personID: mother, version: 1, roles: [],
                            children: [Guardianship(childID: pupils[0], topics: Topic.allCases, isPrimary: true)])),
                ], in: tx)
            try Directory.apply(
                [
                    Told(
                        SigningKeyChanged(
                            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
                            validFrom: Date(timeIntervalSinceNow: -9), validUntil: Date(timeIntervalSinceNow: 999)))
                ], in: tx)
        }
    }

    func visitor(_ person: UUID, _ client: TestClient, isPupil: Bool = false) async throws -> Visitor {
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        let token = SessionToken(
            person: person, session: .v7(), rights: isPupil ? 0 : 1, name: "Кто-то", kids: [], language: "ru", isPupil: isPupil,
            sections: [])
        return Visitor(client: client, token: try await keys.sign(token, kid: JWKIdentifier(string: keyID.text)))
    }

    func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await open()
        let parts = try await JournalService.parts(database: school.database)
        try await Application(router: try JournalService.router(parts)).test(.router) { try await tell($0) }
    }

    var page: String { "/journal/classes/\(school.one.text)/groups" }
    var division: String { "/journal/classes/\(school.one.text)/divisions" }

    /// Subgroups by title, with who is in them.
    func groups() async throws -> [String: (id: UUID, members: Set<UUID>)] {
        try await school.database.read { [school] tx in
            let groups = try Directory.groups(ofSchool: school.school, in: tx).filter { $0.kind != .wholeClass }
            return try Dictionary(
                groups.map { ($0.title, ($0.id, Set(try Directory.members(of: $0.id, on: school.today, in: tx).map(\.id)))) },
                uniquingKeysWith: { $1 })
        }
    }
}

// One at a time: the library that reads catalogues keeps state of its own and bears one reader only.
@Suite("Pages of groups", .serialized, .database(JournalService.migrations)) struct GroupPagesTests {
    private let school = Gymnasium()

    @Test("LS-3: the deputy head divides a class, places who is in none, and names the teacher, who sees his pupils and no others")
    func divide() async throws {
        try await school.story { [school] client in
            let deputy = try await school.visitor(school.deputy, client)
            let today = school.school.today.iso
            let form = [("subject", "Английский язык"), ("count", "2"), ("deal", "bySurname"), ("with", ""), ("from", today)]
            try await expectEqual(deputy.post(school.division, form).status, .seeOther)
            // Sent again it divides nothing twice, and says so beside its field.
            let again = try await deputy.post(school.division, form)
            expect(again.status == .unprocessableContent && again.body.contains("уже разделён"))
            let groups = try await school.groups()
            let first = try #require(groups["1 группа"])
            let second = try #require(groups["2 группа"])
            expect(first.members == Set(school.pupils.prefix(3)) && second.members == Set(school.pupils.suffix(3)))

            // Somebody new is in no group until he is placed; what another has changed meanwhile stays.
            let new = UUID.v7()
            try await school.school.hear([], [school.school.pupil(new, in: school.school.one)])
            try await expect(deputy.get(school.page).body.contains("Без группы: И"))
            try await expect(deputy.get("/journal/groups").body.contains("1 без группы"))
            // To look at them: ZVONOK_TEST_PAGES names a folder for the pages.
            if let folder = ProcessInfo.processInfo.environment["ZVONOK_TEST_PAGES"] {
                for (name, path) in [("groups", "/journal/groups"), ("class", school.page), ("group", "/journal/groups/\(first.id.text)")] {
                    try await deputy.get(path).body.write(toFile: "\(folder)/\(name).html", atomically: true, encoding: .utf8)
                }
            }
            let moved = school.pupils[0]
            let placing = [
                ("subject", "Английский язык"), ("from", today), ("place-\(new.text)", second.id.text), ("was-place-\(new.text)", "none"),
                ("place-\(moved.text)", second.id.text), ("was-place-\(moved.text)", second.id.text),
                ("teacher-\(first.id.text)", school.school.english.text), ("was-teacher-\(first.id.text)", ""),
            ]
            for _ in 1...2 { try await expectEqual(deputy.post(school.page, placing).status, .seeOther) }
            let placed = try await school.groups()
            expect(placed["1 группа"]?.members == first.members && placed["2 группа"]?.members == second.members.union([new]))
            try await expect(!deputy.get(school.page).body.contains("Без группы: И"))

            let teacher = try await school.visitor(school.school.english, client)
            let own = try await teacher.get("/journal/groups")
            expect(own.body.contains("1 группа") && !own.body.contains("2 группа") && !own.body.contains("Разделить"))
            let members = try await teacher.get("/journal/groups/\(first.id.text)")
            expect(members.status == .ok && members.body.contains("Агапов") && !members.body.contains("Ежова"))
            try await expectEqual(teacher.get("/journal/groups/\(second.id.text)").status, .notFound)
            try await expectEqual(teacher.get(school.page).status, .notFound)
            try await expectEqual(teacher.get("/journal/children/\(moved.text)/remarks").status, .ok)
            try await expectEqual(teacher.get("/journal/children/\(new.text)/remarks").status, .notFound)
            let json = try await teacher.get("/journal/groups/\(first.id.text).json", accept: "application/json")
            expect(json.status == .ok && json.body.contains("Агапов"))
        }
    }

    @Test("A family sees nothing that it could not before; a class teacher reads his class's groups and changes none")
    func readers() async throws {
        try await school.story { [school] client in
            let deputy = try await school.visitor(school.deputy, client)
            let form = [("subject", "Труд"), ("count", "2"), ("deal", "byGender"), ("with", ""), ("from", school.school.today.iso)]
            try await expectEqual(deputy.post(school.division, form).status, .seeOther)
            let group = try #require(try await school.groups()["Девочки"])
            expectEqual(group.members, Set([1, 3, 5].map { school.pupils[$0] }))
            let paths = ["/journal/groups", school.page, "/journal/groups/\(group.id.text)"]
            for family in [
                try await school.visitor(school.mother, client), try await school.visitor(school.pupils[1], client, isPupil: true),
            ] {
                for path in paths { try await expectEqual(family.get(path).status, .notFound, "\(path)") }
            }
            let classTeacher = try await school.visitor(school.classTeacher, client)
            for path in paths {
                let seen = try await classTeacher.get(path)
                expect(seen.status == .ok && !seen.body.contains("method=\"post\""), "\(path)")
            }
            try await expectEqual(classTeacher.post(school.division, form).status, .notFound)
            try await expectEqual(classTeacher.post("/journal/groups/\(group.id.text)", [("title", "Моя")]).status, .notFound)
        }
    }

    @Test("LS-5, DO-4: merged classes have the pupils of both; a club has those who joined, once however often the form is sent")
    func clubs() async throws {
        try await school.story { [school] client in
            let deputy = try await school.visitor(school.deputy, client)
            let address = "/journal/schools/\(school.school.school.text)/groups"
            let one = school.school.one.text
            let other = school.school.other.text
            let merged = [("kind", "merged"), ("title", "7А + 7Б"), ("subject", "Физкультура"), ("class", one)]
            let alone = try await deputy.post(address, merged)
            expect(alone.status == .unprocessableContent && alone.body.contains("хотя бы два класса") && alone.body.contains("7А + 7Б"))
            try await expectEqual(deputy.post(address, merged + [("class", other)]).status, .seeOther)
            let club = [("id", UUID.v7().text), ("kind", "club"), ("title", "Шахматы"), ("subject", "Шахматы")]
            let page = try #require(try await deputy.post(address, club).location)
            try await expectEqual(deputy.post(address, club).location, page)
            let chosen = try await deputy.get("\(page)?class=\(one)")
            expect(chosen.status == .ok && chosen.body.contains("Белова"))
            let late = try await deputy.post("\(page)/pupils", [("from", "завтра"), ("home", one), ("pupil", school.pupils[0].text)])
            expect(late.status == .unprocessableContent && late.body.contains("value=\"\(school.pupils[0].text)\" checked"))
            #expect(late.body.contains("id=\"from-pupils-wrong\"") && !late.body.contains("id=\"from-wrong\""), "at its own field")
            let nobody = try await deputy.post("\(page)/pupils", [("from", school.school.today.iso), ("home", one)])
            expect(nobody.status == .unprocessableContent && nobody.body.contains("Отметьте, кого добавить в группу"))
            let joining = [("from", school.school.today.iso), ("home", one)] + school.pupils.prefix(2).map { ("pupil", $0.text) }
            for _ in 1...2 { try await expectEqual(deputy.post("\(page)/pupils", joining).status, .seeOther) }
            var groups = try await school.groups()
            expect(groups.count == 2 && groups["7А + 7Б"]?.members == Set(school.pupils))
            expectEqual(groups["Шахматы"]?.members, Set(school.pupils.prefix(2)))
            try await expectEqual(deputy.post("\(page)/pupils/\(school.pupils[0].text)/end", []).status, .seeOther)
            groups = try await school.groups()
            expectEqual(groups["Шахматы"]?.members, [school.pupils[1]])
            try await expectEqual(deputy.post("\(page)/end", []).location, "/journal/groups")
            try await expect(school.groups()["Шахматы"] == nil)
            try await expectEqual(deputy.post(address, [("kind", "club"), ("title", " "), ("subject", "x")]).status, .unprocessableContent)
        }
    }

    @Test(
        "LS-2, LS-3: however pupils are placed and moved, each is in one group of a subject at most on every day, and in none of a class he left",
        arguments: Seeds.of(0..<6 as Range<UInt64>))
    func onePlace(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: 300 + seed)
        let home = school.school
        try await school.open()
        let subject = "Английский язык"
        for schoolClass in [home.one, home.other] {
            let division = DivideClass(
                school: home.school, classes: [schoolClass], subject: subject, titles: ["1", "2", "3"],
                deal: dice.chance(50) ? .bySurname : .nobody,
                from: home.today - 10)
            try await home.database.transaction { tx in try division.run(in: tx) }
        }
        var classes = Dictionary(uniqueKeysWithValues: school.pupils.map { ($0, home.one) })
        let all = try await home.database.read { tx in try Directory.groups(ofSchool: home.school, in: tx).filter { $0.kind == .subgroup } }
        for version in 2...25 as ClosedRange<Int64> {
            guard let pupil = school.pupils.randomElement(using: &dice), let schoolClass = classes[pupil] else { return }
            if dice.chance(25) {
                let other = schoolClass == home.one ? home.other : home.one
                classes[pupil] = other
                try await home.hear([], [home.pupil(pupil, in: other, version: version)])
            } else {
                // Any group of the school may be asked for; only one of his own class is given.
                let wish = dice.chance(80) ? all.randomElement(using: &dice)?.id : nil
                let placing = PlacePupils(
                    schoolClass: schoolClass, subject: subject, places: [pupil: wish], teachers: [:], from: home.today - dice.below(9))
                try await home.database.transaction { tx in try placing.run(in: tx) }
            }
        }
        let lived = classes
        try await home.database.read { tx in
            let learners = try GroupPeople.learners(of: all.map(\.id), in: tx)
            for pupil in school.pupils {
                for day in (home.today - 12)...home.today {
                    let places = learners.filter { $0.personID == pupil && $0.isThere(on: day) }
                    #expect(places.count <= 1, "seed \(seed): \(day)")
                }
                let now = try Directory.groups(of: pupil, on: home.today, in: tx)
                #expect(now.allSatisfy { group in lived[pupil].map(group.classIDs.contains) ?? false }, "seed \(seed)")
            }
        }
    }
}
