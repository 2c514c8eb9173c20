import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The first page of a caterer's accountant: what his statements have left to credit at each school, and the unclear payments.
struct CatererStatementsPage: Page {
    /// The payments that can be credited at one school.
    struct Ready: Encodable, Sendable, Equatable {
        let schoolID: UUID
        let name: String
        let count: Int
        let amount: Money
        let text: String
    }

    static let template = "caterer-bank/statements"
    static let menuSection: String = "caterer-statements"
    let title: String
    let section: String = Self.menuSection
    /// The schools whose money he holds today.
    let schools: [String]
    /// Nil while no school has ever entered him as its holder.
    let loadPath: String?
    let done: String?
    let ready: [Ready]
    let creditAllPath: String
    /// One page of them, with those that a school has not taken.
    let unclear: [CatererPaymentRow]
    let unclearCount: Int
    let pages: Pager?
    let atSchools: [CatererPaymentRow]
    let setAside: [CatererPaymentRow]
}

extension CatererStatementsPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (held, queue, passed): (HeldSchools, CatererQueue, [ListedPayment]) = try await database.read { tx in
            let held: HeldSchools = try HeldSchools(of: visit.school(.keepCatererBank, in: tx).id, in: tx)
            let since: Date = visit.now - PayerWords.lifeAfterDecision
            return try (held, CatererQueue(held, in: tx), ListedPayment.passedOn(byCaterer: held.caterer, since: since, in: tx))
        }
        title = visit.tr("Statements")
        schools = held.terms.filter { held.holds($0.school, on: visit.today) }.map(\.schoolName)
        loadPath = held.terms.isEmpty ? nil : ListDoor.catererStatements.address(of: held.caterer)
        done = visit.query(PaymentForms.credited).map { visit.tr("Payments credited: %@.", $0) }
        ready = held.terms.compactMap { terms in
            let amounts: [Money] = queue.ready.filter { $0.school == terms.school }.map(\.payment.amount)
            guard !amounts.isEmpty else { return nil }
            let text: String = visit.tr("payments: %@, for %@", amounts.count, visit.money(amounts.total))
            return Ready(schoolID: terms.school, name: terms.schoolName, count: amounts.count, amount: amounts.total, text: text)
        }
        creditAllPath = Routes.address("/ledger/caterers/{caterer}/statement-credits", held.caterer)
        func isSentBack(_ payment: ListedPayment) -> Bool { payment.school != held.caterer && payment.isDisowned }
        let open: [CatererPaymentRow] =
            passed.filter(isSentBack).map { CatererPaymentRow($0, held, visit) }
            + queue.unclear.map { CatererPaymentRow($0.payment, doubt: $0.doubt, held, visit) }
        let rows = LatestRows(for: visit, forPrograms: 500)
        unclear = Array(open.dropFirst(rows.offset).prefix(rows.count))
        unclearCount = open.count
        pages = rows.pager(hasMore: open.count > rows.offset + rows.count, visit) {
            Routes.address("/ledger/caterer/statements", query: ["page": $0])
        }
        atSchools = passed.filter(\.waits).map { CatererPaymentRow($0, held, visit) }
        setAside = passed.filter { !$0.waits && !isSentBack($0) }.map { CatererPaymentRow($0, held, visit) }
    }
}
