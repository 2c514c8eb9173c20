import ArgumentParser
import Messaging
import Postgres

/// The `catch-up` command, which fetches all copies of other services' states again.
///
/// It is for a loss that the service cannot notice: the broker has lost messages, or somebody has deleted copies.
struct CatchUpCommand<S: SchoolService>: AsyncParsableCommand {
    static var configuration: CommandConfiguration {
        CommandConfiguration(
            commandName: "catch-up", abstract: "Fetch all copies of other services' states again.",
            discussion: "For when the broker has lost messages. After an upgrade or a restore the service does it by itself.")
    }

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        try await withParts(of: S.self, options) { parts in
            try await parts.database.transaction { try CatchUp.startAnew(in: $0) }
            print("the running \(S.name) fetches its states again; «catching up» of its /ready says how far it is")
        }
    }
}
