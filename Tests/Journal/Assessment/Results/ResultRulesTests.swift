import Events
import Foundation
import Kernel
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// From marks to the report card: the rules alone, with the examples that a school would check by hand.
@Suite("Rules of results") struct ResultRulesTests {
    private static func day(_ iso: String) -> Day { Day(iso) ?? Day(daysSince1970: 0) }

    private static func mark(_ value: String, tenths: Int = 10) -> WorkMark {
        WorkMark(
            personID: UUID(), lessonID: UUID(), day: day("2026-11-20"), number: 1, subject: "Алгебра", value: value, tenths: tenths,
            work: nil,
            comment: nil, previous: nil, reason: nil, by: "", at: Date(timeIntervalSince1970: 0))
    }

    private static func average(_ marks: [(Int, Int)]) -> Average {
        marks.reduce(into: Average([])) { $0.add($1.0, tenths: $1.1) }
    }

    @Test("an answer of 5 and a control work of 4 that weighs three times as much are 4,25, and the page says how")
    func weights() {
        let marks = [Self.mark("5"), Self.mark("4", tenths: 30)]
        expect(Average(marks).text(.russian) == "4,25" && Average(marks).text(.english) == "4.25")
        expectEqual(Average.explanation(marks, .russian), "(5 + 4 × 3) : (1 + 3) = 17 : 4 = 4,25")
        expectEqual(Average.explanation([Self.mark("5"), Self.mark("4")], .russian), "(5 + 4) : 2 = 9 : 2 = 4,50")
        expect(Average.explanation([], .russian) == nil && Average([Self.mark("зач"), Self.mark("5", tenths: 0)]).count == 0)
    }

    @Test("FM-1: 53,5 by 11,9 is shown as 4,49 and is a 4: the fraction decides, not what is shown of it") func exactFraction() {
        let average = Self.average([(5, 59), (4, 60)])
        expect(average.sum == 535 && average.weights == 119 && average.text(.russian) == "4,49")
        let marks = [Self.mark("5", tenths: 59), Self.mark("4", tenths: 60)]
        expectEqual(Average.explanation(marks, .russian)?.hasSuffix("= 4,49"), true)
        let strict = AssessmentRules(five: 467)
        expectEqual(Average(marks, by: strict).text(.russian), "4,50", "no threshold of this school")
        expectEqual(Average(["5", "5", "4"].map { Self.mark($0) }, by: strict).text(.russian), "4,66")
        expectEqual(AssessmentRules().mark(average), "4")
        expectEqual(AssessmentRules().mark(Self.average([(5, 10), (4, 10)])), "5", "half is up")
    }

    @Test("FM-1: whatever the marks weigh, the proposal is what the fraction says in whole numbers", arguments: 0..<200)
    func everyFraction(seed: Int) {
        var dice = SeededGenerator(seed: UInt64(seed))
        let marks = (0..<Int.random(in: 1...12, using: &dice)).map { _ in
            (Int.random(in: 2...5, using: &dice), Int.random(in: 1...100, using: &dice))
        }
        let sum = marks.reduce(0) { $0 + $1.0 * $1.1 }
        let weights = marks.reduce(0) { $0 + $1.1 }
        let expected = 2 * sum >= 9 * weights ? "5" : 2 * sum >= 7 * weights ? "4" : 2 * sum >= 5 * weights ? "3" : "2"
        expectEqual(AssessmentRules().mark(Self.average(marks)), expected)
        let shown = Self.average(marks).hundredths ?? 0
        expectEqual(shown >= 450 ? "5" : shown >= 350 ? "4" : shown >= 250 ? "3" : "2", expected, "the shown number says the same")
    }

    @Test("FM-3: too few marks, or more than half of the lessons missed, are «н/а»; both numbers are the school's") func notAssessed() {
        let two = Self.average([(5, 10), (5, 10)])
        let three = Self.average([(5, 10), (5, 10), (5, 10)])
        var rules = AssessmentRules()
        expect(rules.proposal(two, held: 16, missed: 0) == "н/а" && rules.proposal(three, held: 16, missed: 8) == "5")
        expectEqual(rules.proposal(three, held: 16, missed: 9), "н/а")
        rules.fewestMarks = 2
        rules.mostMissed = 60
        expectEqual(rules.proposal(two, held: 16, missed: 9), "5")
    }

