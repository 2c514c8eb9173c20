import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Spreadsheet
import Web

/// An organisation's register of one month (CE-11). A payer reads the lines that it paid, and the organisation all of its own.
struct MonthlyRegisterPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let contract: UUID
        let programme: String
        let from: Day
        let fromText: String
        let certificate: String
        /// The payer's name; nil when all lines have the same payer.
        let payer: String?
        /// The share of the month that is delivered, in percent.
        let delivered: Int
        let sum: Money
        let sumText: String
        let advance: Money
        let advanceText: String
        let due: Money
        let dueText: String
        /// What the contract's parents have not paid for this month; shown only to the organisation.
        let parentsOweText: String?
    }

    /// The parents' parts of the whole month.
    struct Parents: Encodable, Sendable, Equatable {
        let paid: Money
        let paidText: String
        let owed: Money
        let owedText: String
    }

    /// What one payer owes for the whole month, over all pages.
    struct Total: Encodable, Sendable, Equatable {
        let payer: String
        let contracts: Int
        let sum: Money
        let sumText: String
        let advance: Money
        let advanceText: String
        let due: Money
        let dueText: String
    }

    static let template = "funding/register"
    let title: String
    let section: String
    let organisation: String
    let month: String
    let monthTitle: String
    let months: Pager
    let advanceDay: Day
    let advanceDayText: String
    let paymentDay: Day
    let paymentDayText: String
    let totals: [Total]
    /// The parents' totals; shown only to the organisation, and only where parents pay.
    let parents: Parents?
    /// Links to the organisation's applications and contracts, for a viewer whose menu has them.
    let tabs: LinkRow?
    let lines: [Line]
    let pages: Pager?
    let sheetPath: String
    /// The URL of the payer's totals; nil for the organisation.
    let backPath: String?
}

extension MonthlyRegisterPage {
    /// Who views the page: the route's `school` is the payer, or the organisation itself.
    enum Reader: Sendable {
        case payer, organisation
    }

    private struct Reading: Sendable {
        let school: UUID
        let organisation: UUID
        let month: Month
        let thisMonth: Month
        let lines: [MonthlyRegister.Line]
        let names: [UUID: String]
        let parents: [UUID: ParentsPayment]

        var payers: [(name: String, lines: [MonthlyRegister.Line])] {
            Dictionary(grouping: lines, by: \.registerID).map { (names[$0.key] ?? "", $0.value) }.sorted { $0.0 < $1.0 }
        }

        init(_ reader: Reader, _ visit: Visit, in transaction: borrowing Transaction) throws {
            school = try visit.uuid("school")
            organisation = reader == .payer ? try visit.uuid("organisation") : school
            if reader == .payer {
                let paid = try transaction.first(
                    "select true from funding_month where organisation_id = \(organisation) and register_id = \(school) limit 1",
                    as: Bool.self)
                guard paid != nil else { throw Problem.notFound }
            }
            thisMonth = Month(of: try Directory.zone(of: school, in: transaction).day(of: visit.now))
            month = visit.query(FundingReports.month) ?? thisMonth
            lines = try MonthlyRegister(of: organisation, paidBy: reader == .payer ? school : nil, month: month, in: transaction).lines
            names = try FundingReports.names(of: [organisation] + Set(lines.map(\.registerID)), in: transaction)
            parents = try reader == .organisation ? ParentsPayment.of(organisation: organisation, in: month, transaction) : [:]
        }
    }

