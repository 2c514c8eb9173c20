import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which a class teacher confirms notes and explains absences. Every form is idempotent.
struct ClassForms {
    /// The fields of the form that gives a reason for a pupil's absence.
    struct Fields: Inputs {
        let pupil = Input.identifier("pupil", .tr("Pupil")).explained(.tr("Choose a pupil."))
        let reason = Input.choice("reason", of: AbsenceReason.allCases)
        let days = PeriodInput(
            Input.day("from", .tr("From")).within(days: -400...400), .day("until", .tr("To")), maximumDays: AbsenceInputs.longest,
            error: .tr("The last day: not before the first, and at most three months later."))
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    /// The outcome of a form, which the next page reports.
    enum Done: String, CaseIterable {
        case confirmed, reason, nothing, settled, recorded

        static let input = Input.choice("done", of: allCases)

        var words: String {
            switch self {
            case .confirmed: "Confirmed; the parents see it."
            case .reason: "The reason stands in the register."
            case .nothing: "Nothing was missed in these days."
            case .recorded: "The absence is recorded."
            case .settled: "It is set right."
            }
        }
    }

    /// Confirms the absence note that the path names or, with `isAll`, all pending notes of the class.
    func confirm(_ visit: Visit, isAll: Bool) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let id: UUID? = isAll ? nil : try visit.uuid("note")
        try await database.transaction { [outbox] tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx) else { throw Problem.notFound }
            let members: [ChildRecord] = try Directory.pupils(of: schoolClass, in: tx)
            let pupils: [UUID] = members.map(\.id)
            let found: [AbsenceNote] = try AbsenceNote.rows(
                """
                person_id = any(\(pupils))
                    and (\(id)::uuid is null and confirmed_by is null and until_on >= \(visit.today - ClassToday.back) or id = \(id))
                    and not ended order by id for update
                """, in: tx)
            let deferred: Set<UUID> = ClassToday.forNextSchool(among: found, of: members, today: visit.today)
            let notes: [AbsenceNote] = found.filter { !deferred.contains($0.id) }
            guard isAll || !notes.isEmpty else { throw Problem.notFound }
            let timetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: tx)
            for note in notes { try note.confirm(by: visit.viewer.personID, timetable, at: visit.now, in: tx, outbox: outbox) }
        }
        return Self.back(schoolClass, .confirmed)
    }

    /// Sets the reason for a pupil's absences within a range of days (AB-1). For a valid reason that reaches today or
    /// later it also creates a confirmed note, whose event informs the other services.
    /// So it does for past days without a timetable, which have no register.
    func giveReason(_ visit: Visit) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let (pupil, reason, days) = try await visit.formReader().read(Self.inputs.pupil, Self.inputs.reason, Self.inputs.days)
        let term = AbsenceTerm(from: days.lowerBound, until: days.upperBound)
        let done: Done = try await database.transaction { [outbox] tx -> Done in
            guard let record = try Directory.schoolClass(schoolClass, in: tx),
                try Directory.pupils(of: schoolClass, in: tx).contains(where: { $0.id == pupil })
            else { throw Problem.notFound }
            let count = try GiveReason(person: pupil, term: term, reason: reason, replaces: true).run(in: tx, outbox: outbox)
            let timetable = try SchoolTimetable.of(school: record.schoolID, only: schoolClass, in: tx)
            let isUnlisted: Bool = days.contains { timetable.hasUnlistedLessons(schoolClass, on: $0) }
            guard term.until >= visit.today || isUnlisted, reason != .notValid else { return count > 0 ? .reason : .nothing }
            let note = SendAbsenceNote(
                id: .v7(at: visit.now), child: pupil, schoolClass: schoolClass,
                text: AbsenceText(term: term, reason: reason == .illness ? .illness : .other, words: nil), by: visit.viewer.personID,
                isConfirmed: true)
            let isChanged: Bool = try note.run(timetable, at: visit.now, in: tx, outbox: outbox) || count > 0
            return isUnlisted ? .recorded : isChanged ? .reason : .nothing
        }
        return Self.back(schoolClass, done)
    }

    /// BY-08: resolves a discrepancy between gate, register and notes with one press.
    func settle(_ visit: Visit) async throws -> Answer {
        try await changeDay(visit) { [outbox] pupil, record, tx in
            try SettleDiscrepancy(child: pupil, schoolClass: record, zone: visit.zone, by: visit.viewer.personID)
                .run(at: visit.now, in: tx, outbox: outbox)
        }
    }

    /// Records that a pupil is at school without his card, or takes that back.
    func recordSighting(_ visit: Visit, isSeen: Bool) async throws -> Answer {
        try await changeDay(visit) { [outbox] pupil, record, tx in
            try RecordSighting.run(of: pupil, in: record, isSeen: isSeen, at: visit.now, tx, outbox)
        }
    }

    /// Changes the day of the path's pupil, who must be in the path's class.
    private func changeDay(
        _ visit: Visit, _ change: @escaping @Sendable (UUID, ClassRecord, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let schoolClass = try visit.uuid("class")
        let pupil = try visit.uuid("pupil")
        try await database.transaction { tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx),
                try Directory.pupils(of: schoolClass, in: tx).contains(where: { $0.id == pupil })
            else { throw Problem.notFound }
            try change(pupil, record, tx)
        }
        return Self.back(schoolClass, .settled)
    }

    private static func back(_ schoolClass: UUID, _ done: Done) -> Answer {
        .seeOther(Routes.address("/journal/classes/{class}/today", schoolClass, query: ["done": done.rawValue]))
    }
}
