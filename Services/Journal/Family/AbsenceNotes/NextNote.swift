import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The missed lessons that a note for a part of a day has left unexplained, and the link to the form for them (JR-17).
struct NextNote: Encodable, Sendable, Equatable {
    let text: String
    let address: String

    /// Returns nil unless the user's latest note names lessons of today or an earlier day, and others of that day still need a note.
    static func after(
        _ notes: [AbsenceNote], of child: ChildRecord, in schoolClass: UUID, _ places: PupilPlaces?, _ snapshot: TimetableSnapshot,
        _ visit: Visit, in tx: borrowing Transaction
    ) throws -> NextNote? {
        let own: [AbsenceNote] = notes.filter { $0.writtenBy == visit.viewer.personID && !$0.isWithdrawn }
        guard let term = own.max(by: { $0.writtenAt < $1.writtenAt })?.term, !term.isWholeDays, term.from <= visit.today else { return nil }
        let day: Day = term.from
        let lessons: NoteLessons = try NoteLessons(of: child, in: schoolClass, on: day, corrected: nil, places, snapshot, in: tx)
        let missed: MissedPart.Proposal = try MissedPart.proposal(
            for: child.id, from: day, until: nil, lessons, notes: notes, lessons.snapshot, visit, in: tx)
        guard !missed.unexplained.isEmpty else { return nil }
        return NextNote(
            text: visit.tr("Still unexplained on %@: %@.", visit.format.date(day), lessons.titles(of: missed.unexplained, visit)),
            address: Routes.address("/journal/children/{child}/absence", child.id, query: ["day": day]))
    }
}
