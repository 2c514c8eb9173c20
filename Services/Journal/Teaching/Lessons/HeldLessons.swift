import Foundation
import Kernel
import Postgres

/// The lessons that classes actually had: the recorded ones, with the gaps filled from the timetable.
///
/// A timetable changes within a year and lessons stay as they were held.
struct HeldLessons: Sendable {
    let timetable: SchoolTimetable
    private let written: [UUID: [Day: [WrittenLesson]]]

    /// - Parameter places: the classes and days that will be asked about.
    init(_ timetable: SchoolTimetable, _ places: [(classID: UUID, day: Day)], in transaction: borrowing Transaction) throws {
        self.timetable = timetable
        written = try Dictionary(grouping: places, by: \.classID).mapValues { $0.map(\.day) }.reduce(into: [:]) { found, place in
            guard let first = place.value.min(), let last = place.value.max() else { return }
            found[place.key] = Dictionary(
                grouping: try WrittenLesson.of(place.key, from: first, to: last, in: transaction).values, by: \.day)
        }
    }

    func slots(of schoolClass: UUID, on day: Day) -> [SchoolTimetable.Slot] {
        timetable.slots(of: schoolClass, on: day, written: written[schoolClass]?[day] ?? [])
    }

    /// The lessons of a day that are written down.
    func written(of schoolClass: UUID, on day: Day) -> [UUID] { written[schoolClass]?[day]?.map(\.id) ?? [] }

    func isWritten(_ number: Int, of schoolClass: UUID, on day: Day) -> Bool {
        written[schoolClass]?[day]?.contains { $0.number == number } ?? false
    }

    /// Returns a lesson's teachers; if the timetable no longer has the lesson, the class's teachers of its subject.
    func teachers(of slot: SchoolTimetable.Slot, to schoolClass: UUID) -> [UUID] {
        slot.teachers.isEmpty ? timetable.teachers(of: slot.subject, to: schoolClass) : slot.teachers
    }
}

extension SchoolTimetable {
    /// Returns a class's lessons on a day: the timetable's, replaced by the recorded ones where those differ.
    ///
    /// - Parameter all: whether to include lessons that are cancelled or moved to another hour.
    func slots(of schoolClass: UUID, on day: Day, written: [WrittenLesson], all: Bool = false) -> [Slot] {
        let listed: [Slot] = self.plan(of: schoolClass, on: day)
        let slots = listed.filter { all || $0.isHeld }
        // A period at home hides no recorded lesson, unless it was only prepared or went on for other classes.
        let isClosed: Bool = closedDays.closure(of: schoolClass, on: day) != nil
        let plan: [Slot] = isClosed ? listed.filter { !$0.isSuspended } : listed
        func isHidden(_ lesson: WrittenLesson) -> Bool {
            guard isClosed, !closedDays.wasHeld(lesson.id) else { return false }
            return closedDays.dropped(on: day).contains(lesson.id) || !self.isClosed(for: lesson.groupID ?? schoolClass, on: day)
        }
        let changed = changed(on: day)
        // Nearly every lesson is as planned, and that spares deriving the identifiers.
        let isAsPlanned: Bool = written.allSatisfy { lesson in
            plan.contains {
                $0.number == lesson.number && $0.part?.id == lesson.groupID && $0.subject == lesson.subject
            }
        }
        guard !written.isEmpty, !isAsPlanned || !changed.isEmpty else { return slots }
        let known = Dictionary(
            plan.map { ($0.key(in: schoolClass, on: day).lessonID, $0.subject) }, uniquingKeysWith: { first, _ in first })
        let others = written.filter { lesson in
            known[lesson.id] != lesson.subject && !changed.contains(lesson.id) && lesson.groupID.map { part($0) != nil } ?? true
                && !isHidden(lesson)
        }
        guard !others.isEmpty else { return slots }
        // Two groups learn at one hour; a class as a whole has no other lesson then.
        let left = slots.filter { slot in
            !others.contains { $0.number == slot.number && ($0.groupID == nil || slot.part == nil || $0.groupID == slot.part?.id) }
        }
        let held = others.map { Slot(number: $0.number, subject: $0.subject, rooms: [], teachers: [], part: $0.groupID.flatMap(part)) }
        return sorted(left + held, of: schoolClass, on: day)
    }
}
