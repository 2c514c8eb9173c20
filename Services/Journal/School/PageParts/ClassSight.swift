import Directory
import Foundation
import Postgres
import Web

/// How much of a class's attendance pages a user may see.
package enum ClassSight: Comparable {
    /// Who is here and who is not: the secretary.
    case absentees
    /// Also the times of entries and the discrepancies, but no reasons: the psychologist.
    case presence
    /// Also parents' notes, reasons and missed lessons: the social pedagogue.
    case absences
    /// Also marks, releases and achievements: the class teacher and the heads.
    case everything

    package init(of visit: Visit, at schoolClass: UUID, in tx: borrowing Transaction) throws {
        func may(_ permission: Permission) throws -> Bool {
            try Directory.decide(visit.viewer, permission, about: .schoolClass(schoolClass), on: visit.today, in: tx) == .allowed
        }
        self = try may(.seeClassToday) ? .everything : may(.seeAbsenceNotes) ? .absences : may(.seeClassPresence) ? .presence : .absentees
    }
}
