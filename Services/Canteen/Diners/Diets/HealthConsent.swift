import Events
import Foundation
import Messaging
import Postgres

/// A family's consent to information about its child's health (ID-38). Once it is taken back, only the family reads the child's diets.
///
/// Until the family decides, staff see the diets: a reported allergy must not vanish for lack of an answer.
enum HealthConsent {
    static let hearing = Hearing(
        queue: "canteen.consents", [.each(ConsentChanged.self) { heard, tx, _ in try remember(heard, in: tx) }.needing(revision: 2)])

    static func remember(_ heard: Received<ConsentChanged>, in tx: borrowing Transaction) throws {
        let consent = heard.event
        guard consent.kind == .health else { return }
        try tx.execute(
            """
            insert into health_consent as known (person_id, holds, version, is_given)
            values (\(consent.personID), \(consent.holds && !consent.ended), \(heard.version), \(consent.isGiven))
            on conflict (person_id) do update set holds = excluded.holds, version = excluded.version, is_given = excluded.is_given
            where excluded.version \(VersionRule(for: [heard]).comparison) known.version
            """)
    }

    /// Returns those of the children for whom a guardian's consent stands.
    static func given(among children: [UUID], in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select person_id from health_consent where person_id = any(\(children)) and coalesce(is_given, holds)", as: UUID.self)
    }

    static func isTakenBack(for child: UUID, in tx: borrowing Transaction) throws -> Bool {
        let holds: Bool? = try tx.first("select holds from health_consent where person_id = \(child)", as: Bool.self)
        return !(holds ?? true)
    }
}
