import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The pupils whose lessons a gradebook page records: a class, a subgroup, several classes together, a club or a course.
package struct Learners: Sendable {
    let school: UUID
    /// The group's ID; for a whole class, the class's ID.
    let id: UUID
    /// The class whose periods and closings hold; nil for a club or course that is no pupil's own subject.
    let home: ClassRecord?
    /// The class, club or course in whose journal the lessons stand.
    package let classID: UUID
    /// Nil for a class and its parts.
    private(set) var journal: GroupJournal?
    /// Their timetable, as far back as the reader may look.
    package private(set) var timetable: SchoolTimetable
    let subjects: SubjectSettings
    /// The ID of the subgroup or merged group; nil for a whole class, a club or a course.
    package let part: UUID?
    /// The display name: `7 «Б»`; `7 «Б», 1 группа`; `10А + 10Б`.
    let title: String
    /// Who ever learned there, and when.
    let roll: Roll
    /// Whom the page lists, by surname: today's pupils, unless ``listing(_:in:)`` has named others.
    private(set) var pupils: [ChildRecord]
    /// The substitution or `FormerLesson`, when the user may write only that one lesson; nil for a regular teacher.
    let only: LessonChange?
    /// Who will have come by a future lesson. Until then nothing is written about them here, and only their names are shown.
    private(set) var awaited: [ChildRecord] = []
    /// The user's rights to them, to their classes, and to the groups in which the timetable gives him lessons.
    let may: MayWrite
    /// The timetable of their whole school.
    let snapshot: TimetableSnapshot
    let groupSnapshot: GroupSnapshot
    private let group: GroupRecord
    private let today: Day

    var rules: AssessmentRules { groupSnapshot.rules }
    package var grade: Int? { home?.name.grade }
    package var purpose: GroupPurpose? { journal?.group.purpose }
    var isOfOneClass: Bool { journal == nil && group.classIDs.count <= 1 }
    /// The group that the addresses of their pages name; nil for a whole class.
    package var addressedGroup: UUID? { journal == nil ? part : id }
    /// Whether the user writes to the families: a substitute does not, nor does anybody about another school's children.
    var hasRemarks: Bool { only == nil && (group.kind != .supplementary || pupils.allSatisfy { $0.schoolID == school }) }

    /// Reads the class or group that the path names by `{class}` or `{group}`, or by a substitute's `{lesson}`.
    init(_ visit: Visit, in transaction: borrowing Transaction) throws {
        let only: LessonChange? = try (try? visit.uuid("lesson")).flatMap { try Self.single($0, visit, in: transaction) }
        let id = try only?.group ?? (try? visit.uuid("class")) ?? visit.uuid("group")
        let day: Day = only?.held.day ?? (try? visit.parameter("day")).flatMap { Day($0) } ?? visit.today
        try self.init(of: id, on: day, only: only, visit, in: transaction)
        if only == nil, let named = try? place(visit) { open(named.number, on: named.day) }
    }

    /// Reads a class or group that the caller has checked the user's rights to.
    ///
    /// - Parameter day: the day by which a course finds its ``home``.
    package init(of id: UUID, on day: Day, only: LessonChange? = nil, _ visit: Visit, in transaction: borrowing Transaction) throws {
        self.only = only
        let known: GroupSnapshot = try GroupSnapshot.of(id, today: visit.today, in: transaction)
        let group: GroupRecord = known.group
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: group.schoolID, in: transaction)
        let asked: [UUID] = (snapshot.groupsByTeacher[visit.viewer.personID] ?? []).union([id] + group.classIDs).sorted()
        let may: MayWrite = MayWrite(try Directory.groupPowers(of: visit.viewer, about: asked, on: visit.today, in: transaction), id)
        groupSnapshot = known
        self.id = id
        self.group = group
        self.may = may
        self.snapshot = snapshot
        today = visit.today
        school = group.schoolID
        subjects = snapshot.subjects
        if let club = snapshot.clubs.group(id) {
            let own: GroupJournal = try GroupJournal(club, snapshot.timetable(only: id), in: transaction)
            home = try own.homeClass(on: day).flatMap { try Directory.schoolClass($0, in: transaction) }
            classID = id
            part = nil
            title = group.title
            journal = own
            timetable = snapshot.timetable(only: id).adding(meetings: own.meetings, of: id)
        } else {
            guard let home = known.home else { throw Problem.notFound }
            self.home = home
            classID = home.id
            part = group.kind == .wholeClass ? nil : id
            title = Self.title(group.kind == .merged ? nil : home.name, part: group.kind == .wholeClass ? nil : group.title)
            timetable = snapshot.timetable(only: home.id).ofGradebooks.seen { may.isHead }
        }
        roll = known.roll
        pupils = known.pupils
    }

    /// Lets a club or course meet outside its hours. It changes nothing for a class.
    mutating func open(_ number: Int, on day: Day) {
        guard var opened = journal else { return }
        opened.open(number, on: day, timetable, today: today)
        journal = opened
        timetable = timetable.adding(meetings: opened.meetings.suffix(1), of: id)
    }

    /// Returns the class in whose journal the lessons stand, for the pages that a club or course does not have.
    func schoolClass() throws -> ClassRecord {
        guard journal == nil, let home else { throw Problem.notFound }
        return home
    }

    /// Whether the marks given here count as a pupil's subject on any of some days. In a course they do only by his own curriculum.
    func counts(for pupil: UUID, from first: Day, to last: Day) -> Bool {
        journal?.ownSubjects.contains { $0.first <= last && first <= $0.last && $0.pupilIDs.contains(pupil) } ?? true
    }

    /// Returns the listed pupils for whom it is a subject. Only their other marks, results and releases are shown here.
    func counted(from first: Day, to last: Day) -> [UUID] { pupils.map(\.id).filter { counts(for: $0, from: first, to: last) } }

    /// Whether a pupil's own curriculum takes him out of his class's lessons of a subject.
    func isExempt(_ pupil: UUID, from subject: String, on day: Day) -> Bool {
        journal == nil && timetable.curricula.exempts(pupil, from: subject, in: part, on: day)
    }

    /// Returns a pupil's cells without an absence that his curriculum, entered later, has made void. His marks stay.
    func counting(_ cells: LessonCells?, of pupil: UUID, in subject: String, on day: Day) -> LessonCells? {
        guard var kept = cells, kept.attendance != nil, isExempt(pupil, from: subject, on: day) else { return cells }
        kept.attendance = nil
        return kept
    }

    /// Returns the address of a listed pupil's page, without a statement: whoever writes remarks about him may open it.
    func profile(of pupil: ChildRecord, _ visit: Visit) -> String? {
        guard hasRemarks, !pupil.hasLeft, pupil.schoolID == school, roll.departure(of: pupil, visit) == nil else { return nil }
        return Routes.address("/identity/people/{person}", pupil.id)
    }

    /// The address of their class's page; nil for a club, a course or several classes, and where the reader may not open it.
    var classPage: String? {
        guard isOfOneClass, let home, !home.hasEnded, may.about(home.id).seesClassPage else { return nil }
        return Routes.address("/journal/classes/{class}/today", home.id)
    }

    /// Returns the heading of their gradebook: `7 «Б» Биология`, `Шахматы`.
    func heading(_ subject: String) -> String { journal?.heading ?? "\(title) \(subject)" }

    static let ofEarlierYear = Problem(.notFound, "The class had other pupils then: the deputy head opens the journals of past years")

    /// The same class or group with other pupils listed.
    package func listing(_ people: Set<UUID>, in transaction: borrowing Transaction) throws -> Learners {
        guard people != Set(pupils.map(\.id)) else { return self }
        var other = self
        let listed: [ChildRecord] = pupils.filter { people.contains($0.id) }
        other.pupils = listed.count == people.count ? listed.labelled() : try groupSnapshot.children(people, in: transaction)
        return other
    }

    /// Returns a copy that lists one lesson's pupils: the members on its day, those who finish that day here, and anybody with an entry.
    /// A pupil who left that afternoon has such an entry. Whoever takes the subject elsewhere is left out (HM-8).
    ///
    /// - Parameter cells: the lesson's cells by pupil, if they have been read already.
    func at(
        _ lesson: LessonKey, subject: String, cells: [UUID: LessonCells]? = nil, in transaction: borrowing Transaction
    ) throws -> Learners {
        let written = try (cells ?? LessonCells.of(lesson.lessonID, in: transaction)).keys
        guard journal == nil else {
            return try listing(Set(Directory.members(of: id, on: lesson.day, in: transaction).map(\.id)).union(written), in: transaction)
        }
        func taking(_ roll: Roll) -> Set<UUID> {
            roll.pupils(from: lesson.day, to: lesson.day).filter { !isExempt($0, from: subject, on: lesson.day) }
        }
        let members: Set<UUID> = try withoutClassesAtHome(taking(roll), from: lesson, in: transaction)
        guard lesson.day > today else {
            return try listing(members.union(written).union(finishing(lesson, subject: subject)), in: transaction)
        }
        let ahead: Roll = try groupSnapshot.comingRoll(in: transaction)
        let expected: Set<UUID> = try withoutClassesAtHome(taking(ahead), from: lesson, in: transaction)
        var then: Learners = try listing(members.intersection(expected).union(written), in: transaction)
        then.awaited = try groupSnapshot.children(expected.subtracting(members).subtracting(written), in: transaction)
        return then
    }

    /// Returns the pupils who have a lesson here because they began its day in this class, before a move within the school.
    package func finishing(_ lesson: LessonKey, subject: String) -> [UUID] {
        guard let moved = groupSnapshot.moveDays[lesson.day] else { return [] }
        let closedDays: ClosedDays = timetable.closedDays
        return moved.compactMap { move -> UUID? in
            let isHeld: Bool = closedDays.closure(of: move.value, on: lesson.day) == nil || closedDays.wasHeld(lesson.lessonID)
            return isHeld && !isExempt(move.key, from: subject, on: lesson.day) ? move.key : nil
        }
    }

    /// Whether a pupil had left before a day's lessons. He finishes the day of a move within the school here.
    func hasGone(_ pupil: UUID, beforeLessonsOf day: Day) -> Bool {
        roll.hasGone(pupil, by: day) && groupSnapshot.moveDays[day]?[pupil] == nil
    }

    /// Returns the pupils who began a day in a class or a part of it, before a move within the school.
    package static func movedAway(from group: UUID, on day: Day, today: Day, in tx: borrowing Transaction) throws -> [UUID] {
        guard try Directory.group(group, in: tx) != nil else { return [] }
        let moved: [UUID: UUID] = try GroupSnapshot.of(group, today: today, in: tx).moveDays[day] ?? [:]
        return moved.keys.sorted()
    }

    /// Leaves out the pupils whose class is on holidays or suspended while a joint lesson goes on for the others.
    private func withoutClassesAtHome(_ pupils: Set<UUID>, from lesson: LessonKey, in tx: borrowing Transaction) throws -> Set<UUID> {
        guard group.classIDs.count > 1 else { return pupils }
        let closedDays: ClosedDays = timetable.closedDays
        let away: [UUID] = group.classIDs.filter { closedDays.closure(of: $0, on: lesson.day) != nil }
        guard !away.isEmpty, away.count < group.classIDs.count, !closedDays.wasHeld(lesson.lessonID) else { return pupils }
        return pupils.subtracting(try Directory.pupils(ofClasses: away, on: lesson.day, in: tx).values.joined().map(\.id))
    }

    /// Whether a pupil counts at another school on a lesson's day, as after a leaving that was dated back.
    /// A new entry here would count in that school's results.
    ///
    /// - Parameter stored: what his cell holds. He finishes the day of a transfer here, so that day's entries can be corrected.
    func learnsElsewhere(_ pupil: UUID, on day: Day, replacing stored: CellEntry, in transaction: borrowing Transaction) throws -> Bool {
        guard group.kind != .supplementary, roll.hasGone(pupil, by: stored == .empty ? day : day - 1) else { return false }
        return try Directory.stays(ofPupils: [pupil], in: transaction).contains {
            $0.schoolID != school && $0.includes(day)
        }
    }

    static func onlyErased(_ visit: Visit) -> String {
        visit.tr("On this day the pupil was at another school already. What stands here can only be erased.")
    }

    package static func title(_ name: ClassName?, part: String?) -> String {
        [name?.text, part].compactMap(\.self).joined(separator: ", ")
    }

    /// Whether the lesson belongs to this class or group and the user may write in it.
    func allow(_ slot: SchoolTimetable.Slot) -> Bool {
        guard slot.part?.id == part else { return false }
        guard let only else { return allow(subject: slot.subject) }
        // A slot has no day, so the caller looks for an unchanged lesson on its day alone.
        return slot.change.map { $0.lesson == only.lesson } ?? (only.isNothing && slot.number == only.held.number)
    }

    /// Whether the user may write in their gradebook of a subject. A club has one, which is open to all its teachers.
    func allow(subject: String) -> Bool { journal.map { $0.group.subject == subject && may.allowsAny } ?? may.allows(subject: subject) }

    /// The day and number of the lesson that the request's path names.
    func place(_ visit: Visit) throws -> (day: Day, number: Int) {
        if let held = only?.held { return (held.day, held.number) }
        guard let day = Day(try visit.parameter("day")), let number = Int(count: try visit.parameter("number")) else {
            throw Problem.notFound
        }
        return (day, number)
    }

    /// The address to which the form of one of their lessons is sent.
    func address(_ day: Day, _ number: Int, isSaved: Bool = false) -> String {
        let query: TeacherAddress.Query = ["saved": isSaved ? 1 : nil]
        if let only { return Routes.address("/journal/lessons/{lesson}", only.heldID, query: query) }
        if addressedGroup == nil { return Routes.address("/journal/classes/{class}/lessons/{day}/{number}", id, day, number, query: query) }
        return Routes.address("/journal/groups/{group}/lessons/{day}/{number}", id, day, number, query: query)
    }

    /// The keypad of one of their lessons.
    func keypadAddress(_ day: Day, _ number: Int, query: TeacherAddress.Query = [:], fragment: String? = nil) -> String {
        if let only { return Routes.address("/journal/lessons/{lesson}/keypad", only.heldID, query: query, fragment: fragment) }
        return TeacherAddress.keypad(id, day, number, group: addressedGroup, query: query, fragment: fragment)
    }

    /// The page with the extra homework of one of their lessons.
    func homeworkAddress(_ day: Day, _ number: Int, isSaved: Bool = false) -> String {
        let query: TeacherAddress.Query = ["saved": isSaved ? 1 : nil]
        if let only { return Routes.address("/journal/lessons/{lesson}/homework", only.heldID, query: query) }
        if addressedGroup == nil {
            return Routes.address("/journal/classes/{class}/lessons/{day}/{number}/homework", id, day, number, query: query)
        }
        return Routes.address("/journal/groups/{group}/lessons/{day}/{number}/homework", id, day, number, query: query)
    }

    private static func single(_ lesson: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws -> LessonChange? {
        try LessonChange.find(held: lesson, in: transaction) ?? FormerLesson.find(lesson, for: visit, in: transaction)
    }

    /// Allows a route to the substitute or former teacher of the lesson that the path names, as long as he works at its school.
    package static let substitute = RouteSubject.resolved { visit, transaction in
        guard let change = try single(try visit.uuid("lesson"), visit, in: transaction), !change.isCancelled,
            change.now.teachers.contains(visit.viewer.personID), let group = try Directory.group(change.group, in: transaction)
        else { return nil }
        return try Directory.workplaces(of: visit.viewer, .enterLessons, in: transaction).contains(group.schoolID) ? .oneself : nil
    }
}
