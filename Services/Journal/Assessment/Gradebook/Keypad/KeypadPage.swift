import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// A lesson on a telephone (JR-21): the whole class on one screen, and keys that record a mark or an absence at once.
struct KeypadPage: Page {
    struct Hidden: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    /// A mark, a sign of absence or a hint beside a name.
    struct Sign: Encodable, Sendable, Equatable {
        let text: String
        var isBad = false
        /// Whether it is an abbreviation such as «н», rather than a mark.
        var isWord = false
        var hasComment = false
        /// The sign's meaning, for screen readers.
        var meaning: String?
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let id: UUID
        let surname: String
        let given: String
        let signs: [Sign]
        /// Whether the pupil seems to be absent, though no absence is recorded yet.
        let isAway: Bool
        /// Whether that is because he has no entry at the gates, and nothing else has seen him.
        let isUnseen: Bool
        /// Whether he has an «н», and has come in since the bell.
        let isLate: Bool
        /// The pupil's recent marks and average: `оценки 4, 5, 3; средний 4,00`.
        let standing: String
        /// The comment on the pupil's first mark.
        let comment: String?
        /// Hidden fields with the current text of the pupil's cells, sent with a press to detect conflicts.
        let seen: [Hidden]
        let remarks: String?
        let isChosen: Bool
    }

    struct Work: Encodable, Sendable, Equatable {
        let value: String
        let title: String
        let isChosen: Bool
    }

    /// A line above the class, with its button.
    struct Strip: Encodable, Sendable, Equatable {
        let text: String
        var names: String?
        /// The further causes, each on a line of its own.
        var more: [LessonOpening.Missing] = []
        var key: String?
        var button: String?
        /// The title of a second button, which sends the key `here`.
        var hereButton: String?
    }

    /// The teacher's last press.
    struct Last: Encodable, Sendable, Equatable {
        let text: String
        /// The token that undoes the press; nil once it has been undone.
        let token: UUID?
    }

    /// Why a press was not recorded, with the form that sends it again.
    struct Question: Encodable, Sendable, Equatable {
        /// The answer that keeps the stored entry beside the new one.
        struct Both: Encodable, Sendable, Equatable {
            let button: String
            let fields: [Hidden]
        }

        let text: String
        let button: String?
        let fields: [Hidden]
        let asksReason: Bool
        let both: Both?
    }

    struct Key: Encodable, Sendable, Equatable {
        let value: String
        let isBad: Bool
    }

    static let template = "keypad/show"
    let title: String
    let section = "gradebook"
    /// The lesson's date, number and end: `23 ноября, 1-й урок, до 9:15`.
    let when: String
    /// Why another lesson is open than the address names.
    let notice: String?
    let address: String
    /// The page's own address, which names its lesson.
    let ownAddress: String
    let named: NamedLesson
    let teacher: UUID
    let token: UUID
    /// The homework that is due in this lesson.
    let homework: String?
    let strip: Strip
    /// The line of those whose «н» can become a lateness.
    let lateStrip: Strip?
    /// When the page was read, for the field `shown`.
    let shown: Int
    let pupils: [Pupil]
    let works: [Work]
    /// The marks of the first row of keys: 5 to 2, or «зач» and «незач» where those are not given; empty without marks.
    let keys: [Key]
    /// The keys of all numeric marks that may be given in this class.
    let numbers: [Key]
    let givesOnes: Bool
    /// Whether the keys that need a mark are hidden, as in the first grade.
    let isUnmarked: Bool
    let last: Last?
    /// The chosen pupil's cell for the chosen work, for the gradebook's table.
    let cell: RecordedCell?
    /// All the lesson's cells, if the gradebook's table asks for them.
    let cells: [RecordedCell]?
    let question: Question?
    /// Whether the teacher has said that marks are meant for a lesson that has not begun.
    let isAhead: Bool
    let isShut: Bool
    /// A notice that the lesson's period is closed, and who may still write in it (BY-14).
    let lock: String?
    let correction: Field?
    let commentField: Field
    /// Whether «Все были» is shown among the other keys.
    /// That is so while the strip lists pupils as absent, since they may have come without a card.
    let offersRoll: Bool
    let hasRemarks: Bool
    let plan: KeypadPlan
    /// What a period at home means for the lesson; nil for an ordinary one.
    let atHome: LessonAtHome.Shown?
}

extension KeypadPage {
    struct Query: Inputs {
        let pupil = PressKey.inputs.pupil
        let work = PressKey.inputs.work
        let ahead = PressKey.inputs.ahead
        let saved = Input.saved
        let lesson: NamedLesson.Fields = NamedLesson.inputs
        let cells: Input<Bool> = Input.yesWhenSent("cells", value: "1")
    }

