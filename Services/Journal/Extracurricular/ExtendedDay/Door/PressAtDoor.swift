import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Records one press on an extended-day group's list, once however often it arrives (AF-7).
struct PressAtDoor {
    /// Why a press was not recorded.
    struct Refusal: Error, Sendable {
        let text: String
        /// Whether sending it again with a name, a reason or another time would help.
        var canBeAmended: Bool = false
    }

    static let inputs: DoorInputs = DoorInputs()
    let list: DoorList
    let reader: FormReader
    let outbox: Outbox

    private var inputs: DoorInputs { Self.inputs }
    private var visit: Visit { reader.visit }
    private var key: LessonKey { list.meeting.key }

    /// The caller holds the lesson's lock.
    ///
    /// - Throws: ``Refusal`` or `FieldErrors`, before anything is written.
    func run(in tx: borrowing Transaction) throws {
        let pressed: DoorInputs.Key = try reader.read(inputs.key)
        let token: UUID = reader[inputs.token] ?? .v7(at: visit.now)
        var cells: [UUID: DoorPress.Attendance] = [:]
        var changes: [DoorPress] = []
        if pressed == .undo {
            for (child, press) in try undone() {
                changes.append(press.changed(at: visit.now) { $0.isUndone = true })
                // An entry that somebody has changed in the gradebook since is left alone.
                if child.attendance.isAbsent == (press.kind == .absent), child.attendance.isAbsent != press.was.isAbsent {
                    cells[press.child] = press.was
                }
                if let earlier = child.presses.dropLast().last, earlier.hasReturned {
                    changes.append(earlier.changed(at: visit.now) { $0.hasReturned = false })
                }
            }
        } else {
            for (child, kind) in try concerned(by: pressed) {
                guard let press = try press(kind, about: child, token: token) else { continue }
                changes.append(press)
                if let departure = child.departure { changes.append(departure.changed(at: visit.now) { $0.hasReturned = true }) }
                guard child.attendance.isAbsent != (kind == .absent) else { continue }
                let reason: AbsenceReason? = kind == .absent ? child.note?.registerReason : nil
                let state: AttendanceState = kind == .absent ? reason.map(RegisterSign.state) ?? .absent : .present
                cells[press.child] = DoorPress.Attendance(state: state, reason: reason)
            }
        }
        guard !changes.isEmpty else { return }
        try write(cells, in: tx)
        for press in changes { try press.save(in: tx, outbox) }
        let after: DoorList = try DoorList(list.meeting, at: visit.now, in: tx)
        try settleRoll(after, by: changes.map(\.id), in: tx)
        guard key.day == visit.today else { return }
        try ExitAlarms.follow(after, in: tx, outbox)
        try ReportPresence.soon(at: list.meeting.group.schoolID, in: tx)
    }

    private func concerned(by pressed: DoorInputs.Key) throws -> [(DoorChild, DoorPress.Kind)] {
        if let kind = DoorPress.Kind(rawValue: pressed.rawValue) {
            guard let child = list.child(reader[inputs.pupil]) else { throw Problem.notFound }
            return [(child, kind)]
        }
        let came: [UUID] = reader[inputs.came] ?? []
        let away: [UUID] = reader[inputs.away] ?? []
        // A list that was drawn earlier overrules neither a later press nor an alarm.
        return list.children.filter { $0.presses.isEmpty && !$0.attendance.isAbsent && $0.alarm == nil }.compactMap { child in
            came.contains(child.record.id) ? (child, .here) : away.contains(child.record.id) ? (child, .absent) : nil
        }
    }

    /// Returns the presses that an undo takes back. Only the last press about a child can be undone.
    private func undone() throws -> [(DoorChild, DoorPress)] {
        let pupil: UUID? = reader[inputs.pupil]
        let named: [DoorPress] = list.presses.filter { $0.token == reader[inputs.undone] && (pupil == nil || $0.child == pupil) }
        let standing: [DoorPress] = named.filter { $0.step == named.last?.step && !$0.isUndone }
        let last: [(DoorChild, DoorPress)] = standing.compactMap { press in
            list.child(press.child).flatMap { $0.presses.last?.id == press.id ? ($0, press) : nil }
        }
        guard !last.isEmpty || standing.isEmpty || named.contains(where: \.isUndone) else {
            throw Refusal(text: visit.tr("It cannot be undone: something else has been recorded about the child since."))
        }
        return last
    }

