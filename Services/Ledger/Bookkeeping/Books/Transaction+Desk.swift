import Directory
import Events
import Foundation
import Kernel
import Postgres

extension Transaction {
    func isDeskDayClosed(_ day: Day, of schoolID: UUID) throws -> Bool {
        try first(
            "select true from desk_day where desk_id = \(OrganisationAccount.cashDesk.id(of: schoolID)) and day = \(day)", as: Bool.self) ?? false
    }

    /// Gives whoever takes or gives cash his number at the desk, the next one that is free, and leaves it at that ever after.
    ///
    /// To be called before any row is locked: whoever comes to a desk for the first time waits for others who do.
    func numberAtDesk(_ person: UUID, of desk: UUID) throws {
        func isKnown() throws -> Bool {
            try first("select true from desk_keeper where desk_id = \(desk) and person_id = \(person)", as: Bool.self) ?? false
        }
        guard try !isKnown() else { return }
        try execute("select pg_advisory_xact_lock(hashtextextended(\(desk.text), 18))")
        guard try !isKnown() else { return }
        try execute(
            """
            insert into desk_keeper (desk_id, number, person_id)
            select \(desk), coalesce(max(number), 0) + 1, \(person) from desk_keeper where desk_id = \(desk)
            """)
    }

    /// The schools whose desk somebody keeps.
    func deskSchools(of viewer: Viewer) throws -> [UUID] {
        Array(Set(try Directory.places(of: viewer, .topUpAtDesk, in: self).filter { $0.classID == nil }.map(\.schoolID)))
            .sorted { $0.text < $1.text }
    }
}
