import Configuration
import Postgres
import Service

/// The non-vital readiness check that reports wrong settings of SMS, and texts which the gateway or sender fails to accept.
enum GatewayHealth {
    /// The number of attempts at one text from which the check fails; fewer happen with any gateway.
    private static let usual = 3

    static func check(_ parts: Parts) -> ReadinessCheck {
        let gateway: Gateway? = Gateway(parts.configuration)
        let wrongSetting: String? = wrongSetting(in: parts.configuration)
        return ReadinessCheck("gateway", isVital: false) {
            if let wrongSetting { throw NotReady(wrongSetting) }
            guard let gateway else { return "there is none: gateway.url or gateway.secret is not given, nor is sms.sender" }
            let faults: [String] = gateway.sms == nil ? [] : try await SMSFaults.current(in: parts.database)
            let waiting = try await parts.database.rows(
                """
                select count(*) over (), last_error from ping
                where ended_at is null and channel = 'gateway' and attempts >= \(usual) and last_error is not null and expires_at > now()
                order by try_after desc limit 1
                """, as: Int.self, String.self)
            let all: [String] = faults + waiting.map { count, reason in "\(count) wait: \(reason); look at the gateway and its settings" }
            guard all.isEmpty else { throw NotReady(all.joined(separator: "; ")) }
            let sent: [Bool] = try await parts.database.rows(
                "select true from ping where ended_at > now() - interval '1 day' and channel = 'gateway' and state = 'sent' limit 1",
                as: Bool.self)
            return sent.isEmpty ? "none was sent within a day" : "it takes them"
        }
    }

    private static func wrongSetting(in configuration: ConfigReader) -> String? {
        do {
            guard try SMSSender(configuration) != nil, SignedGateway(configuration) != nil else { return nil }
            return "sms.sender is ignored while gateway.url is given: remove one of them"
        } catch {
            return "\(error)"
        }
    }
}
