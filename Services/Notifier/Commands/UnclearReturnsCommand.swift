import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service

/// `notifier unclear-returns`: prints the messages in the bounce mailbox that could not be interpreted.
struct UnclearReturnsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "unclear-returns", abstract: "Show what came into the mailbox of returns and was not understood, the newest first.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "The most letters to show.") var limit = 20

    func validate() throws {
        if limit < 0 { throw ValidationError("--limit is less than 0") }
    }

    func run() async throws {
        let limit = limit
        let (count, latest) = try await withParts(of: NotifierService.self, options) { parts in
            try await parts.database.read { (try UnclearReturn.count(in: $0), try UnclearReturn.latest(limit, in: $0)) }
        }
        for one in latest { print("== \(one.receivedAt.iso8601): \(one.why)\n\(one.excerpt)\n") }
        print("\(count) are kept, \(latest.count) shown")
    }
}
