import Directory
import Events
import Foundation
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("A number means somebody within one school", .database(School.migrations)) struct ListNumberTests {
    let school = School(database: TestDatabase.current.database)

    private static let pupils = "school,class,pupil_number,surname,given_name,patronymic,gender,birth_date\n"
    private static let parents = "pupil_number,guardian_number,surname,given_name,patronymic,gender\n"
    private static let staff = "school,staff_number,surname,given_name,patronymic,gender,role\n"
    /// Other people under the first school's numbers.
    private static let alike = [
        pupils + "other,7А,P1,Новикова,Мария,Олеговна,f,2013-09-09\nother,7А,P3,Носов,Ян,,m,2013-10-10\n",
        parents + "P1,G1,Новикова,Зоя,,f\nP3,G3,Носова,Ада,,f\n", staff + "other,S3,Новосёлов,Пётр,Ильич,m,subjectTeacher\n",
    ]

    init() async throws { try await TwoSchools(school: school).open() }

    private func id(of code: String) async throws -> UUID {
        try #require(try await school.database.rows("select id from school where code = \(code)", as: UUID.self).first)
    }

    private func owner(_ number: String, at code: String?) async throws -> UUID? {
        try await school.database.read { try NumberedPerson(number: number, school: code).find(in: $0) }
    }

    /// - Parameter page: the school whose curator brings the lists; nil for the operator's command.
    @discardableResult
    private func bring(_ texts: [String], page: String? = nil, complete: Bool = false) async throws -> ImportRoster.Report {
        var list = ImportRoster(roster: try Roster(files: texts.enumerated().map { ("\($0).csv", $1) }), isComplete: complete)
        if let page { list.scope = ImportScope(school: try await id(of: page), by: try await school.id(page == "demo" ? "S1" : "X1")) }
        return try await list.run(school.database, school.outbox)
    }

    private func rows() async throws -> Set<String> {
        Set(
            try await school.database.rows(
                """
                select t::text from person t union all select t::text from pupil t union all select t::text from guardianship t
                union all select t::text from role_held t union all select t::text from contact t union all select t::text from list_number t
                """, as: String.self))
    }

    private func dismiss(_ number: String) async throws {
        let command = DismissPupil(personID: try await school.id(number), by: try await school.id("S1"), now: Date())
        try await school.database.transaction { try command.run(in: $0, school.outbox) }
    }

    private func transfer(_ pupil: UUID, askedBy parent: UUID) async throws {
        let two = TwoSchools(school: school)
        let ask = AskTransfer(childID: pupil, classID: try await two.classOfOther(7), by: parent, now: school.now)
        try await two.confirm(try await school.database.transaction { try ask.run(in: $0, school.outbox) }, by: "X1")
    }

    private func children(of parent: UUID?) async throws -> [String] {
        try await school.database.rows(
            "select c.given_name from guardianship g join person c on c.id = g.child_id where g.guardian_id = \(parent) and not g.ended order by 1",
            as: String.self)
    }

    @Test("BY-10: a second school numbers alike, and the first one's people and leavers stay as they are", arguments: ["other", nil])
    func secondSchool(page: String?) async throws {
        try await dismiss("P3")
        try await school.database.execute("update role_held set ended = true where role = 'cashier'")
        let before = try await rows()
        let report = try await bring(Self.alike, page: page)
        expectEqual(report.badLines, [])
        expectEqual([report.pupils, report.guardians, report.staff], [.init(added: 2), .init(added: 2), .init(added: 1)])
        let after = try await rows()
        #expect(after.isSuperset(of: before))
        try await expectEqual(children(of: owner("G3", at: "other")), ["Ян"])
        try await bring(Array(Self.alike.prefix(2)), page: page, complete: true)
        try await expectEqual(rows(), after)
    }

    @Test("A unique number finds its person, and an ambiguous one asks for the school") func commands() async throws {
        try await bring(Self.alike)
        try await expectEqual(owner("P2", at: nil), school.id("P2"))
        await #expect(throws: NumberedPerson.Ambiguous(number: "S3", schools: ["demo", "other"])) {
            try await school.give("S3", login: "vera")
        }
        let unsaid = try await bring([Self.parents + "P1,G8,Лосева,Нина,,f\nP2,G9,Котова,Зоя,,f\n"])
        expect(unsaid.guardians.added == 1 && unsaid.badLines.map { $0.reason.contains("several schools") } == [true])
        try await bring(["school," + Self.parents + "other,P1,G8,Лосева,Нина,,f\ndemo,P1,G8,Белова,Ада,,f\n"])
        try await expectEqual(children(of: owner("G8", at: "other")), ["Мария"])
        try await expectEqual(children(of: owner("G8", at: "demo")), ["Анна"])
        let refused = try await bring([Self.pupils + "other,7А,P2,Котов,Лев,,m,never\n", Self.parents + "P2,G7,Котова,Ия,,f\n"])
        expect(refused.badLines.count == 2 && refused.guardians == .init())
    }

    @Test("A complete file of two schools misses a number at the school that lacks it") func complete() async throws {
        try await bring(Self.alike)
        let report = try await bring([School.files[2].text + "other,7А,P1,Новикова,Мария,Олеговна,f,2013-09-09\n"], complete: true)
        expect(report.badLines == [] && report.pupils == .init(unchanged: 4, ended: 1))
        try await expect(owner("P3", at: "other") == nil)
    }

    @Test("The operator moves a pupil whose number, name and birthday agree, and is told so") func move() async throws {
        let anna = try await school.id("P1")
        let olga = try await school.id("G1")
        let report = try await bring([
            Self.pupils + "other,7А,P1,Ветрова,Анна,Михайловна,f,2013-03-07\nother,7А,P3,Ёлкин,Семён,,m,2013-06-16\n",
            Self.parents + "P1,G1,Ветрова,Ольга,Игоревна,f\n", Self.staff + "other,S2,Орлов,Глеб,Ильич,m,subjectTeacher\n",
        ])
        expect(report.pupils == .init(added: 1, changed: 1) && report.staff == .init(changed: 1))
        expectEqual(report.moves, ["Ветрова Анна Михайловна (P1) moves from demo to other: number, name and birthday agree"])
        try await expectEqual([owner("P1", at: "other"), owner("G1", at: "other")], [anna, olga])
        try await expectEqual(bring([School.files[2].text], page: "demo").badLines.map(\.line), [2])
    }

    @Test("A family that moves takes nobody's numbers, and gets the new school's from its lists", arguments: [true, false])
    func transferred(numbersAreTaken: Bool) async throws {
        let anna = try await school.id("P1")
        let olga = try await school.id("G1")
        let other = try await id(of: "other")
        if numbersAreTaken { try await bring(Self.alike, page: "other") }
        try await transfer(anna, askedBy: olga)
        try await expectEqual(bring(Self.alike, page: "other").badLines, [])
        try await expectEqual(children(of: olga), ["Анна", "Пётр"])
        let report = try await bring(
            [Self.pupils + "other,7А,50,Ветрова,Анна,Михайловна,f,2013-03-07\n", Self.parents + "50,51,Ветрова,Ольга,Игоревна,f\n"],
            page: "other")
        expectEqual(report.badLines, [])
        try await expectEqual([owner("50", at: "other"), owner("51", at: "other"), owner("G1", at: "demo")], [anna, olga, olga])
        let heard = try await school.database.read { try Directory.people(rosterNumbers: ["50", "51", "G1"], school: other, in: $0) }
        try await expectEqual([heard["50"], heard["51"], heard["G1"]], [anna, olga, owner("G1", at: "other")])
        // The former school's old file neither brings her back nor makes her anew.
        let old = try await bring([School.files[2].text])
        expect(old.pupils == .init(unchanged: 2) && old.badLines.count == 1)
        try await bring([Self.parents + "50,51,Чужая,Зоя,,f\n"], page: "other")
        try await expectEqual(school.database.rows("select surname from person where id = \(olga)", as: String.self), ["Ветрова"])
    }

    @Test("A school gives its own leaver's number to a new child, whom the leaver's mother does not get") func reused() async throws {
        let mother = try await school.id("G3")
        try await dismiss("P3")
        let report = try await bring(
            [Self.pupils + "demo,7Б,P3,Носов,Ян,,m,2013-10-10\n", Self.parents + "P3,G3,Носова,Ада,,f\n"], page: "demo")
        expect(report.pupils == .init(added: 1) && report.guardians == .init(added: 1))
        try await expectEqual(children(of: mother), ["Семён"])
    }

    @Test(
        "A leaver's mother under another surname is known again only by her phone or her child",
        arguments: [("P2", "", false), ("P2", "+79160000099", false), ("P2", "+79160000003", true), ("P3", "", true)])
    func nearNamesake(child: String, phone: String, isSame: Bool) async throws {
        let mother = try await school.id("G3")
        try await dismiss("P3")
        try await expectEqual(bring(["phone," + Self.parents + "\(phone),\(child),G3,Носова,Ирина,,f\n"], page: "demo").badLines, [])
        try await expectEqual(owner("G3", at: "demo") == mother, isSame)
        try await expectEqual(children(of: mother).contains("Пётр"), isSame && child == "P2")
    }

    @Test("A leaver's namesake of another birthday, and staff of another surname, are new people") func namesakes() async throws {
        try await bring([Self.staff + "demo,S9,Лугова,Елена,Сергеевна,f,nurse\n"])
        try await school.database.execute("update role_held set ended = true where role = 'nurse'")
        try await dismiss("P3")
        let report = try await bring(
            [Self.pupils + "demo,3А,P3,Ёлкин,Семён,,m,2017-02-02\n", Self.staff + "demo,S9,Зуева,Елена,Сергеевна,f,deputyHead\n"],
            page: "demo")
        expect(report.pupils == .init(added: 1) && report.staff == .init(added: 1))
    }

    @Test("BY-10: a list that deals the numbers anew renames nobody and gives nobody another's child", arguments: Seeds.of(0..<16))
    func dealtAnew(seed: Int) async throws {
        var dice = SeededGenerator(seed: seed)
        let pupils = ["P1", "P2", "P3", "P4"].shuffled(using: &dice)
        let parents = ["G1", "G2", "G3", "G4"].shuffled(using: &dice)
        let staff = ["S2", "S3", "S4", "S5"].shuffled(using: &dice)
        let before = try await rows()
        let lists = [
            Self.pupils + "demo,7Б,\(pupils[0]),Носова,Анна,Михайловна,f,2013-10-10\ndemo,7Б,\(pupils[1]),Котов,Лев,,m,2013-06-15\n",
            Self.parents + "\(pupils[0]),\(parents[0]),Носова,Ольга,Игоревна,f\n\(pupils[1]),\(parents[1]),Котова,Ирина,,f\n",
            Self.staff + "demo,\(staff[0]),Лугова,Вера,Львовна,f,deputyHead\ndemo,\(staff[1]),Лосев,Ян,,m,subjectTeacher\n",
        ]
        let report = try await bring(lists, page: seed.isMultiple(of: 2) ? "demo" : nil, complete: true)
        #expect(report.badLines.contains { $0.reason.contains("belongs to") })
        try await expect(rows().isSuperset(of: before))
        let strangers = try await school.database.rows(
            """
            select p.surname from guardianship g join person p on p.id = g.guardian_id join person c on c.id = g.child_id
            where left(p.surname, 5) <> left(c.surname, 5)
            """, as: String.self)
        expectEqual(strangers, [])
    }

    @Test("A present mother's number brings her no new child under another surname, unless her own child stands beside it")
    func presentMother() async throws {
        let mother = try await school.id("G3")
        let line = "P2,G3,Носова,Ирина,,f\n"
        let refused = try await bring([Self.parents + line], page: "demo")
        expectEqual(refused.badLines.map(\.why.values), [["G3", "Ёлкина Ирина"]])
        try await expectEqual(children(of: mother), ["Семён"])
        try await expectEqual(bring([Self.parents + line + "P3,G3,Носова,Ирина,,f\n"], page: "demo").badLines, [])
        try await expectEqual(children(of: mother), ["Пётр", "Семён"])
    }

    @Test("A slip, an adoption and a marriage are corrections") func corrections() async throws {
        let pupils = "demo,7Б,P1,Носова,Анна,Ильинична,f,2013-03-07\ndemo,7Б,P3,Ёлкин,Семён,,m,2013-06-16\n"
        let report = try await bring([Self.pupils + pupils, Self.staff + "demo,S3,Лугова,Вера,Львовна,f,cashier\n"], page: "demo")
        expect(report.badLines == [] && report.pupils == .init(changed: 2) && report.staff == .init(changed: 1))
    }

    @Test("A twin whose sister is in the list, and staff with other contacts, another subject or a login are no corrections") func twins()
        async throws
    {
        try await bring(["email," + Self.staff + "lugova@example.org,demo,S9,Лугова,Елена,Сергеевна,f,nurse\n"])
        try await school.give("S3", login: "vera")
        let before = try await rows()
        let twins = "demo,7Б,P1,Ветрова,Алла,Михайловна,f,2013-03-07\ndemo,7Б,P9,Ветрова,Анна,Михайловна,f,2013-03-07\n"
        let nurse = "email," + Self.staff + "zueva@example.org,demo,S9,Зуева,Елена,Сергеевна,f,nurse\n"
        let others = "subject," + Self.staff + "История,demo,S2,Котов,Глеб,Ильич,m,subjectTeacher\n,demo,S3,Котова,Вера,Львовна,f,cashier\n"
        try await expectEqual(bring([Self.pupils + twins, nurse, others], page: "demo").badLines.count, 5)
        try await expectEqual(rows(), before)
    }

    @Test("A line of staff without a phone leaves a mother hers") func phone() async throws {
        try await school.store(.nurse, of: "G3", at: "demo")
        try await school.give("G3", login: "irina")
        try await expectEqual(
            bring(["email," + Self.staff + "work@example.org,demo,G3,Ёлкина,Ирина,,f,nurse\n"], page: "demo").badLines, [])
        let contact = try await school.database.rows(
            "select concat(phone, ' ', email) from contact where person_id = \(try await school.id("G3"))", as: String.self)
        expectEqual(contact, ["+79160000003 work@example.org"])
    }

    @Test("A forgotten parent's number is barred at her own school only") func forgotten() async throws {
        let erase = ErasePerson(personID: try await school.id("G3"), now: school.now)
        try await school.database.transaction { try erase.run(in: $0, school.outbox) }
        try await expectEqual(bring(Self.alike, page: "other").badLines, [])
        try await expectEqual(bring([School.files[3].text], page: "demo").badLines.map(\.line), [5])
    }
}
