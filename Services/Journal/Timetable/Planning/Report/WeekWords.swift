import Foundation
import Kernel
import Web

/// Puts the findings and obstacles of a week into sentences, with the names of its classes, groups and teachers.
struct WeekWords {
    let week: SchoolWeek
    let planner: Planner
    let visit: Visit
    private let groupTitles: [UUID: String]

    /// Takes the names from a planner.
    ///
    /// - Parameter groupTitles: the titles of the subgroups that the timetable does not have yet.
    init(_ week: SchoolWeek, _ planner: Planner, _ visit: Visit, groupTitles: [UUID: String] = [:]) {
        self.week = week
        self.planner = planner
        self.visit = visit
        self.groupTitles = groupTitles
    }

    /// Returns who is concerned, when, and what is wrong: `5 «А», понедельник: 10 уроков при норме 6.`
    func sentence(_ finding: WeekFinding) -> String {
        let who: String =
            switch finding.kind {
            case .teacherClash, .teacherBusy, .blockedHour, .travel: finding.teacher.map(planner.name) ?? ""
            case .roomClash: visit.tr("Room %@", finding.room ?? "")
            case .unplaced, .noBell, .wrongRoom, .pinMoved, .tieBroken: lessons(finding.lessons)
            case .curriculumHours where !finding.lessons.isEmpty: lessons([finding.lessons[0]])
            case .curriculumHours: "\(classes(finding.classes)) \(finding.subject ?? "")"
            case .pupilClash, .dailyLimit, .pupilWindow, .lateStart, .subjectRepeated, .weeklyLimit, .outsideSchoolHours:
                classes(finding.classes)
            }
        let place: [String?] = [who, finding.weekday.map(visit.format.weekday(number:)), finding.number.map { visit.tr("lesson %@", $0) }]
        return "\(place.compactMap(\.self).joined(separator: ", ")): \(fault(finding))."
    }

    private func fault(_ finding: WeekFinding) -> String {
        let actual: String = figure(finding.actual)
        let expected: String = figure(finding.expected)
        let count: String = lessonCount(Int(finding.actual))
        return switch finding.kind {
        case .unplaced: visit.tr("it has no place in the week")
        case .teacherClash, .roomClash, .pupilClash: visit.tr("at the same time %@", lessons(finding.lessons))
        case .teacherBusy: visit.tr("%@ falls on an individual lesson or a club", lessons(finding.lessons))
        case .blockedHour: visit.tr("%@ stands against the teacher's wish", lessons(finding.lessons))
        case .travel: visit.tr("%@ min to reach another building, where %@ are needed", actual, expected)
        case .noBell where finding.classes.count > 1: visit.tr("these classes have no common bell then")
        case .noBell: visit.tr("no bell rings for it")
        case .wrongRoom: visit.tr("it is not in one of its rooms")
        case .pinMoved: visit.tr("it is pinned here and stands elsewhere")
        case .tieBroken: visit.tr("the groups do not learn at one hour")
        case .dailyLimit: visit.tr("%@ where the norm is %@", count, expected)
        case .pupilWindow: visit.tr("pupils have a window")
        case .lateStart: visit.tr("the day begins with lesson %@", actual)
        case .subjectRepeated: visit.tr("%@ has %@ on one day", finding.subject ?? "", count)
        case .weeklyLimit: visit.tr("%@ a week where the norm is %@", count, expected)
        case .curriculumHours: visit.tr("%@ h in the timetable, %@ h in the curriculum", actual, expected)
        case .outsideSchoolHours:
            visit.tr("lessons begin before %@ or end after %@", time(week.norms.earliestStart), time(week.norms.latestEnd))
        }
    }

    /// Returns the heading under which findings of a kind are listed. Related kinds share one.
    func heading(_ kind: WeekFinding.Kind) -> String {
        switch kind {
        case .unplaced: visit.tr("Lessons that have no place")
        case .teacherClash, .roomClash, .pupilClash, .teacherBusy: visit.tr("In two places at once")
        case .blockedHour: visit.tr("Against teachers' wishes")
        case .travel: visit.tr("Too little time between buildings")
        case .noBell: visit.tr("Lessons without a bell")
        case .wrongRoom, .pinMoved: visit.tr("Lessons out of their places")
        case .tieBroken: visit.tr("Groups at different hours")
        case .dailyLimit, .weeklyLimit: visit.tr("More lessons than the norm")
        case .pupilWindow, .lateStart: visit.tr("Pupils' windows and late starts")
        case .subjectRepeated: visit.tr("A subject repeats within a day")
        case .curriculumHours: visit.tr("Hours differ from the curriculum")
        case .outsideSchoolHours: visit.tr("Too early or too late in the day")
        }
    }

    func classes(_ ids: [UUID]) -> String {
        week.classes.filter { ids.contains($0.id) }.map { $0.name.replacing(" ", with: "\u{A0}") }.joined(separator: ", ")
    }

    /// Returns who learns what: `7 «Б» Английский язык (1 группа); 8 «А» Физика`.
    func lessons(_ indices: [Int]) -> String {
        indices.filter(week.lessons.indices.contains).map { index in
            let lesson: SchoolWeek.Lesson = week.lessons[index]
            let group: String? = lesson.division == nil ? nil : groupTitles[lesson.group] ?? planner.timetable.part(lesson.group)?.title
            return "\(classes(lesson.classes)) \(lesson.subject)" + (group.map { " (\($0))" } ?? "")
        }.withoutRepeats.joined(separator: "; ")
    }

    func lessonCount(_ count: Int) -> String { visit.trn(count, "%d lesson", "%d lessons") }

    private func figure(_ value: Double) -> String {
        let text: String = String(format: "%g", (value * 100).rounded() / 100)
        return visit.language == .russian ? text.replacing(".", with: ",") : text
    }

    private func time(_ minutes: Int) -> String { TimeOfDay(minutes: minutes)?.text ?? "" }
}
