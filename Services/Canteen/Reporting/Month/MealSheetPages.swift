import Directory
import Events
import Foundation
import Kernel
import Postgres
import Spreadsheet
import Web

/// The header of the pages of a month's reports: school, month pager and download links.
struct MonthHead: Encodable, Sendable, Equatable {
    let school: String
    let month: String
    let months: Pager
    let isClosed: Bool
    let pdf: String
    let xlsx: String
    /// The address of the parent page; nil if the user may not open it.
    let back: String?
    let backTitle: String
}

/// A row of sums in a table of the month.
struct MonthRow: Encodable, Sendable, Equatable {
    let title: String
    let address: String?
    /// The cells before the sums.
    let cells: [String]
    let childDays: Int
    let cost: Money
    let budget: Money
    let parents: Money
    /// The formatted sums, in the order of the table's columns.
    let sums: [String]

    /// - Parameter row: a name, any other cells, the child-days, and so many `figures`: cost, budget, …, parents.
    init(_ row: [TableCell], figures: Int, _ visit: Visit) {
        let texts = row.map { $0.written(visit) }
        let amounts = row.suffix(figures).map { $0.amount ?? .zero }
        title = texts[0]
        address = row[0].address
        cells = Array(texts.dropFirst().dropLast(figures + 1))
        childDays = row[row.count - figures - 1].integer ?? 0
        cost = amounts[0]
        budget = amounts[1]
        parents = amounts[figures - 1]
        sums = Array(texts.suffix(figures))
    }
}

/// A table of `MonthRow`s, for the partial `month/table`.
struct MonthTable: Encodable, Sendable, Equatable {
    let caption: String
    let corner: String
    let columns: [String]
    let figures: [String]
    let rows: [MonthRow]
    let total: MonthRow?

    /// - Parameter count: how many of the table's last columns are sums of money, after the child-days.
    init(_ table: DataTable, caption: String, figures count: Int, _ visit: Visit) {
        let titles = table.columns.map(\.title)
        self.caption = caption
        corner = titles[0]
        columns = Array(titles.dropFirst().dropLast(count + 1))
        figures = Array(titles.suffix(count))
        rows = table.rows.filter { $0.kind == .plain }.map { MonthRow($0.cells, figures: count, visit) }
        total = table.rows.last { $0.kind == .total }.map { MonthRow($0.cells, figures: count, visit) }
    }
}

/// The page with the totals of each class's meal sheet, and whether they agree with Ledger (SM-6).
struct MealSheetsPage: Page {
    static let template = "month/sheets"
    let title: String
    let section = "month"
    let head: MonthHead
    let classes: MonthTable?
    let agreement: AgreementShown
    let isNamed: Bool
    let nothing: StateBlock

    init(for visit: Visit, _ database: Database) async throws {
        let (read, agreement) = try await database.read { tx in
            let read = try MealSheets(for: visit, isOne: false, in: tx)
            return (read, try MonthAgreement(of: read.booked, in: tx))
        }
        let school = read.booked.school
        let month = read.booked.month
        title = visit.tr("Meal sheets of the classes")
        head = MonthHead(
            school: read.naming.roster.titles.school, month: month.iso,
            months: month.pager(visit) { Routes.address("/canteen/schools/{school}/meal-sheets", school, query: ["month": $0]) },
            isClosed: read.booked.isClosed,
            pdf: Routes.address("/canteen/schools/{school}/meal-sheets.pdf", school, query: ["month": month.iso]),
            xlsx: Routes.address("/canteen/schools/{school}/meal-sheets.xlsx", school, query: ["month": month.iso]),
            back: month.start(at: school), backTitle: visit.tr("Month of meals"))
        let table = MonthTable(read.tableOfClasses, caption: title, figures: read.figures.count, visit)
        classes = table.rows.isEmpty ? nil : table
        self.agreement = AgreementShown(agreement, read.naming)
        isNamed = read.naming.isNamed
        nothing = .nobodyAte(visit)
    }
}

/// The page of one class's monthly meal sheet («табель», SM-6).
struct MealSheetPage: Page {
    struct Count: Encodable, Sendable, Equatable {
        let title: String
        let count: Int
    }

    struct Column: Encodable, Sendable, Equatable {
        let day: Int
        let date: String
        let children: Int
        let address: String
    }

    struct Pupil: Encodable, Sendable, Equatable {
        let marks: [String]
        let row: MonthRow
        /// The account's deposits and closing balance; empty cells if an earlier row of the pupil shows them.
        let account: [String]
    }

    struct Group: Encodable, Sendable, Equatable {
        let title: String
        let pupils: [Pupil]
    }

    /// The accounts from their opening balances to their closing ones.
    struct Accounts: Encodable, Sendable, Equatable {
        struct Row: Encodable, Sendable, Equatable {
            let title: String
            let amounts: [Money]
            let sums: [String]
        }

        let titles: [String]
        let rows: [Row]
        let total: Row?
        let legend: String

        init(_ table: DataTable, legend: String, _ visit: Visit) {
            let all: [Row] = table.rows.map { row in
                let sums: [TableCell] = Array(row.cells.dropFirst())
                return Row(title: row[0].written(visit), amounts: sums.compactMap(\.amount), sums: sums.map { $0.written(visit) })
            }
            titles = table.columns.dropFirst().map(\.title)
            rows = Array(all.dropLast())
            total = all.last
            self.legend = legend
        }
    }

