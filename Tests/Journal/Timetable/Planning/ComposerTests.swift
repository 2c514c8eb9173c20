import Foundation
import Support
import Tables
import Testing

@testable import JournalCore

/// The composer with the real FET. The check judges every result.
@Suite("Composing a week with FET") struct ComposerTests {
    private static func compose(_ week: SchoolWeek, keepsPresent: Bool = false, seconds: Int = 2) async throws -> Composition {
        let program: FETProgram = try #require(FETProgram.installed(), "deploy/install tests installs FET")
        return try await TimetableComposer(program: program, seed: 1, processorSeconds: seconds, keepsPresent: keepsPresent).compose(week)
    }

    private static func unplaced(_ count: Int) -> [Int] { Array(repeating: 0, count: count) }

    /// Returns five classes with all that FET has no word for. The second shift begins in the middle of the third lesson.
    private static func intricateSchool() throws -> WeekSketch {
        var sketch: WeekSketch = WeekSketch(grades: [10, 10, 6, 5, 1])
        let bells: [SchoolWeek.Bell] = (1...6).map { (number: Int) in
            .init(number: number, starts: 570 + 60 * number, ends: 615 + 60 * number)
        }
        sketch.week.classes[0].days = WeekSketch.days(shift: 1, count: 6)
        sketch.week.classes[2].days = (1...5).map { SchoolWeek.StudyDay(weekday: $0, shift: 2, bells: bells) }
        sketch.week.classes[3].building = WeekSketch.id(99)
        for number in 0..<4 {
            sketch.add(unplaced(3), "Maths", of: number, by: [20])
            sketch.add(unplaced(2), "Chemistry", of: number, by: [21 + number], in: ["Lab"])
            sketch.add(unplaced(3), "Sport", of: number, by: [21 + number], in: ["Gym", "Hall"])
            sketch.add(unplaced(6), "Russian", of: number, by: [21 + number])
            sketch.add([0], "Craft", of: number, by: [25]) { $0.length = 2 }
        }
        for (group, mask) in ["10", "01"].enumerated() {
            let weeks: WeekMask = try #require(WeekMask(mask))
            sketch.add([0], by: [26]) { ($0.weeks, $0.tie) = (weeks, 1) }
            sketch.add([0], of: 2 + group, by: [26]) { $0.weeks = weeks }
            sketch.add([0], "Profile", group: 50 + group, by: [27 + group], in: ["Gym", "Hall"]) {
                ($0.classes, $0.tie) = ([0, 1].map(WeekSketch.id), 2)
            }
        }
        sketch.add([11], "Assembly", of: 1, by: [22]) { ($0.counts, $0.pinned) = (false, $0.present) }
        sketch.add([0], "Chess", of: 1, by: [20]) { $0.counts = false }
        sketch.add(unplaced(20), of: 4, by: [29])
        sketch.add([0], "Sport", of: 4, by: [30], in: ["Gym"]) { $0.isSport = true }
        sketch.block([25, 30], at: 20)
        sketch.block([20], at: 32, isWish: false)
        return sketch
    }

    /// Returns three classes whose four lessons a day are taught by the same four teachers.
    private static func plainSchool() -> WeekSketch {
        var sketch: WeekSketch = WeekSketch(grades: [7, 7, 7])
        for number in 0..<3 {
            for subject in 0..<4 {
                let hours: [Int] = (1...5).map { (weekday: Int) in 10 * weekday + 1 + (number + subject) % 4 }
                sketch.add(hours, "Subject \(subject)", of: number, by: [20 + subject], in: ["Room \(number)"])
            }
        }
        return sketch
    }