    static let query = Query()
    /// How long the page shows the last press and offers to undo it.
    private static let shownPress: TimeInterval = 3600
    private static let shownNames = 3

    /// - Parameter sent: the press that the page answers.
    init(for visit: Visit, _ database: Database, sent: FormReader? = nil, refusal: PressKey.Refusal? = nil) async throws {
        let inputs = PressKey.inputs
        let asked = sent ?? visit.queryReader
        let chosen: UUID? = asked[inputs.pupil]
        let meant: NamedLesson? = try NamedLesson(asked)
        let (read, displaced) = try await Self.read(meant, chosen: chosen, visit, database)
        let lesson = read.lesson
        notice = try displaced?.notice ?? DisplacedAddress.notice(ofFollowed: lesson.key, lesson.learners, visit)
        title = lesson.learners.heading(lesson.slot.subject)
        let number = lesson.key.dayAndHour(lesson.bell, visit)
        let time: String = lesson.key.isMeeting ? number : lesson.bell.map { visit.tr("%@, until %@", number, $0.ends.text) } ?? number
        when = lesson.home.commonPeriod?.kind == .remote ? visit.tr("%@, remotely", time) : time
        address = lesson.address()
        ownAddress = lesson.address(query: lesson.named.keypadQuery())
        named = lesson.named
        (teacher, token) = (visit.viewer.personID, UUID.v7(at: visit.now))
        homework = read.opening.homework
        strip = read.strip(visit)
        lateStrip = read.lateStrip(visit)
        shown = LessonOpening.moment(of: visit)
        pupils = lesson.learners.pupils.map { read.pupil($0, isChosen: $0.id == asked[inputs.pupil], visit) }
        works = Self.works(of: lesson, chosen: asked[inputs.work], visit)
        func key(_ mark: String) -> Key { Key(value: mark, isBad: MarkValue.hasFailing(mark)) }
        numbers = CellKey.numbers.filter(lesson.gives).map(key)
        keys = numbers.isEmpty ? ["зач", "незач"].filter(lesson.gives).map(key) : Array(numbers.prefix(4))
        isUnmarked = lesson.marking.common.map { $0 != .pass } ?? false
        givesOnes = lesson.gives("1")
        last = Self.last(lesson, visit)
        cell = RecordedCell(asked, in: lesson, marks: read.marks, releases: read.releases)
        cells = visit.isAsked(Self.query.cells) ? RecordedCell.all(in: lesson, marks: read.marks, releases: read.releases, visit) : nil
        question = refusal.map { Self.question($0, sent) }
        isAhead = asked[inputs.ahead] == true
        (isShut, lock) = (!lesson.lock.mayWrite, lesson.lock.words(visit))
        correction = lesson.lock.field(sent?.form, FieldErrors(), visit)
        commentField = FormRenderer(for: visit, typed: nil).field(inputs.comment, pupils.first(where: \.isChosen)?.comment)
        offersRoll = read.offersRoll(at: visit.now)
        hasRemarks = lesson.learners.hasRemarks
        plan = KeypadPlan(lesson, read.planning, visit)
        atHome = lesson.home.shown(
            linkAt: LessonLinkForm.address(of: lesson.key, lesson.learners), isKeypad: true, FormRenderer(for: visit, typed: nil))
    }

    /// Reads the lesson of the address, or the one that a browser gets in its place.
    private static func read(_ meant: NamedLesson?, chosen: UUID?, _ visit: Visit, _ database: Database) async throws -> (
        Reading, DisplacedAddress?
    ) {
        do {
            return (try await database.read(keepingPlans: true) { try Reading(visit, named: meant, chosen: chosen, in: $0) }, nil)
        } catch let problem as Problem where !visit.wantsJSON && [404, 409, 410].contains(problem.status.code) {
            return try await database.read { tx -> (Reading, DisplacedAddress?) in
                let learners: Learners = try Learners(visit, in: tx)
                let (day, number) = try learners.place(visit)
                guard let other = DisplacedAddress(day: day, number: number, subject: meant?.subject, learners, visit) else {
                    throw problem
                }
                return (try Reading(visit, named: NamedLesson(other.key, subject: other.slot.subject), chosen: nil, in: tx), other)
            }
        }
    }

