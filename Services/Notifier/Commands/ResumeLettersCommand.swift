import ArgumentParser
import Foundation
import Postgres
import Service

/// `notifier resume-letters`: ends the pause that a relay's block began.
struct ResumeLettersCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume-letters", abstract: "End the pause of letters: the mail server takes them again.",
        discussion: "The running service sends them within a minute. If the server still refuses, they pause anew.")

    @OptionGroup var options: ServiceOptions

    func run() async throws {
        let count = try await withParts(of: NotifierService.self, options) { parts in
            try await parts.database.transaction { try LetterPause.endAll(at: Date(), in: $0) }
        }
        print("no letters pause any more; \(count) that were refused are due again, with those that waited behind them")
    }
}
