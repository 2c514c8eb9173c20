import Configuration
import Foundation
import Kernel
import RabbitMQ
import Service

/// The configuration of a bridge that runs alone. `deploy/manual/controllers.md` describes it.
struct BridgeFile: Sendable {
    /// A device with its credentials at the broker.
    struct Entry: Sendable {
        let device: BridgedDevice
        let user: String
        let password: String
    }

    let configuration: ServiceConfiguration
    let options: BridgeOptions
    /// Whether `bridge.port` is set. A bridge that only polls PERCo-Web needs no port.
    let listens: Bool
    /// Nil if no device is of the make PERCo-Web.
    let perco: PercoOptions?
    let folder: URL
    /// The broker's connection settings without a user; each device signs in as its own.
    let broker: BrokerConfiguration
    let place: BrokerPlace
    let devices: [Entry]

    /// The placeholder in a device's YAML lines for a password that is no longer known.
    private static let missingPassword = "…"

    private static let settings =
        Standalone.settings + BridgeOptions.settings + PercoOptions.settings
        + Setting.common.filter { ["rabbitmq.authority", "rabbitmq.heartbeatSeconds", "messaging.prefix"].contains($0.key) } + [
            Setting("bridge.folder", "folder in which the bridge keeps what each controller holds", isRequired: true),
            Setting("rabbitmq.url", "amqp:// or amqps:// address of the broker, without a user", isRequired: true, isSecret: true),
            Setting("school.timeZone", "the school's time zone, to which clocks are set: Europe/Moscow", isRequired: true),
        ]

    /// The flags of a device, by their keys.
    private static var flags: [(key: String, value: WritableKeyPath<DeviceSettings, Bool>)] {
        [
            ("list", \.keepsList), ("online", \.asksOnline), ("passageSensor", \.hasPassageSensor), ("swapDirections", \.swapsDirections),
            ("reversed", \.cards.isReversed), ("localTime", \.sendsLocalTime),
        ]
    }

    /// Reads the file; throws `ConfigurationRefused` with all faults of the devices at once.
    init(path: String, environment: [String: String]) async throws {
        let keys = try await ServiceConfiguration.keys(in: path).map { $0.split(separator: ".") }
        let names = Set(keys.filter { $0.count == 3 && $0[0] == "devices" }.map { String($0[1]) }).sorted()
        configuration = try await .load(file: path, environment: environment, settings: Self.settings + names.flatMap(Self.settings(of:)))
        let reader = configuration.reader
        let options: BridgeOptions? = try BridgeOptions(reader)
        self.options = options ?? BridgeOptions()
        listens = options != nil
        folder = URL(fileURLWithPath: try reader.requiredString(forKey: "bridge.folder"), isDirectory: true)
        let zoneName = try reader.requiredString(forKey: "school.timeZone")
        guard let zone = SchoolZone(zoneName) else {
            throw ConfigurationRefused(faults: ["school.timeZone: «\(zoneName)» is no time zone; one is Europe/Moscow"])
        }
        do {
            broker = try BrokerConfiguration(
                url: reader.requiredString(forKey: "rabbitmq.url", isSecret: true),
                heartbeatSeconds: reader.int(forKey: "rabbitmq.heartbeatSeconds"), name: "bridge",
                trustedAuthority: reader.string(forKey: "rabbitmq.authority"))
        } catch let error as BrokerError {
            throw ConfigurationRefused(faults: ["rabbitmq.url: \(error)"])
        }
        let place = BrokerPlace(virtualHost: broker.virtualHost, prefix: reader.string(forKey: "messaging.prefix", default: ""))
        var faults = names.isEmpty ? ["devices: the file names none"] : []
        self.place = place
        devices = names.map { Self.entry($0, in: reader, zone: zone, place: place, faults: &faults) }
        faults += Self.conflicts(among: devices.map(\.device))
        let makes: Set<DeviceMake> = Set(devices.map(\.device.settings.make))
        if options == nil, makes != [.perco] { faults.append("bridge.port is missing") }
        perco = makes.contains(.perco) ? PercoOptions(reader, faults: &faults) : nil
        if perco == nil, reader.string(forKey: "perco.url") != nil { faults.append("perco.url is set, but no device has the make perco") }
        guard faults.isEmpty else { throw ConfigurationRefused(faults: faults) }
    }

