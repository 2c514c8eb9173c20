import Events
import Foundation
import Kernel
import Postgres

/// A turnstile, terminal or reader that may speak to us.
struct Device: Sendable, Equatable {
    let id: UUID
    let schoolID: UUID
    /// Its name in every routing key, which no other device of the installation has.
    let name: String
    /// What its school calls it.
    let ownName: String
    /// As which it signs in at the broker.
    let brokerUser: String
    let place: String
    /// The only way through it, if there is only one.
    let direction: Direction?
    let passwordHash: String
    let version: Int64
    let lastSeenAt: Date?
    let clockAheadSeconds: Int64?
    let isEnded: Bool
    var settings = DeviceSettings()
    /// The building in which it stands; nil for the main one.
    var buildingID: UUID?

    /// The device as everyone else hears of it.
    var changed: DeviceChanged {
        DeviceChanged(deviceID: id, version: version, schoolID: schoolID, name: ownName, place: place, ended: isEnded)
    }

    private static let columns: SQL = """
        select id, school_id, name, coalesce(broker_user, name) as broker_user, place, direction, password_hash, version, last_seen_at,
            clock_ahead_seconds, ended, settings, coalesce(own_name, name) as own_name, building_id
        from device
        """

    /// The devices of these names, ended ones too. For an hour a renamed device is also found by its former name, unless another has
    /// taken that: the broker may still hold what it has sent.
    static func named(_ names: Set<String>, in transaction: borrowing Transaction) throws -> [String: Device] {
        let devices = try transaction.records("\(columns) where name = any(\(Array(names)))", as: Device.self)
        var found = Dictionary(devices.map { ($0.name, $0) }, uniquingKeysWith: { first, _ in first })
        let unknown = names.subtracting(found.keys)
        guard !unknown.isEmpty else { return found }
        let renamed = try transaction.rows(
            """
            select former_name, id from device
            where former_name = any(\(Array(unknown))) and renamed_at > now() - interval '1 hour' order by renamed_at
            """, as: String.self, UUID.self)
        for (name, id) in renamed { found[name] = try device(id, in: transaction) }
        return found
    }

    /// One device, in service or not.
    static func device(_ id: UUID, in transaction: borrowing Transaction) throws -> Device? {
        try transaction.records("\(columns) where id = \(id)", as: Device.self).first
    }

    /// The ZKTeco terminal in service that has this serial number.
    static func terminal(serial: String, in transaction: borrowing Transaction) throws -> Device? {
        try transaction.records(
            "\(columns) where not ended and settings ->> 'make' = 'zkteco' and settings ->> 'serial' = \(serial)", as: Device.self
        ).first
    }

    /// A school's devices, by place.
    static func all(of school: UUID, in transaction: borrowing Transaction) throws -> [Device] {
        try transaction.records("\(columns) where school_id = \(school) order by ended, place, name", as: Device.self)
    }

    /// Every device of every school, also those that may speak no more.
    static func all(in transaction: borrowing Transaction) throws -> [Device] {
        try transaction.records("\(columns) order by name", as: Device.self)
    }

    /// A page of all devices, for republishing.
    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [Device] {
        try transaction.records(
            "\(columns) where \(page.rows(by: "id"))", as: Device.self)
    }

    /// The school of a device; nil when there is no such device.
    static func school(of id: UUID, in transaction: borrowing Transaction) throws -> UUID? {
        try transaction.first("select school_id from device where id = \(id)", as: UUID.self)
    }

    /// Remembers when devices were last heard and what is wrong with their clocks.
    ///
    /// Devices are few and readings many: each device's row is written once per batch, and only when it would say
    /// something new within a quarter of a minute. A row that somebody holds is passed over: readings and statuses are heard side by
    /// side, and a fire input must not wait for a log that is being brought in.
    ///
    /// - Parameter withClocks: false for messages that tell nothing of a clock.
    static func noteSeen(_ heard: [(UUID, Date, Int64?)], withClocks: Bool = true, in transaction: borrowing Transaction) throws {
        var latest: [UUID: (at: Date, ahead: Int64?)] = [:]
        for (device, at, ahead) in heard where latest[device].map({ $0.at <= at }) ?? true { latest[device] = (at, ahead) }
        let devices = Array(latest)
        try transaction.execute(
            """
            with news as materialized (
                select heard.* from unnest(\(devices.map(\.key)), \(devices.map(\.value.at)), \(devices.map(\.value.ahead)))
                    as heard (id, at, ahead)
                join device d on d.id = heard.id
                where d.last_seen_at is null or d.last_seen_at < heard.at - interval '15 seconds'
                    or (\(withClocks) and d.clock_ahead_seconds is distinct from heard.ahead)
                for no key update of d skip locked)
            update device set last_seen_at = greatest(last_seen_at, news.at),
                clock_ahead_seconds = case when \(withClocks) then news.ahead else clock_ahead_seconds end
            from news where device.id = news.id
            """)
    }
}

extension Device: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], schoolID: row["school_id"], name: row["name"], ownName: row["own_name"],
            brokerUser: row["broker_user"], place: row["place"],
            direction: row["direction", as: String?.self].flatMap(Direction.init(rawValue:)), passwordHash: row["password_hash"],
            version: row["version"], lastSeenAt: row["last_seen_at"], clockAheadSeconds: row["clock_ahead_seconds"], isEnded: row["ended"],
            settings: row["settings", as: JSON<DeviceSettings>.self].value, buildingID: row["building_id"])
    }
}
