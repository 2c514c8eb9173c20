import Foundation
import Postgres

extension Transaction {
    /// Whether a charge is the parents' part of a contract of supplementary education.
    func isOfContract(charge: UUID) throws -> Bool { try contract(ofCharge: charge) != nil }

    /// Whether a charge is the price of a trip.
    func isOfTrip(charge: UUID) throws -> Bool {
        try first(
            """
            select s.trip_place_id is not null from charge k
            join service_due d on d.id = k.sale_id join paid_service s on s.id = d.service_id where k.id = \(charge)
            """, as: Bool.self) ?? false
    }

    /// Returns the contract whose parents' part a charge is, with its organisation's name.
    func contract(ofCharge charge: UUID) throws -> (id: UUID, organisation: String)? {
        try first(
            """
            select s.contract_id, p.name from charge k
            join service_due d on d.id = k.sale_id
            join paid_service s on s.id = d.service_id
            join provider p on p.account_id = s.provider_id
            where k.id = \(charge) and s.contract_id is not null
            """, as: UUID.self, String.self
        ).map { (id: $0.0, organisation: $0.1) }
    }
}
