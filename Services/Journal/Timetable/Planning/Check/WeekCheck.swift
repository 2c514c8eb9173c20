import Foundation

/// Judges a timetable, however it came: the rules that it breaks (TT-3), and the measures that a composer reduces (TT-4).
///
/// Where weeks alternate, each week of the cycle is judged. Counts are those of the worst week, and points are the mean.
struct WeekCheck: Sendable {
    /// The figures by which two timetables of one week are compared, the weightiest first. Less is better.
    struct Score: Codable, Sendable, Hashable, Comparable {
        var unplaced: Int
        /// The broken rules, apart from lessons without a place.
        var brokenRules: Int
        var classesWithoutLightDay: Int
        var pupilDrawbacks: Int
        var teacherWindows: Int
        var singleLessonDays: Int
        var movedLessons: Int
        let putsTeachersFirst: Bool

        /// The figures of convenience, in the order that the school has chosen.
        var inconveniences: [Int] {
            let ofTeachers: [Int] = [teacherWindows, singleLessonDays]
            return [classesWithoutLightDay] + (putsTeachersFirst ? ofTeachers + [pupilDrawbacks] : [pupilDrawbacks] + ofTeachers)
        }

        private var figures: [Int] { [unplaced, brokenRules] + inconveniences + [movedLessons] }

        static func < (one: Score, other: Score) -> Bool { one.figures.lexicographicallyPrecedes(other.figures) }
    }

    /// Everything that is broken, the gravest first.
    let findings: [WeekFinding]
    /// The classes that have lessons, in the week's order.
    let classes: [ClassMeasures]
    /// The same classes' drawbacks.
    let pupils: [PupilMeasures]
    let teachers: [TeacherMeasures]
    let score: Score

    /// The findings of which a composed timetable must be free, lessons without a place included.
    var brokenRules: [WeekFinding] { findings.filter(\.kind.isRule) }

    init(_ week: SchoolWeek, _ placement: WeekPlacement) {
        let index: WeekIndex = WeekIndex(week)
        let all: [Int] = Array(week.lessons.indices)
        let sittings: [[WeekIndex.Sitting]] = all.map { index.sittings(of: $0, at: placement[$0]) }
        let rules: [ClassRules] = week.classes.filter { index.lessonsOfClass[$0.id] != nil }.map { ClassRules($0, index) }
        let resources: ResourceRules = ResourceRules(index: index, sittings: Array(sittings.joined()))
        var found: [WeekFinding] = LessonRules(index: index, placement: placement).findings(of: all)
        found += resources.findings
        found += rules.flatMap { $0.findings(sittings) }
        found += CurriculumComparison(index: index, placement: placement).findings
        findings = WeekFinding.merged(found)
        classes = rules.map { ClassMeasures($0, sittings) }
        pupils = rules.map { PupilMeasures($0, sittings) }
        teachers = resources.byTeacher.map { TeacherMeasures($0.teacher, $0.sittings, index) }
        let unplaced: Int = sittings.count(where: \.isEmpty)
        score = Score(
            unplaced: unplaced, brokenRules: findings.count(where: \.kind.isRule) - unplaced,
            classesWithoutLightDay: classes.count { !$0.hasLightDay }, pupilDrawbacks: pupils.map(\.drawbacks.count).reduce(0, +),
            teacherWindows: teachers.map(\.windows).reduce(0, +),
            singleLessonDays: teachers.map(\.singleLessonDays).reduce(0, +), movedLessons: Self.moved(resources.sittings, index),
            putsTeachersFirst: week.norms.putsTeachersFirst)
    }

    /// Returns how many drawbacks of a kind the school has, and how many hours or subjects could be one.
    func share(of kind: PupilDrawback.Kind) -> (found: Int, among: Int) {
        (pupils.flatMap(\.drawbacks).count { $0.kind == kind }, pupils.compactMap { $0.totals[kind] }.reduce(0, +))
    }

    /// Counts the hours of the present timetable that lose their lesson. Two lessons of one subject that swap places have not moved.
    private static func moved(_ sittings: [WeekIndex.Sitting], _ index: WeekIndex) -> Int {
        struct Held: Hashable {
            let group: UUID
            let subject: Int
            let hour: SchoolWeek.Hour
        }
        func held(_ sitting: WeekIndex.Sitting) -> Held {
            Held(group: index[sitting.lesson].group, subject: index.subjects[sitting.lesson], hour: sitting.hour)
        }
        let present: [WeekIndex.Sitting] = index.week.lessons.indices.flatMap { index.sittings(of: $0, at: index[$0].present) }
        return present.isEmpty ? 0 : Set(present.map(held)).subtracting(sittings.map(held)).count
    }
}
