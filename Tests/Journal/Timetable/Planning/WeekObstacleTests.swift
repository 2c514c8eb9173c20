import Foundation
import Support
import Testing

@testable import JournalCore

@Suite("Why a week is impossible") struct WeekObstacleTests {
    private func unplaced(_ count: Int) -> [Int] { Array(repeating: 0, count: count) }

    @Test("TT-5: 25 free teachers take only 21 of 22 classes, and the hour and the wishes are named")
    func mondayMorning() {
        var school = WeekSketch(grades: Array(repeating: 7, count: 22) + [2])
        // Teachers 0 to 24 teach alone, and 30 to 37 in pairs. The primary class has two teachers of its own.
        for home in 0..<22 {
            for teacher in 0..<25 { school.add([0], of: home, by: [teacher]) }
            for pair in 0..<4 {
                for half in 0..<2 {
                    school.add([0], "Pair \(pair)", of: home, group: 100 + 2 * pair + half, by: [30 + 2 * pair + half]) {
                        $0.tie = 4 * home + pair
                    }
                }
            }
        }
        for teacher in [40, 41] { school.add(unplaced(11), of: 22, by: [teacher]) }
        school.block([0, 1, 2], at: 10)
        school.block([3, 4, 40], at: 11)
        var eased = school
        school.block([5, 6, 7], at: 11)
        eased.block([5, 6, 7], at: 21)
        let expected = WeekObstacle(
            kind: .hourUnstaffed, classes: (0..<22).map(WeekSketch.id), weekday: 1, numbers: [1], needed: 22, available: 21,
            wishes: (0...7).map(WeekSketch.id))
        expectEqual(school.obstacles, [expected])
        expectEqual(eased.obstacles, [])
    }

    @Test("Classes, days, teachers, rooms, ties and pins that cannot hold their lessons are counted")
    func counts() {
        var school = WeekSketch(grades: [1, 5, 5, 5, 5, 5, 5])
        school.add(unplaced(21))
        for home in [1, 2] { school.add(unplaced(16), of: home, by: [1], in: ["Gym"]) }
        school.add(unplaced(5), "Algebra", of: 3, by: [2])
        school.block([2, 6], at: 30)
        school.add([0], of: 3, by: [3])
        for day in 1...5 { school.block([3], at: 10 * day) }
        for group in [10, 11] { school.add([0], "English", of: 4, group: group, by: [4]) { $0.tie = 1 } }
        school.add([11, 11], of: 5) { $0.pinned = $0.present }
        school.add(unplaced(24), of: 6, by: [6])
        school.add(unplaced(2), "Music", of: 6, by: [7])
        expectEqual(
            school.obstacles.map { "\($0.kind) \($0.needed) \($0.available) \($0.wishes.map(\.uuid.15))" },
            [
                "classOverfull 21 20 []", "dayUnfilled 2 1 [6]", "teacherOverfull 32 30 []", "roomsOverfull 32 30 []", "tooFewDays 5 4 [2]",
                "noHour 0 0 [3]", "tiedClash 0 0 []", "pinned 0 0 []",
            ])
    }

    @Test("The matching of teams agrees with trying every choice")
    func matching() {
        func most(_ classes: ArraySlice<Set<Set<UUID>>>, busy: Set<UUID>) -> Int {
            guard let teams = classes.first else { return 0 }
            return teams.filter(busy.isDisjoint).map { 1 + most(classes.dropFirst(), busy: busy.union($0)) }
                .reduce(most(classes.dropFirst(), busy: busy), max)
        }
        var random = SeededGenerator(seed: 92)
        for _ in 1...200 {
            let classes: [Set<Set<UUID>>] = (1...5).map { _ in
                Set(
                    (1...3).map { _ in Set((1...7).shuffled(using: &random).prefix(.random(in: 1...3, using: &random)).map(WeekSketch.id)) }
                )
            }
            let shortage = TeamMatching(classes).shortage ?? TeamMatching.Shortage(classes: [], served: 0)
            expectEqual(shortage.classes.count - shortage.served, 5 - most(classes[...], busy: []))
            expectEqual(most(shortage.classes.map { classes[$0] }[...], busy: []), shortage.served)
        }
    }

    @Test("A week that has a timetable has no obstacle, even if its teachers block every other hour", arguments: 1...8)
    func noFalseAlarm(seed: Int) throws {
        var random = SeededGenerator(seed: UInt64(seed))
        func roll(_ sides: Int) -> Int { Int.random(in: 0..<sides, using: &random) }
        let masks: [WeekMask] = ["10", "01"].compactMap { WeekMask($0) }
        var school = WeekSketch(grades: [2, 5, 5])
        for home in 0..<3 { school.week.classes[home].days = WeekSketch.days(shift: home == 2 ? 2 : 1, count: 2) }
        for hour in [11...17, 21...27].joined() {
            for home in Array(repeating: 0..<3, count: 4).joined() {
                var tried = school
                let (shape, subject, teacher, isPinned) = (roll(7), "Subject \(roll(7))", roll(5), roll(6) == 0)
                for half in 0..<(shape < 2 ? 2 : 1) {
                    tried.add([hour], subject, of: home, group: shape == 0 ? 10 + half : nil, by: [teacher + half], in: ["\(roll(4))"]) {
                        ($0.tie, $0.pinned) = (100 * home + hour, isPinned ? $0.present : nil)
                        ($0.length, $0.counts, $0.isSport) = (shape == 2 ? 2 : 1, shape != 3, shape == 4)
                        if shape == 1 { $0.weeks = masks[half] }
                        if shape == 5, home == 0 { $0.classes.append(WeekSketch.id(1)) }
                    }
                }
                if tried.check.brokenRules.isEmpty { school = tried }
            }
        }
        let index = WeekIndex(school.week)
        for teacher in 0...5 {
            let own = school.week.lessons.indices.filter { index[$0].teachers == [WeekSketch.id(teacher)] }
            let busy = own.flatMap { index.sittings(of: $0, at: index[$0].present) }.map(\.span)
            for hour in [11...18, 21...28].joined() where !busy.contains(school.week.classes[0].span(of: WeekSketch.hour(hour))) {
                school.block([teacher], at: hour)
            }
        }
        try #require(school.check.brokenRules.isEmpty && school.week.lessons.count > 15)
        expectEqual(school.obstacles, [])
    }
}
