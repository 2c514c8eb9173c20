import Directory
import Events
import Foundation
import Postgres
import Web

/// Tells which schools and groups keep their marks in another system (BS-2). As an error, it refuses a request for such marks.
///
/// The reader's own schools come with his request, so asking about them takes no statement.
package struct OutsideMarks: Error {
    let school: SchoolRecord
    /// The address of the marks that the pupil got at an earlier school.
    var earlier: String?

    package init(_ school: SchoolRecord) { self.school = school }

    /// Returns a school if it keeps its marks elsewhere.
    package static func school(_ id: UUID, _ visit: Visit?, in tx: borrowing Transaction) throws -> SchoolRecord? {
        let record: SchoolRecord? = try visit?.schools.first { $0.id == id } ?? Directory.school(id, in: tx)
        return record?.keepsMarks == false ? record : nil
    }

    /// Returns those of some schools that keep their marks elsewhere.
    static func schools(among ids: Set<UUID>, _ visit: Visit?, in tx: borrowing Transaction) throws -> Set<UUID> {
        let own: [SchoolRecord] = (visit?.schools ?? []).filter { ids.contains($0.id) }
        let others: [SchoolRecord] = try Directory.schools(Array(ids.subtracting(own.map(\.id))), in: tx)
        return Set((own + others).filter { !$0.keepsMarks }.map(\.id))
    }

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

    /// Returns one of the schools at which the reader teaches, if they all keep their marks elsewhere.
    static func workplace(_ visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord? {
        guard visit.schools.contains(where: { !$0.keepsMarks }) else { return nil }
        let schools: [SchoolRecord] = try Directory.schools(Array(Directory.workplaces(of: visit.viewer, .enterLessons, in: tx)), in: tx)
        return schools.contains(where: \.keepsMarks) ? nil : schools.first
    }

    /// Returns the sentence that says where the marks are.
    func sentence(_ visit: Visit) -> String {
        school.outsideGradebook.map { visit.tr("The school keeps its marks and homework in «%@».", $0.name) }
            ?? visit.tr("The school keeps its marks and homework in another system.")
    }
}
