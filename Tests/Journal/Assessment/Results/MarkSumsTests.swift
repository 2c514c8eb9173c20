import Directory
import Foundation
import Kernel
import Logging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("What reports count quickly is what a plain count gives", .database(JournalService.migrations))
struct MarkSumsTests {
    private let year = SeededYear()
    private var school: School { year.school }

    /// Holds the sums of a quarter, of the year and of days that fit no term to the marks of the report cards.
    private func compare(after change: String) async throws {
        let pupils: [UUID] = year.pupils.values.sorted()
        let spans: [(String, String)] = [
            ("2026-11-09", "2027-01-10"), ("2026-07-01", "2027-08-31"), ("2026-10-15", "2027-03-30"),
        ]
        for (first, last) in spans {
            let from: Day = try SeededYear.day(first)
            let to: Day = try SeededYear.day(last)
            let (marks, sums) = try await school.database.read { tx in
                try (
                    WorkMark.of(pupils, from: from, to: to, in: tx),
                    tx.rows(
                        """
                        select asked.id, subject,
                            array[sum(weighted), sum(sixths), sum(plain), sum(attempts), sum(marks), sum(firsts)]
                        from (select unnest(\(pupils)) as id, \(from) as starts, \(to) as ends) asked
                        cross join lateral (\(MarkSums.ofAsked(among: pupils, subjects: nil))) sums group by 1, 2
                        """, as: UUID.self, String.self, [Int].self)
                )
            }
            let found: [String: [Int]] = Dictionary(uniqueKeysWithValues: sums.map { ("\($0.0) \($0.1)", $0.2) })
            let bySubject: [String: [WorkMark]] = Dictionary(grouping: marks) { "\($0.personID) \($0.subject)" }
            let expected: [String: [Int]] = bySubject.mapValues { own in
                let average = Average(own)
                let numbers: [Int] = own.filter { $0.tenths > 0 }.compactMap(\.countedNumber)
                let firsts: Int = own.count { $0.attempt == 1 && $0.tenths > 0 }
                let scale: Int = 6 / average.unit
                return [
                    average.sum * scale, average.weights * scale, numbers.reduce(0, +), numbers.count, average.count,
                    firsts,
                ]
            }
            expect(expected.count > 15 && found == expected, "\(change), from \(first)")
        }
    }

    @Test("the kept sums hold at once after every kind of change, and after the round") func sums() async throws {
        try await year.open(seed: 63)
        var random = SeededGenerator(seed: 63)
        func some(_ table: SQL, _ order: SQL) async throws -> [UUID] {
            let all: [UUID] = try await school.database.rows("select id from \(table) order by \(order)", as: UUID.self)
            return random.some(of: all, percent: 10)
        }
        func lessons() async throws -> [UUID] { try await some("lesson", "day, number, subject") }
        func marks() async throws -> [UUID] { try await some("mark", "lesson_day, lesson_subject, value") }
        let changes: [(name: String, statement: SQL)] = try await [
            ("a mark", "update mark set value = '3' where id = any(\(marks()))"),
            ("a mark taken away", "update mark set ended = true where id = any(\(marks()))"),
            ("a weight", "update lesson set tenths = 25 where id = any(\(lessons()))"),
            ("no weight", "update lesson set tenths = 0 where id = any(\(lessons()))"),
            ("a further work", "update further_work set tenths = 30"),
            ("a moved lesson", "update lesson set day = day + 61 where id = any(\(lessons()))"),
            ("another subject", "update lesson set subject = 'Химия' where id = any(\(lessons()))"),
            ("a term's first day", "update term set starts_on = '2026-11-16' where starts_on = '2026-11-09'"),
            (
                "marks loaded by SQL",
                """
                insert into mark (
                    id, lesson_id, person_id, value, given_by_name, given_at, place, part, lesson_day, lesson_subject)
                select gen_random_uuid(), id, \(school.egor), '2', '', now(), 1, 9, day, subject
                from lesson where id = any(\(lessons()))
                """
            ),
            ("deleted marks", "delete from mark where part = 9"),
        ]
        let round = SumMarks(context: JobContext(school.database, school.outbox))
        func compareAroundRound(after change: String) async throws {
            try await compare(after: change)
            try await expect(round.round() > 0, "\(change)")
            try await compare(after: change + " and the round")
        }
        try await compareAroundRound(after: "the year's lessons")
        for retakes in [AssessmentRules.Retakes.better, .mean] {
            try await school.database.transaction { [school] in
                try AssessmentRules(retakes: retakes).save(school: school.school, in: $0)
            }
            try await compareAroundRound(after: "the rule \(retakes)")
        }
        for (name, statement) in changes {
            try await school.database.execute(statement)
            try await compareAroundRound(after: name)
        }
        let state: [(Int, Int)] = try await school.database.rows(
            "select (select count(*) from mark_sum), (select count(*) from stale_mark_sum)", as: Int.self, Int.self)
        expect(state[0].0 == year.pupils.count * 4 && state[0].1 == 0, "each pupil has the sums of each quarter")
    }

    @Test("alike days have the timetable's lessons, and classes the absences of their pupils")
    func days() async throws {
        try await year.open(seed: 64)
        let classes: [UUID] = [school.schoolClass, year.otherClass]
        let today: Day = try SeededYear.day("2027-06-02")
        try await school.database.read { [school] tx in
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let periods = StudyPeriods(timetable.calendar, grade: 7, today: today)
            let whole: StudyPeriods.Period = periods.year(of: periods.period(on: today))
            for id in classes {
                var found: [Day: [SchoolTimetable.Slot]] = [:]
                for alike in timetable.alikeDays(of: id, within: whole.starts...today) {
                    for day in alike.days { found[day] = alike.slots }
                }
                let wrong: [Day] = (whole.starts...today).filter { found[$0] ?? [] != timetable.slots(of: id, on: $0) }
                #expect(wrong.isEmpty && found.count > 30)
            }
            let days: ClosedRange<Day> = whole.starts...today
            let absences = try ClassAbsences(school: school.school, [classes[0]: days, classes[1]: days], in: tx)
            for child in try Directory.children(Array(Set(absences.pupils.values.joined())), in: tx) {
                let own: AbsenceCount = try MissedTopics.of(child, from: whole.starts, to: today, in: tx).count
                expectEqual(absences.days(of: child.id, in: classes).values.reduce(AbsenceCount(), +), own)
            }
            let total: AbsenceCount = absences.count(ofClasses: classes)
            expect(total.days > total.illDays && total.illDays > 0 && total.late > 0)
        }
    }
}
