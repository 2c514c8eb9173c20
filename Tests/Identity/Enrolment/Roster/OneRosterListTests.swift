import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Tables
import Testing

@testable import Identity

@Suite("People from another system's OneRoster") struct OneRosterListTests {
    private static let files = [
        "manifest.csv": "propertyName,value\noneroster.version,1.1\n",
        "classes.csv": "sourcedId,title,classType\nh,8 «В»,homeroom\nm,Алгебра 6А,scheduled\n",
        "users.csv": """
        sourcedId,role,givenName,familyName,middleName,identifier,agentSourcedIds,grades,email,phone,password
        p1,student,Саша,Цой,,Z1,"a1,a3,t1",08,,,тайна123
        p2,student,Ян,Лосев,Ильич,Z2,,06,,,
        p3,student,Вера,Котова,,Z3,,05,,,
        p4,student,Lee,Kim,,Z4,,05,,,
        p5,student,Лев,Зуев,,Z5,,KG,,,
        p6,student,Ада,Зуева,,Z6,,05,,,
        a1,parent,Инна,Цой,Марковна,,,,inna@example.org,вечером,
        a2,guardian,Илья,Лосев,,,p2,,,89160000077,
        a3,relative,Олег,Цой,Ильич,,,,,,
        t1,teacher,Нина,Орлова,,Z7,,,,,
        t2,administrator,Пётр,Лугов,,Z8,,,,,
        """,
        "demographics.csv": """
        sourcedId,birthDate,sex
        p1,2012-03-02,male
        p2,2014-01-05,
        p3,2015-06-07,female
        p4,2015-06-07,other
        p5,2020-01-01,
        """,
        "enrollments.csv": "sourcedId,classSourcedId,userSourcedId,role,primary\n1,h,p1,student,\n2,h,t1,teacher,true\n3,m,p2,student,\n",
        "results.csv": "sourcedId\n",
    ]

    private static let usersOfDistrict = """
        sourcedId,role,orgSourcedIds,givenName,familyName,middleName,grades
        d1,student,A,Глеб,Районов,Ильич,07
        d2,student,B,Фома,Районов,Ильич,07
        """

    private static func zip() async throws -> Data { try await ZipWriter.zip(files.map { ($0.key, Data($0.value.utf8)) }) }

