import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The gradebook of a class and subject: pupils down, the lessons of a term across, one lesson open for writing. Only the open one has
/// fields: the others are opened by a press on them.
package struct GradebookPage: Page {
    struct Column: Encodable, Sendable, Equatable {
        let day: String
        let month: String
        let work: String?
        /// Which work of its lesson it is for, where there are several: `К`, or its number.
        let sign: String?
        let isHeavy: Bool
        /// Whether the lesson has been and nobody has written anything about it.
        var isMissing = false
        let address: String
        var typing: TypedColumn?
        var isCancelled: Bool = false
    }

    struct Cell: Encodable, Sendable, Equatable {
        /// Without a plus or a minus after its marks.
        let text: String
        /// As the teacher typed it: `5-`.
        let shown: String
        let isBad: Bool
        let isAbsence: Bool
        let note: String?
        /// Whether the note is a comment on the mark, which has a red corner.
        var hasComment = false
        var typed: TypedColumn.Text?
    }

    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        let name: String
        /// The address of the pupil's page; nil where the reader may not open it.
        let profile: String?
        let field: String
        let cells: [Cell]
        /// Of the lessons after the open one.
        let laterCells: [Cell]
        /// What the cell said when the page was made: only what was changed since is saved.
        let was: String
        let wasField: String
        let value: String
        /// What is wrong in one of his cells.
        let error: String?
        /// Whether it is the first.
        let isWrong: Bool
        let remarks: String
        /// All that has happened to his marks in the subject (BY-14).
        var history: String?
        let average: String
        /// How it is reckoned.
        var explained: String?
        /// A mark with words behind it, which needs another type.
        let isLong: Bool
        /// Why his parents say that he is away, or until when he is at home or released.
        let away: String?
        /// What stands in the open cell while nothing is typed: «осв» or «здесь».
        let placeholder: String?
        /// The cells for the lesson's other works; nil where it has none.
        let further: OpenWorks.Cells?
        /// `выбыл 26.12`, for somebody who has left since the lesson. His own pages are no longer open to its teacher.
        var gone: String?
        /// Whether a mark of the open lesson has a comment.
        var hasComment = false
        /// The marks from other classes, groups and schools that count in his average; nil for none.
        var brought: String?
    }

    package static let template = "gradebook/show"
    package let title: String
    package let section = "gradebook"
    let heading: String
    /// The address of the class's page; nil where the reader may not open it.
    let classPage: String?
    let className: String
    let subject: String
    let openDay: String
    let openNumber: Int
    let columns: [Column]
    /// After the open lesson.
    let laterColumns: [Column]
    let rows: [Row]
    /// The title of the column of brought marks; nil if nobody has any.
    var broughtTitle: String?
    /// The names of the pupils who will have come by the open lesson; nil for none.
    var awaited: String?
    /// The names of the pupils who take the subject elsewhere or not at all on the open lesson's day; nil for none.
    var exempt: String?
    /// Topic, homework, what the marks are for and how much they weigh.
    let fields: [Field]
    /// Whether the work's title and weight are hidden, because nobody gets a mark and neither was entered.
    let hidesWork: Bool
    let works: OpenWorks
    let points: [PointsColumn]
    let sheet: LessonSheet
    /// Nil if the open lesson is closed, or no other is shown.
    let move: ColumnMove.Shown?
    /// Why a column was not moved.
    var moveRefusal: KeypadPage.Question?
    /// Why another lesson is open than the address names.
    let notice: String?
    let movedColumn: String?
    let address: String
    let named: NamedLesson
    /// The open lesson for a telephone.
    let keypadLink: String
    /// The same without the lesson's name, for sending presses.
    let keypad: String
    /// The reader, under whose name the browser keeps the cells that wait for a network.
    let teacher: UUID
    let lessons: Pager
    /// Nil for a substitute, who knows this lesson alone.
    private(set) var tabs: LinkRow?
    let openDayNumber: String
    let openMonth: String
    let saved: String?
    let alarm: String?
    /// What ``fields`` said.
    let before: [Before]
    let disagreements: [Disagreement]
    /// Whether something stands here that was typed before and is not saved.
    let isTyped: Bool
    /// Whether he writes to the families: a substitute does not.
    let hasRemarks: Bool
    let standing: LessonStanding.Shown
    /// Whether «Все были» is offered: saving the lesson without absences records it.
    let asksRoll: Bool
    let early: EarlyMarks
    let offer: PlanOffer.Shown
    let time: HomeworkTime
    /// What a period at home means for the lesson; nil for an ordinary one.
    let atHome: LessonAtHome.Shown?
    let opening: LessonOpening.Shown
    /// Nil for a lesson of a class.
    let meeting: OpenMeeting?
    let showsAverage: Bool
    /// Why no pupil of the lesson gets marks from 1 to 5; nil if any does.
    let markLimit: String?
}