    /// A device's lines below `devices:`, for its page.
    ///
    /// - Parameters:
    ///   - device: of any make but our own.
    ///   - password: right after it was made; otherwise a place is left for it.
    ///   - place: tells whether the device's user at the broker is the usual one.
    static func lines(of device: Device, password: String?, at place: BrokerPlace) -> String {
        let settings = device.settings
        let usual = DeviceSettings(make: device.settings.make)
        func quoted(_ text: String?) -> String? { text.map { "\"\($0)\"" } }
        let values: [(String, String?)] = [
            ("make", settings.make.rawValue), ("password", quoted(password ?? missingPassword)),
            ("user", device.brokerUser == place.user(of: device.name) ? nil : quoted(device.brokerUser)),
            ("direction", device.direction.map { $0 == .entered ? "in" : "out" }), ("serial", quoted(settings.serial)),
            ("server", quoted(settings.server)),
            ("addresses", settings.addresses.isEmpty ? nil : quoted(settings.addresses.joined(separator: ", "))),
            ("notation", settings.cards.notation == usual.cards.notation ? nil : quoted(settings.cards.notation?.rawValue ?? "any")),
            ("bits", settings.cards.bits == usual.cards.bits ? nil : String(settings.cards.bits ?? 0)),
            ("poll", settings.pollSeconds == usual.pollSeconds ? nil : String(settings.pollSeconds)),
        ]
        let all = values + flags.map { ($0.key, settings[keyPath: $0.value] ? "true" : nil) }
        return (["  \(device.name):"] + all.compactMap { key, value in value.map { "    \(key): \($0)" } }).joined(separator: "\n")
    }

    private static func settings(of device: String) -> [Setting] {
        let prefix = "devices.\(device)."
        let help = "as on the device's page"
        let required = [
            Setting(prefix + "make", help, isRequired: true), Setting(prefix + "password", help, isRequired: true, isSecret: true),
        ]
        let texts = ["user", "direction", "serial", "server", "addresses", "notation"].map { Setting(prefix + $0, help) }
        return required + texts + ["bits", "poll"].map { Setting(prefix + $0, help, .number) }
            + flags.map { Setting(prefix + $0.key, help, .flag) }
    }

    private static func entry(_ name: String, in reader: ConfigReader, zone: SchoolZone, place: BrokerPlace, faults: inout [String])
        -> Entry
    {
        func text(_ key: String) -> String? { reader.string(forKey: ConfigKey("devices.\(name).\(key)"), isSecret: key == "password") }
        func require(_ isRight: Bool, _ fault: String) { if !isRight { faults.append("devices.\(name): \(fault)") } }
        require(RegisterDevice.isFit(name), "a name has small Latin letters, digits and hyphens")
        var settings = DeviceSettings(make: text("make").flatMap(DeviceMake.init(rawValue:)) ?? .own)
        require(settings.make != .own, "make is ironlogic, sigur, zkteco or perco")
        for flag in flags { settings[keyPath: flag.value] = text(flag.key)?.lowercased() == "true" }
        (settings.serial, settings.server, settings.addresses) = (text("serial"), text("server"), BridgeOptions.list(text("addresses")))
        if let notation = text("notation") {
            settings.cards.notation = CardNumber.Notation(rawValue: notation)
            require(settings.cards.notation != nil || notation == "any", "«\(notation)» is no notation")
        }
        if let bits = text("bits").flatMap({ Int($0) }) { settings.cards.bits = bits == 0 ? nil : bits }
        if let poll = text("poll").flatMap({ Int($0) }) { settings.pollSeconds = poll }
        let direction = text("direction").flatMap(Direction.init(sent:))
        require(direction != nil || text("direction") == nil, "direction is in or out")
        do { try settings.check() } catch { require(settings.make == .own, "\(error)") }
        let user = text("user") ?? place.user(of: name)
        let password = text("password") ?? ""
        require(password != missingPassword, "write its password in place of «\(missingPassword)»")
        let device = BridgedDevice(
            name: name, passwordHash: PasswordHash.make(password, user: user), settings: settings, direction: direction, zone: zone)
        return Entry(device: device, user: user, password: password)
    }

    private static func conflicts(among devices: [BridgedDevice]) -> [String] {
        let servers = Set(devices.filter { $0.settings.make == .sigur && $0.settings.server == nil }.map(\.name))
        var seen: Set<[String]> = []
        return devices.compactMap { device in
            if device.settings.make == .sigur, let server = device.settings.server, !servers.contains(server) {
                return "devices.\(device.name): server must name a Sigur device of this file that has no server itself"
            }
            let scope = device.settings.make == .sigur ? device.settings.server ?? device.name : ""
            guard let serial = device.settings.serial, !seen.insert([device.settings.make.rawValue, scope, serial]).inserted else {
                return nil
            }
            return "devices.\(device.name): another device has the serial \(serial)"
        }
    }
}