    @Test("TT-3: one new teacher could take the vacant lessons of a subject") func vacancies() async throws {
        var sketch: WeekSketch = WeekSketch(grades: [7, 7, 7, 7])
        for number in 0..<4 { sketch.add(Self.unplaced(4), "Music", of: number) }
        for number in 0..<4 { sketch.add(Self.unplaced(20), of: number, by: [20 + number]) }
        let placement: WeekPlacement = try await Self.compose(sketch.week).placement
        expectEqual(Set((0..<16).compactMap { placement[$0]?.hour }).count, 16)
    }

    @Test("TT-3: FET's first answer keeps every rule with shifts, six days, buildings, groups across classes, rooms and alternating weeks")
    func intricate() async throws {
        let week: SchoolWeek = try Self.intricateSchool().week
        let program: FETProgram = try #require(FETProgram.installed())
        let activities: WeekActivities = WeekActivities(week)
        let attempt: ComposerAttempt = ComposerAttempt(accepted: activities.all.map(\.pinned), free: Set(activities.all.indices))
        for seed: UInt64 in 0..<5 {
            let file: FETFile = AttemptWriter(attempt, activities, WeekResources(activities), seed: seed).file
            let answer: FETProgram.Answer = try await BackgroundThread.run {
                try program.solve(file, seed: seed, processorSeconds: 10) { _ in true }
            }
            expectEqual(
                WeekCheck(week, activities.placement(activities.all.indices.map { answer.slots[$0] })).brokenRules, [], "seed \(seed)")
            let texts: [Substring] = file.text.split(separator: "<").flatMap { $0.split(separator: ">").dropFirst() }
            #expect(Set(texts).filter { Double($0) == nil }.isSubset(of: ["\n", "Official", "true", "false"]), "the file names nobody")
        }
    }

    @Test("TT-4: every class gets a light day, and no teacher keeps a window") func improves() async throws {
        var sketch: WeekSketch = WeekSketch(grades: [7, 7])
        for number in 0..<2 {
            for subject in 0..<6 {
                sketch.add(Self.unplaced(3), "\(subject)", of: number, by: [20 + subject / 2]) { $0.points = 2 * subject }
            }
        }
        let score: WeekCheck.Score = WeekCheck(sketch.week, try await Self.compose(sketch.week, seconds: 10).placement).score
        expectEqual(score.unplaced + score.brokenRules, 0)
        expect(score.classesWithoutLightDay == 0 && score.teacherWindows == 0)
    }

    @Test("TT-4: in mid-year a sound timetable stays as it is, and a new wish swaps two lessons") func fewestMoves() async throws {
        var sketch: WeekSketch = Self.plainSchool()
        try await expectEqual(Self.compose(sketch.week, keepsPresent: true).placement, sketch.week.presentPlacement)
        sketch.block([20], at: 22)
        let score: WeekCheck.Score = WeekCheck(sketch.week, try await Self.compose(sketch.week, keepsPresent: true).placement).score
        expect(score.unplaced == 0 && score.brokenRules == 0 && score.movedLessons == 2)
    }

    @Test("TT-5: an impossible school gets a whole draft that breaks one rule") func impossible() async throws {
        var sketch: WeekSketch = WeekSketch(grades: [1])
        sketch.add(Self.unplaced(20), by: [20])
        sketch.block([20], at: 11)
        let score: WeekCheck.Score = WeekCheck(sketch.week, try await Self.compose(sketch.week).placement).score
        expect(score.unplaced == 0 && score.brokenRules == 1)
    }

    @Test("what FET cannot take stays and is named, and pins that clash do not stop the rest") func setAside() async throws {
        var sketch: WeekSketch = WeekSketch(grades: [7, 7])
        sketch.week.classes[1].days = WeekSketch.days(shift: 2)
        sketch.add([11, 0], by: [20]) { $0.classes = [0, 1].map(WeekSketch.id) }
        sketch.add([71, 21, 21], by: [20]) { $0.pinned = $0.present }
        for number in 0..<2 { sketch.add(Self.unplaced(10), of: number, by: [20]) }
        let composition: Composition = try await Self.compose(sketch.week, seconds: 1)
        expectEqual(composition.setAside, [0, 1, 2])
        expectEqual(composition.placement.places.prefix(5), sketch.week.presentPlacement.places.prefix(5))
        expectEqual(WeekCheck(sketch.week, composition.placement).brokenRules.flatMap(\.lessons).max(), 4)
    }

