import Foundation
import Kernel
import Postgres
import Web

/// The kinds of record that forms create, with their idempotency keys.
///
/// A key is derived from the school and the form's token, so no form can name another school's record,
/// or a movement that the books will post by a rule.
enum FormKey {
    case transfer, refund, cashOut, subsidy, cardPayment, cardRefund, service, subscription

    /// The hidden field that is made with a form, so that the form counts once however often it is sent.
    static let token = Input.identifier("id").optional

    /// Returns the key for a form's token at a school. It is the same for every kind, so one token does one thing.
    static func derived(from form: Form, at school: UUID, _ now: Date) -> UUID {
        form.newID("movement", of: school, token: token.name, at: now)
    }

    /// Returns the key of a form about a child.
    func of(_ form: Form, child: UUID, _ visit: Visit, _ database: Database) async throws -> UUID {
        try await database.transaction { tx -> UUID in
            guard let school = try Self.school(of: child, in: tx) else { return .v7(at: visit.now) }
            return try key(form, school, visit, in: tx)
        }
    }

    /// Returns the key of a form about a school.
    func of(_ form: Form, school: UUID, _ visit: Visit, _ database: Database) async throws -> UUID {
        try await database.transaction { try key(form, school, visit, in: $0) }
    }

    /// Returns the ID of the record that a path parameter names, by ID or by the token that a client created it with.
    func named(_ parameter: String, _ visit: Visit, _ database: Database) async throws -> UUID {
        let named = try visit.uuid(parameter)
        return try await database.read { tx -> UUID in
            let school = try (try? visit.uuid("school")) ?? Self.school(of: visit.uuid("child"), in: tx)
            guard let school else { return named }
            let made = Self.derived(from: Form(values: [Self.token.name: [named.text]]), at: school, visit.now)
            return try isKept(made, at: school, in: tx) ? made : named
        }
    }

    /// Returns a form's key. Earlier releases used the token itself, so a record stored under it keeps that ID.
    private func key(_ form: Form, _ school: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> UUID {
        guard let token: UUID = FormReader(form, for: visit)[Self.token] else { return .v7(at: visit.now) }
        let id = try isKept(token, at: school, in: tx) ? token : Self.derived(from: form, at: school, visit.now)
        if let parameter { try FormTokens.note(form, made: id, as: parameter, visit, in: tx) }
        return id
    }

    /// The path parameter for this kind, where its handlers do not call ``named(_:_:_:)``.
    private var parameter: String? {
        switch self {
        case .service: "service"
        case .cardPayment: "payment"
        case .transfer, .refund, .cashOut, .subsidy, .cardRefund, .subscription: nil
        }
    }

    private func isKept(_ id: UUID, at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try tx.first("select t.id from \(records) t where t.id = \(id) and t.school_id = \(school)", as: UUID.self) != nil
    }

    private static func school(of child: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from meals_account where id = \(Account.id(of: child))", as: UUID.self)
    }

    /// The SQL relation of this kind's records, with the columns `id` and `school_id`.
    private var records: SQL {
        switch self {
        case .transfer: "(select made.id, m.school_id from transfer made join meals_account m on m.id = made.account_id)"
        case .refund: "refund_request"
        case .cashOut: "cash_out"
        case .subsidy: "subsidy"
        case .cardPayment: "card_payment"
        case .cardRefund: "card_refund"
        case .service: "paid_service"
        case .subscription: "subscription"
        }
    }
}
