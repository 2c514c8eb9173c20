import ArgumentParser
import Foundation
import Kernel
import Postgres
import Service

/// `notifier send-digests`: sends what is due now, or at another moment, and ends.
struct SendDigestsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "send-digests", abstract: "Send the letters that are due now and end.",
        discussion: "Sends none twice: a guardian's daily or weekly letter of a day is one, however often this runs.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "Another moment than now, in ISO 8601: 2026-11-20T16:00:00.000Z.") var now: String?

    func run() async throws {
        let moment = now.flatMap { Date(iso8601: $0) }
        if now != nil, moment == nil { throw ValidationError("--now is no moment in ISO 8601") }
        let (count, trouble) = try await withParts(of: NotifierService.self, options, needsPages: true) { parts in
            guard let delivery = LetterDelivery(parts) else { throw ValidationError("mail.url is not configured") }
            var digests = Digests(pages: parts.pages, publicAddress: parts.publicAddress)
            // The letter of a later hour tells all that has happened by now.
            if let moment, moment > Date() { try await digests.settle(parts.database) }
            let count = try await DigestWorker(digests: digests, delivery: delivery).sendDue { moment ?? Date() }
            let end = moment ?? Date()
            return (count, try await parts.database.read { try LetterHealth.trouble(delivery.quota, at: end, in: $0) })
        }
        print("\(count) letters sent")
        if let trouble { print("\(trouble.count) letters wait: \(trouble.words)") }
    }
}
