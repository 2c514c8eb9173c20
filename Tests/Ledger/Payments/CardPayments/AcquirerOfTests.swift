import Foundation
import Kernel
import Support
import Testing

@testable import Ledger

/// The acquirer as it may behave on a bad day, in memory: keeps keys of idempotence, and loses questions and answers.
actor BadAcquirer: Acquirer {
    struct Made {
        var payment: AcquirerPayment
        var refunds = 0
        var given = Money.zero
    }

    private(set) var made: [UUID: [String]] = [:]
    private(set) var payments: [String: Made] = [:]
    private var keys: [UUID: String] = [:]
    private var given: [String: AcquirerRefund] = [:]
    private var parts: [String: (payment: String, amount: Money)] = [:]
    private var refundsTakeTime = false
    private var refusesRefunds = false
    private var dice: SeededGenerator
    /// Of ten questions, how many are lost before they are done, and how many answers after.
    private var losses: Int
    private let capturesAtOnce: Bool

    private var shop = AcquirerShop(number: "100500", ways: [.card, .sbp])
    private var orders: [UUID: CardOrder] = [:]
    private var methods: [String: AcquirerMethod] = [:]
    private var debitRefusals: [String] = []
    private(set) var offsets: [AdvanceOffset] = []
    private var receipts: [(receipt: AcquirerReceipt, madeAt: Date)] = []
    private var receiptsEnd: AcquirerReceipt.Status = .succeeded
    /// When things are made; while it is nil they have no time, and are in every list.
    private var clock: Date?
    /// What is withheld of each payment; while it is nil, payments name no income.
    private var commission: Money?

    init(seed: UInt64, losses: Int, capturesAtOnce: Bool = true) {
        dice = SeededGenerator(seed: seed)
        self.losses = losses
        self.capturesAtOnce = capturesAtOnce
    }

    /// What happens to the next questions, before chance has its say.
    enum Loss: CaseIterable { case nothing, question, answer }
    private var planned: [Loss] = []
    func plan(_ losses: [Loss]) { planned = losses }

    func beGood() { losses = 0 }
    func lose(_ losses: Int) { self.losses = losses }

    private func question() throws(AcquirerFailure) {
        if planned.first == .question {
            planned.removeFirst()
            throw .unknown("the question was lost")
        }
        if Int.random(in: 0..<10, using: &dice) < losses { throw .unknown("the question was lost") }
    }

    private func answer<Value>(_ value: Value) throws(AcquirerFailure) -> Value {
        if !planned.isEmpty, planned.removeFirst() == .answer { throw .unknown("the answer was lost") }
        if Int.random(in: 0..<10, using: &dice) < losses { throw .unknown("the answer was lost") }
        return value
    }

    func create(_ order: CardOrder) throws(AcquirerFailure) -> AcquirerPayment {
        try question()
        if let known = keys[order.id], let kept = payments[known] { return try answer(kept.payment) }
        let id = "p-\(order.id.text)"
        keys[order.id] = id
        made[order.id, default: []].append(id)
        orders[order.id] = order
        let payment = AcquirerPayment(
            id: id, status: .pending, total: order.total, order: order.id, payAt: "https://bank.example/\(id)",
            card: nil, reason: nil, isTest: shop.isTest, description: order.description, madeAt: clock, shares: order.shares)
        payments[id] = Made(payment: payment)
        return try answer(payment)
    }

    func payment(_ id: String) throws(AcquirerFailure) -> AcquirerPayment {
        try question()
        guard let kept = payments[id] else { throw .notFound }
        return try answer(told(kept.payment))
    }

    func capture(_ id: String, amount: Money, key: UUID) throws(AcquirerFailure) -> AcquirerPayment {
        try question()
        if keys[key] == nil, payments[id]?.payment.status == .waitingForCapture { set(id, .succeeded, card: "4477") }
        keys[key] = id
        guard let kept = payments[id] else { throw .notFound }
        return try answer(kept.payment)
    }

    func cancel(_ id: String, key: UUID) throws(AcquirerFailure) -> AcquirerPayment {
        try question()
        if keys[key] == nil, payments[id]?.payment.status == .waitingForCapture { set(id, .canceled, card: nil) }
        keys[key] = id
        guard let kept = payments[id] else { throw .notFound }
        return try answer(kept.payment)
    }

    func refund(_ id: String, amount: Money, reason: String, receipt: CardReceipt?, key: UUID) throws(AcquirerFailure) -> AcquirerRefund {
        try question()
        if let known = keys[key], let kept = given[known] { return try answer(kept) }
        guard let paid = payments[id], paid.payment.status == .succeeded, let total = paid.payment.total, paid.given + amount <= total,
            !refusesRefunds
        else { throw .refused(code: "invalid_request", "it cannot be refunded") }
        let refund: AcquirerRefund = give(amount, of: id)
        keys[key] = refund.id
        return try answer(refund)
    }

    private func give(_ amount: Money, of id: String) -> AcquirerRefund {
        var refund = AcquirerRefund(
            id: "r-\(given.count + 1)", status: refundsTakeTime ? .pending : .succeeded, reason: nil, amount: amount,
            madeAt: clock, payment: id)
        if payments[id]?.payment.receipt != nil { refund.receipt = register(id, refund: refund.id).status }
        given[refund.id] = refund
        parts[refund.id] = (id, amount)
        payments[id]?.refunds += 1
        payments[id]?.given += amount
        return refund
    }

    /// Somebody gives money back in the shop's own cabinet; returns the refund's ID.
    @discardableResult
    func refundInCabinet(_ amount: Money, of order: UUID) -> String? {
        made[order]?.last.map { give(amount, of: $0).id }
    }

    func refund(_ id: String) throws(AcquirerFailure) -> AcquirerRefund {
        try question()
        guard let kept = given[id] else { throw .notFound }
        return try answer(kept)
    }

    func refunds(of payment: String) throws(AcquirerFailure) -> [AcquirerRefund] {
        try question()
        return try answer(given.values.filter { parts[$0.id]?.payment == payment })
    }

    /// Forgets all keys, as an acquirer does after a day.
    func forgetKeys() { keys = [:] }

    /// What the acquirer thinks of refunds from now on.
    func refunds(takeTime: Bool = false, areRefused: Bool = false) {
        refundsTakeTime = takeTime
        refusesRefunds = areRefused
    }

    /// Everything that waits is done, or not.
    func finishRefunds(well: Bool = true) {
        for (id, refund) in given where refund.status == .pending {
            if !well, let part = parts[id] { payments[part.payment]?.given -= part.amount }
            given[id]?.status = well ? .succeeded : .canceled
            given[id]?.reason = well ? nil : "insufficient_funds"
        }
    }

    /// What has come to the card of a payment.
    func doneRefunds(of order: UUID) -> Money {
        given.values.filter { $0.status == .succeeded }.compactMap { refund in
            parts[refund.id].flatMap { $0.payment == made[order]?.last ? $0.amount : nil }
        }.total
    }

    /// Given back, or on its way.
    func given(of order: UUID) -> Money { made[order]?.last.flatMap { payments[$0]?.given } ?? .zero }

    /// The payer says yes or no on the acquirer's page.
    func payer(_ order: UUID, says yes: Bool) {
        guard let id = made[order]?.last, payments[id]?.payment.status == .pending else { return }
        set(id, yes ? (capturesAtOnce ? .succeeded : .waitingForCapture) : .canceled, card: yes ? "4477" : nil)
    }

    func status(of order: UUID) -> AcquirerPayment.Status? { made[order]?.last.flatMap { payments[$0]?.payment.status } }
    func countOfRefunds(of order: UUID) -> Int { made[order]?.last.flatMap { payments[$0]?.refunds } ?? 0 }

    private func set(_ id: String, _ status: AcquirerPayment.Status, card: String?) {
        guard var payment = payments[id]?.payment else { return }
        let order: CardOrder? = payment.order.flatMap { orders[$0] }
        payment.status = status
        payment.payAt = nil
        payment.card = order?.way == .sbp ? nil : card
        payment.reason = status == .canceled ? "general_decline" : nil
        if status != .canceled, payment.method == nil {
            payment.method = AcquirerMethod(
                id: "m-\(id)", type: (order?.way ?? .card).rawValue, isSaved: order?.savesMethod == true,
                title: payment.card.map { "Bank card *\($0)" }, card: payment.card)
            if order?.savesMethod == true { methods["m-\(id)"] = payment.method }
        }
        if status == .succeeded, order?.receipt != nil { payment.receipt = register(id).status }
        payments[id]?.payment = payment
    }

    /// As if the acquirer had mixed something up.
    func falsify(_ order: UUID, total: Money) {
        guard let id = made[order]?.last, let payment = payments[id]?.payment else { return }
        payments[id]?.payment = AcquirerPayment(
            id: id, status: .succeeded, total: total, order: order, payAt: nil, card: nil, reason: payment.reason,
            madeAt: payment.madeAt)
    }
}

