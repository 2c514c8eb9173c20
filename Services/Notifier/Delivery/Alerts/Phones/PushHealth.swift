import Foundation
import Postgres
import Service

/// The non-vital readiness checks of web push.
enum PushHealth {
    /// The number of failures from which a push service is reported; fewer happen with any service.
    private static let usual = 3
    /// How many of the last day's finished pings the check examines, newest first.
    private static let newest = 1000

    /// Returns the check that fails while a push service keeps rejecting pings.
    static func check(_ parts: Parts) -> ReadinessCheck {
        let isOn = PushService(parts.configuration) != nil
        return ReadinessCheck("push", isVital: false) {
            guard isOn else { return "it is off: push.hosts is empty" }
            return try await parts.database.read { try state(at: Date(), in: $0) }
        }
    }

    /// - Throws: ``NotReady`` with each service that fails and its last answer.
    static func state(at now: Date, in tx: borrowing Transaction) throws -> String {
        // With a backlog no ping gets a third attempt soon, so a whole bound of failed requests counts too.
        let waiting = try tx.rows(
            """
            select service, count(*), (array_agg(last_error order by try_after desc) filter (where last_error is not null))[1] from ping
            where ended_at is null and channel = 'push' and attempts > 0 and expires_at > \(now)
            group by service
            having max(attempts) filter (where last_error is not null) >= \(usual) or count(last_error) >= \(PingQueue.perService)
            order by service
            """, as: String.self, Int.self, String.self)
        let ended = try tx.rows(
            """
            select service, state, coalesce(last_error, '') from ping
            where ended_at > \(now.addingTimeInterval(-86_400)) and channel = 'push' and state in ('sent', 'refused')
            order by ended_at desc limit \(newest)
            """, as: String.self, String.self, String.self)
        var faults = waiting.map { service, count, reason in "\(service): \(count) wait: \(reason)" }
        for (service, pings) in Dictionary(grouping: ended, by: { service, _, _ in service }).sorted(by: { $0.key < $1.key }) {
            let reasons = pings.prefix { _, state, _ in state == "refused" }.map { _, _, reason in reason }
            if reasons.count >= usual { faults.append("\(service): the last \(reasons.count) were refused: \(reasons[0])") }
        }
        guard faults.isEmpty else { throw NotReady(faults.joined(separator: "; ") + "; look at push.contact and the way out to it") }
        return ended.contains { _, state, _ in state == "sent" } ? "push services take them" : "none was sent within a day"
    }

    /// Fails unless the contact is one that Apple accepts.
    static func contactCheck(_ parts: Parts) -> ReadinessCheck {
        let contact = PushService(parts.configuration)?.contact
        return ReadinessCheck("push.contact", isVital: false) {
            guard let contact else { return "not needed: push.hosts is empty" }
            guard isPublic(contact) else {
                throw NotReady("Apple refuses every push signed with \(contact); set it to a mailto: or a public https: address")
            }
            return contact
        }
    }

    /// Whether it is `mailto:` or `https:` at a name that can be on the internet. Nothing is looked up.
    static func isPublic(_ contact: String) -> Bool {
        let mail = contact.wholeMatch(of: /mailto:[^@\s<>]+@([^@\s<>\/:]+)/)?.output.1
        let site = contact.wholeMatch(of: /https:\/\/([^@\s\/:?#]+)(?::[0-9]{1,5})?(?:[\/?#]\S*)?/)?.output.1
        guard let labels = (mail ?? site)?.lowercased().split(separator: ".", omittingEmptySubsequences: false), let last = labels.last
        else { return false }
        let local: Set<Substring> = ["localhost", "localdomain", "local", "internal", "lan", "home", "corp", "arpa", "test", "invalid"]
        return labels.count > 1 && !labels.contains("") && last.first?.isLetter == true && !local.contains(last)
    }
}
