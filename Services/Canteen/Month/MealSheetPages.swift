import Directory
import Events
import Foundation
import Kernel
import Postgres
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

    init(_ title: String, _ address: String?, _ cells: [String], _ sums: MealSums, _ figures: [MealSheets.Figure], _ visit: Visit) {
        (self.title, self.address, self.cells) = (title, address, cells)
        (childDays, cost, budget, parents) = (sums.childDays, sums.cost, sums.budget, sums.parents)
        self.sums = figures.map { visit.format.column($0.of(sums)) }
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
        let (school, month, figures) = (read.booked.school, read.booked.month, read.figures)
        title = visit.tr("Meal sheets of the classes")
        head = MonthHead(
            school: read.naming.roster.titles.school, month: month.iso,
            months: month.pager(visit) { Routes.address("/canteen/schools/{school}/meal-sheets", school, query: ["month": $0]) },
            isClosed: read.booked.isClosed,
            pdf: Routes.address("/canteen/schools/{school}/meal-sheets.pdf", school, query: ["month": month.iso]),
            xlsx: Routes.address("/canteen/schools/{school}/meal-sheets.xlsx", school, query: ["month": month.iso]),
            back: month.start(at: school), backTitle: visit.tr("Month of meals"))
        let rows = read.sheets.map { sheet in
            let address = Routes.address(
                "/canteen/schools/{school}/meal-sheet", school, query: ["month": month.iso, "class": sheet.classID])
            return MonthRow(read.naming.schoolClass(sheet.classID), address, ["\(sheet.eaters)"], sheet.total, figures, visit)
        }
        classes =
            rows.isEmpty
            ? nil
            : MonthTable(
                caption: title, corner: visit.tr("Class"), columns: [visit.tr("Children fed")], figures: figures.map(\.title), rows: rows,
                total: MonthRow(visit.tr("Altogether"), nil, ["\(read.eaters)"], read.sheets.map(\.total).total, figures, visit))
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
    let byDay: MonthTable
    let isNamed: Bool
    let nothing: StateBlock

    init(for visit: Visit, _ database: Database) async throws {
        let (read, seesSchool) = try await database.read { tx in
            let decision = try Directory.decide(visit.viewer, .seeMealMonth, about: .school(visit.uuid("school")), on: visit.today, in: tx)
            return (try MealSheets(for: visit, isOne: true, in: tx), decision == .allowed)
        }
        guard let sheet = read.sheets.first else { throw Problem.notFound }
        let (school, month, naming, sums) = (read.booked.school, read.booked.month, read.naming, read.figures)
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
        let (ordered, days) = (read.groups(of: sheet), sheet.byDay)
        counts = read.head(of: sheet, ordered).map { Count(title: $0.title, count: $0.count) }
        (corner, figures, legend, isNamed) = (naming.pupils, sums.map(\.title), read.legend, naming.isNamed)
        dates = days.map {
            Column(day: $0.day.day, date: visit.format.date($0.day), children: $0.children, address: read.lines(of: sheet, day: $0.day))
        }
        let titles = read.accounts.isEmpty ? [] : [visit.tr("Paid in, ₽"), visit.tr("Left at the end, ₽")]
        accountTitles = titles
        width = days.count + 3 + sums.count + titles.count
        var seen: Set<UUID> = []
        groups = ordered.map { group in
            let pupils = group.rows.map { row in
                let account = seen.insert(row.person).inserted ? read.accounts[row.person] : nil
                return Pupil(
                    marks: days.map { read.mark(row.days[$0.day]) },
                    row: MonthRow(
                        naming.pupil(row.person), read.lines(of: sheet, child: row.person), ["\(row.days.count)"], row.sums, sums, visit),
                    account: account.map { [$0.paidIn, $0.balance].map(visit.format.column) } ?? titles.map { _ in "" })
            }
            return Group(title: group.title, pupils: pupils)
        }
        total = MonthRow(visit.tr("Altogether"), nil, ["\(sheet.fed.count)"], sheet.own, sums, visit)
        corrections = Self.corrections(of: sheet, read)
        byDay = MonthTable(
            caption: visit.tr("By day"), corner: visit.tr("Day"), columns: [visit.tr("Children fed"), visit.tr("Price of a day, ₽")],
            figures: figures,
            rows: days.map { day, children, own in
                let cells = ["\(children)", visit.format.column(own.price(among: children))]
                return MonthRow(visit.format.date(day), read.lines(of: sheet, day: day), cells, own, sums, visit)
            }, total: nil)
        nothing = .nobodyAte(visit)
    }

    private static func corrections(of sheet: MealSheet, _ read: MealSheets) -> MonthTable? {
        guard !sheet.corrections.isEmpty else { return nil }
        let (visit, figures) = (read.naming.visit, read.figures)
        let rows = read.corrections(of: sheet).map { fed in
            let cells = [visit.format.date(fed.day, thisYear: visit.today.year), read.categories(of: fed)]
            return MonthRow(
                read.naming.pupil(fed.person), read.lines(of: sheet, child: fed.person, day: fed.day), cells, fed.sums, figures, visit)
        }
        return MonthTable(
            caption: visit.tr("Corrections of closed months"), corner: read.naming.pupils,
            columns: [visit.tr("Day"), visit.tr("Category")],
            figures: figures.map(\.title), rows: rows,
            total: MonthRow(visit.tr("Total with corrections"), nil, ["", ""], sheet.total, figures, visit))
    }
}

extension StateBlock {
    fileprivate static func nobodyAte(_ visit: Visit) -> StateBlock {
        .empty(
            visit.tr("Nobody was fed in this month"),
            visit.tr("A day comes into the sheet when its meal is charged, at a till or with the class."))
    }
}
