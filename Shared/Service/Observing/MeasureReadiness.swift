import Logging
import Metrics

/// Repeats the checks of `/ready` as the gauge `zvonok_check_ok`, because Prometheus reads only `/metrics`.
struct MeasureReadiness: RepeatedWork {
    static let name = "readiness measured"

    let checks: [ReadinessCheck]
    let logger: Logger
    var pause: Duration { .seconds(15) }

    func round() async throws -> Int {
        for finding in await Readiness.examine(checks).checks {
            Gauge(label: "zvonok_check_ok", dimensions: [("check", finding.name)]).record(finding.ok ? 1 : 0)
        }
        return 0
    }
}
