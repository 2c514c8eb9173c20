import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The lesson that a keypad's request names, with its marks, attendance and works.
struct KeypadLesson: Sendable {
    let learners: Learners
    let timetable: SchoolTimetable
    let slot: SchoolTimetable.Slot
    let key: LessonKey
    let bell: SchoolTimetable.Bell?
    let begins: Date
    let lock: LessonLock
    let rules: AssessmentRules
    let marking: LessonMarking
    var written: WrittenLesson?
    var cells: [UUID: LessonCells]
    let notes: NotesOfLesson
    let home: LessonAtHome
    /// The reader's own presses.
    let presses: [LessonPress]
    /// The lesson's graded works, by position.
    /// The first always exists; while it has no title, a planned control work takes its place.
    var works: [Int: LessonWork]

    /// - Parameter isWriting: locks the lesson before its cells are read.
    init(_ visit: Visit, named: NamedLesson?, isWriting: Bool, in tx: borrowing Transaction) throws {
        let all = try Learners(visit, in: tx)
        let (day, number) = try all.place(of: named, visit)
        let timetable = all.timetable
        let slot: SchoolTimetable.Slot = try all.heldSlot(at: (day, number), named: named)
        let key = slot.key(in: all.classID, on: day)
        if isWriting { try key.lockHeld(named: named, in: tx) }
        (self.timetable, self.slot, self.key) = (timetable, slot, key)
        if tx.isRead { try Self.prefetch(key, slot.subject, all, visit, in: tx) }
        cells = try LessonCells.of(key.lessonID, in: tx)
        learners = try all.at(key, subject: slot.subject, cells: cells, in: tx)
        marking = try LessonMarking(learners, slot.subject, on: day, in: tx)
        bell = timetable.bell(number, of: all.classID, on: day)
        begins = visit.zone.date(day, bell?.starts ?? .midnight)
        lock = try LessonLock(visit, all, day, in: tx)
        rules = all.rules
        written = try WrittenLesson.find(key.lessonID, in: tx)
        notes = try NotesOfLesson(key, learners.pupils, timetable, in: tx)
        home = try LessonAtHome(key, slot, learners.pupils, timetable, in: tx)
        presses = try LessonPress.of(key.lessonID, by: visit.viewer.personID, in: tx)
        var works = written?.works ?? [LessonWork.first: LessonWork()]
        if written?.work.title == nil, let planned = try ControlWork.planned(for: key, slot.subject, in: tx) {
            works[LessonWork.first] = LessonWork(title: planned, tenths: ControlWork.weight * 10)
        }
        self.works = works
    }

    private static func prefetch(
        _ key: LessonKey, _ subject: String, _ all: Learners, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let id: UUID = key.lessonID
        let own: [SQL] = [
            ControlWork.plannedQuery(for: key, subject),
            SchoolLocks.query(of: all.school, years: [all.period(on: key.day, today: visit.today).year], today: visit.today),
            LessonPress.query(id, by: visit.viewer.personID), WrittenLesson.query(id), LessonCells.query([id]),
        ]
        // The notes are read again if the cells show an entry of somebody who was no member on that day.
        let members: [ChildRecord] = try all.at(key, subject: subject, cells: [:], in: tx).pupils
        try tx.prefetch(own + NotesOfLesson.queries(key, members, all.timetable))
    }

    var named: NamedLesson { NamedLesson(key, subject: slot.subject) }

    func cell(of pupil: UUID, place: Int) -> CellEntry { cells[pupil]?.entry(of: place) ?? .empty }

    /// Returns the positions of the works for which a pupil's cell is not empty.
    func filledPlaces(of pupil: UUID) -> [Int] { works.keys.sorted().filter { cell(of: pupil, place: $0) != .empty } }

    /// Whether a teacher's «здесь» is all that the lesson holds about a pupil.
    func isOnlySeen(_ pupil: UUID) -> Bool { cells[pupil]?.seenAt != nil && filledPlaces(of: pupil).isEmpty }

    /// Returns the position of the lesson's work of a kind, or nil. An untitled first work counts as `.answer`.
    func place(of kind: WorkKind) -> Int? { works.keys.sorted().first { (works[$0]?.title == nil ? .answer : works[$0]?.kind) == kind } }

    var freePlace: Int? { LessonWork.places.first { works[$0] == nil } }

    /// Whether this mark may be given to any pupil here; not every school has a `1`.
    func gives(_ mark: String) -> Bool { rules.gives(mark) && marking.common?.allows(mark) != false }

    func name(of pupil: UUID) -> String { learners.pupils.first { $0.id == pupil }?.listedName ?? "" }

    func address(query: TeacherAddress.Query = [:]) -> String { learners.keypadAddress(key.day, slot.number, query: query) }

    /// The address of the gradebook's table with this lesson open.
    var tableAddress: String {
        guard learners.only == nil else { return learners.address(key.day, slot.number) }
        return TeacherAddress.gradebook(key.classID, slot.subject, key.day, slot.number, group: key.addressedGroup)
    }

    func remarks(of pupil: UUID) -> String {
        Routes.address("/journal/children/{child}/remarks", pupil, query: ["lesson": RemarkForm.name(of: key, subject: slot.subject)])
    }

    /// Whether the user may write remarks about a pupil: a substitute may not, and nobody may once the pupil has left.
    func hasRemarks(for pupil: UUID, _ visit: Visit) -> Bool { learners.hasRemarks && !learners.roll.hasGone(pupil, by: visit.today) }
}
