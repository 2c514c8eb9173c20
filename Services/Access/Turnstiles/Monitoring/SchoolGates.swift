import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The turnstiles of one of a municipality's schools at a moment, for the officer's page and the scope `town` of the API (CT-2).
struct SchoolGates: APIRow {
    let school: SchoolRecord
    let day: Day
    let hasDevices: Bool
    /// The devices in service that have ever been heard.
    let working: Int
    /// Nil if the school has no such device, or if its gate data are missing while none is reported as silent.
    let silent: Int?

    static let fields: [APIField<Self>] = [
        APIField("id", "The identifier of this school and day.") { UUID.derived(from: $0.school.id, $0.day.iso) },
        APIField("school_id", "The school.") { $0.school.id },
        APIField("day", "The school's present day.") { $0.day },
        APIField("turnstiles", "The devices in service that have ever contacted the server.") { $0.working },
        APIField("silent", "How many of them are silent now; null if that is unknown, or if there are none.") { $0.silent },
    ]

    var cursor: APICursor { APICursor(id: school.id) }

    static func add(to book: inout RouteBook) {
        book.list(
            "/access/api/v1/municipalities/{municipality}/turnstiles", .town, operation: "list_town_turnstiles",
            summary: "The turnstiles of each of the municipality's schools as they are now, by school. Earlier days are not kept.",
            rows: { request, tx in request.page(among: try all(ofMunicipality: request.schoolID, at: request.now, in: tx)) })
    }

    /// Returns a row for each school that the municipality has at the moment, by name.
    static func all(ofMunicipality id: UUID, at now: Date, in tx: borrowing Transaction) throws -> [SchoolGates] {
        let schools: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: id, at: now, in: tx)
        let gated: [UUID] = schools.filter { $0.has(module: "entrance") }.map(\.id)
        let bySchool: [UUID: (working: Int, silent: Int)] = Dictionary(try counts(at: gated, in: tx).map { ($0.0, ($0.1, $0.2)) }) { $1 }
        let late: Set<UUID> = try GateGaps.schools(among: gated, at: now, in: tx)
        return schools.map { school in
            let own: (working: Int, silent: Int) = bySchool[school.id] ?? (0, 0)
            // A silence is reported later than the school's own pages say that the data are missing. Until then zero would be a guess.
            let isKnown: Bool = own.silent > 0 || own.working > 0 && !late.contains(school.id)
            return SchoolGates(
                school: school, day: school.zone.day(of: now), hasDevices: bySchool[school.id] != nil, working: own.working,
                silent: isKnown ? own.silent : nil)
        }
    }

    /// Returns each school that has devices in service, with how many of them have been heard, and how many are silent.
    private static func counts(at schools: [UUID], in tx: borrowing Transaction) throws -> [(UUID, Int, Int)] {
        try tx.rows(
            """
            select device.school_id, count(heard.at), count(*) filter (where heard.at <= s.since)
            from device cross join lateral (select \(DeviceHealth.heard) as at offset 0) heard
            left join device_silence s on s.device_id = device.id and not s.ended
            where device.school_id = any(\(schools)::uuid[]) and not device.ended and not \(Device.isDesk)
            group by device.school_id
            """, as: UUID.self, Int.self, Int.self)
    }
}
