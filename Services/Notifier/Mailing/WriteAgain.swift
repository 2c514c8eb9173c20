import Directory
import Foundation
import Postgres
import Web

/// Lets letters go again to an address that has been mended.
struct WriteAgain: Sendable {
    let database: Database

    /// The reader's own.
    func own(_ visit: Visit) async throws -> Answer {
        try await database.transaction { try ReturnedAddresses.forget(visit.viewer.personID, in: $0) }
        return .seeOther("/notifier/letters?saved=1")
    }

    /// Somebody's of the reader's school.
    func somebodys(_ visit: Visit) async throws -> Answer {
        let person = try visit.uuid("person")
        try await database.transaction { tx in
            guard try LetterFatesPage.people(of: visit, in: tx).contains(person) else { throw Problem.notFound }
            let schools = try Directory.schools(of: visit.viewer, .managePeople, in: tx).map(\.id)
            try ReturnedAddresses.forget(person, at: schools, in: tx)
        }
        return .seeOther("/notifier/fates?done=1")
    }
}