extension GradebookPage {
    /// Which lesson is open: the one of this subject that is nearest to the day.
    package struct Query: Inputs {
        let subject = Input.storedName("subject")
        let day = Input.day("day")
        let number = Input.whole("number", in: 0...99)
        let saved = Input.saved
        let moved: Input<Bool> = Input.tick("moved", value: "1")
    }

    package static let query = Query()

    package init(
        for visit: Visit, _ database: Database, at given: (day: Day, number: Int)? = nil, on near: Day? = nil, typed: Form? = nil,
        errors: FieldErrors = FieldErrors(), undecided: Set<String> = [], linkErrors: FieldErrors? = nil
    ) async throws {
        let linkForm: FormRenderer = try await FormRenderer(for: visit, errors: linkErrors)
        let (inputs, reader) = (GradebookForm.inputs, typed.map { FormReader($0, for: visit) })
        let named: Day? = given?.day ?? near ?? visit.query(Self.query.day)
        let day = named ?? visit.today
        let asked = given?.number ?? visit.query(Self.query.number)
        let wanted = visit.queryReader.soughtName(Self.query.subject) ?? reader?[inputs.subject]
        let read = try await database.read(keepingPlans: true) { tx -> Reading in
            var learners = try Learners(visit, in: tx)
            // A group without hours, or without a meeting in sight, opens today's.
            if learners.journal != nil, learners.only == nil, named != nil || !learners.timetable.clubs.meets(learners.id, near: day) {
                // The first number is free on a day whose first hour was removed. Only the address `…/journal` always writes under it.
                let isPlanned: Bool = asked == nil && near == nil && !learners.timetable.plan(of: learners.id, on: day).isEmpty
                if !isPlanned { learners.open(asked ?? ClubLessons.number, on: day) }
            }
            let timetable = learners.timetable
            guard day == visit.today || timetable.calendar.notBeforeHorizon(day) == day else { throw Learners.ofEarlierYear }
            let found: (key: LessonKey, slot: SchoolTimetable.Slot)? = timetable.lesson(
                of: learners.classID, near: learners.only?.held.day ?? day, number: learners.only?.held.number ?? asked,
                where: { learners.allow($0) && (wanted == nil || $0.subject == wanted) })
            let displaced: DisplacedAddress? =
                found == nil ? asked.flatMap { DisplacedAddress(day: day, number: $0, subject: wanted, learners, visit) } : nil
            guard let (key, slot) = found ?? displaced.map({ (key: $0.key, slot: $0.slot) }) else { throw Problem.notFound }
            let own = { [learners] (other: SchoolTimetable.Slot) in
                learners.only == nil && other.subject == slot.subject && learners.allow(other)
            }
            // A substitute knows this lesson alone.
            let term = try learners.only == nil ? TermLessons(around: key, slot.subject, learners, visit, in: tx) : TermLessons.none
            let open = try term.open ?? WrittenLesson.find(key.lessonID, in: tx)
            let others: [UUID] = (term.before + term.after).map(\.id)
            let cells: [UUID: [UUID: LessonCells]] = try LessonCells.of(others + [key.lessonID], in: tx)
            let members: [ChildRecord] = learners.pupils
            learners = try learners.at(key, subject: slot.subject, cells: cells[key.lessonID] ?? [:], in: tx)
            let counted: [UUID] = learners.counted(from: key.day, to: key.day)
            let first: Day = term.before.first?.day ?? key.day
            let last: Day = term.after.last?.day ?? key.day
            let away: [SQL] = [Releases.query(of: counted, from: first, to: last)] + NotesOfLesson.queries(key, learners.pupils, timetable)
            let standing: LessonStanding = try LessonStanding(
                key, slot.subject, learners, term, due: open?.due, cells: cells, visit, prefetching: away, in: tx)
            let notes: NotesOfLesson = try NotesOfLesson(key, learners.pupils, timetable, in: tx)
            let home: LessonAtHome = try LessonAtHome(key, slot, learners.pupils, timetable, in: tx)
            let releases: Releases = try Releases(of: counted, from: first, to: last, in: tx)
            return Reading(
                earlier: timetable.step(from: key, by: -1, where: own), later: timetable.step(from: key, by: 1, where: own),
                learners: learners, slot: slot, key: key, term: term, open: open, notes: notes, home: home, cells: cells,
                opening: try LessonOpening(
                    key, slot, learners, cells: cells[key.lessonID] ?? [:], notes, releases, standing.planning, visit, in: tx),
                isRollDue: RollCall.hasBegun(key, timetable, visit) && !standing.planning.classes.source.isCalled,
                writers: undecided.isEmpty || reader?[inputs.isCarried] == true ? nil : try LastWriters.of(key.lessonID, in: tx),
                standing: standing, releases: releases,
                marking: try LessonMarking(learners, slot.subject, on: key.day, in: tx),
                exempt: members.filter { learners.isExempt($0.id, from: slot.subject, on: key.day) }, notice: displaced?.notice)
        }
        heading = read.learners.heading(read.slot.subject)
        classPage = read.learners.classPage
        meeting = OpenMeeting(read.key, read.learners, isRecorded: read.open != nil, visit)
        title = meeting == nil ? visit.tr("Gradebook") : read.learners.title
        showsAverage = read.standing.averages.isShown
        markLimit = read.marking.common?.words(visit)
        className = read.learners.title
        subject = read.slot.subject
        openDay = visit.format.longDate(read.key.day)
        openNumber = read.slot.number
        atHome = read.home.shown(linkAt: LessonLinkForm.address(of: read.key, read.learners), isKeypad: false, linkForm)
        func address(_ day: Day, _ number: Int) -> String {
            TeacherAddress.gradebook(read.key.classID, read.slot.subject, day, number, group: read.key.addressedGroup)
        }
        standing = read.standing.shown(typed, errors, visit)
        let isShut: Bool = standing.isShut
        opening = read.opening.shown(isShut: isShut, visit)
        columns = read.term.before.flatMap { Self.columns($0, at: address($0.day, $0.number), read, isShut: isShut, visit) }
        laterColumns = read.term.after.flatMap { Self.columns($0, at: address($0.day, $0.number), read, isShut: isShut, visit) }
        openDayNumber = "\(read.key.day.day)"
        openMonth = Self.month(read.key.day, visit)
        lessons = Pager(
            visit.tr("Lessons"), visit.format.date(read.key.day), before: read.earlier.map { address($0.day, $0.number) },
            visit.tr("The lesson before"),
            after: read.later.map { address($0.day, $0.number) }, visit.tr("The lesson after"))
        let sent = reader.map(inputs.sentTexts) ?? [:]
        // What he has not touched is shown as it is now; what he typed stays, and is held against what he saw when he typed it.
        func shown(_ field: String, _ now: String) -> (value: String, was: String) {
            guard let value = sent[field] else { return (now, now) }
            guard let was = reader?.sentText(of: inputs.cells.was(field)) else { return (value, now) }
            return value == was ? (now, now) : (value, undecided.contains(field) ? now : was)
        }
        let places = OpenWorks.places(of: read.open, reader)
        let openCells = read.cells[read.key.lessonID] ?? [:]
        let lessonKey = RemarkForm.name(of: read.key, subject: read.slot.subject)
        let grid: [[[Cell]]] = [read.term.before, read.term.after].map(read.shown)
        rows = read.learners.pupils.enumerated().map { index, pupil in
            let field = inputs.cells.cell(pupil.id).name
            var (value, was) = shown(field, openCells[pupil.id]?.entry.text ?? "")
            let note = read.notes.byPupil[pupil.id]
            let release = read.release(of: pupil.id, on: read.key.day)
            // AB-2: of a lesson that nobody has written down the parents' reason stands there to be saved, as if it had been typed.
            if let note, read.open == nil, typed == nil, read.opening.offersNote(of: pupil.id) { value = note.registerSign }
            let name = pupil.listedName
            let further = places.dropFirst().map { place in
                let field = inputs.cells.cell(pupil.id, place: place).name
                let text = shown(field, openCells[pupil.id]?.entry(of: place).text ?? "")
                return OpenWorks.Cell(
                    field: field, wasField: inputs.cells.was(field).name, was: text.was, value: text.value,
                    label: "\(name), \(read.open?.works[place]?.title ?? "\(place)")", isLong: text.value.count > 3,
                    isWrong: errors[field] != nil)
            }
            let wrong = [errors[field]] + further.map { errors[$0.field] }
            return Row(
                number: index + 1, name: name, profile: read.learners.profile(of: pupil, visit), field: field,
                cells: grid[0][index], laterCells: grid[1][index],
                was: was, wasField: inputs.cells.was(field).name, value: value,
                error: wrong.contains { $0 != nil } ? wrong.compactMap(\.self).joined(separator: " ") : nil, isWrong: errors[field] != nil,
                remarks: Routes.address("/journal/children/{child}/remarks", pupil.id, query: ["lesson": lessonKey]),
                history: read.learners.counts(for: pupil.id, from: read.key.day, to: read.key.day)
                    ? Routes.address("/journal/children/{child}/written-marks", pupil.id, query: ["subject": read.slot.subject]) : nil,
                average: read.standing.averages.average(of: pupil.id).text(visit.language) ?? "",
                explained: read.standing.averages.explanation(of: pupil.id, visit.language),
                isLong: value.count > 3,
                away: note.map { read.opening.words(about: $0, of: pupil.id, visit) } ?? read.home.words(about: pupil.id, visit)
                    ?? release.map { visit.tr("released until %@", visit.format.date($0.until)) },
                placeholder: read.opening.seen.contains { $0.id == pupil.id }
                    ? visit.tr("is here") : release.map { _ in Release.sign },
                further: further.isEmpty ? nil : .init(cells: further), gone: read.learners.roll.departure(of: pupil, visit),
                hasComment: openCells[pupil.id]?.marks.values.contains { $0.comment != nil } == true,
                brought: read.standing.averages.brought(by: pupil.id, visit.language))
        }
        let offered = typed == nil && read.open?.work.title == nil ? read.standing.offered : [:]
        let fresh = FormRenderer(for: visit, typed: nil)
        let stored = inputs.fields(read.open, works: LessonWork.places, fresh) + [fresh.field(inputs.minutes, read.open?.minutes)]
        let texts = stored.map { field in (field.name, offered[field.name].map { (value: $0, was: field.value) } ?? shown(field.name, field.value)) }
        let values = Form(values: Dictionary(uniqueKeysWithValues: texts.map { ($0, [$1.value]) }))
        let form = FormRenderer(for: visit, typed: values, errors: errors)
        let works = OpenWorks(places, read.open, form)
        self.works = works
        points = places.map { PointsColumn(place: $0, named: places.count > 1, read.open, reader, errors, visit) }
        before = texts.dropLast().filter { works.shows($0.0) }.map { Before(name: inputs.cells.was($0).name, value: $1.was) }
        time = HomeworkTime(
            form.field(inputs.minutes), was: (inputs.cells.was(inputs.minutes.name).name, texts.last?.1.was ?? ""),
            read.standing.planning.load, homework: read.open?.homework, visit)
        fields = inputs.fields(read.open, works: LessonWork.first...LessonWork.first, form)
        sheet = LessonSheet(fields)
        move = isShut ? nil : ColumnMove.Shown(read.term, open: read.open, on: read.key.day, subject, read.learners, visit)
        let isMoved: Bool = given == nil && near == nil && visit.isAsked(Self.query.moved)
        movedColumn = isMoved ? visit.tr("The column is moved here. The topic and the homework stay in their own lesson.") : nil
        notice = read.notice
        self.named = NamedLesson(read.key, subject: read.slot.subject)
        let isUnmarked: Bool = read.marking.common == .firstGrade || read.marking.common == .ungraded
        hidesWork = isUnmarked && !works.hasSeveral && fields.suffix(2).map(\.value) == ["", LessonWork().weightText]
        disagreements = undecided.isEmpty ? [] : Self.disagreements(undecided, read, stored, sent, visit)
        isTyped = typed != nil
        asksRoll = read.isRollDue && typed == nil && read.notes.byPupil.isEmpty
        offer = read.standing.planning.offer.shown(
            read.open, hasWork: read.open?.work.title ?? standing.planned != nil, mayWrite: !standing.isShut,
            isSubstitute: read.learners.only != nil, visit)
        self.address = read.learners.address(read.key.day, read.slot.number)
        keypad = read.learners.keypadAddress(read.key.day, read.slot.number)
        keypadLink = read.learners.keypadAddress(read.key.day, read.slot.number, query: self.named.keypadQuery())
        (teacher, hasRemarks) = (visit.viewer.personID, read.learners.hasRemarks)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        early = EarlyMarks(reader, errors)
        alarm =
            errors["lesson"] ?? errors[LessonLock.correction] ?? standing.task.refusal
            ?? errors[inputs.minutes].map { _ in visit.tr("The minutes cannot be read. Nothing was saved; what you typed is still here.") }
            ?? (!errors.messages.isEmpty && early.question == nil
                ? visit.tr("Some cells cannot be read. Nothing was saved; what you typed is still here.")
                : disagreements.isEmpty ? nil : Self.wordsOfDisagreement(isCarried: reader?[inputs.isCarried] == true, visit))
        if rows.contains(where: { $0.brought != nil }) { broughtTitle = visit.tr("From other gradebooks") }
        if !read.exempt.isEmpty { exempt = read.exempt.map(\.listedName).joined(separator: ", ") }
        if !read.learners.awaited.isEmpty { awaited = read.learners.awaited.map(\.listedName).joined(separator: ", ") }
        guard read.learners.only == nil else { return }
        tabs = GradebookTab.lessons.row(read.key.classID, group: read.key.groupID, purpose: read.learners.purpose, subject, visit)
    }

