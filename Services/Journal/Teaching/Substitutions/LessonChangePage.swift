import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page that changes one lesson on one day: its teacher, subject, room or hour, or cancels it.
struct LessonChangePage: Page {
    static let template = "substitutions/lesson"
    let title: String
    let section = "substitutions"
    /// The lesson's day and number: `Понедельник, 21 декабря, 3-й урок`.
    let when: String
    /// The lesson's subject, teachers and rooms by the timetable; nil unless it has been changed.
    let usual: String?
    let note: ChangeNote?
    let address: String
    let back: String
    /// Whether the user came from the whole school's grid, to which the page and its forms then lead back.
    let isFromGrid: Bool
    let fields: [Field]
    let subjects: [String]
    /// Other hours of the day that are free for it.
    let free: LinkRow?
    /// Lessons of the day with which it could change places.
    let swaps: LinkRow?
    /// The error that no field shows, usually a clash; `mayPass` says whether the user may save despite it.
    let clash: String?
    let mayPass: Bool
    let maySwap: Bool
    let isSwap: Bool
    /// What a cancellation would move, or for a cancelled lesson its return.
    let displaced: DisplacementView?
    /// The sentence that says what the lesson's marks forbid.
    let marked: String?
    /// The sentence that says how many absences a move would clear.
    let absences: String?
    let cancelling: Confirmation?
    let restoring: Confirmation?
}

