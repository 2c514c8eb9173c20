import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Moves a column that was typed under the wrong date into another lesson of its gradebook: all of it, or nothing.
///
/// Each cell is checked in both lessons as if it were typed there, so a closed period refuses the move or asks for a reason.
struct ColumnMove {
    struct Fields: Inputs {
        let target: Input<UUID?> = Input.identifier("to-lesson").optional
        /// Whether absences move too, or stay in their lesson.
        let movesAbsences: Input<Bool> = Input.yesWhenSent("with-absences", value: "1")
    }

    /// The form under the gradebook's table, which moves a column of the open lesson.
    struct Shown: Encodable, Sendable, Equatable {
        struct Choice: Encodable, Sendable, Equatable {
            let value: String
            let title: String
            var isChosen: Bool = false
        }

        let targets: [Choice]
        /// Empty if the lesson has one work.
        let works: [Choice]

        /// How many days of the periods before and after the open lesson's are offered.
        private static let reach: Int = 28

        /// Returns nil if the gradebook has no other lesson.
        init?(_ term: TermLessons, open: WrittenLesson?, on day: Day, _ subject: String, _ learners: Learners, _ visit: Visit) {
            guard learners.only == nil else { return nil }
            let period: StudyPeriods.Period = learners.period(on: day, today: visit.today)
            func beyond(from first: Day, to last: Day) -> [TermLessons.Lesson] {
                let begin: Day = learners.timetable.calendar.notBeforeHorizon(first)
                guard begin <= last else { return [] }
                let keys: [LessonKey] = learners.scheduled(subject, within: begin...last).filter { $0.groupID == learners.part }
                return keys.sorted { ($0.day, $0.number) < ($1.day, $1.number) }.map {
                    TermLessons.Lesson(id: $0.lessonID, day: $0.day, number: $0.number, written: nil)
                }
            }
            let earlier: [TermLessons.Lesson] = period.number > 1 ? beyond(from: period.starts - Self.reach, to: period.starts - 1) : []
            let later: [TermLessons.Lesson] = beyond(from: period.ends + 1, to: min(visit.today, period.ends + Self.reach))
            let before: [TermLessons.Lesson] = earlier + term.before.filter { !$0.isCancelled }
            let after: [TermLessons.Lesson] = term.after.filter { !$0.isCancelled } + later
            let nearest: UUID? = (before.last ?? after.first)?.id
            guard nearest != nil else { return nil }
            targets = (before + after).map { lesson in
                let key: LessonKey = LessonKey(classID: learners.classID, day: lesson.day, number: lesson.number)
                let bell: SchoolTimetable.Bell? = key.isMeeting ? learners.timetable.bell(key.number, of: key.classID, on: key.day) : nil
                return Choice(value: lesson.id.text, title: key.dayAndHour(bell, visit), isChosen: lesson.id == nearest)
            }
            let all: [Choice] = (open?.works ?? [:]).sorted { $0.key < $1.key }.map { Choice(value: "\($0)", title: $1.title ?? "\($0)") }
            works = all.count > 1 ? all : []
        }
    }

    static let inputs: Fields = Fields()
    let reader: FormReader

    private var visit: Visit { reader.visit }

    /// Returns the address of the table with the other lesson open. A repeated request finds nothing left to move.
    ///
    /// - Throws: ``PressKey/Refusal``.
    func run(in tx: borrowing Transaction, outbox: Outbox) throws -> String {
        guard let named = try NamedLesson(reader), let id = reader[Self.inputs.target], id != named.id,
            case .place(let place) = try reader.read(PressKey.inputs.work)
        else { throw Problem.badRequest }
        // In one order, so that two opposite moves never wait for each other.
        for lesson in [named.id, id].sorted() { try LessonKey.lock(lesson, in: tx) }
        let source: KeypadLesson = try KeypadLesson(visit, named: named, isWriting: true, in: tx)
        var target: KeypadLesson
        do {
            target = try KeypadLesson(visit, named: NamedLesson(id: id, subject: named.subject), isWriting: true, in: tx)
        } catch let problem as Problem where problem.status == NamedLesson.gone.status {
            throw PressKey.Refusal(text: visit.tr("Nothing was moved: the other lesson is not held."))
        }
        for lesson in [source, target] where !lesson.lock.mayWrite {
            let when: String = lesson.key.dayAndHour(lesson.bell, visit)
            throw PressKey.Refusal(text: visit.tr("Nothing was moved: the lesson (%@) is closed. The deputy head can open it again.", when))
        }
        guard let work = source.works[place] else {
            throw PressKey.Refusal(text: visit.tr("This lesson has no such work. Reload the page."))
        }
        let goal: Int = try adopt(work, at: place, in: &target)
        var erased: [PressEffect] = []
        var written: [PressEffect] = []
        for pupil in source.learners.pupils {
            let (left, moved) = split(source.cell(of: pupil.id, place: place))
            guard moved != .empty else { continue }
            let there: CellEntry = target.cell(of: pupil.id, place: goal)
            guard let joined = Self.join(moved, there) else {
                throw PressKey.Refusal(text: visit.tr("Nothing was moved: %@ has «%@» in the other lesson.", pupil.listedName, there.text))
            }
            erased += try effects(leaving: left, for: pupil, at: place, in: source, tx)
            written += try effects(leaving: joined, for: pupil, at: goal, in: target, tx)
        }
        try source.record(erased, visit, at: visit.now, in: tx, outbox: outbox)
        try target.record(written, visit, at: visit.now, in: tx, outbox: outbox)
        return erased.isEmpty ? target.tableAddress : "\(target.tableAddress)&\(GradebookPage.query.moved.name)=1"
    }

