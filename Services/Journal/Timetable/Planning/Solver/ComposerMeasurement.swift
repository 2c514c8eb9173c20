import Foundation

/// The check's verdict on a composed week, for the benchmark.
package struct ComposerMeasurement: Encodable, Sendable {
    private struct School: Decodable {
        let classes: [SchoolWeek.SchoolClass]
        let lessons: [SchoolWeek.Lesson]
        let blocks: [SchoolWeek.Block]
    }

    let score: WeekCheck.Score
    /// For each kind of drawback, its count and the count of the hours or subjects that could be one.
    let drawbacks: [String: [Int]]
    let hoursBetweenShifts: Int
    let processorSeconds: Double

    /// Composes a week that is given as JSON.
    package init(composing json: Data, seed: UInt64, processorSeconds limit: Int, putsTeachersFirst: Bool) async throws {
        guard let program = FETProgram.installed() else { throw FETProgram.Failure(description: "fet-cl is not installed.") }
        var week: SchoolWeek = try Self.week(from: json)
        week.norms.putsTeachersFirst = putsTeachersFirst
        let composition: Composition = try await TimetableComposer(program: program, seed: seed, processorSeconds: limit).compose(week)
        let check: WeekCheck = WeekCheck(week, composition.placement)
        score = check.score
        drawbacks = PupilDrawback.Kind.allCases.reduce(into: [:]) {
            $0[$1.rawValue] = [check.share(of: $1).found, check.share(of: $1).among]
        }
        hoursBetweenShifts = check.teachers.map(\.hoursBetweenShifts).reduce(0, +)
        processorSeconds = composition.processorSeconds
    }

    /// Reads classes, lessons and blocks, and adds the usual norms and what follows from the subjects' names.
    static func week(from json: Data) throws -> SchoolWeek {
        let school: School = try JSONDecoder().decode(School.self, from: json)
        var week: SchoolWeek = SchoolWeek(classes: school.classes, lessons: school.lessons, blocks: school.blocks)
        for (index, lesson) in school.lessons.enumerated() {
            week.lessons[index].core = CoreSubject(named: lesson.subject)
            guard let grade = lesson.classes.first.flatMap(week.schoolClass)?.grade else { continue }
            week.lessons[index].points = week.norms.points(of: lesson.subject, grade: grade)
        }
        return week
    }
}
