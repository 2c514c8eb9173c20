import Configuration
import Crypto
import Curl
import Foundation
import HTTPTypes
import Kernel
import Service
import Web

/// Sends short texts to the operator's gateway, which forwards them as SMS or through a messenger.
///
/// Requests are signed as in Standard Webhooks, which has libraries in every language; see `deploy/manual/phones.md`.
struct SignedGateway: Sendable {
    private let address: String
    private let key: SymmetricKey
    private let client = HTTPClient(within: .seconds(15), connectingWithin: .seconds(5), upTo: 64 << 10)

    static let settings: [Setting] = [
        Setting(
            "gateway.url", "http(s):// address of a program that sends texts on, as SMS or by a messenger; empty for none", default: ""),
        Setting("gateway.secret", "by what it knows that we ask: any long text, or whsec_ and base64", default: "", isSecret: true),
    ]

    /// Nil without an address and a secret.
    init?(_ configuration: ConfigReader) {
        address = configuration.string(forKey: "gateway.url", default: "")
        let secret = configuration.string(forKey: "gateway.secret", isSecret: true, default: "")
        guard !address.isEmpty, !secret.isEmpty else { return nil }
        key = Self.key(secret)
    }

    static func key(_ secret: String) -> SymmetricKey {
        let written = secret.hasPrefix("whsec_") ? Data(base64Encoded: String(secret.dropFirst("whsec_".count))) : nil
        return SymmetricKey(data: written ?? Data(secret.utf8))
    }

    private struct Content: Encodable {
        let kind: String
        let phone: String
        let person: String
        let language: String
        let text: String
        let expires: String
    }

    func send(_ ping: Ping, to phone: String, in language: Language, at now: Date) async -> PingOutcome {
        do {
            let encoder = JSONEncoder()
            encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
            let body = try encoder.encode(
                Content(
                    kind: ping.kind.rawValue, phone: phone, person: ping.personID.text, language: language.rawValue,
                    text: "\(ping.title): \(ping.text)", expires: ping.expiresAt.iso8601))
            let time = "\(Int(now.timeIntervalSince1970))"
            let answer = try await client.send(
                .post, address,
                [
                    .contentType: "application/json", .webhookID: ping.id.text, .webhookTime: time,
                    .webhookSignature: Self.signature(of: body, id: ping.id.text, time: time, key),
                ], body: body)
            return Self.outcome(answer, now)
        } catch {
            return .later("\(error)")
        }
    }

    static func signature(of body: Data, id: String, time: String, _ key: SymmetricKey) -> String {
        var said = Data("\(id).\(time).".utf8)
        said.append(body)
        return "v1,\(Data(HMAC<SHA256>.authenticationCode(for: said, using: key)).base64EncodedString())"
    }

    /// Maps the gateway's response to an outcome. Errors that a wrong setting could cause are retried, not dropped.
    private static func outcome(_ answer: HTTPClient.Answer, _ now: Date) -> PingOutcome {
        let said = "answered \(answer.status.code) \(String(decoding: answer.body.prefix(200), as: UTF8.self))"
        switch answer.status.code {
        case 200...299: return .sent
        case 400, 410, 422: return .refused(said)
        default: return .later(said, after: RetryAfter.seconds(answer.fields[.retryAfter], at: now))
        }
    }
}

extension HTTPField.Name {
    // Each is a valid token, so the initialiser cannot fail.
    fileprivate static let webhookID = HTTPField.Name("webhook-id")!
    fileprivate static let webhookTime = HTTPField.Name("webhook-timestamp")!
    fileprivate static let webhookSignature = HTTPField.Name("webhook-signature")!
}
