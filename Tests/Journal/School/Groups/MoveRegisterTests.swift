import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import Web

@Suite("Registers after a class change", .serialized, .database(JournalService.migrations))
struct MoveRegisterTests: ClassChangeSuite {
    let school: School = School()
    let otherClass: UUID = .v7()
    let lyceum: UUID = .v7()
    let theirClass: UUID = .v7()

    private struct ShownGradebook: Decodable {
        struct Row: Decodable { let name: String }
        let rows: [Row]
    }

    @Test("AB-4: an absence counts once, in the class of its lesson, after orders dated today and back, and after a cancelled one")
    func absences() async throws {
        try await open()
        let together: UUID = .v7()
        try await school.database.transaction { [self] tx in
            _ = try StudyGroups.found(
                together, .merged, "7А + 7Б", "Биология", classes: [otherClass, school.schoolClass], school: school.school, in: tx)
        }
        for date in [11, 18] { try await write([school.masha: "н", school.egor: "н"], on: date) }
        try await write([school.masha: "н", school.egor: "н"], on: 17, number: 4, in: otherClass, group: together)
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            func check(_ former: Int, _ next: Int) async throws {
                try await expectEqual(counts(of: school.schoolClass, head), [former])
                try await expectEqual(counts(of: otherClass, head), [next])
                let whole: ShownReport = try await ShownReport.read(
                    by: head, at: "/journal/schools/\(school.school.text)/reports/view?kind=attendance")
                expectEqual(whole.table()?.rows.map { $0.cells[3].text }, [next, former, former + next].map(String.init))
            }
            try await check(6, 0)
            try await tell(school.masha, in: otherClass, since: 20)
            try await check(6, 0)
            // Only the lesson of both classes goes with him.
            try await tell(school.egor, in: otherClass, since: 9)
            try await check(5, 1)
            try await write([school.masha: "н"], on: 20, in: otherClass, subject: "Химия")
            try await tell(school.masha, version: 3)
            try await check(5, 2)
            let today: Day = try day(20)
            let own: AbsenceCount = try await school.database.read { [school] tx in
                let child: ChildRecord = try #require(try Directory.child(school.masha, in: tx))
                return try MissedTopics.of(child, from: today - 18, to: today, in: tx).count
            }
            expectEqual(own.lessons, 4)
            try await expectEqual(head.get("/journal/classes/\(otherClass.text)/book.pdf").status, .ok)
        }
    }

    @Test("LS-2: the new class's register and gradebook show the marks that a pupil has brought beside his average")
    func brought() async throws {
        struct Register: Decodable {
            struct Row: Decodable {
                let average: String
                let brought: String?
            }
            let rows: [Row]
        }
        try await open()
        try await write([school.masha: "5"], on: 4, subject: "Химия")
        try await write([school.masha: "4"], on: 11, subject: "Химия")
        try await tell(school.masha, in: otherClass, since: 16)
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let register: String = "/journal/classes/\(otherClass.text)/register?subject=%D0%A5%D0%B8%D0%BC%D0%B8%D1%8F"
            let early: String = try await head.get(register).body
            #expect(early.contains(">5  4<") && !early.contains("В этом периоде записей нет"))
            let sheet = try await head.bytes(TeacherAddress.printedRegister(otherClass, group: nil, query: ["subject": "Химия"]))
            let words: String = try await PrintedText.pages(of: sheet).joined()
            #expect(words.contains("Белова") && !words.contains("записей нет"), "\(words)")
            try await write([school.masha: "3"], on: 18, in: otherClass, subject: "Химия")
            for page in ["register", "gradebook"] {
                let path: String = "/journal/classes/\(otherClass.text)/\(page)?subject=%D0%A5%D0%B8%D0%BC%D0%B8%D1%8F"
                let shown: Register = try await json(head, path)
                expect(shown.rows.map(\.brought) == ["5  4"] && shown.rows.map(\.average) == ["4,00"])
                let body: String = try await head.get(path).body
                #expect(body.contains("Из других журналов") && body.contains(">5  4<"))
            }
            let results: String = try await head.get(TeacherAddress.results(otherClass, group: nil, query: ["subject": "Химия"])).body
            expect(results.contains("behind\">3<div><small class=\"muted\">Из других журналов:</small> 5 4</div>"))
            let pdf = try await head.bytes(TeacherAddress.printedRegister(otherClass, group: nil, query: ["subject": "Химия"]))
            let printed: String = try await PrintedText.pages(of: pdf).joined().split(whereSeparator: \.isWhitespace).joined(separator: " ")
            #expect(printed.contains("Из других журналов") && printed.contains("Белова Маша 5 4"), "\(printed)")
        }
    }

    @Test("The former class's teacher writes about a pupil on the day of her move, and on no later day")
    func entriesOfMoveDay() async throws {
        try await open()
        let today: Day = try day(20)
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            func names(on date: Int) async throws -> [String] {
                let page: ShownGradebook = try await json(teacher, school.gradebook + School.biology + "&day=2026-11-\(date)")
                return page.rows.map(\.name)
            }
            func press(_ key: String) async throws -> HTTPResponse.Status {
                let form: [String: String] = ["key": key, "pupil": school.masha.text, "press": UUID.v7().text]
                return try await teacher.post(school.lesson + "/keypad", form).status
            }
            func missed() async throws -> [Int] {
                try await school.database.rows("select count(*) from attendance where state = 'absent'", as: Int.self)
            }
            // An order that was carried out overnight leaves no begun day.
            try await tell(school.masha, in: otherClass, since: 20)
            try await expectEqual(names(on: 20), ["Агапов Егор"])
            try await expectEqual(press("н"), .notFound)
            let begun: [BegunDay] = [BegunDay(day: today, schoolID: school.school, classID: school.schoolClass)]
            try await tell(school.masha, version: 3, in: otherClass, since: 20, begun: begun)
            // The order of Egor is dated back, so he has spent this day in his new class.
            try await tell(school.egor, in: otherClass, since: 19, begun: begun)
            try await expectEqual(names(on: 20), ["Белова Маша"])
            try await expectEqual(names(on: 25), [])
            let log: StatementLog = StatementLog()
            _ = try await log.noting { try await names(on: 20) }
            #expect((1...8).contains(log.statements.count), "\(log.statements.map { $0.text.prefix(50) })")
            try await expectEqual(press("н"), .seeOther)
            try await expectEqual(missed(), [1])
            try await expectEqual(press("erase"), .seeOther)
            try await expectEqual(missed(), [0])
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "5"]).status, .seeOther)
            let head: Browser = try await school.reader(school.director, client)
            let history: String = school.lesson.replacing("20/3", with: "20/4")
            try await expectEqual(head.post(history, ["cell-\(school.masha.text)": "н"]).status, .seeOther)
            try await expectEqual(counts(of: school.schoolClass, head), [1])
            try await expectEqual(school.database.rows("select value from mark where not ended", as: String.self), ["5"])
        }
    }

    @Test("AB-7: the former class's register and book have «осв» on the day of a move, unless the order was carried out overnight")
    func releaseOnMoveDay() async throws {
        struct Register: Decodable {
            struct Cell: Decodable { let text: String }
            struct Row: Decodable { let cells: [Cell] }
            let rows: [Row]
        }
        try await open()
        let begun: [BegunDay] = [BegunDay(day: try day(18), schoolID: school.school, classID: school.schoolClass)]
        try await write([:], on: 18, homework: "§ 1")
        try await write([:], on: 20, number: 3, homework: "§ 2")
        try await tell(school.egor, in: otherClass, since: 18)
        try await tell(school.masha, in: otherClass, since: 18, begun: begun)
        for pupil in [school.egor, school.masha] {
            try await school.database.execute(
                """
                insert into lesson_release (id, person_id, subject, from_on, until_on, given_by, given_at)
                values (\(UUID.v7()), \(pupil), 'Биология', '2026-11-18', '2026-11-30', \(school.classTeacher), now())
                """)
        }
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let path: String = "/journal/classes/\(school.schoolClass.text)/register"
            let page: Register = try await json(head, path + School.biology)
            let signs: [[String]] = page.rows.map { $0.cells.map(\.text) }
            expectEqual(signs, [["", ""], ["осв", ""]])
            let printed: [String] = try await PrintedText.pages(of: try await head.bytes(path + ".pdf" + School.biology))
            expectEqual(printed.joined().ranges(of: "осв").count, 1)
        }
    }

    @Test("On the day of a move a pupil is listed in her former subgroup alone") func subgroupOfMoveDay() async throws {
        let divided: DividedClass = DividedClass()
        let own: School = divided.school
        try await divided.open()
        let today: Day = try day(20)
        let next: ClassChanged = ClassChanged(classID: otherClass, schoolID: own.school, version: 1, grade: 7, letter: "А")
        let moved: PupilChanged = PupilChanged(
            personID: own.masha, version: 2, schoolID: own.school, classID: otherClass, accountNumber: own.masha.text,
            pupilCode: own.masha.text, since: today,
            pastClasses: [PastClass(schoolID: own.school, classID: own.schoolClass, until: today - 1)],
            begunDays: [BegunDay(day: today, schoolID: own.school, classID: own.schoolClass)])
        try await own.database.transaction { tx in
            try Directory.apply([Told(next)], in: tx)
            try Directory.apply([Told(moved)], in: tx)
            _ = try FollowStays.run(for: [own.masha], at: School.noon, in: tx)
        }
        let groups: [String: UUID] = try await divided.groups()
        let cases: [String: [Day: [UUID: UUID]]] = ["1 группа": [:], "2 группа": [today: [own.masha: own.schoolClass]]]
        for (title, expected) in cases {
            let group: UUID = try #require(groups[title])
            let snapshot: GroupSnapshot = try await own.database.read { try GroupSnapshot.of(group, today: today, in: $0) }
            expectEqual(snapshot.moveDays, expected)
        }
    }
}
