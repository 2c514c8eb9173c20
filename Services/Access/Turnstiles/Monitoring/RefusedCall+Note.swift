import Foundation
import Kernel
import Postgres

extension RefusedCall {
    /// A controller that polls and has not been heard for so long may be the one that is refused.
    private static let longestPause: TimeInterval = 300
    /// The most wrong signs in a name or serial number that still points to a device.
    private static let mostSlips = 2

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
        let admitted = devices.filter { device in
            let networks = device.settings.addresses
            return device.settings.server == nil && (networks.isEmpty || networks.contains { AddressRange($0)?.contains(address) == true })
        }
        let allowed = ofLikeliestSchools(admitted)
        let polling = allowed.filter(\.settings.isAlwaysHeard).map(\.id)
        let unheard = try tx.rows(
            """
            select id from device, lateral (select \(DeviceHealth.heard) as at) heard
            where id = any(\(allowed.map(\.id))) and (heard.at is null or id = any(\(polling)) and heard.at < \(now - Self.longestPause))
            """, as: UUID.self)
        return allowed.filter { unheard.contains($0.id) }
    }

    /// Returns the devices of the schools to which the call points, by a near name or else by a listed address.
    /// If it points to none, all are returned.
    private func ofLikeliestSchools(_ devices: [Device]) -> [Device] {
        let distances = devices.map(slips)
        let fewest = distances.compactMap(\.self).min()
        let nearest = zip(devices, distances).filter { $0.1 == fewest }.map(\.0)
        let listing = nearest.filter { !$0.settings.addresses.isEmpty }
        let schools = Set((listing.isEmpty ? nearest : listing).map(\.schoolID))
        return devices.filter { schools.contains($0.schoolID) }
    }

    /// Returns in how many signs the caller's name or serial number differs from a device's; nil if in too many.
    private func slips(from device: Device) -> Int? {
        guard reason == .unknownCaller else { return nil }
        let names = device.settings.make == .zkTeco ? [device.settings.serial ?? ""] : [device.name, device.ownName]
        let counts = names.map { known -> Int in
            let difference = Array(name.lowercased()).difference(from: Array(known.lowercased()))
            return max(difference.insertions.count, difference.removals.count)
        }
        return counts.filter { $0 <= Self.mostSlips && $0 * 2 < name.count }.min()
    }
}
