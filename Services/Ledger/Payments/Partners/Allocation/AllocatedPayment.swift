import Foundation
import Kernel
import Postgres
import Web

/// A payment whose accounts the accountant can name.
enum AllocatedPayment: Sendable {
    case listed(ListedPayment)
    case direct(DirectPayment)

    /// What a route's path names.
    enum Kind: Sendable {
        case bank, cash, card
    }

    /// Returns the payment of the path, if the path's school was paid.
    ///
    /// - Parameter partner: the name of a bank payment's partner.
    init(_ kind: Kind, partner: String?, _ visit: Visit, in tx: borrowing Transaction) throws {
        guard kind != .bank else {
            self = .listed(try AllocationForm.payment(of: partner, visit, in: tx))
            return
        }
        let found: DirectPayment? = try kind == .cash ? .of(visit.uuid("receipt"), in: tx) : .of(card: visit.uuid("payment"), in: tx)
        guard let found, found.school == (try visit.uuid("school")), (kind == .cash) == (found.cardPayment == nil) else {
            throw Problem.notFound
        }
        self = .direct(found)
    }

    /// Nil unless it came through a bank or a terminal.
    var listed: ListedPayment? {
        if case .listed(let payment) = self { payment } else { nil }
    }

    var school: UUID {
        switch self {
        case .listed(let payment): payment.school
        case .direct(let payment): payment.school
        }
    }

    /// The payment's own page.
    var address: String {
        switch self {
        case .listed(let payment): PaymentRow.address(payment.number, of: payment.partnerName, at: payment.school)
        case .direct(let payment): payment.address
        }
    }

    /// Returns where the money lies; nil for a bank payment that was never credited.
    func standing(in tx: borrowing Transaction) throws -> PaymentAllocation? {
        switch self {
        case .listed(let payment): try PaymentAllocation(payment.number, of: payment.partnerID, in: tx)
        case .direct(let payment): PaymentAllocation(payment)
        }
    }
}

extension DirectPayment {
    var address: String {
        cardPayment.map { Routes.address("/ledger/schools/{school}/card-payments/{payment}", school, $0) }
            ?? Routes.address("/ledger/schools/{school}/receipts/{receipt}", school, topUp)
    }

    /// The payment's page with the message that it has been moved.
    var addressAfterMove: String {
        cardPayment.map { Routes.address("/ledger/schools/{school}/card-payments/{payment}", school, $0, query: ["saved": "1"]) }
            ?? Routes.address("/ledger/schools/{school}/receipts/{receipt}", school, topUp, query: ["saved": "1"])
    }

    var allocationAddress: String {
        cardPayment.map { Routes.address("/ledger/schools/{school}/card-payments/{payment}/allocation", school, $0) }
            ?? Routes.address("/ledger/schools/{school}/receipts/{receipt}/allocation", school, topUp)
    }
}

extension PaymentRow {
    init(_ payment: DirectPayment, _ visit: Visit) {
        number = payment.receipt ?? ""
        document =
            payment.receipt.map { visit.tr("Receipt no. %@", $0) } ?? visit.tr("Card payment of %@", visit.money(payment.paid.amount))
        partnerName = ""
        account = payment.paid.number.spacedNumber
        amount = payment.left
        amountText = visit.money(payment.left)
        payer = ""
        purpose = ""
        state = Self.state(ofHolders: payment.parts.map(\.number), visit)
        address = payment.address
        creditPath = nil
    }
}
