import Foundation
import Kernel
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Rules of lesson plans") struct PlanRulesTests {
    private let first: Day
    private let plan = UUID.v7()

    init() throws { first = try #require(Day("2026-09-02")) }

    private func lessons(_ count: Int) -> [PlanLesson] { (0..<count).map { PlanLesson(day: first + 7 * $0, number: 2) } }

    @Test("Deleting a line that has been taught moves no later topic; deleting one to come moves them up") func deleted() {
        for seed in 0..<300 {
            var random = SeededGenerator(seed: seed)
            let all = lessons(14)
            let joined = Set((0..<3).map { _ in 2 + random.below(11) })
            let course = PlanCourse(PlanUse(plan: plan, count: 12, joined: joined), all)
            let line = 1 + random.below(12)
            let held = Set(all.prefix(random.below(8)))
            let after = PlanCourse(course.following(plan, without: line, held: held), all)
            let topics = Array(1...12).filter { $0 != line }
            let now = after.taken.dropFirst(held.count).map { $0?.map { topics[$0 - 1] } ?? [] }
            let before = course.taken.dropFirst(held.count).map { $0?.filter { $0 != line } ?? [] }
            let (nowShown, beforeShown) = (now.filter { !$0.isEmpty }, before.filter { !$0.isEmpty })
            expect(nowShown == beforeShown && Array(now.prefix(nowShown.count)) == nowShown, "seed \(seed)")
        }
    }

    @Test("KT-2: however lines are joined and placed, each is counted once, and joining the last pairs leaves none") func generated() {
        for seed in 0..<300 {
            var random = SeededGenerator(seed: seed)
            let all = lessons(random.below(12))
            let count = 1 + random.below(14)
            var course = PlanCourse(PlanUse(plan: plan, count: count, joined: Set((0..<3).map { _ in random.below(16) })), all)
            for _ in 0..<(all.isEmpty ? 0 : random.below(3)) {
                let line = 1 + random.below(count)
                let lesson = all[random.below(all.count)]
                let moved = PlanCourse(course.placing(line, at: lesson), all)
                expectEqual(moved.lines(of: lesson)?.lowerBound, line, "seed \(seed)")
                #expect(all.allSatisfy { $0 >= lesson || moved.lines(of: $0) == course.lines(of: $0) }, "seed \(seed)")
                course = moved
            }
            expectEqual((Array(course.lessonOfLine.keys) + course.left.joined()).sorted(), Array(1...count), "seed \(seed)")
            let pairs = course.lastPairs(from: first + 7 * random.below(14))
            guard !pairs.isEmpty else { continue }
            var use = course.use
            use.joined.formUnion(pairs.flatMap { $0.dropFirst() })
            expect(PlanCourse(use, all).left == [] && PlanCourse(use, all).spare == 0, "seed \(seed)")
        }
    }

    @Test("a plan that is brought in December goes on from the last written topic, else from the count of lessons") func december() {
        let all = lessons(34)
        let today = first + 7 * 15
        let lines = (1...34).map { PlanLine(topic: $0 % 5 == 0 ? "Решение задач" : $0 == 13 ? "Тема 12" : "Тема \($0)") }
        func next(_ topics: [Int: String], chosen: Int? = nil) -> [Int?] {
            let written = Dictionary(uniqueKeysWithValues: topics.map { (all[$0 - 1], $1) })
            let course = PlanStart(plan, lines, all, topics: written, today: today).course(with: chosen)
            return all[14...15].map { course.lines(of: $0)?.lowerBound }
        }
        expect(next([:]) == [15, 16] && next([15: "Своя тема"]) == [15, 16])
        expectEqual(next([15: "тема 18."]), [15, 19])
        expectEqual(next([14: "Тема 11"]), [12, 13], "a past lesson without a topic leads up to the next one")
        expectEqual(next([14: "Тема 12", 15: "Тема 12"]), [15, 14], "both hours of a topic are over")
        expectEqual(next([13: "Тема 8", 14: "Тема 9", 15: "Решение задач"]), [15, 11], "a topic that recurs says nothing")
        expectEqual(next([15: "Тема 18"], chosen: 3), [15, 3])
        expectEqual(next([15: "Тема 34"]), [15, nil])
    }

    @Test("joined lines are one lesson, in which nothing is said twice") func joining() {
        let line = PlanLine(topic: "Дроби", homework: "§ 1", minutes: 20)
        expectEqual(PlanLine(joining: [line, line]), line)
        expectEqual(
            PlanLine(joining: [line, PlanLine(topic: "Итоги", work: "Тест", homework: "§ 2", minutes: 10)]),
            PlanLine(topic: "Дроби. Итоги", work: "Тест", homework: "§ 1; § 2", minutes: 30))
    }

    @Test("KT-6: the norms by grade, and minutes as people write them") func minutes() {
        expectEqual((1...11).map { HomeworkNorms.limit(grade: $0, firstGrade: 45) }, [45, 90, 90, 120, 120, 150, 150, 150, 210, 210, 210])
        expectEqual(["20,0", "20 мин.", "1 ч 10 мин", "15–20", "1,5 часа"].map(HomeworkMinutes.read), [20, 20, 70, 20, 90])
        #expect(["0", "301", "-5", "1,5", "много", "20 30", "99999999999999999999"].allSatisfy { HomeworkMinutes.read($0) == nil })
    }
}
