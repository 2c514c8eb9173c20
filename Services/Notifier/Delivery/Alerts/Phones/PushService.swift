import Configuration
import Curl
import Foundation
import HTTPTypes
import Kernel
import Service

/// Hands messages to the push services of browsers (RFC 8030).
struct PushService: Sendable {
    let hosts: PushHosts
    /// The VAPID contact: the address at which a push service's operators can reach ours.
    let contact: String
    private let client: HTTPClient
    private let signatures = PushSignatures()

    static let settings: [Setting] = [
        Setting(
            "push.hosts",
            "push services of browsers that messages go to, with commas: a name, or *.name for all below it; empty sends no web push",
            default: "fcm.googleapis.com, jmt17.google.com, updates.push.services.mozilla.com, *.push.apple.com, *.notify.windows.com"),
        Setting(
            "push.contact", "where operators of a push service reach yours: mailto: or https:; without it http.publicAddress", default: ""),
        Setting("push.authority", "file with a certificate authority of push services, beside the system's", default: ""),
    ]

    /// Reads the settings; nil if `push.hosts` is empty, which turns web push off.
    init?(_ configuration: ConfigReader) {
        hosts = PushHosts(configuration.string(forKey: "push.hosts", default: ""))
        guard !hosts.isEmpty else { return nil }
        let named = configuration.string(forKey: "push.contact", default: "")
        contact = named.isEmpty ? configuration.string(forKey: "http.publicAddress", default: "https://localhost") : named
        client = HTTPClient(
            within: .seconds(15), connectingWithin: .seconds(5), upTo: 64 << 10,
            authority: configuration.string(forKey: "push.authority", default: ""))
    }

    /// The addresses of a notification's pictures.
    struct Pictures: Sendable {
        /// The icon shown beside the notification's text.
        let icon: String
        /// The icon in Android's status bar, which draws only its outline: an opaque picture becomes a white square.
        let badge: String
    }

    /// What `push.js` shows.
    private struct Content: Encodable {
        let id: String
        let title: String
        let text: String
        let path: String
        let icon: String
        let badge: String
    }

    /// Sends a ping to a browser and returns the outcome.
    ///
    /// It sets no `Topic`, since Google keeps only four topics for an offline phone. The browser recognises a repeat by
    /// the ping's ID.
    func send(_ ping: Ping, to device: PushDevice, _ key: PushKey, _ pictures: Pictures, at now: Date) async -> PingOutcome {
        guard let address = PushAddress(device.address, among: hosts) else { return .refused("its push service is not among push.hosts") }
        do {
            let content = try JSONEncoder().encode(
                Content(id: ping.id.text, title: ping.title, text: ping.text, path: ping.path, icon: pictures.icon, badge: pictures.badge))
            guard content.count <= PushEncryption.maximumLength else { return .refused("longer than a push service carries") }
            let answer = try await client.send(
                .post, address.text,
                [
                    .authorization: try signatures.authorization(for: address.origin, by: key, contact: contact, at: now),
                    .contentEncoding: "aes128gcm", .contentType: "application/octet-stream",
                    // So long it may wait there for a telephone without a connection.
                    .timeToLive: "\(max(0, Int(ping.expiresAt.timeIntervalSince(now))))",
                    .urgency: ping.kind.isUrgent ? "high" : "normal",
                ],
                body: try PushEncryption.message(content, for: device.keys))
            return Self.outcome(answer, now)
        } catch let failure as HTTPFailure {
            return .later("\(address.origin): \(failure)")
        } catch {
            return .later("\(error)")
        }
    }

    /// Maps a push service's response to an outcome. A redirect is not followed and counts as a refusal.
    private static func outcome(_ answer: HTTPClient.Answer, _ now: Date) -> PingOutcome {
        let said = "answered \(answer.status.code) \(String(decoding: answer.body.prefix(200), as: UTF8.self))"
        switch answer.status.code {
        case 200...299: return .sent
        case 404, 410: return .gone
        // Microsoft's service throttles by 406.
        case 406, 408, 425, 429, 500...: return .later(said, after: RetryAfter.seconds(answer.fields[.retryAfter], at: now))
        default: return .refused(said)
        }
    }
}

extension HTTPField.Name {
    // RFC 8030; each is a valid token, so the initialiser cannot fail.
    fileprivate static let timeToLive = HTTPField.Name("TTL")!
    fileprivate static let urgency = HTTPField.Name("Urgency")!
}