extension LessonChangePage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school = try visit.uuid("school")
        let lesson = try visit.uuid("lesson")
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        let form = try await FormRenderer(for: visit, errors: errors)
        let (planner, present, cells, displaced) = try await database.read { tx in
            let planner = try Planner.namingPupils(school, in: tx)
            let present: SchoolDay = try planner.day(day, in: tx)
            guard let meeting = present.meeting(lesson) else { throw Problem.notFound }
            let cells: EnteredCells = try EnteredCells(of: meeting, on: present, in: tx)
            let displaced: DisplacementView? =
                cells.hasMarks(meeting) ? nil : try Self.displaced(by: meeting, on: day, at: school, visit, in: tx)
            return (planner, present, cells, displaced)
        }
        self.displaced = displaced
        guard let meeting = present.meeting(lesson) else { throw Problem.notFound }
        let slot = meeting.slot
        title = planner.heading(meeting)
        let hour: String = meeting.isOfClub ? planner.time(meeting.hour, on: day) : visit.tr("lesson %@", slot.number)
        when = "\(visit.format.longDate(day)), \(hour)"
        usual = slot.change?.was.map(planner.words)
        note = ChangeNote(slot, on: day, visit)
        let axis: GridAxis? = visit.query(GridInputs.axis)
        isFromGrid = axis != nil
        address = Routes.address(
            "/journal/schools/{school}/substitutions/{day}/{lesson}", school, day, lesson, query: ["by": axis?.rawValue])
        back =
            axis.map { TimetableOverview.address(school, by: $0, day: day, at: lesson) }
            ?? Routes.address("/journal/schools/{school}/substitutions", school, query: ["day": day])
        fields = LessonFieldsOfDay(planner, present, meeting, form).all
        subjects = planner.subjects(inYearWith: day)
        let isCancelled = slot.change?.isCancelled ?? false
        let hasMarks: Bool = cells.hasMarks(meeting)
        var hours = isCancelled || hasMarks || meeting.isOfClub ? (free: [], swaps: []) : present.otherHours(for: meeting)
        hours.swaps.removeAll { $0.1.contains(where: cells.hasMarks) }
        func link(_ number: Int, _ title: String, swap: String? = nil) -> LinkRow.Link {
            let address = Routes.address(
                "/journal/schools/{school}/substitutions/{day}/{lesson}", school, day, lesson,
                query: ["number": number, "swap": swap, "by": axis?.rawValue], fragment: "lesson")
            return .init(title, address)
        }
        free = hours.free.isEmpty ? nil : LinkRow(visit.tr("Free hours of the day"), hours.free.map { link($0, visit.tr("lesson %@", $0)) })
        swaps =
            hours.swaps.isEmpty
            ? nil
            : LinkRow(
                visit.tr("Swap with"),
                hours.swaps.map { number, others in
                    link(number, "\(number). \(Set(others.map(\.slot.subject)).sorted().joined(separator: ", "))", swap: "yes")
                })
        // Whatever there are marks in stays where it is.
        clash = form.notice(besides: fields)
        let inputs = SubstitutionForms.changed
        let isClash = form.errors["clash"] != nil
        let isAsked = (form.reader ?? visit.queryReader).has(inputs.swap)
        let isElsewhere = form.reader.map { $0[inputs.edit.day] != day || $0[inputs.edit.number] != slot.number } ?? false
        (mayPass, isSwap) = (isClash, isAsked)
        maySwap = !meeting.isOfClub && !hasMarks && (isAsked || isClash && isElsewhere)
        marked = hasMarks ? visit.tr("This lesson has marks, so it cannot be cancelled, moved, swapped or given another subject.") : nil
        absences =
            hasMarks || cells.absences == 0
            ? nil : visit.tr("Moving the lesson or changing its subject clears its absences and late arrivals (%@).", cells.absences)
        let target: Target = Target(title: title, school: school, day: day, lesson: lesson, axis: axis)
        cancelling = isCancelled || hasMarks ? nil : Self.cancelling(target, cells, visit)
        restoring = slot.change.flatMap { Self.restoring($0, target, cells, hasMarks: hasMarks, visit) }
    }

    /// The lesson that a confirmation is about.
    private struct Target {
        let title: String
        let school: UUID
        let day: Day
        let lesson: UUID
        let axis: GridAxis?
    }

    /// Returns the sentences that name what a change clears.
    private static func cleared(_ cells: EnteredCells, isCancelled: Bool, _ visit: Visit) -> [String] {
        var sentences: [String] = []
        if cells.absences > 0 { sentences.append(visit.tr("Its absences and late arrivals (%@) are cleared.", cells.absences)) }
        if isCancelled, cells.owedMarks > 0 { sentences.append(visit.tr("The marks that pupils owe (%@) are cleared.", cells.owedMarks)) }
        return sentences
    }

    private static func cancelling(_ target: Target, _ cells: EnteredCells, _ visit: Visit) -> Confirmation {
        var sentences: [String] = cleared(cells, isCancelled: true, visit)
        if !sentences.isEmpty { sentences.append(visit.tr("They return if the lesson returns to this hour.")) }
        let keepsMarks: Bool = visit.schools.first { $0.id == target.school }?.keepsMarks ?? true
        let effect: String = visit.tr("It is not held. Homework that was due in it is due in the next one.")
        sentences.insert(keepsMarks ? effect : visit.tr("It is not held."), at: 0)
        return Confirmation(
            id: "cancel", button: visit.tr("Cancel the lesson"), heading: target.title, sentence: sentences.joined(separator: " "),
            action: Routes.address(
                "/journal/schools/{school}/substitutions/{day}/{lesson}/cancellation", target.school, target.day, target.lesson,
                query: ["by": target.axis?.rawValue]),
            decision: visit.tr("Cancel the lesson"))
    }

    /// Returns nil if the withdrawal would take a lesson with marks from its hour.
    private static func restoring(
        _ change: LessonChange, _ target: Target, _ cells: EnteredCells, hasMarks: Bool, _ visit: Visit
    ) -> Confirmation? {
        let isAdded: Bool = change.home == nil
        let isLeaving: Bool = change.held != change.home || change.heldID != change.lesson
        guard !(isLeaving && hasMarks) else { return nil }
        let first: String =
            isAdded ? visit.tr("The additional lesson is taken away.") : visit.tr("Everything that was changed about it is taken back.")
        var sentences: [String] = [first] + (isLeaving ? cleared(cells, isCancelled: isAdded, visit) : [])
        if cells.clearedAbsences > 0 {
            sentences.append(visit.tr("The cleared absences and late arrivals (%@) return.", cells.clearedAbsences))
        }
        if !isAdded, cells.clearedOwedMarks > 0 {
            sentences.append(visit.tr("The cleared marks that pupils owe (%@) return.", cells.clearedOwedMarks))
        }
        return Confirmation(
            id: "restore", button: visit.tr("As in the timetable"), heading: target.title, sentence: sentences.joined(separator: " "),
            action: Routes.address(
                "/journal/schools/{school}/substitutions/{day}/{lesson}/return", target.school, target.day, target.lesson,
                query: ["by": target.axis?.rawValue]),
            decision: visit.tr("Take the change back"))
    }

    private static func displaced(
        by meeting: SchoolTimetable.Meeting, on day: Day, at school: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> DisplacementView? {
        guard !meeting.isOfClub else { return nil }
        let isCancelled: Bool = meeting.slot.change?.isCancelled == true
        let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: school, in: tx)
        let before: SchoolTimetable = snapshot.timetable()
        let made: [LessonChange] = meeting.changes(on: day) { if isCancelled { $0.restore() } else { $0.cancel() } }
        let others: [LessonChange] = before.recentChanges(on: visit.today).filter { other in !made.contains { $0.lesson == other.lesson } }
        return try DisplacementView.of(
            isCancelled ? visit.tr("What moves if the lesson returns") : visit.tr("What moves if the lesson is cancelled"), from: before,
            to: before.with(lines: snapshot.lines, changes: others + made.filter { !$0.isNothing }),
            classes: before.journals(of: made.map(\.group)), visit, in: tx)
    }
}

