import Foundation
import Kernel
import Web

/// A check as the partial `planning/report` shows it: the findings, the main figures, a picture for each class, and the teachers.
struct CheckReport: Encodable, Sendable, Equatable {
    struct Figure: Encodable, Sendable, Equatable {
        let title: String
        let value: String
    }

    /// A figure of the present timetable beside that of a new one.
    struct Change: Encodable, Sendable, Equatable {
        let title: String
        /// Nil if the school has no lessons yet.
        let before: String?
        let after: String
    }

    /// The findings under one heading.
    struct Topic: Encodable, Sendable, Equatable {
        /// The most sentences that a topic lists.
        private static let longest: Int = 200

        let title: String
        let total: Int
        let sentences: [String]
        /// Says how many findings are not listed; nil if all are.
        let omitted: String?

        /// Groups findings by their headings, and within a heading by class.
        static func all(_ findings: [WeekFinding], _ words: WeekWords) -> [Topic] {
            let order: [UUID?: Int] = Dictionary(zip(words.week.classes.map(\.id), 0...)) { first, _ in first }
            let headed: [String: [WeekFinding]] = Dictionary(grouping: findings) { words.heading($0.kind) }
            return WeekFinding.Kind.allCases.map(words.heading).withoutRepeats.compactMap { title in
                guard let own = headed[title] else { return nil }
                let sorted: [WeekFinding] = own.sorted { order[$0.classes.first] ?? 0 < order[$1.classes.first] ?? 0 }
                return Topic(
                    title: title, total: own.count, sentences: sorted.prefix(longest).map { words.sentence($0) },
                    omitted: own.count > longest ? words.visit.tr("Not listed here: %@.", own.count - longest) : nil)
            }
        }
    }

    let topics: [Topic]
    let figures: [Figure]
    let charts: [DifficultyChart]
    let legend: String
    /// The classes that have drawbacks, with their days.
    let pupils: [Figure]
    /// The teachers who have windows or days with a single lesson, those with most windows first.
    let teachers: [Figure]

    /// Describes a check.
    ///
    /// - Parameter address: returns the page to which a class's picture leads.
    init(_ check: WeekCheck, _ words: WeekWords, address: (UUID) -> String? = { _ in nil }) {
        let visit: Visit = words.visit
        let norms: WeekNorms = words.week.norms
        topics = Topic.all(check.findings, words)
        figures = Self.figures(of: check, norms, visit)
        pupils = check.pupils.filter { !$0.drawbacks.isEmpty }.map {
            Figure(title: words.classes([$0.id]), value: Self.troubles(of: $0, words))
        }
        charts = check.classes.map { DifficultyChart($0, words, address: address($0.id)) }
        legend = visit.tr(
            "A bar shows a day's points. A hollow bar is a light day (%@), with at most %@ percent of the mean.",
            norms.lightWeekdays.map(visit.format.weekday(number:)).joined(separator: ", "), norms.lightDayPercent)
        teachers = check.teachers.sorted { (-$0.windows, words.planner.name($0.id)) < (-$1.windows, words.planner.name($1.id)) }
            .map { Figure(title: words.planner.name($0.id), value: Self.troubles(of: $0, visit)) }.filter { !$0.value.isEmpty }
    }

    /// Returns the main figures of a check, always with the same titles in the same order.
    static func figures(of check: WeekCheck, _ norms: WeekNorms, _ visit: Visit) -> [Figure] {
        func share(_ part: Int, of whole: Int) -> String { visit.tr("%@ of %@", part, whole) }
        func figure(_ kind: PupilDrawback.Kind, _ title: String) -> Figure {
            let (found, among): (Int, Int) = check.share(of: kind)
            return Figure(title: title, value: share(found, of: among))
        }
        let hard: Int = check.classes.map(\.hardLessons).reduce(0, +)
        return [
            Figure(
                title: visit.tr("Classes that have a light day"),
                value: share(check.classes.count(where: \.hasLightDay), of: check.classes.count)),
            Figure(title: visit.tr("Teachers' windows in a week"), value: "\(check.score.teacherWindows)"),
            Figure(title: visit.tr("Teachers' days with one lesson"), value: "\(check.score.singleLessonDays)"),
            Figure(
                title: visit.tr("Hard subjects in lessons %@–%@", norms.firstHardLesson, norms.lastHardLesson),
                value: share(hard - check.classes.map(\.misplacedHardLessons).reduce(0, +), of: hard)),
            figure(.mathematicsLast, visit.tr("Mathematics as the day's last lesson")),
            figure(.sportBeforeCore, visit.tr("Sport directly before mathematics or Russian")),
            figure(.adjacentDays, visit.tr("Two-hour subjects on adjacent days")),
        ]
    }

    private static func troubles(of pupils: PupilMeasures, _ words: WeekWords) -> String {
        let visit: Visit = words.visit
        return pupils.drawbacks.grouped(by: \.kind).map { same -> String in
            let days: String = same.flatMap(\.weekdays).withoutRepeats.map(visit.format.shortWeekday).joined(separator: ", ")
            return switch same[0].kind {
            case .mathematicsLast: visit.tr("mathematics last: %@", days)
            case .sportBeforeCore: visit.tr("sport before mathematics or Russian: %@", days)
            case .adjacentDays:
                visit.tr("on adjacent days: %@", same.map { words.week.lessons[$0.lessons[0]].subject }.joined(separator: ", "))
            }
        }.joined(separator: "; ")
    }

    private static func troubles(of teacher: TeacherMeasures, _ visit: Visit) -> String {
        func days(_ weekdays: [Int]) -> String { weekdays.withoutRepeats.map(visit.format.shortWeekday).joined(separator: ", ") }
        var parts: [String] = []
        if teacher.windows > 0 { parts.append(visit.tr("windows: %@ (%@)", teacher.windows, days(teacher.windowWeekdays))) }
        if teacher.singleLessonDays > 0 { parts.append(visit.tr("a single lesson: %@", days(teacher.singleLessonWeekdays))) }
        if teacher.hoursBetweenShifts > 0 { parts.append(visit.tr("empty hours between shifts: %@", teacher.hoursBetweenShifts)) }
        return parts.joined(separator: "; ")
    }
}
