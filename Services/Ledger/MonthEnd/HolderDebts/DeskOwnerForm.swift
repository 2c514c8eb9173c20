import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Records whose the cash at a school's desk is, from a day of an open month.
enum DeskOwnerForm {
    static func save(_ visit: Visit, _ database: Database) async throws -> Answer {
        let inputs: DeskOwnerPage.Fields = DeskOwnerPage.inputs
        let school: UUID = try visit.uuid("school")
        let (kind, startsOn) = try await visit.formReader().read(inputs.owner, inputs.startsOn)
        try await database.transaction { tx in
            _ = try tx.lockedSupplyTerms(of: school)
            guard try !DeskOwner.all(of: school, in: tx).contains(DeskOwner(startsOn: startsOn, kind: kind)) else { return }
            guard try tx.closedMealMonth(Month(of: startsOn), of: school) == nil else {
                throw FieldErrors(inputs.startsOn, visit.tr("That month is closed, and its debts stay. Choose a day of an open month."))
            }
            try tx.execute(
                """
                insert into desk_owner (school_id, starts_on, is_school, made_by, made_at)
                values (\(school), \(startsOn), \(kind == .school), \(visit.viewer.personID), \(visit.now))
                """)
        }
        try await SupplierBalances.store(of: school, at: visit.now, database)
        return .seeOther(Routes.address("/ledger/schools/{school}/holders/desk", school, query: ["saved": 1]))
    }
}
