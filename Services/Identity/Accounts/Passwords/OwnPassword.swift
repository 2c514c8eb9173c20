import Foundation
import Kernel
import Postgres

/// The proof that whoever sits at an open session is its owner. Guesses count as at the sign-in.
struct OwnPassword: Sendable {
    let personID: UUID
    let password: String
    let now: Date

    /// - Throws: ``ProfileRefused`` at `field` when the account has no password, or it is wrong or was guessed at too often.
    func prove(_ database: Database, _ bench: HashingBench, field: String) async throws {
        let subject = personID.text
        let (hash, verdict) = try await database.transaction { transaction -> (String?, Guessing.Verdict) in
            let hash = try transaction.first(
                "select password_hash from login where person_id = \(personID)", as: String.self)
            return (hash, try Guessing.countOwn(subject, now: now, in: transaction))
        }
        guard let hash else {
            throw ProfileRefused(fields: [field: "Your account has no password. To choose one, ask the school for an invitation."])
        }
        guard case .allowed = verdict else {
            throw ProfileRefused(fields: [field: "Too many wrong passwords. Try again in a quarter of an hour."])
        }
        let password = password
        guard try await bench.run({ PasswordHash.verify(password, against: hash) }) else {
            throw ProfileRefused(fields: [field: "Incorrect password."])
        }
        try await database.transaction { try Guessing.forgiveOwn(subject, in: $0) }
    }
}
