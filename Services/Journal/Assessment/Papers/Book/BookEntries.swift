import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The marks and absences of some gradebooks, with the pupils, results and teachers that their printed pages need.
///
/// It puts no remark, no comment and no reason of an absence into a text (AR-4).
struct BookEntries: Sendable {
    /// Every pupil who was in the class during the period or appears in one of the gradebooks, sorted by surname.
    private(set) var pupils: [ChildRecord] = []
    /// The marks and attendance, by lesson and then by pupil.
    let cells: [UUID: [UUID: LessonCells]]
    /// The roll of the class alone, even when pupils of other classes are listed too; in a group's own journal, the group's.
    let classRoll: Roll
    private let releases: Releases
    let results: [UUID: [SubjectResult]]
    /// The pupils who have «зачтено» for the year in a group's own journal.
    let passed: Set<UUID>
    /// The further homework tasks set for all pupils, by lesson.
    let extraHomework: [UUID: [String]]
    let teachers: TeacherNames
    /// The progress of each gradebook that follows a lesson plan.
    let plans: [PlanProgress]
    private let groupRolls: [UUID: Roll]
    /// Each pupil's stays, oldest first, in this class and in the classes that share a group with it.
    private let stays: [UUID: [ClassStay]]
    /// The classes' ``Roll/moveDays(in:)``. They decide only about «осв», so they are read only if a release covers such a day.
    private let moveDays: [Day: [UUID: UUID]]
    private let onlyClass: UUID?
    private let orders: PupilOrders

    /// Reads the entries of the gradebooks `subjects`.
    ///
    /// - Parameter own: the class's pupils, for its book; nil to include all pupils of a group of several classes.
    init(_ subjects: [TaughtSubject], _ shown: any JournalPeriod, only own: Set<UUID>?, in tx: borrowing Transaction) throws {
        let schoolClass = shown.journalID
        let period = shown.period
        let withOtherClasses = own == nil
        let taught = subjects.filter { !$0.written.isEmpty }
        let groups = taught.compactMap(\.group)
        let lessons = taught.flatMap(\.written).map(\.id)
        let classes = Set(groups.flatMap(\.classIDs) + [schoolClass]).sorted()
        let all = try Directory.stays(inClasses: classes, in: tx)
        let stays = Dictionary(grouping: all, by: \.personID)
        var cells = try LessonCells.of(lessons, in: tx)
        for subject in withOtherClasses ? [] : taught {
            guard let among = subject.group?.classIDs, among.count > 1 else { continue }
            for lesson in subject.written {
                cells[lesson.id] = cells[lesson.id]?.filter { Self.home(stays[$0.key] ?? [], among: among, on: lesson.day) == schoolClass }
            }
        }
        let members = try Roll.memberships(groups.filter { !$0.isWhole }.map(\.id), today: shown.today, in: tx)
        var rolls: [UUID: Roll] = [:]
        for group in groups {
            rolls[group.id] = Roll(
                all.filter { group.classIDs.contains($0.classID) }, members: group.isWhole ? nil : members.filter { $0.groupID == group.id }
            )
        }
        let classRoll: Roll =
            shown.club == nil ? Roll(all.filter { $0.classID == schoolClass }, members: nil) : try Roll(ofClub: schoolClass, in: tx)
        let last = max(period.countingDay(today: shown.today), taught.compactMap(\.written.last?.day).max() ?? period.firstDay)
        let listing: [Roll] = [classRoll] + (withOtherClasses ? Array(rolls.values) : [])
        func enrolled(from first: Day, to end: Day) -> [UUID] {
            listing.flatMap { $0.pupils(from: first, to: end) }.filter { own?.contains($0) ?? true }
        }
        let listed: Set<UUID> = Set(enrolled(from: period.firstDay, to: last)).union(cells.values.flatMap(\.keys))
        let eve: Day = period.firstDay - 1
        let asked: Set<UUID> = listed.union(enrolled(from: eve, to: eve))
        (self.cells, self.stays, self.classRoll) = (cells, stays, classRoll)
        (groupRolls, onlyClass) = (rolls, withOtherClasses ? nil : schoolClass)
        let releases: Releases = try Releases(of: asked.sorted(), from: period.starts, to: period.ends, in: tx)
        let leavesReleased: Bool = releases.all.contains { release in
            let ends: [Day] = (stays[release.personID] ?? []).compactMap(\.until)
            return ends.contains { release.from <= $0 + 1 && $0 < release.until }
        }
        self.releases = releases
        let moveDays: [Day: [UUID: UUID]] = try shown.club == nil && leavesReleased ? Roll(all, members: nil).moveDays(in: tx) : [:]
        self.moveDays = moveDays
        let people: [UUID] = asked.filter { listed.contains($0) || moveDays[period.firstDay]?[$0] != nil }.sorted()
        let moved = people.filter { (stays[$0] ?? []).contains { $0.from != nil || $0.until != nil } }
        orders = try PupilOrders(of: moved, school: shown.timetable.school, in: tx)
        results = Dictionary(grouping: try SubjectResult.of(people, years: [period.year], in: tx), by: \.personID)
        passed =
            shown.club == nil
            ? []
            : Set(try tx.rows("select person_id from course_pass where group_id = \(schoolClass) and year = \(period.year)", as: UUID.self))
        extraHomework = try tx.rows(
            "select lesson_id, body from homework_task where lesson_id = any(\(lessons)) and is_for_all order by set_at, id", as: UUID.self,
            String.self
        ).reduce(into: [:]) { $0[$1.0, default: []].append($1.1) }
        teachers = TeacherNames(try Directory.people(taught.flatMap(\.everybodyWhoTaught), in: tx))
        let timetable = try SchoolTimetable.of(school: shown.timetable.school, in: tx)
        plans = try PlanProgress.of([schoolClass], timetable, days: period.starts...period.ends, today: shown.today, in: tx)
        var printed: Set<UUID> = listed
        for subject in taught { printed.formUnion(releasedMovers(in: subject, on: period.firstDay, shown)) }
        pupils = try Directory.childrenBySurname(printed.sorted(), in: tx)
    }

