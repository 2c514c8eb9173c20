import Foundation
import Postgres

extension Device {
    /// The name in `device.<name>.<kind>`: the broker lets a device speak under its own name only.
    static func name(inKey routingKey: String) -> String {
        routingKey.split(separator: ".", omittingEmptySubsequences: false).dropFirst().first.map(String.init) ?? ""
    }

    /// A school's hardware that is in service.
    static func gates(of school: UUID, in tx: borrowing Transaction) throws -> [Device] {
        try all(of: school, in: tx).filter { !$0.isEnded }
    }

    /// Converts a user number of this device to the allow-list's; nil if it cannot be one.
    ///
    /// A ZKTeco terminal numbers the list's users apart from its own.
    func listUser(_ user: String) -> Int? {
        guard settings.keepsList, let number = Int32(user).map(Int.init) else { return nil }
        return settings.make == .zkTeco ? ZKTecoTerminal.listUser(ofPIN: number) : number
    }

    /// Returns the distinct places of the devices, quoted and joined by commas; nil for no devices.
    static func places(of devices: [Device]) -> String? {
        devices.isEmpty ? nil : Set(devices.map(\.place)).sorted().map { "«\($0)»" }.joined(separator: ", ")
    }
}