// MARK: - The shop and saved methods

extension BadAcquirer {
    /// What the shop is from now on.
    func be(_ shop: AcquirerShop) { self.shop = shop }

    func me() throws(AcquirerFailure) -> AcquirerShop {
        try question()
        return try answer(shop)
    }

    func saveMethod(_ way: PaymentWay, returnAddress: String, key: UUID) throws(AcquirerFailure) -> AcquirerMethod {
        try question()
        let id: String = keys[key] ?? "m-\(methods.count + 1)"
        let method: AcquirerMethod =
            methods[id]
            ?? AcquirerMethod(id: id, type: way.rawValue, status: .pending, confirmAt: "https://bank.example/\(id)")
        keys[key] = id
        methods[id] = method
        return try answer(method)
    }

    func method(_ id: String) throws(AcquirerFailure) -> AcquirerMethod {
        try question()
        guard let method = methods[id] else { throw .notFound }
        return try answer(method)
    }

    /// The payer agrees to save a method, or does not.
    func payer(ofMethod id: String, says yes: Bool) {
        guard let method = methods[id], method.status == .pending else { return }
        let card: String? = yes && method.way == .card ? "4477" : nil
        methods[id] = AcquirerMethod(
            id: id, type: method.type, isSaved: yes, title: card.map { "Bank card *\($0)" }, card: card,
            status: yes ? .active : .inactive)
    }