    @Test("any week can be written for FET and read back with its pins") func generatedWeeks() throws {
        let school: SchoolWeek = try Self.intricateSchool().week
        for seed: UInt64 in 0..<40 {
            var random: SeededGenerator = SeededGenerator(seed: seed)
            var week: SchoolWeek = SchoolWeek(classes: random.some(of: school.classes, percent: 70), lessons: [], blocks: school.blocks)
            for number in week.classes.indices {
                week.classes[number].days = random.some(of: week.classes[number].days, percent: 60).map {
                    SchoolWeek.StudyDay(weekday: $0.weekday, bells: random.some(of: $0.bells, percent: 60))
                }
            }
            for var lesson in random.some(of: school.lessons, percent: 30) {
                lesson.present = SchoolWeek.Place(hour: WeekSketch.hour(10 + random.below(60)))
                lesson.pinned = random.chance(20) ? lesson.present : nil
                lesson.tie = random.chance(20) ? random.below(3) : nil
                week.lessons.append(lesson)
            }
            let activities: WeekActivities = WeekActivities(week)
            var attempt: ComposerAttempt = ComposerAttempt(
                accepted: activities.starts(in: week.presentPlacement), free: Set(random.some(of: Array(activities.all.indices))))
            attempt.concessions = Set(random.some(of: ComposerAttempt.Concession.allCases))
            attempt = AttemptWriter(attempt, activities, WeekResources(activities), seed: seed).attempt
            #expect(!WeekCheck(week, activities.placement(attempt.accepted)).findings.contains { $0.kind == .pinMoved }, "seed \(seed)")
        }
    }

    @Test("TT-6: FET ends when its processor time is used up or the task is cancelled, and a program that cannot run is an error")
    func bounded() async throws {
        let program: FETProgram = try #require(FETProgram.installed())
        // Two classes must begin with the same teacher, and FET would try for ever.
        var file: FETFile = FETFile(days: [0], width: 2)
        for activity in 0..<2 {
            file.addActivity(activity, length: 1)
            file.addPupils(of: [activity], open: [0, 1])
        }
        file.addResource(of: [0, 1], open: [0, 1])
        let placed: [Int] = try await BackgroundThread.run { [file] in
            try [true, false].map { proceeds in try program.solve(file, seed: 0, processorSeconds: 0.3) { _ in proceeds }.slots.count }
        }
        expectEqual(placed, [1, 0])

        let week: SchoolWeek = try Self.intricateSchool().week
        let cancelled: Task<Composition, any Error> = Task {
            withUnsafeCurrentTask { $0?.cancel() }
            return try await Self.compose(week)
        }
        try await expectEqual(cancelled.value.placement, week.presentPlacement)
        expectNil(FETProgram.installed(in: "/nowhere:."))
        await #expect(throws: FETProgram.Failure.self) {
            try await TimetableComposer(program: FETProgram(path: "/bin/false"), seed: 1).compose(week)
        }
    }

    @Test("the benchmark's school can be read and has its stated size") func benchmarkSchool() async throws {
        let script: URL = URL(filePath: #filePath).appending(path: "../../../../Benchmarks/made_up_week.py").standardized
        let week: SchoolWeek = try await ComposerMeasurement.week(from: Data(ChildProcess.run("/usr/bin/python3", [script.path]).utf8))
        let loads: [Int] = week.lessons.grouped(by: \.teachers).map(\.count)
        let sizes: [Int?] = [week.classes.count, week.bundles.count, loads.count, loads.min(), loads.max()]
        expectEqual(sizes, [30, 845, 41, 17, 30])
    }
}
