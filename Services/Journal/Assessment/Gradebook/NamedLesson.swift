import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The lesson that a page showed, which each of its writes names. The path's day and number may belong to another lesson by then.
///
/// The subject is part of the name, because a new timetable can give the same identifier to another subject.
struct NamedLesson: Encodable, Sendable, Equatable {
    struct Fields: Inputs {
        let id: Input<UUID?> = Input.identifier("lesson-id").optional
        let subject: Input<String?> = Input.storedName("lesson-subject").optional
    }

    static let inputs: Fields = Fields()
    static let gone: Problem = Problem(
        .gone, "This lesson is not held: it was cancelled, or the timetable has another subject in its place")
    /// How many days from its page's day a lesson is looked for.
    private static let reach: Int = 2 * SchoolTimetable.farthest

    let id: UUID
    let subject: String

    init(_ key: LessonKey, subject: String) { self.init(id: key.lessonID, subject: subject) }

    init(id: UUID, subject: String) {
        self.id = id
        self.subject = subject
    }

    /// Returns nil for a request that names its lesson by the path alone.
    init?(_ reader: FormReader) throws {
        guard reader.has(Self.inputs.id) || reader.has(Self.inputs.subject) else { return nil }
        guard let id = reader[Self.inputs.id], let subject = reader[Self.inputs.subject] else { throw Problem.badRequest }
        self.init(id: id, subject: subject)
    }

    var hiddenFields: [KeypadPage.Hidden] {
        [KeypadPage.Hidden(name: Self.inputs.id.name, value: id.text), KeypadPage.Hidden(name: Self.inputs.subject.name, value: subject)]
    }

    /// Returns the query of the lesson's keypad, by which a reloaded page follows the lesson.
    func keypadQuery(pupil: UUID? = nil, work: String? = nil, isAhead: Bool = false, isSaved: Bool = false) -> TeacherAddress.Query {
        [
            "pupil": pupil, "work": work, "ahead": isAhead ? 1 : nil, "saved": isSaved ? 1 : nil, Self.inputs.id.name: id,
            Self.inputs.subject.name: subject,
        ]
    }

    func matches(_ slot: SchoolTimetable.Slot, of schoolClass: UUID, on day: Day) -> Bool {
        slot.subject == subject && slot.key(in: schoolClass, on: day).lessonID == id
    }

    /// Returns where the lesson is held among a class's lessons; nil if it is not held.
    ///
    /// The days are searched from `day` outwards, because a move that was withdrawn leaves no record of where the lesson went.
    func find(
        of schoolClass: UUID, near day: Day, in timetable: SchoolTimetable
    ) -> (key: LessonKey, slot: SchoolTimetable.Slot)? {
        for distance in 0...Self.reach {
            for other in distance == 0 ? [day] : [day + distance, day - distance] {
                let slots: [SchoolTimetable.Slot] = timetable.slots(of: schoolClass, on: other)
                if let slot = slots.first(where: { matches($0, of: schoolClass, on: other) }) {
                    return (slot.key(in: schoolClass, on: other), slot)
                }
            }
        }
        return nil
    }
}

extension Learners {
    /// Returns the day and number at which a request's lesson is held: the named one, or else the one of the path.
    ///
    /// - Throws: ``NamedLesson/gone``.
    func place(of named: NamedLesson?, _ visit: Visit) throws -> (day: Day, number: Int) {
        let asked: (day: Day, number: Int) = try place(visit)
        guard let named else { return asked }
        guard let (key, slot) = named.find(of: classID, near: asked.day, in: timetable), slot.part?.id == part,
            only == nil || key.dayAndNumber == only?.held
        else { throw NamedLesson.gone }
        return (key.day, key.number)
    }

    /// Returns the lesson that is held at a day and number, if the user may write in it.
    func heldSlot(at place: (day: Day, number: Int), named: NamedLesson?) throws -> SchoolTimetable.Slot {
        let there: [SchoolTimetable.Slot] = timetable.plan(of: classID, on: place.day).filter {
            $0.number == place.number && allow($0) && named?.matches($0, of: classID, on: place.day) != false
        }
        guard let slot = there.first(where: \.isHeld) else { throw there.isEmpty ? Problem.notFound : GradebookForm.notHeld }
        return slot
    }
}

extension LessonKey {
    /// Locks the lesson, and throws if somebody has cancelled it while we waited.
    func lockHeld(named: NamedLesson?, in tx: borrowing Transaction) throws {
        try lock(in: tx)
        guard try LessonChange.find(lesson: lessonID, in: tx)?.isCancelled == true else { return }
        throw named == nil ? GradebookForm.notHeld : NamedLesson.gone
    }
}
