import Foundation
import Kernel

// What we send, in the acquirer's own names.
extension YooKassa {
    struct Amount: Codable, Sendable {
        let value: String
        let currency: String

        /// Always with kopecks: `100.00`.
        init(_ money: Money) {
            value = "\(money)"
            currency = "RUB"
        }

        var money: Money? { currency == "RUB" ? PartnerWords.amount(value) : nil }
    }

    struct Nothing: Encodable {}

    struct Redirect: Encodable {
        let type = "redirect"
        let return_url: String
    }

    struct NewMethod: Encodable {
        let type: PaymentWay
        var confirmation: Redirect?
    }

    struct NewPayment: Encodable {
        let amount: Amount
        let capture: Bool
        var confirmation: Redirect?
        let description: String
        let metadata: [String: String]
        let receipt: Receipt?
        var payment_method_data: NewMethod?
        var save_payment_method: Bool?
        var payment_method_id: String?
    }

    struct Capture: Encodable { let amount: Amount }

    struct NewRefund: Encodable {
        let payment_id: String
        let amount: Amount
        let description: String
        let receipt: Receipt?
    }

    struct Customer: Encodable { let email: String }

    struct Item: Encodable {
        let description: String
        let quantity = "1.0"
        let amount: Amount
        let vat_code: Int
        let payment_mode: ReceiptMode
        let payment_subject: String
        let measure: String?
    }

    /// One line: what is put on the account pays for something later.
    struct Receipt: Encodable {
        let customer: Customer
        let tax_system_code: Int
        let items: [Item]

        init(_ receipt: CardReceipt, _ total: Money) {
            customer = Customer(email: receipt.email)
            tax_system_code = receipt.taxSystem
            items = [
                Item(
                    description: String(receipt.line.prefix(128)), amount: Amount(total), vat_code: receipt.vat,
                    payment_mode: receipt.mode ?? .advance, payment_subject: "payment",
                    // A receipt that was asked for before there was a choice is sent again as it was, to the byte.
                    measure: receipt.mode == nil ? nil : "piece")
            ]
        }
    }

    struct ReceiptSettlement: Codable, Sendable {
        let type: String
        let amount: Amount
    }

    /// «Чек зачёта предоплаты»: a service given in full, and paid by the advance.
    struct NewOffset: Encodable {
        let type = "payment"
        let payment_id: String
        let send = true
        let customer: Customer
        let tax_system_code: Int
        let items: [Item]
        let settlements: [ReceiptSettlement]

        init(_ offset: AdvanceOffset) {
            payment_id = offset.payment
            customer = Customer(email: offset.receipt.email)
            tax_system_code = offset.receipt.taxSystem
            items = [
                Item(
                    description: String(offset.receipt.line.prefix(128)), amount: Amount(offset.amount),
                    vat_code: offset.receipt.vat, payment_mode: .fullPayment, payment_subject: "service",
                    measure: "piece")
            ]
            settlements = [ReceiptSettlement(type: "prepayment", amount: Amount(offset.amount))]
        }
    }
}
