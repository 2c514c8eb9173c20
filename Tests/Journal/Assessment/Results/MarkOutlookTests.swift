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

@Suite("What a period's mark is heading for") struct MarkOutlookTests {
    private static func mark(_ value: String, tenths: Int = 10, in kind: SubjectKind) -> WorkMark {
        WorkMark(
            personID: UUID(), lessonID: UUID(), day: Day(daysSince1970: 20_000), number: 1, subject: "Биология", value: value,
            tenths: tenths,
            work: nil, comment: nil, previous: nil, reason: nil, by: "", at: .distantPast, isAveraged: kind.hasAverage)
    }

    private static func rules(_ dice: inout SeededGenerator) -> AssessmentRules {
        var rules: AssessmentRules = AssessmentRules()
        rules.five = 440 + dice.below(61)
        rules.four = 340 + dice.below(41)
        rules.three = 240 + dice.below(41)
        rules.fewestMarks = 1 + dice.below(6)
        rules.givesOnes = dice.chance(30)
        return rules
    }

    /// Marks with weights, signs, passes, replaced and averaged attempts, and owed marks of which some count.
    private static func marks(in kind: SubjectKind, _ dice: inout SeededGenerator) -> [WorkMark] {
        let values: [String] = dice.chance(20) ? ["зач", "незач", "незач"] : ["5", "5-", "4", "4+", "3", "2", "1", "зач"]
        var marks: [WorkMark] = []
        for _ in 0..<dice.below(12) {
            var one: WorkMark = mark(values[dice.below(values.count)], tenths: [0, 5, 10, 10, 10, 15, 20, 30][dice.below(8)], in: kind)
            switch dice.below(10) {
            case 0: one.isReplaced = true
            case 1: one.sharers = 2
            case 2:
                one = mark("•", in: kind)
                one.owed = OwedMark(due: nil)
                one.missing = dice.chance(50) && kind.hasAverage ? 2 : nil
            default: break
            }
            marks.append(one)
        }
        return marks
    }

    @Test("The named marks give the named result by the teacher's rule, and one fewer does not", arguments: 1...10)
    func seeded(seed: Int) throws {
        var dice: SeededGenerator = SeededGenerator(seed: seed)
        let order: [String] = ["незач", "зач", "1", "2", "3", "4", "5"]
        var raised: Int = 0
        for _ in 1...200 {
            let rules: AssessmentRules = Self.rules(&dice)
            let kind: SubjectKind = [.marked, .marked, .marked, .passed, .ungraded, .extracurricular][dice.below(6)]
            let marks: [WorkMark] = Self.marks(in: kind, &dice)
            let absence: SubjectAbsences.Share = SubjectAbsences.Share(missed: dice.below(12), held: 16)
            func proposal(with count: Int, _ value: String) -> String? {
                rules.proposal(in: kind, marks + Array(repeating: Self.mark(value, in: kind), count: count), absence)
            }
            let outlook: MarkOutlook? = MarkOutlook(marks, in: kind, absence, by: rules)
            expect(kind.awaitsResult || outlook == nil)
            switch outlook {
            case .gives(let result, let raise?):
                raised += 1
                expect(proposal(with: 0, raise.mark) == result && proposal(with: raise.count - 1, raise.mark) == result)
                expectEqual(proposal(with: raise.count, raise.mark), raise.result)
                let before: Int = try #require(order.firstIndex(of: result))
                #expect(order.firstIndex(of: raise.result) ?? 0 > before)
            case .gives(let result, nil):
                let best: String = Int(result) == nil ? "зач" : "5"
                expect(proposal(with: 0, best) == result && proposal(with: MarkOutlook.mostMarks, best) == result)
            case .lacksMarks(let count, let byAverage, let raise):
                if let raise {
                    let before: Int = try #require(byAverage.flatMap { Int($0) })
                    expect(raise.count >= count && (Int(raise.result) ?? 0) > before)
                    expectEqual(proposal(with: raise.count, raise.mark), raise.result)
                    expect(["н/а", byAverage].contains(proposal(with: raise.count - 1, raise.mark)))
                } else if let byAverage {
                    expectEqual(proposal(with: MarkOutlook.mostMarks, "5"), byAverage)
                }
                for value in ["5", "2", "зач"] {
                    expect(proposal(with: count - 1, value) == "н/а" && proposal(with: count, value) != "н/а")
                }
            case .missedTooMuch: expectEqual(proposal(with: MarkOutlook.mostMarks, "5"), "н/а")
            case nil: break
            }
        }
        #expect(raised > 10)
    }
}

/// Today is Friday, 20 November 2026.
@Suite("A family's marks lead further", .serialized, .database(JournalService.migrations)) struct FamilyMarksTests {
    private let school: School = School()
    private var card: String { "/journal/children/\(school.masha.text)/results" }

    private func give(_ cell: String, at lesson: String, _ teacher: Browser) async throws {
        let form: [String: String] = ["topic": "Строение клетки", "cell-\(school.masha.text)": cell]
        try await expectEqual(teacher.post(school.lesson.replacing("2026-11-20/3", with: lesson), form).status, .seeOther)
    }

    @Test("The card says what is proposed and what raises it, but not for a year or once the result is set")
    func outlook() async throws {
        try await school.story { [self] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await give("4", at: "2026-11-13/3", teacher)
            try await expect(mother.plainPage(card).contains("Пока выходит 4. Ещё две пятёрки — и выйдет 5. Для итога нужны ещё 2 оценки."))
            try await give("4", at: "2026-11-18/2", teacher)
            try await give("4", at: "2026-11-20/3", teacher)
            let page: String = try await mother.plainPage(card)
            #expect(page.contains("Выходит 4. Ещё три пятёрки — и выйдет 5.") && page.contains("Итог выставляет учитель"))
            try await expect(!mother.plainPage(card + "?period=2026").contains("Выходит"))
            let results: String = "/journal/classes/\(school.schoolClass.text)/results"
            try await expectEqual(teacher.post(results, ["subject": "Биология", "cell-\(school.masha.text)": "4"]).status, .seeOther)
            let settled: String = try await mother.plainPage(card)
            #expect(!settled.contains("Выходит") && !settled.contains("Итог выставляет учитель"))
        }
    }

    @Test("A mark shows its topic and comment, only the family is offered a message, and «•» is explained")
    func topicAndTeacher() async throws {
        try await school.story { [self] client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await give("4 за доску", at: "2026-11-20/3", teacher)
            try await give("•", at: "2026-11-18/2", teacher)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let director: Browser = try await school.reader(school.director, client)
            let day: Day = SchoolZone.moscow.day(of: School.noon)
            let lesson: UUID = LessonKey(classID: school.schoolClass, day: day, number: 3).lessonID
            for address in [school.diary, card + "?open=all", MarkStory.address(of: school.masha, lesson: lesson)] {
                let page: String = try await mother.plainPage(address)
                for text in ["Тема: Строение клетки", "за доску", "Написать учителю", "taught="] {
                    #expect(page.contains(text), "\(text) at \(address)")
                }
                try await expect(!director.plainPage(address).contains("taught="))
            }
            for address in [school.diary, card] { try await expect(mother.plainPage(address).contains("учитель ждёт работу")) }
        }
    }
}