    @Test("FM-5 to FM-7: the year is the mean of its periods, half up; after the eleventh grade all of two years count") func means() {
        expect(AssessmentRules.mean(["4", "4", "5", "5"]) == "5" && AssessmentRules.mean(["3", "4", "3", "3"]) == "3")
        expectEqual(AssessmentRules.mean(["4", "5", "5", "5", "4", "4"]), "5", "27 : 6")
        expect(AssessmentRules.mean(["н/а", "4"]) == "4" && AssessmentRules.mean([]) == nil && AssessmentRules.mean(["зач"]) == "зач")
        func result(_ value: String, _ part: ResultPart, grade: Int, year: Int, subject: String = "Алгебра") -> SubjectResult {
            SubjectResult(
                personID: UUID(), grade: grade, year: year, part: part, subject: subject, value: value, proposal: nil, reason: nil,
                previous: nil, by: "", at: Date(timeIntervalSince1970: 0))
        }
        let tenth = [("4", ResultPart.period(1)), ("5", .period(2)), ("5", .year)].map { result($0.0, $0.1, grade: 10, year: 2025) }
        let eleventh = [("5", ResultPart.period(1)), ("4", .period(2)), ("4", .year)].map { result($0.0, $0.1, grade: 11, year: 2026) }
        expectEqual(SubjectResults.final(tenth + eleventh, grade: 11, year: 2026), "5")
        let ninth = [result("4", .year, grade: 9, year: 2026), result("5", .exam, grade: 9, year: 2026)]
        expect(SubjectResults.final(ninth, grade: 9, year: 2026) == "5" && SubjectResults.final([ninth[0]], grade: 9, year: 2026) == "4")
        expectNil(SubjectResults.final([ninth[1]], grade: 9, year: 2026), "an examination alone makes no final mark")
        for (subject, final) in [("Русский язык", "5"), ("математика", "5"), ("Биология", "4"), ("Родной русский язык", "4")] {
            let both = ninth.map { result($0.value, $0.part, grade: 9, year: 2026, subject: subject) }
            expectEqual(SubjectResults.final(both, grade: 9, year: 2026), final, "\(subject)")
        }
    }

    @Test("FM-2: a cell is a value and a reason; another judgement than the proposed one needs the reason") func entries() throws {
        for (typed, value, reason) in [
            ("н.а", "н/а", nil),
            ("5", "5", nil), ("З олимпиада  города", "3", "олимпиада города"), ("на", "н/а", nil), ("Н/А болел", "н/а", "болел"),
            ("зачёт", "зач", nil),
            ("осв", "осв", nil), ("", nil, nil),
        ] as [(String, String?, String?)] {
            let entry = try ResultEntry(typed)
            expectEqual(entry, ResultEntry(value: value, reason: reason), "\(typed)")
            try expectEqual(ResultEntry(entry.text), entry)
        }
        for wrong in ["6", "4-", "пять", "5 " + String(repeating: "я", count: 301)] {
            #expect(throws: ResultEntry.NotUnderstood.self, "\(wrong)") { try ResultEntry(wrong) }
        }
        func departs(_ value: String, _ proposal: String?) -> Bool { ResultEntry(value: value, reason: nil).departs(from: proposal) }
        expect(departs("5", "4") && departs("н/а", "3") && departs("3", "н/а"))
        expect(!departs("4", "4") && !departs("осв", "н/а") && !departs("зач", "н/а") && !departs("5", nil))
    }

    @Test("grades up to nine have the school's quarters, the oldest two half-years; in the holidays the last period is meant")
    func periods() {
        let terms = [
            ("1 четверть", "2026-09-01", "2026-10-25"), ("2 четверть", "2026-11-02", "2026-12-30"),
            ("3 четверть", "2027-01-11", "2027-03-21"),
            ("4 четверть", "2027-03-30", "2027-05-31"),
        ].map { SchoolCalendar.Term(name: $0.0, starts: Self.day($0.1), ends: Self.day($0.2)) }
        let calendar = SchoolCalendar(terms: terms, unusual: [:])
        func names(_ grade: Int?, _ iso: String) -> String {
            StudyPeriods(calendar, grade: grade, today: Self.day(iso)).period(on: Self.day(iso)).name
        }
        expect(
            names(7, "2026-11-20") == "2 четверть" && names(10, "2026-11-20") == "1 полугодие" && names(11, "2027-02-01") == "2 полугодие")
        expect(names(7, "2026-10-28") == "1 четверть" && names(7, "2026-08-20") == "1 четверть" && names(7, "2027-07-15") == "4 четверть")
        let periods = StudyPeriods(calendar, grade: 7, today: Self.day("2026-11-20"))
        expectEqual(periods.all.map(\.key), ["2026-1", "2026-2", "2026-3", "2026-4", "2026"])
        expect(periods.period("2026")?.firstDay == Self.day("2026-09-01") && periods.period("1999-1") == nil)
        // A school day that is moved into the holidays belongs to the period before it: no mark is in none.
        for (one, next) in zip(periods.all.dropLast(), periods.all.dropFirst().dropLast()) { expectEqual(one.ends + 1, next.starts) }
        expect(periods.period("2026-2")?.ends == Self.day("2027-01-10") && periods.period("2026-4")?.ends == Self.day("2027-08-31"))
        let bare = StudyPeriods(SchoolCalendar(terms: [], unusual: [:]), grade: 7, today: Self.day("2027-03-01"))
        expect(bare.all.map(\.key) == ["2026"] && bare.period(on: Self.day("2027-03-01")).isYear)
    }

