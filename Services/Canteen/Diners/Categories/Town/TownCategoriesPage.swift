import Directory
import Events
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// A municipality's categories of free meals, with the form for a new one (CT-5).
struct TownCategoriesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let address: String
        let summary: String
        let rate: String
        /// In how many of the municipality's schools the category holds.
        let schools: Tag
    }

    static let template = "categories/town-index"
    let title: String
    let section = "department-categories"
    let categories: [Row]
    let sheet: String
    let address: String
    let token: UUID
    let isFormOpen: Bool
    let fields: CategoryFields
    let kind: Field
    let rate: Field
    let rateFrom: Field
}

/// A municipality's categories and the schools that follow them, read in as many statements for any number of schools (CT-8).
struct TownStanding: Sendable {
    let municipality: SchoolRecord
    let today: Day
    let categories: [TownCategory]
    let schools: [SchoolRecord]
    private let links: [TownLink]

    /// - Parameter id: nil for the reader's municipality.
    init(of id: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws {
        let found: SchoolRecord? = if let id { try Directory.school(id, in: tx) } else { try visit.school(.setTownRules, in: tx) }
        guard let found else { throw Problem.notFound }
        municipality = found
        today = found.zone.day(of: visit.now)
        categories = try TownCategory.all(of: found.id, in: tx)
        schools = try TownCategory.schools(of: found.id, at: visit.now, in: tx)
        links = try TownLink.all(to: categories.map(\.id), in: tx)
    }

    /// Returns the names of the schools in which a category does not hold.
    func lacking(_ category: TownCategory) -> [String] {
        let following: Set<UUID> = Set(links.filter { $0.townCategoryID == category.id }.map(\.schoolID))
        return schools.filter { !following.contains($0.id) }.map(\.name)
    }

    /// Returns the names of the schools that follow a category with a copy of it, or else with a category that they had before.
    func following(_ category: TownCategory, byCopy: Bool) -> [String] {
        let found: Set<UUID> = Set(links.filter { $0.townCategoryID == category.id && $0.isCopy == byCopy }.map(\.schoolID))
        return schools.filter { found.contains($0.id) }.map(\.name)
    }

    func reach(of category: TownCategory, _ visit: Visit) -> Tag {
        let missing: Int = lacking(category).count
        let words: String = visit.tr("schools: %@ of %@", schools.count - missing, schools.count)
        return missing == 0 ? .plain(words) : .wait(words)
    }
}

extension TownCategoriesPage {
    /// - Parameter municipality: nil for the reader's municipality.
    init(for visit: Visit, municipality: UUID?, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let read: TownStanding = try await database.read { try TownStanding(of: municipality, visit, in: $0) }
        title = visit.tr("Benefits and rates")
        categories = read.categories.map { town in
            Row(
                id: town.id, title: town.terms.title, address: town.address, summary: town.terms.summary(on: read.today, visit),
                rate: town.terms.rateWords(on: read.today, visit), schools: read.reach(of: town, visit))
        }
        sheet = Routes.address("/canteen/municipalities/{municipality}/categories.xlsx", read.municipality.id)
        address = Routes.address("/canteen/municipalities/{municipality}/categories", read.municipality.id)
        token = .v7(at: visit.now)
        isFormOpen = form.typed != nil || categories.isEmpty
        fields = CategoryFields(nil, on: read.today, form)
        kind = form.field(CategoryForm.inputs.kind, .document)
        rate = form.field(CategoryForm.rate.amount)
        rateFrom = form.field(CategoryForm.rate.from, read.today)
    }

    /// Returns the categories as XLSX, with a row for each rate.
    static func workbook(_ visit: Visit, _ database: Database) async throws -> Answer {
        let read: TownStanding = try await database.read { try TownStanding(of: visit.uuid("municipality"), visit, in: $0) }
        let rows: [TableRow] = read.categories.flatMap { town -> [TableRow] in
            let last: TableCell = town.terms.validUntil.map { .day($0) } ?? .empty
            let lacking: TableCell = .text(read.lacking(town).joined(separator: ", "))
            return town.terms.rates.map { rate in
                let summary: TableCell = .text(town.terms.summary(on: rate.from, visit))
                return TableRow([.text(town.terms.title), summary, .day(rate.from), .money(rate.amount), last, lacking])
            }
        }
        let columns: [TableColumn] = [
            .init(visit.tr("Category"), width: 30), .init(visit.tr("Who has it"), width: 50),
            .init(visit.tr("The rate holds from"), width: 14), .init(visit.tr("Rate for a day"), .figure, width: 12),
            .init(visit.tr("Last day of the category"), width: 14), .init(visit.tr("Schools in which it does not hold"), width: 40),
        ]
        let title: String = visit.tr("Benefits and rates")
        let sheet = Spreadsheet(name: title, heading: "\(title): \(read.municipality.name)", table: DataTable(columns: columns, rows: rows))
        return .download(try sheet.xlsx(), name: "\(title), \(read.today.iso).xlsx", type: Spreadsheet.type)
    }
}
