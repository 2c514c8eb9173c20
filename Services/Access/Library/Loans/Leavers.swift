import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Finds the readers who are leaving a school, or have left it, with books of its library.
enum Leavers {
    /// Records a pupil's transfer to another school; a move within the school is ignored, as the books go along.
    static func remember(_ heard: Received<TransferChanged>, in tx: borrowing Transaction) throws {
        let transfer = heard.event
        guard transfer.fromSchoolID != transfer.toSchoolID else { return }
        let isOpen = !transfer.ended && [.asked, .confirmed].contains(transfer.state)
        try tx.execute(
            """
            insert into library_leaver as known (transfer_id, person_id, school_id, version, is_open)
            values (\(transfer.transferID), \(transfer.personID), \(transfer.fromSchoolID), \(heard.version), \(isOpen))
            on conflict (transfer_id) do update set version = excluded.version, is_open = excluded.is_open
            where excluded.version > known.version
            """)
    }

    /// Returns the readers with a pending transfer who still have books, shown to the librarian at the counter.
    static func going(from school: UUID, in tx: borrowing Transaction) throws -> [Reader] {
        let people = try tx.rows(
            """
            select distinct g.person_id from library_leaver g
            join library_loan l on l.person_id = g.person_id and l.school_id = g.school_id and l.returned_on is null
            where g.school_id = \(school) and g.is_open
            """, as: UUID.self)
        return try Reader.these(people, at: school, in: tx).values.sortedByName { NameOrder($0.name, id: $0.id) }
    }

    /// Returns the school's borrowers who are leaving or have left, ordered by name.
    static func all(of school: UUID, in tx: borrowing Transaction) throws -> [Reader] {
        let going: Set<UUID> = Set(
            try tx.rows("select person_id from library_leaver where school_id = \(school) and is_open", as: UUID.self))
        let staying = Set(try Directory.pupils(ofSchool: school, in: tx).map(\.id)).subtracting(going)
        return try Reader.these(try Loan.readers(at: school, in: tx).filter { !staying.contains($0) }, at: school, in: tx).values
            .filter { $0.hasLeft || going.contains($0.id) }
            .sortedByName { NameOrder($0.name, id: $0.id) }
    }
}

extension ChildRecord {
    /// Whether the child has left this school, also for another school of this installation.
    func isGone(from school: UUID) -> Bool { hasLeft || schoolID != school }
}
