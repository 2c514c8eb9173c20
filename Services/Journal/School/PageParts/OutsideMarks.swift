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

    /// Returns the school that the request is about, if all at which the reader teaches keep their marks elsewhere.
    static func workplace(_ visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord? {
        guard visit.schools.contains(where: { !$0.keepsMarks }) else { return nil }
        let schools: [SchoolRecord] = try Directory.schools(Array(Directory.workplaces(of: visit.viewer, .enterLessons, in: tx)), in: tx)
        return try schools.isEmpty || schools.contains(where: \.keepsMarks) ? nil : visit.school(among: schools)
    }

    /// Returns the sentence that says where the marks are.
    func sentence(_ visit: Visit) -> String {
        school.outsideGradebook.map { visit.tr("The school keeps its marks and homework in «%@».", $0.name) }
            ?? visit.tr("The school keeps its marks and homework in another system.")
    }
}
