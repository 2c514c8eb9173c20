import Curl
import Foundation
import HTTPTypes
import Kernel

/// The acquirer ЮKassa by its API v3: JSON over HTTPS, user and secret of a shop, a key of idempotence with every change.
///
/// Tried against an emulator (`deploy/demo/acquirer.py`), which `Tests/Ledger/acquirer_check.py` asks with the acquirer's own client
/// library.
struct YooKassa: Acquirer {
    /// `https://api.yookassa.ru/v3`.
    let address: String
    let shop: String
    let secret: String
    /// Whether money is taken at once, or held on the card until it is captured.
    var capturesAtOnce = true
    var timeout = Duration.seconds(10)

    private static let mostBytes = 1 << 21
    // A name of plain letters is one.
    private static let keyOfIdempotence = HTTPField.Name("Idempotence-Key")!

    func me() async throws(AcquirerFailure) -> AcquirerShop { try await get("/me", Me.self).told }

    func create(_ order: CardOrder) async throws(AcquirerFailure) -> AcquirerPayment {
        // СБП has one stage only.
        let body = NewPayment(
            amount: Amount(order.total), capture: capturesAtOnce || order.way == .sbp,
            confirmation: Redirect(return_url: order.returnAddress), description: order.description,
            metadata: Metadata.fields(order: order.id, order.shares), receipt: order.receipt.map { Receipt($0, order.total) },
            payment_method_data: order.way.map { NewMethod(type: $0) }, save_payment_method: order.savesMethod)
        return try await send(.post, "/payments", body, key: order.id, Payment.self).told
    }

    func payment(_ id: String) async throws(AcquirerFailure) -> AcquirerPayment {
        try await get("/payments/\(Self.escaped(id))", Payment.self).told
    }

    func capture(_ id: String, amount: Money, key: UUID) async throws(AcquirerFailure) -> AcquirerPayment {
        try await send(.post, "/payments/\(Self.escaped(id))/capture", Capture(amount: Amount(amount)), key: key, Payment.self).told
    }

    func cancel(_ id: String, key: UUID) async throws(AcquirerFailure) -> AcquirerPayment {
        try await send(.post, "/payments/\(Self.escaped(id))/cancel", Nothing(), key: key, Payment.self).told
    }

    func refund(
        _ id: String, amount: Money, reason: String, receipt: CardReceipt?, key: UUID
    ) async throws(AcquirerFailure) -> AcquirerRefund {
        let body = NewRefund(
            payment_id: id, amount: Amount(amount), description: String(reason.prefix(250)),
            receipt: receipt.map { Receipt($0, amount) })
        return try await send(.post, "/refunds", body, key: key, Refund.self).told
    }

    func refund(_ id: String) async throws(AcquirerFailure) -> AcquirerRefund {
        try await get("/refunds/\(Self.escaped(id))", Refund.self).told
    }

    func refunds(of payment: String) async throws(AcquirerFailure) -> [AcquirerRefund] {
        try await get("/refunds?payment_id=\(Self.escaped(payment))&limit=100", List<Refund>.self).items.map(\.told)
    }

    func saveMethod(
        _ way: PaymentWay, returnAddress: String, key: UUID
    ) async throws(AcquirerFailure) -> AcquirerMethod {
        let body = NewMethod(type: way, confirmation: Redirect(return_url: returnAddress))
        return try await send(.post, "/payment_methods", body, key: key, Method.self).told
    }

    func method(_ id: String) async throws(AcquirerFailure) -> AcquirerMethod {
        try await get("/payment_methods/\(Self.escaped(id))", Method.self).told
    }

    func debit(_ debit: CardDebit) async throws(AcquirerFailure) -> AcquirerPayment {
        let body = NewPayment(
            amount: Amount(debit.total), capture: true, description: debit.description,
            metadata: Metadata.fields(order: debit.id, debit.shares), receipt: debit.receipt.map { Receipt($0, debit.total) },
            payment_method_id: debit.method)
        return try await send(.post, "/payments", body, key: debit.id, Payment.self).told
    }

    func offset(_ offset: AdvanceOffset) async throws(AcquirerFailure) -> AcquirerReceipt {
        try await send(.post, "/receipts", NewOffset(offset), key: offset.id, MadeReceipt.self).told
    }

