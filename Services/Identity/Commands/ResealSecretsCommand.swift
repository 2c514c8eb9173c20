import ArgumentParser
import Foundation
import Postgres
import Service

/// `identity reseal-secrets`
struct ResealSecretsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reseal-secrets",
        abstract: "After rotating secrets.key: seal with it what secrets.previousKey has sealed.",
        discussion: """
            Restart every copy of Identity with both keys first. Authenticators and printed recovery codes keep working. May be repeated; \
            ends with 1 when neither key opens somebody's second step.
            """)

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let report = try await withParts(of: IdentityService.self, options) { parts in
            try await ResealSecrets(box: SecretBox(parts.configuration)).run(parts.database)
        }
        print("\(report.resealed) secrets sealed again, \(report.current) were sealed with secrets.key already")
        guard !report.unreadable.isEmpty else { return }
        print("Neither secrets.key nor secrets.previousKey opens \(report.unreadable.count). Name the key, or let a curator reset them:")
        for person in report.unreadable { print("  /identity/people/\(person.uuidString.lowercased())") }
        throw ExitCode.failure
    }
}

/// Re-encrypts every second-factor secret with the current key, one transaction each, so sign-ins can go on.
struct ResealSecrets: Sendable {
    let box: SecretBox

    struct Report: Equatable {
        var resealed = 0
        var current = 0
        /// People whose second step is switched on and opens with neither key.
        var unreadable: [UUID] = []
    }

    private enum Outcome {
        case resealed, current, unreadable, gone
    }

    func run(_ database: Database) async throws -> Report {
        var report = Report()
        for person in try await database.rows("select person_id from second_factor order by person_id", as: UUID.self) {
            let outcome = try await database.transaction { try reseal(person, in: $0) }
            switch outcome {
            case .resealed: report.resealed += 1
            case .current: report.current += 1
            case .unreadable: report.unreadable.append(person)
            case .gone: break
            }
        }
        return report
    }

    private func reseal(_ person: UUID, in transaction: borrowing Transaction) throws -> Outcome {
        let row = try transaction.first(
            "select secret, codes_key, confirmed_at is not null from second_factor where person_id = \(person) for update",
            as: Data.self, Data?.self, Bool.self)
        guard let (secret, codesKey, isConfirmed) = row else { return .gone }
        let sealed: (secret: Data, codesKey: Data)?
        do {
            sealed = try box.resealed(secret: secret, codesKey: codesKey, of: person)
        } catch {
            // A secret that was never confirmed is replaced when its owner begins again.
            return isConfirmed ? .unreadable : .gone
        }
        guard let sealed else { return .current }
        try transaction.execute(
            "update second_factor set secret = \(sealed.secret), codes_key = \(sealed.codesKey) where person_id = \(person)")
        return .resealed
    }
}
