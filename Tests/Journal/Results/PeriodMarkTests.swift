import Directory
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

/// Who sets the marks of a period, what reports say of the missing ones, and closing by mistake. Today is Friday, 20 November 2026.
@Suite("Marks of a period that somebody meant", .serialized, .database(JournalService.migrations)) struct PeriodMarkTests {
    private let school = School()
    private var home: String { "/journal/classes/\(school.schoolClass.text)" }
    private var masha: String { "cell-\(school.masha.text)" }
    private var egor: String { "cell-\(school.egor.text)" }

    private func set(_ who: Browser, _ subject: String, _ fields: [String: String]) async throws -> Browser.Seen {
        try await who.post(home + "/results", ["subject": subject, "year": "2026", "part": "1"].merging(fields) { $1 })
    }

    private func results() async throws -> [String] {
        try await school.database.rows(
            "select value || coalesce(' was ' || previous, '') from result where not ended order by 1", as: String.self)
    }

    private func lesson(_ place: String) -> String { school.lesson.replacing("2026-11-20/3", with: place) }

    @Test("FM-3: «set what is proposed» gives nobody «н/а», and names the pupils whom it leaves out") func fill() async throws {
        try await school.story { [school, home, masha, egor] client in
            let teacher = try await school.reader(school.biologist, client)
            for place in ["2026-11-20/3", "2026-11-18/2", "2026-11-13/3"] {
                #expect(try await teacher.post(lesson(place), [masha: "4"]).status == .seeOther)
            }
            #expect(try await set(teacher, "Биология", ["fill": "1"]).status == .seeOther)
            #expect(try await results() == ["4"])
            let page = try await teacher.get(home + "/results" + School.biology).body
            #expect(page.contains("<b>Агапов Егор</b>") && !page.contains("name=\"fill\""))
            #expect(try await set(teacher, "Биология", [egor: "н/а"]).status == .seeOther)
            #expect(try await results() == ["4", "н/а"])
        }
    }

    @Test("FM-1: the class teacher is warned of a «2» until the period's mark is set") func riskEnds() async throws {
        try await school.story { [school, home, masha] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            #expect(try await teacher.post(lesson("2026-11-18/2"), [masha: "2"]).status == .seeOther)
            #expect(try await classTeacher.get(home + "/today").body.contains("Риск двойки"))
            #expect(try await set(teacher, "Биология", [masha: "3 пересдала"]).status == .seeOther)
            #expect(try await !classTeacher.get(home + "/today").body.contains("Риск двойки"))
        }
    }

    @Test("FM-2: a class teacher sets her own subject, and only reads another teacher's") func anothersSubject() async throws {
        try await school.story { [school, home, masha] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let page = try await classTeacher.get(home + "/results" + School.biology)
            #expect(page.status == .ok && page.body.contains("выставляет учитель предмета") && !page.body.contains("data-cell"))
            #expect(try await set(classTeacher, "Биология", [masha: "5 так решила"]).status == .unprocessableContent)
            #expect(try await results() == [])
            #expect(try await classTeacher.get(home + "/results").body.contains("name=\"subject\" value=\"История\""))
            #expect(try await set(classTeacher, "История", [masha: "5 по работам"]).status == .seeOther)
            #expect(try await set(school.reader(school.director, client), "Биология", [masha: "4 по работам"]).status == .seeOther)
        }
    }

    @Test("a class teacher's own report is about the subject that she teaches")
    func ownSubject() async throws {
        try await school.story { [school] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let report = try await classTeacher.get("/journal/report").body
            #expect(report.contains("История") && !report.contains("Биология"))
            #expect(try await school.reader(school.director, client).get("/journal/report").body.contains("Биология"))
        }
    }

    @Test("FM-9: behaviour is set for everybody at once, under a hint with the school's scale") func behaviour() async throws {
        try await school.story { [school, home, egor] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let page = try await classTeacher.get(home + "/results?subject=" + Behaviour.subject.percentEncoded).body
            #expect(page.contains("name=\"all\"") && page.contains("зач, незач") && !page.contains("н/а"))
            #expect(try await set(classTeacher, Behaviour.subject, ["all": "5"]).status == .unprocessableContent)
            #expect(try await set(classTeacher, "История", ["all": "зач"]).status == .unprocessableContent)
            #expect(try await set(classTeacher, Behaviour.subject, ["all": "зач", egor: "незач"]).status == .seeOther)
            #expect(try await results() == ["зач", "незач"])
        }
    }

    @Test("a report says which marks it lacks, and «н/а» weighs 7 in the class's СОУ") func reports() async throws {
        try await school.story { [school, home, masha, egor] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            func report() async throws -> String { try await classTeacher.get(home + "/report").body.replacing("\u{A0}", with: " ") }
            #expect(try await set(teacher, "Биология", [masha: "5 по работам"]).status == .seeOther)
            var page = try await report()
            #expect(page.contains("не выставлено 3 оценки (Биология — 1, История — 2)"), "a gradebook without any mark is counted")
            #expect(try await teacher.get("/journal/report").body.contains("не выставлена 1"))
            #expect(try await classTeacher.post(lesson("2026-11-20/4"), [masha: "4"]).status == .seeOther)
            #expect(try await report().contains("не выставлено 3 оценки (Биология — 1, История — 2)"))
            #expect(try await school.reader(school.director, client).get("/journal/periods").body.contains("не выставлено 3"))
            #expect(try await set(teacher, "Биология", [egor: "н/а"]).status == .seeOther)
            #expect(try await set(classTeacher, "История", [masha: "5 по работам", egor: "4 по работам"]).status == .seeOther)
            page = try await report()
            #expect(!page.contains("Отчёт неполный") && !page.contains("Не учтены") && page.contains("53,50"), "(100 + 7) : 2")
        }
    }

    @Test("BY-14: closing warns of lessons to come and can be taken back; what families have read is still only corrected")
    func takenBack() async throws {
        let closing = "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7"
        let withdrawal = closing.replacing("closings", with: "closings/withdrawal")
        try await school.story { [school, masha] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            #expect(try await teacher.post(school.lesson, [masha: "3"]).status == .seeOther)
            #expect(try await set(teacher, "Биология", [masha: "3 по работам"]).status == .seeOther)
            // Five Wednesdays with one lesson and five Fridays with two.
            let periods = try await director.get("/journal/periods").body.replacing("\u{A0}", with: " ")
            #expect(periods.contains("впереди ещё 15 уроков, последний — 25 декабря"))
            #expect(try await director.post(withdrawal, ["reason": "рано"]).status == .badRequest, "it is not closed")
            #expect(try await director.post(closing).status == .seeOther)
            #expect(try await teacher.post(withdrawal, ["reason": "рано"]).status == .notFound)
            #expect(try await director.post(withdrawal, ["reason": ""]).body.contains("id=\"back-7-wrong\""))
            for _ in 1...2 { #expect(try await director.post(withdrawal, ["reason": "не та четверть"]).status == .seeOther) }
            #expect(try await school.database.rows("select count(*) from period_opening", as: Int.self) == [1])
            let open = try await director.get("/journal/periods").body
            #expect(open.contains("не та четверть") && open.contains("Закрыть период") && !open.contains("Отменить закрытие"))
        }
        // Later than any opening could last.
        try await school.serve(at: School.noon.addingTimeInterval(70 * 86_400)) { [school, masha, egor] client in
            let teacher = try await school.reader(school.biologist, client)
            for mark in ["4", "5"] { #expect(try await teacher.post(school.lesson, [egor: mark]).status == .seeOther) }
            #expect(try await teacher.post(school.lesson, [masha: "4"]).body.contains("id=\"reason-wrong\""))
            #expect(try await teacher.post(school.lesson, [masha: "4", "reason": "опечатка"]).status == .seeOther)
            #expect(try await teacher.post(school.lesson, [masha: "5"]).status == .unprocessableContent)
            #expect(try await set(teacher, "Биология", [egor: "4 по работам"]).status == .seeOther)
            let was = ["was-\(masha)": "3 по работам", "was-\(egor)": "4 по работам", egor: "5 по работам"]
            #expect(try await set(teacher, "Биология", was.merging([masha: "4"]) { $1 }).body.contains("Семьи уже видели эту оценку"))
            #expect(try await set(teacher, "Биология", was.merging([masha: "4 пересчёт"]) { $1 }).status == .seeOther)
            #expect(try await results() == ["4 was 3", "5"])
            #expect(try await school.reader(school.director, client).post(closing).status == .seeOther)
            #expect(try await teacher.post(school.lesson, [egor: "3"]).body.contains("Этот период закрыт"))
        }
    }

    @Test("JR-12: a teacher asks for a control work that a norm refuses; the deputy head declines or allows it") func request() async throws
    {
        try await school.story { [school, home] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let (works, calendar) = (home + "/control-works", "/journal/children/\(school.masha.text)/results/control-works")
            var form = ["subject": "Биология", "lesson": "2026-12-04/3", "title": "Корень"]
            #expect(try await teacher.post(works, form).body.contains("Попросить завуча"))
            form["ask"] = "1"
            #expect(try await teacher.post(works, form).body.contains("id=\"reason-wrong\""))
            form["reason"] = "всего два урока"
            for _ in 1...2 { #expect(try await teacher.post(works, form).status == .seeOther) }
            #expect(try await teacher.get(works).body.contains("Ждёт ответа завуча"))
            #expect(try await !mother.get(calendar).body.contains("Корень"))
            let page = try await director.get(works).body
            #expect(page.contains("всего два урока · первый или последний урок"))
            let answer = String(try #require(page.firstMatch(of: /action="([^"]+\/answer)"/)?.output.1))
            let withdrawal = answer.replacing("/answer", with: "/request-withdrawal")
            #expect(try await teacher.post(answer, ["allows": "yes"]).status == .notFound)
            #expect(try await school.reader(school.classTeacher, client).post(withdrawal).status == .notFound)
            #expect(try await teacher.post(withdrawal).status == .seeOther)
            #expect(try await director.post(answer, ["allows": "yes"]).body.contains("больше не ждёт ответа"))

            #expect(try await teacher.post(works, form).status == .seeOther)
            #expect(try await director.post(answer, ["allows": "no", "answer": "в этот день олимпиада"]).status == .seeOther)
            #expect(try await teacher.get(works).body.contains("Завуч не разрешает: в этот день олимпиада"))
            #expect(try await teacher.post(works, form).status == .seeOther)
            for _ in 1...2 { #expect(try await director.post(answer, ["allows": "yes"]).status == .seeOther) }
            #expect(try await mother.get(calendar).body.contains("Корень"))
            #expect(try await school.database.rows("select planned_by from control_work", as: UUID.self) == [school.biologist])
            let told = try await school.database.rows(
                "select count(*) from outbox where type = 'journal.control-work-request.changed.v1'", as: Int.self)
            #expect(told == [6], "asked three times; taken back, declined, allowed")
        }
    }
}
