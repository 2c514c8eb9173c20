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

    /// The number in our list that one of its user numbers would be. A ZKTeco terminal has the list's users apart from its own.
    func listUser(_ user: String) -> Int? {
        guard settings.keepsList, let number = Int32(user).map(Int.init) else { return nil }
        return settings.make == .zkTeco ? ZKTecoTerminal.listUser(ofPIN: number) : number
    }

    /// Where some devices stand, each place once; nil for none.
    static func places(of devices: [Device]) -> String? {
        devices.isEmpty ? nil : Set(devices.map(\.place)).sorted().map { "«\($0)»" }.joined(separator: ", ")
    }
}
