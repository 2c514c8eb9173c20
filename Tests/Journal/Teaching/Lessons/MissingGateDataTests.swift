import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

/// Times are minutes after 10:30, when the class's first lesson begins.
@Suite("While the gates' data are missing", .serialized, .database(JournalService.migrations)) struct MissingGateDataTests {
    private let school: School = School()
    private let friday: Day = SchoolZone.moscow.day(of: School.noon)

    private func at(_ minute: Int) -> Date { School.noon + TimeInterval((minute - 137) * 60) }

    private func pass(_ pupil: UUID, _ direction: PassageDirection = .entered, at minute: Int, heard: Int) async throws {
        let passage: PassageRecorded = PassageRecorded(
            passageID: .v7(), personID: pupil, schoolID: school.school, deviceID: .v7(), place: "Вход", direction: direction,
            occurredAt: at(minute), receivedAt: at(heard), day: friday, repaired: false)
        try await school.database.transaction { tx in
            try WhenSomebodyPasses.remember([passage], in: tx)
            try WhenGateDataArrive.react(toPassagesOf: [pupil], on: [friday], at: at(heard), in: tx, school.outbox)
        }
    }

    private func confirm(_ count: Int, until minute: Int, heard: Int? = nil) async throws {
        let confirmed: PassagesConfirmed = PassagesConfirmed(
            schoolID: school.school, checkedAt: at(minute), day: SchoolZone.moscow.day(of: at(minute)), passageCount: count,
            buildings: [.init(buildingID: school.school, completeUntil: at(minute))])
        try await school.database.transaction {
            try WhenGateDataArrive.react(to: [confirmed], at: at(heard ?? minute), in: $0, school.outbox)
        }
    }

    /// Runs rounds, and returns what has been published since the last call.
    private func told(after rounds: Int...) async throws -> [String] {
        for minute in rounds { try await DiscrepancyRound(context: JobContext(school.database, school.outbox)).round(at: at(minute)) }
        let events: [String] = try await school.database.rows(
            """
            with said as (
                delete from outbox where type = any(\([DiscrepancyChanged.name, AttendanceCheckChanged.name]))
                returning convert_from(body, 'UTF8')::jsonb -> 'data' as data)
            select concat_ws(' ', case data ->> 'personID' when \(school.masha.text) then 'Masha' when \(school.egor.text) then 'Egor' end,
                coalesce(data ->> 'kind', 'check'), case when data ? 'refutedAt' then 'false' when data ->> 'ended' = 'true' then 'ended' end)
            from said
            """, as: String.self)
        return events.sorted()
    }

    @Test("BY-08: pages call nobody absent, the class teacher is asked after 15 minutes, and a teacher's «н» does not wait")
    func outage() async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        try await confirm(1, until: -4)
        try await expectEqual(told(after: 10), [])
        try await expectEqual(told(after: 11, 16), ["check"])
        try await school.serve(at: at(20)) { client in
            let whole: String = "/journal/schools/\(school.school.text)"
            for (reader, path) in [
                (school.classTeacher, "/journal/classes/\(school.schoolClass.text)/today"), (school.biologist, school.lesson + "/keypad"),
                (school.director, whole + "/absent"), (school.director, SchoolTodayPage.address(school.school)),
            ] {
                let page: String = try await school.reader(reader, client).get(path).body
                expect(page.contains("Нет данных турникетов с 10:26"), "\(path)")
                expectEqual(page.contains("Проверьте, пожалуйста, кто в школе"), reader == school.classTeacher)
                for claim in ["отсутствует 1", "Поставить им", "Поставить «н»", "Нет входа", "Нужно уточнить", "tag--alarm"] {
                    expect(!page.contains(claim), "\(path) \(claim)")
                }
            }
        }
        try await expectEqual(told(after: 75), [])
        try await school.serve(at: at(76)) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.masha.text)": "н"])
        }
        try await expectEqual(told(after: 80), ["Masha absentWithoutReason", "check ended"])
    }

    @Test(
        "BY-08: in any order of passages and confirmations, only the true alert goes out, when the data arrive", arguments: Seeds.of(1...12)
    )
    func anyOrder(seed: Int) async throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        try await school.open()
        try await confirm(0, until: -30)
        try await expectEqual(told(after: 10, 70), ["check"])
        for step in (0..<5).shuffled(using: &dice) + [3] {
            switch step {
            case 0..<3: try await pass(school.egor, step == 1 ? .left : .entered, at: step * 5 - 20, heard: 90)
            case 3: try await confirm(3, until: 90)
            default: try await confirm(1, until: -18, heard: 90)
            }
        }
        try await expectEqual(told(), ["Masha absentWithoutReason", "check ended"])
        try await confirm(1, until: -18, heard: 91)
        try await expectEqual(told(after: 91), [])
    }

    @Test("BY-08: a topic that was entered ahead silences neither the check nor the alert; «Они здесь» ends it")
    func topicAhead() async throws {
        try await school.open()
        try await school.serve(at: at(-60)) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["topic": "Клетка"])
        }
        try await expectEqual(school.database.rows("select topic from lesson", as: String.self), ["Клетка"])
        try await pass(school.egor, at: -20, heard: -20)
        try await confirm(1, until: -4)
        try await expectEqual(told(after: 10, 70), ["check"])
        try await confirm(1, until: 75)
        try await expectEqual(told(), ["Masha absentWithoutReason", "check ended"])
        try await school.serve(at: at(76)) { client in
            _ = try await school.reader(school.biologist, client)
                .post(school.lesson + "/keypad", ["key": "here", "unseen": school.masha.text])
        }
        try await expectEqual(told(after: 77), ["Masha absentWithoutReason ended"])
        let held: [String] = try await school.database.rows(
            "select convert_from(body, 'UTF8')::jsonb #>> '{data,wasHeld}' from outbox where type = \(LessonRecorded.name) order by seq",
            as: String.self)
        expectEqual(held, ["false", "true"])
    }

    @Test("BY-08: a classmate's mark, a topic and an undone «н» silence no alert; a teacher's word on the pupil ends it", arguments: 0..<4)
    func classmatesMark(way: Int) async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        try await confirm(1, until: -4)
        try await school.serve(at: at(5)) { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let token: String = UUID.v7().text
            _ = try await teacher.post(school.lesson, ["topic": "Клетка", "cell-\(school.egor.text)": "5"])
            for press in [["key": "absent", "away": school.masha.text, "press": token], ["key": "undo", "undone": token]] {
                try await expectEqual(teacher.post(school.lesson + "/keypad", press).status, .seeOther)
            }
        }
        try await expectEqual(told(after: 10, 70), ["check"])
        try await confirm(1, until: 75)
        try await expectEqual(told(), ["Masha absentWithoutReason", "check ended"])
        let words: [(path: String, form: [String: String])] = [
            ("/keypad", ["key": "present", "away": school.masha.text]), ("", ["all-present": "1", "away": school.masha.text]),
            ("", ["cell-\(school.masha.text)": "4"]), ("/keypad", ["key": "back", "pupil": school.masha.text]),
        ]
        try await school.serve(at: at(76)) { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expect(teacher.get(school.lesson + "/keypad").body.contains("Все были"))
            try await expectEqual(teacher.post(school.lesson + words[way].path, words[way].form).status, .seeOther)
            try await expect(!teacher.get(school.lesson + "/keypad").body.contains("Все были"))
        }
        try await expectEqual(told(after: 77), ["Masha absentWithoutReason ended"])
    }

    @Test("BY-08: a classmate's mark does not bring back a pupil who has left") func markAfterExit() async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await pass(pupil, at: -20, heard: -20) }
        try await pass(school.masha, .left, at: -5, heard: -5)
        try await school.serve(at: at(5)) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.egor.text)": "5"])
        }
        try await expectEqual(told(after: 10, 70), ["Masha leftEarly"])
    }

    @Test("BY-08: the class teacher says that a pupil is at school without a card, and can take it back") func sighting() async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        let base: String = "/journal/classes/\(school.schoolClass.text)"
        let address: String = "\(base)/pupils/\(school.masha.text)/sighting"
        for moment in [at(-10), at(5)] {
            try await school.serve(at: moment) { client in
                let page: String = try await school.reader(school.classTeacher, client).get(base + "/today").body
                #expect(page.contains(address + "\"") && !page.contains("\(school.egor.text)/sighting"))
            }
        }
        try await school.serve(at: at(15)) { client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let biologist: Browser = try await school.reader(school.biologist, client)
            try await expect(teacher.get(base + "/today").body.contains(address + "\""))
            try await expectEqual(biologist.post(address).status, .notFound)
            try await expectEqual(teacher.post("\(base)/pupils/\(school.mother.text)/sighting").status, .notFound)
            for _ in 1...2 { try await expectEqual(teacher.post(address).status, .seeOther) }
            let page: String = try await teacher.get(base + "/today").body
            expect(page.contains(address + "/removal") && !page.contains("Нужно уточнить") && !page.contains("отсутствует 1"))
            try await expect(!biologist.get(school.lesson + "/keypad").body.contains(/Поставить (им )?«н»/))
        }
        try await expectEqual(told(after: 16, 76), [])
        try await school.serve(at: at(80)) { _ = try await school.reader(school.classTeacher, $0).post(address + "/removal") }
        try await expectEqual(told(after: 140), ["Masha absentWithoutReason"])
        try await school.serve(at: at(150)) { client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            for path in [address + "/removal", address, address] { try await expectEqual(teacher.post(path).status, .seeOther) }
        }
        let cancellations: [Date?] = try await school.database.rows("select cancelled_at from sighting order by seen_at", as: Date?.self)
        expectEqual(cancellations, [at(80), nil])
    }

    /// Moves Masha, during the day, to a class whose only lesson is the second, before those of her own.
    private func moveMasha() async throws {
        let other: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "А")
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: other.classID, accountNumber: "1", pupilCode: "1",
            since: friday, pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: friday - 1)],
            begunDays: [BegunDay(day: friday, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(other)], in: tx)
            _ = try ImportTimetable(table: NamedRows(text: "class,day,number,subject,teacher,room\n7А,fri,2,Химия,,"))
                .run(school: school.school, from: friday, at: School.noon, in: tx)
            try Directory.apply([Told(moved)], in: tx)
        }
    }

    @Test("BY-08: the held alert of a pupil who changes class during a gap goes out once, and only if true", arguments: [false, true])
    func movedDuringGap(hasCome: Bool) async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        try await confirm(1, until: -4)
        try await expectEqual(told(after: 10, 70), ["check"])
        try await moveMasha()
        // Her former lessons go on, and her new class teacher is asked about her.
        try await expectEqual(told(after: 72), ["check", "check ended"])
        if hasCome { try await pass(school.masha, at: -2, heard: 75) }
        try await confirm(hasCome ? 2 : 1, until: 75)
        try await expectEqual(told(after: 76), hasCome ? ["check ended"] : ["Masha absentWithoutReason", "check ended"])
    }

    @Test("BY-08: on the day of a move nobody is missed before the lessons of both classes have begun") func movedToEarlierShift()
        async throws
    {
        try await school.open()
        try await pass(school.egor, at: -90, heard: -90)
        try await moveMasha()
        try await expectEqual(told(after: -30, 30), [])
        try await expectEqual(told(after: 90), ["Masha absentWithoutReason"])
    }

    @Test("BY-08: on the day of a move the former class's register is compared with the gates, and corrected", arguments: ["fri", "mon"])
    func formerRegister(newClassLearnsOn weekday: String) async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await pass(pupil, at: -20, heard: -20) }
        let other: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "А")
        let moved: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: other.classID, accountNumber: "1", pupilCode: "1",
            since: friday, pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: friday - 1)],
            begunDays: [BegunDay(day: friday, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(other)], in: tx)
            _ = try ImportTimetable(table: NamedRows(text: "class,day,number,subject,teacher,room\n7А,\(weekday),2,Химия,,"))
                .run(school: school.school, from: friday, at: School.noon, in: tx)
            try Directory.apply([Told(moved)], in: tx)
        }
        try await school.serve(at: at(12)) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.masha.text)": "н"])
        }
        try await expectEqual(told(after: 15, 75), ["Masha markedAbsent"])
        try await school.database.transaction { tx in
            let record: ClassRecord = try #require(try Directory.schoolClass(other.classID, in: tx))
            try SettleDiscrepancy(child: school.masha, schoolClass: record, zone: .moscow)
                .run(at: at(80), in: tx, outbox: school.outbox)
        }
        try await expectEqual(told(), ["Masha markedAbsent ended"])
        try await expectEqual(school.database.rows("select state from attendance", as: String.self), ["present"])
    }

    @Test("BY-08: «at school, but marked absent» is withdrawn by an exit before the lesson, not by one after it", arguments: [-5, 50])
    func markedAbsent(exit: Int) async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await pass(pupil, at: -20, heard: -20) }
        try await school.serve(at: at(12)) { client in
            _ = try await school.reader(school.biologist, client).post(school.lesson, ["cell-\(school.masha.text)": "н"])
        }
        try await expectEqual(told(after: 15, 75), ["Masha markedAbsent"])
        try await pass(school.masha, .left, at: exit, heard: 80)
        try await expectEqual(told().contains("Masha markedAbsent false"), exit < 0)
    }

    @Test("a confirmation that overtakes a passage releases no alert") func overtaking() async throws {
        try await school.open()
        for pupil in [school.masha, school.egor] { try await pass(pupil, at: -20, heard: -20) }
        for pupil in [school.masha, school.egor] { try await pass(pupil, .left, at: 5, heard: 5) }
        try await confirm(4, until: 6)
        try await expectEqual(told(after: 7, 70), ["check"])
        try await confirm(5, until: 80)
        try await expectEqual(told(after: 80), [])
        try await pass(school.egor, at: 9, heard: 80)
        try await confirm(5, until: 81)
        try await expectEqual(told(), ["Masha leftEarly", "check ended"])
        try await pass(school.masha, at: 30, heard: 90)
        try await expectEqual(told(), ["Masha leftEarly false"])
    }

    @Test("a held alert is decided on the next day too, unless Journal has lost passages of its day", arguments: [false, true])
    func nextDay(isLost: Bool) async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        try await confirm(1, until: -4)
        try await expectEqual(told(after: 10, 70, 160), ["check", "check ended"])
        if isLost { try await confirm(2, until: 200) }
        try await confirm(0, until: 1400)
        try await expectEqual(told(), isLost ? [] : ["Masha absentWithoutReason"])
    }

    @Test("BY-08: without confirmations the alert goes out; coming late does not refute it, an earlier entry does, even a day later")
    func withdrawal() async throws {
        try await school.open()
        try await pass(school.egor, at: -20, heard: -20)
        try await expectEqual(told(after: 10, 70), ["Masha absentWithoutReason"])
        try await pass(school.masha, at: 75, heard: 75)
        try await expectEqual(told(), ["Masha absentWithoutReason ended"])
        for minute in [-10, -5] { try await pass(school.masha, at: minute, heard: 1400) }
        try await expectEqual(told(), ["Masha absentWithoutReason false"])
    }
}
