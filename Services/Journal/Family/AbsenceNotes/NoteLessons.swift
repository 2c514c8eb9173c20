import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A lesson as the form of a note sends it: `3`, or on the day of a move `former-3` and `new-3`.
/// In a correction, `kept-3` is the stored lesson of a class that the form does not list.
struct LessonPick: Sendable, Equatable {
    enum Side: String, Sendable {
        case former, new, kept
    }

    static let numbers: ClosedRange<Int> = 0...14

    let number: Int
    /// Nil for a bare number, whose class is ``NoteLessons/usualClass``.
    let side: Side?

    var text: String { side.map { "\($0.rawValue)-\(number)" } ?? "\(number)" }

    static func parse(_ text: String) -> LessonPick? {
        let parts: [String] = text.split(separator: "-", omittingEmptySubsequences: false).map { String($0) }
        let side: Side? = Side(rawValue: parts.first ?? "")
        guard parts.count == (side == nil ? 1 : 2), let number = Int(parts.last ?? ""), numbers.contains(number) else { return nil }
        return LessonPick(number: number, side: side)
    }
}

/// The lessons that a note for a part of one day may name. The form lists them, and a sent form is checked against them.
struct NoteLessons {
    /// The class by whose bells a bare number is stored.
    let usualClass: UUID
    /// The lessons that the form lists, in order of time.
    private(set) var picks: [LessonPick] = []
    /// The timetable of the school whose lessons are listed.
    let snapshot: TimetableSnapshot
    /// On the day of a transfer, the class in which the pupil began it, if its lessons are listed.
    let finishing: PupilPlaces.Place?
    /// The corrected note with its hours, if it is for a part of this day and its class is not listed.
    private(set) var unlisted: AbsenceNote?
    private let day: Day
    /// Both classes on the day of a move; empty on any other day.
    private let classes: [LessonPick.Side: UUID]
    private var names: [UUID: String] = [:]

    var isDayOfMove: Bool { !classes.isEmpty }

    /// The listed lessons with their hours, which the form sends back in a hidden field.
    var shown: String { picks.map { entry($0) }.joined(separator: " ") }

    /// Sends no statement unless the pupil had another class on the day before, or the note or its day is another school's.
    ///
    /// - Parameters:
    ///   - schoolClass: his present class.
    ///   - corrected: the note that is being corrected.
    ///   - present: the timetable of his present school.
    init(
        of child: ChildRecord, in schoolClass: UUID, on day: Day, corrected: AbsenceNote?, _ places: PupilPlaces?,
        _ present: TimetableSnapshot, in tx: borrowing Transaction
    ) throws {
        let ofDay: UUID = places?.school(on: day) ?? child.schoolID
        let finishing: PupilPlaces.Place? = try Self.begunPlace(of: child.id, on: day, before: ofDay, corrected: corrected, places, in: tx)
        let school: UUID = finishing?.schoolID ?? ofDay
        var snapshot: TimetableSnapshot = present
        if school != child.schoolID { snapshot = try TimetableSnapshot.of(school: school, in: tx) }
        func home(on date: Day) -> UUID? {
            guard let places, places.school(on: date) == school else { return nil }
            return places.place(on: date).classID
        }
        let note: AbsenceNote? = corrected?.schoolID == school ? corrected : nil
        let own: UUID? = finishing?.classID ?? home(on: day)
        let next: UUID = own ?? note?.classID ?? schoolClass
        var move: DayPlaces?
        if let eve = home(on: day - 1), eve != next { move = try Directory.move(of: child.id, on: day, in: tx) }
        let left: UUID? = move?.classChange?.former.classID
        // A note that already begins on the day of a move keeps its class.
        let kept: UUID? = note?.term.from == day && note?.namesOtherClass == false ? note?.numberedIn : nil
        var both: [LessonPick.Side: UUID] = [:]
        if let former = left { both = [.former: former, .new: next] }
        self.day = day
        self.snapshot = snapshot
        self.finishing = finishing
        classes = both
        usualClass = kept ?? next
        if let corrected, corrected.term.from == day, corrected.namesOtherClass {
            let timed: AbsenceNote = corrected.timed(by: snapshot.timetable())
            if timed.hoursOfMove != nil { unlisted = timed }
        }
        let timetable: SchoolTimetable = snapshot.timetable(only: next)
        let planned: [Int] = Set(timetable.slots(of: next, on: day).map(\.number)).sorted()
        let numbers: [Int] = planned.isEmpty ? timetable.numbers.filter { timetable.bell($0, of: next, on: day) != nil } : planned
        guard let move, let former = left else {
            picks = numbers.map { LessonPick(number: $0, side: nil) }
            return
        }
        let timetables: [UUID: SchoolTimetable] = [former: snapshot.timetable(only: former), next: timetable]
        let written: [UUID: [UUID: WrittenLesson]] = try WrittenLesson.of(timetables, from: day, to: day, in: tx)
        let finished: FinishedClass? = try FinishedClass.all(
            [move], on: day, [next: timetable], written: written, formerWritten: written, isForGates: false, in: tx)[child.id]
        var listed: [LessonPick] = (finished?.slots ?? []).map { LessonPick(number: $0.number, side: .former) }
        if finished?.isInBoth != false { listed += (finished == nil ? numbers : planned).map { LessonPick(number: $0, side: .new) } }
        // What the note names stays on offer, even if that class's lessons no longer count.
        if kept != nil, let term = note?.term {
            for number in [term.firstLesson, term.lastLesson] {
                if let number { listed.append(usualPick(number)) }
            }
        }
        var offered: [LessonPick] = []
        for pick in listed where LessonPick.numbers.contains(pick.number) && !offered.contains(pick) { offered.append(pick) }
        let ordered: [LessonPick] = offered.sorted { precedes($0, $1) }
        picks = ordered
        for record in try Directory.classes([former, next], in: tx) { names[record.id] = record.name.description }
    }

