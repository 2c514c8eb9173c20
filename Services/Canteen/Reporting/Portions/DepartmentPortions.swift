import Directory
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// Today's portions and missing menus of a municipality's schools, each on its own day (CT-2). It has no names and no diets.
struct DepartmentPortions: Encodable, Sendable, Equatable {
    struct Row: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let day: String
        /// Nil if the portions are unknown.
        let portions: Int?
        let portionsText: String
        let menu: String
        let isMenuMissing: Bool
    }

    let rows: [Row]
    /// The sum of the known portions; nil if none are known.
    let total: Int?
    let totalText: String
    /// Says how many schools have no menu.
    let missingMenus: String?
    /// The total of the menus' column: the missing menus, or else the published ones.
    let menus: String
    /// Names the schools that the sum lacks.
    let lacking: String?
    let counted: String?
    let file: String

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let municipality: UUID = try visit.uuid("municipality")
        let schools: [SchoolRecord] = try Directory.teachingSchools(ofMunicipality: municipality, at: visit.now, in: tx)
        let stored: [UUID: PortionDay] = try PortionDay.of(schools, at: visit.now, on: { $0.zone.day(of: visit.now) }, in: tx)
        func text(_ portions: Int?) -> String { portions.map { "\($0)" } ?? visit.tr("no data") }
        rows = schools.map { school in
            let count: PortionDay? = stored[school.id]
            return Row(
                id: school.id.text, name: school.name, day: school.zone.day(of: visit.now).iso, portions: count?.portions,
                portionsText: text(count?.portions), menu: count.menuWords(visit), isMenuMissing: count?.state == .noMenu)
        }
        let known: [Int] = rows.compactMap(\.portions)
        let missing: Int = rows.count(where: \.isMenuMissing)
        total = known.isEmpty ? nil : known.reduce(0, +)
        totalText = text(total)
        missingMenus = missing == 0 ? nil : visit.tr("no menu: %@", missing)
        menus = missingMenus ?? visit.tr("published: %@", stored.values.count { $0.state == .counted })
        lacking = schools.filter { stored[$0.id]?.portions == nil }.listedNames.map { visit.tr("No data on portions: %@.", $0) }
        counted = Array(stored.values).countedWords(visit)
        file = Routes.address("/canteen/municipalities/{municipality}/today.xlsx", municipality)
    }

    /// Returns the same table as a file.
    func xlsx(_ visit: Visit) throws -> Answer {
        func value(_ portions: Int?) -> Spreadsheet.Value {
            portions.map { .number(Double($0), decimals: 0) } ?? .text(visit.tr("no data"))
        }
        var lines: [[Spreadsheet.Value]] = rows.map { row in
            [.text(row.name), Day(row.day).map { .day($0) } ?? .text(row.day), value(row.portions), .text(row.menu)]
        }
        lines.append([.text(visit.tr("All schools")), .text(""), value(total), .text(menus)])
        for case let note? in [lacking, counted] { lines.append([.text(note)]) }
        let titles: [String] = [visit.tr("School"), visit.tr("Day"), visit.tr("Portions"), visit.tr("Menu")]
        let sheet: Spreadsheet = Spreadsheet(name: visit.tr("Portions"), titles: titles, rows: lines)
        let title: String = visit.tr("Portions")
        return .download(try sheet.xlsx(), name: "\(title) \(visit.today.iso).xlsx", type: Spreadsheet.type)
    }
}

/// The schools' portions as a page of their own.
struct DepartmentPortionsPage: Page {
    static let template: String = "portions/department"
    let title: String
    let section: String = "department"
    let day: String
    let today: DepartmentPortions

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        title = visit.tr("Meals today")
        day = visit.format.longDate(visit.today)
        today = try DepartmentPortions(for: visit, in: tx)
    }
}

/// The schools' portions as a fragment of the education officer's first page.
struct DepartmentPortionsLine: Page {
    static let template: String = "portions/line"
    let title: String
    let section: String = "department"
    let today: DepartmentPortions

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        title = visit.tr("Meals today")
        today = try DepartmentPortions(for: visit, in: tx)
    }
}
