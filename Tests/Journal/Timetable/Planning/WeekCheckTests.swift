import Foundation
import Support
import Testing

@testable import JournalCore

@Suite("The check of a week") struct WeekCheckTests {
    @Test("TT-3: teachers and rooms clash by the clock, unless weeks alternate, classes sit together or the room takes both")
    func clashes() throws {
        let (odd, even) = (try #require(WeekMask("10")), try #require(WeekMask("01")))
        var school = WeekSketch(grades: [7, 7, 7])
        school.week.classes[1].days = WeekSketch.days(shift: 2)
        school.add(11...15, by: [1], in: ["12"])
        school.add([11, 21], of: 1, by: [1], in: ["12"])
        school.add([21], by: [1], in: ["12"]) { $0.weeks = odd }
        school.add([21], of: 2, by: [1], in: ["12"]) { $0.weeks = even }
        for home in [0, 2] {
            school.add([31], of: home, by: [1], in: ["12"]) { $0.meeting = 1 }
            school.add([41], of: home, in: ["Gym"])
        }
        school.add([51, 51])
        expectEqual(school.findings, ["teacherClash 15", "roomClash 15", "roomClash 41", "pupilClash 51"])
        school.week.roomCapacities = ["Gym": 2]
        expectEqual(school.findings, ["teacherClash 15", "roomClash 15", "pupilClash 51"])
    }

    @Test("TT-3: a lesson keeps its pin, tie, room and bell, its teacher's blocked hours and the way between buildings")
    func places() {
        var school = WeekSketch(grades: [7, 7])
        school.week.classes[1].building = WeekSketch.id(9)
        school.add([0, 11, 21, 31, 61], by: [1])
        school.block([1], at: 10)
        school.block([1], at: 21, isWish: false)
        school.add([31], of: 1, in: ["12"]) { $0.roomChoices = ["14"] }
        school.add([32], of: 1, by: [1]) { $0.pinned = SchoolWeek.Place(hour: WeekSketch.hour(33)) }
        school.add([41, 51]) { $0.tie = 1 }
        expectEqual(
            school.findings,
            [
                "unplaced", "teacherBusy 21", "blockedHour 11", "travel 32", "noBell 61", "wrongRoom 31", "pinMoved 33", "tieBroken 41",
            ])
        expect(school.check.score.unplaced == 1 && school.check.score.brokenRules == 7)
    }

    @Test("TT-1: a primary class may have one longer day with sport, and extracurricular lessons neither count nor leave windows")
    func limits() {
        var school = WeekSketch(grades: [1])
        school.add([11, 18]) { $0.counts = false }
        school.add([12...15, 21...24, 31...34, 41...44, 51...54].joined())
        school.add([35]) { $0.isSport = true }
        expectEqual(school.findings, [])
        school.add([25])
        school.add([45]) { $0.isSport = true }
        school.week.norms.earliestStart += 1
        expectEqual(school.findings, ["dailyLimit 2", "dailyLimit 4", "weeklyLimit", "outsideSchoolHours"])
        school.week.norms = WeekNorms(ownLimits: [1: WeekNorms.Limits(fiveDays: 21, sixDays: 23, day: 5)])
        school.week.classes[0].days = WeekSketch.days(shift: 1, count: 6)
        expectEqual(school.findings, [])
    }

    @Test("Windows, limits and clashes are those of a pupil, whose subgroups may be unknown")
    func subgroups() {
        var school = WeekSketch(grades: [5])
        school.add([12, 13, 14, 15, 16, 21, 23])
        school.add([11, 31], "English", group: 10)
        school.add([17, 32], "English", group: 11)
        school.add([32], "Informatics", group: 20)
        school.add([31], "Informatics", group: 21)
        school.add([22], "Elective", group: 30)
        expectEqual(school.findings, ["pupilClash 31", "pupilClash 32", "tieBroken 11", "tieBroken 17"])
        school.week.classes[0].pupilSets = [[10, 20, 30], [11, 21], [30]].map { Set($0.map(WeekSketch.id)) }
        expectEqual(school.findings, ["tieBroken 11", "tieBroken 17", "pupilWindow 22", "lateStart 1"])
        expectEqual(school.check.classes.first?.days.map(\.lessons), [6, 3, 2, 0, 0])
    }

    @Test("A subject stands once a day unless it has more hours than days or is a double, and its hours are the curriculum's")
    func subjects() throws {
        var school = WeekSketch(grades: [7, 7])
        school.add([11, 13, 21, 31, 41, 51], "Russian")
        school.add([12, 14, 22, 23], "Physics") { $0.mayDouble = true }
        school.add([32, 33], "History")
        school.add([42], "Crafts") { $0.length = 2 }
        let odd = try #require(WeekMask("10"))
        for group in [10, 11] { school.add([52], "Art", group: group) { $0.weeks = odd } }
        school.add([11], of: 1)
        expectEqual(school.findings, ["subjectRepeated 1", "subjectRepeated 3"])
        let home = WeekSketch.id(0)
        school.week.demands = ["Russian": 5, "Physics": 4, "Crafts": 2, "Art": 0.5, "Music": 1].map {
            SchoolWeek.Demand(group: home, classes: [home], subject: $0.key, hours: $0.value)
        }
        let differences = school.check.findings.filter { !$0.kind.isRule }.map { "\($0.subject ?? "") \($0.actual) \($0.expected)" }
        expectEqual(differences, ["Music 0.0 1.0", "Russian 6.0 5.0", "History 2.0 0.0"])
    }

    @Test("TT-4: light days, teachers' windows, single lessons and moved lessons are measured, and weigh in this order")
    func measures() {
        var school = WeekSketch(grades: [7, 7])
        school.week.classes[1].days = WeekSketch.days(shift: 2)
        for (hour, points) in [(11, 11), (21, 10), (31, 9), (41, 10), (51, 10)] {
            school.add([hour], "Algebra", by: [1]) { $0.points = points }
        }
        school.add([15], by: [1])
        school.add([21], of: 1, by: [1])
        school.block([1], at: 13, isWish: false)
        school.block([1], at: 52, isWish: false)
        let before = school.check
        expect(before.classes[0].days.map(\.isLight) == [false, false, true, false, false] && before.classes[0].misplacedHardLessons == 5)
        let teacher = before.teachers[0]
        expect(teacher.windowWeekdays == [1, 1] && teacher.singleLessonWeekdays == [3, 4] && teacher.hoursBetweenShifts == 3)
        var placement = school.week.presentPlacement
        placement.places.swapAt(1, 2)
        placement[5]?.hour.number = 4
        var after = WeekCheck(school.week, placement).score
        expect(after.classesWithoutLightDay == 1 && after.teacherWindows == 1)
        expect(after.singleLessonDays == 2 && after.movedLessons == 1)
        after.brokenRules = before.score.brokenRules
        #expect(before.score < after)
    }

    @Test("A lesson moves with its tie, swaps with what is not pinned, and takes a free room")
    func moves() throws {
        var school = WeekSketch(grades: [7, 7])
        school.add([11], "English", group: 10, by: [1], in: ["12", "14"]) { $0.tie = 1 }
        school.add([11], "English", group: 11, by: [2]) { $0.tie = 1 }
        school.add([21], by: [3])
        school.add([31]) { $0.pinned = $0.present }
        school.add([41], by: [4])
        school.add([11, 21], of: 1, by: [4], in: ["12"])
        school.block([2], at: 50)
        let free = school.week.freePlaces(for: 0, in: school.week.presentPlacement)
        expectEqual(free.filter(\.findings.isEmpty).map(\.hour), [21, 22, 32, 42].map(WeekSketch.hour))
        let swap = try #require(free.first { $0.swapped == [2] })
        expect(swap.placement[0]?.rooms == ["14"] && WeekCheck(school.week, swap.placement).findings.isEmpty)
        expectEqual(free.first { $0.hour == WeekSketch.hour(23) }?.findings.map(\.kind), [.pupilWindow])
    }

    @Test("A swap of identical lessons is not offered, but one with another teacher's lesson of the subject is")
    func identicalLessons() {
        var school: WeekSketch = WeekSketch(grades: [7])
        school.add([11, 21], "History", by: [1])
        school.add([31], "History", by: [2])
        expectEqual(school.week.moves(of: 0, in: school.week.presentPlacement).flatMap(\.swapped), [2])
    }

    @Test("A subject's points are found in the spellings that schools use")
    func points() {
        let names = ["Рус. яз.", "Родная (русская) литература", "Физ-ра", "ФИЗИКА", "Англ. язык", "Математика: геометрия", "Шахматы"]
        expectEqual(names.map { WeekNorms().points(of: $0, grade: 7) }, [11, 4, 2, 8, 10, 12, 5])
        expectEqual([0, 4, 5, 6, 12].map { WeekNorms().points(of: "Математика", grade: $0) }, [8, 8, 10, 13, 10])
    }
}