    /// Returns the choices of what a mark is for: the lesson's works, then the usual kinds that can still be added.
    private static func works(of lesson: KeypadLesson, chosen: KeypadInputs.Work?, _ visit: Visit) -> [Work] {
        func title(_ kind: WorkKind?) -> String {
            switch kind {
            case .homework: visit.tr("for homework")
            case .independent: visit.tr("for a written work")
            default: visit.tr("for an answer")
            }
        }
        var chosen = chosen
        if case .kind(let kind) = chosen, let place = lesson.place(of: kind) { chosen = .place(place) }
        let kinds = KeypadInputs.Work.kinds
        let own = lesson.works.sorted { $0.key < $1.key }.map { place, work -> (KeypadInputs.Work, String) in
            (.place(place), kinds.contains { $0.title == work.title } ? title(work.kind) : work.title ?? title(nil))
        }
        let new = kinds.filter { lesson.freePlace != nil && lesson.place(of: $0) == nil }.map { (KeypadInputs.Work.kind($0), title($0)) }
        return (own + new).map { Work(value: PressKey.inputs.work.text(of: $0, for: visit), title: $1, isChosen: $0 == chosen) }
    }

    private static func last(_ lesson: KeypadLesson, _ visit: Visit) -> Last? {
        let presses = lesson.presses.latest
        guard let first = presses.first, first.at + shownPress > visit.now else { return nil }
        let who = presses.count == 1 ? lesson.name(of: first.pupil) : visit.trn(presses.count, "%d pupil", "%d pupils")
        let what = Set(presses.map { $0.changesSighting && $0.becameSeen != nil ? visit.tr("is here") : $0.became.text })
            .sorted().joined(separator: ", ")
        let words = "\(who), \(what.isEmpty ? visit.tr("erased") : what)"
        return first.isUndone
            ? Last(text: visit.tr("Undone: %@", words), token: nil) : Last(text: "✓ " + visit.tr("Recorded: %@", words), token: first.token)
    }

    static func question(_ refusal: PressKey.Refusal, _ sent: FormReader?) -> Question {
        let asksReason = refusal.errors[LessonLock.correction] != nil
        func fields(changing changes: [String: String]) -> [Hidden] {
            var values: [String: [String]] = sent?.form.values ?? [:]
            for (name, value) in changes { values[name] = [value] }
            if asksReason { values[LessonLock.correction.name] = nil }
            return values.sorted { $0.key < $1.key }.flatMap { name, all in all.map { Hidden(name: name, value: $0) } }
        }
        return Question(
            text: refusal.text, button: refusal.again?.title, fields: refusal.again.map { fields(changing: $0.fields) } ?? [],
            asksReason: asksReason, both: refusal.both.map { Question.Both(button: $0.title, fields: fields(changing: $0.fields)) })
    }

    private struct Reading: Sendable {
        let lesson: KeypadLesson
        let releases: Releases
        let opening: LessonOpening
        let planning: LessonPlanning
        let isRollDue: Bool
        let summaries: [UUID: KeypadMarks.Summary]
        /// The period's marks of the pupils whose cells are asked for; none for a substitute, who knows this lesson alone.
        let marks: [UUID: [WorkMark]]

        init(_ visit: Visit, named: NamedLesson?, chosen: UUID?, in tx: borrowing Transaction) throws {
            let lesson = try KeypadLesson(visit, named: named, isWriting: false, in: tx)
            let learners = lesson.learners
            let day = lesson.key.day
            self.lesson = lesson
            let counted: [UUID] = learners.counted(from: day, to: day)
            let given: KeypadMarks = KeypadMarks(learners, lesson.slot.subject, on: day, today: visit.today)
            let queries: [SQL] = [Releases.query(of: counted, from: day, to: day)] + given.queries
            planning = try LessonPlanning(
                lesson.key, lesson.slot.subject, due: lesson.written?.due, learners, visit, prefetching: queries, in: tx)
            releases = try Releases(of: counted, from: day, to: day, in: tx)
            opening = try LessonOpening(
                lesson.key, lesson.slot, learners, cells: lesson.cells, lesson.notes, releases, planning, visit, in: tx)
            isRollDue = lesson.begins <= visit.now && !planning.classes.source.isCalled
            let asksAll: Bool = visit.isAsked(KeypadPage.query.cells)
            let redrawn: [UUID] = learners.pupils.map(\.id).filter { asksAll || $0 == chosen }
            (summaries, marks) = try given.read(inFull: redrawn, in: tx)
        }

        private var hints: AwayHints { opening.hints }

        /// Whether «Все были» is offered beside the strip: the gates leave a doubt, and the teacher has not said who is absent.
        func offersRoll(at now: Date) -> Bool {
            guard lesson.begins <= now, !planning.classes.source.areAllPresent, absentCount == 0 else { return false }
            return !hints.all.isEmpty || hints.dataMissingSince != nil && !isRollDue
        }

        private var absentCount: Int {
            lesson.learners.pupils.count { [.absent, .excused].contains(lesson.cell(of: $0.id, place: LessonWork.first).attendance) }
        }

