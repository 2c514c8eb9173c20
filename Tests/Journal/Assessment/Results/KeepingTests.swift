import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite struct SubjectHabitsTests {
    @Test("a subject's name says whether it has marks and homework, however it is spelt") func names() {
        for name in ["Классный час", "кл. час", "«Разговоры о важном»", "ОРКСЭ", "Россия — мои горизонты"] {
            #expect(!SubjectHabits.kind(of: name).awaitsResult, "\(name)")
        }
        for name in ["Физ-ра", "физическая  культура", "ИЗО", "Изобразительное искусство", "Труд (технология)"] {
            #expect(SubjectHabits.kind(of: name).hasAverage && !SubjectHabits.hasHomework(name), "\(name)")
        }
        for name in ["Физика", "Русский язык", "Основы безопасности и защиты Родины", "Разговорный английский", ""] {
            #expect(SubjectHabits.kind(of: name).hasAverage && SubjectHabits.hasHomework(name), "\(name)")
        }
    }
}

/// The quarter is from 2 November to 28 December 2026. Biology is on Wednesdays and Fridays, history on Fridays.
@Suite("How journals are kept", .serialized, .database(JournalService.migrations)) struct KeepingTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var home: String { "/journal/classes/\(school.schoolClass.text)" }
    /// Saturday, 26 December: after 16 lessons of biology and 8 of history.
    private static let lastWeek = School.noon.addingTimeInterval(36 * 86_400)

    private static func text(_ reader: Browser, _ address: String) async throws -> String {
        let seen = try await reader.visit(address)
        expect(seen.status == .ok && !seen.body.contains("[[") && !seen.body.contains("{{"), "\(address)")
        return seen.body.replacing("\u{A0}", with: " ").replacing("&amp;", with: "&")
    }

    private func keeping(at now: Date = School.noon) async throws -> JournalKeeping {
        try await school.database.read { [school] tx in
            let timetable = try SchoolTimetable.of(school: school.school, in: tx)
            let today = SchoolZone.moscow.day(of: now)
            let books = try SchoolGradebooks(timetable, Directory.classes(ofSchool: school.school, in: tx), today: today, in: tx)
            return try JournalKeeping(books, timetable, today: today, in: tx)
        }
    }

    /// Lessons held, without a topic, without homework.
    private func lessons(_ account: JournalKeeping.Account?) -> [Int] {
        account.map { [$0.lessons.count, $0.count(.topics), $0.count(.homework)] } ?? []
    }

    private func round(at now: Date) async throws -> Int {
        try await ReminderRound(context: JobContext(school.database, school.outbox)).round(at: now)
    }

    private func told() async throws -> [GradebookReminderChanged] {
        try await school.database.read { try GradebookReminder.events("true order by id", in: $0) }
    }

    private func published() async throws -> [Int] {
        try await school.database.rows("select count(*) from outbox where type = \(GradebookReminderChanged.name)", as: Int.self)
    }

    /// Brings topic and homework of all lessons before 26 December, but those of some days.
    private func bringLessons(of subject: String, weekdays: Set<Int>, but left: Set<String> = []) async throws {
        let first = try #require(Day("2026-11-02"))
        let days = (first...(first + 53)).filter { weekdays.contains($0.weekday) }
        let lines = days.filter { !left.contains($0.iso) }.map { "7Б,\($0.iso),,\(subject),Тема,§ 1" }
        let table = try NamedRows(text: (["class,date,number,subject,topic,homework"] + lines).joined(separator: "\n"))
        let report = try await school.database.transaction { [school] tx in
            try ImportLessons(table: table).run(school: school.school, at: Self.lastWeek, in: tx, outbox: school.outbox)
        }
        expectEqual(report.bad, [])
    }

    @Test("a lesson counts for who held it, and not when it was cancelled, on a holiday or today") func fairLessons() async throws {
        try await school.open()
        expectEqual(lessons(try await keeping().teachers[school.biologist]), [5, 5, 5])
        try await school.database.transaction { [school] tx in
            try tx.execute("insert into unusual_day (school_id, day, name) values (\(school.school), '2026-11-04', 'Праздник')")
            let timetable = try SchoolTimetable.of(school: school.school, in: tx)
            for (date, substitute) in [("2026-11-06", nil), ("2026-11-11", school.stranger)] {
                let day = try #require(Day(date))
                let slot = try #require(timetable.slots(of: school.schoolClass, on: day).first)
                let key = slot.key(in: school.schoolClass, on: day)
                let was = LessonChange.Content(subject: "Биология", teachers: slot.teachers, rooms: [])
                var change = LessonChange(
                    lesson: key.lessonID, group: school.schoolClass, home: key.dayAndNumber, held: key.dayAndNumber, was: was, now: was)
                if let substitute { change.now.teachers = [substitute] } else { change.cancel() }
                try change.save(school: school.school, by: school.director, at: School.noon, in: tx)
            }
            let ill = try #require(Day("2026-11-13"))
            _ = try AbsentTeacher.note(
                school.classTeacher, from: ill, until: ill, school: school.school, by: school.director, at: School.noon, in: tx)
        }
        try await school.serve { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let substitute = try await school.reader(school.stranger, client)
            // Two days after one lesson, and a week after the other.
            try await expectEqual(
                teacher.post(home + "/lessons/2026-11-18/2", ["topic": "Корень", "homework": "не задано"]).status, .seeOther)
            try await expectEqual(teacher.post(home + "/lessons/2026-11-13/3", ["topic": "Лист"]).status, .seeOther)
            let kept = try await keeping()
            expect(lessons(kept.teachers[school.biologist]) == [2, 0, 1] && lessons(kept.teachers[school.stranger]) == [1, 1, 1])
            expect(lessons(kept.teachers[school.classTeacher]) == [1, 1, 1] && lessons(kept.nobody) == [1, 1, 1])
            expectEqual(kept.whole.lessons.filter(\.isLate).map(\.day.iso), ["2026-11-13"])

            let first = try await Self.text(substitute, "/journal/gradebook")
            let list = try #require(first.firstMatch(of: /href="([^"]*)">1 урок без темы/)?.output.1)
            let lesson = try #require(
                try await Self.text(substitute, String(list)).firstMatch(of: /href="(\/journal\/lessons\/[^"]*)/)?.output.1)
            try await expectEqual(substitute.post(String(lesson), ["topic": "Стебель", "homework": "§ 3"]).status, .seeOther)
            try await expect(!Self.text(substitute, "/journal/gradebook").contains("осталось сделать"))
        }
        // A topic that is mended later was still written in time.
        try await school.serve(at: Self.lastWeek) { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            try await expectEqual(teacher.post(home + "/lessons/2026-11-18/2", ["topic": "Корни"]).status, .seeOther)
            try await expectEqual(teacher.post(home + "/lessons/2026-11-25/2", ["cell-\(school.masha.text)": "4"]).status, .seeOther)
        }
        let late = try await keeping(at: Self.lastWeek).teachers[school.biologist]?.lessons.filter(\.isLate)
        expect(late?.map(\.day.iso) == ["2026-11-13", "2026-11-25"] && late?.last?.lateMarks?.iso == "2026-12-26")
    }

    @Test("grade 1, a class's hour, a subject without a teacher, and teachers who change in the quarter") func fairGradebooks()
        async throws
    {
        try await school.open()
        try await school.database.transaction { [school] tx in
            let first = UUID.v7()
            let pupil = UUID.v7()
            try Directory.apply([Told(ClassChanged(classID: first, schoolID: school.school, version: 1, grade: 1, letter: "А"))], in: tx)
            let enrolled = PupilChanged(
                personID: pupil, version: 1, schoolID: school.school, classID: first, accountNumber: "0270000003", pupilCode: "I44F2EUE3",
                rosterNumber: "P3", ended: false)
            try Directory.apply([Told(enrolled)], in: tx)
            let week = """
                class,day,number,subject,teacher,room
                7Б,wed,2,Биология,S3,12
                7Б,fri,3,Биология,S3,12
                7Б,fri,4,История,,14
                7Б,mon,2,Классный час,S2,14
                1А,mon,3,Математика,S2,1
                """
            let imported = try ImportTimetable(table: NamedRows(text: week)).run(school: school.school, at: School.noon, in: tx)
            expectEqual(imported.bad, [])
        }
        let kept = try await keeping(at: Self.lastWeek)
        // The gradebook is another's now: her lessons stay in her row, and only they are left for her to finish.
        let gone = try #require(kept.teachers[school.biologist])
        let come = try #require(kept.teachers[school.stranger])
        expect(lessons(gone) == [5, 5, 5] && gone.count(.results) == 0 && gone.due == JournalKeeping.Due(topics: 5, homework: 5))
        expectEqual(come.due, JournalKeeping.Due(results: 2, marks: 2, topics: 11, homework: 10))
        expect(kept.nobody.count(.results) == 2 && kept.nobody.lessons.count == 6)
        // Five class's hours, eight lessons of the first grade, and the two of history that she held.
        expectEqual(kept.teachers[school.classTeacher]?.due, JournalKeeping.Due(topics: 15, homework: 2))
        expectEqual(kept.whole.count(.results), 4)
    }

    @Test("each group answers for its own pupils; marks count as a proposal counts them") func marks() async throws {
        try await divided.open()
        try await school.serve { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let masha = "cell-\(school.masha.text)"
            let egor = "cell-\(school.egor.text)"
            for (place, cells) in [("11/2", [masha: "4/5", egor: "2→4"]), ("13/3", [masha: "3", egor: "5"])] {
                try await expectEqual(teacher.post(home + "/lessons/2026-11-" + place, cells).status, .seeOther)
            }
            try await expectEqual(teacher.post(school.lesson, [egor: "5", "work": "Домашняя работа", "weight": "0"]).status, .seeOther)
        }
        try await expect(keeping().whole.fewMarks.isEmpty, "five weeks are left")
        var kept = try await keeping(at: Self.lastWeek)
        func few(_ teacher: UUID) -> [String] {
            (kept.teachers[teacher]?.fewMarks ?? []).map {
                "\($0.gradebook.subject) \($0.pupil == school.egor ? "Егор" : "Маша") \($0.count)"
            }.sorted()
        }
        expectEqual(few(divided.ivanova), ["Английский язык Егор 0", "Биология Егор 2"])
        expectEqual(few(divided.petrova), ["Английский язык Маша 0", "История Егор 0", "История Маша 0"])
        expect(kept.teachers[divided.ivanova]?.marksPerPupil == 167 && kept.teachers[divided.ivanova]?.count(.results) == 3)
        try await school.serve(at: Self.lastWeek) { [self] client in
            let result = ["subject": "Биология", "year": "2026", "part": "1", "cell-\(school.egor.text)": "н/а"]
            try await expectEqual(school.reader(school.biologist, client).post(home + "/results", result).status, .seeOther)
            let periods = try await Self.text(school.reader(school.director, client), "/journal/periods")
            #expect(periods.contains("не выставлено 7 оценок") && periods.contains("А. П. Ветрова</a> <span class=\"muted\">2<"))
        }
        kept = try await keeping(at: Self.lastWeek)
        expect(few(divided.ivanova) == ["Английский язык Егор 0"] && kept.whole.count(.results) == 7)
    }

    @Test("what is due opens only its own lines, while the table counts all") func dueLines() async throws {
        try await school.open()
        try await school.serve(at: Self.lastWeek) { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let result = ["subject": "Биология", "year": "2026", "part": "1", "cell-\(school.egor.text)": "4 зачёт сдан"]
            try await expectEqual(teacher.post(home + "/results", result).status, .seeOther)
            let first = try await Self.text(teacher, "/journal/gradebook")
            let list = String(try #require(first.firstMatch(of: /href="([^"]*)">не хватает оценок, чтобы вывести 1 итоговую/)?.output.1))
            let (due, all) = try await (Self.text(teacher, list), Self.text(teacher, list.replacing("marks-due", with: "marks")))
            #expect(!due.contains("Егор") && all.contains("Егор"))
        }
        let kept = try await keeping(at: Self.lastWeek)
        expectEqual(kept.teachers[school.biologist]?.count(.marks), 2)
        for (teacher, account) in kept.teachers {
            #expect(JournalKeeping.Gap.allCases.allSatisfy { account.due[$0] == (kept.undone[teacher]?.count($0) ?? 0) })
        }
    }

    @Test("every figure opens a list whose lines open, on page and paper, within the statements of a page") func lists() async throws {
        try await divided.open()
        try await school.serve(at: Self.lastWeek) { [self] client in
            let head = try await school.reader(school.director, client)
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            let starts = [(head, root + "/teachers?grade=7"), (classTeacher, home + "/teachers"), (teacher, "/journal/reminder")]
            for (reader, start) in starts {
                func links(_ page: String) -> Set<String> {
                    Set(page.matches(of: /<t[hd] [^>]*>(?:<i><\/i>)?<a href="(\/journal\/[^"]*)/).map { String($0.output.1) })
                }
                let page = try await Self.text(reader, start)
                let lists = page.matches(of: /href="([^"]*list=(\w+)[^"]*)/).map { (String($0.output.2), String($0.output.1)) }
                expectEqual(Set(lists.map(\.0)), ["results", "topics", "homework", "marks", "gradebooks", "held"], "\(start)")
                for list in Dictionary(lists, uniquingKeysWith: { $1 }).values {
                    let line = try #require(links(try await Self.text(reader, list)).min(), "\(list)")
                    try await expectEqual(reader.get(line).status, .ok, "\(line)")
                }
            }
            let file = root + "/reports/view.pdf?kind=keeping"
            let sheet = try #require(try await PrintedText.pages(of: head.bytes(file)).first).replacing("\u{A0}", with: " ")
            #expect(sheet.contains("Контроль ведения журнала") && sheet.contains(/А\. П\. Ветрова +3 +24 +22 +3 +0,00 +0 +24/), "\(sheet)")
            try await expect(head.bytes(file.replacing(".pdf", with: ".xlsx")).starts(with: Data("PK".utf8)))

            for (reader, address) in [
                (teacher, "/journal/gradebook"), (head, root + "/teachers"), (head, root + "/today"), (head, "/journal/periods"),
            ] {
                let log = StatementLog()
                _ = try await log.noting { try await reader.get(address) }
                #expect(log.statements.count <= 25, "\(address): \(log.statements)")
            }
            try await expectEqual(teacher.get(home + "/teachers").status, .notFound)
            let others = try await Self.text(
                teacher, "/journal/reports/own/view?kind=keeping&list=marks&teacher=\(school.classTeacher.text)")
            #expect(others.contains("Биология") && !others.contains("История"))
            try await expect(!Self.text(head, root + "/reports/view?kind=keeping&teacher=\(school.mother.text)").contains("Учитель"))
        }
    }

    @Test("a teacher is reminded once, until the work is done or the period is closed") func reminders() async throws {
        try await school.open()
        try await bringLessons(of: "Биология", weekdays: [3, 5], but: ["2026-12-16"])
        try await bringLessons(of: "История", weekdays: [5])
        try await school.serve(at: Self.lastWeek) { [self] client in
            let head = try await school.reader(school.director, client)
            let teacher = try await school.reader(school.biologist, client)
            let first = try await Self.text(teacher, "/journal/gradebook")
            #expect(first.contains("не выставлены 2 оценки за период") && first.contains("1 урок без темы"))
            #expect(!first.contains("осталось записать"), "imported lessons ask for no roll call")
            try await expect(Self.text(head, root + "/teachers").contains("Отстают учителя: 2 из 2"))

            let press = root + "/teachers/reminders"
            try await expectEqual(teacher.post(press + "?everybody=1").status, .notFound)
            try await expectEqual(head.post(press + "?whom=Ветрова").status, .badRequest)
            try await expectEqual(head.post(press + "?whom=\(school.mother.text)").location?.hasSuffix("reminded=0"), true)
            async let one = head.post(press + "?whom=\(school.biologist.text)")
            async let other = school.reader(school.classTeacher, client).post(home + "/teachers/reminders?whom=\(school.biologist.text)")
            let answers = try await [one, other]
            expectEqual(answers.compactMap { $0.location?.last }.sorted(), ["0", "1"])
            let page = try await Self.text(head, #require(try await head.post(press + "?everybody=1").location))
            expect(page.contains("Напомнили 1 учителю.") && page.contains("Напомнили сегодня") && !page.contains("/reminders"))
            try await expectEqual(published(), [2])
            try await expectEqual(round(at: Self.lastWeek), 0)

            try await expectEqual(teacher.post(home + "/lessons/2026-12-16/2", ["topic": "Цветок", "homework": "§ 9"]).status, .seeOther)
            try await expectEqual(round(at: Self.lastWeek), 1)
            let left = try #require(try await told().first { $0.teacherID == school.biologist })
            expect(left.lessonsWithoutTopic == 0 && left.missingPeriodMarks == 2 && !left.ended && left.version == 2)
            try await expectEqual(teacher.get("/journal/reminder?id=\(left.reminderID.text)").location?.contains("year=2026&part=1"), true)
            let cells = ["cell-\(school.masha.text)": "н/а", "cell-\(school.egor.text)": "н/а"]
            try await expectEqual(
                teacher.post(home + "/results", cells.merging(["subject": "Биология", "year": "2026", "part": "1"]) { $1 }).status,
                .seeOther)
            try await expectEqual(round(at: Self.lastWeek), 1)
            try await expectEqual(told().filter(\.ended).map(\.teacherID), [school.biologist])
            try await expect(!Self.text(teacher, "/journal/gradebook").contains("осталось сделать"))

            try await expectEqual(head.post(root + "/closings?year=2026&part=1&grade=7").status, .seeOther)
            try await expectEqual(round(at: Self.lastWeek), 1)
            try await expect(told().allSatisfy(\.ended))
            let closed = try await Self.text(head, root + "/teachers?grade=7")
            expect(closed.contains("Период закрыт 26 декабря") && !closed.contains("Закрыть период") && !closed.contains("Отстающих"))
            try await expectEqual(head.post(press + "?everybody=1").location?.hasSuffix("reminded=0"), true)
            try await expectEqual(published(), [5])
        }
    }
}
