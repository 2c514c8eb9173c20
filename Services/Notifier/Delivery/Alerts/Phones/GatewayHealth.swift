import Postgres
import Service

/// The non-vital readiness check that reports texts which the SMS gateway keeps failing to accept.
enum GatewayHealth {
    /// The number of attempts at one text from which the check fails; fewer happen with any gateway.
    private static let usual = 3

    static func check(_ parts: Parts) -> ReadinessCheck {
        let hasGateway = Gateway(parts.configuration) != nil
        return ReadinessCheck("gateway", isVital: false) {
            guard hasGateway else { return "there is none: gateway.url or gateway.secret is not given" }
            let waiting = try await parts.database.rows(
                """
                select count(*) over (), last_error from ping
                where ended_at is null and channel = 'gateway' and attempts >= \(usual) and last_error is not null and expires_at > now()
                order by try_after desc limit 1
                """, as: Int.self, String.self)
            guard let (count, reason) = waiting.first else { return "it takes them" }
            throw NotReady("\(count) wait: \(reason); look at the gateway and its settings")
        }
    }
}
