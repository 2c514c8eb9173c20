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
        /// Nil if the school has no such device, or if its gate data are missing while none is reported as silent.
        let silent: Int?
        let words: String
        let isAlarming: Bool
    }

    let municipality: String
    let rows: [Row]
    let total: String
    /// Names the schools that have devices but no figure, and which the total therefore lacks.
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
        SchoolGates.add(to: &book)
    }

    init(for visit: Visit, _ database: Database) async throws {
        let id: UUID = try visit.uuid("municipality")
        let (town, gates) = try await database.read { tx -> (SchoolRecord, [SchoolGates]) in
            guard let town = try Directory.school(id, in: tx), town.isMunicipality else { throw Problem.notFound }
            return (town, try SchoolGates.all(ofMunicipality: id, at: visit.now, in: tx))
        }
        func words(_ silent: Int?, of working: Int, hasDevices: Bool) -> String {
            if let silent { return visit.tr("%@ of %@", silent, working) }
            return hasDevices ? visit.tr("no turnstile data") : visit.tr("no turnstiles")
        }
        let all: [Row] = gates.map { own in
            Row(
                id: own.school.id, name: own.school.name, working: own.working, silent: own.silent,
                words: words(own.silent, of: own.working, hasDevices: own.hasDevices), isAlarming: (own.silent ?? 0) > 0)
        }
        municipality = town.name
        rows = all
        let sum: (working: Int, silent: Int)? = Self.sum(of: all)
        total = words(sum?.silent, of: sum?.working ?? 0, hasDevices: gates.contains(where: \.hasDevices))
        func names(where isLacking: (SchoolGates) -> Bool) -> String? {
            let found: [String] = gates.filter(isLacking).map(\.school.name)
            return found.isEmpty ? nil : found.joined(separator: "; ")
        }
        let unheard: String? = names { $0.hasDevices && $0.working == 0 }
        let delayed: String? = names { $0.working > 0 && $0.silent == nil }
        let gaps: [String] = [
            unheard.map { visit.tr("No turnstile of these schools has sent anything yet: %@.", $0) },
            delayed.map { visit.tr("The turnstiles' data of these schools are missing at present: %@.", $0) },
        ].compactMap(\.self)
        gap = gaps.isEmpty ? nil : gaps.joined(separator: " ")
        sheet = Routes.address("/access/municipalities/{municipality}/today.xlsx", id)
    }

    /// Adds up the rows that have a figure; nil if none has.
    private static func sum(of rows: [Row]) -> (working: Int, silent: Int)? {
        let known: [Row] = rows.filter { $0.silent != nil }
        return known.isEmpty ? nil : (known.map(\.working).reduce(0, +), known.compactMap(\.silent).reduce(0, +))
    }

    private func file(_ visit: Visit) throws -> Answer {
        let title: String = visit.tr("Silent turnstiles")
        func cells(_ name: String, _ some: [Row], or words: String) -> [TableCell] {
            guard let sum = Self.sum(of: some) else { return [.text(name), .text(words)] }
            return [.text(name), .number(sum.working), .number(sum.silent)]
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
