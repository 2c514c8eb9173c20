import ArgumentParser
import Foundation
import Logging
import Messaging
import Postgres
import Service

/// `access register-device --name gate-1 --place «Главный вход»`
struct RegisterDeviceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "register-device",
        abstract: "Bring a device into service; prints its credentials as JSON, once.")

    @OptionGroup var options: ServiceOptions
    @Option(help: "Its name in topics and routing keys: small Latin letters, digits, hyphens.") var name: String
    @Option(help: "Where it stands, as people say it.") var place: String
    @Option(help: "The school's name; not needed where there is one.") var school: String?
    @Option(help: "entered or left, if there is only one way through it.") var direction: String?

    func run() async throws {
        let (name, place, school) = (name, place, school)
        let way = direction.flatMap(Direction.init(rawValue:))
        if direction != nil, way == nil { throw ValidationError("--direction is entered or left") }
        try await withParts(of: AccessService.self, options) { parts in
            let id = try await chosenSchool(school, parts.database)
            let device = RegisterDevice(school: id, name: name, place: place, direction: way, broker: AccessService.brokerPlace(parts))
            // Unbuffered, so that the password is out should the command be interrupted while it waits for the broker.
            try await Self.register(device, parts) { try FileHandle.standardOutput.write(contentsOf: $0) }
        }
    }

    /// Registers the device, prints its credentials, and only then asks the broker: the password exists nowhere else.
    static func register(_ device: RegisterDevice, _ parts: Parts, print: (Data) throws -> Void) async throws {
        let outbox = parts.outbox
        let credentials = try await parts.database.transaction { try device.run(in: $0, outbox: outbox) }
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
}