    private static func wordsOfDisagreement(isCarried: Bool, _ visit: Visit) -> String {
        isCarried
            ? visit.tr("This lesson has entries already. Nothing was saved: decide what stays. Two marks can stand in one cell, as 5/4.")
            : visit.tr("Others have written here since you opened the page. Nothing was saved: decide what stays.")
    }

    /// What stands there now beside what he typed, field by field in the order of the page.
    private static func disagreements(
        _ undecided: Set<String>, _ read: Reading, _ stored: [Field], _ sent: [String: String], _ visit: Visit
    ) -> [Disagreement] {
        let inputs = GradebookForm.inputs
        let texts = stored.map { (field: $0.name, title: $0.label, now: $0.value) }
        let cells = LessonWork.places.flatMap { place in
            read.learners.pupils.map { pupil in
                (
                    field: inputs.cells.cell(pupil.id, place: place).name, title: pupil.listedName,
                    now: read.cells[read.key.lessonID]?[pupil.id]?.entry(of: place).text ?? ""
                )
            }
        }
        func words(_ text: String) -> String { text.isEmpty ? visit.tr("nothing") : "«\(text)»" }
        return (texts + cells).filter { undecided.contains($0.field) }.map { field, title, now in
            Disagreement(
                title: title, choice: inputs.choice.row(field).name, theirs: words(now), mine: words(sent[field] ?? ""),
                by: read.writers?.byField[field].map { "\($0.name), \(visit.format.moment($0.at, now: visit.now))" })
        }
    }

