import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore
@testable import JournalQuizzes

/// Tests on their way from the teacher to a pupil and back. It is Friday, 20 November 2026, 12:47; biology is the third lesson.
@Suite("Tests for pupils", .serialized, .database(JournalService.migrations)) struct QuizTests {
    private let school = School()

    /// A test of one choice, one word and one essay, made by the biologist's own forms; its address.
    private func make(_ teacher: Browser) async throws -> String {
        let made = try #require(try await teacher.post("/journal/quizzes", ["title": "Листья", "once": "a"]).location)
        try await expectEqual(
            teacher.post("/journal/quizzes", ["title": "Листья", "once": "a"]).location, made, "sent twice it is one test")
        let other = try await teacher.post("/journal/quizzes", ["title": "Корни", "once": "a"]).location
        #expect(other != made, "another name, written into the form after Back")
        let questions: [[String: String]] = [
            [
                "kind": "choice", "text": "Где хлорофилл?", "option-0": "в листе", "option-1": "в корне", "option-2": "в семени",
                "right": "0", "points": "2",
            ],
            ["kind": "typed", "text": "Сколько долей у клевера?", "option-0": "3", "option-1": "три", "points": "1"],
            ["kind": "essay", "text": "Зачем листу устьица?", "points": "3"],
        ]
        for question in questions { try await expectEqual(teacher.post("\(made)/questions", question).status, .seeOther) }
        return made
    }

    private func give(_ quiz: String, _ teacher: Browser, _ more: [String: String] = [:]) async throws -> UUID {
        let form = [
            "group": school.schoolClass.text, "subject": "Биология", "from": "2026-11-20", "from-time": "08:00", "until": "2026-11-20",
            "until-time": "18:00", "answers": "yes",
        ].merging(more) { $1 }
        try await expectEqual(teacher.post("\(quiz)/groups", form).status, .seeOther)
        return try #require(try await school.database.rows("select id from assigned_quiz order by id desc limit 1", as: UUID.self).first)
    }

    private static func isWhole(_ seen: Browser.Seen) {
        expectEqual(seen.status, .ok)
        for wrong in ["[[", "{{", " style=", "missing-asset"] { #expect(!seen.body.contains(wrong), "\(wrong)") }
    }

    @Test("TS-01 to TS-05: a test is made, given, taken once, read by the teacher, and stands in the gradebook as a control work")
    func wholeWay() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            let assigned = try await give(quiz, teacher)
            for page in ["/journal/quizzes", quiz, "\(quiz)/questions", "\(quiz)/list", "\(quiz)/groups", "/journal/gradebook"] {
                Self.isWhole(try await teacher.get(page))
            }
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let open = try await masha.get("/journal/tests")
            Self.isWhole(open)
            #expect(open.body.contains("Листья") && open.body.contains("3 вопроса"))
            try await expectEqual(mother.get("/journal/tests").status, .notFound)
            try await expect(!mother.get(school.diary).body.contains("/journal/tests"))

            let begin = "/journal/tests/\(assigned.text)/attempts"
            try await expectEqual(mother.post(begin, ["number": "1"]).status, .notFound)
            let attempt = try #require(try await masha.post(begin, ["number": "1"]).location)
            try await expectEqual(masha.post(begin, ["number": "1"]).location, attempt)
            let page = try await masha.get(attempt)
            Self.isWhole(page)
            try await expectEqual(mother.get(attempt).status, .notFound)
            try await expectEqual(school.reader(school.egor, client, isPupil: true).get(attempt).status, .notFound)

            // Answers come one by one; a late repeat of an older one changes nothing.
            let questions = try await school.database.rows("select id from quiz_question order by place", as: UUID.self)
            let right = try #require(
                page.body.firstMatch(of: /value="([0-9]+)"[^>]*>\s*<label[^>]*>в листе</)?.output.1)
            let leaf = ["shown": questions[0].text, "answer-\(questions[0].text)": String(right), "device": "a", "step": "5"]
            try await expectEqual(masha.post("\(attempt)/answers", leaf, accept: "application/json").status, .noContent)
            let late = ["shown": questions[0].text, "device": "a", "step": "4"]
            try await expectEqual(masha.post("\(attempt)/answers", late, accept: "application/json").status, .noContent)
            try await expect(masha.get(attempt).body.contains("value=\"\(right)\" checked"), "a reload keeps what was answered")

            // With questions left out he is asked once more, and nothing is lost.
            let typed = ["shown": questions[1].text, "answer-\(questions[1].text)": " ТРИ "]
            let unsure = try await masha.post(attempt, typed)
            expectEqual(unsure.location, "\(attempt)?missing=1")
            let again = try await masha.get("\(attempt)?missing=1")
            Self.isWhole(again)
            expect(
                again.body.contains("name=\"sure\"") && again.body.contains("Вопросы без ответа") && again.body.contains("value=\" ТРИ \""))
            let essay = ["shown": questions[2].text, "answer-\(questions[2].text)": "чтобы дышать"]
            for _ in 1...2 { try await expectEqual(masha.post(attempt, essay).status, .seeOther) }
            try await expectEqual(masha.post("\(attempt)/answers", typed, accept: "application/json").status, .conflict)
            let over = try await masha.get(attempt)
            Self.isWhole(over)
            #expect(!over.body.contains("в листе"))
            try await expectEqual(masha.post(begin, ["number": "1"]).location, attempt, "the same form once more is no second attempt")
            try await expectEqual(masha.post(begin, ["number": "2"]).status, .conflict)

            let results = "/journal/quiz-results/\(assigned.text)"
            let table = try await teacher.get(results)
            Self.isWhole(table)
            #expect(table.body.contains("3 из 6") && table.body.contains("1 ответ ждёт"))
            let reading = try await teacher.get("\(results)/answers")
            Self.isWhole(reading)
            let field = try #require(reading.body.firstMatch(of: /name="(points-[^"]+)"/)?.output.1)
            try await expectEqual(teacher.post("\(results)/answers", [String(field): "4"]).status, .unprocessableContent)
            try await expectEqual(teacher.post("\(results)/answers", [String(field): "3"]).status, .seeOther)
            try await expect(teacher.get(results).body.contains("6 из 6"))

            let mark = "mark-\(school.masha.text)"
            for wrong in ["семь", "1"] {
                try await expectEqual(teacher.post("\(results)/marks", [mark: wrong]).status, .unprocessableContent, "\(wrong)")
            }
            let form = [mark: "5", "to": "gradebook", "lesson": "2026-11-20/3"]
            for _ in 1...2 { try await expectEqual(teacher.post("\(results)/marks", form).status, .seeOther) }
            try await expectEqual(
                school.database.rows("select value || ' ' || comment from mark where not ended", as: String.self), ["5 6 из 6"])
            try await expectEqual(school.database.rows("select version from mark", as: Int64.self), [Int64(1)], "once")
            try await expect(mother.get(school.diary).body.contains("Контрольная работа: Листья"))
            let works = try await teacher.get(
                "/journal/classes/\(school.schoolClass.text)/control-works?subject=\("Биология".percentEncoded)")
            #expect(works.body.contains("Контрольная работа: Листья"))
            Self.isWhole(try await teacher.get(results))
            // What stood in the lesson stays: another mark of it is corrected by the same form.
            try await school.letMarksStand()
            try await expectEqual(teacher.post("\(results)/marks", [mark: "4", "to": "gradebook"]).status, .seeOther)
            try await expectEqual(school.database.rows("select value || previous from mark", as: String.self), ["45"])
            try await expectEqual(school.reader(school.stranger, client).get(results).status, .notFound)
        }
    }

    @Test("what cannot be kept whole is refused, and an unreadable pupil never means everybody") func refusals() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            let long = String(repeating: "я", count: 301)
            let question = try await teacher.post(
                "\(quiz)/questions", ["kind": "choice", "text": "Где?", "option-0": "тут", "option-3": long, "right": "0"])
            expect(question.status == .unprocessableContent && question.body.contains("id=\"option-3-wrong\">Напишите не больше 300"))
            #expect(question.body.contains("value=\"\(long)\"") && question.body.contains("value=\"0\" checked"))
            let forOne = [
                "group": school.schoolClass.text, "subject": "Биология", "from": "2026-11-20", "from-time": "8:00", "until": "2026-11-20",
                "until-time": "18:00", "pupil": "Маша",
            ]
            try await expectEqual(teacher.post("\(quiz)/groups", forOne).status, .badRequest)

            let assigned = try await give(quiz, teacher)
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let attempt = try #require(try await masha.post("/journal/tests/\(assigned.text)/attempts").location)
            let essay = try #require(
                try await school.database.rows("select id from quiz_question where kind = 'essay'", as: UUID.self).first)
            for (count, status) in [(4000, HTTPResponse.Status.noContent), (4001, .unprocessableContent)] {
                let form = ["shown": essay.text, "answer-\(essay.text)": String(repeating: "я", count: count)]
                try await expectEqual(masha.post("\(attempt)/answers", form, accept: "application/json").status, status)
            }
            try await expectEqual(school.database.rows("select count(*) from quiz_answer", as: Int.self), [1])
        }
    }

    @Test("TS-02: only whom it was given to, and only while it is open; who comes too late hears so in plain words")
    func periods() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let assigned = try await give(try await make(teacher), teacher, ["pupil": school.masha.text])
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let egor = try await school.reader(school.egor, client, isPupil: true)
            let begin = "/journal/tests/\(assigned.text)/attempts"
            try await expect(!egor.get("/journal/tests").body.contains("Листья"))
            try await expectEqual(egor.post(begin).status, .notFound)
            let attempt = try #require(try await masha.post(begin).location)
            let question = try #require(
                try await school.database.rows("select id from quiz_question where kind = 'typed'", as: UUID.self).first)
            let answer = ["shown": question.text, "answer-\(question.text)": "3"]
            try await expectEqual(masha.post("\(attempt)/answers", answer, accept: "application/json").status, .noContent)

            let hour: TimeInterval = 3600
            try await school.database.execute("update assigned_quiz set closes_at = \(School.noon - hour)")
            try await school.database.execute(
                "update quiz_attempt set started_at = \(School.noon - 2 * hour), ends_at = \(School.noon - hour)")
            let late = try await masha.post(attempt, ["shown": question.text, "answer-\(question.text)": "4"])
            expect(late.status == .conflict && late.body.contains("Тест уже закончился"))
            try await expectEqual(masha.post(begin, ["number": "2"]).status, .conflict)
            try await expectEqual(
                school.database.rows("select words from quiz_answer", as: String.self), ["3"], "what was saved in time counts")
            try await expect(teacher.get("/journal/quiz-results/\(assigned.text)").body.contains("1 из 6"))

            // One more attempt, with a reason, for whoever lost the connection.
            let more = ["person": school.masha.text, "reason": "Пропала связь", "once": "b"]
            for _ in 1...2 {
                try await expectEqual(teacher.post("/journal/quiz-results/\(assigned.text)/attempts", more).status, .seeOther)
            }
            let days = ["from": "2026-11-20", "from-time": "8:00", "until": "2026-11-21", "until-time": "8:00", "answers": "no"]
            try await expectEqual(teacher.post("/journal/quiz-results/\(assigned.text)", days).status, .seeOther)
            let second = try #require(try await masha.post(begin, ["number": "2"]).location)
            #expect(second != attempt)
            try await expectEqual(masha.post(second, ["sure": "1"]).status, .seeOther)
            try await expectEqual(masha.post(begin, ["number": "3"]).status, .conflict)
        }
    }

    @Test("TS-02: given again after Back with other days it is the same test on those days, also for whoever writes it")
    func givenAgain() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            let assigned = try await give(quiz, teacher, ["once": "c"])
            let masha = try await school.reader(school.masha, client, isPupil: true)
            try await expectEqual(masha.post("/journal/tests/\(assigned.text)/attempts").status, .seeOther)
            try await expectEqual(give(quiz, teacher, ["once": "c", "until-time": "15:30", "answers": "no"]), assigned)
            let given = try await school.database.rows(
                "select to_char(closes_at at time zone 'Europe/Moscow', 'HH24:MI') from assigned_quiz where not shows_answers",
                as: String.self)
            expectEqual(given, ["15:30"])
            let attempts = try await school.database.rows(
                "select to_char(ends_at at time zone 'Europe/Moscow', 'HH24:MI') from quiz_attempt", as: String.self)
            expectEqual(attempts, ["15:30"])
        }
    }

    @Test("TS-03: other minutes reach a pupil who is writing, within the test's hours, and fewer never end his work at once")
    func minutes() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            try await expectEqual(teacher.post(quiz, ["title": "Листья", "minutes": "20"]).status, .seeOther)
            let assigned = try await give(quiz, teacher)
            for pupil in [school.masha, school.egor] {
                _ = try await school.reader(pupil, client, isPupil: true).post("/journal/tests/\(assigned.text)/attempts")
            }
            try await school.database.execute("update quiz_attempt set handed_in_at = started_at where person_id = \(school.egor)")
            for (minutes, end) in [("40", "13:27"), ("600", "18:00"), ("1", "12:52"), ("", "18:00")] {
                try await expectEqual(teacher.post(quiz, ["title": "Листья", "minutes": minutes]).status, .seeOther)
                let ends = try await school.database.rows(
                    "select to_char(ends_at at time zone 'Europe/Moscow', 'HH24:MI') from quiz_attempt order by handed_in_at nulls first",
                    as: String.self)
                expectEqual(ends, [end, "13:07"], "\(minutes)")
            }
        }
    }

    @Test("TS-05: the page says where saved marks are, and they go into the gradebook as the kind of work that was chosen")
    func kindOfWork() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let results = "/journal/quiz-results/\(try await give(try await make(teacher), teacher).text)"
            func page(after form: [String: String]) async throws -> String {
                try await teacher.get(try #require(try await teacher.post("\(results)/marks", form).location)).body
            }
            let mark = "mark-\(school.masha.text)"
            let notThere = "в журнале её нет"
            let saved = try await page(after: [mark: "5"])
            expect(saved.contains("Сохранено. 1 оценка") && saved.contains(notThere) && saved.contains("value=\"test\" selected"))
            let form = [mark: "5", "to": "gradebook", "lesson": "2026-11-20/3", "kind": "homework"]
            try await expectEqual(teacher.post("\(results)/marks", form.merging(["kind": "x"]) { $1 }).status, .unprocessableContent)
            let written = try await page(after: form)
            expect(
                written.contains("Сохранено. Оценки стоят в журнале") && !written.contains(notThere) && !written.contains("name=\"kind\""))
            let works = try await school.database.rows("select title || ' ' || tenths from further_work", as: String.self)
            expectEqual(works, ["Домашняя работа: Листья 10"])
            try await expect(page(after: [mark: "4"]).contains(notThere))
        }
    }

    @Test("TS-05: on the day of her move a pupil has the test of her former class, and its mark") func dayOfMove() async throws {
        try await school.story { [self] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let assigned: UUID = try await give(try await make(teacher), teacher)
            let results: String = "/journal/quiz-results/\(assigned.text)"
            let other: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "А")
            let moved: PupilChanged = PupilChanged(
                personID: school.masha, version: 2, schoolID: school.school, classID: other.classID, accountNumber: "1", pupilCode: "1",
                since: School.today,
                pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: School.today - 1)],
                begunDays: [BegunDay(day: School.today, schoolID: school.school, classID: school.schoolClass)])
            try await school.database.transaction { tx in
                try Directory.apply([Told(other)], in: tx)
                try Directory.apply([Told(moved)], in: tx)
            }
            let form: [String: String] = ["mark-\(school.masha.text)": "5", "to": "gradebook", "lesson": "2026-11-20/3"]
            try await expectEqual(teacher.post("\(results)/marks", form).status, .seeOther)
            try await expectEqual(school.database.rows("select value from mark where not ended", as: String.self), ["5"])
            let listed: [Int] = try await school.database.read { [school] tx in
                let today: Int = try AssignedQuiz.of(school.masha, on: School.today, at: School.noon, in: tx).count
                let tomorrow: Int = try AssignedQuiz.of(school.masha, on: School.today + 1, at: School.noon, in: tx).count
                return [today, tomorrow]
            }
            expectEqual(listed, [1, 0])
            let masha: Browser = try await school.reader(school.masha, client, isPupil: true)
            try await expectEqual(masha.post("/journal/tests/\(assigned.text)/attempts", ["number": "1"]).status, .seeOther)
        }
    }

    @Test("TS-05, HM-7: marks go into the journal of a pupil's own subject, by that subject's grading") func ownSubject() async throws {
        try await school.story { [self] client in
            let entry: [String: String] = [
                "subject": "Биология", "way": "individually", "teacher": school.biologist.text, "times": "чт 16:00–16:45",
                "from": "2026-11-09", "last": "2026-12-28", "anyway": "1",
            ]
            let curriculum: String = "/journal/schools/\(school.school.text)/curricula/\(school.masha.text)/subject"
            try await expectEqual(school.reader(school.director, client).post(curriculum, entry).status, .seeOther)
            let group: UUID = GroupOfOne.id(of: school.masha, learning: "Биология", at: school.school, inYearWith: School.today)
            let teacher: Browser = try await school.reader(school.biologist, client)
            let results: String = "/journal/quiz-results/\(try await give(make(teacher), teacher, ["group": group.text]).text)"
            try await expect(teacher.get(results).body.contains("четверг, 16:00–16:45"))
            func send(_ mark: String) async throws -> HTTPResponse.Status {
                let form: [String: String] = ["mark-\(school.masha.text)": mark, "to": "gradebook", "lesson": "2026-11-19/15"]
                return try await teacher.post("\(results)/marks", form).status
            }
            for mark in ["5", "4"] { try await expectEqual(send(mark), .seeOther) }
            let book: String = "/journal/groups/\(group.text)/gradebook"
            try await expect(teacher.get(results).body.contains(book))
            try await expect(teacher.get(book).body.contains("4,00"))
            try await school.database.execute("insert into subject_setting values (\(school.school), 'Биология', 7, 2026, 'pass', false)")
            try await expectEqual(send("3"), .unprocessableContent)
        }
    }

    /// Turns the right answers of all choices round, and puts other words for those that are typed.
    private func turnRound() async throws {
        let questions = try await school.database.read { tx in
            try QuizQuestion.all(try tx.rows("select id from quiz_question", as: UUID.self), in: tx)
        }
        for var question in questions {
            let flags = question.options.map(\.isRight)
            for place in question.options.indices {
                question.options[place].isRight = question.kind == .typed || flags[(place + 1) % flags.count]
                if question.kind == .typed { question.options[place].text += " тайна" }
            }
            try await school.database.execute("update quiz_question set options = \(JSON(question.options)) where id = \(question.id)")
        }
    }

    @Test(
        "right answers reach a pupil after the end alone, and only if the teacher allows it: page, JSON and export",
        arguments: Seeds.of(0..<6))
    func secrecy(seed: Int) async throws {
        try await school.story { [self] client in
            var dice = SeededGenerator(seed: seed)
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            let rows = (0..<Int.random(in: 1...5, using: &dice)).map { number in
                let answers = (0..<Int.random(in: 2...5, using: &dice)).map {
                    "\($0 == 0 || dice.chance(40) ? "+" : "-") вариант \(number)-\($0)"
                }
                return "Вопрос \(number)\n" + (answers + ["- лишний \(number)"]).shuffled(using: &dice).joined(separator: "\n")
            }
            try await expectEqual(teacher.post("\(quiz)/list", ["text": rows.joined(separator: "\n\n")]).status, .seeOther)
            let isAllowed = dice.chance(50)
            let assigned = try await give(quiz, teacher, ["answers": isAllowed ? "yes" : "no"])
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let attempt = try #require(try await masha.post("/journal/tests/\(assigned.text)/attempts").location)
            // What a pupil gets does not depend on what is right: were it otherwise, he would read the same.
            func read() async throws -> [String] {
                var seen: [String] = []
                for path in [attempt, "/journal/tests", "/journal/kept"] {
                    for accept in ["text/html", "application/json"] { seen.append(try await masha.get(path, accept: accept).body) }
                }
                return seen
            }
            func isHidden(_ when: String) async throws {
                let before = try await read()
                #expect(before[0].contains("Листья") && before[5].contains("quiz_attempt"))
                try await turnRound()
                try await expectEqual(read(), before, "\(when)")
                #expect(!before.joined().contains("тайна"), "\(when)")
            }
            try await isHidden("while he writes")
            try await expectEqual(masha.post(attempt, ["sure": "1"]).status, .seeOther)
            try await isHidden("when he has handed in and others still write")
            try await school.database.execute("update assigned_quiz set closes_at = \(School.noon - 60)")
            if isAllowed {
                try await expect(masha.get(attempt).body.contains("тайна"))
                try await expect(masha.get("/journal/tests").body.contains(attempt))
            } else {
                try await isHidden("after the end")
            }
        }
    }

    @Test("right answers wait for the last to whom the same test is given, whatever its teacher allows")
    func laterGroup() async throws {
        try await school.story { [self] client in
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            let assigned = try await give(quiz, teacher, ["pupil": school.masha.text])
            _ = try await give(quiz, teacher, ["pupil": school.egor.text, "until": "2026-11-21"])
            let masha = try await school.reader(school.masha, client, isPupil: true)
            let attempt = try #require(try await masha.post("/journal/tests/\(assigned.text)/attempts").location)
            try await expectEqual(masha.post(attempt, ["sure": "1"]).status, .seeOther)

            let later = "Верные ответы появятся здесь, когда тест напишут все"
            try await school.database.execute("update assigned_quiz set closes_at = \(School.noon - 60) where id = \(assigned)")
            let own = try await masha.get(attempt)
            Self.isWhole(own)
            #expect(own.body.contains(later) && !own.body.contains("в листе"))
            let list = try await masha.get("/journal/tests")
            #expect(list.body.contains(later) && !list.body.contains(attempt))

            try await school.database.execute("update assigned_quiz set closes_at = \(School.noon - 60)")
            let over = try await masha.get(attempt)
            #expect(over.body.contains("в листе") && !over.body.contains(later))
            try await expect(masha.get("/journal/tests").body.contains(attempt))
        }
    }

    @Test("TS-03: however a pupil begins, hands in and repeats, he has no more attempts than there are", arguments: Seeds.of(0..<6))
    func attempts(seed: Int) async throws {
        try await school.story { [self] client in
            var dice = SeededGenerator(seed: seed)
            let most = Int.random(in: 1...3, using: &dice)
            let teacher = try await school.reader(school.biologist, client)
            let quiz = try await make(teacher)
            try await expectEqual(
                teacher.post(quiz, ["title": "Листья", "attempts": "\(most)", "asked": "2", "minutes": "20"]).status, .seeOther)
            let begin = "/journal/tests/\(try await give(quiz, teacher).text)/attempts"
            let masha = try await school.reader(school.masha, client, isPupil: true)
            var known: Set<String> = []
            for _ in 0..<12 {
                let number = Int.random(in: 1...4, using: &dice)
                async let first = masha.post(begin, ["number": "\(number)"])
                async let second = masha.post(begin, ["number": "\(number)"])
                let seen = try await [first, second]
                expectEqual(seen[0].location, seen[1].location, "two presses at once")
                if let attempt = seen[0].location {
                    known.insert(attempt)
                    try await expectEqual(masha.get(attempt).status, .ok)
                    if dice.chance(50) { _ = try await masha.post(attempt, ["sure": "1"]) }
                }
            }
            #expect(known.count <= most)
            try await expectEqual(school.database.rows("select distinct cardinality(question_ids) from quiz_attempt", as: Int.self), [2])
        }
    }
}
