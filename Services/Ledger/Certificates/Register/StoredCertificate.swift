import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A child's row in the register, without its money.
struct StoredCertificate: Sendable, Equatable {
    let child: UUID
    private(set) var number: String?
    private(set) var source: CertificateSource?
    private(set) var state: CertificateState
    var lastDay: Day?
    private(set) var activatedOn: Day?
    /// The number in the pending request; empty if the family has none, nil without a request.
    var requestedNumber: String?
    var requestedLastDay: Day?
    /// When the latest request was made; stays after its answer.
    var requestedAt: Date?
    var declined: CertificateDecline?
    var answer: CertificateAnswer?
    let isErased: Bool

    /// The columns to select from `certificate_account a`.
    static let columns: SQL = """
        a.person_id, a.number, a.number_source, a.state, a.last_on, a.activated_on, a.requested_number, a.requested_last_on,
        a.requested_at, a.declined_reason, a.declined_on, a.answered_id, a.refusal, a.is_erased
        """

    /// Locks and returns a child's row, creating it if there is none.
    static func locked(_ child: UUID, in transaction: borrowing Transaction) throws -> StoredCertificate {
        try CertificateAccount.lock(child, in: transaction)
        let rows = try transaction.records("select \(columns) from certificate_account a where person_id = \(child)", as: Self.self)
        guard let stored = rows.first else { throw NotYet("the certificate of \(child.text) is not stored") }
        return stored
    }

    func request(in zone: SchoolZone) -> CertificateRequest? {
        guard let requestedNumber, let requestedAt else { return nil }
        return CertificateRequest(number: requestedNumber, day: zone.day(of: requestedAt))
    }

    /// Takes a number unless the present one has a more authoritative source.
    ///
    /// Of two from Ledger the later one counts: staff has decided it.
    mutating func take(_ number: String, from source: CertificateSource) {
        let order: [CertificateSource] = [.ledger, .journal, .identity]
        guard let weight = order.firstIndex(of: source) else { return }
        guard source == .ledger || weight < self.source.flatMap(order.firstIndex) ?? order.count else { return }
        (self.number, self.source) = (number, source)
        if state == .notIssued { state = .issued }
    }

    /// Activates the certificate on staff's decision, which also answers the family's request.
    mutating func activate(on day: Day) {
        if state != .active { activatedOn = day }
        state = .active
        (requestedNumber, requestedLastDay, declined) = (nil, nil, nil)
    }

    /// Marks a certificate from before the register as active, with no activation day, as it is no news to the family.
    mutating func keepActive() { state = .active }

    /// Records a number among the child's claims; returns false if it was there already.
    @discardableResult
    func note(_ number: String, from source: CertificateSource, at now: Date, in transaction: borrowing Transaction) throws -> Bool {
        try transaction.execute(
            """
            insert into certificate_claim (person_id, source, number, is_open, noted_at)
            values (\(child), \(source.rawValue), \(number), \(source != .request), \(now)) on conflict do nothing
            """) > 0
    }

    /// Stores and publishes the certificate, and publishes that of the only other holder of its old or new number.
    func save(was former: StoredCertificate, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        let numbers = number == former.number ? [] : [former.number, number].compactMap { $0 }
        try CertificateNumbers.lock(numbers, in: transaction)
        try transaction.execute(
            """
            update certificate_account set number = \(number), number_source = \(source?.rawValue), state = \(state.rawValue),
                last_on = \(lastDay), activated_on = \(activatedOn), requested_number = \(requestedNumber),
                requested_last_on = \(requestedLastDay), requested_at = \(requestedAt), declined_reason = \(declined?.reason),
                declined_on = \(declined?.day), answered_id = \(answer?.commandID), refusal = \(answer?.refusal?.rawValue)
            where person_id = \(child)
            """)
        let others = try CertificateNumbers.onlyOtherHolders(of: numbers, than: child, in: transaction)
        try CertificateNews.tell([child] + others, in: transaction, outbox, at: now)
    }
}

extension StoredCertificate: Record {
    init(row: DatabaseRow) throws {
        let reason = try row["declined_reason", as: String?.self]
        let declinedOn = try row["declined_on", as: Day?.self]
        let refusal = try row["refusal", as: String?.self].flatMap(CertificateRefusal.init)
        try self.init(
            child: row["person_id"], number: row["number"], source: row["number_source", as: String?.self].flatMap(CertificateSource.init),
            state: CertificateState(rawValue: row["state"]) ?? .notIssued, lastDay: row["last_on"], activatedOn: row["activated_on"],
            requestedNumber: row["requested_number"], requestedLastDay: row["requested_last_on"], requestedAt: row["requested_at"],
            declined: declinedOn.map { CertificateDecline(reason: reason ?? "", day: $0) },
            answer: row["answered_id", as: UUID?.self].map { CertificateAnswer(commandID: $0, refusal: refusal) },
            isErased: row["is_erased"])
    }
}
