import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// How many turnstiles are silent at each school of a municipality: Access's column of the department's first page (CT-2).
struct TownGates: Encodable, Sendable {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        /// The devices in service that have ever been heard.
        let working: Int
        /// Nil if the school has no such device.
        let silent: Int?
        let words: String
        let isAlarming: Bool
    }

    let municipality: String
    let rows: [Row]
    let total: String
    /// Names the schools whose devices have never been heard, and which the total therefore lacks.
    let gap: String?
    let sheet: String

    static func add(to book: inout RouteBook, _ database: Database) {
        let town: RouteSubject = .school(parameter: "municipality")
        book.page("/access/municipalities/{municipality}/today", .seeDepartment, about: town) { visit in
            TownGatesPage(title: visit.tr("Silent turnstiles"), gates: try await TownGates(for: visit, database))
        }
        book.page("/access/municipalities/{municipality}/today/line", .seeDepartment, about: town) { visit in
            TownGatesLine(title: visit.tr("Silent turnstiles"), gates: try await TownGates(for: visit, database))
        }
        book.file("/access/municipalities/{municipality}/today.xlsx", .seeDepartment, about: town, holding: .noNames) { visit in
            try await TownGates(for: visit, database).file(visit)
        }
    }

    init(for visit: Visit, _ database: Database) async throws {
        let id: UUID = try visit.uuid("municipality")
        let (town, schools, counts) = try await database.read { tx -> (SchoolRecord, [SchoolRecord], [(UUID, Int, Int)]) in
            guard let town = try Directory.school(id, in: tx), town.isMunicipality else { throw Problem.notFound }
            let schools: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: id, at: visit.now, in: tx)
            return (town, schools, try Self.counts(at: schools.filter { $0.has(module: "entrance") }.map(\.id), in: tx))
        }
        let bySchool: [UUID: (working: Int, silent: Int)] = Dictionary(counts.map { ($0.0, ($0.1, $0.2)) }) { $1 }
        func words(working: Int, silent: Int, hasDevices: Bool) -> String {
            if working > 0 { return visit.tr("%@ of %@", silent, working) }
            return hasDevices ? visit.tr("no data") : visit.tr("no turnstiles")
        }
        municipality = town.name
        rows = schools.map { school in
            let own: (working: Int, silent: Int) = bySchool[school.id] ?? (0, 0)
            return Row(
                id: school.id, name: school.name, working: own.working, silent: own.working == 0 ? nil : own.silent,
                words: words(working: own.working, silent: own.silent, hasDevices: bySchool[school.id] != nil), isAlarming: own.silent > 0)
        }
        total = words(working: counts.map(\.1).reduce(0, +), silent: counts.map(\.2).reduce(0, +), hasDevices: !counts.isEmpty)
        let unheard: [String] = schools.filter { bySchool[$0.id]?.working == 0 }.map(\.name)
        gap = unheard.isEmpty ? nil : visit.tr("No turnstile of these schools has sent anything yet: %@.", unheard.joined(separator: "; "))
        sheet = Routes.address("/access/municipalities/{municipality}/today.xlsx", id)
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

    private func file(_ visit: Visit) throws -> Answer {
        let title: String = visit.tr("Silent turnstiles")
        func cells(_ name: String, _ some: [Row], or words: String) -> [TableCell] {
            let working: Int = some.map(\.working).reduce(0, +)
            guard working > 0 else { return [.text(name), .text(words)] }
            return [.text(name), .number(working), .number(some.compactMap(\.silent).reduce(0, +))]
        }
        let sum: TableRow = TableRow(cells(visit.tr("All schools"), rows, or: total), .total)
        let table: DataTable = DataTable(
            columns: [TableColumn(visit.tr("School")), TableColumn(visit.tr("Turnstiles"), .figure), TableColumn(title, .figure)],
            rows: rows.map { TableRow(cells($0.name, [$0], or: $0.words)) } + [sum])
        let heading: String = "\(municipality), \(visit.format.date(visit.today)), \(visit.format.time(visit.now))"
        let book: Spreadsheet = Spreadsheet(name: title, heading: heading, table: table, factsBelow: gap.map { [($0, .empty)] } ?? [])
        return .download(try book.xlsx(), name: "\(title) \(visit.today).xlsx", type: Spreadsheet.type)
    }
}

/// The table of silent turnstiles on a page of its own, for a reader without scripts.
struct TownGatesPage: Page {
    static let template: String = "department/page"
    let title: String
    let section: String = "department"
    let gates: TownGates
}

/// The table of silent turnstiles as a fragment of Journal's page.
struct TownGatesLine: Page {
    static let template: String = "department/line"
    let title: String
    let section: String = "department"
    let gates: TownGates
}
