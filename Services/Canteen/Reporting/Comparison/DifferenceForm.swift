import Directory
import Foundation
import Postgres
import Web

/// The form with which the accountant marks a difference between a sale and its charge as checked.
enum DifferenceForm {
    static func markChecked(_ visit: Visit, _ database: Database) async throws -> Answer {
        let sale = try visit.uuid("sale")
        try await database.transaction { tx in
            guard let school = try Directory.schools(of: visit.viewer, .topUpAtDesk, in: tx).first else { throw Problem.notFound }
            try SaleDifference.markChecked(sale: sale, school: school.id, by: visit.viewer.personID, in: tx)
        }
        return .seeOther(DifferencesPage.path)
    }
}
