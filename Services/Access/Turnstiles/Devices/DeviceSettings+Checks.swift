import Foundation
import Kernel
import Postgres

extension DeviceSettings {
    /// A validation error in a device's settings.
    struct Refused: Error, Equatable, CustomStringConvertible {
        let setting: Key
        /// The English message, which `ru.po` translates.
        let english: String

        var description: String { "\(setting.rawValue): \(english)" }

        /// What a violated index of the table of devices means; nil for any other error.
        static func of(_ error: PostgresError) -> Refused? {
            switch error.constraint {
            case "device_serial_is_unique": Refused(setting: .serial, english: "Another terminal has this serial number.")
            case "device_access_point_is_unique": Refused(setting: .serial, english: "Another device is this access point of the server.")
            case "device_perco_number_is_unique": Refused(setting: .serial, english: "Another turnstile of this server has this number.")
            default: nil
            }
        }
    }

    /// Validates the settings of the device `name`, also against the school's other devices; throws ``Refused``.
    func check(for name: String, at school: UUID, in transaction: borrowing Transaction) throws {
        try check()
        guard let server else { return }
        let all: [Device] = try Device.all(of: school, in: transaction)
        let devices: [Device] = all.filter { !$0.isEnded && $0.settings.make == make && $0.name != name }
        try require(
            server != name && Device.servers(of: make, among: all).contains { $0.name == server }, .server,
            make == .perco
                ? "Choose the first device of a PERCo-Web server of this school."
                : "Choose a Sigur device of this school that signs in by itself.")
        try require(
            !devices.contains { $0.settings.server == name }, .server,
            make == .perco ? "Other devices name this one as the first of their server." : "Other access points sign in through this one.")
    }

    /// The checks that need no other device.
    ///
    /// - Throws: ``Refused``.
    func check() throws {
        if let setting = foreign.first { throw Refused(setting: setting, english: "This make has no such setting.") }
        try require(cards.bits.map(CardFormat.widths.contains) ?? true, .cards, "A reader sees 24, 32, 40, 48 or 56 bits.")
        try require(
            !cards.isReversed || (cards.notation != .threeFiveA && cards.notation != .threeFiveB), .cards,
            "This notation leaves out bytes, so their order cannot be reversed.")
        try require(Self.pollRange.contains(pollSeconds), .pollSeconds, "From 2 to 60 seconds.")
        try require(
            addresses.count <= 20 && addresses.allSatisfy { !$0.hasZero && AddressRange($0) != nil }, .addresses,
            "Write up to 20 IP addresses or networks, such as 203.0.113.7 or 192.168.1.0/24.")
        if make == .zkTeco {
            try require(serial?.wholeMatch(of: /[A-Za-z0-9_-]{1,40}/) != nil, .serial, "Write the serial number: Latin letters and digits.")
        }
        if make == .perco {
            try require(serial?.wholeMatch(of: /0|[1-9][0-9]{0,17}/) != nil, .serial, "Write the number of the device in PERCo-Web.")
        }
        guard make == .sigur else { return }
        let isPoint = serial.map { $0.wholeMatch(of: /0|[1-9][0-9]{0,8}/) != nil } ?? (server == nil)
        try require(isPoint, .serial, "Write the number of the access point.")
    }

    private func require(_ isRight: Bool, _ setting: Key, _ english: String) throws {
        guard isRight else { throw Refused(setting: setting, english: english) }
    }
}

extension Device {
    /// Returns the devices that stand for the servers of a make.
    ///
    /// Nobody signs in through PERCo-Web's first device, so a retired one counts while others of its server are in service.
    static func servers(of make: DeviceMake, among devices: [Device]) -> [Device] {
        let named: Set<String> = make == .perco ? Set(devices.filter { !$0.isEnded }.compactMap(\.settings.server)) : []
        return devices.filter { $0.settings.make == make && $0.settings.server == nil && (!$0.isEnded || named.contains($0.name)) }
    }
}
