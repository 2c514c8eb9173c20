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
        let name: String
        let text: String
    }

    static let template = "caterer-bank/statements"
    static let menuSection: String = "caterer-statements"
    static let number: Input<String?> = Input.line("q", .tr("Number of the payment order"), maximumLength: 40).optional
    private static let shownCredited: Int = 20
    private static let shownFound: Int = 100
    let title: String
    let section: String = Self.menuSection
    /// The schools whose money he holds today.
    let schools: [String]
    /// Nil while no school has ever entered him as its holder.
    let loadPath: String?
    /// What to do for the schools whose money he holds today, and which have removed his admission.
    let unadmitted: String?
    let done: String?
    let ready: [Ready]
    let creditAllPath: String
    let held: [HeldPayments.Notice]
    /// One page of them, with those that a school has not taken and those that exceed their order.
    let unclear: [CatererPaymentRow]
    let unclearCount: Int
    let pages: Pager?
    let atSchools: [CatererPaymentRow]
    let setAside: [CatererPaymentRow]
    /// The payments that were credited last.
    let credited: [CatererPaymentRow]
    let search: Field
    let isSearched: Bool
    /// The payments with the number that she has typed.
    let found: [CatererPaymentRow]
}

extension CatererStatementsPage {
    init(for visit: Visit, _ database: Database) async throws {
        let typed: String? = visit.query(Self.number) ?? nil
        let (held, queue, passed, listed): (HeldSchools, CatererQueue, [ListedPayment], [ListedPayment]) = try await database.read { tx in
            let held: HeldSchools = try HeldSchools(of: visit.school(.keepCatererBank, in: tx).id, in: tx)
            let since: Date = visit.now - PayerWords.lifeAfterDecision
            let listed: [ListedPayment] =
                if let typed {
                    try ListedPayment.numbered(typed, ofCaterer: held.caterer, limit: Self.shownFound, in: tx)
                } else {
                    try ListedPayment.credited(ofCaterer: held.caterer, since: since, limit: Self.shownCredited, in: tx)
                }
            return try (held, CatererQueue(held, in: tx), ListedPayment.passedOn(byCaterer: held.caterer, since: since, in: tx), listed)
        }
        let listedRows: [CatererPaymentRow] = listed.map { payment in
            CatererPaymentRow(payment, doubt: queue.unclear.first { $0.payment.statementKey == payment.statementKey }?.doubt, held, visit)
        }
        credited = typed == nil ? listedRows : []
        found = typed == nil ? [] : listedRows
        isSearched = typed != nil
        search = try await FormRenderer(for: visit, errors: nil).field(Self.number, typed)
        title = visit.tr("Statements")
        schools = held.terms.filter { held.holds($0.school, on: visit.today) }.map(\.schoolName)
        loadPath = held.terms.isEmpty ? nil : ListDoor.catererStatements.address(of: held.caterer)
        unadmitted = CatererPaymentRow.advice(on: visit.today, held, visit)
        done = visit.query(PaymentForms.credited).map { visit.tr("Payments credited: %@.", $0) }
        ready = held.terms.compactMap { terms in
            let amounts: [Money] = queue.ready.filter { $0.school == terms.school }.map(\.payment.amount)
            guard !amounts.isEmpty else { return nil }
            let text: String = visit.tr("payments: %@, for %@", amounts.count, visit.money(amounts.total))
            return Ready(name: terms.schoolName, text: text)
        }
        creditAllPath = Routes.address("/ledger/caterers/{caterer}/statement-credits", held.caterer)
        self.held = queue.held.map { $0.notice(visit) }
        func isOpen(_ payment: ListedPayment) -> Bool {
            payment.school != held.caterer && payment.isDisowned || payment.beyondOrder > .zero
        }
        let open: [CatererPaymentRow] =
            passed.filter(isOpen).map { CatererPaymentRow($0, held, visit) }
            + queue.unclear.map { CatererPaymentRow($0.payment, doubt: $0.doubt, held, visit) }
        let rows = LatestRows(for: visit)
        unclear = Array(open.dropFirst(rows.offset).prefix(rows.count))
        unclearCount = open.count
        pages = rows.pager(hasMore: open.count > rows.offset + rows.count, visit) {
            Routes.address("/ledger/caterer/statements", query: ["page": $0])
        }
        atSchools = passed.filter(\.waits).map { CatererPaymentRow($0, held, visit) }
        setAside = passed.filter { !$0.waits && !isOpen($0) }.map { CatererPaymentRow($0, held, visit) }
    }
}
