import Directory
import Events
import Files
import Foundation
import Kernel
import Postgres
import Web

/// The page where a parent reports a child's absence and sees the state of earlier notes (JR-17, JR-18).
struct AbsencePage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let when: String
        let why: String
        let words: String?
        let state: Tag
        /// Who sent or confirmed it, and when.
        let detail: String
        /// The address of the form that corrects it; nil once it cannot be changed.
        let correction: String?
        let withdrawal: Confirmation?
        /// The note's attachments, such as a doctor's certificate.
        let files: [AttachedLink]
        let attaching: Attaching?
        /// Sentences on how the note affected the child's meals; empty for a user who may not see meals.
        let meals: [String]
        /// Why the note does not hold on some or all of its days.
        let lapse: String?
    }

    /// The form for a certificate, which comes when the illness is over.
    struct Attaching: Encodable, Sendable, Equatable {
        let child: UUID
        let note: UUID
        let when: String
        let files: Field
        let isOpen: Bool
    }

    static let template = "absence/show"
    let title: String
    let section = "absence"
    let name: String
    let className: String
    let accent: String
    let siblings: LinkRow?
    let done: String?
    let alarm: String?
    /// Only on the page that confirms a new note.
    let nextNote: NextNote?
    /// The form of a note; nil for a user who may not send notes, and for a child without a class.
    let form: AbsenceFields?
    /// Whether the form is missing because the child has left.
    let isClosed: Bool
    /// A sentence with the deadline by which a note still cancels meals; nil where no menu is known.
    let mealsHint: String?
    let notes: [Row]
}

extension AbsencePage {
    struct Query: Inputs {
        let corrected = Input.identifier("correct")
        /// The day that a new note proposes.
        let day = Input.day("day")
        /// The last day that it proposes, for an absence of several days.
        let until: Input<Day> = Input.day("until")
        let done = Input.choice("done", of: AbsenceForms.Done.allCases)
    }

    static let query = Query()
    /// How many days a note stays listed after its last day.
    private static let shown = 60