    /// What stands above a lesson that is not open: a column for each of its works.
    ///
    /// - Parameter isShut: whether the open lesson is closed.
    private static func columns(_ lesson: TermLessons.Lesson, at address: String, _ read: Reading, isShut: Bool, _ visit: Visit) -> [Column]
    {
        let keypad: String = read.learners.keypadAddress(lesson.day, lesson.number)
        let rules: AssessmentRules = read.standing.averages.rules
        let isClosed: Bool =
            lesson.isCancelled || isShut && TypedColumn.isShut(lesson.day, besideShut: read.key.day, rules, today: visit.today)
        return lesson.places.map { place in
            let work = lesson.written?.works[place]
            return Column(
                day: "\(lesson.day.day)", month: month(lesson.day, visit),
                work: lesson.written == nil ? visit.tr("Nothing is written down") : work?.title,
                sign: lesson.places.count == 1 ? nil : work?.kind?.rawValue ?? "\(place)", isHeavy: (work?.weight ?? 1) > 1,
                isMissing: lesson.written == nil, address: address,
                typing: TypedColumn(
                    keypad: keypad, lessonID: lesson.id, place: place, isShut: isClosed, points: lesson.written?.maximumPoints[place]),
                isCancelled: lesson.isCancelled)
        }
    }

    private struct Reading {
        let earlier: LessonKey?
        let later: LessonKey?
        let learners: Learners
        let slot: SchoolTimetable.Slot
        let key: LessonKey
        let term: TermLessons
        let open: WrittenLesson?
        let notes: NotesOfLesson
        let home: LessonAtHome
        let cells: [UUID: [UUID: LessonCells]]
        let opening: LessonOpening
        let isRollDue: Bool
        /// Read only where he has to decide between himself and another.
        let writers: LastWriters?
        let standing: LessonStanding
        let releases: Releases
        let marking: LessonMarking
        let exempt: [ChildRecord]
        let notice: String?

