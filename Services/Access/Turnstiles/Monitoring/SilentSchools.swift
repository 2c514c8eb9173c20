import Directory
import Events
import Foundation
import Kernel
import Metrics
import Postgres

/// Tells the operator of schools that have gone dark: on a school day, every entrance that was ever heard is in a ``Silence``.
enum SilentSchools {
    /// Returns whether each school with an entrance is silent.
    static func all(at now: Date, in tx: borrowing Transaction) throws -> [(school: SchoolRecord, isSilent: Bool)] {
        let rows: [(UUID, Bool)] = try tx.rows(
            """
            select device.school_id, coalesce(bool_and(s.id is not null) filter (where not device.ended), false)
            from device left join device_silence s on s.device_id = device.id and not s.ended
            where device.direction is distinct from 'left' and not \(Device.isDesk) and \(DeviceHealth.heard) is not null
            group by device.school_id
            """, as: UUID.self, Bool.self)
        let dark: Set<UUID> = Set(rows.filter(\.1).map(\.0))
        var found: [(school: SchoolRecord, isSilent: Bool)] = []
        for school in try Directory.schools(rows.map(\.0), in: tx) {
            let isDark: Bool = dark.contains(school.id) && !school.isClosed(at: now)
            found.append((school, try isDark && Directory.schoolDays(of: school.id, in: tx).isSchoolDay(school.zone.day(of: now))))
        }
        return found
    }

    /// Exports the gauge of each school, and notes the silent ones for the daily e-mail.
    static func measure(at now: Date, _ database: Database) async throws {
        let schools: [(school: SchoolRecord, isSilent: Bool)] = try await database.read { try all(at: now, in: $0) }
        for (school, isSilent) in schools {
            Gauge(label: "access_school_silent", dimensions: [("school", school.id.text)]).record(isSilent ? 1 : 0)
        }
        let silent: [SchoolRecord] = schools.filter(\.isSilent).map(\.school)
        guard !silent.isEmpty else { return }
        try await database.execute(
            """
            insert into silent_school_day (school_id, day)
            select * from unnest(\(silent.map(\.id)), \(silent.map { $0.zone.day(of: now) })) on conflict do nothing
            """)
    }
}
