import Configuration
import Foundation
import Kernel
import Service

/// The `bridge.*` settings, the same for the bridge inside Access and the standalone one.
struct BridgeOptions: Sendable {
    static let settings = [
        Setting("bridge.host", "address at which IronLogic, Sigur and ZKTeco controllers call", default: "127.0.0.1"),
        Setting("bridge.port", "port at which they call; without it there is no bridge", .number),
        Setting("bridge.proxies", "addresses or networks of proxies whose X-Forwarded-For is believed, with commas between them"),
        Setting("bridge.answerMilliseconds", "how long a controller's online question waits for its answer", .number, default: "1000"),
    ]

    var host = "127.0.0.1"
    var port = 0
    var proxies: [AddressRange] = []
    var answerTime = Duration.seconds(1)
}

extension BridgeOptions {
    /// Reads and checks the settings; returns nil if `bridge.port` is not set.
    init?(_ reader: ConfigReader) throws {
        guard let port = reader.int(forKey: "bridge.port") else { return nil }
        var faults: [String] = []
        if !(0...65_535).contains(port) { faults.append("bridge.port must be from 0 to 65535") }
        let milliseconds = reader.int(forKey: "bridge.answerMilliseconds", default: 1000)
        if !(10...10_000).contains(milliseconds) { faults.append("bridge.answerMilliseconds must be from 10 to 10000") }
        let proxies = Self.list(reader.string(forKey: "bridge.proxies"))
        faults += proxies.filter { AddressRange($0) == nil }.map { "bridge.proxies: «\($0)» is no address or network" }
        guard faults.isEmpty else { throw ConfigurationRefused(faults: faults) }
        self.init(
            host: reader.string(forKey: "bridge.host", default: "127.0.0.1"), port: port, proxies: proxies.compactMap(AddressRange.init),
            answerTime: .milliseconds(milliseconds))
    }

    /// Splits a setting's text at commas and spaces.
    static func list(_ text: String?) -> [String] { (text ?? "").split { $0 == "," || $0 == " " }.map(String.init) }
}
