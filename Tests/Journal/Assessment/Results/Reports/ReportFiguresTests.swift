import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

@Suite("The figures of reports", .serialized, .database(JournalService.migrations)) struct ReportFiguresTests {
    private typealias Result = ReportedSchool.Result

    private let reported = ReportedSchool()
    private var school: School { reported.school }

    private func day(_ text: String) throws -> Day { try #require(Day(text)) }

    @Test("6 fives, 11 fours, 8 threes, a two, «н/а» and «осв» make 92.59 %, 62.96 % and 59.81: on pages, in lists and on paper")
    func example() async throws {
        try await reported.open()
        let others = (0..<26).map { _ in ReportedSchool.Pupil(id: .v7(), stays: [(school.schoolClass, nil, nil)]) }
        try await reported.add(others)
        let counts: [(value: String, count: Int)] = [("2", 1), ("н/а", 1), ("5", 6), ("4", 11), ("3", 8), ("осв", 1)]
        let values = counts.flatMap { Array(repeating: $0.value, count: $0.count) }
        try await reported.set(zip([school.egor, school.masha] + others.map(\.id), values).map { Result(pupil: $0, value: $1) })
        try await school.serve { [school, reported] client in
            let classTeacher = try await school.reader(school.classTeacher, client)
            let report = try await ShownReport.read(by: classTeacher, at: reported.ofClass + "/view?kind=class-teacher&part=1")
            let titles = ["Учеников на конец", "Успеваемость", "Качество знаний", "СОУ", "Отличники", "Из них с «н/а»"]
            expectEqual(titles.map { report.figure($0)?.text }, ["28", "92,59 %", "62,96 %", "59,81", "6", "1"])
            let failing = ["Агапов Егор | Биология — 2 | 2,00", "Белова Маша | Биология — н/а"]
            expectEqual(report.lines("Неуспевающие и не аттестованные"), failing)
            #expect(!report.notices.contains("Период не окончен"))
            try await expectEqual(ShownReport.read(by: classTeacher, at: report.figure("Качество знаний")?.address).lines().count, 27)
            try await expect(ShownReport.read(by: classTeacher, at: reported.ofClass + "/view").notices.contains("Период не окончен"))

            let teacher = try await school.reader(school.biologist, client)
            let own = try await ShownReport.read(by: teacher, at: "/journal/reports/own/view?kind=teacher&part=1")
            expectEqual(own.lines().first?.hasPrefix("7 «Б» Биология | 6 | 11 | 8 | 1 | 1 | 1 | 3,85 | 92,59 | 62,96 | 59,81 | 0"), true)
            let two = try await ShownReport.read(by: teacher, at: own.cell("7 «Б» Биология", "2")?.address)
            expectEqual(two.lines(), ["Агапов Егор | Биология | 2 | А. П. Ветрова"])

            let sheet = try await PrintedText.pages(of: try await classTeacher.bytes(reported.ofClass + "/view.pdf?kind=sheet&part=1"))
            let printed = sheet.joined().replacing("\u{a0}", with: " ")
            for words in ["Набережная", "Ведомость класса: 7 «Б»", "1-я четверть, 2026/27", "20.11.2026", "Громова", "Ученик125", "62,96"] {
                #expect(printed.contains(words), "\(words)")
            }
            let summary = try await ShownReport.read(by: classTeacher, at: reported.ofClass + "/view?kind=summary")
            expectEqual(summary.table()?.columns.map(\.title), ["Период", "Биология", "Решение педсовета"])
            expect(summary.lines().count == 28 * 5 && summary.lines().first == "Агапов Егор | 1-я четверть | 2")
        }
    }

    /// A school whose pupils went up a grade in the summer, and changed class, came and left on any day.
    private struct History: Sendable {
        let grades: [UUID: Int]
        let names: [UUID: String]
        let pupils: [ReportedSchool.Pupil]
        let results: [Result]

        /// Returns «успеваемость», «качество» and «СОУ» as the page writes them, and how many have fives alone.
        ///
        /// - Parameter quarter: 0 for the year.
        func figures(of classes: Set<UUID>, year: Int, quarter: Int, on day: Day) -> (shares: [String], fives: Int) {
            let lowest = pupils.compactMap { pupil -> Int? in
                guard let home = pupil.schoolClass(on: day), classes.contains(home), let grade = grades[home], grade > 1 else { return nil }
                guard grade < 10 || quarter % 2 == 0 else { return nil }
                let part = quarter == 0 ? "year" : "\(grade < 10 ? quarter : quarter / 2)"
                return results.filter { $0.pupil == pupil.id && $0.year == year && $0.part == part && $0.subject != "Поведение" }
                    .compactMap { $0.value == "н/а" ? 0 : Int($0.value) }.min()
            }
            func share(_ points: [Int]) -> String {
                guard !lowest.isEmpty else { return "" }
                let hundredths = Int((Double(lowest.reduce(0) { $0 + points[$1] } * 100) / Double(lowest.count)).rounded())
                return "\(hundredths / 100),\(hundredths % 100 / 10)\(hundredths % 10)"
            }
            let points = [[0, 0, 0, 100, 100, 100], [0, 0, 0, 0, 100, 100], [7, 16, 16, 36, 64, 100]]
            return (points.map(share), lowest.count { $0 == 5 })
        }
    }

    private func history(seed: Int) async throws -> History {
        var random = SeededGenerator(seed: seed)
        var grades: [UUID: Int] = [school.schoolClass: 7]
        var names: [UUID: String] = [school.schoolClass: "7 «Б»"]
        var byGrade = [7: [school.schoolClass]]
        for (grade, letter) in [(1, "А"), (6, "А"), (7, "А"), (9, "А"), (10, "А"), (10, "Б")] {
            let id = try await reported.addClass(grade, letter)
            (grades[id], names[id]) = (grade, "\(grade) «\(letter)»")
            byGrade[grade, default: []].append(id)
        }
        let september = try day("2026-09-01")
        var pupils = [ReportedSchool.Pupil]()
        var results = [Result]()
        for number in 0..<45 {
            let grade = [1, 7, 7, 10, 10][number % 5]
            let homes = (byGrade[grade] ?? []).shuffled(using: &random)
            let change = september + (1 + random.below(78))
            var stays: [(schoolClass: UUID, from: Day?, until: Day?)] = (byGrade[grade - 1] ?? []).map { ($0, nil, september - 1) }
            switch random.below(6) {
            case 0 where homes.count > 1: stays += [(homes[0], september, change - 1), (homes[1], change, nil)]
            case 1: stays += [(homes[0], september, change)]
            case 2: stays = [(homes[0], change, nil)]
            default: stays += [(homes[0], september, nil)]
            }
            let pupil = ReportedSchool.Pupil(id: random.uuid(), stays: stays)
            pupils.append(pupil)
            let values = random.chance(50) ? ["5", "5", "5", "4", "осв"] : ["5", "4", "4", "3", "3", "3", "2", "н/а", "зач"]
            for (year, part) in [(2025, "1"), (2025, "4"), (2025, "year"), (2026, "1"), (2026, "2")] {
                for subject in ["Алгебра", "Биология", "Поведение"] {
                    // Biology is in the timetable, and who lacks it has no category: he is released from it instead.
                    let drawn: String? = random.chance(80) ? values[random.below(values.count)] : nil
                    guard let value = drawn ?? (subject == "Биология" ? "осв" : nil) else { continue }
                    results.append(
                        Result(pupil: pupil.id, grade: grade + year - 2026, year: year, part: part, subject: subject, value: value))
                }
            }
        }
        try await reported.add(pupils)
        try await reported.set(results)
        return History(grades: grades, names: names, pupils: pupils, results: results)
    }

    @Test("classes, parallels and the school agree with a plain count, and every figure with its list", arguments: [41, 42])
    func plainCount(seed: Int) async throws {
        try await reported.open()
        let history = try await history(seed: seed)
        let periods = try [(2025, 4, "2026-05-26"), (2025, 0, "2026-05-26"), (2026, 1, "2026-10-25"), (2026, 2, "2026-11-20")]
            .map { (year: $0.0, quarter: $0.1, end: try day($0.2)) }
        try await school.serve { [school, reported] client in
            let head = try await school.reader(school.director, client)
            let everybody = Set(history.grades.keys)
            var rows = Dictionary(uniqueKeysWithValues: history.names.map { ($1, Set([$0])) })
            for grade in [7, 10] { rows["\(grade)-е классы"] = everybody.filter { history.grades[$0] == grade } }
            rows["5–9-е классы"] = everybody.filter { (5...9).contains(history.grades[$0] ?? 0) }
            rows["Итого"] = everybody
            for (year, quarter, end) in periods {
                let address = reported.ofSchool + "/view?kind=class-teacher&year=\(year)&part=\(quarter == 0 ? "year" : "\(quarter)")"
                let report = try await ShownReport.read(by: head, at: address)
                let table = try #require(report.table("По классам"))
                expectEqual(table.rows.last?.name.text, "Итого")
                for row in table.rows {
                    let classes = try #require(rows[row.name.text])
                    let expected = history.figures(of: classes, year: year, quarter: quarter, on: end)
                    expectEqual(row.cells.prefix(3).map(\.text), expected.shares, "\(row.name.text) in \(year)-\(quarter)")
                    let counts = row.cells.dropFirst(3).prefix(5).map { Int($0.text) ?? 0 }
                    expect(counts[0] + counts[1] - counts[2] == counts[3] && counts[4] == expected.fives)
                    // The class of the tests' school has two pupils of its own, who have no results.
                    let there = history.pupils.count { $0.schoolClass(on: end).map(classes.contains) == true }
                    expectEqual(counts[3], there + (classes.contains(school.schoolClass) ? 2 : 0))
                }
                expectEqual(report.notices.contains("В параллелях 10 оценок за этот период нет"), year == 2026 && quarter == 1)
                guard quarter == 2 else { continue }
                for row in table.rows where ["7 «А»", "10 «Б»", "10-е классы"].contains(row.name.text) {
                    let own = try await ShownReport.read(by: head, at: row.name.address)
                    expect(own.figure("СОУ")?.text == row.cells[2].text && own.figure("Учеников на конец")?.text == row.cells[6].text)
                }
                let stage = try #require(table.rows.first { $0.name.text == "5–9-е классы" })
                let totals = [stage.cells, table.rows.last?.cells ?? []].flatMap { $0.dropFirst(3).prefix(11) }
                for cell in totals where cell.text != "0" {
                    expectEqual(
                        "\(try await ShownReport.read(by: head, at: cell.address).lines().count)", cell.text, "\(cell.address ?? "")")
                }
                let teachers = try await ShownReport.read(by: head, at: address.replacing("class-teacher", with: "teacher"))
                for subject in ["Алгебра", "Биология"] {
                    let shown = [report, teachers].map { $0.cell(subject, "СОУ", in: "По предметам")?.text }
                    expect(shown[0] != nil && shown[0] == shown[1])
                }
            }
            struct Hub: Decodable {
                struct Group: Decodable {
                    let label: String
                    let values: [String]
                }
                struct Chart: Decodable { let groups: [Group] }
                let charts: [Chart]
            }
            let groups = try #require(try await ShownReport.decoded(Hub.self, by: head, at: reported.ofSchool).charts.first).groups
            for grade in [7, 10] {
                let expected = periods.suffix(2).map { year, quarter, end in
                    history.figures(of: rows["\(grade)-е классы"] ?? [], year: year, quarter: quarter, on: end).shares[1]
                }
                expectEqual(groups.first { $0.label == "\(grade)" }?.values, expected.map { $0.isEmpty ? "—" : $0 + " %" })
            }
        }
    }

    @Test("a past year's class has nobody who brought results of another grade for it") func broughtYear() async throws {
        try await reported.open()
        try await reported.set([
            Result(pupil: school.masha, grade: 6, year: 2025, value: "5"), Result(pupil: school.egor, year: 2025, value: "2"),
        ])
        try await school.serve { [school, reported] client in
            let head = try await school.reader(school.director, client)
            let report = try await ShownReport.read(by: head, at: reported.ofClass + "/view?kind=sheet&year=2025&part=1")
            expect(report.lines().first == "Агапов Егор | 2 | 2,00 | 0 | 0" && !report.lines().joined().contains("Белова"))
            #expect(report.notices.contains("чей класс в том году неизвестен: 1"))
        }
    }

    @Test("AR-4, AR-5: the summary keeps a leaver with the periods that he ended in the class, and no later mark") func leaver()
        async throws
    {
        try await reported.open()
        let gone = ReportedSchool.Pupil(id: .v7(), stays: [(school.schoolClass, nil, try day("2026-11-09"))])
        try await reported.add([gone])
        try await reported.set([Result(pupil: gone.id, value: "4"), Result(pupil: gone.id, part: "2", value: "5")])
        try await school.serve { [school, reported] client in
            let report = try await ShownReport.read(
                by: school.reader(school.classTeacher, client), at: reported.ofClass + "/view?kind=summary")
            expectEqual(report.lines().dropFirst(10), ["Ученик100 Иван | 1-я четверть | 4", "Ученик100 Иван | выбыл 10.11"])
        }
    }

    private func write(_ cells: [UUID: String], on date: Day, number: Int = 3, tenths: Int = 10) async throws {
        let lesson = RecordLesson(
            slot: LessonKey(classID: school.schoolClass, day: date, number: number), school: school.school, subject: "Биология", topic: nil,
            homework: nil,
            works: [
                LessonWork.first: .init(work: LessonWork(title: nil, tenths: tenths), cells: try cells.mapValues { try CellEntry($0) })
            ],
            teacher: nil, teacherName: "А. П. Ветрова")
        try await school.database.transaction { [school] in _ = try lesson.run(at: School.noon, in: $0, outbox: school.outbox) }
    }

    @Test("FM-1, FM-2: a mark out of line is found by the exact weighted average, and its reason is not the class teacher's")
    func outOfLine() async throws {
        try await reported.open()
        for (date, tenths, masha, egor) in [("2026-10-02", 10, "5", "4"), ("2026-10-09", 10, "5", ""), ("2026-10-16", 30, "4", "")] {
            try await write([school.masha: masha, school.egor: egor], on: try day(date), tenths: tenths)
        }
        try await reported.set([Result(pupil: school.masha, value: "5"), Result(pupil: school.egor, value: "4")])
        try await school.database.execute("update result set reason = 'олимпиада' where value = '5'")
        try await school.serve { [school, reported] client in
            let line = "Белова Маша | Биология | 5 | 4 | 4,40 | 4,67 | 3"
            let places = [
                (school.director, reported.ofSchool), (school.biologist, "/journal/reports/own"), (school.classTeacher, reported.ofClass),
            ]
            for (person, hub) in places {
                let reader = try await school.reader(person, client)
                let report = try await ShownReport.read(by: reader, at: hub + "/view?kind=averages&part=1")
                let titles = ["Выше среднего балла", "Ниже среднего балла", "При нехватке оценок"]
                expectEqual(titles.map { report.figure($0)?.text }, ["1", "0", "1"])
                let higher = try await ShownReport.read(by: reader, at: report.figure(titles[0])?.address)
                expectEqual(higher.lines(), [person == school.classTeacher ? line : line + " | олимпиада"])
            }
            try await reported.set([
                Result(pupil: school.masha, part: "2", value: "4"), Result(pupil: school.masha, part: "year", value: "4"),
            ])
            let year = try await ShownReport.read(
                by: school.reader(school.director, client), at: reported.ofClass + "/view?kind=averages&part=year")
            expectEqual(year.lines(), ["Белова Маша | Биология | 4 | 5 | 4,50 | 4,50 | 2"])
        }
    }

    @Test("MK-4, MK-6, FM-8: the report's averages are the report card's, whichever attempt counts") func averages() async throws {
        try await reported.open()
        var random = SeededGenerator(seed: 41)
        let first = try day("2026-11-02")
        let typed = ["5", "4", "3", "2", "5-", "2→4", "4→3→5", "4/3", "зач", "н", ""]
        for offset in 0..<12 {
            let cells = [school.masha: typed[random.below(typed.count)], school.egor: typed[offset % typed.count]]
            try await write(cells, on: first + offset, tenths: [0, 10, 15, 20][random.below(4)])
        }
        try await school.database.execute(
            """
            with owed as (
                insert into owed_mark (lesson_id, person_id, place, due_on, noted_by_name, noted_at)
                select id, \(school.masha), 1, day + 10, '', now() from lesson where day in ('2026-11-03', '2026-11-06', '2026-11-13'))
            insert into earlier_mark (person_id, subject, day, school, marks, noted_by, noted_by_name, noted_at)
            values (\(school.egor), 'Биология', '2026-11-02', 'Лицей', '{5,3}', \(school.biologist), '', now())
            """)
        try await school.serve { [school, reported] client in
            let head = try await school.reader(school.director, client)
            for retakes in AssessmentRules.Retakes.allCases {
                let rules = AssessmentRules(retakes: retakes, countsOwed: retakes != .both)
                try await school.database.transaction { try rules.save(school: school.school, in: $0) }
                let marks = try await school.database.read { tx in
                    try WorkMark.of([school.egor, school.masha], from: first, to: first + 56, today: first + 18, in: tx)
                }
                let report = try await ShownReport.read(by: head, at: reported.ofClass + "/view?kind=averages&list=marks")
                for (name, pupil) in [("Агапов Егор", school.egor), ("Белова Маша", school.masha)] {
                    let average = Average(marks.filter { $0.personID == pupil }, by: rules)
                    expectEqual(report.cell(name, "Средневзвешенный")?.text, average.text(.russian), "\(retakes)")
                    expectEqual(report.cell(name, "Число оценок")?.text, "\(average.count)", "\(retakes)")
                }
            }
        }
    }
}
