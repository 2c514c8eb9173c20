import Directory
import Events
import Foundation
import Kernel
import Support
import Testing

@Suite("What a day is for a class or a pupil") struct LearningDayTests {
    private let juniors = UUID.v7()
    private let seniors = UUID.v7()
    private let pupil = UUID.v7()
    private let monday = Day(daysSince1970: 20_777).monday

    private func calendar(_ periods: [HomePeriod], cancelled: [Day] = [], shifts: [ShiftOfClasses] = []) -> SchoolDays {
        SchoolDays(
            SchoolDaysChanged(
                schoolID: .v7(), version: 1, terms: [TermDays(first: monday - 28, last: monday + 28)], homePeriods: periods,
                cancelledDays: [DaysOfClasses(classIDs: [juniors], days: cancelled)], shifts: shifts))
    }

    private func week(_ kind: HomePeriodKind, shift: Int? = nil) -> HomePeriod {
        HomePeriod(id: .v7(), kind: kind, first: monday, last: monday + 6, classIDs: [juniors], shift: shift)
    }

    @Test(
        "Each kind of period has its lessons, takes the meals off, and leaves other classes and days alone",
        arguments: [
            (HomePeriodKind.holidays, LearningDay.Lessons.noSchoolDay), (.suspended, .cancelled), (.remote, .remote),
            (.mayStayHome, .atSchool),
        ])
    func kinds(kind: HomePeriodKind, lessons: LearningDay.Lessons) {
        let days = calendar([week(kind)])
        let own = days.learningDay(monday, of: juniors)
        expect(own.lessons == lessons && own.areMealsOff && !own.isExpectedAtSchool)
        expectEqual(days.isSchoolDay(monday, for: juniors), kind != .holidays)
        expectEqual(days.learningDay(monday + 5, of: juniors).lessons, .noSchoolDay)
        #expect(days.learningDay(monday, of: seniors).isExpectedAtSchool)
        #expect(days.learningDay(monday + 7, of: juniors).isExpectedAtSchool)
    }

    @Test("One pupil's period concerns nobody else, and his class's holidays outrank it")
    func onePupil() {
        let own = HomePeriod(id: .v7(), kind: .taughtAtHome, first: monday - 7, last: monday + 6, pupilID: pupil)
        let days = calendar([own, week(.holidays)])
        expectEqual(days.learningDay(monday - 7, of: juniors, pupil: pupil).lessons, .atHome)
        #expect(days.learningDay(monday - 7, of: juniors, pupil: .v7()).isExpectedAtSchool)
        #expect(days.learningDay(monday - 7, of: juniors).isExpectedAtSchool)
        expectEqual(days.learningDay(monday, of: juniors, pupil: pupil).lessons, .noSchoolDay)
    }

    @Test("A day whose lessons are all cancelled is a school day without meals, and a weekend takes no meals off")
    func cancelled() {
        let days = calendar([], cancelled: [monday])
        let own = days.learningDay(monday, of: juniors)
        expect(own.isSchoolDay && !own.hasLessons && own.areMealsOff)
        #expect(!days.learningDay(monday + 5, of: juniors).areMealsOff)
    }

    @Test("The last rule of shifts counts, and a shift's period holds on the days of that shift")
    func shifts() {
        let rules = [
            ShiftOfClasses(classIDs: [juniors], shift: 2, weekdays: [2, 4]),
            ShiftOfClasses(classIDs: [juniors], shift: 1, first: monday + 3),
        ]
        let days = calendar([week(.mayStayHome, shift: 1)], shifts: rules)
        expectEqual((0...4).map { days.shift(of: juniors, on: monday + $0) }, [1, 2, 1, 1, 1])
        expectEqual((0...2).map { days.learningDay(monday + $0, of: juniors).isExpectedAtSchool }, [false, true, false])
    }
}