    /// - Parameter errors: what is wrong with the form that was sent.
    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let child = try visit.uuid("child")
        // The form of a certificate has nothing to do with the one of a new note.
        let attached = try visit.path.hasSuffix("/files") ? visit.uuid("note") : nil
        let sent = try await FormRenderer(for: visit, errors: errors)
        let noteForm = sent.ifSent(attached == nil)
        let asked = noteForm.reader?[AbsenceInputs.note] ?? visit.query(Self.query.corrected)
        let viewer = visit.viewer
        let followsRegister: Bool = errors == nil && Self.explainsAbsence(visit)
        let read = try await database.read { tx -> Reading in
            let powers = try Directory.powers(of: viewer, about: [child], at: visit.now, on: visit.today, in: tx)
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let stored: [AbsenceNote] = try AbsenceNote.of(child, since: visit.today - Self.shown, in: tx)
            let notes: [AbsenceNote] = try AbsenceNote.known(stored, to: viewer.personID, today: visit.today, in: tx)
            let seesFiles = powers.may(.seeAbsenceFiles, child)
            let snapshot: TimetableSnapshot = try TimetableSnapshot.of(school: record.schoolID, in: tx)
            let timetable: SchoolTimetable = snapshot.timetable(only: record.classID)
            let days: ChildDays? = powers.may(.seeMeals, child) ? try ChildDays(of: record, timetable, in: tx) : nil
            let maySend: Bool = powers.may(.sendAbsenceNotes, child)
            var places: PupilPlaces? = days?.places
            if places == nil, record.hasLeft || maySend { places = try PupilPlaces(of: record, in: tx) }
            var fields: AbsenceFields?
            var next: NextNote?
            if maySend, !record.hasLeft, let schoolClass = record.classID {
                let corrected: AbsenceNote? = notes.first { $0.id == asked && AbsenceForms.Stage.of($0, timetable, visit).mayCorrect }
                let isRunning: Bool = corrected.map { AbsenceForms.Stage.of($0, timetable, visit) == .running } ?? false
                let begins: Day = corrected?.term.from ?? AbsenceFields.proposedDay(schoolClass, timetable, visit)
                let typed: Day? = noteForm.reader?[AbsenceForms.inputs.days.first]
                let lessons: NoteLessons = try NoteLessons(
                    of: record, in: schoolClass, on: typed ?? begins, corrected: corrected, places, snapshot, in: tx)
                let until: Day? = visit.query(Self.query.until)
                var missed: MissedPart.Proposal = MissedPart.Proposal(part: nil, until: until)
                if followsRegister, corrected == nil {
                    missed = try MissedPart.proposal(
                        for: child, from: begins, until: until, lessons, notes: notes, lessons.snapshot, visit, in: tx)
                }
                fields = AbsenceFields(
                    of: child, begins: begins, lessons, missed: missed, corrected: corrected, isRunning: isRunning, noteForm)
                if visit.query(Self.query.done) == .sent {
                    next = try NextNote.after(notes, of: record, in: schoolClass, places, snapshot, visit, in: tx)
                }
            }
            return Reading(
                child: record, notes: try AbsenceNote.withHoursOfMoves(notes, known: timetable, in: tx),
                files: seesFiles ? try AttachedFile.on(notes.map(\.id), in: tx) : [:], attached: attached,
                sent: sent, meals: try days.map { try NoteMeals(of: record, $0, today: visit.today, in: tx) },
                people: try Directory.people(Array(Set(notes.flatMap { [$0.writtenBy, $0.confirmedBy].compactMap(\.self) })), in: tx),
                form: fields, nextNote: next, timetable: timetable, places: places, maySend: maySend,
                siblings: try Directory.children(of: viewer, .seeAbsenceNotes, at: visit.now, in: tx))
        }
        title = visit.tr("Absence note")
        name = read.child.name?.given ?? read.child.pupilCode
        className = read.child.className?.description ?? ""
        accent = read.child.accent.rawValue
        siblings = ChildSwitch.row(read.siblings, current: child, visit) { Routes.address("/journal/children/{child}/absence", $0) }
        let outcome = visit.query(Self.query.done)
        let isAlarming: Bool = outcome?.isAlarming ?? false
        done = isAlarming ? nil : outcome.map { visit.tr($0.words) }
        alarm = isAlarming ? outcome.map { visit.tr($0.words) } : nil
        nextNote = read.nextNote
        form = read.form
        isClosed = read.maySend && read.child.hasLeft
        mealsHint = form == nil || Self.explainsAbsence(visit) ? nil : read.meals?.hint(visit)
        notes = read.notes.map { read.row($0, visit) }
    }

    /// Returns whether the page was opened to explain lessons that are already missed.
    fileprivate static func explainsAbsence(_ visit: Visit) -> Bool { visit.query(query.day).map { $0 <= visit.today } ?? false }

    private struct Reading {
        let child: ChildRecord
        let notes: [AbsenceNote]
        let files: [UUID: [AttachedFile]]
        /// The note to which the refused form tried to attach a file.
        let attached: UUID?
        let sent: FormRenderer
        let meals: NoteMeals?
        let people: [UUID: PersonRecord]
        let form: AbsenceFields?
        let nextNote: NextNote?
        let timetable: SchoolTimetable
        /// Nil where the page has had no reason to read them.
        let places: PupilPlaces?
        let maySend: Bool
        let siblings: [ChildRecord]

        func stage(_ note: AbsenceNote, _ visit: Visit) -> AbsenceForms.Stage { .of(note, timetable, visit) }

        func row(_ note: AbsenceNote, _ visit: Visit) -> Row {
            let stage = stage(note, visit)
            let when = visit.format.moment(note.confirmedAt ?? note.writtenAt, now: visit.now)
            let who = people[note.confirmedBy ?? note.writtenBy]?.name.initials
            let lapsesAfter = note.isWithdrawn ? nil : note.lapsesAfter
            let isAway: Bool = !note.isWithdrawn && places?.isAway(from: note.term.from, to: note.term.until) == true
            let isLapsed: Bool = isAway || (lapsesAfter != nil && note.heldTerm == nil)
            let state: Tag = isLapsed ? .wait(visit.tr("not valid")) : AbsenceWords.tag(of: note, visit)
            let away: String? = isAway ? visit.tr("On these days the child is no longer a pupil of the school.") : nil
            return Row(
                when: AbsenceWords.term(of: note, visit), why: AbsenceWords.reason(of: note, visit), words: note.words, state: state,
                detail: [who, when].compactMap(\.self).joined(separator: ", "),
                correction: maySend && !child.hasLeft && stage.mayCorrect
                    ? Routes.address("/journal/children/{child}/absence", child.id, query: ["correct": note.id]) : nil,
                withdrawal: maySend && stage.mayWithdraw
                    ? Confirmation(
                        id: "withdraw-\(note.id.text)", button: visit.tr("Take back"), heading: visit.tr("Withdraw the note?"),
                        sentence: [visit.tr("The school will expect the child as usual."), meals?.ifWithdrawn(note, visit)]
                            .compactMap(\.self).joined(separator: " "),
                        action: Routes.address("/journal/children/{child}/absence/{note}/withdrawal", child.id, note.id),
                        decision: visit.tr("Take back"))
                    : nil,
                files: (files[note.id] ?? []).map {
                    $0.link(below: Routes.address("/journal/children/{child}/absence/{note}", child.id, note.id), for: visit)
                },
                attaching: maySend && !note.isWithdrawn ? attaching(note, visit) : nil, meals: meals?.sentences(of: note, visit) ?? [],
                lapse: lapsesAfter.map {
                    note.mealsUntil == nil
                        ? visit.tr("The note is not valid after %@, when its sender stops acting for the child.", visit.format.date($0))
                        : Self.restriction(from: $0 < note.term.from ? nil : $0 + 1, visit)
                } ?? away)
        }

        /// Words why a restricted parent's note excuses nothing, from a day or at all.
        private static func restriction(from day: Day?, _ visit: Visit) -> String {
            guard let day else { return visit.tr("The note excuses no absence, because its sender may not take the child from school.") }
            return visit.tr(
                "From %@ the note excuses no absence, because its sender may not take the child from school.", visit.format.date(day))
        }

        private func attaching(_ note: AbsenceNote, _ visit: Visit) -> Attaching {
            let field = sent.ifSent(note.id == attached).field(AbsenceInputs.files, id: "files-\(note.id.text)")
            return Attaching(
                child: child.id, note: note.id, when: AbsenceWords.term(of: note, visit), files: field, isOpen: field.wrong != nil)
        }
    }
}

