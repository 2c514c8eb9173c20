import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import JWTKit
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// Class 7 «Б» on a Friday, its biology lesson the third of the day, and everybody who may knock.
struct School: Sendable {
    let database = TestDatabase.current.database
    let outbox = Outbox(service: "journal")
    let school = UUID.v7()
    let schoolClass = UUID.v7()
    let masha = UUID.v7()
    let egor = UUID.v7()
    let mother = UUID.v7()
    let otherMother = UUID.v7()
    /// Teaches biology to the class.
    let biologist = UUID.v7()
    /// A subject teacher of the school who does not teach the class.
    let stranger = UUID.v7()
    let classTeacher = UUID.v7()
    let director = UUID.v7()
    let key = ES256PrivateKey()
    let keyID = UUID.v7()

    /// Friday, 20 November 2026, 12:47 in Moscow.
    static let noon = Date(timeIntervalSince1970: 1_795_168_020)

    static let timetable = """
        class,day,number,subject,teacher,room
        7Б,wed,2,Биология,S1,12
        7Б,fri,3,Биология,S1,12
        7Б,fri,4,История,S2,14
        """

    func open() async throws {
        func rights(_ person: UUID, _ roles: [RoleHeld], _ children: [UUID] = []) -> Told<RightsChanged> {
            let guardianship = children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) }
            return Told(RightsChanged(personID: person, version: 1, roles: roles, children: guardianship, ended: false))
        }
        func person(_ id: UUID, _ surname: String, _ given: String, number: String?) -> Told<PersonChanged> {
            Told(
                PersonChanged(
                    personID: id, version: 1, name: PersonName(surname: surname, given: given, patronymic: "Петровна"),
                    gender: .female, accent: .sea, rosterNumber: number, schoolID: school, isPupil: number?.hasPrefix("P") ?? false,
                    ended: false))
        }
        func held(_ role: Role, _ ofClass: UUID? = nil) -> [RoleHeld] { [RoleHeld(schoolID: school, role: role, classID: ofClass)] }
        let key = SigningKeyChanged(
            keyID: keyID, version: 1, algorithm: "ES256", publicKey: key.publicKey.pemRepresentation,
            validFrom: Date(timeIntervalSince1970: 0), validUntil: .distantFuture, ended: false)
        let told = [
            rights(mother, [], [masha]), rights(otherMother, [], [UUID.v7()]), rights(masha, []), rights(egor, []),
            rights(biologist, held(.subjectTeacher)), rights(stranger, held(.subjectTeacher)),
            rights(classTeacher, held(.classTeacher, schoolClass)), rights(director, held(.director)),
        ]
        let people = [
            person(masha, "Белова", "Маша", number: "P1"), person(egor, "Агапов", "Егор", number: "P2"),
            person(biologist, "Ветрова", "Анна", number: "S1"), person(stranger, "Чужих", "Инна", number: "S3"),
            person(classTeacher, "Громова", "Ирина", number: "S2"),
        ]
        try await database.transaction { [self] tx in
            try Directory.apply([Told(key)], in: tx)
            try Directory.apply(
                [Told(SchoolChanged(schoolID: school, version: 1, name: "Набережная", timeZone: "Europe/Moscow", modules: [], contacts: [], ended: false))],
                in: tx)
            try Directory.apply([Told(ClassChanged(classID: schoolClass, schoolID: school, version: 1, grade: 7, letter: "Б", ended: false))], in: tx)
            try Directory.apply(people, in: tx)
            try Directory.apply([pupil(masha, 1), pupil(egor, 2)].map { Told($0) }, in: tx)
            try Directory.apply(told, in: tx)
            let bells = try ImportBells(table: NamedRows(text: "number,starts,ends\n2,9:25,10:10\n3,10:30,11:15\n4,12:20,13:05\n")).run(school: school, in: tx)
            let terms = try ImportTerms(table: NamedRows(text: "name,starts,ends\n2-я четверть,2026-11-02,2026-12-28\n")).run(school: school, in: tx)
            let lessons = try ImportTimetable(table: NamedRows(text: Self.timetable)).run(school: school, at: Self.noon, in: tx)
            guard bells.bad + terms.bad + lessons.bad == [] else { throw Unacceptable("\(bells) \(terms) \(lessons)") }
        }
    }

    func pupil(_ id: UUID, _ number: Int) -> PupilChanged {
        PupilChanged(
            personID: id, version: 1, schoolID: school, classID: schoolClass, accountNumber: "027000000\(number)",
            pupilCode: "I44F2EUE\(number)", rosterNumber: "P\(number)", ended: false)
    }

    func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await open()
        try await serve(tell)
    }

    /// Journal with what is in the database already.
    func serve(at now: Date = School.noon, _ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        let parts = try await JournalService.parts(database: database)
        let router = Router()
        WebHost(
            pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: Logger(label: "test"),
            clock: { now }
        ).register(JournalService.routes(parts), on: router)
        try await Application(router: router).test(.router) { try await tell($0) }
    }

    func reader(_ person: UUID, _ client: TestClient, kids: [UUID] = [], isPupil: Bool = false, sections: [String] = []) async throws -> Browser {
        let token = SessionToken(
            person: person, session: .v7(), rights: 1, name: "Ольга Сергеевна",
            kids: kids.map { .init(id: $0, name: "Маша", accent: "sea") }, language: "ru", isPupil: isPupil, sections: sections)
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        return Browser(client, cookies: [SessionToken.cookie: try await keys.sign(token, kid: JWKIdentifier(string: keyID.text))])
    }

    /// A terminal in the hall at which Masha has signed in.
    func terminal(_ client: TestClient) async throws -> Browser {
        let keys = await JWTKeyCollection().add(ecdsa: key, kid: JWKIdentifier(string: keyID.text))
        let token = KioskToken(pupil: masha, session: .v7(), code: "I44F2EUE1")
        return Browser(client, cookies: [KioskToken.cookie: try await keys.sign(token, kid: JWKIdentifier(string: keyID.text))])
    }

    var lesson: String { "/journal/classes/\(schoolClass.text)/lessons/2026-11-20/3" }
    var gradebook: String { "/journal/classes/\(schoolClass.text)/gradebook" }
    var diary: String { "/journal/children/\(masha.text)/diary" }
    var remarks: String { "/journal/children/\(masha.text)/remarks" }
    static let biology = "?subject=%D0%91%D0%B8%D0%BE%D0%BB%D0%BE%D0%B3%D0%B8%D1%8F"
}

