import Foundation
import Support
import Tables
import Testing

@testable import JournalCore

/// The drawbacks of pupils' weeks: in the check, in the files for the real FET, and in the search.
@Suite("A week that is good for pupils") struct PupilDrawbackTests {
    /// Returns a class that ends each day with mathematics, has sport before Russian twice, and two subjects on adjacent days.
    private static func poorWeek() -> WeekSketch {
        var sketch: WeekSketch = WeekSketch(grades: [7])
        sketch.add([11, 21, 31, 41, 51], "Art", by: [20])
        sketch.add([12, 22], "Sport", by: [21]) { $0.isSport = true }
        sketch.add([32, 42], "History", by: [21])
        sketch.add([52], "Music", by: [21])
        sketch.add([13, 23, 33, 43, 53], "Russian", by: [21]) { $0.core = .russian }
        sketch.add([14, 24, 34, 44, 54], "Maths", by: [20]) { $0.core = .mathematics }
        return sketch
    }

    /// Returns each kind's count and total.
    private static func shares(_ check: WeekCheck) -> [[Int]] {
        PupilDrawback.Kind.allCases.map(check.share(of:)).map { [$0.found, $0.among] }
    }

    private static func compose(_ week: SchoolWeek) async throws -> WeekCheck.Score {
        let program: FETProgram = try #require(FETProgram.installed(), "deploy/install tests installs FET")
        return WeekCheck(week, try await TimetableComposer(program: program, seed: 1, processorSeconds: 10).compose(week).placement).score
    }

    /// Returns the checks of FET's answers to one attempt with several seeds.
    private static func answers(_ week: SchoolWeek, weekdays: Set<Int>, mending mended: [PupilDrawback]) async throws -> [WeekCheck] {
        let program: FETProgram = try #require(FETProgram.installed())
        let activities: WeekActivities = WeekActivities(week)
        let accepted: [Int?] = activities.starts(in: week.presentPlacement)
        let free: [Int] = accepted.indices.filter { accepted[$0].map(activities.grid.weekday).map(weekdays.contains) == true }
        let attempt: ComposerAttempt = ComposerAttempt(
            accepted: accepted, free: Set(free), weekdays: weekdays, sparedClasses: [WeekSketch.id(0)], mended: mended)
        return try await BackgroundThread.run {
            try (0..<6).map { (seed: UInt64) in
                let file: FETFile = AttemptWriter(attempt, activities, WeekResources(activities), seed: seed).file
                let slots: [Int: Int] = try program.solve(file, seed: seed << 40, processorSeconds: 10) { _ in true }.slots
                return WeekCheck(week, activities.placement(accepted.indices.map { free.contains($0) ? slots[$0] : accepted[$0] }))
            }
        }
    }

    @Test("TT-1: the check counts mathematics last, sport before mathematics or Russian, and two-hour subjects on adjacent days")
    func measures() {
        let check: WeekCheck = Self.poorWeek().check
        expectEqual(Self.shares(check), [[5, 5], [2, 2], [2, 2]])
        expect(check.findings.isEmpty && check.score.pupilDrawbacks == 9)
    }

