import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// The partial `class/absences`: a class's absences with the buttons that end them, and the form that enters another.
struct AbsenceBoard: Encodable, Sendable, Equatable {
    struct Entry: Encodable, Sendable, Equatable {
        let name: String
        let why: String
        let when: String
        let isByParent: Bool
        /// The button that says that he has come; nil unless he is away by this note now.
        let arrival: Button?
        /// The address that withdraws a staff entry.
        let withdrawal: String?
        /// The form that shortens a staff entry of several days.
        let shortening: Shortening?
    }

    struct Button: Encodable, Sendable, Equatable {
        let address: String
        let title: String
    }

    struct Shortening: Encodable, Sendable, Equatable {
        let address: String
        let lastDay: Field
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let isTicked: Bool
    }

    let entries: [Entry]
    /// The address of the page that also lists past entries; nil on that page.
    let earlier: String?
    let address: String
    let pupils: [Pupil]
    let wrongPupils: String?
    let reasons: [AbsenceFields.Pick]
    let wrongReason: String?
    let from: Field
    let until: Field
    /// Whether the form is unfolded.
    let isOpen: Bool
}

extension AbsenceBoard {
    /// - Parameter origin: the page that shows the board, and to which its forms lead back.
    init(_ today: ClassToday, of schoolClass: UUID, shownOn origin: AbsenceOrigin, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let inputs: StaffAbsenceForms.Fields = StaffAbsenceForms.inputs
        let day: Day = origin.day ?? visit.today
        let isAsked: Bool = form.typed != nil && visit.path.hasSuffix("/reasons")
        let own: FormRenderer = form.ifSent(isAsked)
        let ticked: [UUID] = (form.typed != nil ? own.reader?[inputs.pupils] : visit.query(inputs.pupils)) ?? []
        let chosen: AbsenceNoteReason? = own.reader?[inputs.reason] ?? .illness
        let hasRegister: Bool = today.timetable.schoolDays.routine(of: schoolClass, on: visit.today) == nil
        let valid: [AbsenceFields.Pick] = AbsenceNoteReason.allCases.map {
            AbsenceFields.Pick(value: $0.rawValue, title: AbsenceWords.title($0, visit), isChosen: $0 == chosen)
        }
        let invalid: AbsenceFields.Pick = AbsenceFields.Pick(
            value: AbsenceReason.notValid.rawValue, title: visit.tr("No valid reason"), isChosen: chosen == nil)
        entries = today.members.flatMap { (pupil: ChildRecord) -> [Entry] in
            today.notes.filter { $0.personID == pupil.id && origin.lists($0, today: visit.today) }.sorted { $0.term.from < $1.term.from }
                .map { Self.entry($0, of: pupil, today, in: schoolClass, origin, form) }
        }
        earlier = origin == .list ? nil : Routes.address("/journal/classes/{class}/absences", schoolClass)
        address = Routes.address("/journal/classes/{class}/reasons", schoolClass, query: origin.query)
        pupils = today.members.map { Pupil(id: $0.id.text, name: $0.listedName, isTicked: ticked.contains($0.id)) }
        wrongPupils = own.errors[inputs.pupils]
        reasons = valid + (hasRegister ? [invalid] : [])
        wrongReason = own.errors[inputs.reason]
        from = own.field(inputs.days.first, day)
        until = own.field(inputs.days.last)
        isOpen = isAsked || !ticked.isEmpty
    }

    private static func entry(
        _ note: AbsenceNote, of pupil: ChildRecord, _ today: ClassToday, in schoolClass: UUID, _ origin: AbsenceOrigin, _ form: FormRenderer
    ) -> Entry {
        let visit: Visit = form.visit
        let running: [AbsenceNote] =
            today.pupils.first { $0.child.id == pupil.id }?.day.runningNotes(at: visit.zone.timeOfDay(of: visit.now)) ?? []
        let arrival: Button = Button(
            address: Routes.address("/journal/classes/{class}/absence-notes/{note}/arrival", schoolClass, note.id, query: origin.query),
            title: pupil.gender == .female ? visit.tr("She has come") : visit.tr("He has come"))
        let withdrawal: String = Routes.address(
            "/journal/classes/{class}/absence-notes/{note}/withdrawal", schoolClass, note.id, query: origin.query)
        let isRefused: Bool = visit.path.hasSuffix("/\(note.id.text)/last-day")
        let shortening: Shortening = Shortening(
            address: Routes.address("/journal/classes/{class}/absence-notes/{note}/last-day", schoolClass, note.id, query: origin.query),
            lastDay: form.ifSent(isRefused).field(StaffAbsenceForms.lastDay, note.term.until, id: "until-\(note.id.text)"))
        return Entry(
            name: pupil.listedName, why: AbsenceWords.reason(note.reason, visit), when: AbsenceWords.term(of: note, visit),
            isByParent: !note.isByTeacher, arrival: running.contains { $0.id == note.id } ? arrival : nil,
            withdrawal: note.isByTeacher ? withdrawal : nil,
            shortening: note.isByTeacher && note.term.from < note.term.until ? shortening : nil)
    }
}
