import Events
import Messaging
import Postgres

/// Consumes Ledger's certificates and terms and Identity's application data into local copies.
/// Only an event with a newer version changes a copy.
package enum WhenCertificateChanges {
    package static let hearing = Hearing(
        queue: "journal.certificates",
        [
            .each(CertificateAccountChanged.self) { heard, tx, _ in try remember(heard, in: tx) }.kept(in: "certificate_account"),
            .each(CertificateTermsChanged.self) { heard, tx, _ in try remember(heard, in: tx) }.kept(in: "certificate_terms"),
            .each(ParticularsChanged.self) { heard, tx, _ in try ApplicationData.remember(heard, in: tx) }.kept(in: "application_data"),
        ])

    static func remember(_ heard: Received<CertificateAccountChanged>, in transaction: borrowing Transaction) throws {
        let account = heard.event.ended ? nil : heard.event
        let stored = try transaction.first(
            """
            insert into certificate_account as known (person_id, register_id, number, account, version)
            values (\(heard.event.personID), \(account?.registerID), \(account?.number), \(account.map { JSON($0) }), \(heard.version))
            on conflict (person_id) do update set register_id = excluded.register_id, number = excluded.number,
                account = excluded.account, version = excluded.version
            where excluded.version > known.version
            returning version
            """, as: Int64.self)
        if stored != nil { try TypedCertificates.answered(by: heard.event, in: transaction) }
    }

    static func remember(_ heard: Received<CertificateTermsChanged>, in transaction: borrowing Transaction) throws {
        let terms = heard.event.ended ? nil : JSON(heard.event)
        try transaction.execute(
            """
            insert into certificate_terms as known (register_id, terms, version)
            values (\(heard.event.registerID), \(terms), \(heard.version))
            on conflict (register_id) do update set terms = excluded.terms, version = excluded.version
            where excluded.version > known.version
            """)
    }
}
