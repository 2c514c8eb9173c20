import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Making a payout's order for the bank, marking the payout as paid, and taking a wrong mark off.
struct PayoutForm {
    struct Ordering: Inputs {
        let payee = BankPartyInputs(isPerson: true)
        let number: Input<Int> = .orderNumber
        let day: Input<Day> = Input.day("day", .tr("Day of the payment")).within(days: -366...30)
        /// The sum that the page showed, in kopecks; without it any sum is taken.
        let kopecks: Input<Int?> = Input.whole("kopecks", in: 0...1_000_000_000).optional
    }

    struct Marking: Inputs {
        let paper: Input<String> = Input.recorded(
            "paper", .tr("Number of the order"), maximumLength: 40, error: .tr("Write the number of the payment order."))
        /// Sent instead of `paper` to close a compensation without payment.
        let waived: Input<Int?> = Input.whole("waived", in: 1...1).optional
        /// The sum that the page showed, in kopecks; without it any sum is taken.
        let kopecks: Input<Int?> = Input.whole("kopecks", in: 0...1_000_000_000).optional
    }

    static let ordering = Ordering()
    static let marking = Marking()
    let database: Database
    let outbox: Outbox

    /// Stores the order. Until the payout is paid its details can be corrected; its sum stays.
    func order(_ visit: Visit) async throws -> Answer {
        let inputs: Ordering = Self.ordering
        let (payee, number, day, seen) = try await visit.formReader().read(inputs.payee, inputs.number, inputs.day, inputs.kopecks)
        return try await change(visit) { [outbox] payout, school, tx in
            guard !payout.isPaid else { throw Self.paidAlready(visit) }
            guard !payout.lacksRights else { throw try CashOutForm.errors(.hasLapsed, visit) }
            guard payout.isWaiting, seen.map({ Int64($0) == payout.amount.kopecks }) ?? true else {
                throw FieldErrors(["id": visit.tr("The sum has changed meanwhile. Check it, and save the order again.")])
            }
            let payer: SupplyParty? = try payout.payer(under: SupplyTerms(of: school, in: tx), on: visit.today)
            guard try !tx.isOrderNumberTaken(number, on: day, at: school, besides: payout.id) else {
                throw FieldErrors(inputs.number, visit.tr("An order of this number and day is recorded already."))
            }
            try tx.execute(
                """
                insert into payout_order (id, school_id, person_id, number, day, amount, name, inn, account, bank, city,
                    bic, correspondent, made_by, made_at, payer)
                values (\(payout.id), \(school), \(payout.child), \(number), \(day), \(payout.amount), \(payee.name),
                    \(payee.inn), \(payee.account), \(payee.bank), \(payee.city), \(payee.bic), \(payee.correspondent),
                    \(visit.viewer.personID), \(visit.now), \(payer.map { JSON($0) }))
                on conflict (id) do update set number = excluded.number, day = excluded.day, name = excluded.name,
                    inn = excluded.inn, account = excluded.account, bank = excluded.bank, city = excluded.city,
                    bic = excluded.bic, correspondent = excluded.correspondent, made_by = excluded.made_by,
                    made_at = excluded.made_at, payer = excluded.payer
                """)
            let isCashOut: Bool = try !tx.bankCashOuts(of: school, id: payout.id).isEmpty
            try MarkPaidOrders.run(forNew: payout.id, visit, in: tx, cashOutWith: isCashOut ? outbox : nil)
        }
    }

    /// Marks the payout as paid; a cash-out leaves its account by this. The same mark twice changes nothing.
    func mark(_ visit: Visit) async throws -> Answer {
        let form: FormReader = try await visit.formReader()
        let waived: Int? = try form.read(Self.marking.waived)
        if waived == 1, !form.has(Self.marking.paper) { return try await waive(visit) }
        let (paper, seen) = try form.read(Self.marking.paper, Self.marking.kopecks)
        do {
            return try await change(visit) { [outbox] payout, school, tx in
                guard payout.paper != paper else { return }
                guard !payout.isPaid else { throw Self.paidAlready(visit) }
                if !payout.isWaiting || seen.map({ Int64($0) != payout.amount.kopecks }) == true {
                    throw FieldErrors(["id": visit.tr("The sum has changed meanwhile. Check it, and mark it again.")])
                }
                guard case .compensation = payout.ground else {
                    let end = EndCashOut(
                        id: payout.id, end: .paid(paper: paper), by: visit.viewer.personID, school: school)
                    return try end.run(in: tx, outbox, at: visit.now)
                }
                try RecordedOrder(kind: .payout, id: payout.id)
                    .mark(payout: (payout.amount, paper), by: visit.viewer.personID, in: tx, at: visit.now)
            }
        } catch let refusal as CashOutRefused {
            throw try CashOutForm.errors(refusal, visit)
        }
    }

