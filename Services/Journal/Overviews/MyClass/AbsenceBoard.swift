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
        /// Says that he is at school in spite of the note, or that the note excuses nothing.
        let warning: String?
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
    struct Reading: Sendable {
        let today: ClassToday
        /// The class's pupils, and then those whom an order will move into it.
        let pupils: [ChildRecord]
        let notes: [AbsenceNote]
        /// Who has let pupils go.
        let staff: [UUID: PersonRecord]

        /// - Parameter coming: the notes about pupils whom an order will move into the class.
        init(_ today: ClassToday, coming: [AbsenceNote] = [], in tx: borrowing Transaction) throws {
            let others: [AbsenceNote] = coming.filter { note in !today.members.contains { $0.id == note.personID } }
            let givers: [UUID] = Set((today.notes + others).filter { $0.leavesAt != nil }.map(\.writtenBy)).sorted()
            self.today = today
            pupils = try today.members + (others.isEmpty ? [] : Directory.children(Set(others.map(\.personID)).sorted(), in: tx))
            notes = today.notes + others
            staff = try givers.isEmpty ? [:] : Directory.people(givers, in: tx)
        }

        init(withComingPupilsOf record: ClassRecord, _ visit: Visit, in tx: borrowing Transaction) throws {
            let coming: [AbsenceNote] = try AbsenceNote.ofComingPupils(of: record, from: visit.today, in: tx)
            try self.init(ClassToday.of(record, on: visit.today, visit.zone, in: tx), coming: coming, in: tx)
        }
    }

    /// Says that a pupil whose note covers the whole of today is at school; nil otherwise.
    static func presence(_ day: PupilDay, _ visit: Visit) -> String? {
        let time: TimeOfDay = visit.zone.timeOfDay(of: visit.now)
        guard case .here(let since) = day.place(at: time), day.runningNotes(at: time).contains(where: \.term.isWholeDays) else {
            return nil
        }
        return since.map { visit.tr("at school since %@, although recorded as absent", $0.text) }
            ?? visit.tr("at school, although recorded as absent")
    }

    /// - Parameter origin: the page that shows the board, and to which its forms lead back.
    init(_ read: Reading, of schoolClass: UUID, shownOn origin: AbsenceOrigin, _ form: FormRenderer) {
        let today: ClassToday = read.today
        let visit: Visit = form.visit
        let inputs: StaffAbsenceForms.Fields = StaffAbsenceForms.inputs
        let day: Day = origin.day ?? visit.today
        let isAsked: Bool = form.typed != nil && visit.path.hasSuffix("/reasons")
        let own: FormRenderer = form.ifSent(isAsked)
        let details: AbsenceOrigin.Details = AbsenceOrigin.details
        let dropped: Day? = form.typed == nil && origin.day == nil ? visit.query(details.dropped) : nil
        let restored: [UUID]? = dropped == nil ? nil : visit.query(details.pupil).map { [$0] }
        let ticked: [UUID] = (form.typed != nil ? own.reader?[inputs.pupils] : restored ?? visit.query(inputs.pupils)) ?? []
        let proposed: AbsenceNoteReason = (dropped == nil ? nil : visit.query(details.reason)) ?? .illness
        let chosen: AbsenceNoteReason? = own.reader?[inputs.reason] ?? proposed
        let hasRegister: Bool = today.timetable.schoolDays.routine(of: schoolClass, on: visit.today) == nil
        let valid: [AbsenceFields.Pick] = AbsenceNoteReason.allCases.map {
            AbsenceFields.Pick(value: $0.rawValue, title: AbsenceWords.title($0, visit), isChosen: $0 == chosen)
        }
        let invalid: AbsenceFields.Pick = AbsenceFields.Pick(
            value: AbsenceReason.notValid.rawValue, title: visit.tr("No valid reason"), isChosen: chosen == nil)
        let notes: [AbsenceNote] = read.notes + today.voidNotes(on: day)
        entries = read.pupils.flatMap { (pupil: ChildRecord) -> [Entry] in
            notes.filter { $0.personID == pupil.id && origin.lists($0, today: visit.today) }.sorted { $0.term.from < $1.term.from }
                .map { Self.entry($0, of: pupil, read, in: schoolClass, origin, form) }
        }
        earlier = origin == .list ? nil : Routes.address("/journal/classes/{class}/absences", schoolClass)
        address = Routes.address("/journal/classes/{class}/reasons", schoolClass, query: origin.query)
        pupils = today.members.map { Pupil(id: $0.id.text, name: $0.listedName, isTicked: ticked.contains($0.id)) }
        wrongPupils = own.errors[inputs.pupils]
        reasons = valid + (hasRegister ? [invalid] : [])
        wrongReason = own.errors[inputs.reason]
        from = own.field(inputs.days.first, day)
        until = own.field(inputs.days.last, dropped)
        isOpen = isAsked || !ticked.isEmpty
    }

    private static func entry(
        _ note: AbsenceNote, of pupil: ChildRecord, _ read: Reading, in schoolClass: UUID, _ origin: AbsenceOrigin, _ form: FormRenderer
    ) -> Entry {
        let visit: Visit = form.visit
        let own: PupilDay? = read.today.pupils.first { $0.child.id == pupil.id }?.day
        let running: [AbsenceNote] =
            own.map { $0.runningNotes(at: visit.zone.timeOfDay(of: visit.now)) + read.today.voidNotes(on: visit.today) } ?? []
        let isRunning: Bool = running.contains { $0.id == note.id }
        let isVoid: Bool = read.today.voidNotes(on: origin.day ?? visit.today).contains { $0.id == note.id }
        var why: String = AbsenceWords.reason(note.reason, visit)
        var when: String = AbsenceWords.term(of: note, visit)
        if let time = note.leavesAt?.text {
            let facts: [String?] = [
                AbsenceWords.day(note.term.from, visit), note.reason == .other ? nil : why, read.staff[note.writtenBy]?.name.initials,
            ]
            when = facts.compactMap(\.self).joined(separator: ", ")
            why = pupil.gender == .female ? visit.tr("she is let go from %@", time) : visit.tr("he is let go from %@", time)
        }
        let presence: String? = isRunning ? own.flatMap { Self.presence($0, visit) } : nil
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
            name: pupil.listedName, why: why, when: when, isByParent: !note.isByTeacher,
            warning: isVoid ? visit.tr("excuses nothing, but cancels meals") : presence, arrival: isRunning ? arrival : nil,
            withdrawal: note.isByTeacher ? withdrawal : nil,
            shortening: note.isByTeacher && note.term.from < note.term.until ? shortening : nil)
    }
}
