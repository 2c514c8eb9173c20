import Directory
import Foundation
import Kernel
import Postgres

/// Where a child's certificate is kept: in the register of his present school, or of the last one when he has left.
struct CertificatePlace: Sendable, Equatable {
    let schoolID: UUID
    let registerID: UUID
    let zone: SchoolZone

    /// Returns the places by child; children whom Ledger does not know are left out.
    static func of(_ children: [UUID], in transaction: borrowing Transaction) throws -> [UUID: CertificatePlace] {
        let accounts = try transaction.rows(
            "select person_id, school_id, time_zone from meals_account where person_id = any(\(children))",
            as: UUID.self, UUID.self, String.self)
        let schools = Set(accounts.map(\.1))
        var registers: [UUID: UUID] = [:]
        for school in try Directory.schools(Array(schools), in: transaction) { registers[school.id] = school.registerID }
        // A school that has ended is in no list.
        for school in schools where registers[school] == nil {
            registers[school] = try Directory.school(school, in: transaction)?.registerID
        }
        var places: [UUID: CertificatePlace] = [:]
        for (child, school, zone) in accounts {
            places[child] = CertificatePlace(schoolID: school, registerID: registers[school] ?? school, zone: SchoolZone(zone) ?? .moscow)
        }
        return places
    }

    static func of(_ child: UUID, in transaction: borrowing Transaction) throws -> CertificatePlace? {
        try of([child], in: transaction)[child]
    }
}
