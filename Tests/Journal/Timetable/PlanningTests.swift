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

@Suite("Planning", .serialized, .database(JournalService.migrations)) struct PlanningTests {
    private let divided = DividedClass()
    private var school: School { divided.school }
    private var root: String { "/journal/schools/\(school.school.text)" }

    @Test("LS-12: free hours are offered as one plans, with who and what is free then; a lesson goes there or changes places")
    func freeHours() async throws {
        try await divided.open()
        let history = try await school.database.rows("select id from timetable_line where subject = 'История'", as: UUID.self)
        try await school.serve { [school, root] client in
            let deputy = try await school.reader(school.director, client)
            let lines = "\(root)/timetable-lines"
            let week = try await deputy.get(lines).body
            let third = try #require(week.firstMatch(of: /(?s)<tr><th scope="row">3<\/th>(.*?)<\/tr>/)).output.1
            let cells = third.split(separator: "<td>")
            #expect(
                cells[0].contains("weekday=1&amp;number=3#add") && cells[4].contains("<b>Биология</b>"), "Monday and Friday of the grid")
            expect(week.contains("weekday=2&amp;number=2#add") && !week.contains("weekday=2&amp;number=3#add") && !week.contains("[["))
            let adding = try await deputy.get("\(lines)?weekday=2&number=3").body
            #expect(adding.contains("<details id=\"add\" open>") && adding.contains("Свободны в это время: 12, 14."))
            #expect(adding.contains("1 группа Английский язык)"), "who is busy then")

            // On Fridays biology is the third lesson; on Tuesdays informatics needs the fourth in some weeks.
            let line = try await deputy.get("\(lines)/\(try #require(history.first).text)").body
            for free in ["weekday=5&amp;number=2#line", "weekday=2&amp;number=2#line", "weekday=1&amp;number=4#line"] {
                #expect(line.contains(free), "\(free)")
            }
            for taken in ["weekday=5&amp;number=3#line", "weekday=2&amp;number=4#line"] { #expect(!line.contains(taken), "\(taken)") }

            let friday = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-27")), number: 3).lessonID
            let day = "\(root)/substitutions/2026-11-27/\(friday.text)"
            let change = try await deputy.get(day).body
            expect(change.contains("?number=2#lesson") && change.contains("?number=4&amp;swap=yes#lesson") && !change.contains("[["))
            let swapping = try await deputy.get("\(day)?number=4&swap=yes").body
            #expect(swapping.contains("value=\"yes\" checked") && swapping.contains("<option value=\"4\" selected>"))
            let hours = try await deputy.get("\(root)/substitutions?day=2026-11-27&class=\(school.schoolClass.text)").body
            expect(hours.contains("number=2#add") && !hours.contains("number=3#add") && !hours.contains("<details id=\"add\" open>"))
        }
    }

    @Test("A group of two classes has one lesson in a file that names it at both, however often it is brought")
    func sharedGroup() async throws {
        try await school.open()
        try await school.grow(["7А"])
        let classes = try await school.classes()
        let division = DivideClass(
            school: school.school, classes: [try #require(classes["7А"]), school.schoolClass], subject: "Труд",
            titles: ["Мальчики", "Девочки"],
            deal: .byGender, from: try #require(DividedClass.begin))
        try await school.database.transaction { tx in try division.run(in: tx) }
        let list = """
            класс;группа;день;урок;предмет;учитель
            7А;Мальчики;вт;2;Труд;S1
            7А;Девочки;вт;2;Труд;S3
            7Б;Мальчики;вт;2;Труд;S1
            7Б;Девочки;вт;2;Труд;S3
            """
        for _ in 1...2 {
            _ = try await school.take(try FileTimetable(Data(list.utf8)), from: try #require(Day("2026-11-23")))
            try await expectEqual(school.database.rows("select count(*) from timetable_line where subject = 'Труд'", as: Int.self), [2])
        }
        let timetable = try await school.timetable()
        let tuesday = try #require(Day("2026-11-24"))
        for one in classes.values { expectEqual(timetable.slots(of: one, on: tuesday).count, 2) }
    }

    @Test("TI-3: nothing is saved while it is not known which group a file means; said once, it is remembered")
    func unnamed() async throws {
        try await divided.open()
        let second = try #require(try await divided.groups()["2 группа"])
        try await school.serve { [school, root] client in
            let deputy = try await school.reader(school.director, client)
            let files = "\(root)/timetable-files"
            let list = "класс;группа;день;урок;предмет\n7Б;Продолжающие;чт;2;Английский язык\n"
            func bring() async throws -> String {
                let brought = try await deputy.post(files, ["from": "2026-11-23"], file: "file", named: "list.csv", Data(list.utf8))
                return try #require(brought.location)
            }
            let before = try await school.database.rows("select count(*) from timetable_line", as: Int.self)
            var form = ["from": "2026-11-23", "take": "yes"]
            let address = try await bring()
            let refused = try await deputy.post(address, form)
            expect(refused.status == .unprocessableContent && refused.body.contains("Укажите, какие это группы"))
            try await expectEqual(school.database.rows("select count(*) from timetable_line", as: Int.self), before)
            form[NameFields.input(.init(kind: .group, text: "7Б Английский язык: Продолжающие")).name] = second.text
            try await expectEqual(deputy.post(address, form).status, .seeOther)
            try await expectEqual(
                school.database.rows("select group_id from timetable_line where weekday = 4", as: UUID.self), [second])
            try await expect(deputy.get(try await bring()).body.contains("Ничего: все эти уроки уже стоят"))
        }
    }
}