    /// Returns the press to store; nil if it has arrived before.
    private func press(_ kind: DoorPress.Kind, about child: DoorChild, token: UUID) throws -> DoorPress? {
        // Without scripts a page that comes back by «Back» sends its old token with another key.
        let contents: [String] = [key.lessonID.text, child.record.id.text, kind.rawValue, reader[inputs.collector]?.text ?? ""]
        let id: UUID = .derived(from: token, contents.joined(separator: " "))
        guard !list.presses.contains(where: { $0.id == id }) else { return nil }
        let name: String = child.record.listedName
        let at: Date = try moment(of: kind)
        if let departure = child.departure, kind != .here || key.day == visit.today && at < departure.at - 60 {
            throw Refusal(text: visit.tr("%@: leaving is recorded already (%@). Undo that record first.", name, departure.words(visit)))
        }
        var press: DoorPress = DoorPress(
            id: id, school: list.meeting.group.schoolID, lesson: key.lessonID, day: key.day, step: (list.presses.last?.step ?? 0) + 1,
            token: token, child: child.record.id, kind: kind, at: at, was: child.attendance, teacher: visit.viewer.personID,
            changedAt: visit.now)
        if kind == .lessons, child.lessonsEnd == nil { throw Refusal(text: visit.tr("%@ has no more lessons on this day.", name)) }
        if kind == .collected, let listed = child.list.collectors.first(where: { $0.id == reader[inputs.collector] }) {
            press.collector = listed.text
            press.guardian = listed.relation == nil ? listed.id : nil
        } else if kind == .collected {
            (press.collector, press.reason) = try reader.read(inputs.name, inputs.reason)
            guard press.collector != nil, press.reason != nil else {
                let text: String =
                    reader[inputs.collector] == nil
                    ? visit.tr("%@: this person is not on the list. Write who it is, and why.", name)
                    : visit.tr("%@: this person may no longer collect the child. If they have left, call the family and record it.", name)
                throw Refusal(text: text, canBeAmended: true)
            }
        } else if kind == .alone, !child.list.letsLeaveAlone(at: visit.zone.timeOfDay(of: at)) {
            press.reason = try reader.read(inputs.reason)
            guard press.reason != nil else {
                throw Refusal(text: visit.tr("%@ may not leave alone at this hour. Write the reason.", name), canBeAmended: true)
            }
        }
        return press
    }

    private func moment(of kind: DoorPress.Kind) throws -> Date {
        let typed: TimeOfDay? = try reader.read(inputs.time)
        guard let time = typed else {
            if key.day == visit.today { return visit.now }
            guard !kind.isDeparture else { throw Refusal(text: visit.tr("Write when the child left."), canBeAmended: true) }
            return visit.zone.date(key.day, list.meeting.planned?.time.starts ?? .midnight)
        }
        let moment: Date = visit.zone.date(key.day, time)
        guard moment < visit.now + 120 else { throw Refusal(text: visit.tr("This time has not come yet."), canBeAmended: true) }
        // A press that has not waited keeps its seconds, which order it among the gate's passages.
        return moment > visit.now - 60 ? visit.now : moment
    }

    /// Writes attendance into the lessons' journal, which owns it.
    private func write(_ changes: [UUID: DoorPress.Attendance], in tx: borrowing Transaction) throws {
        guard !changes.isEmpty || !list.isWritten else { return }
        let written: WrittenLesson? = try WrittenLesson.find(key.lessonID, in: tx)
        var cells: [UUID: CellEntry] = [:]
        for (id, new) in changes {
            let old: CellEntry = list.child(id)?.cell ?? .empty
            cells[id] = CellEntry(
                mark: old.mark, comment: old.comment, attendance: new.state, lateMinutes: new.minutes, reason: new.reason, owed: old.owed)
        }
        try RecordLesson(
            slot: key, school: list.meeting.group.schoolID, subject: list.meeting.group.subject, topic: written?.topic,
            homework: written?.homework, due: written?.due,
            works: [LessonWork.first: RecordLesson.Work(work: written?.work ?? LessonWork(), cells: cells)], teacher: visit.viewer.personID,
            teacherName: visit.viewer.name
        ).run(at: visit.now, in: tx, outbox: outbox)
    }

    /// The journal counts a child without an absence as present once attendance is taken, so that waits for the last child.
    private func settleRoll(_ after: DoorList, by presses: [UUID], in tx: borrowing Transaction) throws {
        let isComplete: Bool = after.children.allSatisfy(\.isDecided)
        guard isComplete != after.presses.contains(where: \.completedRoll), !after.children.contains(where: \.isCalled) else { return }
        let calledAt: Date? = isComplete ? visit.now : nil
        try tx.execute("update lesson set called_at = \(calledAt) where id = \(key.lessonID)")
        try tx.execute("update door_press set completed_roll = \(isComplete) and id = any(\(presses)) where lesson_id = \(key.lessonID)")
    }
}
