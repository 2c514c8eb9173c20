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
                try await expectEqual(teacher.post(lesson(place), [masha: "4"]).status, .seeOther)
            }
            try await expectEqual(set(teacher, "Биология", ["fill": "1"]).status, .seeOther)
            try await expectEqual(results(), ["4"])
            let page = try await teacher.get(home + "/results" + School.biology).body
            #expect(page.contains("<b>Агапов Егор</b>") && !page.contains("name=\"fill\""))
            try await expectEqual(set(teacher, "Биология", [egor: "н/а"]).status, .seeOther)
            try await expectEqual(results(), ["4", "н/а"])
        }
    }

    @Test("FM-1: a pupil's page names the subject at risk to his class teacher, and not to a teacher of one subject")
    func riskOnPupilPage() async throws {
        try await school.story { [school, masha] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let classTeacher: Browser = try await school.reader(school.classTeacher, client)
            let fragment: String = "/journal/children/\(school.masha.text)/overview"
            try await expect(!classTeacher.get(fragment).body.contains("Риск двойки"))
            try await expectEqual(teacher.post(lesson("2026-11-18/2"), [masha: "2"]).status, .seeOther)
            let shown: String = try await classTeacher.get(fragment).body
            expect(shown.contains("Риск двойки") && shown.contains("Биология 2"))
            let withheld: Browser.Seen = try await teacher.get(fragment, accept: "application/json")
            expect(withheld.status == .ok && withheld.body.contains("\"risks\":[]") && !withheld.body.contains("\"state\""))
        }
    }

    @Test("FM-1: the class teacher is warned of a «2» until the period's mark is set") func riskEnds() async throws {
        try await school.story { [school, home, masha] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            try await expectEqual(teacher.post(lesson("2026-11-18/2"), [masha: "2"]).status, .seeOther)
            try await expect(classTeacher.get(home + "/today").body.contains("Риск двойки"))
            try await expectEqual(set(teacher, "Биология", [masha: "3 пересдала"]).status, .seeOther)
            try await expect(!classTeacher.get(home + "/today").body.contains("Риск двойки"))
        }
    }

    @Test("FM-2: a class teacher sets her own subject, and only reads another teacher's") func anothersSubject() async throws {
        try await school.story { [school, home, masha] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let page = try await classTeacher.get(home + "/results" + School.biology)
            expect(page.status == .ok && page.body.contains("выставляет учитель предмета") && !page.body.contains("data-cell"))
            try await expectEqual(set(classTeacher, "Биология", [masha: "5 так решила"]).status, .unprocessableContent)
            try await expectEqual(results(), [])
            try await expect(classTeacher.get(home + "/results").body.contains("name=\"subject\" value=\"История\""))
            try await expectEqual(set(classTeacher, "История", [masha: "5 по работам"]).status, .seeOther)
            try await expectEqual(set(school.reader(school.director, client), "Биология", [masha: "4 по работам"]).status, .seeOther)
        }
    }

    @Test("a class teacher's own report is about the subject that she teaches")
    func ownSubject() async throws {
        try await school.story { [school] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let report = try await classTeacher.get("/journal/report").body
            #expect(report.contains("История") && !report.contains("Биология"))
            try await expect(school.reader(school.director, client).get("/journal/report").body.contains("Биология"))
        }
    }

    @Test("FM-9: behaviour is set for everybody at once, under a hint with the school's scale") func behaviour() async throws {
        try await school.story { [school, home, egor] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let page = try await classTeacher.get(home + "/results?subject=" + Behaviour.subject.percentEncoded).body
            expect(page.contains("name=\"all\"") && page.contains("зач, незач") && !page.contains("н/а"))
            try await expectEqual(set(classTeacher, Behaviour.subject, ["all": "5"]).status, .unprocessableContent)
            try await expectEqual(set(classTeacher, "История", ["all": "зач"]).status, .unprocessableContent)
            try await expectEqual(set(classTeacher, Behaviour.subject, ["all": "зач", egor: "незач"]).status, .seeOther)
            try await expectEqual(results(), ["зач", "незач"])
        }
    }

    @Test("a report says which marks it lacks, and «н/а» weighs 7 in the class's СОУ") func reports() async throws {
        try await school.story { [school, home, masha, egor] client in
            let teacher = try await school.reader(school.biologist, client)
            let classTeacher = try await school.reader(school.classTeacher, client)
            func report() async throws -> String { try await classTeacher.get(home + "/report").body.replacing("\u{A0}", with: " ") }
            try await expectEqual(set(teacher, "Биология", [masha: "5 по работам"]).status, .seeOther)
            var page = try await report()
            #expect(page.contains("не выставлено 3 оценки (Биология — 1, История — 2)"), "a gradebook without any mark is counted")
            try await expect(teacher.get("/journal/report").body.contains("не выставлена 1"))
            try await expectEqual(classTeacher.post(lesson("2026-11-20/4"), [masha: "4"]).status, .seeOther)
            try await expect(report().contains("не выставлено 3 оценки (Биология — 1, История — 2)"))
            try await expect(school.reader(school.director, client).get("/journal/periods").body.contains("не выставлено 3"))
            try await expectEqual(set(teacher, "Биология", [egor: "н/а"]).status, .seeOther)
            try await expectEqual(set(classTeacher, "История", [masha: "5 по работам", egor: "4 по работам"]).status, .seeOther)
            page = try await report()
            expect(!page.contains("Отчёт неполный") && !page.contains("Не учтены") && page.contains("53,50"), "(100 + 7) : 2")
        }
    }

    @Test("BY-14: closing warns of lessons to come and can be taken back; what families have read is still only corrected")
    func takenBack() async throws {
        let closing = "/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7"
        let withdrawal = closing.replacing("closings", with: "closings/withdrawal")
        try await school.story { [school, masha] client in
            let teacher = try await school.reader(school.biologist, client)
            let director = try await school.reader(school.director, client)
            try await expectEqual(teacher.post(school.lesson, [masha: "3"]).status, .seeOther)
            try await expectEqual(set(teacher, "Биология", [masha: "3 по работам"]).status, .seeOther)
            // Five Wednesdays with one lesson and five Fridays with two.
            let periods = try await director.get("/journal/periods").body.replacing("\u{A0}", with: " ")
            #expect(periods.contains("впереди ещё 15 уроков, последний — 25 декабря"))
            try await expectEqual(director.post(withdrawal, ["reason": "рано"]).status, .badRequest, "it is not closed")
            try await expectEqual(director.post(closing).status, .seeOther)
            try await expectEqual(teacher.post(withdrawal, ["reason": "рано"]).status, .notFound)
            try await expect(director.post(withdrawal, ["reason": ""]).body.contains("id=\"back-7-wrong\""))
            for _ in 1...2 { try await expectEqual(director.post(withdrawal, ["reason": "не та четверть"]).status, .seeOther) }
            try await expectEqual(school.database.rows("select count(*) from period_opening", as: Int.self), [1])
            let open = try await director.get("/journal/periods").body
            expect(open.contains("не та четверть") && open.contains("Закрыть период") && !open.contains("Отменить закрытие"))
        }
        // Later than any opening could last.
        try await school.serve(at: School.noon.addingTimeInterval(70 * 86_400)) { [school, masha, egor] client in
            let teacher = try await school.reader(school.biologist, client)
            for mark in ["4", "5"] { try await expectEqual(teacher.post(school.lesson, [egor: mark]).status, .seeOther) }
            try await expect(teacher.post(school.lesson, [masha: "4"]).body.contains("id=\"reason-wrong\""))
            try await expectEqual(teacher.post(school.lesson, [masha: "4", "reason": "опечатка"]).status, .seeOther)
            try await expectEqual(teacher.post(school.lesson, [masha: "5"]).status, .unprocessableContent)
            try await expectEqual(set(teacher, "Биология", [egor: "4 по работам"]).status, .seeOther)
            let was = ["was-\(masha)": "3 по работам", "was-\(egor)": "4 по работам", egor: "5 по работам"]
            try await expect(set(teacher, "Биология", was.merging([masha: "4"]) { $1 }).body.contains("Семьи уже видели эту оценку"))
            try await expectEqual(set(teacher, "Биология", was.merging([masha: "4 пересчёт"]) { $1 }).status, .seeOther)
            try await expectEqual(results(), ["4 was 3", "5"])
            try await expectEqual(school.reader(school.director, client).post(closing).status, .seeOther)
            try await expect(teacher.post(school.lesson, [egor: "3"]).body.contains("Этот период закрыт"))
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
            try await expect(teacher.post(works, form).body.contains("Попросить завуча"))
            form["ask"] = "1"
            try await expect(teacher.post(works, form).body.contains("id=\"reason-wrong\""))
            form["reason"] = "всего два урока"
            for _ in 1...2 { try await expectEqual(teacher.post(works, form).status, .seeOther) }
            try await expect(teacher.get(works).body.contains("Ждёт ответа завуча"))
            try await expect(!mother.get(calendar).body.contains("Корень"))
            let page = try await director.get(works).body
            #expect(page.contains("всего два урока · первый или последний урок"))
            let answer = String(try #require(page.firstMatch(of: /action="([^"]+\/answer)"/)?.output.1))
            let withdrawal = answer.replacing("/answer", with: "/request-withdrawal")
            try await expectEqual(teacher.post(answer, ["allows": "yes"]).status, .notFound)
            try await expectEqual(school.reader(school.classTeacher, client).post(withdrawal).status, .notFound)
            try await expectEqual(teacher.post(withdrawal).status, .seeOther)
            try await expect(director.post(answer, ["allows": "yes"]).body.contains("больше не ждёт ответа"))

            try await expectEqual(teacher.post(works, form).status, .seeOther)
            try await expectEqual(director.post(answer, ["allows": "no", "answer": "в этот день олимпиада"]).status, .seeOther)
            try await expect(teacher.get(works).body.contains("Завуч не разрешает: в этот день олимпиада"))
            try await expectEqual(teacher.post(works, form).status, .seeOther)
            for _ in 1...2 { try await expectEqual(director.post(answer, ["allows": "yes"]).status, .seeOther) }
            try await expect(mother.get(calendar).body.contains("Корень"))
            try await expectEqual(school.database.rows("select planned_by from control_work", as: UUID.self), [school.biologist])
            let told = try await school.database.rows(
                "select count(*) from outbox where type = 'journal.control-work-request.changed.v1'", as: Int.self)
            expectEqual(told, [6], "asked three times; taken back, declined, allowed")
        }
    }
}
