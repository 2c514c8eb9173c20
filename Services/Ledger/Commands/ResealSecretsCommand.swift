import ArgumentParser
import Foundation
import Postgres
import Service

/// `ledger reseal-secrets`
struct ResealSecretsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "reseal-secrets",
        abstract: "After rotating secrets.key: seal the shops' secrets with it.",
        discussion: "Restart every copy of Ledger with both keys first. Ends with 1 when neither key opens a secret.")

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let unreadable: [String] = try await withParts(of: LedgerService.self, options) { parts in
            let secrets: ShopSecrets? = try ConfiguredAcquirer.shops(parts.configuration)?.secrets
            return try await parts.database.transaction { try $0.resealShops(with: secrets) }
        }
        guard !unreadable.isEmpty else { return print("The secret of every shop is sealed with secrets.key.") }
        print("Neither key opens the secrets of these shops: \(unreadable.joined(separator: ", ")).")
        print("Name the key, or let an accountant enter them again at /ledger/desk/paying-in.")
        throw ExitCode.failure
    }
}
