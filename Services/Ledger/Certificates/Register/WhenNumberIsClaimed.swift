import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Consumes the certificate numbers that Journal and Identity stored, and those that families type.
///
/// Every one is recorded as a claim, and the outcome is the same in whatever order they come.
enum WhenNumberIsClaimed {
    static let hearing = Hearing(
        queue: "ledger.certificate-claims", batch: 20,
        [
            .each(CertificateTyped.self) { try react(to: $0.event, in: $1, $2, at: Date()) },
            .each(CertificatePrinted.self) { try react(to: $0.event, in: $1, $2, at: Date()) },
        ])

    /// Records a typed number. One that typing had activated earlier stays active;
    /// a new one waits for the keeper (CE-3).
    static func react(to typed: CertificateTyped, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard !typed.ended else { return }
        let former = try StoredCertificate.locked(typed.personID, in: transaction)
        guard !former.isErased else { return }
        var stored = former
        let source: CertificateSource = typed.wasActivated ? .journal : .request
        let isNew: Bool = try !typed.number.isEmpty && stored.note(typed.number, from: source, at: now, in: transaction)
        if typed.wasActivated {
            guard isNew else { return }
            stored.take(typed.number, from: .journal)
            stored.keepActive()
            stored.lastDay = stored.lastDay ?? typed.lastDay
        } else {
            // A moment is stored less finely than it is held.
            guard typed.at.timeIntervalSince(stored.requestedAt ?? .distantPast) > 0.000_5 else { return }
            (stored.requestedNumber, stored.requestedLastDay, stored.requestedAt) = (typed.number, typed.lastDay, typed.at)
            stored.declined = nil
        }
        let today = (try CertificatePlace.of(typed.personID, in: transaction)?.zone ?? .moscow).day(of: now)
        // Nothing is asked by the number of a certificate that is active, or without a number.
        let namesNoOther: Bool = stored.requestedNumber == stored.number || stored.requestedNumber == ""
        if stored.state == .active, namesNoOther, stored.lastDay ?? today >= today {
            (stored.requestedNumber, stored.requestedLastDay) = (nil, nil)
        }
        try stored.save(was: former, in: transaction, outbox, at: now)
    }

    static func react(to printed: CertificatePrinted, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        guard !printed.ended else { return }
        let former = try StoredCertificate.locked(printed.personID, in: transaction)
        guard !former.isErased, try former.note(printed.number, from: .identity, at: now, in: transaction) else { return }
        var stored = former
        stored.take(printed.number, from: .identity)
        try stored.save(was: former, in: transaction, outbox, at: now)
    }
}