    /// Returns the position of the work that takes the column. The title and weight go along unless that work has its own, or marks.
    private func adopt(_ work: LessonWork, at place: Int, in target: inout KeypadLesson) throws -> Int {
        guard place != LessonWork.first else {
            let isUnused: Bool = target.works[place]?.title == nil && target.cells.values.allSatisfy { $0.marks[place] == nil }
            if isUnused { target.works[place] = work }
            return place
        }
        if let same = target.works.keys.sorted().first(where: { target.works[$0]?.title == work.title }) { return same }
        guard let free = target.freePlace else {
            throw PressKey.Refusal(text: visit.tr("This lesson has as many works as it can: choose another."))
        }
        target.works[free] = work
        return free
    }

    private func split(_ cell: CellEntry) -> (left: CellEntry, moved: CellEntry) {
        guard reader[Self.inputs.movesAbsences] != true else { return (.empty, cell) }
        return (Self.entry(marks: .empty, attendance: cell), Self.entry(marks: cell, attendance: .empty))
    }

    /// Returns nil if a mark would replace another one, or an absence another.
    private static func join(_ moved: CellEntry, _ there: CellEntry) -> CellEntry? {
        func merged(_ part: (CellEntry) -> CellEntry) -> CellEntry? {
            if part(moved) == .empty { return part(there) }
            return part(there) == .empty || part(there) == part(moved) ? part(moved) : nil
        }
        guard let marks = merged({ entry(marks: $0, attendance: .empty) }), let absence = merged({ entry(marks: .empty, attendance: $0) })
        else { return nil }
        return entry(marks: marks, attendance: absence)
    }

    private static func entry(marks: CellEntry, attendance: CellEntry) -> CellEntry {
        CellEntry(
            mark: marks.mark, comment: marks.comment, attendance: attendance.attendance, lateMinutes: attendance.lateMinutes,
            reason: attendance.reason, owed: marks.owed)
    }

    /// Checks a cell as a typed press, and returns its effect with the exact entry, since a text such as «оп 5» is ambiguous.
    private func effects(
        leaving entry: CellEntry, for pupil: ChildRecord, at place: Int, in lesson: KeypadLesson, _ tx: borrowing Transaction
    ) throws -> [PressEffect] {
        let inputs: KeypadInputs = PressKey.inputs
        let stored: CellEntry = lesson.cell(of: pupil.id, place: place)
        guard entry != stored else { return [] }
        var values: [String: [String]] = reader.form.values.filter { [LessonLock.correction.name, inputs.ahead.name].contains($0.key) }
        values[inputs.pupil.name] = [pupil.id.text]
        values[inputs.work.name] = ["\(place)"]
        values[inputs.seen.name] = [stored.text]
        values[inputs.cells.cell(pupil.id, place: place).name] = [entry.text]
        do {
            let press: PressKey = PressKey(lesson: lesson, reader: FormReader(Form(values: values), for: visit))
            guard let checked = try press.effect(of: .typed, in: tx) else { return [] }
            return [PressEffect(place: place, cells: lesson.notes.explain([pupil.id: entry]), work: checked.work, reason: checked.reason)]
        } catch {
            let refusal: PressKey.Refusal = try PressKey.Refusal.from(error)
            guard refusal.again == nil else { throw refusal }
            throw PressKey.Refusal(text: visit.tr("Nothing was moved. %@: %@", pupil.listedName, refusal.text))
        }
    }
}
