import Events
import Foundation
import Kernel
import Support
import Testing

@testable import Identity

@Suite("What a change of year proposes") struct YearPlanTests {
    /// One pupil in each class, and one class teacher.
    private func plan(_ names: [String], debts: [String] = [], choice: YearPlan.Choice? = nil) throws -> YearPlan {
        let classes = try names.map { YearPlan.SchoolClass(id: .v7(), name: try #require(ClassName($0)), teachers: [.v7()]) }
        let pupils = classes.map { schoolClass in
            YearPlan.Pupil(
                id: .v7(), name: PersonName(surname: "Лосев", given: "Иван"), classID: schoolClass.id, birthDate: Day("2012-09-02"),
                debts: debts,
                choice: choice)
        }
        return YearPlan(day: try #require(Day("2027-09-01")), classes: classes, pupils: pupils)
    }

    @Test(
        "YR-1: classes go one grade up, ninth classes join the tenth that there is, and the last grade of a school finishes",
        arguments: [
            (["3А", "7Б"], ["4А", "8Б"]), (["9А", "9Б", "10А", "11А"], ["10А", "10А", "11А", "-"]), (["8А", "9А"], ["9А", "-"]),
            (["9А", "9Б", "10А", "10Б"], ["10А", "10Б", "11А", "11Б"]), (["1А", "4А"], ["2А", "-"]), (["11А", "12А"], ["12А", "-"]),
        ])
    func classes(_ names: [String], _ next: [String]) throws {
        try expectEqual(plan(names).moves.map { $0.to?.compact ?? "-" }, next)
    }

    @Test("MV-9: a debt makes a promotion conditional, but nobody enters grade 5 or 10 or graduates with one, whatever was chosen before")
    func debts() throws {
        let names = ["4А", "7А", "9А", "10А", "11А"]
        for choice in [nil, YearPlan.Choice(decision: .promoted), YearPlan.Choice(decision: .leaves, reason: .finished)] {
            let moves = try plan(names, debts: ["Алгебра"], choice: choice).moves
            expectEqual(moves.map(\.decision), [.awaits, .conditional, .awaits, .conditional, .awaits])
            expectEqual(moves.map(\.to?.compact), ["4А", "8А", "9А", "11А", "11А"])
        }
    }

    @Test("MV-4: a leaver needs a reason, and nobody is expelled before fifteen") func reasons() throws {
        for (reason, leaves) in [(nil, false), (LeavingReason.expulsion, false), (.finished, false), (.familysWish, true)] {
            let move = try plan(["8А"], choice: YearPlan.Choice(decision: .leaves, reason: reason)).moves.first
            expectEqual(move?.decision == .leaves, leaves)
        }
    }

    @Test("A class teacher goes on with his class; a joined class has one, a first class none") func teachers() throws {
        let plan = try plan(["1А", "9А", "9Б", "10А"])
        expectEqual(plan.nextClasses.map(\.compact), ["1А", "2А", "10А", "11А"])
        expectEqual(
            plan.nextClasses.map(plan.teachers), [[], plan.classes[0].teachers, plan.classes[1].teachers, plan.classes[3].teachers])
    }

    @Test("The teacher of a fourth class is proposed for a first class, by letter first, until the school chooses otherwise")
    func fourthClass() throws {
        let proposed: YearPlan = try plan(["1Б", "1Г", "4А", "4Б", "4В", "5А"])
        let fourth: [[UUID]] = proposed.classes.filter { $0.name.grade == 4 }.map(\.teachers)
        let names: [ClassName] = ["1Б", "1Г", "5А", "5Б", "5В"].compactMap { ClassName($0) }
        expectEqual(names.map(proposed.teachers), [fourth[1], fourth[0], [], [], fourth[2]])
        #expect(Set(names).isSubset(of: proposed.neededClasses))
        let chosen = YearPlan(
            day: proposed.day, classes: proposed.classes, pupils: proposed.moves.map(\.pupil), chosenTeachers: [names[3]: fourth[1]])
        expectEqual(names.map(chosen.teachers), [[], fourth[0], [], fourth[1], fourth[2]])
    }

    @Test("An emptied class gets the staff of the one that arrives, unless somebody was appointed to it since")
    func emptied() throws {
        let day: Day = try #require(Day("2027-09-01"))
        let tenth = YearPlan.SchoolClass(id: .v7(), name: ClassName(grade: 10, letter: "А"), teachers: [.v7()], tutors: [.v7()])
        var last = YearPlan.SchoolClass(id: .v7(), name: ClassName(grade: 11, letter: "А"), teachers: [.v7()], tutors: [.v7()])
        let pupils = [YearPlan.Pupil(id: .v7(), name: PersonName(surname: "Лосев", given: "Иван"), classID: tenth.id)]
        expectEqual(YearPlan(day: day, classes: [tenth, last], pupils: pupils).teachers(of: last.name), last.teachers)
        last.formerStaff = Set(last.teachers + last.tutors)
        let plan = YearPlan(day: day, classes: [tenth, last], pupils: pupils)
        expect(plan.teachers(of: last.name) == tenth.teachers && plan.tutors(of: last.name) == tenth.tutors)
    }

    @Test("A teacher who would lead two classes is named") func twoClasses() throws {
        let proposed: YearPlan = try plan(["4А", "9А", "10А"])
        expectEqual(proposed.sharingClasses, [])
        let chosen = YearPlan(
            day: proposed.day, classes: proposed.classes, pupils: proposed.moves.map(\.pupil),
            chosenTeachers: [ClassName(grade: 5, letter: "А"): proposed.classes[1].teachers])
        expectEqual(chosen.sharingClasses.map(\.compact), ["5А", "10А"])
    }

    @Test("MV-7: who finishes grade 9 is no graduate of a school with grade 11, whichever order says so")
    func finishers() throws {
        let proposed: YearPlan = try plan(["9А", "11А"])
        let ordered: [YearPlan.Pupil] = proposed.moves.map { move in
            var pupil: YearPlan.Pupil = move.pupil
            pupil.ownOrder = YearPlan.OwnOrder(to: nil, reason: .finished)
            return pupil
        }
        let byOrder = YearTally(YearPlan(day: proposed.day, classes: proposed.classes, pupils: ordered))
        let byChange = YearTally(try plan(["9А", "11А"], choice: YearPlan.Choice(decision: .leaves, reason: .finished)))
        expect(byOrder == byChange && byOrder.graduates == 1 && byOrder.finished == 1)
    }

    @Test("The summer's change is the current one until 31 October") func years() {
        expectEqual(
            ["2026-12-27", "2027-06-30", "2027-10-31", "2027-11-01"].compactMap { Day($0) }.map(YearChange.year),
            [
                2026, 2026, 2026, 2027,
            ])
        expectEqual(YearChange(schoolID: .v7(), year: 2099).years, "2099/00 → 2100/01")
    }

    @Test func theDayOfAnUndoneChangeIsNotOfferedAgain() throws {
        let today: Day = try #require(Day("2027-08-25"))
        var change = YearChange(schoolID: .v7(), year: 2026)
        change.state = .undone
        change.day = today
        expectEqual(change.offeredDay(on: today), today + 7)
        expectEqual(change.offeredDay(on: today + 9), today + 9)
        change.day = today + 3
        expectEqual(change.offeredDay(on: today), today + 3)
    }
}
