import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Where a pupil is today, and which subjects he risks failing: a fragment of his page for staff. Each part has its own permission.
package struct PupilAtLessons: Page {
    package static let template: String = "results/overview"
    package let title: String
    package let section: String = ""
    /// Whether he is at school; nil while nothing is known on a day without lessons.
    private(set) var state: String? = nil
    /// The lesson that is on or comes next, or that there is none.
    private(set) var lesson: String? = nil
    /// «Может не успеть за 2 четверть»; nil without a risk.
    private(set) var riskTitle: String? = nil
    private(set) var risks: [Tag] = []
    /// The address of his marks.
    private(set) var results: String? = nil
    /// Whether the reader may see nothing of this.
    private(set) var isHidden: Bool = true

    package init(for visit: Visit, in tx: borrowing Transaction) throws {
        let id: UUID = try visit.uuid("child")
        let powers: Powers = try Directory.powers(of: visit.viewer, about: [id], at: visit.now, on: visit.today, in: tx)
        guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
        title = visit.tr("Today")
        let seesPresence: Bool = powers.may(.seeClassPage, id)
        guard seesPresence || powers.may(.enterLessons, id), let home = child.classID, let record = try Directory.schoolClass(home, in: tx)
        else { return }
        isHidden = false
        let today: ClassToday = try ClassToday.of(record, on: visit.today, visit.zone, in: tx)
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        if let day = today.pupils.first(where: { $0.child.id == id })?.day {
            let learning: LearningDay = today.timetable.schoolDays.learningDay(visit.today, of: home, pupil: id)
            let routine: String? = day.lessons.isEmpty ? today.timetable.routineWords(learning, on: visit.today, visit) : nil
            state = seesPresence ? Self.state(of: day, at: time, withReason: powers.may(.seeAbsenceNotes, id), visit) : nil
            lesson =
                routine.map { "\($0)." }
                ?? Self.lesson(of: day, at: time, among: today.timetable.slots(of: home, on: visit.today), in: home, visit)
        } else if seesPresence {
            state = visit.tr("Began the day at the former school")
        }
        guard powers.may(.seeMarks, id), try OutsideMarks.school(child.schoolID, visit, in: tx) == nil else { return }
        results = Routes.address("/journal/children/{child}/results", id)
        // Whether too few marks are a risk depends on how many his classmates have.
        let found: TermRisks = try TermRisks.of(today.members.map(\.id), in: record, today.timetable.calendar, today: visit.today, in: tx)
        risks = (found.byPupil[id] ?? []).map { risk in
            let missed: String? = risk.missed.map { visit.trn($0, "%d lesson missed", "%d lessons missed") }
            let cause: String = missed ?? visit.trn(risk.count, "%d mark", "%d marks")
            return Tag.alarm("\(risk.subject) \(risk.average?.text(visit.language) ?? "(\(cause))")")
        }
        riskTitle = risks.isEmpty ? nil : visit.tr("At risk of failing %@", StudyPeriods.accusative(found.period.title(visit)))
    }

    private static func state(of day: PupilDay, at time: TimeOfDay, withReason: Bool, _ visit: Visit) -> String? {
        if let exit = day.standingExit(at: time), day.trip(at: time) == nil, let note = day.note(forExitAt: exit), note.trip == nil {
            let left: String = visit.tr("Exit at %@, with a note", day.words(forExitAt: exit, visit))
            return withReason ? "\(left): \(words(of: note, visit))" : left
        }
        switch day.place(at: time) {
        case .here(let since): return since.map { visit.tr("At school since %@", $0.text) } ?? visit.tr("At school now")
        case .left(let at): return visit.tr("Exit at %@", day.words(forExitAt: at, visit))
        case .finished: return visit.tr("Seen at school today")
        case .missing:
            return day.standingExit(at: time).map { visit.tr("Exit at %@, nobody knows why", day.words(forExitAt: $0, visit)) }
                ?? visit.tr("Not at school, nobody knows why")
        case .atHome: return visit.tr("At home")
        case .unknown: return day.isTaught ? visit.tr("Attendance is not noted yet") : nil
        case .excused:
            let note: AbsenceNote? = day.notes.first
            let written: String? = note.map { words(of: $0, visit) }
            let ill: String? = day.lessons.contains { $0.reason == .illness } ? visit.tr("ill") : nil
            guard withReason, let reason = day.trip(at: time) ?? note?.trip ?? written ?? ill else {
                return visit.tr("Not at school, the reason is known")
            }
            return visit.tr("Not at school: %@", reason)
        }
    }

    private static func words(of note: AbsenceNote, _ visit: Visit) -> String {
        let words: String = "\(AbsenceWords.reason(of: note, visit)), \(AbsenceWords.term(of: note, visit))"
        return note.state == .sent ? "\(words) (\(visit.tr("not confirmed yet")))" : words
    }

    private static func lesson(
        of day: PupilDay, at time: TimeOfDay, among slots: [SchoolTimetable.Slot], in home: UUID, _ visit: Visit
    ) -> String {
        guard let last = day.lessons.last else { return visit.tr("No lessons today.") }
        guard let lesson = day.lessons.first(where: { time < $0.ends }) else { return visit.tr("Lessons ended at %@.", last.ends.text) }
        // A lesson of the class that he leaves today is not among the slots, and goes by its number alone.
        let slot: SchoolTimetable.Slot? = slots.first { $0.key(in: home, on: visit.today) == lesson.key }
        let parts: [String?] = [visit.tr("lesson %@", lesson.number), slot?.subject, slot?.room.map { visit.room($0) }]
        let what: String = parts.compactMap(\.self).joined(separator: ", ")
        return lesson.starts <= time
            ? visit.tr("By the timetable, until %@: %@", lesson.ends.text, what)
            : visit.tr("By the timetable, from %@: %@", lesson.starts.text, what)
    }
}
