import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The two lines with which the gradebook and the keypad open a lesson: the homework that is due, and who is missing and why.
struct LessonOpening: Sendable {
    /// The pupils who seem absent for one cause.
    struct Missing: Encodable, Sendable, Equatable {
        let cause: String
        let names: String
    }

    /// The form that records the absences, as the keypad's key `absent`.
    struct Recording: Encodable, Sendable, Equatable {
        let address: String
        let button: String
        let fields: [KeypadPage.Hidden]
    }

    struct Shown: Encodable, Sendable, Equatable {
        let homework: String?
        let missing: [Missing]
        /// What the gates say where nobody is missing.
        let gates: String?
        /// Nil if nobody is missing or the lesson is closed.
        let recording: Recording?
    }

    let hints: AwayHints
    /// Nil if no homework is written down for the lesson, and the subject has had none lately.
    let homework: String?
    private let learners: Learners
    private let key: LessonKey
    private let named: NamedLesson

    /// Its queries have been sent with those of `planning`.
    init(
        _ key: LessonKey, _ slot: SchoolTimetable.Slot, _ learners: Learners, cells: [UUID: LessonCells], _ notes: NotesOfLesson,
        _ home: LessonAtHome,
        _ releases: Releases, _ planning: LessonPlanning, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let open: [ChildRecord] = learners.pupils.filter { pupil in
            let isEmpty: Bool = cells[pupil.id].map { own in LessonWork.places.allSatisfy { own.entry(of: $0) == .empty } } ?? true
            return isEmpty && releases.release(of: pupil.id, from: slot.subject, on: key.day) == nil
        }
        hints = try AwayHints(key, learners, open: planning.classes.source.areAllPresent ? [] : open, notes, home, visit, in: tx)
        homework = planning.due.map { $0.isEmpty ? visit.tr("nothing was set") : $0.joined(separator: " · ") }
        self.learners = learners
        self.key = key
        named = NamedLesson(key, subject: slot.subject)
    }

    /// - Parameter most: how many pupils are named for one cause.
    func missing(naming most: Int = .max, _ visit: Visit) -> [Missing] {
        Dictionary(grouping: hints.all, by: \.cause).sorted { $0.key < $1.key }.map { cause, own in
            let names: String = own.prefix(most).map { name(of: $0.pupil) }.joined(separator: ", ")
            return Missing(
                cause: Self.words(cause, isOne: own.count == 1, visit),
                names: own.count > most ? visit.tr("%@ and %@ more", names, own.count - most) : names)
        }
    }

    /// Whether the table may offer the absence from a pupil's note: not once he is known to be at school.
    func offersNote(of pupil: UUID) -> Bool { !hints.cameDespiteNote.contains(pupil) }

    /// Returns what the table says beside the name of a pupil whose parents' note covers the lesson.
    func words(about note: AbsenceNote, of pupil: UUID, _ visit: Visit) -> String {
        let reason: String = AbsenceWords.reason(of: note, visit)
        return hints.cameDespiteNote.contains(pupil) ? visit.tr("%@, but seen at school today", reason) : reason
    }

    func button(_ visit: Visit) -> String {
        let isOne: Bool = hints.all.count == 1
        if hints.all.allSatisfy({ $0.cause == .note }) { return isOne ? visit.tr("Mark by the note") : visit.tr("Mark by the notes") }
        guard hints.all.allSatisfy({ $0.sign == "н" }) else { return visit.tr("Mark as absent") }
        return isOne ? visit.tr("Mark «н»") : visit.tr("Mark them «н»")
    }

    /// Returns the lines for the gradebook's table.
    func shown(isShut: Bool, _ visit: Visit) -> Shown {
        let inputs: KeypadInputs = PressKey.inputs
        let sent: [(name: String, value: String)] =
            [
                (inputs.key.name, "absent"), (inputs.token.name, UUID.v7(at: visit.now).text),
                (inputs.teacher.name, visit.viewer.personID.text), (inputs.isFromTable.name, "1"),
            ] + hints.all.map { (inputs.away.name, $0.pupil.id.text) }
        let recording: Recording = Recording(
            address: learners.keypadAddress(key.day, key.number), button: button(visit),
            fields: sent.map { KeypadPage.Hidden(name: $0.name, value: $0.value) } + named.hiddenFields)
        let gap: String? = hints.dataMissingSince.map { GateCoverage.words(missingSince: $0, visit) }
        return Shown(
            homework: homework, missing: missing(visit), gates: hints.all.isEmpty ? gap : nil,
            recording: hints.all.isEmpty || isShut ? nil : recording)
    }

    private func name(of pupil: ChildRecord) -> String {
        guard let surname = pupil.name?.surname else { return pupil.pupilCode }
        return learners.pupils.count { $0.name?.surname == surname } > 1 ? pupil.listedName : surname
    }

    /// The words for one pupil have no verb, which in Russian would need a gender.
    private static func words(_ cause: AwayHints.Cause, isOne: Bool, _ visit: Visit) -> String {
        switch cause {
        case .noEntry: isOne ? visit.tr("No entry into the school:") : visit.tr("Have not entered the school:")
        case .missedLesson(let number): isOne ? visit.tr("An absence from lesson %@:", number) : visit.tr("Missed lesson %@:", number)
        case .note: visit.tr("Away by their parents' note:")
        case .trip: visit.tr("On a trip:")
        }
    }
}
