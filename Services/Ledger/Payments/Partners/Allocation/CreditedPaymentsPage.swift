import Foundation
import Kernel
import Postgres
import Web

/// Finds a credited payment of a bank or a terminal, by its account or by the sum and day on the payer's receipt.
struct CreditedPaymentsPage: Page {
    struct Query: Inputs {
        let code: Input<String?> = Input.line("code", .tr("Account number or pupil code"), maximumLength: 40).optional
        let amount: Input<Money?> = Input.sum("amount", .tr("Sum"), upTo: .mostWritten).optional
        let day: Input<Day?> = Input.day("day", .tr("Day")).optional
    }

    static let query = Query()
    static let template = "desk/credited"
    private static let maximumRows = 100

    let title: String
    let section = "statements"
    let fields: [Field]
    let payments: [PaymentRow]
    /// Says that older ones are left out.
    let more: String?

    init(for visit: Visit, _ database: Database) async throws {
        let reader: FormReader = visit.queryReader
        var errors = FieldErrors()
        let code: String? = reader.read(Self.query.code, noting: &errors)
        let amount: Money? = reader.read(Self.query.amount, noting: &errors)
        let day: Day? = reader.read(Self.query.day, noting: &errors)
        let found: [ListedPayment] = try await database.read { tx in
            var found: [ListedPayment] = []
            for school in try tx.deskSchools(of: visit.viewer) {
                guard let code else {
                    found += try ListedPayment.credited(amount, on: day, at: school, limit: Self.maximumRows + 1, in: tx)
                    continue
                }
                guard let account = try tx.accounts(.typed(code), at: visit.now).first else { break }
                found += try ListedPayment.credited(to: account, at: school, limit: 1_000, in: tx)
                    .filter { $0.amount == amount ?? $0.amount && $0.day == day ?? $0.day }
            }
            return found
        }
        let form = FormRenderer(for: visit, typed: reader.form, errors: errors)
        title = visit.tr("Credited bank payments")
        fields = [form.field(Self.query.code), form.field(Self.query.amount), form.field(Self.query.day)]
        payments = found.sorted { $0.day > $1.day }.prefix(Self.maximumRows).map { PaymentRow($0, visit) }
        more = found.count > Self.maximumRows ? visit.tr("Only the latest are shown. Name an account, a sum or a day.") : nil
    }
}
