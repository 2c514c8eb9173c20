import Directory
import Events
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// Handles the forms by which a class teacher or a head confirms notes and says who is at school. Every form is idempotent.
struct ClassForms {
    let database: Database
    let outbox: Outbox

    /// The outcome of a form, which the next page reports.
    enum Done: String, CaseIterable {
        case confirmed, reason, nothing, settled, recorded, shortened, withdrawn, came, letGo

        static let input = Input.choice("done", of: allCases)

        var words: String {
            switch self {
            case .confirmed: "Confirmed; the parents see it."
            case .reason: "The reason stands in the register."
            case .nothing: "No absence in these days lacks this reason. Put «н» in the missed lessons first, then give the reason."
            case .recorded: "The absence is recorded."
            case .shortened: "The absence is shortened. Meals return on the days for which ordering is still open."
            case .withdrawn: "The record is undone."
            case .came: "The absence is over. Meals return on the days for which ordering is still open."
            case .letGo: "The guard sees the permission, and the parents are being told."
            case .settled: "It is set right."
            }
        }

        /// Returns the answer that the address asks for, with the pupil's name, the days dropped and who is at school after all.
        static func answer(_ today: ClassToday, _ visit: Visit) -> String? {
            guard let done = visit.query(input) else { return nil }
            let named: UUID? = visit.query(AbsenceOrigin.details.pupil)
            let name: String? = today.members.first { $0.id == named }.map { "\($0.listedName)." }
            let dropped: String? = visit.query(AbsenceOrigin.details.dropped).map { (last: Day) -> String in
                let days: String = last > visit.today ? visit.format.days(visit.today, last) : visit.format.date(last)
                return visit.tr("Days dropped: %@. If that was a mistake, the form below is filled in to record them again.", days)
            }
            let present: [String] = today.pupils.filter { done == .recorded && $0.child.id == named ?? $0.child.id }
                .compactMap { child, day in AbsenceBoard.presence(day, visit).map { "\(child.listedName): \($0)." } }
            return ([name, visit.tr(done.words), dropped].compactMap(\.self) + present).joined(separator: " ")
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
        return AbsenceOrigin.classPage.back(to: schoolClass, .confirmed)
    }

    /// BY-08: marks as present a pupil whom the gate has inside.
    func settle(_ visit: Visit) async throws -> Answer {
        try await changeDay(visit) { [outbox] pupil, record, tx in
            try SettleDiscrepancy(child: pupil, schoolClass: record, zone: visit.zone)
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
        return AbsenceOrigin.classPage.back(to: schoolClass, .settled)
    }
}
