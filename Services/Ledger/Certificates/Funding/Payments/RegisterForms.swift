import Directory
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The payer's forms on a monthly register: closing, corrections, payments, and the details for their orders.
struct RegisterForms: Sendable {
    struct Payment: Inputs {
        let token: Input<UUID?> = FormKey.token
        let amount: Input<Money> = Input.sum("amount", .tr("Sum"), upTo: .mostWritten)
        let day: Input<Day> = Input.day("day", .tr("Day of the payment")).within(days: -1830...0)
        let number: Input<Int> = .orderNumber
        /// Whether the organisation has paid the sum back.
        let isReturn: Input<Bool> = Input.tick("return")
    }

    static let payment = Payment()
    static let seen: Input<String> = CorrectionPreview.inputs.seen
    static let whyReversed: Input<String> = Input.line("why", .tr("Why"), maximumLength: 200)
    static let side: Input<RegisterDetails.Side> = Input.choice("side", of: RegisterDetails.Side.allCases)
    static let details = BankPartyInputs()
    let database: Database

    func close(_ visit: Visit) async throws -> Answer {
        let seen: String = try await visit.formReader()[Self.seen] ?? ""
        return try await change(visit) { parties, month, tx in
            try CloseRegister(parties: parties, month: month, seen: seen, by: visit.viewer.personID)
                .run(in: tx, on: visit.today, at: visit.now)
            return month
        }
    }

    func correct(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let reason: String = try reader.read(CorrectionPreview.inputs.reason)
        let seen: String = reader[Self.seen] ?? ""
        return try await change(visit) { parties, month, tx in
            try CorrectRegister(parties: parties, seen: seen, reason: reason, by: visit.viewer.personID)
                .run(in: tx, at: visit.now) ?? month
        }
    }

    func pay(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let inputs: Payment = Self.payment
        let (sum, day, number) = try reader.read(inputs.amount, inputs.day, inputs.number)
        let amount: Money = reader[inputs.isReturn] == true ? -sum : sum
        let kind = "payment to \(try visit.uuid("organisation").text)"
        let id: UUID = reader.form.newID(kind, of: try visit.uuid("school"), token: inputs.token.name, at: visit.now)
        return try await change(visit) { parties, month, tx in
            try PayRegister(
                id: id, parties: parties, month: month, amount: amount, paidOn: day, number: number,
                by: visit.viewer.personID
            ).run(in: tx, on: visit.today, at: visit.now)
            return month
        }
    }

    func reverse(_ visit: Visit) async throws -> Answer {
        let reason: String = try await visit.formReader().read(Self.whyReversed)
        return try await change(visit) { parties, _, tx in
            try parties.lock(in: tx)
            let payment: RegisterAccount.Payment = try Self.named(of: parties, visit, in: tx)
            try RecordedOrder(kind: .certificates, id: payment.id)
                .cancel(reason: reason, by: visit.viewer.personID, on: visit.today, in: tx, at: visit.now)
            return payment.month
        }
    }

    func order(_ visit: Visit) async throws -> Answer {
        try await database.read { tx -> RecordedOrder in
            let parties: RegisterParties = try .named(by: visit, in: tx)
            let payment: RegisterAccount.Payment = try Self.named(of: parties, visit, in: tx)
            guard payment.amount > .zero else { throw Problem.notFound }
            let file: PaymentOrder? = try RegisterDetails(of: parties, in: tx).order(of: payment)
            return RecordedOrder(kind: .certificates, id: payment.id, isCancelled: payment.reversal != nil, file: file)
        }.download(madeOn: visit.today)
    }

    private static func named(of parties: RegisterParties, _ visit: Visit, in tx: borrowing Transaction) throws -> RegisterAccount.Payment {
        let id: UUID = try visit.uuid("remittance")
        guard let payment = try RegisterAccount.of(parties, in: tx).payments.first(where: { $0.id == id }) else { throw Problem.notFound }
        return payment
    }

    func saveDetails(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        let details: BankPartyInputs = reader[Self.side] == .organisation ? Self.details : Self.details.ofPayer
        let (side, party, vatPercent) = try reader.read(Self.side, details, IncludedVAT.input)
        let parties: RegisterParties = try await database.transaction { tx in
            let parties: RegisterParties = try .named(by: visit, in: tx)
            try RegisterDetails.save(party, vatPercent: vatPercent, as: side, of: parties, by: visit.viewer.personID, at: visit.now, in: tx)
            return parties
        }
        return .seeOther(
            Routes.address(
                "/ledger/schools/{school}/certificate-registers/{organisation}/details", parties.payer,
                parties.organisation,
                query: ["side": side.rawValue, "month": visit.query(FundingReports.month)?.iso, "saved": 1]))
    }

    /// Runs a change of the register that the address names, and leads to the month that the change returns.
    private func change(
        _ visit: Visit, _ body: @escaping @Sendable (RegisterParties, Month, borrowing Transaction) throws -> Month
    ) async throws -> Answer {
        let month: Month = visit.query(FundingReports.month) ?? Month(of: visit.today)
        do {
            return .seeOther(
                try await database.transaction { tx -> String in
                    let parties: RegisterParties = try .named(by: visit, in: tx)
                    return parties.address(of: try body(parties, month, tx))
                })
        } catch let refused as RegisterRefused {
            throw FieldErrors(["form": refused.words(visit)])
        }
    }
}

extension RegisterRefused {
    func words(_ visit: Visit) -> String {
        switch self {
        case .notOver: visit.tr("A register is closed after its month has ended.")
        case .empty: visit.tr("No contract is paid for this month.")
        case .earlierOpen(let month): visit.tr("First close the earlier register: %@.", visit.monthName(month))
        case .uncorrected: visit.tr("Before closing, carry forward what has changed in closed months.")
        case .changed: visit.tr("The sums have changed since you opened the page. Check them and confirm again.")
        case .beyond(let most):
            visit.tr("Nothing was recorded: at most %@ is left for this register.", visit.money(most))
        case .numberTaken: visit.tr("An order of this number and day is recorded already.")
        case .differs: visit.tr("This form has recorded another payment: see the list. Send it again for a second one.")
        }
    }
}
