import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The account of a member of staff with a month's statement, for himself and for the accountant of its school.
///
/// The accountant reads the closed account of a pupil here too, because the pages of a child who has left are closed to staff.
struct StaffAccountPage: Page {
    static let template = "staff/account"
    let title: String
    let section: String
    let purse: Purse
    /// The school that keeps the account.
    let school: String
    /// Where the owner tops up, or the accountant takes cash; nil for a closed account.
    let topUp: String?
    /// Where the accountant settles a closed account.
    let settling: String?
    let isOwn: Bool
    let isStaff: Bool
    let months: Pager
    let days: [StatementPage.DayRows]
    /// This and `shown` are read by the statement's partial.
    let isEmpty: Bool
    let shown: String?

    static func addRoutes(to book: inout RouteBook, _ database: Database) {
        book.page("/ledger/my-account", .seeOwnAccount, about: .anySchool, inputs: StatementInputs.month) { visit in
            try await StaffAccountPage(.children([visit.viewer.personID]), at: nil, visit, database)
        }
        book.page(
            "/ledger/schools/{school}/staff-accounts/{number}", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: StatementInputs.month
        ) { visit in
            try await StaffAccountPage(.code(visit.parameter("number")), at: visit.uuid("school"), visit, database)
        }
        book.page(
            "/ledger/schools/{school}/closed-accounts/{number}", .topUpAtDesk, about: .school(parameter: "school"),
            inputs: StatementInputs.month
        ) { visit in
            try await StaffAccountPage(.code(visit.parameter("number")), at: visit.uuid("school"), ofLeaver: true, visit, database)
        }
    }
}

extension StaffAccountPage {
    /// - Parameter desk: the accountant's school, which must keep the account; nil for the owner.
    private init(_ key: AccountKey, at desk: UUID?, ofLeaver: Bool = false, _ visit: Visit, _ database: Database) async throws {
        let (read, schoolName) = try await database.read { tx -> (StatementPage.Reading, String) in
            guard let account = try tx.accounts(key, at: visit.now).first, ofLeaver ? !account.isStaff && !account.isOpen : account.isStaff,
                desk == nil || desk == account.schoolID
            else { throw Problem.notFound }
            return try (Self.reading(account, visit, in: tx), Directory.school(account.schoolID, in: tx)?.name ?? "")
        }
        let account: Account = read.account
        let month = Month(of: read.filter.first)
        isOwn = desk == nil
        isStaff = account.isStaff
        let whose: String = ofLeaver ? visit.tr("Account statement") : visit.tr("Account of a member of staff")
        title = isOwn ? visit.tr("My account for meals") : whose
        section = isOwn ? "my-account" : ofLeaver ? "account" : "staff-accounts"
        purse = Purse(account, outlook: AccountOutlook(), for: visit)
        school = schoolName
        let cash: String = Routes.address("/ledger/desk", query: ["code": account.number])
        topUp = account.isOpen ? (desk == nil ? purse.topUpPath : cash) : nil
        settling =
            account.isOpen || desk == nil ? nil : Routes.address("/ledger/leavers", query: ["code": account.number])
        months = visit.mealMonths(around: month) { other in
            (desk == nil ? "/ledger/my-account" : account.statementAddressForDesk) + "?month=\(other.iso)"
        }
        days = StatementRows(read, visit).days()
        isEmpty = days.isEmpty
        shown = nil
    }

    private static func reading(
        _ account: Account, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> StatementPage.Reading {
        let filter = StatementFilter(
            month: visit.query(StatementInputs.month), first: nil, last: nil, kind: nil, method: nil,
            today: account.today)
        let statement: AccountStatement = try tx.statement(
            of: account.id, from: account.zone.start(of: filter.first), until: account.zone.start(of: filter.last + 1))
        let roles: [UUID: Role] = try Directory.roles(of: Set(statement.lines.compactMap(\.by)), in: tx)
            .compactMapValues { held in held.first { $0.schoolID == account.schoolID }?.role }
        let requests: [RefundRequest] = try tx.refundRequests(.charges(statement.charges, of: account.id))
        return StatementPage.Reading(
            account: account, filter: filter, statement: statement, outlook: AccountOutlook(), roles: roles, others: [:],
            requests: Dictionary(grouping: requests, by: \.chargeID), mayChangeLimit: false, mayMove: false, mayAskRefund: true,
            mayTakeOut: false, hasSubsidies: false, categories: [], seesCertificate: false, seesPurchases: account.isStaff,
            seesGrounds: false, opensChildsPages: account.isStaff)
    }
}