    @Test("EX-6: a class comes from the homeroom, the groups' titles or the grade; only parents get a child; each refusal names its cause")
    func reading() async throws {
        let content = try await Self.zip()
        let zip = try #require(try OneRoster(content, name: "school.zip"))
        let roster = try Roster(zip, known: KnownPeople(), today: try #require(Day("2026-11-20")))
        expectEqual(
            roster.pupils.map { "\($0.content.person.number) \($0.content.className.compact)" },
            [
                "Z1 8В", "Z2 6А", "Z3 5", "Z4 5",
            ])
        expectEqual(roster.guardians.map(\.content.person.number), ["a1", "a2"])
        let children: [GuardianLine.Child] = [.line(2), .line(3)]
        expectEqual(roster.guardians.map(\.content.child), children)
        expectEqual(
            roster.guardians.map(\.content.contact), [RosterContact(email: "inna@example.org"), RosterContact(phone: "+79160000077")])
        expectEqual(
            roster.staff.map { "\($0.content.role.rawValue) \($0.content.className?.compact ?? "")" },
            [
                "subjectTeacher ", "classTeacher 8В",
            ])
        expectEqual(roster.described(roster.bad).map(\.subject), ["Зуев Лев", "Зуева Ада"])
        for (line, cause) in Swift.zip(roster.bad, ["«KG»", "date of birth"]) { #expect(line.reason.contains(cause)) }
        let said = roster.tables.flatMap(\.account.lines).joined(separator: "\n")
        for words in [
            "«relative»", "«administrator»", "вечером", "results.csv", "grade 5", "titles of his groups", "Kim Lee",
        ] {
            #expect(said.contains(words), "\(words)")
        }
        #expect(!said.contains("тайна123"))
    }

    @Test("EX-5: who is disabled gets no post and no child, and a role is over on its endDate")
    func endedAndDisabled() async throws {
        let files: [String: String] = [
            "manifest.csv": "propertyName,value\noneroster.version,1.2\n",
            "users.csv": """
            sourcedId,enabledUser,givenName,familyName,middleName,agentSourcedIds
            p1,false,Ян,Лосев,Ильич,a1
            a1,FALSE,Инна,Лосева,Марковна,
            t1,false,Вера,Уволина,Ильинична,
            t2,true,Анна,Ушедшая,Ильинична,
            t3,true,Нина,Работова,Ильинична,
            """,
            "roles.csv": """
            sourcedId,userSourcedId,role,endDate
            1,p1,student,
            2,a1,parent,
            3,t1,teacher,
            4,t2,teacher,2026-11-20
            5,t3,teacher,2026-11-21
            """,
            "classes.csv": "sourcedId,title,grades\nc,Algebra,07\n",
            "demographics.csv": "sourcedId,birthDate\np1,2013-05-14\n",
            "enrollments.csv": "sourcedId,classSourcedId,userSourcedId,role\n1,c,p1,student\n",
        ]
        let content: Data = try await ZipWriter.zip(files.map { ($0.key, Data($0.value.utf8)) })
        let zip: OneRoster = try #require(try OneRoster(content, name: "school.zip"))
        let roster = try Roster(zip, known: KnownPeople(), today: try #require(Day("2026-11-20")))
        expectEqual(roster.staff.map(\.content.person.number), ["t3"])
        #expect(roster.guardians.isEmpty && roster.bad.isEmpty)
        expectEqual(roster.pupils.map(\.content.className.compact), ["7"])
        let said: String = roster.tables.flatMap(\.account.lines).joined(separator: "\n")
        expectEqual(said.ranges(of: "enabledUser=false").count, 3)
    }

    @Test("EX-3: the lists' page shows a ZIP first, loads it once, and leads on to the groups", .database(School.migrations))
    func page() async throws {
        let school = School(database: TestDatabase.current.database)
        try await TwoSchools(school: school).open()
        try await school.give("S1", login: "savina")
        let id = try #require(try await school.database.rows("select id from school where code <> 'other'", as: UUID.self).first)
        let lists = "/identity/schools/\(id.text)/lists"
        let zip = try await Self.zip()
        try await school.withPages { client in
            let curator = Browser(client)
            _ = try await curator.post("/identity/sign-in", ["login": "savina", "password": "gz7mtk4q"])
            func count() async throws -> [Int] {
                try await school.database.rows("select count(*) from person where roster_number ~ '^(Z.|a.)$'", as: Int.self)
            }
            let preview = try #require(try await curator.post(lists, [:], file: "file", named: "school.zip", zip).location)
            let shown = try await curator.get(preview).body
            expect(shown.contains("Цой Саша") && shown.contains("demographics.csv") && !shown.contains("The ZIP"))
            try await expectEqual(count(), [0])
            try await expectEqual(curator.get(preview + "/columns").status, .notFound)
            try await expectEqual(curator.get(preview + "/refused").status, .ok)
            try await expectEqual(curator.post(preview).status, .seeOther)
            try await expectEqual(count(), [7])
            try await expect(curator.get(preview).body.contains("/journal/schools/\(id.text)/group-lists"))
            let again = try #require(try await curator.post(lists, [:], file: "file", named: "school.zip", zip).location)
            let counts = try await curator.get(again + ".json", accept: "application/json").body
            let values = counts.matches(of: /"value":(\d+)/).prefix(3).map { String($0.output.1) }
            expectEqual(values, ["0", "0", "7"], "new, changed, as before")

            // The mother's row is refused once for each of her children, who have no class.
            let users = """
                sourcedId,role,givenName,familyName,middleName,agentSourcedIds
                q1,student,Ян,Дубов,Ильич,b1
                q2,student,Лев,Дубов,Ильич,b1
                b1,parent,Инна,Дубова,Марковна,
                """
            let manifest = Self.files["manifest.csv"] ?? ""
            let bad = try await ZipWriter.zip([("manifest.csv", Data(manifest.utf8)), ("users.csv", Data(users.utf8))])
            let address = try #require(try await curator.post(lists, [:], file: "file", named: "bad.zip", bad).location)
            let refused = try await curator.get(address).body
            #expect(refused.contains("id=\"bad\">3 ") && !refused.contains("/group-lists"))

            // What the standard lets a ZIP leave out is typed into the preview.
            #expect(refused.contains("name=\"class-2\"") && refused.contains("name=\"born-3\""))
            let typed: [String: String] = ["class-2": "7 б", "born-2": "2013-05-14"]
            try await expectEqual(curator.post(address + "/missing", typed).location, address)
            try await expectEqual(curator.post(address).status, .seeOther)
            func people(_ surname: String) async throws -> [String] {
                try await school.database.rows(
                    "select given_name from person where surname = \(surname)", as: String.self)
            }
            try await expectEqual(people("Дубов"), ["Ян"])

            let district: Data = try await ZipWriter.zip([
                ("orgs.csv", Data("sourcedId,name\nA,Первая\nB,Вторая\n".utf8)),
                ("demographics.csv", Data("sourcedId,birthDate\nd1,2013-01-02\nd2,2013-03-04\n".utf8)),
                ("users.csv", Data(Self.usersOfDistrict.utf8)),
            ])
            let asked = try await curator.post(lists, [:], file: "file", named: "all.zip", district)
            expect(asked.status == .unprocessableContent && asked.body.contains("Вторая (B)"))
            for content: Data in [zip, district] {
                let early = try await curator.post(lists + "?newcomers=yes", [:], file: "file", named: "a.zip", content)
                expect(early.status == .unprocessableContent && early.body.contains("вносит людей сразу"))
            }
            let sent = try await curator.post(lists, ["zip-school": "B"], file: "file", named: "all.zip", district)
            let chosen: String = try #require(sent.location)
            try await expectEqual(curator.post(chosen).status, .seeOther)
            try await expectEqual(people("Районов"), ["Фома"])
        }
    }
}
