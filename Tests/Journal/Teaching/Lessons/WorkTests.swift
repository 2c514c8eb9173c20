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

/// What a cell of the gradebook can say, without a database.
@Suite("Works, parts and attempts: the rules") struct WorkRulesTests {
    private static let lesson = Day(year: 2026, month: 9, day: 30) ?? Day(daysSince1970: 0)

    @Test("MK-2, MK-3, MK-4, MK-6: a cell holds two parts, another attempt, a mark that must come, an absence beside a mark")
    func cells() throws {
        for (typed, meant) in [
            ("4/3", "4/3"), ("4\\3", "4/3"), ("З.4", "3/4"), ("2-4", "2→4"), ("2->4", "2→4"), ("2 > 4 переписал", "2→4 переписал"),
            ("4/2→4", "4/2→4"), ("2-3-4", "2→3→4"), (".", "•"), (". 10.10", "• 10.10"), ("• до 9.1", "• 09.01"), ("н 4", "н 4"),
            ("б • 10.10", "б • 10.10"), ("оп 10 4/3 за доску", "оп 10 4/3 за доску"), ("зачёт", "зач"), ("незач-зач", "незач→зач"),
            ("17/20", "4 17 из 20"), ("н 8/10 молодец", "н 4 8 из 10, молодец"), ("+", "+"), ("+-", "±"), ("-", "−"),
        ] {
            try expectEqual(CellEntry(typed, on: Self.lesson).text, meant, "\(typed)")
        }
        try expectEqual(CellEntry(". 9.1", on: Self.lesson).owed?.due, Day(year: 2027, month: 1, day: 9), "the next one")
        for wrong in ["4/", "/4", "4--", "2-3-4-5", "4/3/2/5", "4/6", ". 31.02", ". скоро", "5/8", "21/20", "+ 5"] {
            #expect(throws: CellEntry.Refused.self, "\(wrong)") { try CellEntry(wrong, on: Self.lesson) }
        }
    }

    @Test("points typed in words name their own maximum") func pointsInWords() {
        let spelled: [String] = ["20 из 25", "н 4 из 6 дома", "4 20 из 25"].map { WorkPoints.spelled($0, outOf: 30) }
        expectEqual(spelled, ["20/25", "н 4/6б дома", "4 20 из 25"])
    }

    @Test("whatever stands in a cell is read as it was written", arguments: 0..<100) func everyCell(seed: Int) throws {
        var dice = SeededGenerator(seed: seed)
        let attendance = [AttendanceState.present, .absent, .excused, .late].randomElement(using: &dice) ?? .present
        let isOwed = Int.random(in: 0...3, using: &dice) == 0
        let entry = CellEntry(
            mark: isOwed ? nil : Self.marks(&dice).text, comment: isOwed || Bool.random(using: &dice) ? nil : "за 5 минут",
            attendance: attendance, lateMinutes: attendance == .late && Bool.random(using: &dice) ? 10 : nil,
            owed: isOwed ? OwedMark(due: Bool.random(using: &dice) ? nil : Self.lesson + Int.random(in: 0...300, using: &dice)) : nil)
        try expectEqual(CellEntry(entry.text, on: Self.lesson), entry, "\(entry.text)")
    }

    static func marks(_ dice: inout SeededGenerator) -> CellMarks {
        CellMarks(
            parts: (0..<Int.random(in: 1...2, using: &dice)).map { _ in
                (0..<Int.random(in: 1...3, using: &dice)).map { _ in "\(Int.random(in: 2...5, using: &dice))" }
            })
    }

