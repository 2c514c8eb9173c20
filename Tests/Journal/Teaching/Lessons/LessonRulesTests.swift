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
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

/// How lessons stand in a week, and what becomes of marks and homework when a day is otherwise.
@Suite("Rules of lessons", .serialized, .database(JournalService.migrations)) struct LessonRulesTests {
    private static let monday = Day(year: 2026, month: 11, day: 23) ?? Day(daysSince1970: 0)

    @Test(
        "LS-5, LS-6: two classes together stand in both timetables and once in the teacher's; a lesson has any number of teachers and rooms"
    )
    func together() async throws {
        let school = School()
        try await school.open()
        try await school.grow(["7А"])
        let list = """
            класс;день;урок;предмет;учитель;кабинет
            7А+7Б;пн;2;Физкультура;S1;Зал, Двор
            7А;пн;3;Классный час;;
            7Б;пн;3;Технология;S1, S3;12
            """
        let matched = try await school.take(try FileTimetable(Data(list.utf8)), from: Self.monday)
        expectEqual(matched.homeless, 0)
        let timetable = try await school.timetable()
        let classes = try await school.classes()
        let first = try #require(classes["7А"])
        let second = try #require(classes["7Б"])
        for one in [first, second] {
            let slots = timetable.slots(of: one, on: Self.monday)
            expect(slots.map(\.subject).first == "Физкультура" && slots.first?.rooms == ["Зал", "Двор"])
        }
        let meetings = timetable.meetings(on: Self.monday, order: [first, second])
        expectEqual(meetings.map(\.slot.subject), ["Физкультура", "Классный час", "Технология"])
        expectEqual(meetings.map(\.classes), [[first, second], [first], [second]])
        expectEqual(meetings.map(\.slot.teachers.count), [1, 0, 2])
    }

    @Test("LS-9 to LS-11: a lesson 0 is allowed; the day is in the order of the clock, not of the numbers; a late grade 9 is named")
    func order() async throws {
        let school = School()
        try await school.open()
        try await school.grow(["9А"])
        try await school.database.transaction { tx in
            let bells = "number,starts,ends\n0,14:00,14:45\n2,9:25,10:10\n3,10:30,11:15\n"
            _ = try ImportBells(table: NamedRows(text: bells)).run(school: school.school, in: tx)
        }
        let list = "class,day,number,subject\n7Б,mon,0,Разговоры о важном\n7Б,mon,3,Химия\n7Б,mon,2,Физика\n"
        _ = try await school.take(try FileTimetable(Data(list.utf8)), from: Self.monday)
        try await expectEqual(school.timetable().slots(of: school.schoolClass, on: Self.monday).map(\.number), [2, 3, 0])
        let senior = try #require(try await school.classes()["9А"])
        try await school.serve { client in
            let deputy = try await school.reader(school.director, client)
            let year = "/journal/schools/\(school.school.text)/school-year"
            try await expectEqual(deputy.post("\(year)/shifts", ["late": senior.text]).status, .seeOther)
            try await expect(deputy.get(year).body.contains("должны учиться в первую смену: 9\u{A0}«А»"))
        }
    }

    @Test("A cancelled lesson takes no marks, and what was due in it is due in the next one of its subject")
    func cancelled() async throws {
        let divided = DividedClass()
        let school = divided.school
        try await divided.open()
        try await school.serve { client in
            let deputy = try await school.reader(school.director, client)
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let lesson = { (place: String) in "/journal/classes/\(school.schoolClass.text)/lessons/\(place)" }
            try await expectEqual(teacher.post(lesson("2026-11-25/2"), ["homework": "§ 20", "weight": "1"]).status, .seeOther)
            try await expect(mother.get(school.diary + "?week=2026-11-23").body.contains("§ 20"))
            let friday = LessonKey(classID: school.schoolClass, day: Self.monday + 4, number: 3).lessonID
            let change = "/journal/schools/\(school.school.text)/substitutions/2026-11-27/\(friday.text)"
            try await expectEqual(deputy.post(change + "/cancellation").status, .seeOther)
            try await expect(!mother.get(school.diary + "?week=2026-11-23").body.contains("§ 20"))
            try await expect(mother.get(school.diary + "?week=2026-11-30").body.contains("§ 20"))
            let marks = ["weight": "1", "cell-\(school.masha.text)": "5"]
            try await expect(teacher.post(lesson("2026-11-27/3"), marks).status != .seeOther)
            try await expectEqual(school.database.rows("select count(*) from mark", as: Int.self), [0])
        }
    }

    @Test("A lesson that is moved to another's hour leaves each its own homework") func movedBesideAnother() async throws {
        let divided = DividedClass()
        let school = divided.school
        try await divided.open()
        let friday = Self.monday + 4
        let history = LessonChange.Content(subject: "История", teachers: [divided.petrova], rooms: ["14"])
        let change = LessonChange(
            lesson: LessonKey(classID: school.schoolClass, day: friday, number: 4).lessonID, group: school.schoolClass,
            home: .init(day: friday, number: 4), held: .init(day: friday, number: 3), was: history, now: history)
        try await school.serve { client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let given = "/journal/classes/\(school.schoolClass.text)/lessons/2026-11-25/2"
            try await expectEqual(teacher.post(given, ["homework": "§ 20", "weight": "1"]).status, .seeOther)
            let before = try await mother.get(school.diary + "?week=2026-11-23").body.ranges(of: "§ 20").count
            try await school.database.transaction { tx in
                try ChangeLessons(school: school.school, changes: [change], person: school.director)
                    .run(at: School.noon, in: tx, outbox: school.outbox)
            }
            let diary = try await mother.get(school.diary + "?week=2026-11-23").body
            expect(before > 0 && diary.ranges(of: "§ 20").count == before)
        }
    }

    @Test("Joined groups have one teacher, and each pupil's marks stay with his own group") func joined() async throws {
        let divided = DividedClass()
        let school = divided.school
        try await divided.open()
        let groups = try await divided.groups()
        let first = try #require(groups["1 группа"])
        let second = try #require(groups["2 группа"])
        let place = LessonChange.Place(day: Self.monday + 1, number: 3)
        func key(_ group: UUID) -> LessonKey { LessonKey(classID: school.schoolClass, day: place.day, number: 3, groupID: group) }
        let was = LessonChange.Content(subject: DividedClass.english, teachers: [divided.ivanova], rooms: ["214"])
        let now = LessonChange.Content(subject: DividedClass.english, teachers: [divided.petrova], rooms: ["310"])
        let change = LessonChange(
            lesson: key(first).lessonID, group: first, home: place, held: place, was: was, now: now, joined: key(second).lessonID)
        try await school.database.transaction { tx in
            try ChangeLessons(school: school.school, changes: [change], person: school.director)
                .run(at: School.noon, in: tx, outbox: school.outbox)
        }
        try await school.serve { client in
            let teacher = try await school.reader(divided.petrova, client)
            let marks = ["weight": "1", "cell-\(school.egor.text)": "4"]
            try await expectEqual(teacher.post("/journal/lessons/\(change.lesson.text)", marks).status, .seeOther)
            try await expectEqual(school.database.rows("select group_id from lesson", as: UUID.self), [first])
            let pupil = try await school.reader(school.egor, client, isPupil: true)
            let diary = try await pupil.get("/journal/children/\(school.egor.text)/diary?week=2026-11-23").body
            #expect(diary.contains("группы вместе") && diary.contains(/<a class="mark" href="[^"]*">4<\/a>/))
        }
    }
}
