import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

extension Cabinet {
    /// The subjects that the form has been asked about already.
    private static let asked = Input.line("subject-asked", maximumLength: 300)
    /// What ``checkSpelling(of:in:_:)`` reads of a form.
    static var spellingInputs: any Inputs { asked.conditional }

    /// Asks once about a probable slip in a teacher's subjects, which are typed with commas between them.
    ///
    /// - Throws: `FieldErrors` with the question beside the field `subject`.
    func checkSpelling(of typed: String, in form: Form, _ visit: Visit) async throws {
        guard let asked = FormReader(form, for: visit)[Self.asked], asked.foldedLine != typed.foldedLine, !typed.isEmpty else { return }
        let known = try await database.read { transaction in
            let schools = try SchoolsOf.keeper(visit.viewer.personID, Array(Permission.addTeachers.roles.keys), in: transaction)
            return try transaction.rows(
                "select distinct subject from role_held where school_id = any(\(schools)) and not ended and subject is not null order by 1",
                as: String.self)
        }
        for subject in typed.split(separator: ",") { try visit.checkSpelling(ofSubject: subject.trimmed, in: form, among: known) }
    }
}

extension SchoolSubjects {
    /// Returns the subjects to offer while one is typed: those of the schools' teachers, then the usual ones.
    static func offered(at schools: [UUID], in tx: borrowing Transaction) throws -> [String] {
        let known: [String] = try tx.rows(
            "select distinct subject from role_held where school_id = any(\(schools)) and not ended and subject is not null order by 1",
            as: String.self)
        return known + usual.filter { !known.contains($0) }
    }
}
