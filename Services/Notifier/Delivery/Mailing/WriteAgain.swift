import Directory
import Foundation
import Postgres
import Web

/// Lets letters go again to an address that has been mended.
struct WriteAgain: Sendable {
    struct Fields: Inputs {
        /// The domain whose addresses are reopened; empty for all domains.
        let domain = Input.line("domain", maximumLength: 254).optional
    }

    static let inputs = Fields()
    let database: Database

    /// Reopens the user's own addresses.
    func own(_ visit: Visit) async throws -> Answer {
        try await database.transaction { try ReturnedAddresses.forget(visit.viewer.personID, in: $0) }
        return .seeOther("/notifier/letters?saved=1")
    }

    /// Reopens the addresses of one person of the user's schools.
    func somebodys(_ visit: Visit) async throws -> Answer {
        let person = try visit.uuid("person")
        try await database.transaction { tx in
            let schools = try Directory.schools(of: visit.viewer, .managePeople, in: tx).map(\.id)
            guard try LetterFatesPage.people(at: schools, on: visit.today, in: tx).contains(person) else { throw Problem.notFound }
            try ReturnedAddresses.forget(person, at: schools, in: tx)
        }
        return .seeOther("/notifier/fates?done=1")
    }

    /// Reopens all stopped addresses of the user's schools, or those of one domain.
    func many(_ visit: Visit) async throws -> Answer {
        let domain: String? = try await visit.formReader().read(Self.inputs.domain)
        try await database.transaction { tx in
            let schools = try Directory.schools(of: visit.viewer, .managePeople, in: tx).map(\.id)
            let people = try LetterFatesPage.people(at: schools, on: visit.today, in: tx)
            _ = try ReturnedAddresses.reopen(people, at: schools, domain: domain, in: tx)
        }
        return .seeOther("/notifier/fates?done=1")
    }
}