    @Test("MK-5: a weight is 0 to 10 in tenths; messages know it whole; a name says what is usual") func weights() {
        for (typed, tenths) in [("1", 10), ("1,5", 15), ("0.1", 1), ("10", 100), ("0", 0), ("10,0", 100)] {
            expectEqual(LessonWork.tenths(typed), tenths, "\(typed)")
        }
        for wrong in ["", "11", "10,1", "-1", "1,55", "1,", "один"] { expectNil(LessonWork.tenths(wrong), "\(wrong)") }
        expectEqual([0, 1, 14, 15, 100].map { LessonWork(tenths: $0).weight }, [0, 1, 1, 2, 10])
        for (name, kind, tenths) in [
            ("Контрольная № 2", .control, 30), ("к/р по теме", .control, 30), ("Диктант", .dictation, 20), ("Тестирование", .test, 20),
            ("домашняя работа", .homework, 10), ("зачет", .credit, 20), ("Пробный ЕГЭ", .trial, 30), ("ОГЭ, вариант 3", .trial, 30),
        ] as [(String, WorkKind, Int)] {
            expect(WorkKind(of: name) == kind && kind.tenths == tenths, "\(name)")
        }
        expectNil(WorkKind(of: "Опыт с листом"))
    }
}

/// The same on its way into the database and onto the pages. Today is Friday, 20 November 2026.
@Suite("Works, parts and attempts", .serialized, .database(JournalService.migrations)) struct WorkTests {
    private let school = School()
    private var card: String { "/journal/children/\(school.masha.text)/results" }

    private func record(_ works: [Int: RecordLesson.Work], on day: Day) async throws {
        let lesson = RecordLesson(
            slot: LessonKey(classID: school.schoolClass, day: day, number: 3), school: school.school, subject: "Биология", topic: nil,
            homework: nil, works: works, teacher: school.biologist, teacherName: "А. П. Ветрова")
        let outbox = school.outbox
        _ = try await school.database.transaction { try lesson.run(at: School.noon, in: $0, outbox: outbox) }
    }

    private func rule(_ retakes: AssessmentRules.Retakes, countsOwed: Bool = false) async throws {
        var rules = AssessmentRules()
        (rules.retakes, rules.countsOwed) = (retakes, countsOwed)
        try await school.database.transaction { [rules, school] in try rules.save(school: school.school, in: $0) }
    }

    private func average(from: Day, on today: Day) async throws -> Average {
        Average(
            try await school.database.read { [school] in
                try WorkMark.of([school.masha], from: from, to: from + 60, today: today, in: $0)
            })
    }

    @Test(
        "MK-1 to MK-6: whatever works, parts and attempts there are, the average is the one reckoned by hand",
        arguments: Seeds.of(0..<12, atLeast: 4))
    func averages(seed: Int) async throws {
        try await school.open()
        var dice = SeededGenerator(seed: seed)
        let retakes = AssessmentRules.Retakes.allCases[seed % 4]
        try await rule(retakes)
        let monday = try #require(Day("2026-11-02"))
        var sum = 0
        var weights = 0
        for day in 0..<5 {
            var works: [Int: RecordLesson.Work] = [:]
            for place in 1...Int.random(in: 1...3, using: &dice) {
                let marks = WorkRulesTests.marks(&dice)
                let tenths = Int.random(in: 0...100, using: &dice)
                let entry = CellEntry(mark: marks.text, comment: nil, attendance: .present, lateMinutes: nil)
                works[place] = .init(work: LessonWork(title: "Работа \(place)", tenths: tenths), cells: [school.masha: entry])
                for attempts in marks.parts.map({ $0.compactMap { Int($0) } }) {
                    let counted: ArraySlice<Int> =
                        switch retakes {
                        case .newer: attempts.suffix(1)
                        case .better: [attempts.max() ?? 0]
                        case .both, .mean: attempts[...]
                        }
                    // In sixths, for two or three attempts may share a weight.
                    let part = retakes == .mean ? 6 / counted.count : 6
                    sum += counted.reduce(0, +) * tenths * part
                    weights += counted.count * tenths * part
                }
            }
            // What is saved twice stands there once.
            for _ in 1...2 { try await record(works, on: monday + day) }
        }
        let found = try await average(from: monday, on: monday + 10)
        expect((found.sum * 6, found.weights * 6) == (sum * found.unit, weights * found.unit))
        let standing = try await school.database.read { [school] in
            try Standing.of([school.schoolClass], from: monday, to: monday + 10, givenBefore: School.noon + 1, in: $0)
        }
        let all = standing[school.masha]?.all ?? .init()
        expect(all.marks * weights == sum * all.weights && (all.weights > 0) == (weights > 0))
    }

    @Test("«точка» is nothing until its day, and the lowest mark after it where the school says so") func owed() async throws {
        try await school.open()
        let begin = try #require(Day("2026-09-28"))
        for (day, title, tenths, typed) in [(0, "Ответ", 10, "5"), (1, "Контрольная", 30, "4"), (2, "Самостоятельная", 20, ". 10.10")] {
            let entry = try CellEntry(typed, on: begin + day)
            try await record([1: .init(work: LessonWork(title: title, tenths: tenths), cells: [school.masha: entry])], on: begin + day)
        }
        let before = begin + 11
        let after = begin + 13
        try await expectEqual(average(from: begin, on: after).text(.russian), "4,25", "off unless the school decides")
        try await rule(.newer, countsOwed: true)
        try await expectEqual(average(from: begin, on: before).text(.russian), "4,25")
        try await expectEqual(average(from: begin, on: after).text(.russian), "3,50")
        // The mark that comes takes its place.
        let late = [school.masha: try CellEntry("4")]
        try await record([1: .init(work: LessonWork(title: "Самостоятельная", tenths: 20), cells: late)], on: begin + 2)
        try await expectEqual(average(from: begin, on: after).text(.russian), "4,17")
        try await expectEqual(school.database.rows("select count(*) from owed_mark", as: Int.self), [0])
    }

    @Test("MK-1: a second work of a lesson gets its column; both count, and the family sees what each is for") func twoWorks() async throws
    {
        try await school.story { [school, card] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let first = "cell-\(school.masha.text)"
            let second = "cell-2-\(school.masha.text)"
            let plain = ["topic": "Листья", "work": "", "weight": "1", "was-weight": "1", first: "5"]
            try await expectEqual(teacher.post(school.lesson, plain).status, .seeOther)
            let page = school.gradebook + School.biology + "&day=2026-11-20&number=3"
            try await expect(!teacher.get(page).body.contains(second))
            let known = try await school.database.rows("select id from mark", as: UUID.self)
            // Nobody has said what it weighs: a control work weighs 3.
            let adding = ["was-work-2": "", "work-2": "Контрольная «Клетка»", "was-weight-2": "", "weight-2": ""]
            let added = try await teacher.post(school.lesson, adding)
            expectEqual(added.status, .seeOther)
            let open = try await teacher.get(added.location ?? "")
            #expect(open.body.contains("name=\"\(second)\"") && open.body.contains("value=\"Контрольная «Клетка»\""))
            try await expectEqual(school.database.rows("select tenths from further_work", as: Int.self), [30])
            try await expectEqual(teacher.post(school.lesson, ["was-2-\(school.masha.text)": "", second: "4/3"]).status, .seeOther)
            for text in ["(5 + 4 × 3 + 3 × 3) : (1 + 3 + 3) = 26 : 7 = 3,71", "Контрольная «Клетка»", "3 оценки по 1 предмету"] {
                try await expect(mother.get(card + "?open=all").body.contains(text), "\(text)")
            }
            try await expect(teacher.get(page).body.contains("(5 + 4 × 3 + 3 × 3) : (1 + 3 + 3) = 26 : 7 = 3,71"))
            try await expect(mother.get(school.diary).body.contains("5; 4/3: Контрольная «Клетка»"))

            // Another writes there meanwhile: he is asked, as in any cell.
            let director = try await school.reader(school.director, client)
            let retake = ["was-2-\(school.masha.text)": "4/3", second: "4/3-5"]
            try await expectEqual(director.post(school.lesson, retake).status, .seeOther)
            let asked = try await teacher.post(school.lesson, ["was-2-\(school.masha.text)": "4/3", second: "4/4"])
            expect(asked.status == .conflict && asked.body.contains("«4/3→5»") && asked.body.contains("name=\"take-\(second)\""))
            // The gradebook counts a lesson with a retake by the school's rule, and once.
            try await expect(teacher.get(page).body.contains("(5 + 4 × 3 + 5 × 3) : (1 + 3 + 3) = 32 : 7 = 4,57"))
            try await expect(teacher.get(page.replacing("/gradebook", with: "/register")).body.contains(">4,57<"))
            let read = try await mother.get(card + "?open=all").body
            expect(read.contains("3→5") && read.contains("пересдача") && read.contains("не считается") && read.contains("32 : 7 = 4,57"))
            let told = try await school.database.rows(
                "select convert_from(body, 'UTF8') from outbox where type = 'journal.mark.changed.v1' order by seq", as: String.self)
            expect(told.count == 4 && told.last?.contains("Контрольная «Клетка», пересдача") == true)
            let lesson = try #require(Self.lessonID(school))
            expectEqual(known, [UUID.derived(from: lesson, "mark \(school.masha)")], "as it was when a lesson had one")

            // A work with marks keeps its name; without them it goes.
            let nameless = try await teacher.post(school.lesson, ["work-2": ""])
            expect(nameless.status == .unprocessableContent && nameless.body.contains("id=\"work-2-wrong\""))
            try await expectEqual(teacher.post(school.lesson, ["work-2": "", second: ""]).status, .seeOther)
            try await expectEqual(school.database.rows("select count(*) from further_work", as: Int.self), [0])
            try await expect(mother.get(card).body.contains("1 оценка по 1 предмету"))
        }
    }

    private static func lessonID(_ school: School) -> UUID? {
        Day("2026-11-20").map { LessonKey(classID: school.schoolClass, day: $0, number: 3).lessonID }
    }

    @Test("what is wrong in a second column is named, and everything typed stays") func wrong() async throws {
        try await school.story { [school] client in
            let teacher = try await school.reader(school.biologist, client)
            let first = "cell-\(school.masha.text)"
            let second = "cell-2-\(school.masha.text)"
            for (field, value) in [(second, "н"), (second, "семь"), ("weight-2", "12")] {
                let form = ["work-2": "Тест", "weight-2": "2", first: "5", second: "4"].merging([field: value]) { $1 }
                let again = try await teacher.post(school.lesson, form)
                expect(
                    again.status == .unprocessableContent && again.body.contains("value=\"\(value)\"")
                        && again.body.contains("value=\"Тест\""))
            }
            try await expectEqual(teacher.post(school.lesson, [second: "4"]).status, .unprocessableContent, "a mark for nothing")
            try await expectEqual(school.database.rows("select count(*) from mark", as: Int.self), [0])
        }
    }

    @Test("JR-09: marks of homework kept apart stand on their own page and in no average") func homework() async throws {
        try await school.story { [school, card] client in
            let teacher = try await school.reader(school.biologist, client)
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(mother.get(card + "/homework").body.contains("За домашнюю работу в этом периоде оценок нет"))
            let form = [
                "cell-\(school.masha.text)": "5", "work-2": "Домашняя работа", "weight-2": "0",
                "cell-2-\(school.masha.text)": "2 нет рисунка",
            ]
            try await expectEqual(teacher.post(school.lesson, form).status, .seeOther)
            let page = try await mother.get(card + "/homework")
            expect(page.status == .ok && page.body.contains("нет рисунка") && page.body.contains("mark--2"))
            let report = try await mother.get(card + "?open=all").body
            #expect(!report.contains("нет рисунка") && report.contains("1 оценка по 1 предмету"))
            let pupil = try await school.reader(school.masha, client, isPupil: true)
            try await expectEqual(pupil.get(card + "/homework").status, .ok)
            try await expectEqual(school.reader(school.otherMother, client).get(card + "/homework").status, .notFound)
        }
    }
}