        func strip(_ visit: Visit) -> Strip {
            let all = lesson.learners.pupils
            let missing: [LessonOpening.Missing] = opening.missing(naming: shownNames, visit)
            if let first = missing.first, lesson.lock.mayWrite {
                return Strip(
                    text: first.cause, names: first.names, more: Array(missing.dropFirst()), key: "absent", button: opening.button(visit),
                    hereButton: opening.hereButton(visit))
            }
            if lesson.begins > visit.now { return Strip(text: visit.tr("This lesson has not begun yet")) }
            let gap: String = hints.dataMissingSince.map { GateCoverage.words(missingSince: $0, visit) + ". " } ?? ""
            if isRollDue, lesson.lock.mayWrite {
                return Strip(
                    text: hints.haveAllEntered ? visit.tr("Everybody has entered the school") : gap + visit.tr("Who is absent?"),
                    key: "present", button: visit.tr("Everybody was there"))
            }
            let absent: Int = absentCount
            return Strip(text: isRollDue ? visit.tr("Who is absent?") : visit.tr("In the lesson: %@ of %@", all.count - absent, all.count))
        }

        func lateStrip(_ visit: Visit) -> Strip? {
            guard lesson.lock.mayWrite else { return nil }
            return opening.late(visit).first.map { Strip(text: $0.cause, names: $0.names, key: "late", button: visit.tr("Mark «оп»")) }
        }

        func pupil(_ child: ChildRecord, isChosen: Bool, _ visit: Visit) -> Pupil {
            let cells = PressKey.inputs.cells
            let filled = lesson.filledPlaces(of: child.id).map { (place: $0, entry: lesson.cell(of: child.id, place: $0)) }
            let hint: AwayHints.Hint? = hints.all.first { $0.pupil.id == child.id }
            return Pupil(
                id: child.id, surname: child.name?.surname ?? child.pupilCode,
                given: [child.name?.given, child.distinction].compactMap(\.self).joined(separator: " "),
                signs: filled.isEmpty ? unwritten(child.id, hint, visit) : filled.flatMap { Self.signs($0.entry) },
                isAway: hint != nil, isUnseen: hint?.cause == .noEntry, isLate: hints.latecomers.contains { $0.pupil.id == child.id },
                standing: standing(of: child, visit), comment: filled.first { $0.entry.mark != nil }?.entry.comment,
                seen: filled.map { Hidden(name: cells.was(cells.cell(child.id, place: $0.place).name).name, value: $0.entry.text) },
                remarks: lesson.hasRemarks(for: child.id, visit) ? lesson.remarks(of: child.id) : nil, isChosen: isChosen)
        }

        private static func signs(_ entry: CellEntry) -> [Sign] {
            [
                RegisterSign.text(entry.attendance, entry.reason).map { Sign(text: $0, isWord: true) },
                entry.mark.map { Sign(text: $0, isBad: MarkValue.hasFailing($0), hasComment: entry.comment != nil) },
                entry.owed.map { Sign(text: $0.sign) },
            ].compactMap(\.self)
        }

        /// Returns the hint beside a pupil who has no entry in the lesson: «здесь», a release, a period at home, or a probable absence.
        private func unwritten(_ pupil: UUID, _ hint: AwayHints.Hint?, _ visit: Visit) -> [Sign] {
            if hint == nil, lesson.isOnlySeen(pupil) { return [Sign(text: visit.tr("is here"), isWord: true)] }
            if releases.release(of: pupil, from: lesson.slot.subject, on: lesson.key.day) != nil {
                return [Sign(text: Release.sign, isWord: true, meaning: visit.tr("released"))]
            }
            guard let hint else {
                return lesson.home.words(about: pupil, visit).map { [Sign(text: visit.tr("at home"), isWord: true, meaning: $0)] } ?? []
            }
            let unexplained: String =
                hint.cause == .goneOut
                ? visit.tr("passed the gate at %@", hint.exit?.text ?? visit.tr("an unknown time"))
                : hint.cause == .noEntry ? visit.tr("no entry at the turnstile") : visit.tr("missed an earlier lesson")
            let meaning: String = lesson.notes.byPupil[pupil].map { AbsenceWords.reason(of: $0, visit) } ?? unexplained
            return [Sign(text: hint.sign + "?", isWord: true, meaning: meaning)]
        }

        private func standing(of child: ChildRecord, _ visit: Visit) -> String {
            if let gone = lesson.learners.roll.departure(of: child, visit) { return gone }
            let day: Day = lesson.key.day
            guard lesson.learners.only == nil, lesson.learners.counts(for: child.id, from: day, to: day) else { return "" }
            guard let own = summaries[child.id], !own.values.isEmpty else { return visit.tr("no marks") }
            let shown = (own.values.count > 6 ? "… " : "") + own.values.suffix(6).joined(separator: ", ")
            return own.average.text(visit.language).map { visit.tr("marks %@; average %@", shown, $0) }
                ?? visit.tr("marks %@", shown)
        }
    }
}
