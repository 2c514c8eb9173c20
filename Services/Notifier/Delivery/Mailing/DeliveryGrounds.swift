import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The rights on which a queued e-mail or ping rests. It is sent only if its recipient still has all of them.
struct DeliveryGrounds: Sendable, Equatable {
    /// The required `Directory.ties`, separated by commas; nil for those that the recipient has when the delivery is queued.
    let listed: String?

    /// The grounds of a text that may concern any child or workplace of its recipient.
    static let presentRights: DeliveryGrounds = DeliveryGrounds(listed: nil)
    /// The grounds of a text about the recipient's own account, which needs no right.
    static let ownAccount: DeliveryGrounds = DeliveryGrounds(listed: "")

    /// Returns the grounds of a text that tells of these topics of these children.
    static func children(_ topics: [UUID: Set<Topic>]) -> DeliveryGrounds {
        let ties: [String] = topics.flatMap { child, own in [child.text] + own.map { "\(child.text) \($0.rawValue)" } }
        return DeliveryGrounds(listed: ties.sorted().joined(separator: ","))
    }

    /// Returns the SQL for the column `grounds`, given the SQL for ``listed`` and for the recipient.
    static func stored(_ listed: SQL, for person: SQL, at now: Date) -> SQL {
        "coalesce(string_to_array(\(listed), ','), \(ties(of: person, at: now)))"
    }

    /// Returns the SQL condition that the recipient of a row of `letter` or `ping` has lost one of its grounds.
    static func areLost(of row: SQL, at now: Date) -> SQL { "not (\(row).grounds <@ \(ties(of: "\(row).person_id", at: now)))" }

    private static func ties(of person: SQL, at now: Date) -> SQL {
        "array(select distinct held.tie from \(Directory.ties(at: now)) held where held.person_id = \(person))"
    }
}
