import Foundation

/// How a gate signs in to read `gate.<name>.*`: as a second user of the broker, with the device's password.
///
/// To subscribe, a user must be allowed to declare and bind. With the right to write to `school.edge` as well, he could route
/// messages into it under any key, past his topic permission. So the user that writes cannot subscribe, and this one cannot write.
///
///     mosquitto_sub -u gate.NAME -P PASSWORD -i gate.NAME -q 1 -t 'gate/NAME/+'
///     amqp-consume -u amqp://gate.NAME:PASSWORD@HOST -q gate.NAME -d -e school.edge -r 'gate.NAME.*' cat
struct GateListener: Sendable, Codable, Equatable {
    /// Also the only MQTT client identifier with which it may subscribe, and the only AMQP queue that it may declare.
    let user: String
    /// The user's MQTT login, where it differs from `user`.
    let mqttUser: String?
    let mqttTopic: String
    let bindingKey: String

    init(of device: String, at broker: BrokerPlace) {
        user = "\(broker.prefix)\(broker.virtualHost == "/" ? "" : broker.virtualHost + ".")gate.\(device)"
        mqttUser = broker.mqttUser(user)
        mqttTopic = "gate/\(device)/+"
        bindingKey = "gate.\(device).*"
    }
}