    @Test("AB-3, AB-4: one whole day, eight lessons, late once") func absences() {
        let schoolClass = UUID()
        func lesson(_ day: Int, _ number: Int, _ state: AttendanceState, _ reason: AbsenceReason? = nil) -> MissedTopics.Lesson {
            .init(
                entry: .init(classID: schoolClass, day: Self.day("2026-11-16") + day, number: number, state: state, reason: reason),
                subject: "",
                topic: nil, homework: nil, lateMinutes: nil)
        }
        let monday = (1...6).map { lesson(0, $0, .excused, .illness) }
        let missed = MissedTopics(monday + [lesson(1, 1, .absent), lesson(1, 2, .absent), lesson(2, 1, .late)]) { _, _ in Set(1...6) }
        expect(missed.count.days == 1 && missed.count.illDays == 1 && missed.count.lessons == 8 && missed.count.illLessons == 6)
        expect(missed.count.late == 1 && missed.count.open == 2 && missed.wholeDays == [Self.day("2026-11-16")])
    }

    @Test("JR-12: a tenth of the lessons, two weeks and a half between two, one a day, not at the day's edge") func controlWorks() {
        expect(ControlWorkNorms.maximum(lessonsAWeek: 5) == 17 && ControlWorkNorms.maximum(lessonsAWeek: 1) == 3)
        let schoolClass = UUID()
        func key(_ iso: String, _ number: Int) -> LessonKey { LessonKey(classID: schoolClass, day: Self.day(iso), number: number) }
        func work(_ subject: String, _ iso: String, _ number: Int) -> ControlWork {
            ControlWork(key: key(iso, number), subject: subject, title: "К", reason: nil, by: nil)
        }
        func norms(_ weekly: Int) -> ControlWorkNorms {
            ControlWorkNorms(
                works: [work("Алгебра", "2026-11-02", 2), work("История", "2026-11-25", 3)], lessons: { _ in [1, 2, 3, 4, 5] },
                weekly: weekly)
        }
        expectEqual(norms(4).objections(to: "Алгебра", key("2026-11-19", 2)), [])
        expectEqual(norms(4).objections(to: "Алгебра", key("2026-11-18", 2)), [.tooSoon(after: Self.day("2026-11-02"))])
        expectEqual(norms(4).objections(to: "Физика", key("2026-11-25", 2)), [.sameDay(subject: "История")])
        expectEqual(norms(4).objections(to: "Физика", key("2026-11-26", 5)), [.edgeOfDay])
        expectEqual(norms(1).objections(to: "Музыка", key("2026-11-26", 5)), [], "it has no other lesson")
        expectEqual(norms(4).objections(to: "История", key("2026-11-25", 3)), [], "planned anew, it is no second one")
    }

    @Test("6 fives, 11 fours, 8 threes, a two, one not assessed and one released are 92,59 %, 62,96 % and 59,81") func figures() {
        let values = [("5", 6), ("4", 11), ("3", 8), ("2", 1), ("н/а", 1), ("осв", 1)].flatMap { Array(repeating: $0.0, count: $0.1) }
        let figures = Figures(values)
        expect(figures.total == 27 && figures.passed == 9259 && figures.quality == 6296 && figures.degree == 5981)
        expect(Figures(["осв", "зач"]).passed == nil && Figures([String]()).mean == nil)
    }

    @Test("who has fives alone, one four, one three, and who fails") func standings() {
        for (values, standing) in [
            (["5", "5", "зач"], .allFives), (["5", "4", "5"], .oneFour), (["4", "4", "5"], .fours), (["4", "3", "5"], .oneThree),
            (["3", "3", "5"], .threes), (["5", "2"], .failing), (["5", "н/а"], .failing), (["осв"], nil), ([], nil),
        ] as [([String], PupilStanding?)] {
            expectEqual(PupilStanding(values), standing, "\(values)")
        }
    }
}
