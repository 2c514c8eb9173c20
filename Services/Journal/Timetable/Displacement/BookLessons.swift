import Directory
import Foundation
import Kernel

/// The lessons of one gradebook before and after a change, in the order of time.
struct BookLessons {
    let old: [LessonKey]
    let new: [LessonKey]
    let oldByID: [UUID: LessonKey]
    let newByID: [UUID: LessonKey]
    /// The lessons among `new` that have begun, and so can neither take a preparation nor lose theirs.
    let begun: Set<UUID>
    /// The lessons among `old` that have begun.
    let formerlyBegun: Set<UUID>

    /// - Parameters:
    ///   - hasBegun: whether a lesson's bell has rung.
    ///   - survives: whether a lesson that the new timetable lacks has taken place all the same.
    init(old: [LessonKey], new: [LessonKey], hasBegun: (LessonKey) -> Bool, survives: (LessonKey) -> Bool) {
        // A key that carries its identifier does not derive it again.
        func identified(_ keys: [LessonKey]) -> [LessonKey] {
            keys.map { LessonKey(classID: $0.classID, day: $0.day, number: $0.number, groupID: $0.groupID, ownID: $0.lessonID) }
        }
        func sorted(_ keys: [LessonKey]) -> [LessonKey] {
            keys.sorted { ($0.day, $0.number, $0.lessonID) < ($1.day, $1.number, $1.lessonID) }
        }
        let former: [LessonKey] = identified(old)
        let listed: [LessonKey] = identified(new)
        let ids: Set<UUID> = Set(listed.map(\.lessonID))
        let survivors: [LessonKey] = zip(old, former).filter { !ids.contains($0.1.lessonID) && survives($0.0) }.map(\.1)
        let present: [LessonKey] = sorted(listed + survivors)
        self.old = sorted(former)
        self.new = present
        oldByID = Dictionary(former.map { ($0.lessonID, $0) }) { $1 }
        newByID = Dictionary(present.map { ($0.lessonID, $0) }) { $1 }
        begun = Set(present.filter(hasBegun).map(\.lessonID))
        formerlyBegun = Set(former.filter(hasBegun).map(\.lessonID))
    }

    /// Returns the lessons of a day that the change brings.
    func gained(on day: Day) -> [LessonKey] { new.filter { $0.day == day && oldByID[$0.lessonID] == nil } }

    /// Returns where a lesson is held after the change; nil if it disappears.
    ///
    /// A substitution keeps a lesson's identifier. A new timetable does not, so a lesson that it gives the same pupils at another
    /// hour of the same day counts as the same one.
    func successor(of lesson: LessonKey) -> LessonKey? {
        if let same = newByID[lesson.lessonID] { return same }
        let lost: [LessonKey] = old.filter { $0.day == lesson.day && $0.groupID == lesson.groupID && newByID[$0.lessonID] == nil }
        return zip(lost, gained(on: lesson.day).filter { $0.groupID == lesson.groupID }).first { $0.0 == lesson }?.1
    }
}

/// Compares two timetables of a school, gradebook by gradebook.
struct TimetableComparison {
    private let before: SchoolTimetable
    private let after: SchoolTimetable
    private let days: ClosedRange<Day>
    private let now: Date
    private let zone: SchoolZone
    /// The recorded lessons that have anything of their pupils.
    private let held: Set<UUID>
    /// The lessons before and after, by class and subject.
    private var byClass: [UUID: (old: [String: [LessonKey]], new: [String: [LessonKey]])] = [:]

    init(_ before: SchoolTimetable, _ after: SchoolTimetable, within days: ClosedRange<Day>, held: Set<UUID>, now: Date, zone: SchoolZone) {
        self.before = before.ofGradebooks
        self.after = after.ofGradebooks
        self.days = days
        self.held = held
        self.now = now
        self.zone = zone
    }

    /// Returns a gradebook's lessons; nil if the change leaves them as they are.
    mutating func lessons(of book: PlannedRecords.Book) -> BookLessons? {
        let all = byClass[book.classID] ?? (old: subjects(of: book.classID, before), new: subjects(of: book.classID, after))
        byClass[book.classID] = all
        let old: [LessonKey] = (all.old[book.subject] ?? []).filter(book.covers)
        let new: [LessonKey] = (all.new[book.subject] ?? []).filter(book.covers)
        guard old != new else { return nil }
        let comparison: TimetableComparison = self
        return BookLessons(old: old, new: new, hasBegun: comparison.hasBegun, survives: comparison.survives)
    }

    private func subjects(of schoolClass: UUID, _ timetable: SchoolTimetable) -> [String: [LessonKey]] {
        var found: [String: [LessonKey]] = [:]
        for day in days {
            for slot in timetable.slots(of: schoolClass, on: day) {
                found[slot.subject, default: []].append(slot.key(in: schoolClass, on: day))
            }
        }
        return found
    }

    private func hasBegun(_ lesson: LessonKey) -> Bool {
        let today: Day = zone.day(of: now)
        guard lesson.day == today else { return lesson.day < today }
        return zone.date(today, after.bell(lesson.number, of: lesson.classID, on: today)?.starts ?? .midnight) <= now
    }

    /// A timetable or a calendar that is dated back does not undo a lesson. Only a decision about that lesson or day does.
    private func survives(_ lesson: LessonKey) -> Bool {
        guard hasBegun(lesson) || held.contains(lesson.lessonID) else { return false }
        let isDecided: Bool = lesson.ownID != nil || after.changed(on: lesson.day).contains(lesson.lessonID)
        return !isDecided && after.closedDays.closure(of: lesson.classID, on: lesson.day) == nil
    }
}
