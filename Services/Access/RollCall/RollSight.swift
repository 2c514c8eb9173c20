import Directory
import Events
import Foundation
import Postgres

/// Whose whereabouts a member of staff reads in a roll call's list or result: everybody's at an alarm, else those he may see anyway.
enum RollSight: Sendable, Equatable {
    case everybody
    case pupils(Set<UUID>)

    init(of viewer: Viewer, at school: UUID, isAlarm: Bool, in tx: borrowing Transaction) throws {
        let watched = try Directory.places(of: viewer, .seeWhoIsInside, in: tx)
        if isAlarm || watched.contains(where: { $0.schoolID == school && $0.classID == nil }) {
            self = .everybody
            return
        }
        let roles = try Directory.places(of: viewer, .seeAttendance, in: tx).filter { $0.schoolID == school }
        let pupils = try Directory.pupils(ofSchool: school, in: tx).filter { pupil in
            roles.contains { $0.classID == nil || $0.classID == pupil.classID }
        }
        self = .pupils(Set(pupils.map(\.id)))
    }

    func includes(_ person: UUID) -> Bool {
        switch self {
        case .everybody: true
        case .pupils(let own): own.contains(person)
        }
    }
}