/// The fields of a lesson of one day, with who and what is free then.
struct LessonFieldsOfDay {
    let all: [Field]

    /// - Parameter meeting: nil for a lesson that is to be added.
    init(_ planner: Planner, _ day: SchoolDay, _ meeting: SchoolTimetable.Meeting?, _ form: FormRenderer) {
        let inputs = LessonEdit.inputs
        let visit = form.visit
        let slot = meeting?.slot
        // The form's own hour, or the one by whose link one came.
        let asked = meeting?.isOfClub == true ? nil : form.sentOrLinked(inputs.number)
        let number = asked ?? slot?.number ?? planner.timetable.numbers.filter { $0 > 0 }.min() ?? 1
        let learners =
            meeting != nil ? nil : form.reader?[SubstitutionForms.added.group] ?? visit.query(SubstitutionsPage.query.schoolClass)
        let hour = SchoolDay.Hour(number: number, classes: meeting?.classes ?? learners.map(planner.timetable.classes) ?? [])
        let own = Set((meeting?.lessons ?? []).map(\.key.lessonID))
        let teachers = slot?.teachers ?? []
        // Who is busy is known where the hour is.
        let there = meeting == nil && asked == nil ? [] : day.held(at: hour, except: own)
        let others = planner.staff.filter { [$0.id] != teachers }.map { person in
            let busy = there.first { $0.slot.teachers.contains(person.id) }
            let note = day.absent.contains(person.id) ? visit.tr("absent that day") : busy.map(planner.heading)
            return (id: person.id, title: person.listedName + (note.map { " (\($0))" } ?? ""), isFree: note == nil)
        }
        let present = teachers.isEmpty ? [] : [(teachers, teachers.map(planner.name).joined(separator: ", "))]
        let ofClubs: [String] = planner.timetable.clubs.groups.filter { !$0.isClosed && $0.purpose != .individual }
            .compactMap { planner.timetable.clubs.hours[$0.id]?.last?.room }
        let known = Set(planner.timetable.lines(inYearWith: day.day).flatMap(\.rooms) + ofClubs).sorted()
        let taken = Set(there.flatMap(\.slot.rooms))
        let room = slot?.rooms.joined(separator: ", ") ?? ""
        let rooms = known.filter { $0 != room }.map { ($0, taken.contains($0) ? visit.tr("%@ (taken)", $0) : $0) }
        let twins = meeting.map(day.twins) ?? []
        let together = twins.map { twin -> (UUID?, String) in (twin.lessons[0].key.lessonID, planner.words(group: twin)) }
        let joining = form.field(
            SubstitutionForms.changed.together, slot?.change?.joined, among: together, blank: visit.tr("no, by itself"))
        let nobody: [([UUID], String)] = [([], visit.tr("nobody"))]
        let staff = (others.filter(\.isFree) + others.filter { !$0.isFree }).map { ([$0.id], $0.title) }
        let roomChoices: [(String, String)] = (room.isEmpty ? [] : [(room, room)]) + [("", visit.tr("none"))] + rooms
        let teaching: Field = form.field(inputs.teachers, teachers, among: present + nobody + staff)
        let place: Field = form.field(inputs.rooms, room, among: roomChoices)
        let remark: Field = form.field(inputs.remark, slot?.change?.remark)
        guard meeting?.isOfClub != true else {
            all = [teaching, place, remark]
            return
        }
        let numbers = Set(planner.timetable.numbers).union([number, slot?.number].compactMap(\.self)).sorted().map {
            ($0, "\($0). \(planner.time(.init(number: $0, classes: hour.classes), on: day.day))")
        }
        let usual = [
            teaching, form.field(inputs.subject, slot?.subject).askingAboutSpelling, place, form.field(inputs.day, day.day),
            form.field(inputs.number, number, among: numbers), remark,
        ]
        all = (twins.isEmpty ? [] : [joining]) + usual
    }
}
