import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Handles the deputy head's forms that change lessons of single days. Every form is idempotent.
struct SubstitutionForms {
    static let absence = AbsentTeacherInputs()
    static let decisions = DecisionInputs()
    static let changed = ChangedLessonInputs()
    static let added = AddedLessonInputs()

    let database: Database
    let outbox: Outbox

    private func change(
        _ changes: [LessonChange], _ school: UUID, _ visit: Visit, in transaction: borrowing Transaction
    ) throws {
        try ChangeLessons(school: school, changes: changes, person: visit.viewer.personID)
            .run(at: visit.now, in: transaction, outbox: outbox)
    }

    // MARK: - A teacher does not come

    func absent(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.absence
        let staff = try await database.read { try Directory.staff(ofSchool: school, roles: StudyGroups.teacherRoles, in: $0) }
        let chosen = reader[inputs.teacher]
        let errors = staff.contains { $0.id == chosen } ? FieldErrors() : FieldErrors(inputs.teacher, visit.tr("Choose the teacher."))
        let (teacher, days, reason) = try reader.read(inputs.teacher, inputs.days, inputs.reason, besides: errors)
        let id = try await database.transaction { tx in
            let id = try AbsentTeacher.note(
                teacher, from: days.lowerBound, until: days.upperBound, school: school, by: visit.viewer.personID, at: visit.now, in: tx)
            if let reason { _ = try AbsentTeacher.explain(id, school: school, by: reason, in: tx) }
            try PublishBusyTimes(school: school).run(at: visit.now, in: tx, outbox: outbox)
            return id
        }
        return .seeOther(Routes.address("/journal/schools/{school}/absent-teachers/{absence}", school, id))
    }

    /// Saves why the teacher does not come, which is often learned later.
    func explain(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("absence")
        let reason: AbsentTeacher.Reason? = try await visit.formReader().read(Self.absence.reason)
        let isFound: Bool = try await database.transaction {
            try AbsentTeacher.explain(id, school: school, by: reason, in: $0)
        }
        guard isFound else { throw Problem.notFound }
        return .seeOther(
            Routes.address("/journal/schools/{school}/absent-teachers/{absence}", school, id, query: ["saved": 1]))
    }

    /// Saves the decision about each lesson of an absent teacher.
    func decide(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("absence")
        let reader = try await visit.formReader()
        let (substitute, withdrawn) = try reader.read(Self.decisions.substitute, Self.decisions.withdrawn)
        try await database.transaction { tx in
            // Two deputies must not both find a teacher free for the same hour.
            try tx.execute("select pg_advisory_xact_lock(hashtext('substitutes'), hashtext(\(school.text)))")
            let (planner, absence, days) = try AbsentTeacherReading.read(id, school, in: tx)
            var errors = FieldErrors()
            var changes: [LessonChange] = []
            var fields: [UUID: String] = [:]
            for day in days {
                var taken: [UUID: [SchoolTimetable.Meeting]] = [:]
                for meeting in day.lessons(of: absence.person) {
                    let field = Self.decisions.decision.row(meeting.id.text)
                    // What stayed as the page showed it is not saved: somebody else may have decided meanwhile.
                    guard reader.has(field), let decision = reader.read(field, noting: &errors),
                        decision != reader[Self.decisions.was.row(meeting.id.text)]
                    else { continue }
                    if case .teacher(let teacher) = decision {
                        let own: Set<UUID> = day.lessons(heldWith: meeting)
                        let chosen: [SchoolTimetable.Meeting] = taken[teacher, default: []].filter {
                            !own.contains($0.lessons[0].key.lessonID)
                        }
                        if !planner.mayTeach(teacher) {
                            errors[field] = visit.tr("Choose a teacher of the school.")
                        } else if day.absent.contains(teacher) {
                            errors[field] = visit.tr("%@ does not come either", planner.name(teacher))
                        } else if let other = day.busy(teacher, at: meeting.hour, except: own) {
                            errors[field] = planner.words(.teacher(teacher, other), visit)
                        } else if chosen.contains(where: { day.overlap($0.hour, meeting.hour) }) {
                            errors[field] = visit.tr("%@ has been chosen for this hour already.", planner.name(teacher))
                        } else {
                            taken[teacher, default: []].append(meeting)
                        }
                    }
                    let decided = day.withJoinedGroups(Self.changes(decision, meeting, day, without: absence.person))
                    for change in decided { fields[change.lesson] = field.name }
                    changes += decided
                }
            }
            try errors.throwIfAny()
            do { try change(changes, school, visit, in: tx) } catch ChangeLessons.Refused.hasMarks(let lesson) {
                throw FieldErrors([fields[lesson] ?? "": visit.tr("There are marks in this lesson: it has been held.")])
            }
            if let withdrawn { try withdraw(withdrawn, from: id, school, visit, in: tx) }
            if let substitute { try appoint(substitute, for: id, school, visit, in: tx) }
        }
        return .seeOther(
            Routes.address(
                "/journal/schools/{school}/absent-teachers/{absence}", school, id,
                query: ["saved": 1, "substitute": substitute, "withdrawn": withdrawn]))
    }