    init(_ reader: Reader, for visit: Visit, _ database: Database) async throws {
        let read = try await database.read { try Reading(reader, visit, in: $0) }
        let school = read.school
        let shown = read.month
        let payers = read.payers
        func address(_ month: Month, page: Int? = nil) -> String {
            let query: KeyValuePairs<String, (any AddressValue)?> = ["month": month.iso, "page": page]
            return reader == .payer
                ? Routes.address("/ledger/schools/{school}/certificate-registers/{organisation}", school, read.organisation, query: query)
                : Routes.address("/ledger/schools/{school}/certificate-register", school, query: query)
        }
        let page = FundingReports.paged(read.lines, for: visit) { address(shown, page: $0) }
        title = visit.tr("Register of contracts")
        section = reader == .payer ? "certificate-money" : "applications"
        organisation = read.names[read.organisation] ?? ""
        (month, monthTitle) = (shown.iso, visit.monthName(shown))
        months = Pager(
            visit.tr("Month"), visit.monthTitle(shown), before: address(shown.previous), visit.tr("Earlier"),
            after: shown < read.thisMonth ? address(shown.next) : nil, visit.tr("Later"))
        (advanceDay, paymentDay) = (MonthlyRegister.advanceDay(of: shown), MonthlyRegister.paymentDay(of: shown))
        (advanceDayText, paymentDayText) = (visit.date(advanceDay), visit.date(paymentDay))
        totals = payers.map { name, lines in
            let sum = lines.map(\.sum).total
            let advance = lines.map(\.advance).total
            return Total(
                payer: name, contracts: lines.count, sum: sum, sumText: visit.money(sum), advance: advance,
                advanceText: visit.money(advance), due: sum - advance, dueText: visit.money(sum - advance))
        }
        let paid = read.parents.values.map(\.paid).total
        let owed = read.parents.values.map(\.owed).total
        parents = read.parents.isEmpty ? nil : Parents(paid: paid, paidText: visit.money(paid), owed: owed, owedText: visit.money(owed))
        tabs = reader == .organisation && visit.sections.contains("applications") ? Self.tabs(school, visit) : nil
        lines = page.rows.map { line in
            let debt = read.parents[line.contractID]?.owed ?? .zero
            return Line(
                contract: line.contractID, programme: line.programme, from: line.from, fromText: visit.date(line.from),
                certificate: line.certificate, payer: payers.count > 1 ? read.names[line.registerID] : nil, delivered: line.delivered,
                sum: line.sum, sumText: visit.plain(line.sum), advance: line.advance, advanceText: visit.plain(line.advance),
                due: line.due, dueText: visit.plain(line.due), parentsOweText: debt > .zero ? visit.money(debt) : nil)
        }
        pages = page.pager
        sheetPath =
            reader == .payer
            ? Routes.address(
                "/ledger/schools/{school}/certificate-registers/{organisation}/register.xlsx", school, read.organisation,
                query: ["month": shown.iso])
            : Routes.address("/ledger/schools/{school}/certificate-register.xlsx", school, query: ["month": shown.iso])
        backPath =
            reader == .payer ? Routes.address("/ledger/schools/{school}/certificate-money", school, query: ["month": shown.iso]) : nil
    }

    private static func tabs(_ school: UUID, _ visit: Visit) -> LinkRow {
        LinkRow(
            visit.tr("Enrolment"),
            [
                .init(visit.tr("Applications"), Routes.address("/journal/schools/{school}/applications", school)),
                .init(visit.tr("Contracts"), Routes.address("/journal/schools/{school}/study-contracts", school)),
                .init(
                    visit.tr("Monthly register"), Routes.address("/ledger/schools/{school}/certificate-register", school), isCurrent: true
                ),
            ])
    }

    /// Returns all the register's lines as an XLSX file.
    static func sheet(_ reader: Reader, for visit: Visit, _ database: Database) async throws -> Answer {
        let read = try await database.read { try Reading(reader, visit, in: $0) }
        let title = visit.tr("Register of contracts")
        let rows = read.lines.map { line in
            TableRow([
                .text(read.names[line.registerID] ?? ""), .text(line.contractID.text), .day(line.from), .text(line.programme),
                .text(line.certificate), .number(line.delivered), .money(line.sum), .money(line.advance), .money(line.due),
            ])
        }
        let table = Spreadsheet(
            name: title, heading: "\(title) \(read.month.iso). \(read.names[read.organisation] ?? "")",
            facts: [
                (visit.tr("The advance is requested from"), .day(MonthlyRegister.advanceDay(of: read.month))),
                (visit.tr("The rest is paid by"), .day(MonthlyRegister.paymentDay(of: read.month))),
                (visit.tr("Sum, ₽"), .money(read.lines.map(\.sum).total)),
                (visit.tr("Advance, ₽"), .money(read.lines.map(\.advance).total)),
                (visit.tr("Left to pay, ₽"), .money(read.lines.map(\.due).total)),
            ],
            table: DataTable(
                columns: [
                    .init(visit.tr("Payer"), width: 30), .init(visit.tr("Contract"), width: 38),
                    .init(visit.tr("First day of study"), width: 13), .init(visit.tr("Programme"), width: 34),
                    .init(visit.tr("Certificate no."), width: 14),
                    .init(visit.tr("Share delivered, per cent"), .figure, width: 12),
                    .init(visit.tr("Sum, ₽"), .figure, width: 13), .init(visit.tr("Advance, ₽"), .figure, width: 13),
                    .init(visit.tr("Left to pay, ₽"), .figure, width: 13),
                ], rows: rows))
        return .bytes(try table.xlsx(), type: Spreadsheet.type)
            .with(.contentDisposition, "attachment; filename=\"certificate-register-\(read.month.iso).xlsx\"")
    }
}
