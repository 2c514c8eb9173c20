import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// What a family reads of results, and how teacher and deputy head come to them. Today is Friday, 20 November 2026.
@Suite("Pages of results", .serialized, .database(JournalService.migrations)) struct ResultPagesTests {
    private let school = School()
    private var card: String { "/journal/children/\(school.masha.text)/results" }
    private var results: String { "/journal/classes/\(school.schoolClass.text)/results" }
    private var works: String { "/journal/classes/\(school.schoolClass.text)/control-works" }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style="] { #expect(!seen.body.contains(wrong)) }
    }

    /// Writes marks for both pupils into lessons of biology, Wednesdays and Fridays back from today.
    private func give(_ marks: [(masha: String, egor: String, work: String, weight: String)], _ teacher: Browser) async throws {
        let lessons = ["2026-11-20/3", "2026-11-18/2", "2026-11-13/3", "2026-11-11/2", "2026-11-06/3"]
        for (lesson, one) in zip(lessons, marks) {
            let form = [
                "topic": "Тема \(lesson)", "work": one.work, "weight": one.weight, "cell-\(school.masha.text)": one.masha,
                "cell-\(school.egor.text)": one.egor,
            ]
            try await expectEqual(teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), form).status, .seeOther)
        }
    }

    @Test("JR-04 to JR-07: marks by subject with dates, works and weights; the average explained; the file says the same")
    func reportCard() async throws {
        try await school.story { [school, card] client in
            let teacher = try await school.reader(school.biologist, client)
            try await give([("3", "5", "", "1"), ("4 за доску", "5", "Контрольная «Клетка»", "3"), ("н", "5", "", "1")], teacher)
            try await school.letMarksStand()
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "5"]).status, .seeOther)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expectEqual(mother.get("/journal/results").location, card)
            let folded = try await mother.get(card)
            Self.isWhole(folded)
            #expect(folded.body.contains("17 : 4 = 4,25") && !folded.body.contains("за доску"))
            let link: String? = folded.body.firstMatch(of: /href="([^"#]*open=[^"#]*)#/).map { String($0.1) }
            let unfolded: String = try #require(link).replacing("&amp;", with: "&")
            try await expectEqual(school.reader(school.otherMother, client).get(unfolded).status, .notFound)
            let json: String = try await mother.get(card + ".json").body
            #expect(json.contains("вес 3 · за доску") && json.contains("\"marks\":[{"))
            let page = try await mother.get(unfolded)
            Self.isWhole(page)
            let opened: Int = page.body.matches(of: /id="subject-\d+" open>/).count
            expectEqual(opened, 1)
            for text in [
                "2-я четверть", "Контрольная «Клетка»", "вес 3 · за доску", "18.11", "исправлено с 3 на 5",
                "(4 × 3 + 5) : (3 + 1) = 17 : 4 = 4,25", "2 оценки по 1 предмету", "оценок нет",
            ] {
                #expect(page.body.contains(text), "\(text)")
            }
            try await expect(mother.get(card + ".json").body.contains("\"average\":\"4,25\""))
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            Self.isWhole(try await pupil.get(card))
            try await expectEqual(school.reader(school.otherMother, client).get(card).status, .notFound)
            Self.isWhole(try await mother.get(card + "?period=2026"))

            let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
            defer { try? FileManager.default.removeItem(at: file) }
            try await mother.bytes(card + ".xlsx").write(to: file)
            let said = try await ChildProcess.run(try TestServers.python, ["-c", Self.reader, file.path])
                .replacing("\u{A0}", with: " ")
            for line in [
                "# Табель успеваемости", "Ученик||Белова Маша Петровна", "Биология|4.25||4 5", "История|||", "# Оценки",
                "Биология|2026-11-18|4|3|Контрольная «Клетка»|за доску|А. П. Ветрова",
            ] {
                #expect(said.contains(line), "\(line) in \(said)")
            }
        }
    }

    @Test("JR-11: missed lessons with their topics, counted as a school counts") func missed() async throws {
        try await school.story { [school, card] client in
            let teacher = try await school.reader(school.biologist, client)
            try await give([("н", "5", "", "1"), ("уп", "5", "", "1"), ("оп 10", "5", "", "1")], teacher)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let page = try await mother.get(card + "/missed")
            Self.isWhole(page)
            for text in [
                "2 урока", "из них 1 полный день", "1 по невыясненной причине", "1 опоздание", "Тема 2026-11-20/3", "опоздание 10 мин",
                "весь день",
            ] {
                #expect(page.body.contains(text), "\(text)")
            }
            try await expect(mother.get(card + "/missed.json").body.contains("Тема 2026-11-18/2"))
        }
    }

    @Test("JR-12: a planned control work stands in the family's calendar and on the lesson; one too many needs the deputy head")
    func controlWorks() async throws {
        try await school.story { [school, card, works] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            Self.isWhole(try await teacher.get(works))
            Self.isWhole(try await mother.get(card + "/control-works"))
            // Biology is the third lesson of four on Wednesdays and Fridays of this small school: its only one and its first.
            let form = ["subject": "Биология", "lesson": "2026-12-04/3", "title": "Контрольная «Корень»"]
            let refused = try await teacher.post(works, form)
            expect(refused.status == .unprocessableContent && refused.body.contains("первый или последний урок"))
            #expect(refused.body.contains("Контрольная «Корень»") && refused.body.contains("может разрешить завуч"))
            try await expectEqual(director.post(works, form).status, .unprocessableContent, "he says why")
            for _ in 1...2 {
                try await expectEqual(director.post(works, form.merging(["reason": "всего два урока"]) { $1 }).status, .seeOther)
            }
            try await expectEqual(school.database.rows("select count(*) from control_work", as: Int.self), [1])
            let calendar = try await mother.get(card + "/control-works")
            Self.isWhole(calendar)
            #expect(calendar.body.contains("Контрольная «Корень»") && !calendar.body.contains("всего два урока"))
            let lesson = try await teacher.get(school.gradebook + School.biology + "&day=2026-12-04&number=3")
            Self.isWhole(lesson)
            #expect(lesson.body.contains("На этом уроке контрольная") && lesson.body.contains("value=\"Контрольная «Корень»\""))
            // Another subject on that day is warned.
            let history = try await director.post(works, ["subject": "История", "lesson": "2026-12-04/4", "title": "Тест"])
            expect(history.status == .unprocessableContent && history.body.contains("в этот день уже есть контрольная: Биология"))
            let plan = try await teacher.get(works)
            let withdrawal = try #require(plan.body.firstMatch(of: /action="([^"]+withdrawal)"/)?.output.1)
            try await expectEqual(teacher.post(String(withdrawal)).status, .seeOther)
            try await expect(!mother.get(card + "/control-works").body.contains("Корень"))
            try await expectEqual(
                teacher.post(works, ["subject": "Биология", "lesson": "2026-12-05/3", "title": "x"]).status,
                .unprocessableContent)
            try await expectEqual(mother.get(works).status, .notFound)

            // Planned for the next quarter, it is that quarter's page which comes again, and which is shown afterwards.
            let terms = "name,starts,ends\n2-я четверть,2026-11-02,2026-12-28\n3-я четверть,2027-01-11,2027-03-21\n"
            let list = ImportTerms(table: try NamedRows(text: terms))
            _ = try await school.database.transaction { [school] in try list.run(school: school.school, in: $0) }
            let next = ["subject": "Биология", "lesson": "2027-01-15/3", "title": "Стебель"]
            try await expect(director.post(works, next).body.contains("value=\"2027-01-15/3\" selected"))
            let planned = try await director.post(works, next.merging(["reason": "всего два урока"]) { $1 })
            try await expect(director.get(try #require(planned.location)).body.contains("Стебель"))
        }
    }

    @Test("FM-2 to FM-4, BY-14: proposed, set with a reason, closed, corrected before the family's eyes") func periodMarks() async throws {
        try await school.story { [school, card, results] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await give([("4", "5", "", "1"), ("3", "5", "", "1"), ("3", "н", "", "1")], teacher)
            let masha = "cell-\(school.masha.text)"
            let egor = "cell-\(school.egor.text)"
            let base = ["subject": "Биология", "year": "2026", "part": "1"]
            func save(_ who: Browser, _ cells: [String: String], was: [String: String] = [:], _ more: [String: String] = [:]) async throws
                -> Browser.Seen
            {
                let before = Dictionary(uniqueKeysWithValues: was.map { ("was-\($0.key)", $0.value) })
                return try await who.post(results, base.merging(cells) { $1 }.merging(before) { $1 }.merging(more) { $1 })
            }
            let page = try await teacher.get(results + School.biology)
            Self.isWhole(page)
            #expect(page.body.contains("3,33") && page.body.contains("1 из 3"))
            // Of three lessons Egor has two marks: too few to be assessed.
            let departing = try await save(teacher, [masha: "4", egor: "5"])
            expect(
                departing.status == .unprocessableContent && departing.body.contains("Предложено 3")
                    && departing.body.contains("Предложено н/а"))
            try await expect(save(teacher, [masha: "пять"]).body.contains("value=\"пять\""))
            try await expectEqual(school.database.rows("select count(*) from result", as: Int.self), [0])
            try await expectEqual(save(teacher, [masha: "", egor: "5 олимпиада"], ["fill": "1"]).status, .seeOther)
            try await expectEqual(
                school.database.rows("select value || ' ' || proposal from result order by value", as: String.self),
                [
                    "3 3", "5 н/а",
                ])
            try await expect(mother.get(card).body.contains("class=\"marks result\"><small>итог</small>"))
            try await expect(
                !mother.get(card + "/all-years").body.contains("олимпиада"), "why it departs is between teacher and deputy head")

            let closing = "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7"
            let opening = closing.replacing("closings", with: "openings")
            let periods = try await director.get("/journal/periods")
            Self.isWhole(periods)
            expect(periods.body.contains("7 класс") && periods.body.contains("Громова") && !periods.body.contains("Ветрова"))
            try await expectEqual(teacher.post(closing).status, .notFound)
            try await expectEqual(director.post(closing).status, .seeOther)
            let shut = try await save(teacher, [masha: "4 пересчёт"], was: [masha: "3"])
            expect(shut.status == .unprocessableContent && shut.body.contains("Этот период закрыт"))
            let lesson = try await teacher.post(school.lesson, ["cell-\(school.masha.text)": "5"])
            expect(
                lesson.status == .unprocessableContent && lesson.body.contains("Этот период закрыт") && lesson.body.contains("value=\"5\""))

            try await expectEqual(director.post(opening, ["until": "2026-11-23"]).status, .unprocessableContent)
            let unread = try await director.post(opening, ["until": "2026-11-23", "reason": "ошибка", "class": "7Б"])
            expect(unread.status == .unprocessableContent && unread.body.contains("id=\"class-7-wrong\""), "never all classes")
            try await expectEqual(
                director.post(opening, ["until": "2026-11-23", "reason": "ошибка в журнале", "class": ""]).status, .seeOther)
            Self.isWhole(try await director.get("/journal/periods"))
            try await expect(save(teacher, [masha: "4"], was: [masha: "3"]).body.contains("Семьи уже видели эту оценку"))
            try await expectEqual(save(teacher, [masha: "4 не учтена работа"], was: [masha: "3"]).status, .seeOther)
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "5"]).status, .unprocessableContent)
            try await expectEqual(teacher.post(school.lesson, ["cell-\(school.masha.text)": "5", "reason": "опечатка"]).status, .seeOther)
            let years = try await mother.get(card + "/all-years")
            Self.isWhole(years)
            expect(
                years.body.contains("исправлено с 3 на 4") && years.body.contains("не учтена работа") && years.body.contains("<del>3</del>")
            )
            let corrected = try await mother.get(card + "?open=all").body
            #expect(corrected.contains("исправлено с 4 на 5") && corrected.contains("опечатка"))
            let told = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = 'journal.result.changed.v1' order by seq", as: String.self)
            expect(told.count == 3 && told.last?.contains(#""previous":"3""#) == true && told.allSatisfy { !$0.contains("олимпиада") })

            try await expectEqual(director.post(closing).status, .seeOther)
            try await expectEqual(save(teacher, [masha: "5 ещё раз"], was: [masha: "4 не учтена работа"]).status, .unprocessableContent)
            try await expectEqual(save(director, [masha: "5 решение педсовета"], was: [masha: "4 не учтена работа"]).status, .seeOther)
        }
    }

    @Test("LS-2: who teaches a part of a class sets the marks of his pupils and of nobody else") func groups() async throws {
        try await school.story { [school, results] client in
            let director = try await school.reader(school.director, client)
            let division = ["subject": "Биология", "count": "2", "deal": "bySurname", "with": "", "from": "2026-11-02"]
            let home = "/journal/classes/\(school.schoolClass.text)"
            try await expectEqual(director.post(home + "/divisions", division).status, .seeOther)
            let groups = try await school.database.rows(
                "select id from study_group where kind = 'subgroup' order by title", as: UUID.self)
            let field = "teacher-\(groups[0].text)"
            let naming = ["subject": "Биология", "from": "2026-11-02", field: school.stranger.text, "was-\(field)": ""]
            try await expectEqual(director.post(home + "/groups", naming).status, .seeOther)
            let teacher = try await school.reader(school.stranger, client)
            let own = "/journal/groups/\(groups[0].text)/results"
            let other = "/journal/groups/\(groups[1].text)/results"
            let page = try await teacher.get(own + School.biology)
            Self.isWhole(page)
            #expect(page.body.contains("Агапов") && !page.body.contains("Белова"))
            try await expectEqual(teacher.get(other + School.biology).status, .notFound)
            try await expectEqual(teacher.get(results + School.biology).status, .notFound)
            let form = ["subject": "Биология", "year": "2026", "part": "1"]
            let cells = ["cell-\(school.egor.text)": "4 по работам", "cell-\(school.masha.text)": "2 чужая"]
            try await expectEqual(teacher.post(own, form.merging(cells) { $1 }).status, .seeOther)
            try await expectEqual(school.database.rows("select person_id from result", as: UUID.self), [school.egor])
        }
    }

    @Test("two who set marks at once: the second sees what the first has written, and saves again if he means it") func twoAtOnce()
        async throws
    {
        try await school.story { [school, results] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let cell = "cell-\(school.masha.text)"
            let form = ["subject": "Биология", "year": "2026", "part": "1", "was-\(cell)": ""]
            try await expectEqual(director.post(results, form.merging([cell: "4 по работам"]) { $1 }).status, .seeOther)
            let asked = try await teacher.post(results, form.merging([cell: "5 по ответам"]) { $1 })
            expect(asked.status == .unprocessableContent && asked.body.contains("уже поставили «4 по работам»"))
            #expect(asked.body.contains("value=\"5 по ответам\"") && asked.body.contains("value=\"4 по работам\""))
            let again = form.merging([cell: "5 по ответам", "was-\(cell)": "4 по работам"]) { $1 }
            for _ in 1...2 { try await expectEqual(teacher.post(results, again).status, .seeOther) }
            try await expectEqual(school.database.rows("select value || version::text from result", as: String.self), ["52"])
        }
    }

    @Test("a school assesses by its own rules; a wrong number is named beside its field") func rules() async throws {
        try await school.story { [school] client in
            let director = try await school.reader(school.director, client)
            let path = "/journal/schools/\(school.school.text)/assessment-rules"
            let form = ["five": "4,6", "four": "3.6", "three": "2,5", "fewestMarks": "2", "mostMissed": "40"]
            try await expectEqual(director.post(path, form).status, .seeOther)
            let rules = try await school.database.read { [school] in try AssessmentRules.of(school: school.school, in: $0) }
            expectEqual(rules, AssessmentRules(five: 460, four: 360, three: 250, fewestMarks: 2, mostMissed: 40))
            for (field, value) in [("five", "7"), ("four", "4,7"), ("fewestMarks", "-1"), ("mostMissed", "много")] {
                let wrong = try await director.post(path, form.merging([field: value]) { $1 })
                expect(wrong.status == .unprocessableContent && wrong.body.contains("id=\"\(field)-wrong\""), "\(field)")
                #expect(wrong.body.contains("value=\"\(value)\""))
            }
        }
    }

    @Test("the reports of class and teacher follow from the marks of the period, on the page and in the file") func reports()
        async throws
    {
        try await school.story { [school, results] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            let cells = ["cell-\(school.masha.text)": "4 по работам", "cell-\(school.egor.text)": "2 по работам"]
            let form = ["subject": "Биология", "year": "2026", "part": "1"].merging(cells) { $1 }
            try await expectEqual(teacher.post(results, form).status, .seeOther)
            let report = "/journal/classes/\(school.schoolClass.text)/report"
            let page = try await classTeacher.get(report)
            Self.isWhole(page)
            for text in ["Неуспевающие и не аттестованные", "Агапов Егор", "Биология — 2", "50,00\u{a0}%", "40,00"] {
                #expect(page.body.contains(text), "\(text)")
            }
            try await expect(classTeacher.get(report + ".json").body.contains("Агапов Егор (Биология)"))
            let own = try await teacher.get("/journal/report")
            Self.isWhole(own)
            expect(own.body.contains("Биология") && own.body.contains("3,00") && !own.body.contains("История"))
            for (reader, path) in [(classTeacher, report + ".xlsx"), (teacher, "/journal/report.xlsx")] {
                let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
                defer { try? FileManager.default.removeItem(at: file) }
                try await reader.bytes(path).write(to: file)
                let said = try await ChildProcess.run(try TestServers.python, ["-c", Self.reader, file.path])
                    .replacing("\u{A0}", with: " ")
                #expect(said.contains("Биология|0|1|0|1|0|0|3|50|50|40"), "\(said)")
            }
            for stranger in [school.mother, school.stranger] {
                try await expectEqual(school.reader(stranger, client).get(report).status, .notFound)
            }
            for path in ["/journal/gradebook", "/journal/periods"] {
                Self.isWhole(try await school.reader(school.director, client).get(path))
            }
        }
    }

    @Test(
        "JR-15: no word for the parents and no note between teacher and deputy head is in anything that the pupil can open",
        arguments: Seeds.of(0..<4))
    func secrets(seed: Int) async throws {
        try await school.story { [school, card, results] client in
            var dice = SeededGenerator(seed: seed)
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            for step in 1...10 {
                let lesson = ["2026-11-20/3", "2026-11-18/2", "2026-11-13/3"].randomElement(using: &dice) ?? ""
                let mark = ["5", "4 всем-\(step)", "3", "н", "оп", ""].randomElement(using: &dice) ?? ""
                let cell = ["topic": "Тема \(step)", "work": "Работа \(step)", "weight": "3", "cell-\(school.masha.text)": mark]
                _ = try await teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), cell)
                _ = try await teacher.post(
                    school.remarks, ["id": UUID.v7().text, "text": "тайна-\(step)", "for": "parents", "lesson": lesson])
                let value = ["5", "4", "3", "2", "н/а"].randomElement(using: &dice) ?? ""
                let result = [
                    "subject": "Биология", "year": "2026", "part": "1", "cell-cell": "",
                    "cell-\(school.masha.text)": "\(value) тайна-\(step)",
                ]
                let was = try await school.database.rows(
                    "select value || coalesce(' ' || reason, '') from result where not ended", as: String.self)
                _ = try await teacher.post(results, result.merging(["was-cell-\(school.masha.text)": was.first ?? ""]) { $1 })
            }
            let plan = ["subject": "Биология", "lesson": "2026-12-04/3", "title": "Контрольная", "reason": "тайна-плана"]
            try await expectEqual(director.post("/journal/classes/\(school.schoolClass.text)/control-works", plan).status, .seeOther)
            try await expectEqual(school.database.rows("select count(*) from result where reason like 'тайна%'", as: Int.self), [1])

            let parts = try await JournalService.parts(database: school.database)
            let paths = JournalService.routes(parts).routes.filter { $0.method == .get }.map {
                $0.path.replacing("{child}", with: school.masha.text).replacing("{class}", with: school.schoolClass.text)
                    .replacing("{school}", with: school.school.text)
            }
            #expect(paths.count { $0.contains(card) } >= 5)
            for path in paths {
                for period in ["", "?period=2026"] {
                    if path.hasSuffix(".xlsx") {
                        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).xlsx")
                        defer { try? FileManager.default.removeItem(at: file) }
                        guard try await pupil.get(path + period).status == .ok else { continue }
                        try await pupil.bytes(path + period).write(to: file)
                        let said = try await ChildProcess.run(try TestServers.python, ["-c", Self.reader, file.path])
                            .replacing("\u{A0}", with: " ")
                        #expect(said.contains("Биология") && !said.contains("тайна"), "\(path)")
                        continue
                    }
                    for accept in ["text/html", "application/json"] {
                        try await expect(!pupil.get(path + period, accept: accept).body.contains("тайна"), "\(path)")
                    }
                }
            }
            let told = try await school.database.rows(
                "select count(*) from outbox where type <> 'journal.remark.changed.v1' and convert_from(body, 'UTF8') like '%тайна%'",
                as: Int.self)
            expectEqual(told, [0])
        }
    }

    @Test("JR-10: results of earlier years come by a list, once, and are history; a wrong line says what is wrong") func earlierYears()
        async throws
    {
        try await school.story { [school, card] client in
            let list = """
                pupil_number,year,grade,part,subject,value,date
                P1,2025,6,year,Математика,4,
                P1,2025,6,1,Математика,н/а,
                P1,2025,6,3,Математика,5,
                P1,2026,7,1,Биология,5,2026-11-19
                P1,2025,6,year,Математика,5,
                P1,2025,6,лето,Математика,5,
                P9,2025,6,year,Математика,5,
                P1,2025,6,year,История,7,
                P1,завтра,6,year,История,5,
                """
            for _ in 1...2 {
                let report = try await school.database.transaction { [school] tx in
                    try ImportResults(table: NamedRows(text: list)).run(
                        school: school.school, at: School.noon, in: tx, outbox: school.outbox)
                }
                expect(report.taken == 4 && report.bad.map(\.line) == [6, 7, 8, 9, 10], "\(report)")
            }
            try await expectEqual(school.database.rows("select count(*) from outbox", as: Int.self), [4])
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let page = try await mother.get(card + "/all-years")
            Self.isWhole(page)
            #expect(page.body.contains("6 класс, 2025/26") && page.body.contains("7 класс, 2026/27"))
        }
    }

    /// Every sheet of a workbook, a line a row, by an independent reader.
    static let reader = """
        import sys, openpyxl
        for sheet in openpyxl.load_workbook(sys.argv[1]):
            print('#', sheet.title)
            for row in sheet.iter_rows(values_only=True):
                print('|'.join('' if v is None else str(v.date()) if hasattr(v, 'date') else str(v) for v in row))
        """
}
