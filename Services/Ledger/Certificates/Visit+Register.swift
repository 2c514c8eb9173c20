import Directory
import Events
import Foundation
import Postgres
import Web

extension Visit {
    /// Returns the register of certificates that a request is about. A municipality goes before a school that keeps its own.
    func register(_ permission: Permission, in tx: borrowing Transaction) throws -> SchoolRecord {
        let own: [SchoolRecord] = try Directory.schools(of: viewer.at(nil), permission, in: tx)
        let registers: [SchoolRecord] = own.filter { $0.registerID == $0.id }
        let usual: [SchoolRecord] = registers.filter { $0.isMunicipality || $0.id == chosenSchool }
        return try at(school: nil).school(among: [usual, registers].first { !$0.isEmpty } ?? own)
    }
}
