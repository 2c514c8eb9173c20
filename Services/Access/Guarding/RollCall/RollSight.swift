import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The people whose whereabouts a staff member sees in a roll call: everybody in an alarm, else as their roles allow.
enum RollSight: Sendable, Equatable {
    case everybody
    case pupils(Set<UUID>)

    init(of viewer: Viewer, at school: UUID, on day: Day, isAlarm: Bool, in tx: borrowing Transaction) throws {
        let watched = try Directory.places(of: viewer, .seeWhoIsInside, in: tx)
        if isAlarm || watched.contains(where: { $0.schoolID == school && $0.classID == nil }) {
            self = .everybody
            return
        }
        let roles = try Directory.places(of: viewer, .seeAttendance, in: tx).filter { $0.schoolID == school }
        let pupils = try Attending.pupils(at: school, on: day, in: tx).filter { pupil in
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