/// The form of an absence note. Its defaults say «ill, today», so that one press sends the usual note.
package struct AbsenceFields: Encodable, Sendable, Equatable {
    package struct Pick: Encodable, Sendable, Equatable {
        let value: String
        let title: String
        let isChosen: Bool

        package init(value: String, title: String, isChosen: Bool) {
            self.value = value
            self.title = title
            self.isChosen = isChosen
        }
    }

    let heading: String
    let address: String
    /// The note that is being corrected.
    let note: String?
    let reasons: [Pick]
    /// Whether the absence has already begun, so that only its last day can be changed.
    let isRunning: Bool
    let from: Field
    let until: Field
    let first: Field
    let last: Field
    /// A sentence with the missed lessons that the proposed ones leave for another note.
    let remaining: String?
    /// The listed lessons with their hours, for the hidden field of that name.
    let shown: String
    /// Whether the optional fields (lessons, message, files) have a value or an error, and so are shown unfolded.
    let isPart: Bool
    let words: Field
    /// Only for a new note; an existing one has its own form for files.
    let files: Field?
    let button: String
}

extension AbsenceFields {
    /// - Parameter missed: the lessons or the last day that a new note proposes.
    init(
        of child: UUID, begins: Day, _ lessons: NoteLessons, missed: MissedPart.Proposal, corrected note: AbsenceNote?, isRunning: Bool,
        _ form: FormRenderer
    ) {
        let inputs = AbsenceForms.inputs
        let visit = form.visit
        address =
            note.map { Routes.address("/journal/children/{child}/absence/{note}", child, $0.id) }
            ?? Routes.address("/journal/children/{child}/absence", child)
        self.note = note?.id.text
        self.isRunning = isRunning
        let chosen = form.reader?[inputs.reason] ?? note?.reason ?? .illness
        reasons = AbsenceNoteReason.allCases.map {
            Pick(value: $0.rawValue, title: AbsenceWords.title($0, visit), isChosen: $0 == chosen)
        }
        let new = AbsencePage.explainsAbsence(visit) ? visit.tr("Was absent") : visit.tr("Will not come")
        heading = isRunning ? visit.tr("Until when?") : note == nil ? new : visit.tr("Correct the note")
        from = form.field(inputs.days.first, begins)
        let ends = note.flatMap { isRunning || $0.term.until > $0.term.from ? $0.term.until : nil }
        let proposed: Day? = missed.until.flatMap { $0 > begins ? $0 : nil }
        until = form.field(isRunning ? AbsenceInputs.lastDay : inputs.days.last, note == nil ? proposed : ends)
        func lesson(_ input: Input<LessonPick?>, _ blank: String, _ stored: LessonPick?, _ time: (SchoolTimetable.Bell) -> TimeOfDay)
            -> Field
        {
            var entries = lessons.picks.map { pick -> (value: LessonPick?, title: String) in (pick, lessons.title(of: pick, time, visit)) }
            let isFirst: Bool = input.name == inputs.firstLesson.name
            let hours: MissedHours? = lessons.unlisted?.hoursOfMove
            let keptTime: TimeOfDay? = isFirst ? hours?.from : hours?.until
            if let stored, stored.side == .kept, let keptTime {
                entries.insert((stored, visit.tr("as in the note, %@", keptTime.text)), at: 0)
            }
            var hint: String?
            if isFirst, let unlisted = lessons.unlisted {
                let term: String = AbsenceWords.term(of: unlisted, visit)
                var sentences: [String] = [
                    visit.tr("The note was written for another class's lessons: %@. It will be saved with the times chosen here.", term)
                ]
                // A kept note stays with its school, and another school's gate does not know it.
                if stored?.side == .kept, unlisted.schoolID != lessons.snapshot.timetable().school {
                    sentences.append(visit.tr("If the child is to be let out of the new school, choose the new class's lessons."))
                }
                hint = sentences.joined(separator: " ")
            }
            var picked: LessonPick? = stored
            if let reader = form.reader, reader.has(input) { picked = reader[input] }
            // A lesson that this day lacks stays chosen, and is refused, until it is replaced. The blank entry would mean the whole day.
            if let picked, !entries.contains(where: { $0.value == picked }) {
                entries.insert((picked, visit.tr("Choose a lesson from the list.")), at: 0)
            }
            return form.field(input, stored, among: entries, blank: blank, hint: hint)
        }
        shown = lessons.shown
        let firstPick: LessonPick? = lessons.preselected(for: note).first
        let lastPick: LessonPick? = lessons.preselected(for: note).last
        first = lesson(inputs.firstLesson, visit.tr("the first lesson"), firstPick ?? missed.part?.first, \.starts)
        last = lesson(inputs.lastLesson, visit.tr("the last lesson"), lastPick ?? missed.part?.last, \.ends)
        let left: String = lessons.titles(of: missed.remaining, visit)
        remaining = left.isEmpty ? nil : visit.tr("Also missed: %@. Send this note, and you will get a link to the next one.", left)
        words = form.field(inputs.words, note?.words)
        files = note == nil ? form.field(AbsenceInputs.files) : nil
        isPart = [first, last, words].contains { !$0.value.isEmpty || $0.wrong != nil } || files?.wrong != nil
        button = note == nil ? visit.tr("Tell the school") : visit.tr("Save")
    }

    /// Returns the day that a new note proposes: the one in the address, or today until the last lesson is over, then the next school day.
    fileprivate static func proposedDay(_ schoolClass: UUID, _ timetable: SchoolTimetable, _ visit: Visit) -> Day {
        if let asked = visit.query(AbsencePage.query.day) { return asked }
        let ends = timetable.slots(of: schoolClass, on: visit.today).compactMap {
            timetable.bell($0.number, of: schoolClass, on: visit.today)?.ends
        }.max()
        if let ends, visit.zone.timeOfDay(of: visit.now) < ends { return visit.today }
        // A class without a timetable has only the calendar.
        return timetable.schoolDay(of: schoolClass, after: visit.today)
            ?? (visit.today...visit.today + 14).first { timetable.schoolDays.learningDay($0, of: schoolClass).hasLessons } ?? visit.today
    }
}