    /// The next debits are cancelled with these reasons; `forbidden` is answered with 403, and `pending` waits.
    func refuseDebits(_ reasons: [String]) { debitRefusals = reasons }

    func debit(_ debit: CardDebit) throws(AcquirerFailure) -> AcquirerPayment {
        try question()
        if let known = keys[debit.id], let kept = payments[known] { return try answer(kept.payment) }
        guard let method = methods[debit.method], method.isSaved else {
            throw .refused(code: "invalid_request", "the method is not saved")
        }
        let refusal: String? = debitRefusals.isEmpty ? nil : debitRefusals.removeFirst()
        if refusal == "forbidden" { throw .refused(code: "forbidden", "the shop may not debit") }
        // A key that was forgotten makes a second payment.
        let id: String = "p-\(debit.id.text)-\(made[debit.id, default: []].count + 1)"
        var payment = AcquirerPayment(
            id: id, status: refusal == nil ? .succeeded : refusal == "pending" ? .pending : .canceled,
            total: debit.total, order: debit.id, payAt: nil, card: method.card,
            reason: refusal == "pending" ? nil : refusal, isTest: shop.isTest, method: method, madeAt: clock, shares: debit.shares)
        if payment.status == .succeeded, debit.receipt != nil { payment.receipt = register(id).status }
        keys[debit.id] = id
        made[debit.id, default: []].append(id)
        payments[id] = Made(payment: payment)
        return try answer(payment)
    }
}

// MARK: - Receipts and lists

extension BadAcquirer {
    /// When the next things are made.
    func setClock(_ now: Date) { clock = now }

    func withhold(_ commission: Money) { self.commission = commission }

    /// What becomes of the next receipts.
    func receipts(end status: AcquirerReceipt.Status) { receiptsEnd = status }

    private func register(_ payment: String, refund: String? = nil, offset: Money? = nil) -> AcquirerReceipt {
        let receipt = AcquirerReceipt(
            id: "c-\(receipts.count + 1)", status: receiptsEnd, payment: payment, refund: refund, offset: offset)
        receipts.append((receipt, clock ?? .distantPast))
        return receipt
    }

    func offset(_ offset: AdvanceOffset) throws(AcquirerFailure) -> AcquirerReceipt {
        try question()
        if let known = receipts.first(where: { $0.receipt.id == keys[offset.id] }) { return try answer(known.receipt) }
        guard offset.amount > .zero, payments[offset.payment]?.payment.status == .succeeded,
            receipts.count(where: { $0.receipt.payment == offset.payment }) < 30
        else { throw .refused(code: "invalid_request", "the payment takes no receipt") }
        let receipt: AcquirerReceipt = register(offset.payment, offset: offset.amount)
        keys[offset.id] = receipt.id
        offsets.append(offset)
        return try answer(receipt)
    }

    func receipts(of payment: String) throws(AcquirerFailure) -> [AcquirerReceipt] {
        try question()
        return try answer(receipts.map(\.receipt).filter { $0.payment == payment && $0.refund == nil })
    }

    func payments(in span: Range<Date>, cursor: String?) throws(AcquirerFailure) -> AcquirerList<AcquirerPayment> {
        let all: [AcquirerPayment] = payments.values.map { told($0.payment) }.sorted { $0.id > $1.id }
        return try page(of: all.filter { $0.madeAt.map(span.contains) ?? true }, cursor)
    }

    func refunds(in span: Range<Date>, cursor: String?) throws(AcquirerFailure) -> AcquirerList<AcquirerRefund> {
        try page(of: given.values.filter { $0.madeAt.map(span.contains) ?? true }.sorted { $0.id > $1.id }, cursor)
    }

    func receipts(in span: Range<Date>, cursor: String?) throws(AcquirerFailure) -> AcquirerList<AcquirerReceipt> {
        try page(of: receipts.filter { $0.madeAt == .distantPast || span.contains($0.madeAt) }.map(\.receipt), cursor)
    }

    /// Three to a page, so that every test turns pages.
    private func page<Item>(of items: [Item], _ cursor: String?) throws(AcquirerFailure) -> AcquirerList<Item> {
        try question()
        let start: Int = cursor.flatMap { Int($0) } ?? 0
        let next: String? = start + 3 < items.count ? "\(start + 3)" : nil
        return try answer(AcquirerList(items: Array(items.dropFirst(start).prefix(3)), next: next))
    }

    private func told(_ payment: AcquirerPayment) -> AcquirerPayment {
        var told: AcquirerPayment = payment
        let done: [AcquirerRefund] = given.values.filter { $0.payment == payment.id && $0.status == .succeeded }
        told.refunded = done.compactMap(\.amount).total
        if payment.status == .succeeded, let commission { told.income = payment.total.map { $0 - commission } }
        return told
    }
}
