import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// A device says nothing at a time when it should. Each silence is published once when it begins, and once when it ends.
///
/// A device that sends signs of life is silent after a quarter of an hour without any. The others speak only when somebody passes, so
/// they are silent after an hour without a message only if the same hour was busy a week ago, and today is a school day by the calendar
/// or the building's other devices are busy. Pupils who stay at home today do not count among those of a week ago.
enum Silence {
    static let withoutSigns: TimeInterval = GateProgress.withoutSigns
    static let withoutPassages: TimeInterval = 3600
    /// Passages in an hour.
    static let busy = 20

    private struct Quiet {
        let device: UUID
        let school: UUID
        let isAlwaysHeard: Bool
        let since: Date
    }

    /// Publishes a silence for at most `limit` devices that are newly silent, and returns how many.
    /// One never heard is still being installed.
    static func begin(
        at now: Date, of devices: ItemFilter = .all, limit: Int = Batches.defaultSize, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Int {
        let quiet = try transaction.records(
            """
            select id, school_id, settings, since from (select *, \(DeviceHealth.heard) as since from device where not ended) d
            where since < \(now - withoutSigns) and not exists (select from device_silence s where s.device_id = d.id and not s.ended)
                and \(devices.allows("d.id")) and not \(Directory.isClosed(school: "d.school_id", at: "\(now)"))
            """
        ) { row in
            try Quiet(
                device: row["id"], school: row["school_id"],
                isAlwaysHeard: row["settings", as: JSON<DeviceSettings>.self].value.isAlwaysHeard, since: row["since"])
        }
        var silent = quiet.filter(\.isAlwaysHeard)
        let idle = quiet.filter { !$0.isAlwaysHeard && $0.since < now - withoutPassages }
        for (school, devices) in Dictionary(grouping: idle, by: \.school) {
            let expected = try expected(at: school, now, in: transaction)
            silent += devices.filter { expected.contains($0.device) }
        }
        guard !silent.isEmpty else { return 0 }
        silent = Array(silent.sorted { $0.device < $1.device }.prefix(limit))
        let begun = try transaction.rows(
            """
            insert into device_silence as known (device_id, id, since)
            select * from unnest(\(silent.map(\.device)), \(silent.map { _ in UUID.v7() }), \(silent.map(\.since)))
            on conflict (device_id) do update set id = excluded.id, since = excluded.since, version = 1, ended = false where known.ended
            returning id
            """, as: UUID.self)
        return try publish(begun, in: transaction, outbox: outbox)
    }

    /// Ends at most `limit` silences of devices that have spoken or left service; gives how many.
    static func end(
        of devices: ItemFilter = .all, limit: Int = Batches.defaultSize, in transaction: borrowing Transaction, outbox: Outbox
    ) throws -> Int {
        let ended = try transaction.rows(
            """
            update device_silence set ended = true, version = version + 1 where device_id = any(array(
                select s.device_id from device_silence s join device on device.id = s.device_id
                where not s.ended and (device.ended or \(DeviceHealth.heard) > s.since) and \(devices.allows("device.id"))
                order by s.device_id limit \(limit) for no key update of s))
            returning id
            """, as: UUID.self)
        return try publish(ended, in: transaction, outbox: outbox)
    }

    /// A page of the last silence of each device, for republishing.
    static func page(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [SilenceChanged] {
        try found(page.rows(by: "s.id"), in: transaction)
    }

    /// The devices of a school through which people should have passed in the last hour.
    private static func expected(at school: UUID, _ now: Date, in transaction: borrowing Transaction) throws -> Set<UUID> {
        let zone = try Directory.zone(of: school, in: transaction)
        let lastWeek: Date = now - 7 * 86_400
        let usual = try passages(at: school, inHourBefore: lastWeek, zone, in: transaction).filter { $0.value >= busy }
        guard !usual.isEmpty else { return [] }
        let record: SchoolRecord? = try Directory.school(school, in: transaction)
        let buildings: [UUID: UUID] = try Device.all(of: school, in: transaction).reduce(into: [:]) {
            $0[$1.id] = record?.buildingID(named: $1.buildingID) ?? school
        }
        let crowds: [UUID?: Int] = try passages(at: school, inHourBefore: now, zone, in: transaction).reduce(into: [:]) {
            $0[buildings[$1.key], default: 0] += $1.value
        }
        let besideBusy: Set<UUID> = Set(usual.keys.filter { crowds[buildings[$0], default: 0] >= busy })
        let day: Day = zone.day(of: now)
        let calendar: SchoolDays = try Directory.schoolDays(of: school, in: transaction)
        guard calendar.byCalendar(day) == true else { return besideBusy }
        var atHome: [UUID] = []
        var isAnybodyDue: [UUID?: Bool] = [:]
        for pupil in try Directory.pupils(ofSchool: school, on: day, in: transaction) {
            let isDue: Bool = pupil.classID.map { calendar.learningDay(day, of: $0, pupil: pupil.id).isExpectedAtSchool } ?? false
            let building: UUID = record?.buildingID(of: pupil) ?? school
            isAnybodyDue[building] = isDue || isAnybodyDue[building] == true
            if !isDue { atHome.append(pupil.id) }
        }
        let due: [UUID: Int] = try passages(at: school, inHourBefore: lastWeek, zone, without: atHome, in: transaction)
        return besideBusy.union(due.filter { $0.value >= busy && isAnybodyDue[buildings[$0.key]] != false }.keys)
    }

    /// Counts an hour's passages by device, only those received within it: an imported log never makes a device silent.
    private static func passages(
        at school: UUID, inHourBefore end: Date, _ zone: SchoolZone, without people: [UUID] = [], in transaction: borrowing Transaction
    ) throws -> [UUID: Int] {
        let start = end - withoutPassages
        let counts = try transaction.rows(
            """
            select device_id, count(*) from passage
            where school_id = \(school) and day between \(zone.day(of: start)) and \(zone.day(of: end))
                and occurred_at > \(start) and received_at <= \(end) and occurred_at <= \(end) and person_id <> all(\(people)::uuid[])
            group by device_id
            """, as: UUID.self, Int.self)
        return Dictionary(counts) { first, _ in first }
    }

    private static func publish(_ ids: [UUID], in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        guard !ids.isEmpty else { return 0 }
        try outbox.publish(try found("s.id = any(\(ids)) order by s.id", in: transaction), in: transaction)
        return ids.count
    }

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [SilenceChanged] {
        try transaction.records(
            """
            select s.id, s.version, s.since, s.ended, s.device_id, d.school_id, coalesce(d.own_name, d.name) as name, d.place
            from device_silence s join device d on d.id = s.device_id where \(condition)
            """
        ) { row in
            try SilenceChanged(
                silenceID: row["id"], version: row["version"], schoolID: row["school_id"], deviceID: row["device_id"], name: row["name"],
                place: row["place"], since: row["since"], ended: row["ended"])
        }
    }
}
