import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A teacher says that a child was noted at a paid lesson by mistake, however long ago.
///
/// A lesson that was paid becomes a request for a refund, which somebody else confirms (AC-12). An unpaid one is simply not owed.
struct LessonMistakeForm: Sendable {
    static let child: Input<UUID> = Input.identifier("mistaken")
    static let day: Input<Day> = Input.day("day")

    let database: Database
    let outbox: Outbox

    func send(_ visit: Visit) async throws -> Answer {
        let classID: UUID = try visit.uuid("class")
        let serviceID: UUID = try visit.uuid("service")
        let form: FormReader = try await visit.formReader()
        let (child, day, reason) = try form.read(Self.child, Self.day, RefundInputs.reason)
        do {
            try await database.transaction { tx in
                guard try Directory.pupils(of: classID, in: tx).contains(where: { $0.id == child }),
                    let account = try tx.lockedAccount(.child(child), at: visit.now),
                    let service = try tx.paidService(serviceID, on: visit.today), service.schoolID == account.schoolID,
                    service.rhythm == .visit
                else { throw Problem.notFound }
                for due in try tx.serviceDues(.visits(of: serviceID, on: day)) where due.accountID == account.id {
                    try UnpaidDues.cancel(where: "id = \(due.id)", of: account.id, in: tx, outbox, at: visit.now)
                    guard let charge = due.chargeID, due.refunded < due.amount else { continue }
                    let ask = AskRefund(
                        id: FormKey.derived(from: form.form, at: account.schoolID, visit.now), chargeID: charge, child: child,
                        amount: due.amount - due.refunded, reason: reason, by: visit.viewer.personID)
                    try ask.run(in: tx, at: visit.now)
                }
            }
        } catch let refusal as RefundRefused {
            throw try RefundForm.errors(refusal, visit)
        }
        return .seeOther(Routes.address("/ledger/classes/{class}/services/{service}", classID, serviceID, query: ["day": day]))
    }
}
