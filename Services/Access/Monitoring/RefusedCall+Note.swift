import Foundation
import Kernel
import Postgres

extension RefusedCall {
    /// A controller that polls and has not been heard for so long may be the one that is refused.
    private static let longestPause: TimeInterval = 300

    /// Adds the call to the last messages of the device that it names or, if it names none, of each possible caller.
    ///
    /// - Parameter devices: the one that it names, or all of its make.
    func note(for devices: [Device], at now: Date, in tx: borrowing Transaction) throws {
        let isNamed = reason == .wrongPassword || reason == .wrongAddress
        let messages = try (isNamed ? devices : possibleCallers(among: devices, at: now, in: tx)).map { device in
            // The caller may be another school's, so its address is shown only where it is allowed by name.
            let shownAddress = isNamed || !device.settings.addresses.isEmpty ? address : ""
            let body = [shownAddress, nameEnding.isEmpty ? "" : "…" + nameEnding].filter { !$0.isEmpty }.joined(separator: " ")
            return DeviceMessage(
                device: device.name, kind: .call, receivedAt: now, body: body.utf8, fault: DeviceMessage.Fault(rawValue: reason.rawValue))
        }
        try DeviceMessage.note(messages, in: tx)
    }

    private func possibleCallers(among devices: [Device], at now: Date, in tx: borrowing Transaction) throws -> [Device] {
        let allowed = devices.filter { device in
            let networks = device.settings.addresses
            return device.settings.server == nil && (networks.isEmpty || networks.contains { AddressRange($0)?.contains(address) == true })
        }
        let polling = allowed.filter(\.settings.isAlwaysHeard).map(\.id)
        let unheard = try tx.rows(
            """
            select id from device, lateral (select \(DeviceHealth.heard) as at) heard
            where id = any(\(allowed.map(\.id))) and (heard.at is null or id = any(\(polling)) and heard.at < \(now - Self.longestPause))
            """, as: UUID.self)
        return allowed.filter { unheard.contains($0.id) }
    }
}
