import Directory
import Foundation
import Kernel
import Postgres

/// The certificate data against which an organisation's enrolment is checked: number, name and protection.
struct ChildCertificate: Sendable, Equatable {
    let childID: UUID
    let number: String
    let fullName: String
    let born: Day
    let presence: PresenceCheck
    let codeWordHash: String?

    /// The certificate with this number and name. Case, extra spaces and the dots of «ё» make no difference.
    ///
    /// One whose family has chosen no protection is not found, for enrolment is forbidden by default.
    static func named(_ name: String, number: String, on today: Day, in transaction: borrowing Transaction) throws -> ChildCertificate? {
        let holders = try CertificateCopy.numbered(number, in: transaction).keys
        for child in try Directory.children(Array(holders), in: transaction) where !child.hasLeft {
            let protection = try CertificateProtection.of(child.id, on: today, in: transaction)
            let names = [protection?.fullName, child.name?.full].compactMap(\.self)
            guard let protection, let born = protection.born, let known = names.first(where: { $0.foldedLine == name.foldedLine }) else {
                continue
            }
            return ChildCertificate(
                childID: child.id, number: number, fullName: known, born: born, presence: protection.presence,
                codeWordHash: protection.codeWordHash)
        }
        return nil
    }
}