    /// Closes a compensation without payment. Whatever is still owed for its days passes to the next payout.
    private func waive(_ visit: Visit) async throws -> Answer {
        try await change(visit) { payout, _, tx in
            guard case .compensation = payout.ground else { throw Problem.notFound }
            guard !payout.isWaived else { return }
            guard !payout.isPaid else { throw Self.paidAlready(visit) }
            try RecordedOrder(kind: .payout, id: payout.id).mark(payout: (.zero, ""), by: visit.viewer.personID, in: tx, at: visit.now)
        }
    }

    /// Takes the mark off a compensation that the bank has not paid. A cash-out is in the books, and keeps its mark.
    func unmark(_ visit: Visit) async throws -> Answer {
        try await change(visit) { payout, _, tx in
            guard case .compensation = payout.ground else { throw Problem.notFound }
            try RecordedOrder(kind: .payout, id: payout.id).cancel(by: visit.viewer.personID, on: visit.today, in: tx, at: visit.now)
        }
    }

    func file(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("payout")
        let (payout, terms) = try await database.read {
            try ($0.payout(id, of: school), SupplyTerms(of: school, in: $0))
        }
        guard !payout.lacksRights else {
            throw Problem(.conflict, "The request has lapsed: the rights of the person who asked have ended. Do not pay it.")
        }
        let file: PaymentOrder? = payout.recordedPayer(under: terms).flatMap(payout.paymentOrder(from:))
        return try RecordedOrder(kind: .payout, id: id, isMarked: payout.isPaid, file: file).download(madeOn: visit.today)
    }

    private static func paidAlready(_ visit: Visit) -> FieldErrors {
        FieldErrors(["id": visit.tr("This is paid already.")])
    }

    /// Runs `act` on the route's payout as it stands under its locks, and leads back to its page.
    private func change(
        _ visit: Visit, _ act: @escaping @Sendable (Payout, UUID, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let id: UUID = try visit.uuid("payout")
        try await database.once { tx in
            try tx.lockPayouts(of: school)
            // A family withdraws its request under the account's lock.
            if let cashOut = try tx.bankCashOuts(of: school, id: id).first {
                _ = try tx.lock(accounts: [Account.id(of: cashOut.child)])
            }
            let payout: Payout = try tx.payout(id, of: school)
            if payout.isRest {
                try tx.execute(
                    """
                    insert into compensation_rest (id, school_id, person_id, month)
                    values (\(id), \(school), \(payout.child), \(payout.month?.first)) on conflict do nothing
                    """)
            }
            try act(payout, school, tx)
        }
        return .seeOther(Routes.address("/ledger/schools/{school}/payouts/{payout}", school, id, query: ["saved": 1]))
    }
}

extension Payout {
    /// The order for the bank; nil until the payee is entered. Its purpose says nothing of the child's health.
    func paymentOrder(from payer: SupplyParty) -> PaymentOrder? {
        guard let order else { return nil }
        let subject: String
        var code = ""
        switch ground {
        case .compensation(let month):
            subject = "Компенсация за питание обучающегося за \(month.first.dotted.dropFirst(3))"
            code = payer.expenseCodes[SupplyParty.compensationKey] ?? ""
        case .cashOut(let account, _):
            subject = "Возврат остатка средств на питание, лицевой счёт \(account)"
        }
        return PaymentOrder(
            number: order.number, day: order.day, amount: order.amount, payer: payer.details, payee: order.payee,
            subject: subject, expenseCode: code, incomeCode: month == nil ? nil : payer.incomeCode)
    }
}
