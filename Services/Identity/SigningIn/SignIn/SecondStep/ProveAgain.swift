import Foundation
import Kernel
import Postgres

/// Re-authenticates a signed-in user by password or one-time code. Failed attempts are counted as at sign-in.
struct ProveAgain: Sendable {
    let personID: UUID
    let sessionID: UUID
    let typed: String
    let address: String
    let now: Date

    /// - Throws: ``ProfileRefused`` at `proof`.
    func run(_ database: Database, _ box: SecretBox, _ bench: HashingBench) async throws {
        let signs = typed.filter { !$0.isWhitespace }
        if signs.count == 6, signs.allSatisfy(\.isNumber) {
            let message = try await database.transaction { try refusal(ofCode: signs, box, in: $0) }
            if let message { throw ProfileRefused(fields: ["proof": message]) }
        } else {
            try await OwnPassword(personID: personID, password: typed, now: now).prove(database, bench, field: "proof")
        }
        _ = try await database.transaction { try $0.execute("update session set proved_at = \(now) where id = \(sessionID)") }
    }

    private func refusal(ofCode code: String, _ box: SecretBox, in transaction: borrowing Transaction) throws -> FieldMessage? {
        guard case .allowed = try Guessing.countFactor(personID.text, address: address, device: nil, now: now, in: transaction) else {
            return FieldMessage("Too many wrong codes. Write your password, or try later.")
        }
        guard let found = try SecondFactor.timeCode(of: personID, confirmed: true, box, in: transaction),
            let step = found.code.step(of: code, at: now, after: found.lastStep)
        else { return FieldMessage("Incorrect code.") }
        try transaction.execute("update second_factor set last_step = \(step) where person_id = \(personID)")
        try Guessing.forgiveFactor(personID.text, address: address, device: nil, in: transaction)
        return nil
    }
}
