import Foundation
import Postgres

extension Transaction {
    /// Whether a charge is the parents' part of a contract of supplementary education.
    func isOfContract(charge: UUID) throws -> Bool {
        try first(
            """
            select true from charge k
            join service_due d on d.id = k.sale_id
            join paid_service s on s.id = d.service_id
            where k.id = \(charge) and s.contract_id is not null
            """, as: Bool.self) != nil
    }
}
