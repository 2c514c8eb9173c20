import Foundation

/// This installation's place at the broker, whose users belong to everybody there: services, its administrator, other installations.
struct BrokerPlace: Sendable, Equatable {
    var virtualHost = "/"
    /// The prefix of the names of its objects on the broker; empty outside tests.
    var prefix = ""

    /// A device's user: a name that no service, person or other installation's device has.
    func user(of device: String) -> String { "\(prefix)\(virtualHost == "/" ? "" : virtualHost + ".")device.\(device)" }

    /// How the user signs in over MQTT, which has no word for the virtual host; nil for the broker's own, where nothing is different.
    func mqttUser(_ user: String) -> String? { virtualHost == "/" ? nil : "\(virtualHost):\(user)" }

    /// Marks its devices among the broker's users.
    var tag: String {
        let place = (prefix + virtualHost).addingPercentEncoding(withAllowedCharacters: .urlPathAllowed)
        return "device@\(place ?? "")"
    }
}
