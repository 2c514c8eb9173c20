import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the desk finds for a typed account number, pupil code or number of the former system (IN-5).
enum DeskSearch: Sendable {
    case found(Account)
    case foundByFormerNumber(Account)
    /// The former number fits several accounts of the school, which have these numbers now.
    case several([String])
    /// The account is at another school whose desk the reader keeps.
    case elsewhere(Account)
    /// There is no such account, or it is at a school where the reader keeps no desk.
    case nothing

    /// - Parameter desks: all schools whose desks the reader keeps, including those that the page is not about.
    init(_ code: String, desks: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws {
        let named: [Account] = try tx.accounts(.typed(code), at: visit.now).filter { desks.contains($0.schoolID) }
        if let own = named.first(where: { visit.viewer.isAt($0.schoolID) }) {
            self = .found(own)
            return
        }
        let owners: [UUID] = try tx.rows(
            """
            select (select person_id from meals_account where id = b.account_id) from opening_balance b
            where b.school_id = any(\(desks)) and ltrim(b.former_number, '0') = ltrim(\(code.groupedDigits ?? code), '0')
            """, as: UUID.self)
        let former: [Account] =
            try owners.isEmpty ? [] : tx.accounts(.children(owners), at: visit.now).filter { desks.contains($0.schoolID) }
        let own: [Account] = former.filter { visit.viewer.isAt($0.schoolID) }
        if let first = own.first {
            self = own.count == 1 ? .foundByFormerNumber(first) : .several(own.map(\.number).sorted())
        } else {
            self = (named + former).first.map { .elsewhere($0) } ?? .nothing
        }
    }

    /// The account that the page shows.
    var account: Account? {
        switch self {
        case .found(let account), .foundByFormerNumber(let account): account
        case .several, .elsewhere, .nothing: nil
        }
    }

    /// Returns why no account is shown; nil if one is.
    func error(_ visit: Visit) -> String? {
        switch self {
        case .found, .foundByFormerNumber: nil
        case .several(let numbers):
            visit.tr("Several accounts had this number in the former system: %@.", numbers.map(\.spacedNumber).joined(separator: ", "))
        case .elsewhere(let account): visit.tr("This account is at another of your schools: %@.", visit.name(ofWorkplace: account.schoolID))
        case .nothing: visit.tr("No account has this number or code. Check the digits on the contract.")
        }
    }

    /// Returns the notice that the shown account was found by its former number.
    func notice(about code: String, _ visit: Visit) -> String? {
        guard case .foundByFormerNumber = self else { return nil }
        return visit.tr("The account was found by its number in the former system, %@.", code)
    }

    /// Returns the URL of the same search at the account's school; nil unless the account is elsewhere.
    func address(of code: String) -> String? {
        guard case .elsewhere(let account) = self else { return nil }
        return Routes.address("/ledger/desk", query: ["code": code, "school": account.schoolID])
    }
}