    func receipts(of payment: String) async throws(AcquirerFailure) -> [AcquirerReceipt] {
        try await get("/receipts?payment_id=\(Self.escaped(payment))&limit=100", List<MadeReceipt>.self)
            .items.map(\.told).filter { $0.refund == nil }
    }

    func payments(
        in span: Range<Date>, cursor: String?
    ) async throws(AcquirerFailure) -> AcquirerList<AcquirerPayment> {
        try await get("/payments?\(Self.query(span, cursor))", List<Payment>.self).told(\.told)
    }

    func refunds(in span: Range<Date>, cursor: String?) async throws(AcquirerFailure) -> AcquirerList<AcquirerRefund> {
        try await get("/refunds?\(Self.query(span, cursor))", List<Refund>.self).told(\.told)
    }

    func receipts(
        in span: Range<Date>, cursor: String?
    ) async throws(AcquirerFailure) -> AcquirerList<AcquirerReceipt> {
        try await get("/receipts?\(Self.query(span, cursor))", List<MadeReceipt>.self).told(\.told)
    }

    private static func query(_ span: Range<Date>, _ cursor: String?) -> String {
        "created_at.gte=\(escaped(span.lowerBound.iso8601))&created_at.lt=\(escaped(span.upperBound.iso8601))"
            + "&limit=100" + (cursor.map { "&cursor=\(escaped($0))" } ?? "")
    }

    private func get<Answer: Decodable & Sendable>(
        _ path: String, _ type: Answer.Type
    ) async throws(AcquirerFailure) -> Answer {
        try await send(.get, path, Nothing?.none, key: nil, type)
    }

    /// Only what an id of the acquirer may hold goes into an address.
    private static func escaped(_ id: String) -> String { id.percentEncoded(keeping: "-") }

    /// What their answers mean: 200 is done; 401 speaks of us and not of the payment; any other 4xx but 408 and 429 was
    /// not and will not be; all else, no answer too, is not known, and is asked again with the same key and body.
    private func send<Answer: Decodable & Sendable>(
        _ method: HTTPRequest.Method, _ path: String, _ body: (some Encodable)?, key: UUID?, _ type: Answer.Type
    ) async throws(AcquirerFailure) -> Answer {
        var fields: HTTPFields = [
            .accept: "application/json", .authorization: "Basic \(Data("\(shop):\(secret)".utf8).base64EncodedString())",
        ]
        if let key { fields[Self.keyOfIdempotence] = key.text }
        var content: Data?
        if let body {
            let encoder = JSONEncoder()
            // The same body to the byte, whenever it is sent again.
            encoder.outputFormatting = [.sortedKeys]
            guard let data = try? encoder.encode(body) else { throw .refused(code: "unwritable", "the request cannot be written") }
            fields[.contentType] = "application/json"
            content = data
        }
        let status: Int
        let data: Data
        do {
            let response = try await HTTPClient(within: timeout, upTo: Self.mostBytes).send(method, address + path, fields, body: content)
            (status, data) = (response.status.code, response.body)
        } catch {
            throw .unknown("no answer from the acquirer: \(error)")
        }
        guard status == 200 else { throw Self.failure(status, try? JSONDecoder().decode(Refusal.self, from: data)) }
        guard let answer = try? JSONDecoder().decode(type, from: data) else {
            throw .unknown("the acquirer answers something that cannot be read")
        }
        return answer
    }

    /// The words end with the error's ID, which the acquirer's support asks for.
    private static func failure(_ status: Int, _ refusal: Refusal?) -> AcquirerFailure {
        func words(_ parts: String?...) -> String {
            (parts + [refusal?.id.map { "error \($0)" }]).compactMap(\.self).joined(separator: "; ")
        }
        return switch status {
        case 404: .notFound
        case 401: .notTrusted(words(refusal?.code ?? "401"))
        case 403: .refused(code: "forbidden", words(refusal?.description))
        case 400..<500 where status != 429 && status != 408:
            .refused(code: refusal?.code ?? "\(status)", words(refusal?.description, refusal?.parameter))
        default: .unknown(words("the acquirer answers \(status)"))
        }
    }
}
