import Foundation
import Kernel
import Messaging
import Postgres

/// «Сформировать новую выписку» (ID-37): the child's certificate, and at the same time a new password of the guardian's cabinet.
///
/// Whoever asks proves with the present password that the cabinet is his; all his other sessions end.
struct PrintCertificate: Sendable {
    let guardianID: UUID
    let sessionID: UUID
    let password: String
    let now: Date

    struct Printed: Sendable {
        let login: String
        /// Shown this once.
        let password: String
    }

    /// - Throws: ``ProfileRefused`` at `password`, ``HashingBusy``.
    func run(_ database: Database, _ outbox: Outbox, _ bench: HashingBench, _ common: CommonPasswords?) async throws -> Printed {
        try await OwnPassword(personID: guardianID, password: password, now: now).prove(database, bench, field: "password")
        let policy = try await database.read { try PasswordPolicy.of(guardianID, in: $0) }
        var fresh = SetOneTimePassword.random()
        while policy.refusal(of: fresh, common: common) != nil { fresh = SetOneTimePassword.random() }
        let new = fresh
        let hash = try await bench.run { try PasswordHash.make(new) }
        return try await database.transaction { transaction in
            try SetPassword(personID: guardianID, hash: hash, now: now).run(in: transaction)
            try Audit.note(.passwordChanged, by: guardianID, about: guardianID, at: now, in: transaction)
            try EndSessions.of([guardianID], because: "password", keeping: sessionID, now: now, in: transaction, outbox)
            let login = try transaction.first("select name from login where person_id = \(guardianID)", as: String.self)
            return Printed(login: login ?? "", password: new)
        }
    }
}
