import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Several presses of the gradebook's table in one request. Each is checked, refused, repeated and undone as if it had come alone.
///
/// The lesson is read and written once for a run of presses on different cells.
struct PressBatch: Sendable {
    /// What became of one press.
    struct Outcome: Encodable, Sendable {
        let token: String?
        /// The HTTP status that the press would have got alone.
        let status: Int
        let question: KeypadPage.Question?
        /// The press's cell after the whole batch.
        let cell: RecordedCell?
    }

    struct Reply: Encodable, Sendable {
        let results: [Outcome]
    }

    private struct Failure: Sendable {
        let status: HTTPResponse.Status
        var refusal: PressKey.Refusal?
    }

    private struct Position: Hashable {
        let pupil: UUID
        let place: Int
    }

    /// `keypad/queue.js` sends no more than this.
    static let mostPresses: Int = 60
    private let presses: [FormReader]
    private let named: NamedLesson?
    private let visit: Visit

    private var inputs: KeypadInputs { PressKey.inputs }

    /// Returns nil if the form is a single press.
    init?(_ reader: FormReader) throws {
        guard !reader.has(PressKey.inputs.key), reader.has(PressKey.inputs.presses) else { return nil }
        let forms: [String] = reader.form.all(PressKey.inputs.presses.name)
        guard forms.count <= Self.mostPresses else { throw Problem.badRequest }
        named = try NamedLesson(reader)
        visit = reader.visit
        presses = forms.map { FormReader(Form(encoded: $0), for: reader.visit) }
        try presses.forEach(PressKey.checkTeacher)
    }

    func run(_ database: Database, _ outbox: Outbox) async throws -> Reply {
        let (lesson, failures) = try await database.transaction { tx in try write(in: tx, outbox: outbox) }
        let cells: [RecordedCell?] = try await database.read(keepingPlans: true) { tx in try recordedCells(of: lesson, in: tx) }
        let results: [Outcome] = presses.enumerated().map { index, press in
            Outcome(
                token: press[inputs.token]?.text, status: (failures[index]?.status ?? .ok).code,
                question: failures[index]?.refusal.map { KeypadPage.question($0, press) }, cell: cells[index])
        }
        return Reply(results: results)
    }

    /// Records the presses in their order, and returns the failures by the press's index.
    private func write(in tx: borrowing Transaction, outbox: Outbox) throws -> (KeypadLesson, [Int: Failure]) {
        var lesson: KeypadLesson = try KeypadLesson(visit, named: named, isWriting: true, in: tx)
        var failures: [Int: Failure] = [:]
        var pending: [PressEffect] = []
        var moment: Date = visit.now
        func flush(in tx: borrowing Transaction) throws {
            try lesson.record(pending, visit, at: moment, in: tx, outbox: outbox)
            lesson = try KeypadLesson(visit, named: named, isWriting: true, in: tx)
            pending = []
            // A mark's history has one step for each moment.
            moment += 0.001
        }
        for index in unsettled(in: lesson) {
            let press: FormReader = presses[index]
            if depends(press, on: pending, in: lesson) { try flush(in: tx) }
            var checked: PressEffect?
            do {
                guard let key = press[inputs.key], [.typed, .field, .undo].contains(key), press[inputs.token] != nil else {
                    throw Problem.badRequest
                }
                checked = try PressKey(lesson: lesson, reader: press).effect(of: key, in: tx)
            } catch let problem as Problem {
                failures[index] = Failure(status: problem.status)
            } catch {
                let refusal: PressKey.Refusal = try PressKey.Refusal.from(error)
                failures[index] = Failure(status: refusal.status, refusal: refusal)
            }
            guard let checked else { continue }
            if pending.last?.combines(with: checked) == false { try flush(in: tx) }
            pending.append(checked)
        }
        try lesson.record(pending, visit, at: moment, in: tx, outbox: outbox)
        return (lesson, failures)
    }

    /// Returns the indices of the presses that come after the last recorded one of their cell.
    /// A press that was refused and typed over must not take effect when its batch is repeated.
    private func unsettled(in lesson: KeypadLesson) -> [Int] {
        let recorded: Set<UUID> = Set(lesson.presses.map(\.id))
        var settled: Set<Position> = []
        var indices: [Int] = []
        for (index, press) in presses.enumerated().reversed() {
            if let cell = position(of: press) {
                if recorded.contains(PressKey.name(of: press).id) { settled.insert(cell) }
                if settled.contains(cell) { continue }
            }
            indices.append(index)
        }
        return indices.reversed()
    }

    private func position(of press: FormReader) -> Position? {
        guard let pupil = press[inputs.pupil], case .place(let place)? = press[inputs.work] else { return nil }
        return Position(pupil: pupil, place: place)
    }

    /// Whether a press can be checked only after some of these effects are written.
    private func depends(_ press: FormReader, on pending: [PressEffect], in lesson: KeypadLesson) -> Bool {
        if let field = press[inputs.field] { return pending.contains { $0.field?.name == field } }
        var cells: [Position] = position(of: press).map { [$0] } ?? []
        if let undone = press[inputs.undone] {
            if pending.contains(where: { $0.name?.token == undone }) { return true }
            cells += lesson.presses.filter { $0.token == undone }.map { Position(pupil: $0.pupil, place: $0.place) }
        }
        return pending.contains { effect in cells.contains { $0.place == effect.place && effect.cells[$0.pupil] != nil } }
    }

    /// Reads each press's cell with its pupil's average. Of the lesson, only what presses change is read again.
    private func recordedCells(of before: KeypadLesson, in tx: borrowing Transaction) throws -> [RecordedCell?] {
        var lesson: KeypadLesson = before
        lesson.written = try WrittenLesson.find(lesson.key.lessonID, in: tx)
        lesson.cells = try LessonCells.of(lesson.key.lessonID, in: tx)
        let pressed: Set<UUID> = Set(presses.compactMap { position(of: $0)?.pupil })
        let learners: Learners = try lesson.learners.listing(pressed.intersection(lesson.learners.pupils.map(\.id)), in: tx)
        let day: Day = lesson.key.day
        let releases: Releases = try Releases(of: learners.counted(from: day, to: day), from: day, to: day, in: tx)
        let period: StudyPeriods.Period = learners.period(on: day, today: visit.today)
        // A substitute knows this lesson alone.
        let marks: [UUID: [WorkMark]] =
            learners.only == nil ? try learners.marks(in: lesson.slot.subject, of: period, today: visit.today, in: tx) : [:]
        return presses.map { RecordedCell($0, in: lesson, marks: marks, releases: releases) }
    }
}
