import Foundation
import Kernel
import Messaging
import Postgres

/// An operator renames a device in service, or changes its settings. Its password stays.
struct ChangeDevice {
    let device: UUID
    let name: String
    let place: String
    let direction: Direction?
    let settings: DeviceSettings
    var broker = BrokerPlace()
    /// Nil leaves the device where it is. The main building has the school's identifier.
    var building: UUID?

    /// - Returns: whether there is such a device in service.
    /// - Throws: ``RegisterDevice/Refused``, or ``DeviceSettings/Refused``.
    @discardableResult
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> Bool {
        try transaction.execute("select from device where id = \(device) for no key update")
        guard let known = try Device.device(device, in: transaction), !known.isEnded else { return false }
        try RegisterDevice.check(name: name, place: place)
        try settings.check(for: known.name, at: known.schoolID, in: transaction)
        let building: UUID? = building == nil ? known.buildingID : try RegisterDevice.stored(building, at: known.schoolID, in: transaction)
        guard
            (name, place, direction, settings, building) != (known.ownName, known.place, known.direction, known.settings, known.buildingID)
        else { return true }
        do {
            try transaction.savepoint {
                if name != known.ownName { try rename(known, in: transaction) }
                _ = try transaction.execute(
                    """
                    update device set place = \(place), direction = \(direction?.rawValue), settings = \(JSON(settings)),
                        building_id = \(building), version = version + 1
                    where id = \(device)
                    """)
            }
        } catch let error as PostgresError {
            if Device.nameConstraints.contains(error.constraint) { throw RegisterDevice.Refused.nameTaken }
            throw DeviceSettings.Refused.of(error) ?? error
        }
        if let changed = try Device.device(device, in: transaction)?.changed { try outbox.publish(changed, in: transaction) }
        return true
    }

    /// Renames a device, also in its broker user, in the access points that sign in through it,
    /// and in its unreadable messages.
    private func rename(_ known: Device, in transaction: borrowing Transaction) throws {
        let ownName = name
        let name = try Device.routingName(for: ownName, of: device, at: known.schoolID, in: transaction)
        try transaction.execute(
            """
            update device set name = \(name), broker_user = \(broker.user(of: name)), former_name = name, renamed_at = now(),
                own_name = \(name == ownName ? nil : ownName)
            where id = \(device)
            """)
        try transaction.execute(
            """
            update device set settings = jsonb_set(settings, '{server}', to_jsonb(\(name)::text)), version = version + 1
            where school_id = \(known.schoolID) and settings ->> 'server' = \(known.name)
            """)
        try transaction.execute("update raw_reading set device_name = \(name) where device_name = \(known.name) and outcome <> 'readings'")
    }
}

/// A device gets a new password, and the old one is refused.
struct RenewPassword {
    let device: UUID

    /// - Returns: the password, which is kept nowhere; nil when there is no such device in service.
    func run(in transaction: borrowing Transaction, outbox: Outbox) throws -> String? {
        let password = BrokerPassword.make()
        try transaction.execute(
            "update device set password_hash = \(BrokerPassword.hash(password)), version = version + 1 where id = \(device) and not ended")
        guard let known = try Device.device(device, in: transaction), !known.isEnded else { return nil }
        try outbox.publish(known.changed, in: transaction)
        return password
    }
}
