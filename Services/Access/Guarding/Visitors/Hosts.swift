import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The staff whom a visitor may come to, looked up by a typed name.
struct Hosts: Sendable {
    enum Found: Sendable, Equatable {
        case one(UUID), several, nobody
    }

    private let staff: [PersonRecord]

    init(at school: UUID, in tx: borrowing Transaction) throws {
        staff = try Directory.staff(ofSchool: school, roles: Set(Role.ofSchools), in: tx)
    }

    /// The staff's full names, suggested while typing.
    var names: [String] { staff.map { $0.name.full } }

    subscript(person: UUID) -> PersonName? { staff.first { $0.id == person }?.name }

    func find(_ typed: String) -> Found {
        let words = typed.foldedWords
        let alike = staff.filter { person in
            let parts = person.name.full.foldedWords
            return words.allSatisfy { word in parts.contains { $0.hasPrefix(word) } }
        }
        let exact = alike.filter { $0.name.full.foldedWords == words }
        let meant = exact.isEmpty ? alike : exact
        return meant.count > 1 ? .several : meant.first.map { Found.one($0.id) } ?? .nobody
    }
}
