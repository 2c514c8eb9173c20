import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the form by which staff enter an absence, and those that end one. All are idempotent.
struct StaffAbsenceForms {
    struct Fields: Inputs {
        let pupils: Input<[UUID]> = Input.identifier("pupil", .tr("Pupil")).many
        /// Nil stands for an absence without a valid reason.
        let reason: Input<AbsenceNoteReason?> = Input<AbsenceNoteReason?>.choice(
            "reason", among: AbsenceNoteReason.allCases.map { ($0.rawValue, $0, nil) } + [(AbsenceReason.notValid.rawValue, nil, nil)])
        let days: PeriodInput = PeriodInput(
            Input.day("from", .tr("Day")).within(days: -400...400), .day("until", .tr("Until (if several days)")),
            maximumDays: AbsenceInputs.longest, mayBeOneDay: true,
            error: .tr("The last day: not before the first, and at most three months later."))
    }

    static let inputs: Fields = Fields()
    static let lastDay: Input<Day> = Input.day("until", .tr("The last day away"))
    let database: Database
    let outbox: Outbox

    /// Allows a route to those who give the class's reasons, and to today's substitute of its class teacher.
    static let keepers: RouteSubject = .resolved { visit, tx in
        let id: UUID = try visit.uuid("class")
        guard let record = try Directory.schoolClass(id, in: tx) else { return nil }
        let today: Day = try Directory.zone(of: record.schoolID, in: tx).day(of: visit.now)
        if try Directory.decide(visit.viewer, .giveReasons, about: .schoolClass(id), on: today, in: tx) == .allowed {
            return .schoolClass(id)
        }
        return try ClassSubstitute.classes(of: visit.viewer, on: today, in: tx).contains { $0.id == id } ? .oneself : nil
    }

    func enter(_ visit: Visit) async throws -> Answer {
        let schoolClass: UUID = try visit.uuid("class")
        let (pupils, reason, days) = try await visit.formReader().read(Self.inputs.pupils, Self.inputs.reason, Self.inputs.days)
        guard !pupils.isEmpty else { throw FieldErrors(Self.inputs.pupils, visit.tr("Choose a pupil.")) }
        let outcome: EnterAbsence.Outcome = try await database.transaction { [outbox] tx in
            guard let record = try Directory.schoolClass(schoolClass, in: tx),
                Set(pupils).isSubset(of: try Directory.pupils(of: schoolClass, in: tx).map(\.id))
            else { throw Problem.notFound }
            if days.lowerBound > visit.today, try !Set(pupils).isSubset(of: Self.staying(in: schoolClass, on: days.lowerBound, tx)) {
                throw FieldErrors(Self.inputs.days.first, visit.tr("By an order, the pupil is not in this class on that day."))
            }
            return try EnterAbsence(of: pupils, in: record, days: days, reason: reason, by: visit.viewer.personID)
                .run(at: visit.now, visit.zone, in: tx, outbox: outbox)
        }
        let done: ClassForms.Done = outcome.note != nil ? .recorded : outcome.lessons > 0 ? .reason : .nothing
        return AbsenceOrigin(of: visit).back(
            to: schoolClass, done, note: outcome.note, pupil: pupils.count == 1 ? outcome.note?.personID : nil)
    }

    func shorten(_ visit: Visit) async throws -> Answer {
        let last: Day = try await visit.formReader().read(Self.lastDay)
        return try await end(visit, .shortened) { [outbox] ending, tx in
            let term: AbsenceTerm = ending.note.term
            guard ending.note.isByTeacher, ending.note.state != .withdrawn else { throw Problem.notFound }
            guard term.takesIn(last) else {
                let days: String = visit.format.days(term.from, term.until)
                throw FieldErrors(Self.lastDay, visit.tr("Choose one of the recorded days: %@. Record further days anew.", days))
            }
            return try ending.shorten(to: last, in: tx, outbox: outbox)
        }
    }

    /// Withdraws a staff entry. A parent's note is the parent's to withdraw.
    func withdraw(_ visit: Visit) async throws -> Answer {
        try await end(visit, .withdrawn) { [outbox] ending, tx in
            guard ending.note.isByTeacher else { throw Problem.notFound }
            return try ending.withdraw(in: tx, outbox: outbox)
        }
    }

    func arrive(_ visit: Visit) async throws -> Answer {
        let (note, dropped) = try await database.transaction { [outbox] tx in
            try EndAbsence.named(by: visit, in: tx).arrive(in: tx, outbox: outbox)
        }
        let asked: AbsenceOrigin = AbsenceOrigin(of: visit)
        // Canteen's page cannot offer to restore the coming days.
        let origin: AbsenceOrigin = asked.day != nil && dropped ?? visit.today > visit.today ? .list : asked
        let last: Day? = note.term.isWholeDays ? dropped : nil
        return origin.back(to: try visit.uuid("class"), .came, note: note, pupil: note.personID, dropped: last)
    }

    /// Returns the pupils who belong to a class on a day, by the orders that are entered.
    static func staying(in schoolClass: UUID, on day: Day, _ tx: borrowing Transaction) throws -> [UUID] {
        try Directory.stays(inClasses: [schoolClass], includingComing: true, in: tx).filter { $0.includes(day) }.map(\.personID)
    }

    private func end(
        _ visit: Visit, _ done: ClassForms.Done, _ step: @escaping @Sendable (EndAbsence, borrowing Transaction) throws -> AbsenceNote
    ) async throws -> Answer {
        let note: AbsenceNote = try await database.transaction { tx in try step(EndAbsence.named(by: visit, in: tx), tx) }
        return AbsenceOrigin(of: visit).back(to: try visit.uuid("class"), done, note: note)
    }
}

extension EndAbsence {
    /// Locks the path's note, which must be of the path's class.
    static func named(by visit: Visit, in tx: borrowing Transaction) throws -> EndAbsence {
        guard let record = try Directory.schoolClass(visit.uuid("class"), in: tx),
            let ending = try EndAbsence(visit.uuid("note"), in: record, by: visit.viewer.personID, at: visit.now, visit.zone, tx)
        else { throw Problem.notFound }
        return ending
    }
}