    static let template = "month/sheet"
    let title: String
    let section: String
    let head: MonthHead
    let counts: [Count]
    let corner: String
    let dates: [Column]
    let figures: [String]
    let accountTitles: [String]
    /// How many columns the table has.
    let width: Int
    let groups: [Group]
    let total: MonthRow
    let legend: String
    let corrections: MonthTable?
    /// Where it is there, the page leaves `accountTitles` and each pupil's `account` to programs.
    let accounts: Accounts?
    let byDay: MonthTable
    let isNamed: Bool
    let nothing: StateBlock

    init(for visit: Visit, _ database: Database) async throws {
        let (read, seesSchool) = try await database.read { tx in
            let decision = try Directory.decide(visit.viewer, .seeMealMonth, about: .school(visit.uuid("school")), on: visit.today, in: tx)
            return (try MealSheets(for: visit, isOne: true, in: tx), decision == .allowed)
        }
        guard let sheet = read.sheets.first else { throw Problem.notFound }
        let school = read.booked.school
        let month = read.booked.month
        let naming = read.naming
        let sums = read.figures
        let query: KeyValuePairs<String, (any AddressValue)?> = ["month": month.iso, "class": sheet.classID]
        title = visit.tr("Meal sheet, %@", naming.schoolClass(sheet.classID))
        section = seesSchool ? "month" : "class-meals"
        head = MonthHead(
            school: naming.roster.titles.school, month: month.iso,
            months: month.pager(visit) {
                Routes.address("/canteen/schools/{school}/meal-sheet", school, query: ["month": $0, "class": sheet.classID])
            },
            isClosed: read.booked.isClosed, pdf: Routes.address("/canteen/schools/{school}/meal-sheet.pdf", school, query: query),
            xlsx: Routes.address("/canteen/schools/{school}/meal-sheet.xlsx", school, query: query),
            back: seesSchool ? Routes.address("/canteen/schools/{school}/meal-sheets", school, query: ["month": month.iso]) : nil,
            backTitle: visit.tr("All classes"))
        let ordered = read.groups(of: sheet)
        let days = sheet.byDay
        counts = read.head(of: sheet, ordered).map { Count(title: $0.title, count: $0.count) }
        (corner, figures, legend, isNamed) = (naming.pupils, sums.map(\.title), read.legend, naming.isNamed)
        dates = days.map {
            Column(day: $0.day.day, date: visit.format.date($0.day), children: $0.children, address: read.lines(of: sheet, day: $0.day))
        }
        let table = read.tableOfPupils(sheet, ordered, withAccounts: true)
        let places = Places(table, days: days.count, figures: sums.count)
        accountTitles = table.columns[places.account].map(\.title)
        let balances: DataTable? = read.tableOfAccounts(sheet)
        accounts = balances.map { Accounts($0, legend: read.legendOfAccounts(sheet), visit) }
        // The page has no column of numbers.
        width = table.columns.count - 1 - (balances == nil ? 0 : places.account.count)
        groups = Self.groups(of: table, places, visit)
        total = places.monthRow(table.rows[table.rows.count - 1], visit)
        corrections = read.tableOfCorrections(sheet).map {
            MonthTable($0, caption: visit.tr("Corrections of closed months"), figures: sums.count, visit)
        }
        byDay = MonthTable(read.tableOfDays(sheet), caption: visit.tr("By day"), figures: sums.count, visit)
        nothing = .nobodyAte(visit)
    }

    /// Where the columns of the pupils' table stand. The page shows them in another order than paper does.
    private struct Places {
        let days: Range<Int>
        /// The days fed, the child-days and the figures.
        let sums: Range<Int>
        let account: Range<Int>

        init(_ table: DataTable, days count: Int, figures: Int) {
            days = 2..<2 + count
            sums = days.upperBound..<days.upperBound + 2 + figures
            account = sums.upperBound..<table.columns.count
        }

        func monthRow(_ row: TableRow, _ visit: Visit) -> MonthRow {
            MonthRow([row[1]] + sums.map { row[$0] }, figures: sums.count - 2, visit)
        }
    }

    private static func groups(of table: DataTable, _ places: Places, _ visit: Visit) -> [Group] {
        table.rows.indices.filter { table.rows[$0].kind == .heading }.map { heading in
            let pupils = table.rows[(heading + 1)...].prefix { $0.kind == .plain }.map { row in
                Pupil(
                    marks: places.days.map { row[$0].written(visit) }, row: places.monthRow(row, visit),
                    account: places.account.map { row[$0].written(visit) })
            }
            return Group(title: table.rows[heading][0].written(visit), pupils: pupils)
        }
    }
}

extension TableCell {
    /// Returns the cell as the pages of a month write it.
    fileprivate func written(_ visit: Visit) -> String {
        if let amount { return visit.format.column(amount) }
        if let integer { return String(integer) }
        return pageText ?? string ?? ""
    }
}

extension StateBlock {
    fileprivate static func nobodyAte(_ visit: Visit) -> StateBlock {
        .empty(
            visit.tr("Nobody was fed in this month"),
            visit.tr("A day comes into the sheet when its meal is charged, at a till or with the class."))
    }
}
