import Foundation
import Kernel
import Web

/// Puts a draft's lessons and moves into the few words that fit a cell of its grid.
struct DraftWords {
    let sheet: DraftWeek
    let visit: Visit
    let check: WeekCheck
    /// The whole sentences of findings and obstacles.
    let sentences: WeekWords
    /// The lessons at new hours, in a draft that is to move few of them.
    let moved: Set<Int>
    private let planner: Planner
    private let newTitles: [UUID: String]
    /// The gravest conflict of each lesson that has one.
    private let conflicts: [Int: WeekFinding]

    init(_ sheet: DraftWeek, _ planner: Planner, _ visit: Visit) {
        self.sheet = sheet
        self.planner = planner
        self.visit = visit
        newTitles = Dictionary(sheet.curriculum.groups.new.map { ($0.id, $0.title) }) { $1 }
        moved = sheet.draft.keepsPresent ? sheet.moved : []
        check = WeekCheck(sheet.week, sheet.placement)
        conflicts = Dictionary(check.findings.filter(\.kind.isConflict).flatMap { one in one.lessons.map { ($0, one) } }) { first, _ in
            first
        }
        sentences = WeekWords(sheet.week, planner, visit, groupTitles: newTitles)
    }

    /// Returns who learns what: `7 «Б», Английский язык, 1 группа`.
    func title(_ index: Int) -> String {
        ([sheet.classNames(of: index), sheet.week.lessons[index].subject] + marks(index)).joined(separator: ", ")
    }

    func name(_ hour: SchoolWeek.Hour) -> String { visit.tr("%@, lesson %@", visit.format.weekday(number: hour.weekday), hour.number) }

    /// Returns the address at which a lesson is chosen, in the week of a class or a teacher, by default of its first class.
    func link(_ index: Int, shownFor owner: UUID? = nil) -> String? {
        let lesson: SchoolWeek.Lesson = sheet.week.lessons[index]
        guard lesson.pinned == nil else { return nil }
        return DraftPage.address(sheet.draft.school, sheet.draft.year, owner: owner ?? lesson.classes.first, lesson: sheet.ids[index])
            + "#week"
    }

    func lesson(_ index: Int, shownFor owner: UUID, isChosen: Bool) -> DraftGrid.Lesson {
        let lesson: SchoolWeek.Lesson = sheet.week.lessons[index]
        var details: [String] = lesson.classes == [owner] ? [] : [sheet.classNames(of: index)]
        details += marks(index) + lesson.teachers.filter { $0 != owner }.map(planner.name)
        details += sheet.placement[index]?.rooms ?? []
        return DraftGrid.Lesson(
            id: sheet.ids[index].text, subject: lesson.subject, detail: details.joined(separator: " · "),
            link: link(index, shownFor: owner),
            isPinned: sheet.pins.contains(index), isMoved: moved.contains(index), isChosen: isChosen,
            clash: conflicts[index].map(brief))
    }

    func target(_ move: WeekMove) -> DraftGrid.Target {
        let findings: [WeekFinding] = move.isFree ? move.findings : Array(move.findings.filter(\.kind.isConflict).prefix(1))
        let warnings: [String] = findings.map(brief).withoutRepeats + move.drawbacks.map(warning)
        let button: String = move.swapped.isEmpty ? visit.tr("Move here") : visit.tr("Swap them")
        return DraftGrid.Target(
            hour: "\(move.hour.weekday)/\(move.hour.number)", name: name(move.hour), button: move.isFree ? button : nil,
            drawback: warnings.isEmpty ? nil : warnings.joined(separator: ", "))
    }

    private func warning(of drawback: PupilDrawback.Kind) -> String {
        switch drawback {
        case .mathematicsLast: visit.tr("mathematics becomes the last lesson")
        case .sportBeforeCore: visit.tr("sport comes before mathematics or Russian")
        case .adjacentDays: visit.tr("a two-hour subject falls on adjacent days")
        }
    }

    /// Returns a lesson's subgroup and weeks, where it has them.
    private func marks(_ index: Int) -> [String] {
        let lesson: SchoolWeek.Lesson = sheet.week.lessons[index]
        let group: String? = newTitles[lesson.group] ?? planner.timetable.part(lesson.group).flatMap { $0.isWhole ? nil : $0.title }
        return [group, LineWords.weeks(lesson.weeks, visit)].compactMap(\.self)
    }

    /// Returns a finding in the few words that fit a cell.
    func brief(_ finding: WeekFinding) -> String {
        let teacher: String = finding.teacher.map(planner.name) ?? ""
        return switch finding.kind {
        case .teacherClash, .teacherBusy: visit.tr("%@ has another lesson", teacher)
        case .blockedHour: visit.tr("%@ asked to be free", teacher)
        case .travel: visit.tr("%@ cannot change buildings in time", teacher)
        case .roomClash: visit.tr("the room is taken")
        case .pupilClash: visit.tr("the pupils have another lesson")
        case .noBell: visit.tr("the bells have no such hour")
        case .dailyLimit: visit.tr("too many lessons in a day")
        case .pupilWindow: visit.tr("the pupils get a window")
        case .lateStart: visit.tr("a day loses its first lesson")
        case .subjectRepeated: visit.tr("a subject twice in a day")
        default: sentences.sentence(finding)
        }
    }
}
