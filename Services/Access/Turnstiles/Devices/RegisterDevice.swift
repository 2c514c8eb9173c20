import Crypto
import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// An operator brings a turnstile or terminal into service: it gets a name, a password, and a broker user that may
/// say only what this device may say.
struct RegisterDevice {
    let school: UUID
    let name: String
    let place: String
    let direction: Direction?
    var broker = BrokerPlace()
    var settings = DeviceSettings()
    /// Nil for the main building.
    var building: UUID?

    enum Refused: Error, Equatable {
        /// Small Latin letters, digits and hyphens: the name stands in a routing key and an MQTT topic.
        case unfitName
        case nameTaken
        case noPlace
        case noSuchBuilding
    }

    /// What the installer types into the device, shown once and never stored.
    struct Credentials: Sendable, Codable, Equatable {
        let deviceID: UUID
        let user: String
        let password: String
        /// The user as MQTT wants it, where that is different.
        let mqttUser: String?
        let mqttTopic: String
        /// At 0 a passage may be lost; to 2 the broker answers as to 1, which a device takes for a failure.
        let mqttQoS: Int
        var mqttVersion: String = "3.1.1"
        let exchange: String
        let routingKey: String
    }

    static func isFit(_ name: String) -> Bool { name.wholeMatch(of: /[a-z0-9][a-z0-9-]{1,40}/) != nil }

    static func check(name: String, place: String) throws(Refused) {
        guard isFit(name) else { throw .unfitName }
        guard !place.isEmpty else { throw .noPlace }
    }

    /// Returns a building as the table of devices has it: nil for the main one.
    ///
    /// - Throws: ``Refused/noSuchBuilding``.
    static func stored(_ building: UUID?, at school: UUID, in transaction: borrowing Transaction) throws -> UUID? {
        guard let building, building != school else { return nil }
        guard try Directory.school(school, in: transaction)?.hasBuilding(building) == true else { throw Refused.noSuchBuilding }
        return building
    }

    /// - Throws: ``Refused``, or ``DeviceSettings/Refused``.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Credentials {
        try Self.check(name: name, place: place)
        let (id, ownName) = (UUID.v7(), name)
        let name = try Device.routingName(for: ownName, of: id, at: school, in: transaction)
        var settings = settings
        if let server = settings.server { settings.server = try Device.called(server, at: school, in: transaction)?.name ?? server }
        try settings.check(for: name, at: school, in: transaction)
        let building: UUID? = try Self.stored(building, at: school, in: transaction)
        let password = BrokerPassword.make()
        let user = broker.user(of: name)
        do {
            try transaction.savepoint {
                _ = try transaction.execute(
                    """
                    insert into device (id, school_id, name, broker_user, place, direction, password_hash, settings, own_name, building_id)
                    values (\(id), \(school), \(name), \(user), \(place), \(direction?.rawValue), \(BrokerPassword.hash(password)),
                        \(JSON(settings)), \(name == ownName ? nil : ownName), \(building))
                    """)
            }
        } catch let error as PostgresError where Device.nameConstraints.contains(error.constraint) {
            throw Refused.nameTaken
        } catch let error as PostgresError {
            throw DeviceSettings.Refused.of(error) ?? error
        }
        try outbox.publish(
            DeviceChanged(deviceID: id, version: 1, schoolID: school, name: ownName, place: place, ended: false),
            in: transaction)
        return Credentials(
            deviceID: id, user: user, password: password, mqttUser: broker.mqttUser(user), mqttTopic: "device/\(name)/reading", mqttQoS: 1,
            exchange: "school.edge", routingKey: "device.\(name).reading")
    }
}

/// A device leaves service; its broker user goes with it.
struct RetireDevice {
    let device: UUID

    /// Gives whether there was such a device in service.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Bool {
        let retired = try transaction.first(
            """
            update device set ended = true, version = version + 1 where id = \(device) and not ended
            returning coalesce(own_name, name), version, school_id, place
            """, as: String.self, Int64.self, UUID.self, String.self)
        guard let (name, version, school, place) = retired else { return false }
        try outbox.publish(
            DeviceChanged(deviceID: device, version: version, schoolID: school, name: name, place: place, ended: true),
            in: transaction)
        return true
    }
}

/// Passwords as the broker keeps them: SHA-256 over a salt of four bytes and the password, with the salt before it.
enum BrokerPassword {
    /// A new one of 160 random bits, letters and digits only, because it is typed on small keyboards.
    static func make() -> String {
        let alphabet = Array("abcdefghijkmnpqrstuvwxyz23456789")
        return String((0..<32).map { _ in alphabet[Int.random(in: 0..<alphabet.count)] })
    }

    static func hash(_ password: String) -> String {
        let salt = (0..<4).map { _ in UInt8.random(in: .min ... .max) }
        return Data(salt + SHA256.hash(data: salt + Array(password.utf8))).base64EncodedString()
    }
}
