import Directory
import Events
import Foundation
import Messaging
import Postgres

/// Ends a certificate when its child's data is erased.
///
/// Its number and its money stay in the books; its last day, which reveals the birthday, is erased.
enum WhenChildIsForgotten {
    static let hearing = Hearing(
        queue: "ledger.erasures", [.each(PersonErased.self) { try react(to: $0.event.personID, in: $1, $2, at: Date()) }])

    static func react(to person: UUID, in transaction: borrowing Transaction, _ outbox: Outbox, at now: Date) throws {
        // A pupil without a certificate gets a row too, so that a number that is still on its way is not kept.
        let isKnown = try transaction.first(
            """
            select exists (select from meals_account where person_id = \(person) and not is_staff)
                or exists (select from certificate_account where person_id = \(person))
            """, as: Bool.self)
        guard isKnown == true else { return }
        // Journal may delete his contracts before it hears that he has left.
        try Funding.endWithMonth(where: "person_id = \(person)", in: transaction, at: now)
        let stored = try StoredCertificate.locked(person, in: transaction)
        try ReviewAutoTopUps.requestEnd(forChild: person, in: transaction)
        guard !stored.isErased else { return }
        let numbers = stored.number.map { [$0] } ?? []
        try CertificateNumbers.lock(numbers, in: transaction)
        try WhatIsKept.book.forget(person, in: transaction)
        let others = try CertificateNumbers.onlyOtherHolders(of: numbers, than: person, in: transaction)
        try CertificateNews.tell([person] + others, in: transaction, outbox, at: now)
    }
}