// One at a time: the library that reads catalogues keeps state of its own and bears one reader only.
@Suite("Pages", .serialized, .database(JournalService.migrations)) struct PagesTests {
    private let school = School()

    private static func isWhole(_ seen: Browser.Seen) {
        #expect(seen.status == .ok)
        for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
    }

    @Test("JR-01, JR-02, JR-03: what the teacher writes stands in the diary, with the red corner and the old mark")
    func diary() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            Self.isWhole(try await teacher.get(school.gradebook + School.biology))
            for value in ["3", "4 за доску"] {
                try await school.letMarksStand()
                let saved = try await teacher.post(
                    school.lesson,
                    ["topic": "Листья", "homework": "§ 13", "work": "Контрольная", "weight": "2", "cell-\(school.masha.text)": value])
                #expect(saved.status == .seeOther)
                Self.isWhole(try await teacher.get(saved.location ?? ""))
            }
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(mother.get("/journal/diary").location, school.diary)
            let week = "week=2026-11-09"
            try await expectEqual(mother.get("/journal/diary?\(week)").location, "\(school.diary)?\(week)")
            let both = try await school.reader(school.mother, client, kids: [school.masha, school.egor])
            try await expectEqual(both.get("/journal/diary?child=\(school.masha.text)&\(week)").location, "\(school.diary)?\(week)")
            try await expectEqual(mother.get("/journal/diary?week=%0D%0A&more=1").location, school.diary)
            let page = try await mother.get(school.diary)
            Self.isWhole(page)
            for text in ["Биология", "История", "§ 13", "<del>3</del>", "mark--note", "Контрольная", "за доску", "day--now", "class=\"now\""] {
                #expect(page.body.contains(text), "\(text)")
            }
            let json = try await mother.get(school.diary + ".json", accept: "application/json")
            #expect(json.status == .ok && json.body.contains("за доску"))
            let before = try await mother.get(school.diary + "?week=2026-11-09")
            Self.isWhole(before)
            #expect(!before.body.contains("за доску"))
        }
    }

    @Test("a wrong cell is named beside its pupil alone, everything typed stays, and nothing is saved")
    func wrongCell() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let again = try await teacher.post(
                school.lesson,
                ["topic": "Листья", "weight": "1", "cell-\(school.masha.text)": "пять", "cell-\(school.egor.text)": "5"])
            #expect(again.status == .unprocessableContent)
            #expect(again.body.contains("value=\"пять\"") && again.body.contains(">Листья</textarea>"))
            #expect(again.body.components(separatedBy: "aria-invalid").count == 2, "one cell is wrong, not all")
            let light = try await teacher.post(school.lesson, ["weight": "40", "cell-\(school.egor.text)": "5"])
            #expect(light.status == .unprocessableContent && light.body.contains("value=\"40\""))
            try await expectEqual(school.database.rows("select count(*) from lesson", as: Int.self), [0])
        }
    }

    @Test("a gradebook opens from the list on any day of the year: at the lesson nearest to today")
    func nearest() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let list = try await teacher.get("/journal/gradebook")
            Self.isWhole(list)
            let links = list.body.matches(of: /href="(\/journal\/classes\/[^"]+)"/).map { String($0.output.1).replacing("&amp;", with: "&") }
            let keypads = links.filter { $0.contains("/keypad") }
            #expect(keypads.count == 2, "for a telephone: today's lesson, and Wednesday's, which nobody has written down")
            #expect(links.count - keypads.count == 3, "for a desk: the same two, and the gradebook")
            for link in links { Self.isWhole(try await teacher.get(link)) }
            // On the Thursday there is no biology: the Wednesday's lesson opens.
            let thursday = try await teacher.get(school.gradebook + School.biology + "&day=2026-11-19")
            Self.isWhole(thursday)
            #expect(thursday.body.contains("/lessons/2026-11-18/2"))
            try await expectEqual(teacher.get(school.gradebook + School.biology + "&day=2026-11-19&number=3").status, .notFound)
        }
    }

    @Test("what stayed as the page showed it is not written again over what another wrote meanwhile")
    func twoTeachers() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            _ = try await director.post(school.lesson, ["weight": "1", "was-\(school.egor.text)": "", "cell-\(school.egor.text)": "4"])
            // The teacher's page is older: there both cells were empty, and she fills one.
            let form = [
                "weight": "1", "was-\(school.egor.text)": "", "cell-\(school.egor.text)": "", "was-\(school.masha.text)": "",
                "cell-\(school.masha.text)": "5",
            ]
            try await expectEqual(teacher.post(school.lesson, form).status, .seeOther)
            try await expectEqual(school.database.rows("select value from mark where not ended order by value", as: String.self), ["4", "5"])
        }
    }

    @Test("JR-15, D-10: a pupil meets no remark on any page or in any JSON; his mother reads it, a teacher of others does not")
    func remarks() async throws {
        try await school.story { [school] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(classTeacher.post(school.remarks, ["text": "тайна-7", "for": "parents"]).status, .seeOther)
            try await expectEqual(classTeacher.post(school.remarks, ["text": "похвала-7", "for": "both"]).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let read = try await mother.get(school.diary)
            #expect(read.body.contains("тайна-7") && read.body.contains("похвала-7"))
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            try await expect(pupil.get(school.diary).body.contains("похвала-7"))
            let parts = try await JournalService.parts(database: school.database)
            for route in JournalService.routes(parts).routes {
                let path = route.path.replacing("{child}", with: school.masha.text).replacing("{class}", with: school.schoolClass.text)
                    .replacing("{day}", with: "2026-11-20").replacing("{number}", with: "3").replacing("{remark}", with: school.egor.text)
                for accept in ["text/html", "application/json"] where route.method == .get {
                    try await expect(!pupil.get(path, accept: accept).body.contains("тайна-7"), "\(path)")
                }
            }
            // `.seeRemarks` names class teachers, heads, the pedagogue and the psychologist; a subject teacher sees his own words.
            let stranger = try await school.reader(school.stranger, client)
            try await expectEqual(stranger.get(school.remarks).status, .notFound)
            try await expectEqual(stranger.post(school.remarks, ["text": "чужое", "for": "both"]).status, .notFound)
            let biologist = try await school.reader(school.biologist, client)
            try await expectEqual(biologist.post(school.remarks, ["text": "своя-7", "for": "parents"]).status, .seeOther)
            let own = try await biologist.get(school.remarks)
            Self.isWhole(own)
            #expect(own.body.contains("своя-7") && !own.body.contains("тайна-7"))
            try await expect(classTeacher.get(school.remarks).body.contains("тайна-7"))
        }
    }

    @Test("the one decision: every stranger is refused every page and cannot tell a child or class from nothing")
    func strangers() async throws {
        try await school.story { [school] client in
            let strangers = [
                try await school.reader(school.otherMother, client), try await school.reader(school.stranger, client),
                try await school.reader(UUID.v7(), client),
            ]
            let parts = try await JournalService.parts(database: school.database)
            let routes = JournalService.routes(parts).routes.filter { $0.path.contains("{child}") || $0.path.contains("{class}") }
            #expect(routes.count >= 5)
            for route in routes {
                func path(_ child: UUID, _ schoolClass: UUID) -> String {
                    route.path.replacing("{child}", with: child.text).replacing("{class}", with: schoolClass.text)
                        .replacing("{day}", with: "2026-11-20").replacing("{number}", with: "3").replacing("{remark}", with: school.egor.text)
                }
                let (real, nothing) = (path(school.masha, school.schoolClass), path(.v7(), .v7()))
                for (index, stranger) in strangers.enumerated() {
                    let seen = route.method == .get ? try await stranger.get(real) : try await stranger.post(real, ["text": "x"])
                    let blank = route.method == .get ? try await stranger.get(nothing) : try await stranger.post(nothing, ["text": "x"])
                    #expect(seen.status == blank.status, "\(index) \(route.method) \(route.path)")
                    // Whose rights are not known here yet is told to wait, on a page that links to itself.
                    guard index < 2 else { continue }
                    #expect(seen.status == .notFound, "\(index) \(route.method) \(route.path)")
                    #expect(seen.body == blank.body, "\(index) \(route.method) \(route.path)")
                }
                let anonymous = Browser(client)
                let seen = route.method == .get ? try await anonymous.get(real) : try await anonymous.post(real, [:])
                #expect(seen.status == .seeOther && seen.location?.hasPrefix("/identity/sign-in") == true)
            }
        }
    }

    @Test("lists: bad lines are named with their reason, the rest is taken, and a repeat tells nothing new")
    func lists() async throws {
        try await school.open()
        let marks = ImportPupilList(
            list: .marks,
            table: try NamedRows(
                text: """
                pupil_number,date,number,subject,value,weight,work,comment
                P1,2026-11-20,3,Биология,5,2,Контрольная,аккуратно
                P2,2026-11-20,,История,4,,,
                P2,2026-11-20,3,История,4,,,
                P1,2026-11-20,9,,4,,,
                P1,2026-11-21,3,,4,,,
                P1,2026-11-18,2,,7,,,
                P9,2026-11-20,3,,5,,,
                """))
        let take = { [school] in
            try await school.database.transaction { tx in
                try marks.run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
            }
        }
        let first = try await take()
        #expect(first.taken == 2 && first.waiting == 1)
        #expect(first.bad.map(\.line) == [4, 5, 6, 7])
        let told = try await school.database.rows("select count(*) from outbox", as: Int.self)
        let second = try await take()
        #expect(second == first)
        try await expectEqual(school.database.rows("select count(*) from outbox", as: Int.self), told)

        // P9 arrives: his line is applied once.
        let ninth = UUID.v7()
        for expected in [1, 0] {
            let taken = try await school.database.transaction { [school] tx in
                try WaitingLines.apply(
                    school: school.school,
                    arrived: ("P9", ListedPupil(id: ninth, school: school.school, schoolClass: school.schoolClass)), at: School.noon, in: tx,
                    outbox: school.outbox)
            }
            #expect(taken == expected)
        }
        try await expectEqual(school.database.rows("select value from mark where person_id = \(ninth)", as: String.self), ["5"])

        let absences = ImportPupilList(
            list: .absences, table: try NamedRows(text: "pupil_number,date,number,state\nP2,2026-11-18,,absent\nP1,2026-11-20,3,absent\nP1,2026-11-18,2,где-то\n"))
        let report = try await school.database.transaction { [school] tx in
            try absences.run(school: school.school, at: School.noon, in: tx, outbox: school.outbox)
        }
        // A mark may stand beside an absence.
        #expect(report.taken == 2 && report.bad.map(\.line) == [4])
    }

    @Test("class days are told when they change and not again; a holiday empties one")
    func classDays() async throws {
        try await school.open()
        let announce = { [school] in
            try await school.database.transaction { tx in
                try AnnounceClassDays(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
            }
        }
        // This week's Wednesday and Friday, and both of the next that come within seven days.
        try await expectEqual(announce(), 4)
        try await expectEqual(announce(), 0)
        try await school.database.transaction { [school] tx in
            _ = try ImportCalendar(table: NamedRows(text: "date,works_as,name\n2026-11-27,holiday,Праздник\n2026-11-21,fri,Перенос\nсреда,fri,\n"))
                .run(school: school.school, in: tx)
        }
        // The holiday, the Saturday, and the Wednesday whose previous lesson is now on that Saturday.
        try await expectEqual(announce(), 3)
        try await expectEqual(announce(), 0)
    }

    @Test("a mark's weight and work are part of it: changing them tells it again, once")
    func weights() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let form = ["work": "", "weight": "1", "was-\(school.masha.text)": "", "cell-\(school.masha.text)": "5"]
            _ = try await teacher.post(school.lesson, form)
            let heavier = ["work": "Контрольная", "weight": "3", "was-\(school.masha.text)": "5", "cell-\(school.masha.text)": "5"]
            for _ in 1...2 { try await expectEqual(teacher.post(school.lesson, heavier).status, .seeOther) }
            let told = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = 'journal.mark.changed.v1' order by seq", as: String.self)
            #expect(told.count == 2)
            #expect(told.last?.contains("Контрольная") == true && told.last?.contains(#""weight":3"#) == true)
        }
    }

    @Test("every state that others hear can be said again")
    func republications() {
        #expect(
            Set(JournalService.republications.map(\.name)) == [
                "journal.group.changed.v1", "journal.class-day.changed.v1", "journal.lesson.recorded.v1", "journal.mark.changed.v1", "journal.attendance.changed.v1",
                "journal.remark.changed.v1", "journal.comment.changed.v1", "journal.result.changed.v1", "journal.absence-note.changed.v1",
                "journal.control-work-request.changed.v1", "journal.averages.changed.v1", "journal.certificate.typed.v1",
                "journal.discrepancy.changed.v1", "journal.homework.changed.v1", "journal.course-sign-up.changed.v1",
                "journal.enrolment.changed.v1", "journal.school-hours.changed.v1", "journal.school-days.changed.v1",
                "journal.funding.requested.v1", "journal.gradebook-reminder.changed.v1", "journal.year-results.changed.v1",
                "journal.term-risk.changed.v1", "journal.busy-times.changed.v1", "journal.submission.changed.v1",
                "journal.attendance-check.changed.v1",
                "journal.pickup.changed.v1", "journal.pickup-permission.changed.v1", "journal.exit-alarm.changed.v1",
            ])
    }

    @Test("D-05: who teaches a class reads the names that other services' pages lack; nobody else does")
    func people() async throws {
        try await school.story { [school] client in
            let path = "/journal/classes/\(school.schoolClass.text)/people"
            for teacher in [school.classTeacher, school.biologist] {
                let list = try await school.reader(teacher, client).get(path)
                let (egor, masha) = (list.body.range(of: "Агапов Егор"), list.body.range(of: "Белова Маша"))
                #expect(list.status == .ok && list.body.contains(school.masha.text))
                #expect(egor.map { first in masha.map { first.lowerBound < $0.lowerBound } ?? false } ?? false)
            }
            for stranger in [school.mother, school.otherMother, school.masha] {
                try await expectEqual(school.reader(stranger, client).get(path).status, .notFound)
            }
        }
    }
}
