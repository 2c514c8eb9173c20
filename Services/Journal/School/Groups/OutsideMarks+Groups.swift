import Directory
import Events
import Foundation
import Postgres
import Web

extension OutsideMarks {
    /// Returns the school of a class or group whose marks are hidden, if it is one of the reader's schools.
    ///
    /// Clubs, courses and programmes keep their own registers. A pupil's individual lessons are his class's subjects, and do not.
    package static func school(ofGroup id: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord? {
        let outside: [SchoolRecord] = visit.schools.filter { !$0.keepsMarks }
        guard !outside.isEmpty else { return nil }
        if let record = try Directory.schoolClass(id, in: tx) { return outside.first { $0.id == record.schoolID } }
        guard let group = try Directory.group(id, in: tx), let school = outside.first(where: { $0.id == group.schoolID }) else {
            return nil
        }
        guard [.club, .course, .supplementary].contains(group.kind) else { return school }
        let purpose: String? = try tx.first("select purpose from study_group where id = \(id) and purpose is not null", as: String.self)
        return purpose == GroupPurpose.individual.rawValue ? school : nil
    }
}