    /// Gives one teacher the undecided lessons of an absence that she can hold. The others stay undecided.
    private func appoint(_ teacher: UUID, for id: UUID, _ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let (planner, absence, days) = try AbsentTeacherReading.read(id, school, in: tx)
        guard planner.mayTeach(teacher) else { throw FieldErrors(Self.decisions.substitute, visit.tr("Choose a teacher of the school.")) }
        let changes: [LessonChange] = SoleSubstitute(for: absence, days, today: visit.today).cover(by: teacher).taken.flatMap {
            $0.day.withJoinedGroups(Self.changes(.teacher(teacher), $0.meeting, $0.day, without: absence.person))
        }
        try keep(changes, school, visit, in: tx)
    }

    /// Takes the lessons of an absence back from a substitute. Those that she has held and recorded stay among her hours.
    private func withdraw(_ teacher: UUID, from id: UUID, _ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws {
        let (_, absence, days) = try AbsentTeacherReading.read(id, school, in: tx)
        let given: [SoleSubstitute.Lesson] = SoleSubstitute(for: absence, days, today: visit.today).given[teacher] ?? []
        let ids: [UUID] = given.flatMap(\.meeting.lessons).map(\.key.lessonID)
        let held: [UUID] = try tx.rows("select id from lesson where id = any(\(ids)) and called_at is not null", as: UUID.self)
        let changes: [LessonChange] = given.flatMap { lesson -> [LessonChange] in
            guard !lesson.meeting.lessons.contains(where: { held.contains($0.key.lessonID) }) else { return [] }
            return lesson.day.withJoinedGroups(
                lesson.meeting.changes(on: lesson.day.day) { $0.handOver(from: absence.person, to: absence.person) })
        }
        try keep(changes, school, visit, in: tx)
    }

    private static func changes(
        _ decision: Decision, _ meeting: SchoolTimetable.Meeting, _ day: SchoolDay, without teacher: UUID
    ) -> [LessonChange] {
        let isHis = meeting.isHeld(by: teacher)
        switch decision {
        case .otherwise: return []
        case .none where isHis: return []
        case .others where isHis: return meeting.changes(on: day.day) { $0.handOver(from: teacher, to: nil) }
        case .teacher(let other) where isHis: return meeting.changes(on: day.day) { $0.handOver(from: teacher, to: other) }
        case .none: return meeting.changes(on: day.day) { $0.giveBack(to: teacher) }
        case .cancelled: return meeting.changes(on: day.day) { $0.cancel() }
        case .others: return meeting.changes(on: day.day) { $0.replace(teacher, by: nil) }
        case .teacher(let other): return meeting.changes(on: day.day) { $0.replace(teacher, by: other) }
        case .together(let lesson): return joined(meeting, with: lesson, on: day)
        }
    }

    /// The changes that join a lesson to that of another group; empty if that group has no such lesson.
    private static func joined(_ meeting: SchoolTimetable.Meeting, with lesson: UUID, on day: SchoolDay) -> [LessonChange] {
        guard let twin = day.twins(of: meeting).first(where: { $0.lessons.contains { $0.key.lessonID == lesson } }) else { return [] }
        return meeting.changes(on: day.day) {
            $0.restore()
            ($0.now.teachers, $0.now.rooms, $0.joined) = (twin.slot.teachers, twin.slot.rooms, lesson)
        }
    }

    // MARK: - One lesson

    /// Returns the lesson that the path names, with the school's planner and all lessons of that day.
    private static func named(
        _ visit: Visit, in transaction: borrowing Transaction
    ) throws -> (planner: Planner, day: SchoolDay, meeting: SchoolTimetable.Meeting) {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        let planner = try Planner.namingPupils(try visit.uuid("school"), in: transaction)
        let present = try planner.day(day, in: transaction)
        guard let meeting = present.meeting(try visit.uuid("lesson")) else { throw Problem.notFound }
        return (planner, present, meeting)
    }

    func edit(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let held = try await database.transaction { tx -> Day in
            let (planner, day, meeting) = try Self.named(visit, in: tx)
            let present: [UUID] = meeting.slot.teachers + (meeting.slot.change?.was?.teachers ?? [])
            let edit = try LessonEdit(reader, planner, keeping: present, fixed: meeting.isOfClub ? meeting : nil)
            if edit.place.day != day.day { try Self.checkOpen(edit.place.day, for: meeting.classes, planner, visit) }
            let target = edit.place.day == day.day ? day : try planner.day(edit.place.day, in: tx)
            let own = Set(meeting.lessons.map(\.key.lessonID))
            let here = LessonChange.Place(day: day.day, number: meeting.slot.number)
            if let together = try Self.together(reader, meeting, day, edit, visit) {
                try keep(together, planner.school, visit, in: tx)
                return day.day
            }
            var clashes = target.clashes(of: .init(meeting, at: edit.place.number, edit.content), except: own)
            var changes = meeting.changes(on: day.day) { edit.apply(to: &$0) }
            if reader.has(Self.changed.swap), edit.place != here {
                let swap = Swap(meeting, of: day, to: edit.place.number, of: target, edit.content, own: own)
                clashes = swap.clashes
                changes += swap.others.flatMap { $0.changes(on: edit.place.day) { $0.held = here } }
            }
            if !clashes.isEmpty, !reader.has(LessonEdit.inputs.anyway) {
                throw FieldErrors(["clash": clashes.map { planner.words($0, visit) }.joined(separator: " ")])
            }
            try keep(changes, planner.school, visit, in: tx)
            return edit.place.day
        }
        return try Self.backToGrid(visit) ?? Self.back(visit, held)
    }

    /// The changes that join the lesson to another group's or separate it again; nil when that field is unchanged.
    private static func together(
        _ reader: FormReader, _ meeting: SchoolTimetable.Meeting, _ day: SchoolDay, _ edit: LessonEdit, _ visit: Visit
    ) throws -> [LessonChange]? {
        let other = try reader.read(changed.together)
        guard reader.has(changed.together), other != meeting.slot.change?.joined else { return nil }
        // Whoever is taken apart again has his own teacher and room, unless others were chosen with it.
        if other == nil, edit.content != meeting.content { return nil }
        guard edit.place == .init(day: day.day, number: meeting.slot.number) else {
            throw FieldErrors(changed.together, visit.tr("Save this first, and the hour afterwards."))
        }
        let changes = other.map { joined(meeting, with: $0, on: day) } ?? meeting.changes(on: day.day) { $0.restore() }
        return changes.map { change in
            var noted = change
            noted.remark = edit.remark
            return noted
        }
    }

    func cancel(_ visit: Visit) async throws -> Answer { try await settle(visit) { $0.cancel() } }

    func restore(_ visit: Visit) async throws -> Answer { try await settle(visit) { $0.restore() } }

    private func settle(_ visit: Visit, _ edit: @escaping @Sendable (inout LessonChange) -> Void) async throws -> Answer {
        let day = try await database.transaction { tx -> Day in
            let (planner, day, meeting) = try Self.named(visit, in: tx)
            try keep(meeting.changes(on: day.day, edit), planner.school, visit, in: tx)
            return day.day
        }
        return try Self.backToGrid(visit) ?? Self.back(visit, day)
    }

    /// Adds a one-off lesson that is not in the timetable.
    func add(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let day = try await database.transaction { tx -> Day in
            let planner = try Planner(try visit.uuid("school"), in: tx)
            let edit = try LessonEdit(reader, planner)
            guard let group = reader[Self.added.group], let record = try Directory.group(group, in: tx), planner.mayLearn(record) else {
                throw FieldErrors(Self.added.group, visit.tr("Choose who learns."))
            }
            let part =
                record.kind == .wholeClass
                ? nil
                : SchoolTimetable.Part(id: group, title: record.title, classIDs: record.classIDs, isWhole: record.kind.takesWholeClasses)
            try Self.checkOpen(edit.place.day, for: record.classIDs, planner, visit)
            let asked = SchoolDay.Proposal(classes: record.classIDs, part: part, number: edit.place.number, content: edit.content)
            // Sent again it is the same lesson; for other pupils, chosen after Back, it is another one.
            let id = reader.form.newID("lesson of \(group.text)", of: planner.school, at: visit.now)
            let clashes = try planner.day(edit.place.day, in: tx).clashes(of: asked, except: [id])
            if !clashes.isEmpty, !reader.has(LessonEdit.inputs.anyway) {
                throw FieldErrors(["clash": clashes.map { planner.words($0, visit) }.joined(separator: " ")])
            }
            let added = LessonChange(
                lesson: id, group: group, home: nil, held: edit.place, was: nil, now: edit.content, remark: edit.remark)
            try keep([added], planner.school, visit, in: tx)
            try FormTokens.note(reader.form, made: id, as: "lesson", visit, in: tx)
            return edit.place.day
        }
        return try Self.back(visit, day)
    }

    /// Refuses a day on which a period at home would take the lesson away from all its classes.
    private static func checkOpen(_ day: Day, for classes: [UUID], _ planner: Planner, _ visit: Visit) throws {
        guard planner.timetable.closedDays.closure(ofAll: classes, on: day) != nil else { return }
        throw FieldErrors(LessonEdit.inputs.day, visit.tr("On this day the class has holidays, or its lessons are suspended."))
    }

    func keep(_ changes: [LessonChange], _ school: UUID, _ visit: Visit, in transaction: borrowing Transaction) throws {
        do { try change(changes, school, visit, in: transaction) } catch ChangeLessons.Refused.hasMarks {
            throw FieldErrors(["marks": visit.tr("There are marks in this lesson: it has been held.")])
        }
    }

    /// Leads to the whole school's grid in which a lesson's change began; nil if it began elsewhere.
    private static func backToGrid(_ visit: Visit) throws -> Answer? {
        guard let axis: GridAxis = visit.query(GridInputs.axis), let day = Day(try visit.parameter("day")) else { return nil }
        return .seeOther(try TimetableOverview.address(visit.uuid("school"), by: axis, day: day, at: visit.uuid("lesson"), isSaved: true))
    }

    private static func back(_ visit: Visit, _ day: Day) throws -> Answer {
        .seeOther(Routes.address("/journal/schools/{school}/substitutions", try visit.uuid("school"), query: ["day": day, "saved": 1]))
    }
}
