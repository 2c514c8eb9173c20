import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One school's waiting and lately decided payments, on the page of statements.
struct PaymentQueueView: Encodable, Sendable, Equatable {
    /// The most rows that a list shows; the oldest come first.
    static let maximumRows = 300

    let id: UUID
    /// The school's name, for an accountant of several.
    let school: String?
    let ready: [PaymentRow]
    let readyText: String
    let creditAllPath: String
    let held: [HeldPayments.Notice]
    let unclear: [PaymentRow]
    let unclearCount: Int
    let decided: [PaymentRow]

    init(_ id: UUID, named school: String?, _ queue: PaymentQueue, decided: [ListedPayment], _ visit: Visit) {
        self.id = id
        self.school = school
        ready = queue.ready.prefix(Self.maximumRows).map { PaymentRow($0, visit) }
        readyText = visit.tr(
            "%@, %@ in all.",
            visit.trn(queue.ready.count, "%d payment names its account", "%d payments name their accounts"),
            visit.money(queue.ready.map(\.amount).total))
        creditAllPath = Routes.address("/ledger/schools/{school}/register-credits", id)
        unclear = queue.unclear.prefix(Self.maximumRows).map { PaymentRow($0.payment, doubt: $0.doubt, visit) }
        held = queue.held.map { $0.notice(visit) }
        unclearCount = queue.unclear.count
        self.decided = decided.prefix(Self.maximumRows).map { PaymentRow($0, visit) }
    }

    static func all(of schools: [UUID], _ visit: Visit, in tx: borrowing Transaction) throws -> [PaymentQueueView] {
        var views: [PaymentQueueView] = []
        for school in schools {
            let name: String? = try schools.count > 1 ? Directory.school(school, in: tx)?.name : nil
            let queue = try PaymentQueue(at: school, in: tx, at: visit.now)
            let since: Date = visit.now - PayerWords.lifeAfterDecision
            let decided: [ListedPayment] = try ListedPayment.decided(at: school, since: since, in: tx)
            views.append(PaymentQueueView(school, named: name, queue, decided: decided, visit))
        }
        return views
    }
}