    /// Returns the rolls that a pupil must be on to be listed in a gradebook: its group's, then the class's.
    func rolls(of subject: TaughtSubject) -> [Roll] {
        guard let own = subject.group.flatMap({ groupRolls[$0.id] }) else { return [classRoll] }
        return onlyClass == nil ? [own] : [own, classRoll]
    }

    /// Returns the pupils who finish the day of their move in a gradebook, and have «осв» in its lessons of that day.
    ///
    /// On a period's first day they are not on its roll, but «осв» lists them as an entry does.
    func releasedMovers(in subject: TaughtSubject, on day: Day, _ shown: any JournalPeriod) -> [UUID] {
        guard let moves = moveDays[day], subject.written.contains(where: { $0.day == day }) else { return [] }
        let own: [Roll] = rolls(of: subject)
        let before: [Set<UUID>] = own.map { $0.pupils(from: day - 1, to: day - 1) }
        return moves.keys.filter { (pupil: UUID) -> Bool in
            before.allSatisfy { $0.contains(pupil) } && isReleased(pupil, from: subject.subject, on: day, own)
                && !shown.timetable.curricula.exempts(pupil, from: subject.subject, on: day)
        }
    }

    /// Returns whether a release covers a pupil's lessons of a day in a gradebook. He finishes the day of a move within the school there.
    ///
    /// - Parameter rolls: its ``rolls(of:)``.
    func isReleased(_ pupil: UUID, from subject: String, on day: Day, _ rolls: [Roll]) -> Bool {
        guard releases.release(of: pupil, from: subject, on: day) != nil else { return false }
        // A lesson that both of his classes share stands in the new one's book.
        let isFinishing: Bool = moveDays[day]?[pupil] != nil && rolls.allSatisfy { $0.lastDay(of: pupil) == day - 1 }
        return isFinishing || !rolls.contains { $0.hasGone(pupil, by: day) }
    }

    /// Returns whether a pupil has left the class by `day`; leaving needs an order, a change of group does not.
    func hasLeft(_ pupil: UUID, by day: Day) -> Bool {
        !(stays[pupil] ?? []).contains { $0.classID == onlyClass ?? $0.classID && day <= $0.until ?? day }
    }

    /// Returns the order behind each arrival and departure that ``Roll/words(about:from:to:_:)`` names.
    ///
    /// `paper` is nil for an order without a number.
    func orders(of pupil: UUID, from first: Day, to last: Day) -> [(isArrival: Bool, paper: SignedPaper?)] {
        var found: [(isArrival: Bool, paper: SignedPaper?)] = []
        for stay in stays[pupil] ?? [] where stay.classID == onlyClass ?? stay.classID {
            for (day, isArrival) in [(stay.from, true), (stay.until.map { $0 + 1 }, false)] {
                guard let day, isArrival ? first < day : first <= day, day <= last else { continue }
                found.append((isArrival, orders.behind(pupil, isArrival: isArrival, stay.classID, on: day)?.paper))
            }
        }
        return found
    }

    /// Returns the class whose book shows a pupil's entry in a lesson shared by several classes.
    ///
    /// That is the pupil's class on that day, or else the one that he had left, as ``AbsenceClass`` has it for counts.
    private static func home(_ stays: [ClassStay], among classes: [UUID], on day: Day) -> UUID? {
        let own = stays.filter { classes.contains($0.classID) }
        return (own.first { $0.includes(day) } ?? own.last { $0.until ?? day < day } ?? own.first)?.classID ?? classes.first
    }
}
