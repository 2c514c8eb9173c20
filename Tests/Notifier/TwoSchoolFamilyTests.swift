import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

/// A mother with a child at each of two schools.
@Suite("A family at two schools", .database(NotifierService.migrations)) struct TwoSchoolFamilyTests {
    private let school = TalkingSchool(seed: 21)
    private var mother: TalkingSchool.Person { school.mother(0) }
    /// One of each school.
    private var children: [TalkingSchool.Person] { [school.pupil(0), school.pupil(2)] }
    private var application: String { "/notifier/applications/\(mother.id.text)" }

    private func story(_ tell: @escaping @Sendable (Browsers) async throws -> Void) async throws {
        let grants = children.map { Guardianship(childID: $0.id, topics: Topic.allCases, isPrimary: true, until: nil, isLegal: true) }
        let rights = RightsChanged(personID: mother.id, version: 2, roles: [], children: grants)
        try await school.story { [school] browsers in
            try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            try await tell(browsers)
        }
    }

    /// The office of a school writes her application down.
    private func apply(at index: Int, _ browsers: Browsers) async throws {
        let form = [
            ("phone", "8916000000\(index)"), ("email", "at\(index)@example.org"), ("day", school.today.iso), ("on", "passages email"),
        ]
        try await expectEqual(browsers.of(school.person(.secretary, of: index)).post(application, form).status, .seeOther)
    }

    /// To which addresses her letters of a kind went that hold some words.
    private func addresses(of kind: LetterKind, with words: String) async throws -> [String] {
        try await school.database.rows(
            """
            select email from letter where person_id = \(mother.id) and kind = \(kind.rawValue) and strpos(body_text, \(words)) > 0
            order by email
            """, as: String.self)
    }

    @Test("AX-07: an application is one school's: no other reads or ends it, and its address gets what no other tells") func own()
        async throws
    {
        try await story { [self] browsers in
            try await apply(at: 1, browsers)
            let office = try await browsers.of(school.person(.secretary))
            try await expectEqual(office.post(application + "/end").status, .seeOther)
            for index in 0...1 {
                let said = [("headline", "Собрание"), ("text", "Слово \(index)"), ("people", "guardians"), ("until", school.today.iso)]
                try await expectEqual(
                    browsers.of(school.person(.director, of: index)).post("/notifier/announcements", said).status, .seeOther)
                try await expectEqual(addresses(of: .announcement, with: "Слово \(index)"), index == 1 ? ["at1@example.org"] : [])
            }
            for path in [application, "/notifier/applications", "/notifier/fates?all=1"] {
                try await expect(!office.get(path).body.contains("at1@example.org"), "\(path)")
            }
            let there = try await browsers.of(school.person(.secretary, of: 1))
            for path in ["/notifier/applications", "/notifier/fates?all=1"] {
                let page = try await there.get(path).body
                #expect(page.contains("at1@example.org") && page.contains(children[1].name.listed), "\(path)")
                #expect(!page.contains(children[0].name.listed), "\(path)")
            }
            let phones = try await school.database.read { [mother] in try ContactAddress.phones(of: [mother.id], in: $0)[mother.id] }
            expectEqual(school.schools.map { phones?.of($0) }, [nil, "+79160000001"])
        }
    }

    @Test("NT-01, BY-13: alerts and the evening letter tell each address of its own school", arguments: [[1], [0, 1]])
    func letters(_ applied: [Int]) async throws {
        try await story { [self] browsers in
            for index in applied { try await apply(at: index, browsers) }
            let pages = try await school.parts().pages
            let today = school.today
            let noon = SchoolZone.moscow.date(today, TimeOfDay(hour: 12, minute: 0) ?? .midnight)
            let notices = children.enumerated().map { index, child in
                Notice(
                    id: .v7(), childID: child.id, schoolID: school.schools[index], day: today, at: noon, audience: .family,
                    topic: .attendance, facts: missed("Предмет\(index)"), version: 1)
            }
            try await school.database.transaction { tx in
                try Notice.tell(notices, in: tx)
                try PlanAlerts.plan(notices, at: noon, in: tx)
            }
            let alerts = SendAlerts(
                context: JobContext(school.database, Outbox(service: "test")), pages: pages, publicAddress: "https://school.test")
            try await expectEqual(alerts.send(at: noon + 120).letters, applied.count)
            let digests = Digests(pages: pages, publicAddress: "https://school.test", lag: -5)
            let evening = max(Date(), SchoolZone.moscow.date(today, TimeOfDay(hour: 23, minute: 0) ?? .midnight))
            for count in [applied.count, 0] {
                let built = try await school.database.transaction { try digests.build(at: evening, in: $0) }
                expectEqual(built.letters.count, count)
            }
            for kind in [LetterKind.alert, .digest] {
                for index in 0...1 {
                    let wanted = applied.contains(index) ? ["at\(index)@example.org"] : []
                    try await expectEqual(addresses(of: kind, with: "предмет\(index)"), wanted, "\(kind)")
                }
            }
        }
    }

    @Test("MS-02: her message names the child of the reader's school only, and heads read of their own school only") func message()
        async throws
    {
        try await story { [self] browsers in
            let heads = (0...1).map { school.person(.director, of: $0) }
            let to = heads.enumerated().map { ("to", "administration \(school.schools[$0].text) \($1.id.text)") }
            let sent = try await browsers.of(mother).post("/notifier/messages", to + [("text", "Вопрос")])
            expectEqual(sent.status, .seeOther)
            for (index, head) in heads.enumerated() {
                for path in [sent.location, "/notifier/messages", "/notifier/messages/log"] {
                    let page = try await browsers.of(head).get(path).body
                    #expect(page.contains(children[index].name.listed), "\(path)")
                    #expect(!page.contains(children[1 - index].name.listed) && !page.contains(heads[1 - index].name.full), "\(path)")
                }
            }
        }
    }

    @Test("MS-02: groups of addressees name their school to her, and not to a mother of one school") func addressees() async throws {
        try await story { [self] browsers in
            let page = try await browsers.of(mother).get("/notifier/messages/new").body
            for number in 1...2 { #expect(page.contains("Администрация · Школа \(number)")) }
            expectEqual(page.components(separatedBy: "Администрация · ")[0].ranges(of: "Учителя").count, 2)
            let other = try await browsers.of(school.mother(1)).get("/notifier/messages/new").body
            #expect(other.contains("Администрация") && !other.contains("Администрация · "))
        }
    }

    @Test("a new message begins with the chosen child's teachers, and they with the class teacher") func chosenChild() async throws {
        try await story { [self] browsers in
            var ofBoth = mother
            ofBoth.children = children.map { ($0.id, true, false) }
            let hers = try await browsers.of(ofBoth)
            for child in children {
                let own = try #require(child.home?.schoolClass)
                let classTeacher = try #require(school.people.first { $0.roles.contains { $0.role == .classTeacher && $0.classID == own } })
                let page = try await hers.get("/notifier/messages/new", cookies: ["__Host-child=\(child.id.text)"]).body
                let first = try #require(page.firstMatch(of: /name="to" value="([^"]+)"/))
                expectEqual(first.1, "teachers \(own.text) \(classTeacher.id.text)")
            }
        }
    }

    @Test("an adult with the portfolio alone is told why she can write to nobody, and is promised no diary offline") func nobody()
        async throws
    {
        try await story { [self] browsers in
            try await expect(browsers.of(mother).get("/notifier/home").body.contains("дневник, посещаемость и питание"))
            let grants = children.map { Guardianship(childID: $0.id, topics: [.portfolio], isPrimary: false, until: nil, isLegal: false) }
            let rights = RightsChanged(personID: mother.id, version: 3, roles: [], children: grants)
            try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
            let hers = try await browsers.of(mother, closed: Set(Topic.allCases).subtracting([.portfolio]))
            let page = try await hers.get("/notifier/messages/new").body
            #expect(page.contains("некому писать") && !page.contains("action=\"/notifier/messages\""))
            let home = try await hers.get("/notifier/home")
            expect(home.status == .ok && !home.body.contains("дневник, посещаемость и питание") && !home.body.contains("Записку об"))
        }
    }

    @Test("BY-10: a teacher who has left for another school is in no address book of this one, and it is not in his") func left()
        async throws
    {
        try await story { [self] browsers in
            let teacher = school.person(.subjectTeacher)
            let schoolClass = school.classes[0].id
            let his = try await browsers.of(teacher)
            let hers = try await browsers.of(mother)
            let rights = RightsChanged(
                personID: teacher.id, version: 2, roles: [RoleHeld(schoolID: school.schools[1], role: .subjectTeacher)], children: [])
            for isHere in [true, false] {
                if !isHere { try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) } }
                try await expectEqual(his.get("/notifier/messages/new").body.contains(schoolClass.text), isHere)
                try await expectEqual(hers.get("/notifier/messages/new").body.contains(teacher.id.text), isHere)
                let sent = try await his.post("/notifier/messages", [("to", "pupils \(schoolClass.text)"), ("text", "Всем")])
                expectEqual(sent.status, isHere ? .seeOther : .notFound)
            }
        }
    }

    @Test("news of one child takes the place of none about another, whatever it is called") func sameName() async throws {
        try await story { [self] _ in
            let id = UUID.v7()
            for (index, child) in children.enumerated() {
                let notice = Notice(
                    id: id, childID: child.id, schoolID: school.schools[index], day: school.today, at: Date(),
                    audience: .family, topic: .attendance, facts: missed("Предмет\(index)"), version: Int64(index + 1))
                try await school.database.transaction { try Notice.tell([notice], in: $0) }
            }
            let kept = try await school.database.read { try Notice.these([id], in: $0) }
            expectEqual(kept.map(\.attendance?.subject), ["Предмет0"])
        }
    }
}

private func missed(_ subject: String) -> Notice.Facts { .attendance(Notice.Attendance(subject: subject, lessonNumber: 3, state: .absent)) }