        func release(of pupil: UUID, on day: Day) -> Release? {
            learners.hasGone(pupil, beforeLessonsOf: day) ? nil : releases.release(of: pupil, from: slot.subject, on: day)
        }

        /// Returns each pupil's cells in lessons that are not open. Most are empty, so only the others are visited.
        func shown(in lessons: [TermLessons.Lesson]) -> [[Cell]] {
            let rows: [UUID: Int] = Dictionary(learners.pupils.enumerated().map { ($1.id, $0) }) { first, _ in first }
            let empty: [Cell] = Array(repeating: GradebookPage.cell(nil), count: lessons.reduce(0) { $0 + $1.places.count })
            let released: [UUID] = releases.all.filter { $0.subject == slot.subject }.map(\.personID)
            var shown: [[Cell]] = Array(repeating: empty, count: learners.pupils.count)
            var column: Int = 0
            for lesson in lessons {
                var written: [UUID: LessonCells] = cells[lesson.id] ?? [:]
                for pupil in released where written[pupil] == nil { written[pupil] = LessonCells() }
                for (pupil, stored) in written {
                    guard let row = rows[pupil] else { continue }
                    let own: LessonCells? = learners.counting(stored, of: pupil, in: slot.subject, on: lesson.day)
                    let isReleased: Bool = released.contains(pupil) && release(of: pupil, on: lesson.day) != nil
                    for (offset, place) in lesson.places.enumerated() {
                        var cell: Cell = GradebookPage.cell(own, place: place, isReleased: isReleased)
                        cell.typed = TypedColumn.Text(stored, place: place, shownAs: cell)
                        shown[row][column + offset] = cell
                    }
                }
                column += lesson.places.count
            }
            return shown
        }
    }
}
