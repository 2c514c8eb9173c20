import ArgumentParser
import Directory
import Events
import Foundation
import Logging
import Messaging
import Postgres
import Service

/// `access register-device --name gate-1 --place «Главный вход»`
struct RegisterDeviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "register-device",
        abstract: "Bring a device into service; prints its credentials as JSON, once.",
        discussion: "For another maker's device it also prints the entry for a standalone bridge's file, on standard error.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "Its name within the school: small Latin letters, digits, hyphens.") var name: String
    @Option(help: "Where it stands, as people say it.") var place: String
    @OptionGroup var school: SchoolOption
    @Option(help: "The name of its building; the main one if left out.") var building: String?
    @Option(help: "entered or left, if there is only one way through it.") var direction: String?
    @Option(help: "own (our JSON over MQTT or AMQP), ironlogic, sigur, zkteco or perco.") var make = DeviceMake.own
    @Flag(help: "It keeps a list of the cards that open.") var list = false
    @Flag(help: "It opens by a list that is kept in another system (own).") var ownList = false
    @Flag(help: "It asks at every card.") var online = false
    @Flag(help: "It sends its status at least every five minutes (own).") var signsOfLife = false
    @Option(help: "The serial number (zkteco), the number of the access point (sigur), or the device_id (perco).") var serial: String?
    @Option(help: "The device with whose name and password the server signs in (sigur), or the server's first device (perco).")
    var server: String?
    @Option(help: "An IP address or network from which it may call the bridge; may be repeated.") var address: [String] = []
    @OptionGroup var cards: CardFormatOptions
    @Flag(help: "It tells a passage from a mere opening (ironlogic).") var passageSensor = false
    @Flag(help: "What it calls «in» leads out.") var swapDirections = false
    @Flag(help: "Its Unix times are the school's local time, not UTC (sigur).") var localTime = false
    @Option(help: "Seconds between its calls (ironlogic, zkteco).") var poll = DeviceSettings().pollSeconds

    var settings: DeviceSettings {
        var settings: DeviceSettings = DeviceSettings(
            make: make, cards: cards.format(over: make.usualCards), keepsList: list, asksOnline: online, serial: serial, server: server,
            addresses: address, hasPassageSensor: passageSensor, swapsDirections: swapDirections, pollSeconds: poll,
            sendsSignsOfLife: signsOfLife, sendsLocalTime: localTime)
        settings.hasOwnList = ownList
        return settings
    }

    func run() async throws {
        let (name, place, school, settings, building) = (name, place, school, settings, building)
        let way = direction.flatMap(Direction.init(rawValue:))
        if direction != nil, way == nil { throw ValidationError("--direction is entered or left") }
        try await withParts(of: AccessService.self, options) { parts in
            let id = try await school.chosen(in: parts.database)
            let known: [SchoolBuilding] = try await parts.database.read { try Directory.school(id, in: $0)?.buildings ?? [] }
            let chosen: UUID? = known.first { $0.name.lowercased() == building?.lowercased() }?.id
            if let building, chosen == nil {
                let names: String = known.isEmpty ? "only its main one" : known.map { "«\($0.name)»" }.joined(separator: ", ")
                throw ValidationError("the school has no building «\(building)»: it has \(names)")
            }
            let device = RegisterDevice(
                school: id, name: name, place: place, direction: way, broker: AccessService.brokerPlace(parts), settings: settings,
                building: chosen)
            // Unbuffered, so that the password is out should the command be interrupted while it waits for the broker.
            try await Self.register(device, parts) { try FileHandle.standardOutput.write(contentsOf: $0) }
        }
    }

    /// Registers the device, prints its credentials, and only then asks the broker: the password exists nowhere else.
    static func register(_ device: RegisterDevice, _ parts: Parts, print: (Data) throws -> Void) async throws {
        let outbox = parts.outbox
        let (credentials, advice) = try await parts.database.transaction { tx in
            let credentials: RegisterDevice.Credentials = try device.run(in: tx, outbox: outbox)
            return (credentials, try Self.advice(on: device, credentials, in: tx))
        }
        // Programs read the JSON as the whole of standard output, or as the last line of both streams.
        if let advice { try? FileHandle.standardError.write(contentsOf: Data(advice.utf8)) }
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        try print(encoder.encode(credentials) + Data("\n".utf8))
        guard let users = AccessService.brokerUsers(parts) else {
            parts.logger.warning("the device is registered, but cannot sign in until Access runs with rabbitmq.management")
            return
        }
        do {
            try await users.reconcile()
        } catch {
            parts.logger.warning(
                "the device is registered; the running Access makes its user as soon as the broker's management answers",
                metadata: ["error": "\(error)"])
        }
    }

    /// Returns the text for the installer of a device that has just been registered; nil if it needs no bridge.
    static func advice(on new: RegisterDevice, _ credentials: RegisterDevice.Credentials, in tx: borrowing Transaction) throws -> String? {
        guard new.settings.make != .own else { return nil }
        let devices: [Device] = try Device.all(of: new.school, in: tx)
        guard let device = devices.first(where: { $0.id == credentials.deviceID }) else { return nil }
        var lines: [String] = [
            "For a standalone bridge, copy this entry with its name below «devices:» in the bridge's file:",
            BridgeFile.lines(of: device, password: credentials.password, at: new.broker),
        ]
        let other: Device? = Device.servers(of: .perco, among: devices).first { $0.id != device.id }
        if let other, device.settings.make == .perco, device.settings.server == nil {
            lines.append("Without --server it counts as another PERCo-Web server than that of \(other.ownName). Its page can change that.")
        }
        return lines.joined(separator: "\n") + "\n"
    }
}

extension DeviceMake: ExpressibleByArgument {}
