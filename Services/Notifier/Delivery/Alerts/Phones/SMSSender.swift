import Configuration
import Curl
import Foundation
import HTTPTypes
import Kernel
import Service

/// How a request to Kannel or SMS.RU ended.
enum SMSAnswer: Sendable, Equatable {
    case accepted
    /// Kannel has taken the message, and keeps it until its link to the SMS centre is back.
    case queued
    /// The message was not taken, and may be taken later.
    case busy(String)
    /// The message was not taken, and none will be until the operator mends the account or the settings.
    case accountFault(String)
    /// This message will never be taken.
    case refused(String)
    /// The message was refused because the number has reached one of SMS.RU's daily limits.
    case overLimit(String)
    /// The message was refused for a reason that Notifier does not know.
    case unlisted(String)
    /// The request left, and no usable answer came: the message may have been sent.
    case lost(String)
}

/// Hands one SMS to Kannel or to SMS.RU; see `deploy/manual/sms.md`.
struct SMSSender: Sendable {
    enum Provider: String, Sendable {
        case kannel
        case smsRu = "sms.ru"
    }

    /// What is wrong with the settings, and what to write instead.
    struct WrongSetting: Error, CustomStringConvertible {
        let description: String
    }

    let provider: Provider
    private let address: String
    private let username: String
    private let secret: String
    private let from: String
    private let client: HTTPClient = HTTPClient(within: .seconds(15), connectingWithin: .seconds(5), upTo: 64 << 10)

    /// The address has no default, so that nothing reaches a provider which the operator has not named.
    static let settings: [Setting] = [
        Setting("sms.sender", "kannel or sms.ru; empty for none", default: ""),
        Setting("sms.url", "http(s):// address of Kannel's /cgi-bin/sendsms, or https://sms.ru/sms/send", default: ""),
        Setting("sms.username", "the name of Kannel's sendsms-user", default: ""),
        Setting("sms.secret", "that user's password, or the api_id of SMS.RU", default: "", isSecret: true),
        Setting("sms.from", "the sender's name that telephones show; empty for the provider's default", default: ""),
    ]

    /// Nil if `sms.sender` is empty.
    init?(_ configuration: ConfigReader) throws(WrongSetting) {
        let name: String = configuration.string(forKey: "sms.sender", default: "")
        guard !name.isEmpty else { return nil }
        guard let provider = Provider(rawValue: name.lowercased()) else {
            throw WrongSetting(description: "sms.sender must be kannel or sms.ru, not «\(name)»")
        }
        self.provider = provider
        address = configuration.string(forKey: "sms.url", default: "")
        username = configuration.string(forKey: "sms.username", default: "")
        secret = configuration.string(forKey: "sms.secret", isSecret: true, default: "")
        from = configuration.string(forKey: "sms.from", default: "")
        guard let url = URLComponents(string: address), ["http", "https"].contains(url.scheme), url.host?.isEmpty == false,
            url.fragment == nil
        else { throw WrongSetting(description: "sms.url must be an http:// or https:// address") }
        guard !secret.isEmpty else { throw WrongSetting(description: "sms.secret is not given") }
        guard provider != .kannel || !username.isEmpty else { throw WrongSetting(description: "sms.username is not given") }
    }

    /// Sends a text that is worth delivering for `lifetime` more seconds.
    func send(_ text: String, to phone: String, lifetime: TimeInterval) async -> SMSAnswer {
        // Both providers count in minutes, and SMS.RU takes a day at most.
        let minutes: String = "\(Int(min(max(lifetime / 60, 1), 1440).rounded(.up)))"
        let sender: [(String, String)] = from.isEmpty ? [] : [("from", from)]
        do {
            switch provider {
            case .kannel:
                let fields: [(String, String)] = [
                    ("username", username), ("password", secret), ("to", phone), ("text", text), ("coding", "2"), ("charset", "UTF-8"),
                    ("validity", minutes),
                ]
                let query: String = (address.contains("?") ? "&" : "?") + Self.encoded(fields + sender)
                return Self.answer(ofKannel: try await client.sendOnce(.get, address + query))
            case .smsRu:
                let number: String = phone.filter(\.isNumber)
                let fields: [(String, String)] = [("api_id", secret), ("to", number), ("msg", text), ("ttl", minutes), ("json", "1")]
                let response: HTTPClient.Answer = try await client.sendOnce(
                    .post, address, [.contentType: "application/x-www-form-urlencoded"], body: Data(Self.encoded(fields + sender).utf8))
                return response.status.code == 200 ? SMSRuResponse.answer(in: response.body, for: number) : Self.answer(to: response)
            }
        } catch HTTPFailure.notSent(let reason) {
            return .busy(reason)
        } catch {
            return .lost("\(error)")
        }
    }

    private static func answer(ofKannel response: HTTPClient.Answer) -> SMSAnswer {
        switch response.status.code {
        // The body is «0: Accepted for delivery» or «3: Queued for later delivery».
        case 202: response.body.starts(with: "3:".utf8) ? .queued : .accepted
        // Kannel gives this status both for a barred number and for a missing sender's name.
        case 400: .unlisted(described(response))
        default: answer(to: response)
        }
    }

    /// Interprets a status that is not the provider's usual one. After 500, 502 or 504 nobody knows whether the message was taken.
    private static func answer(to response: HTTPClient.Answer) -> SMSAnswer {
        switch response.status.code {
        case 408, 429, 503: .busy(described(response))
        case 300...499: .accountFault(described(response))
        default: .lost(described(response))
        }
    }

    /// Quotes only a short plain text, because a web server's error page may repeat the request with its password.
    /// Long numbers are left out, because they may be a telephone number or a confirmation code.
    private static func described(_ response: HTTPClient.Answer) -> String {
        let text: String = String(decoding: response.body, as: UTF8.self).trimmingCharacters(in: .whitespacesAndNewlines)
        let isPlain: Bool = text.count <= 120 && text.unicodeScalars.allSatisfy { $0 >= " " && $0 != "<" && $0 != "=" }
        return "answered \(response.status.code)" + (isPlain && !text.isEmpty ? " \(text.replacing(/[0-9]{4,}/, with: "…"))" : "")
    }

    private static func encoded(_ fields: [(String, String)]) -> String {
        fields.map { name, value in "\(name)=\(value.percentEncoded(keeping: ""))" }.joined(separator: "&")
    }
}
