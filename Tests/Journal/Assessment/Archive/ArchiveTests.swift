import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("The archive", .serialized, .database(JournalService.migrations)) struct ArchiveTests {
    /// 5 November 2027, when 2026/27 is closed.
    private static let autumn: Date = School.noon.addingTimeInterval(350 * 86400)

    /// Python's own readers and `sha256sum`; prints each file's name, and each row of a table.
    private static let reader = """
        import csv, re, subprocess, sys, tempfile, pathlib, zipfile
        with tempfile.TemporaryDirectory() as folder, zipfile.ZipFile(sys.argv[1]) as whole:
            whole.extractall(folder)
            checked = subprocess.run(["sha256sum", "--strict", "-c", "SHA256SUMS"], cwd=folder, check=True, capture_output=True)
            assert len(checked.stdout.splitlines()) == len(whole.namelist()) - 1
            links = re.findall('href="(.*?)"', whole.read("index.html").decode())
            assert set(links) == set(whole.namelist()) - {"index.html", "SHA256SUMS"}, links
            for name in whole.namelist():
                print(name)
                if name.endswith(".csv"):
                    with open(pathlib.Path(folder, name), encoding="utf-8-sig", newline="") as table:
                        head, *rows = csv.reader(table, delimiter=";", strict=True)
                    for row in rows:
                        assert len(row) == len(head)
                        print(name, *row[:-1], sep="|")
        """

    private let school = School()
    private var page: String { "/journal/schools/\(school.school.text)/archive" }

    /// One lesson with a mark, an illness and a comment, a remark, a result; then the year closes.
    private func closeYear() async throws {
        try await school.open()
        try await record([school.masha: CellEntry("4 Шпаргалка"), school.egor: CellEntry("б")])
        try await setResult("4")
        try await school.database.transaction { [school] tx in
            _ = try WriteRemark(
                id: .v7(), school: school.school, person: school.egor, day: try SeededYear.day("2026-11-20"), subject: "Биология",
                text: "Дерзил", isForParentsOnly: true, by: school.classTeacher, byName: "И. П. Громова"
            ).run(at: School.noon, in: tx, outbox: school.outbox)
            _ = try ClosedYears.close(through: 2026, school: school.school, change: school.school, at: Self.autumn, in: tx)
        }
    }

    private func record(_ cells: [UUID: CellEntry], at now: Date = School.noon) async throws {
        let lesson = RecordLesson(
            slot: LessonKey(classID: school.schoolClass, day: try SeededYear.day("2026-11-20"), number: 3), school: school.school,
            subject: "Биология", topic: "Клетка", homework: "§ 5",
            works: [1: RecordLesson.Work(work: LessonWork(title: "=1+1; \"тест\""), cells: cells)], teacher: nil,
            teacherName: "А. П. Ветрова")
        try await school.database.transaction { [school] in _ = try lesson.run(at: now, in: $0, outbox: school.outbox) }
    }

    private func setResult(_ value: String, isCorrection: Bool = false) async throws {
        let results = SetResults(
            school: school.school, grade: 7, year: 2026, part: .year, title: "год", subject: "Биология",
            cells: [.init(person: school.masha, entry: ResultEntry(value: value, reason: "Апелляция"), proposal: nil)],
            isCorrection: isCorrection, by: nil, byName: "А. П. Ветрова")
        let now = isCorrection ? Self.autumn : School.noon
        _ = try await school.database.transaction { [school] in
            try results.run(at: now, on: SchoolZone.moscow.day(of: now), in: $0, outbox: school.outbox)
        }
    }

    @discardableResult
    private func round() async throws -> Int {
        let pages = try await JournalService.parts(database: school.database).pages
        let round = ArchiveRound(context: JobContext(school.database, school.outbox), pages: pages, quietSeconds: 0)
        return try await round.round { Self.autumn }
    }

    private func editions() async throws -> [String] {
        try await school.database.rows("select kind || edition from archive_volume order by 1", as: String.self)
    }

    private func isArchived() async throws -> Bool {
        try await school.database.rows("select is_archived from closed_year", as: Bool.self) == [true]
    }

    private func store() async throws {
        try await closeYear()
        try await round()
        try await school.serve(at: Self.autumn) { client in
            _ = try await school.reader(school.director, client).post(page + "/storing?year=2026")
        }
        try await round()
    }

    private static func unpack(_ zip: Data) async throws -> [String] {
        let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID().uuidString).zip")
        try zip.write(to: file)
        defer { try? FileManager.default.removeItem(at: file) }
        return try await ChildProcess.run("/usr/bin/python3", ["-X", "utf8", "-c", reader, file.path]).split(separator: "\n")
            .map(String.init)
    }

    @Test("AR-7: by default 2026/27 is kept through 2032, its summary through 2052") func terms() throws {
        let terms = KeepingTerms.usual
        expect(terms.lastYear(of: .book, year: 2026) == 2032 && terms.lastYear(of: .summary, year: 2026) == 2052)
        expect(!terms.isOver(for: .book, year: 2026, on: try SeededYear.day("2032-12-31")))
        expect(terms.isOver(for: .book, year: 2026, on: try SeededYear.day("2033-01-01")))
    }

    @Test("AR-1, AR-9: gaps come first; two copies store each book once, also after one has died; a correction makes edition 2")
    func editionsOfAYear() async throws {
        try await closeYear()
        try await school.serve(at: Self.autumn) { client in
            let head = try await school.reader(school.director, client)
            let book = "/journal/classes/\(school.schoolClass.text)/book.pdf"
            _ = try await head.post(page + "/storing?year=2026")
            try await expectEqual(round(), 0, "nothing is stored before its gaps were named")
            try await expect(head.get(page).body.contains("Пробелов в журналах:"))
            try await expectEqual(school.reader(school.classTeacher, client).post(page + "/storing?year=2026").status, .notFound)
            for _ in 1...2 { _ = try await head.post(page + "/storing?year=2026") }
            try await expect(head.get(page).body.contains("Сохранено журналов: 0 из 1"))
            try await expectEqual(head.get(page + "/year.zip").status, .notFound)

            // A copy claims the class and stands still. Its claim runs out, and two others are at work when it wakes.
            let stalled = try #require(try await school.database.transaction { try ClassWork.claim(in: $0) })
            try await expectEqual(round(), 0)
            try await expect(!isArchived())
            _ = try await school.database.execute("update archive_class set claimed_until = now() - interval '1 second'")
            async let (one, other) = (round(), round())
            let late = try await stalled.run(at: Self.autumn, school.database, JournalService.parts(database: school.database).pages)
            try await expectEqual(one + other + late, 2)
            try await expectEqual(editions(), ["book1", "summary1"])
            try await expect(isArchived())
            let first = try await head.bytes(book + "?period=2026")
            try await expect(PrintedText.pages(of: first).contains { $0.contains("редакция 1") && $0.contains("Белова") })

            // A comment is on no sheet, and a new name is no correction.
            _ = try await school.database.execute("update directory_person set surname = 'Чернова' where id = \(school.masha)")
            try await record([school.masha: CellEntry("4 Списала")], at: Self.autumn)
            try await expectEqual(round(), 0)
            try await expectEqual(head.bytes(book + "?period=2026"), first)
            try await record([school.masha: CellEntry("5")], at: Self.autumn + 60)
            try await round()
            try await expectEqual(editions(), ["book1", "book2", "summary1"])
            try await setResult("5", isCorrection: true)
            try await round()
            try await expectEqual(editions(), ["book1", "book2", "book3", "summary1", "summary2"])
            try await expect(head.get("/journal/classes/\(school.schoolClass.text)/papers?period=2026").body.contains("редакция 3"))
            let kept = try await school.database.rows("select id from archive_volume where kind = 'book' and edition = 1", as: UUID.self)
            try await expectEqual(head.bytes("\(page)/volumes/\(try #require(kept.first).text)"), first)

            // An order fills in the council's decision; an erasure changes nothing that is stored.
            _ = try await school.database.execute(
                """
                insert into pupil_order (id, version, told_at, school_id, person_id, kind, effective_on, number, signed_on, from_class_id,
                    year, council_number, council_on, is_conditional, ended)
                values (\(UUID.v7()), 1, now(), \(school.school), \(school.egor), 'repeating', '2027-08-25', '14-у', '2027-06-01',
                    \(school.schoolClass), 2026, '7', '2027-05-28', false, false)
                """)
            try await expectEqual(round(), 2)
            try await school.database.transaction { try WhatIsKept.book.forget(school.masha, in: $0) }
            _ = try await school.database.execute("update archive_year set surveyed_at = now() - interval '2 days'")
            try await expectEqual(round(), 0)

            // While the year is open again, editions wait.
            try await school.database.transaction { try ClosedYears.reopen(closedBy: school.school, school: school.school, in: $0) }
            try await record([school.egor: CellEntry("3")], at: Self.autumn + 120)
            try await expectEqual(round(), 0)
            _ = try await school.database.transaction {
                try ClosedYears.close(through: 2026, school: school.school, change: nil, at: Self.autumn + 180, in: $0)
            }
            try await expectEqual(round(), 1)
            try await expect(isArchived())
        }
    }

    @Test("AR-8: the ZIP is read and checked without Zvonok, has no remark and no illness, and its taking is logged") func zip()
        async throws
    {
        try await store()
        try await record([school.masha: CellEntry("5")], at: Self.autumn)
        try await setResult("5", isCorrection: true)
        try await round()
        try await school.serve(at: Self.autumn) { client in
            let lines = try await Self.unpack(try await school.reader(school.director, client).bytes(page + "/year.zip?year=2026"))
            let books = ["books", "summaries"].flatMap { ["\($0)/7B-edition-1.pdf", "\($0)/7B-edition-2.pdf"] }
            expectEqual(lines.filter { $0.hasSuffix(".pdf") }.sorted(), books)
            expectEqual(
                lines.filter { $0.contains("|") },
                [
                    "marks.csv|7Б|Биология||2026-11-20|3|Белова Маша Петровна|'=1+1; \"тест\"|1|1|5|1|да|А. П. Ветрова",
                    "absences.csv|7Б|Биология||2026-11-20|3|Агапов Егор Петровна|пропуск|уважительная|",
                    "results.csv|7Б|Биология|год|Белова Маша Петровна|5|А. П. Ветрова|2027-11-05 12:47",
                    "corrections.csv|7Б|Биология|2026-11-20, урок 3|Белова Маша Петровна|4|5||А. П. Ветрова|2027-11-05 12:47",
                    "corrections.csv|7Б|Биология|год|Белова Маша Петровна|4|5|Апелляция|А. П. Ветрова|2027-11-05 12:47",
                ])
        }
        try await expectEqual(school.database.rows("select count(*) from outbox where type = \(RecordExport.name)", as: Int.self), [1])
    }

    @Test("AR-8: a result stands under the class in which its period ended") func classOfResult() throws {
        let before = ClassName(grade: 3, letter: "Б")
        let after = ClassName(grade: 3, letter: "А")
        let moved: Day = try SeededYear.day("2026-12-07")
        let stays: [YearTables.Stay] = [(name: before, from: nil), (name: after, from: moved)]
        let days: [Day?] = [moved - 40, moved + 20, nil]
        let names: [String] = days.map { YearTables.className(among: stays, grade: 3, on: $0) }
        expectEqual(names, ["3Б", "3А", "3А"])
    }

    @Test("AR-7: books are destroyed only after the school's term, by a decision that is recorded, and do not come back")
    func removal() async throws {
        try await store()
        let removal = page + "/removal?year=2026&kind=book"
        let act = ["basis": "акт № 3 от 10.01.2033"]
        try await school.serve(at: SchoolZone.moscow.start(of: try SeededYear.day("2033-01-01"))) { client in
            let head = try await school.reader(school.director, client)
            try await expectEqual(head.post(page + "/terms", ["books": "6", "summaries": "5"]).status, .unprocessableContent)
            _ = try await head.post(page + "/terms", ["books": "6", "summaries": "75"])
            try await expect(head.post(removal, act).body.contains("Классные журналы хранятся по 31 декабря 2033 года"))
            _ = try await head.post(page + "/terms", ["books": "5", "summaries": "75"])
            try await expect(head.post(removal, ["basis": " "]).body.contains("Укажите номер и дату акта"))
            try await expectEqual(editions(), ["book1", "summary1"])
            for _ in 1...2 { try await expectEqual(head.post(removal, act).status, .seeOther) }
            try await expect(head.get(page).body.contains("Ольга Сергеевна. Основание: акт № 3 от 10.01.2033"))
            try await setResult("5", isCorrection: true)
            try await round()
            try await expectEqual(editions(), ["summary1", "summary2"])
            let lines = try await Self.unpack(try await head.bytes(page + "/year.zip"))
            #expect(!lines.contains("marks.csv") && lines.contains("results.csv"))
        }
    }
}
