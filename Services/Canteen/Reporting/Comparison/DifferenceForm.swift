import Directory
import Foundation
import Postgres
import Web

/// The form with which the accountant marks a difference between a sale and its charge as checked.
enum DifferenceForm {
    static func markChecked(_ visit: Visit, _ database: Database) async throws -> Answer {
        let sale = try visit.uuid("sale")
        try await database.transaction { tx in
            let school: SchoolRecord = try visit.school(.topUpAtDesk, in: tx)
            try SaleDifference.markChecked(sale: sale, school: school.id, by: visit.viewer.personID, in: tx)
        }
        return .seeOther(DifferencesPage.path)
    }
}