    @Test("Drawbacks are those of a pupil: subgroups count once, and a double, a club or another week's lesson makes none")
    func ofPupils() throws {
        var sketch: WeekSketch = WeekSketch(grades: [7])
        let (odd, even): (WeekMask, WeekMask) = (try #require(WeekMask("10")), try #require(WeekMask("01")))
        sketch.week.classes[0].pupilSets = [[WeekSketch.id(10)], [WeekSketch.id(11)]]
        sketch.add([11, 21, 42], "Maths") { $0.core = .mathematics }
        // Only one group learns after Monday's mathematics, and nobody has a counted lesson after Thursday's.
        sketch.add([12], "Craft", group: 10)
        sketch.add([43], "Chess") { $0.counts = false }
        for group in [10, 11] { sketch.add([22, 31], "English", group: group) }
        sketch.add([32], "Art") { $0.length = 2 }
        sketch.add([51], "Sport") { ($0.isSport, $0.weeks) = (true, odd) }
        sketch.add([52], "Russian") { ($0.core, $0.weeks) = (.russian, even) }
        expectEqual(Self.shares(sketch.check), [[2, 3], [0, 1], [1, 2]])
        expectEqual(sketch.check.pupils[0].drawbacks.map(\.weekdays), [[1], [4], [2, 3]])
    }

    @Test("A move names the drawbacks that it brings, and not those that the class has already")
    func moves() throws {
        var sketch: WeekSketch = WeekSketch(grades: [7])
        sketch.add([11], "Maths") { $0.core = .mathematics }
        sketch.add([12], "Art")
        sketch.add([21], "Sport") { $0.isSport = true }
        sketch.add([22, 41], "History")
        sketch.add([23], "Music")
        sketch.add([51], "Geometry") { $0.core = .mathematics }
        func drawbacks(moving lesson: Int, to code: Int) throws -> [PupilDrawback.Kind] {
            let moves: [WeekMove] = sketch.week.freePlaces(for: lesson, in: sketch.week.presentPlacement)
            return try #require(moves.first { $0.hour == WeekSketch.hour(code) }).drawbacks
        }
        try expectEqual(drawbacks(moving: 0, to: 12), [.mathematicsLast])
        // The lesson that leaves the end of a day makes another one the last.
        try expectEqual(drawbacks(moving: 1, to: 42), [.mathematicsLast])
        try expectEqual(drawbacks(moving: 0, to: 22), [.sportBeforeCore])
        try expectEqual(drawbacks(moving: 4, to: 31), [.adjacentDays])
        try expectEqual(drawbacks(moving: 5, to: 42), [])
        sketch.week.lessons[1].weeks = try #require(WeekMask("10"))
        try expectEqual(drawbacks(moving: 5, to: 42), [])
    }

    @Test("Mathematics and Russian are found in the spellings that schools use")
    func names() {
        for name in ["Математика", "Алгебра и начала анализа", "ГЕОМЕТРИЯ", "Вероятность и статистика", "Мат-ка"] {
            expectEqual(CoreSubject(named: name), .mathematics, "\(name)")
        }
        for name in ["Русский язык", "Рус. яз.", "Русский", "Родной (русский) язык", "Письмо"] {
            expectEqual(CoreSubject(named: name), .russian, "\(name)")
        }
        for name in ["Русская литература", "Родной язык", "Родная литература", "Английский язык", "География", ""] {
            expectNil(CoreSubject(named: name))
        }
    }

    @Test("FET removes the drawbacks that an attempt names, and adds none", arguments: [[1], [2, 5], [1, 2, 4], [1, 2, 3, 4, 5]])
    func attempts(weekdays: [Int]) async throws {
        let sketch: WeekSketch = Self.poorWeek()
        let mended: [PupilDrawback] = sketch.check.pupils[0].drawbacks.filter { drawback in
            guard drawback.kind == .adjacentDays else { return weekdays.contains(drawback.weekdays[0]) }
            return weekdays.count == 5 || weekdays.count > 1 && drawback.weekdays == [1, 2]
        }
        for check in try await Self.answers(sketch.week, weekdays: Set(weekdays), mending: mended) {
            expectEqual(check.brokenRules, [])
            #expect(check.score.pupilDrawbacks <= 9 - mended.count)
        }
    }

    @Test("TT-4: the search removes every drawback of a roomy week") func search() async throws {
        let score: WeekCheck.Score = try await Self.compose(Self.poorWeek().week)
        expectEqual([score.unplaced, score.brokenRules, score.classesWithoutLightDay, score.pupilDrawbacks], [0, 0, 0, 0])
    }

    @Test("TT-4: where mathematics is last or its teacher has a window, the school's choice decides", arguments: [false, true])
    func priority(putsTeachersFirst: Bool) async throws {
        var sketch: WeekSketch = WeekSketch(grades: [7])
        sketch.week.classes[0].days = WeekSketch.days(shift: 1, count: 1)
        sketch.week.norms.putsTeachersFirst = putsTeachersFirst
        sketch.add([putsTeachersFirst ? 11 : 14], "Maths", by: [20]) { $0.core = .mathematics }
        sketch.add([putsTeachersFirst ? 14 : 11], "Art")
        sketch.add([12], "Music") { $0.pinned = $0.present }
        sketch.add([13], "Physics", by: [20]) { $0.pinned = $0.present }
        let score: WeekCheck.Score = try await Self.compose(sketch.week)
        expectEqual([score.pupilDrawbacks, score.teacherWindows], putsTeachersFirst ? [1, 0] : [0, 1])
        #expect(score < sketch.check.score)
    }
}
