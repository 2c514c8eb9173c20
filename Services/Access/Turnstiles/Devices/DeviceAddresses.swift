import Configuration
import Foundation
import Service

/// Where devices reach this installation, as their pages tell installers.
struct DeviceAddresses: Sendable, Equatable {
    /// One port of the broker.
    struct Listener: Sendable, Equatable {
        let host: String
        let port: Int
        let usesTLS: Bool

        /// Parses `host:port`, with or without a scheme.
        /// Without one, TLS is used only on the protocol's usual TLS port.
        init(_ address: String?, scheme: String, ports: (plain: Int, secure: Int), otherwise publicHost: String) {
            let parts = address.flatMap { URLComponents(string: $0.contains("://") ? $0 : "//" + $0) }
            host = parts?.host ?? publicHost
            port = parts?.port ?? (parts?.scheme == scheme ? ports.plain : ports.secure)
            usesTLS = parts?.scheme.map { $0 != scheme } ?? (port == ports.secure)
        }
    }

    static let settings = [
        Setting("mqtt.address", "where turnstiles reach the broker over MQTT, for their pages; else the public host, port 8883"),
        Setting("amqp.address", "where turnstiles reach the broker over AMQP, for their pages; else the public host, port 5671"),
        Setting("bridge.address", "where controllers reach the bridge, for their pages; else http://, the public host and bridge.port"),
    ]

    let mqtt: Listener
    let amqp: Listener
    /// The bridge's URL, without a trailing slash; nil where Access runs no bridge.
    let bridge: String?

    init(publicAddress: String, mqtt: String? = nil, amqp: String? = nil, bridge: String? = nil, bridgePort: Int? = nil) {
        let host = URLComponents(string: publicAddress)?.host ?? "localhost"
        self.mqtt = Listener(mqtt, scheme: "mqtt", ports: (1883, 8883), otherwise: host)
        self.amqp = Listener(amqp, scheme: "amqp", ports: (5672, 5671), otherwise: host)
        let named = bridge.map { ($0.contains("://") ? "" : "http://") + ($0.hasSuffix("/") ? String($0.dropLast()) : $0) }
        self.bridge = named ?? bridgePort.map { "http://\(host):\($0)" }
    }

    init(_ parts: Parts) {
        let reader = parts.configuration
        self.init(
            publicAddress: parts.publicAddress, mqtt: reader.string(forKey: "mqtt.address"), amqp: reader.string(forKey: "amqp.address"),
            bridge: reader.string(forKey: "bridge.address"), bridgePort: reader.int(forKey: "bridge.port"))
    }
}
