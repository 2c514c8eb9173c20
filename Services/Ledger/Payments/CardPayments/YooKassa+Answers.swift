import Foundation
import Kernel

// What we read, in the acquirer's own names. A status of a refund or receipt that we do not know is waited out.
extension YooKassa {
    struct Me: Decodable, Sendable {
        struct Fiscalization: Decodable, Sendable {
            let enabled: Bool?
            let provider: String?
        }
        let account_id: String
        let status: String?
        let test: Bool?
        let itn: String?
        let payment_methods: [String]?
        let fiscalization: Fiscalization?

        var told: AcquirerShop {
            AcquirerShop(
                number: account_id, isEnabled: status != "disabled", isTest: test ?? false, inn: itn,
                ways: Set((payment_methods ?? []).compactMap(PaymentWay.init(rawValue:))),
                makesReceipts: fiscalization?.enabled ?? false, receiptProvider: fiscalization?.provider)
        }
    }

    struct Confirmation: Decodable, Sendable { let confirmation_url: String? }

    struct Cancellation: Decodable, Sendable { let reason: String? }

    struct Method: Decodable, Sendable {
        struct Card: Decodable, Sendable { let last4: String? }
        let id: String?
        let type: String?
        let saved: Bool?
        let status: String?
        let title: String?
        let card: Card?
        let confirmation: Confirmation?

        var told: AcquirerMethod {
            AcquirerMethod(
                id: id ?? "", type: type ?? "", isSaved: saved == true && id != nil, title: title, card: card?.last4,
                status: status.flatMap(AcquirerMethod.Status.init(rawValue:)),
                confirmAt: confirmation?.confirmation_url)
        }
    }

    /// Our words among a payment's metadata; whoever else uses the shop may have put anything there.
    struct Metadata: Decodable, Sendable {
        private enum CodingKeys: CodingKey { case order, shares }
        let order: UUID?
        let shares: String?

        init(from decoder: any Decoder) {
            let text: String? = try? decoder.container(keyedBy: CodingKeys.self).decode(String.self, forKey: .order)
            order = text.flatMap(UUID.init(uuidString:))
            shares = try? decoder.container(keyedBy: CodingKeys.self).decode(String.self, forKey: .shares)
        }

        /// Returns what we send. ЮKassa takes up to 16 keys, with names of up to 32 characters and values of up to 512.
        static func fields(order: UUID, _ shares: [CardShare]) -> [String: String] {
            ["order": order.text, "shares": CardShare.text(of: shares)].filter { !$0.value.isEmpty }
        }
    }

    struct Payment: Decodable, Sendable {
        let id: String
        let status: AcquirerPayment.Status
        let amount: Amount
        let metadata: Metadata?
        let confirmation: Confirmation?
        let payment_method: Method?
        let cancellation_details: Cancellation?
        let description: String?
        let test: Bool?
        let refunded_amount: Amount?
        let receipt_registration: String?
        let created_at: String?
        let income_amount: Amount?
        let captured_at: String?

        var told: AcquirerPayment {
            AcquirerPayment(
                id: id, status: status, total: amount.money, order: metadata?.order,
                payAt: confirmation?.confirmation_url, card: payment_method?.card?.last4,
                reason: cancellation_details?.reason, isTest: test ?? false, refunded: refunded_amount?.money ?? .zero,
                receipt: receipt_registration.map { .init(rawValue: $0) ?? .pending }, method: payment_method?.told,
                description: description, madeAt: created_at.flatMap { Date(iso8601: $0) }, income: income_amount?.money,
                capturedAt: captured_at.flatMap { Date(iso8601: $0) },
                shares: CardShare.read(metadata?.shares ?? "", ofTotal: amount.money))
        }
    }

    struct Refund: Decodable, Sendable {
        let id: String
        let payment_id: String?
        let status: String
        let amount: Amount?
        let created_at: String?
        let cancellation_details: Cancellation?
        let receipt_registration: String?

        var told: AcquirerRefund {
            AcquirerRefund(
                id: id, status: .init(rawValue: status) ?? .pending, reason: cancellation_details?.reason,
                amount: amount?.money, madeAt: created_at.flatMap { Date(iso8601: $0) }, payment: payment_id,
                receipt: receipt_registration.map { .init(rawValue: $0) ?? .pending })
        }
    }

    struct MadeReceipt: Decodable, Sendable {
        let id: String
        let status: String
        let payment_id: String?
        let refund_id: String?
        let type: String?
        let settlements: [ReceiptSettlement]?

        var told: AcquirerReceipt {
            AcquirerReceipt(
                id: id, status: .init(rawValue: status) ?? .pending, payment: payment_id, refund: refund_id,
                offset: settlements?.first { $0.type == "prepayment" }?.amount.money.map { type == "refund" ? -$0 : $0 })
        }
    }

    struct List<Listed: Decodable & Sendable>: Decodable, Sendable {
        let items: [Listed]
        let next_cursor: String?

        func told<Told>(_ each: (Listed) -> Told) -> AcquirerList<Told> {
            AcquirerList(items: items.map(each), next: next_cursor)
        }
    }

    struct Refusal: Decodable {
        let id: String?
        let code: String?
        let description: String?
        let parameter: String?
    }
}
