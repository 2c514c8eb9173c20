import Directory
import Foundation
import Kernel
import Postgres
import Web

/// What the acquirer has otherwise than a school's books, each with its buttons (AC-02). It names nobody (D-05).
struct CardDifferencesPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let advice: String
        let amountText: String
        let when: String
        let account: String?
        /// Of the payment's page.
        let path: String?
        /// The acquirer's number of the payment, where we have no page of it.
        let bankNumber: String?
        /// For which accounts a payment was made, and with which fee.
        let shares: [String]
        /// The button that puts it right, and what it sends.
        let mendText: String?
        let mend: String?
        let asksAccount: Bool
        let closeText: String
    }

    static let template = "desk/card-differences"
    let title: String
    let section = "desk"
    let address: String
    /// Nil where the school has no shop.
    let compareAddress: String?
    let standing: String
    let isUnderWay: Bool
    let failure: String?
    let wrong: String?
    let differences: [Line]
    /// Says how many wait, when not all are shown.
    let more: String?

    static func address(_ school: UUID) -> String {
        Routes.address("/ledger/schools/{school}/card-differences", school)
    }
}

extension CardDifferencesPage {
    fileprivate struct NamedAccount: Sendable {
        let number: String
        let isOpen: Bool
    }

    private struct Read: Sendable {
        let hasShop: Bool
        let comparison: CardComparison?
        let differences: [CardDifference]
        let count: Int
        let accounts: [UUID: NamedAccount]

        init(_ school: UUID, _ shops: CardShops?, in tx: borrowing Transaction) throws {
            let shop: String? = try tx.ownShop(of: school)?.number ?? shops?.installation?.number
            hasShop = shops != nil && shop != nil
            comparison = try tx.cardComparison(of: shop ?? "")
            differences = try tx.cardDifferences(at: school)
            count = try tx.countOfCardDifferences(at: school)
            let ids: [UUID] = differences.compactMap(\.accountID) + differences.flatMap(\.shares).map(\.accountID)
            let rows: [(UUID, String, Bool)] = try tx.rows(
                "select id, number, is_open from meals_account where id = any(\(ids))", as: UUID.self, String.self, Bool.self)
            accounts = Dictionary(rows.map { ($0.0, NamedAccount(number: $0.1.spacedNumber, isOpen: $0.2)) }) { first, _ in first }
        }
    }

    init(for visit: Visit, _ database: Database, _ shops: CardShops?, wrong: FieldErrors = FieldErrors()) async throws {
        let school: UUID = try visit.uuid("school")
        let read: Read = try await database.read { try Read(school, shops, in: $0) }
        let last: String? = read.comparison?.comparedAt.map { visit.format.moment($0, now: visit.now) }
        let isUnderWay: Bool = read.hasShop && read.comparison?.isUnderWay == true
        let failure: String? = read.comparison?.failure.map {
            $0 == "invalid_credentials"
                ? visit.tr("The last comparison failed: ЮKassa does not accept the shop's secret key.")
                : visit.tr("The last comparison failed: ЮKassa did not answer. It is tried again in ten minutes.")
        }
        let never: String =
            read.hasShop ? visit.tr("Nothing has been compared yet.") : visit.tr("No bank is connected just now.")
        self.init(
            title: visit.tr("Comparison with ЮKassa"), address: Self.address(school),
            compareAddress: read.hasShop
                ? Routes.address("/ledger/schools/{school}/card-differences/comparison", school) : nil,
            standing: last.map { visit.tr("Payments, refunds and receipts were last compared %@.", $0) } ?? never,
            isUnderWay: isUnderWay, failure: isUnderWay ? nil : failure,
            wrong: wrong["account"] ?? wrong["difference"] ?? wrong["decision"],
            differences: read.differences.map { Line($0, at: school, read.accounts, visit) },
            more: read.count > read.differences.count
                ? visit.tr("The oldest %@ of %@ are shown.", "\(read.differences.count)", "\(read.count)") : nil)
    }
}

extension CardDifferencesPage.Line {
    fileprivate init(_ difference: CardDifference, at school: UUID, _ accounts: [UUID: CardDifferencesPage.NamedAccount], _ visit: Visit) {
        let mend: DecideDifference.Decision? = difference.undoesOffset ? nil : DecideDifference.Decision(mending: difference.kind)
        let isPlaced: Bool = !difference.shares.isEmpty && difference.shares.allSatisfy { accounts[$0.accountID]?.isOpen == true }
        self.init(
            id: difference.id(at: school), title: visit.title(of: difference),
            advice: visit.advice(about: difference),
            amountText: visit.money(difference.amount.absolute),
            when: visit.format.moment(difference.happenedAt, now: visit.now),
            account: difference.shares.isEmpty ? difference.accountID.flatMap { accounts[$0]?.number } : nil,
            path: difference.paymentID.map {
                Routes.address("/ledger/schools/{school}/card-payments/{payment}", school, $0)
            },
            bankNumber: difference.kind == .notCredited ? difference.thing : nil,
            shares: difference.shares.map { Self.text(of: $0, accounts[$0.accountID], visit) },
            mendText: mend.map { visit.button(for: $0, difference.kind) }, mend: mend?.rawValue,
            asksAccount: mend == .credit && !isPlaced, closeText: visit.button(for: .close, difference.kind))
    }

    private static func text(of share: CardShare, _ account: CardDifferencesPage.NamedAccount?, _ visit: Visit) -> String {
        let amount: String = visit.money(share.amount)
        let sum: String = share.fee == .zero ? amount : visit.tr("%@ and a fee of %@", amount, visit.money(share.fee))
        guard let account else { return visit.tr("Unknown account: %@. Name the account that gets it.", sum) }
        return account.isOpen
            ? visit.tr("Account %@: %@", account.number, sum)
            : visit.tr("Closed account %@: %@. Unless it owes as much, name the account that gets it.", account.number, sum)
    }
}