    /// Returns the class of another school in which a pupil began the day of his transfer; nil if the note goes by the new school.
    private static func begunPlace(
        of child: UUID, on day: Day, before school: UUID, corrected: AbsenceNote?, _ places: PupilPlaces?, in tx: borrowing Transaction
    ) throws -> PupilPlaces.Place? {
        // A note that either school already has for a part of that day stays there.
        if let corrected, corrected.term.from == day {
            if corrected.schoolID == school, !corrected.term.isWholeDays { return nil }
            if corrected.schoolID != school, let left = try corrected.begunClass(in: tx) {
                return PupilPlaces.Place(schoolID: corrected.schoolID, classID: left)
            }
        }
        guard let former = places?.school(on: day - 1), former != school, let move = try Directory.move(of: child, on: day, in: tx),
            !move.opensSchoolYear, let left = move.finishing(at: former)?.place.classID
        else { return nil }
        let timetable: SchoolTimetable = try SchoolTimetable.of(school: former, only: left, in: tx)
        if timetable.hasLessons(left), timetable.slots(of: left, on: day).isEmpty { return nil }
        return PupilPlaces.Place(schoolID: former, classID: left)
    }

    /// Returns what the form preselects for a note. For ``unlisted`` these are the listed lessons that give exactly its hours,
    /// or else its own lessons, so that the defaults never change the hours.
    func preselected(for note: AbsenceNote?) -> (first: LessonPick?, last: LessonPick?) {
        guard let term = note?.term else { return (nil, nil) }
        guard let hours = unlisted?.hoursOfMove else {
            return (term.firstLesson.map { usualPick($0) }, term.lastLesson.map { usualPick($0) })
        }
        let covered: [LessonPick] = picks.filter { (pick: LessonPick) -> Bool in
            guard let rings = bell(of: pick) else { return false }
            return hours.overlap(starts: rings.starts, ends: rings.ends)
        }
        let first: LessonPick? = term.firstLesson == nil ? nil : covered.first
        let last: LessonPick? = term.lastLesson == nil ? nil : covered.last
        // A note cannot begin in one class and end in the other.
        let isMixed: Bool = first != nil && last != nil && first?.side != last?.side
        let starts: TimeOfDay? = first.flatMap { bell(of: $0) }?.starts
        let ends: TimeOfDay? = last.flatMap { bell(of: $0) }?.ends
        if !isMixed, starts == hours.from, ends == hours.until { return (first, last) }
        return (term.firstLesson.map { LessonPick(number: $0, side: .kept) }, term.lastLesson.map { LessonPick(number: $0, side: .kept) })
    }

    /// Returns the form's value for a bare number.
    func usualPick(_ number: Int) -> LessonPick { LessonPick(number: number, side: classes.first { $0.value == usualClass }?.key) }

    func schoolClass(of pick: LessonPick) -> UUID { pick.side.flatMap { classes[$0] } ?? usualClass }

    /// Returns «3-й урок, 10:30», followed by the class on the day of a move.
    func title(of pick: LessonPick, _ time: (SchoolTimetable.Bell) -> TimeOfDay, _ visit: Visit) -> String {
        let rings: String = bell(of: pick).map { ", \(time($0).text)" } ?? ""
        let name: String = names[schoolClass(of: pick)].map { " · \($0)" } ?? ""
        return visit.tr("Lesson %@", pick.number) + rings + name
    }

    /// Returns «3-й урок, 10:30; 4-й урок, 11:25».
    func titles(of picks: [LessonPick], _ visit: Visit) -> String {
        picks.map { title(of: $0, \.starts, visit) }.joined(separator: "; ")
    }

    /// Returns whether a lesson would be stored with the hours that the form showed. On the day of a move, a bare number from a form
    /// is refused: it was chosen from another day's list, which has only one class.
    ///
    /// - Parameter sent: the form's ``shown``; nil from a program.
    func isAsShown(_ pick: LessonPick, in sent: String?) -> Bool {
        if pick.side == .kept { return unlisted?.term.firstLesson == pick.number || unlisted?.term.lastLesson == pick.number }
        guard let sent else { return pick.side == nil || isDayOfMove }
        let entries: [String] = sent.split(separator: " ").map { String($0) }
        return entries.contains(entry(pick)) && (!isDayOfMove || pick.side != nil)
    }

    /// Returns whether a note covers one of the former class's listed lessons.
    func coversFormerLesson(_ term: AbsenceTerm, numberedIn home: UUID) -> Bool {
        if let left = finishing?.classID, term.isWholeDays || home == left {
            let timetable: SchoolTimetable = snapshot.timetable(only: left)
            return !timetable.hasLessons(left) || !term.missed(timetable, left, on: day).isEmpty
        }
        let hours: MissedHours? = term.hours(in: home, snapshot.timetable(only: home))
        return picks.contains { $0.side == .former && term.takesIn($0.number, on: day, at: bell(of: $0), during: hours) }
    }

    private func bell(of pick: LessonPick) -> SchoolTimetable.Bell? {
        let home: UUID = schoolClass(of: pick)
        return snapshot.timetable(only: home).bell(pick.number, of: home, on: day)
    }

    private func entry(_ pick: LessonPick) -> String { pick.text + (bell(of: pick).map { "/\($0.starts.text)/\($0.ends.text)" } ?? "") }

    private func precedes(_ one: LessonPick, _ other: LessonPick) -> Bool {
        let first: TimeOfDay = bell(of: one)?.starts ?? TimeOfDay.midnight
        let second: TimeOfDay = bell(of: other)?.starts ?? TimeOfDay.midnight
        return first == second ? one.number < other.number : first < second
    }
}
