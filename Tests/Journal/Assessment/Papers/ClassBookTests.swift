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
import Web

@testable import Journal
@testable import JournalCore

@Suite("The class's papers", .serialized, .database(JournalService.migrations)) struct ClassBookTests {
    /// What the tables hold about the pupils of 7 «Б», as the cells of a book.
    private static func stored(_ year: SeededYear) async throws -> [PrintedSpreads.Cell] {
        let all = try await year.school.database.read { tx in
            try tx.records(
                """
                with attempts as (
                    select lesson_id, person_id, place, part, string_agg(coalesce(shown, value), '→' order by attempt) as said
                    from mark where not ended group by 1, 2, 3, 4
                ), signs as (
                    select lesson_id, person_id, place, string_agg(said, '/' order by part) as said from attempts group by 1, 2, 3
                    union all select lesson_id, person_id, 0, 'н' from attendance where state in ('absent', 'excused')
                )
                select concat_ws(', ', l.subject, g.title) as gradebook, l.day, p.surname, string_agg(s.said, '' order by s.place) as said,
                    (select count(*) from lesson e where e.subject = l.subject and e.group_id is not distinct from l.group_id
                        and e.day = l.day and e.number < l.number) as nth
                from signs s join lesson l on l.id = s.lesson_id join directory_person p on p.id = s.person_id
                    left join study_group g on g.id = l.group_id
                group by l.id, g.title, p.surname
                """
            ) { row in
                let day: Day = try row["day"]
                let cell = try PrintedSpreads.Cell(
                    gradebook: row["gradebook"], date: day.short, lesson: row["nth"], surname: row["surname"], text: row["said"])
                return (day: day, cell: cell)
            }
        }
        return all.filter { year.home(of: $0.cell.surname, on: $0.day) == year.school.schoolClass }.map(\.cell)
    }

    private static func set(_ value: String, for pupil: UUID, _ subject: String, _ part: ResultPart, at school: School) async throws {
        let results = SetResults(
            school: school.school, grade: 7, year: 2026, part: part, title: "", subject: subject,
            cells: [.init(person: pupil, entry: ResultEntry(value: value, reason: "Причина"), proposal: nil)], isCorrection: false, by: nil,
            byName: "А. П. Ветрова")
        _ = try await school.database.transaction {
            try results.run(at: School.noon, on: SchoolZone.moscow.day(of: School.noon), in: $0, outbox: school.outbox)
        }
    }

    @Test("AR-2 to AR-6, AB-5: every mark and absence of a year is on a sheet, once, in its pupil's row and its lesson's column")
    func wholeYear() async throws {
        let year = SeededYear()
        let school = year.school
        try await year.open(seed: 41)
        try await Self.set("5", for: school.masha, SeededYear.algebra, .period(1), at: school)
        try await Self.set("3", for: school.egor, SeededYear.algebra, .period(4), at: school)
        try await Self.set("4", for: school.egor, SeededYear.algebra, .year, at: school)
        let files = [(school.school, 2, "Б-14"), (school.school, 1, "Я-99"), (UUID.v7(), 3, "Я-99")].map {
            PersonalFileChanged(fileID: .v7(), version: $1, schoolID: $0, personID: school.masha, number: $2)
        }
        for file in files {
            try await school.database.transaction { try PersonalFiles.remember([Received(file)], in: $0) }
        }
        try await school.serve(at: SeededYear.end) { client in
            let teacher = try await school.reader(school.classTeacher, client)
            let path = "/journal/classes/\(school.schoolClass.text)/book.pdf?period=2026"
            let book = try await PrintedSpreads(try await teacher.bytes(path), surnames: Set(year.pupils.keys))
            let stored = try await Self.stored(year)
            expectEqual(Set(stored).symmetricDifference(book.cells), [])
            expect(book.cells.count == stored.count && stored.count > 250)
            #expect(Set(["4/3", "2→4", "н4", "5-", "зач"]).isSubset(of: stored.map(\.text)))
            try Self.holdSpreads(book)
            try Self.holdOtherSheets(book, absences: stored.count { $0.text.hasPrefix("н") })

            for (file, most) in [
                ("papers", 25), ("papers?period=2026", 35), ("report-cards.pdf", 25), ("register.pdf", 25), ("book.pdf", 35),
            ] {
                let log = StatementLog()
                _ = try await log.noting { try await teacher.bytes("/journal/classes/\(school.schoolClass.text)/\(file)") }
                #expect(log.statements.count <= most, "\(file): \(log.statements.count)")
            }

            // The teacher of both classes prints all of his group.
            let sport = try await school.reader(school.biologist, client).bytes(
                "/journal/groups/\(year.sportGroup.text)/register.pdf?period=2026-3")
            try await expectEqual(
                PrintedSpreads(sport, surnames: Set(year.pupils.keys)).spreads.map(\.surnames), [year.pupils.keys.sorted()])
        }
        // A year later its groups have ended, and another may lead the class.
        try await school.database.transaction { tx in
            for group in try tx.rows("select id from study_group where kind <> 'wholeClass'", as: UUID.self) {
                try StudyGroups.close(group, on: try SeededYear.day("2027-07-01"), in: tx)
            }
            try tx.execute(
                "insert into term (id, school_id, name, starts_on, ends_on) values (\(UUID.v7()), \(school.school), '1 четверть', '2027-09-01', '2027-10-29')"
            )
        }
        try await school.serve(at: SeededYear.end.addingTimeInterval(120 * 86400)) { client in
            let pdf = try await school.reader(school.director, client).bytes(
                "/journal/classes/\(school.schoolClass.text)/book.pdf?period=2026-2")
            let book = try await PrintedSpreads(pdf, surnames: Set(year.pupils.keys))
            let stored = try await Self.stored(year).filter { ["11", "12", "01"].contains($0.date.suffix(2)) }
            expectEqual(Set(book.cells), Set(stored.filter { $0.date == "01.01" || !$0.date.hasSuffix(".01") }))
            expectEqual(book.spreads.first { $0.gradebook.hasSuffix("1 группа") }?.surnames, ["Агапов", "Белова", "Власов"])
            #expect(book.pages.allSatisfy { $0.contains("2-я четверть, 2026/27 учебный год") })
            expectEqual(book.pages.first { $0.contains("Общие сведения") && $0.contains("Агапов") }?.contains("Громова"), false)
        }
    }

    private static func holdSpreads(_ book: PrintedSpreads) throws {
        // 24 + 24 + 30 + 24 = 102 lessons: two spreads a quarter, eight in all.
        let algebra = book.spreads.filter { $0.gradebook == SeededYear.algebra }
        try #require(algebra.map(\.dates.count) == [20, 4, 20, 4, 20, 10, 20, 4])
        expectEqual(algebra[0].dates.prefix(3), ["07.09", "07.09", "10.09"])
        expectEqual(algebra.map(\.results), [[:], ["Белова": "5"], [:], [:], [:], [:], [:], ["Агапов": "34"]])
        expectEqual(algebra[3].surnames, ["Агапов", "Белова", "Власов", "Гусева", "Жуков"])
        expectEqual(algebra[4].surnames, ["Агапов", "Власов", "Гусева", "Дёмин", "Жуков"])
        #expect(book.pages[algebra[2].sheet - 1].contains("выбыла 01.12") && book.pages[algebra[2].sheet - 1].contains("приказ"))
        #expect(book.pages[algebra[4].sheet - 1].contains("прибыла 01.02"))
        let end = book.pages[algebra[7].sheet]
        expect(end.contains("Уроков по расписанию: 102") && end.contains("Проведено уроков: 102") && end.contains("И. П. Громова"))
        for spread in book.spreads {
            let left = book.pages[spread.sheet - 1]
            let right = book.pages[spread.sheet]
            expect(spread.sheet.isMultiple(of: 2) && right.matches(of: /Тема \d/).count == spread.dates.count, "\(spread)")
            expect(number(of: left) != nil && number(of: left) == number(of: right))
        }
        // One was cancelled and one gave way to history; the moved one stands on its new day.
        let biology = book.spreads.filter { $0.gradebook == SeededYear.biology }
        try #require(biology.count == 4)
        expect(biology[0].dates.prefix(3) == ["11.09", "24.09", "09.10"] && book.pages[biology[0].sheet].contains("Чужих"))
        #expect(book.pages[biology[3].sheet].contains("расписанию: 34") && book.pages[biology[3].sheet].contains("Проведено уроков: 32"))
        expectEqual(book.spreads.filter { $0.gradebook == "История" }.map(\.dates), [["02.10"]])
    }

    private static func number(of page: String) -> Substring? { page.firstMatch(of: /(\d+) · сторона/)?.1 }

    private static func holdOtherSheets(_ book: PrintedSpreads, absences: Int) throws {
        func sheet(_ title: String) throws -> String { try #require(book.pages.dropFirst(2).first { $0.contains(title) }, "\(title)") }
        expect(book.pages.allSatisfy { $0.contains("Набережная") && $0.contains("Классный журнал 7 «Б»") && $0.contains("2026/27") })
        for secret in [SeededYear.remark, SeededYear.comment, "Причина", "Отменённая", "Зотова", "болезн", "у/п", "н/п"] {
            #expect(!book.pages.contains { $0.contains(secret) }, "\(secret)")
        }
        for title in ["Английский язык, 2 группа", "Общие сведения об учениках", "Пропущенные дни и уроки", "Сводная ведомость"] {
            let line = try #require(book.pages[1].split(separator: "\n").first { $0.contains(title) }, "\(title)")
            expectEqual(line.split(separator: " ").last, number(of: try sheet(title)), "\(title)")
        }
        try expect(sheet("Общие сведения").contains(/Агапов Саша Ивановна +ж +07\.03\.2013/))
        try expect(sheet("Общие сведения").contains("Б-14") && !book.pages.joined().contains("Я-99"))
        let total = try #require(try sheet("Пропущенные дни").split(separator: "\n").first { $0.contains("Весь класс") })
        expectEqual(total.split(separator: " ").dropLast().last, "\(absences)")
        let last = try #require(book.pages.last)
        expect(last.contains("прошнуровано") && last.contains(": \(book.pages.count)") && last.contains("Директор"))
    }

    private struct Gaps: Decodable {
        struct Link: Decodable { let title, address: String }
        struct Gap: Decodable {
            let what: String
            let count: Int
            let links: [Link]
        }
        struct Subject: Decodable {
            let subject: String
            let gaps: [Gap]
        }
        let gaps: [Subject]
    }

    @Test("AR-6: gaps are listed before printing, each leads to where it is mended, and a mended one is gone") func gaps() async throws {
        let school = School()
        try await school.story { client in
            let teacher = try await school.reader(school.classTeacher, client)
            let path = "/journal/classes/\(school.schoolClass.text)/papers"
            func biology() async throws -> [Gaps.Gap] {
                let page = try JSONDecoder().decode(Gaps.self, from: Data(try await teacher.get(path + ".json").body.utf8))
                return page.gaps.first { $0.subject == "Биология" }?.gaps ?? []
            }
            let lesson = { school.lesson.replacing("2026-11-20/3", with: $0 as String) }
            try await expectEqual(teacher.post(lesson("2026-11-06/3"), ["cell-\(school.masha.text)": "5"]).status, .seeOther)
            try await expectEqual(
                teacher.post(lesson("2026-11-11/2"), ["topic": "Корни", "cell-\(school.egor.text)": "."]).status, .seeOther)
            let found = try await biology()
            // Today's lesson is not late yet.
            expectEqual(found.map { $0.links.map(\.title) }, [["04.11", "13.11", "18.11"], ["06.11"], ["11.11"], ["2-я четверть"]])
            expectEqual(found.map(\.count), [3, 1, 1, 2])
            for link in found.flatMap(\.links) { try await expectEqual(teacher.get(link.address).status, .ok, "\(link)") }
            try await expectEqual(teacher.post(lesson("2026-11-06/3"), ["topic": "Листья"]).status, .seeOther)
            try await expect(!biology().contains { $0.what == "Записано без темы" })
            let page = try await teacher.get(path).body
            expect(page.contains("book.pdf?period=2026-1") && page.contains("не завершён") && !page.contains("[["))
            try await expect(teacher.get("/journal/classes/\(school.schoolClass.text)/today").body.contains(path))
        }
    }

    @Test("JR-04: report cards are a sheet for each pupil with the full name; a family prints its own child's alone") func cards()
        async throws
    {
        let school = School()
        try await school.story { client in
            let teacher = try await school.reader(school.classTeacher, client)
            let cells = ["cell-\(school.masha.text)": "н 2→4 Шпаргалка", "cell-\(school.egor.text)": "3", "weight": "1,5"]
            try await expectEqual(teacher.post(school.lesson.replacing("11-20", with: "11-13"), cells).status, .seeOther)
            try await Self.set("5", for: school.masha, "Биология", .period(1), at: school)
            let ofClass = "/journal/classes/\(school.schoolClass.text)/"
            let sheets = try await PrintedText.pages(of: try await teacher.bytes(ofClass + "report-cards.pdf"))
            try #require(sheets.count == 2)
            #expect(sheets[0].contains("Агапов Егор Петровна, 7 «Б»") && sheets[0].contains(/Биология +3×1,5 +3,00\n/))
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let own = try await PrintedText.pages(of: try await mother.bytes("/journal/children/\(school.masha.text)/results.pdf"))
            expectEqual(own.count, 1)
            for sheet in own + [sheets[1]] {
                for text in [
                    "Набережная", "Белова Маша Петровна", "2026/27", "не завершён", "средневзвешенный", "История", "Пропущенные уроки: 1",
                    "И. П. Громова",
                ] {
                    #expect(sheet.contains(text), "\(text)")
                }
                expect(sheet.contains(/Биология +2 ?→ ?4×1,5 +4,00 +5\n/) && !sheet.contains("Агапов") && !sheet.contains("Шпаргалка"))
            }
            try await expectEqual(mother.get("/journal/children/\(school.egor.text)/results.pdf").status, .notFound)
            for reader in [mother, try await school.reader(school.biologist, client)] {
                for file in ["papers", "book.pdf", "report-cards.pdf"] {
                    try await expectEqual(reader.get(ofClass + file).status, .notFound)
                }
            }
            let history = ofClass + "register.pdf?subject=" + "История".percentEncoded
            try await expectEqual(school.reader(school.biologist, client).get(history).status, .notFound)
            try await expectEqual(PrintedText.pages(of: try await teacher.bytes(history)).map { $0.contains("записей нет") }, [true])
        }
    }

    @Test("papers of a period that is closed before its last day is out do not call it unfinished") func closed() async throws {
        let school = School()
        try await school.story { client in
            let head = try await school.reader(school.director, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let ofClass = "/journal/classes/\(school.schoolClass.text)/"
            func unfinished() async throws -> [Bool] {
                var texts = [try await head.get(ofClass + "papers").body]
                for (reader, path) in [
                    (head, ofClass + "report-cards.pdf"), (head, ofClass + "book.pdf"),
                    (mother, "/journal/children/\(school.masha.text)/results.pdf"), (head, ofClass + "report-cards.pdf?period=2026"),
                ] {
                    texts.append(try await PrintedText.pages(of: try await reader.bytes(path)).joined())
                }
                return texts.map { $0.contains("не завершён") }
            }
            let summary = "/journal/schools/\(school.school.text)/reports/view?kind=summary"
            try await expectEqual(unfinished(), [true, true, true, true, true])
            try await expect(head.get(summary).body.contains("четверть (идёт)"))
            try await expectEqual(head.post("/journal/schools/\(school.school.text)/closings?year=2026&part=1&grade=7").status, .seeOther)
            // The year goes on.
            try await expectEqual(unfinished(), [false, false, false, false, true])
            let report = try await head.get(summary).body
            #expect(!report.contains("четверть (идёт)") && report.contains("Год (идёт)"))
        }
    }

    @Test("a birthday follows the newest message, and comes with a republished one") func birthdays() async throws {
        let database = TestDatabase.current.database
        let id = UUID.v7()
        let day = try SeededYear.day("2013-03-07")
        func after(_ told: (version: Int64, born: Day?)...) async throws -> Day? {
            let received = told.map {
                Received(
                    PersonChanged(
                        personID: id, version: $0.version, name: PersonName(surname: "Белова", given: "Маша"), gender: .female,
                        accent: .sea,
                        isPupil: true, birthDate: $0.born))
            }
            return try await database.transaction { tx in
                try Birthdays.remember(received, in: tx)
                return try Birthdays.of([id], in: tx)[id]
            }
        }
        try await expect(after((2, nil)) == nil)
        try await expectEqual(after((2, day), (1, day + 1)), day)
        try await expectEqual(after((2, nil)), day)
        try await expect(after((3, nil), (2, day)) == nil)
        try await expect(after((2, day)) == nil)
    }
}
