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
        /// Each of them, so that the table can drop a name once his cell is saved.
        var pupils: [Named] = []
    }

    /// A pupil with his name, or with the title of his button.
    struct Named: Encodable, Sendable, Equatable {
        let pupil: UUID
        let title: String
    }

    /// The forms that send the keypad's keys from the gradebook's table.
    struct Recording: Encodable, Sendable, Equatable {
        let address: String
        let button: String
        let hereButton: String?
        /// The buttons that say that one pupil who has gone out is back.
        let returns: [Named]
        let fields: [KeypadPage.Hidden]
    }

    struct Shown: Encodable, Sendable, Equatable {
        let homework: String?
        let missing: [Missing]
        let late: [Missing]
        let seen: [Named]
        /// What the gates say where nobody is missing.
        let gates: String?
        /// Nil if nobody is named or the lesson is closed.
        let recording: Recording?
        /// The fields that tell «Все были» whom the page has named.
        let rollFields: [KeypadPage.Hidden]
    }

    let hints: AwayHints
    /// Nil if no homework is written down for the lesson, and the subject has had none lately.
    let homework: String?
    /// The pupils about whom the lesson holds only a teacher's «здесь», unless they have gone out since.
    let seen: [ChildRecord]
    private let learners: Learners
    private let key: LessonKey
    private let named: NamedLesson

    /// Its queries have been sent with those of `planning`.
    init(
        _ key: LessonKey, _ slot: SchoolTimetable.Slot, _ learners: Learners, cells: [UUID: LessonCells], _ notes: NotesOfLesson,
        _ releases: Releases, _ planning: LessonPlanning, _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        let open: [ChildRecord] = learners.pupils.filter { pupil in
            cells[pupil.id]?.isEmpty != false && releases.release(of: pupil.id, from: slot.subject, on: key.day) == nil
        }
        hints = AwayHints(
            try DaysAtLesson(key, learners, visit, in: tx), pupils: learners.pupils, open: open, cells: cells, notes,
            areAllPresent: planning.classes.source.areAllPresent)
        let doubted: [UUID] = hints.all.map(\.pupil.id)
        seen = open.filter { cells[$0.id]?.seenAt != nil && !doubted.contains($0.id) }
        homework = planning.due.map { $0.isEmpty ? visit.tr("nothing was set") : $0.joined(separator: " · ") }
        self.learners = learners
        self.key = key
        named = NamedLesson(key, subject: slot.subject)
    }

    /// - Parameter most: how many pupils are named for one cause. Those who have gone out or have no entry are all named.
    func missing(naming most: Int = .max, _ visit: Visit) -> [Missing] {
        Dictionary(grouping: hints.all, by: \.cause).sorted { $0.key < $1.key }.map { cause, own in
            let shown: Int = cause <= .noEntry ? own.count : most
            let pupils: [Named] = own.map { Named(pupil: $0.pupil.id, title: name(of: $0.pupil, at: $0.exit)) }
            let names: String = pupils.prefix(shown).map(\.title).joined(separator: ", ")
            return Missing(
                cause: Self.words(cause, isOne: own.count == 1, visit),
                names: own.count > shown ? visit.tr("%@ and %@ more", names, own.count - shown) : names, pupils: pupils)
        }
    }

    /// Returns the pupils with «н» who have come in since the bell; empty if there are none.
    func late(_ visit: Visit) -> [Missing] {
        guard !hints.latecomers.isEmpty else { return [] }
        let names: [String] = hints.latecomers.map { name(of: $0.pupil, at: $0.entered) }
        return [Missing(cause: visit.tr("An entry after the bell:"), names: names.joined(separator: ", "))]
    }

    /// Whether the table may offer the absence from a pupil's note: not once he is known to be at school.
    func offersNote(of pupil: UUID) -> Bool { !hints.cameDespiteNote.contains(pupil) }

    /// Returns what the table says beside the name of a pupil whose parents' note covers the lesson.
    func words(about note: AbsenceNote, of pupil: UUID, _ visit: Visit) -> String {
        let reason: String = AbsenceWords.reason(of: note, visit)
        return hints.cameDespiteNote.contains(pupil) ? visit.tr("%@, but seen at school today", reason) : reason
    }

    /// Returns the title of the button that records the absences of all who are named.
    func button(_ visit: Visit) -> String {
        let isOne: Bool = hints.all.count == 1
        if !hints.unseen.isEmpty {
            guard isOne, let gender = hints.unseen.first?.gender else { return visit.tr("They are not here") }
            return gender == .female ? visit.tr("She is not here") : visit.tr("He is not here")
        }
        if hints.all.allSatisfy({ $0.cause == .note }) { return isOne ? visit.tr("Mark by the note") : visit.tr("Mark by the notes") }
        guard hints.all.allSatisfy({ $0.sign == "н" }) else { return visit.tr("Mark as absent") }
        return isOne ? visit.tr("Mark «н»") : visit.tr("Mark them «н»")
    }

    /// Returns the title of «Они здесь»; nil if nobody lacks an entry. One pupil among others is called by name.
    func hereButton(_ visit: Visit) -> String? {
        let unseen: [ChildRecord] = hints.unseen
        guard let first = unseen.first else { return nil }
        if unseen.count == 1, hints.all.count > 1 { return visit.tr("%@ is here", name(of: first)) }
        guard unseen.count == 1, let gender = first.gender else { return visit.tr("They are here") }
        return gender == .female ? visit.tr("She is here") : visit.tr("He is here")
    }

    /// Returns the lines for the gradebook's table.
    func shown(isShut: Bool, _ visit: Visit) -> Shown {
        let inputs: KeypadInputs = PressKey.inputs
        func fields(_ name: String, _ values: [String]) -> [KeypadPage.Hidden] { values.map { KeypadPage.Hidden(name: name, value: $0) } }
        let away: [KeypadPage.Hidden] =
            fields(inputs.away.name, hints.all.map(\.pupil.id.text)) + fields(inputs.shown.name, ["\(Self.moment(of: visit))"])
        let sent: [[KeypadPage.Hidden]] = [
            fields(inputs.token.name, [UUID.v7(at: visit.now).text]), fields(inputs.teacher.name, [visit.viewer.personID.text]),
            fields(inputs.isFromTable.name, ["1"]), away, fields(inputs.unseen.name, hints.unseen.map(\.id.text)),
            fields(inputs.came.name, hints.latecomers.map(\.pupil.id.text)), named.hiddenFields,
        ]
        let returns: [Named] = hints.all.filter { $0.cause == .goneOut }.map {
            Named(pupil: $0.pupil.id, title: visit.tr("%@ is here", name(of: $0.pupil)))
        }
        let recording: Recording = Recording(
            address: learners.keypadAddress(key.day, key.number), button: button(visit), hereButton: hereButton(visit), returns: returns,
            fields: Array(sent.joined()))
        let gap: String? = hints.dataMissingSince.map { GateCoverage.words(missingSince: $0, visit) }
        return Shown(
            homework: homework, missing: missing(visit), late: late(visit), seen: seen.map { Named(pupil: $0.id, title: name(of: $0)) },
            gates: hints.all.isEmpty ? gap : nil,
            recording: hints.all.isEmpty && hints.latecomers.isEmpty && seen.isEmpty || isShut ? nil : recording,
            rollFields: hints.all.isEmpty ? [] : away)
    }

    /// Returns the value of the field `shown`.
    static func moment(of visit: Visit) -> Int { Int(visit.now.timeIntervalSince1970) }

    private func name(of pupil: ChildRecord, at time: TimeOfDay? = nil) -> String {
        let surname: String? = pupil.name?.surname
        let hasNamesake: Bool = learners.pupils.count { $0.name?.surname == surname } > 1
        let name: String = surname.map { hasNamesake ? pupil.listedName : $0 } ?? pupil.pupilCode
        return time.map { "\(name) (\($0.text))" } ?? name
    }

    /// The words for one pupil have no verb, which in Russian would need a gender.
    static func words(_ cause: PupilDay.Doubt, isOne: Bool, _ visit: Visit) -> String {
        switch cause {
        case .goneOut: isOne ? visit.tr("An exit from the school:") : visit.tr("Have gone out of the school:")
        case .noEntry: isOne ? visit.tr("No entry into the school:") : visit.tr("Have not entered the school:")
        case .missedLesson(let number): isOne ? visit.tr("An absence from lesson %@:", number) : visit.tr("Missed lesson %@:", number)
        case .note: visit.tr("Away by a note or a staff entry:")
        case .trip: visit.tr("On a trip:")
        }
    }
}
