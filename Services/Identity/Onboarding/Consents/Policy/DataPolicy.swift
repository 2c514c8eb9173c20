import Foundation
import Kernel
import Postgres

/// What a school publishes about itself as the operator of personal data.
struct DataPolicy: Record, Sendable, Equatable {
    let name: String
    let address: String
    let responsible: String
    /// The policy's text; empty if only its ``link`` is given.
    let text: String
    let link: String?

    static func of(_ school: UUID, in tx: borrowing Transaction) throws -> DataPolicy? {
        try tx.record(
            """
            select operator_name, address, responsible, body, link from data_policy
            where school_id = \(school) order by published_at desc, id desc limit 1
            """, as: DataPolicy.self)
    }

    /// Stores a new edition unless nothing has changed, and fills in the consents that nobody has worded by hand.
    func publish(at school: UUID, by: UUID, now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("select from school where id = \(school) for no key update")
        guard try Self.of(school, in: tx) != self else { return }
        try tx.execute(
            """
            insert into data_policy (id, school_id, operator_name, address, responsible, body, link, published_at, published_by)
            values (\(UUID.v7(at: now)), \(school), \(name), \(address), \(responsible), \(text), \(link), \(now), \(by))
            """)
        try Audit.note(.dataPolicyPublished, by: by, school: school, at: now, in: tx)
        for (purpose, title, body) in consents {
            let present: (String, Bool)? = try Self.presentText(purpose, at: school, in: tx)
            guard present?.0 != body, present?.1 != true else { continue }
            try PublishConsentText(purpose: purpose, school: school, title: title, text: body, by: by, now: now, isFromPolicy: true).run(
                in: tx)
        }
    }

    /// Whether the school or the installation has worded one of the consents by hand, so that the policy does not fill it in.
    static func hasHandWrittenConsent(at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        try presentText(.personalData, at: school, in: tx)?.1 == true || presentText(.health, at: school, in: tx)?.1 == true
    }

    /// Returns the text that a school asks for, and whether it was written by hand.
    private static func presentText(_ purpose: ConsentPurpose, at school: UUID, in tx: borrowing Transaction) throws -> (String, Bool)? {
        try tx.first(
            """
            select body, published_by is not null and not is_from_policy from consent_text
            where purpose = \(purpose.rawValue) and (school_id = \(school) or school_id is null)
            order by school_id is null, version desc limit 1
            """, as: String.self, Bool.self)
    }
}

extension DataPolicy {
    init(row: DatabaseRow) throws {
        try self.init(
            name: row["operator_name"], address: row["address"], responsible: row["responsible"], text: row["body"], link: row["link"])
    }
}
