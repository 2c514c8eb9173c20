import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the deputy head's forms that add, change and end weekly lessons. Every form is idempotent.
struct LineForms {
    static let added = AddedLessonInputs()
    static let last = Input.nearDay("last", .tr("Last day"), hint: .tr("After it the hour is free."))

    let database: Database
    let outbox: Outbox

    /// Runs a change of the school's timetable under its lock, and publishes the groups and days that it affects.
    ///
    /// - Parameters:
    ///   - teacher: the teacher who is being given hours, and stays chosen afterwards.
    ///   - body: makes the change, and returns the group whose lesson it is, the class to show afterwards, and the address of the
    ///     whole school's grid if that is to be shown instead.
    private func save(
        _ reader: FormReader, offering teacher: UUID? = nil,
        _ body: @escaping @Sendable (Planner, borrowing Transaction) throws -> (group: UUID, shown: UUID?, grid: String?)
    ) async throws -> Answer {
        let visit: Visit = reader.visit
        let school = try visit.uuid("school")
        let (shown, grid) = try await database.transaction { [outbox] tx -> (UUID?, String?) in
            let following: FollowLessons = try FollowLessons(school: school, in: tx)
            try TimetableLine.lock(school: school, in: tx)
            let planner: Planner = try Planner(school, in: tx)
            let (group, shown, grid) = try body(planner, tx)
            try OutdatedChanges(school: school, today: visit.today, in: tx).withdraw(in: tx)
            try LinePreview.require(after: planner.timetable, for: [group], reader, in: tx)
            try FollowTimetable(school: school).run(at: visit.now, in: tx)
            try GroupStates.tell(in: tx, outbox: outbox)
            try following.run(at: visit.now, in: tx, outbox: outbox)
            try AnnounceClassDays(school: school).run(at: visit.now, in: tx, outbox: outbox)
            return (shown, grid)
        }
        if let grid { return .seeOther(grid) }
        return .seeOther(
            Routes.address("/journal/schools/{school}/timetable-lines", school, query: ["class": shown, "saved": 1, "for": teacher]))
    }

    /// Refuses a line that clashes with another, unless the deputy head has chosen to save it anyway.
    private static func check(
        _ line: TimetableLine, learning part: SchoolTimetable.Part?, insteadOf old: UUID? = nil, _ reader: FormReader,
        _ planner: Planner, in transaction: borrowing Transaction
    ) throws {
        guard !reader.has(LineEdit.inputs.anyway) else { return }
        let visit = reader.visit
        let clashes = try LineClashes(planner.timetable, from: line.from ?? visit.today, in: transaction)
            .of(line, learning: part, insteadOf: old)
        if !clashes.isEmpty { throw FieldErrors(["clash": clashes.map { planner.words($0, visit) }.joined(separator: " ")]) }
    }

    /// Refuses a later last day if the line would clash with another on the days that it gains.
    private static func check(
        extending line: TimetableLine, over days: ClosedRange<Day>, _ planner: Planner, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        var gained: TimetableLine = line
        gained.from = days.lowerBound
        gained.until = days.upperBound
        let clashes: [LineClashes.Clash] = try LineClashes(planner.timetable, from: days.lowerBound, in: tx)
            .of(gained, learning: planner.timetable.part(line.group))
        guard !clashes.isEmpty else { return }
        let advice: String = visit.tr("The lesson cannot go on until that day. Free its hour, or add it to the timetable at another.")
        throw FieldErrors(Self.last, (clashes.map { planner.words($0, visit) } + [advice]).joined(separator: " "))
    }

    func add(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        return try await save(reader, offering: visit.query(LineFields.offeredTeacher)) { planner, tx in
            let shown = visit.query(WeekLessonsPage.schoolClass)
            let edit = try LineEdit(reader, planner)
            guard let group = reader[Self.added.group], let record = try Directory.group(group, in: tx),
                planner.mayLearn(record), [.wholeClass, .subgroup, .merged].contains(record.kind)
            else { throw FieldErrors(Self.added.group, visit.tr("Choose who learns.")) }
            let part =
                record.kind == .wholeClass
                ? nil
                : SchoolTimetable.Part(id: group, title: record.title, classIDs: record.classIDs, isWhole: record.kind.takesWholeClasses)
            if let own = record.subject, own.lowercased() != edit.subject.lowercased() {
                throw FieldErrors(LineEdit.inputs.subject, visit.tr("This group learns %@.", own))
            }
            let line = edit.line(reader.form.newID("line", of: planner.school, at: visit.now), of: group, until: nil)
            try Self.check(line, learning: part, reader, planner, in: tx)
            try ReviseLine.save(line, school: planner.school, in: tx)
            try FormTokens.note(reader.form, made: line.id, as: "line", visit, in: tx)
            return (group, shown ?? record.classIDs.first, nil)
        }
    }

    func change(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("line")
        let reader = try await visit.formReader()
        return try await save(reader) { planner, tx in
            let day = reader[LineEdit.inputs.from]
            guard let line = try ReviseLine.named(id, from: day, school: planner.school, in: tx) else { throw Problem.notFound }
            let edit = try LineEdit(reader, planner, keeping: line.teachers)
            let revised: TimetableLine
            do throws(ReviseLine.Refused) { revised = try ReviseLine.revised(edit, for: line) } catch {
                switch error {
                case .ended(let last):
                    throw FieldErrors(LineEdit.inputs.from, visit.tr("This lesson is held until %@ only.", visit.format.date(last)))
                }
            }
            try Self.check(revised, learning: planner.timetable.part(line.group), insteadOf: line.id, reader, planner, in: tx)
            try ReviseLine.change(line, to: revised, school: planner.school, in: tx)
            let grid: String? = visit.query(GridInputs.axis).map {
                TimetableOverview.address(
                    planner.school, by: $0, asOf: edit.from, at: revised.says(line) ? line.id : revised.id, isSaved: true)
            }
            return (line.group, planner.timetable.classes(of: line.group).first, grid)
        }
    }

    func end(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("line")
        let reader: FormReader = try await visit.formReader()
        let last = try reader.read(Self.last)
        return try await save(reader) { planner, tx in
            guard let line = try TimetableLine.find(id, school: planner.school, in: tx) else { throw Problem.notFound }
            if let until = line.until, until < last {
                try Self.check(extending: line, over: (until + 1)...last, planner, visit, in: tx)
                try ReviseLine.extend(line, to: last, in: tx)
            } else {
                try ReviseLine.end(line, after: last, in: tx)
            }
            return (line.group, planner.timetable.classes(of: line.group).first, nil)
        }
    }
}
