public import Events
import Foundation
public import Messaging
public import Postgres

extension Directory {
    /// A service's answer to a change of year that was applied or undone; nothing to one that is only prepared or scheduled.
    ///
    /// - Throws: `NotYet` until this service's own Directory has the places that the change gave to its pupils, or later ones.
    public static func answer(to heard: Received<YearChangeChanged>, in tx: borrowing Transaction) throws -> YearPart? {
        let change = heard.event
        guard change.state == .applied || change.state == .undone else { return nil }
        // Only a newcomer must become known: whoever else is unknown here has been erased.
        let behind = try tx.first(
            """
            select count(*)
            from unnest(
                \(change.pupils.map(\.personID))::uuid[], \(change.pupils.map(\.placeVersion))::bigint[],
                \(change.pupils.map { $0.fromClassID == nil && change.state == .applied })::boolean[]
            ) as step (id, version, is_new)
            left join directory_pupil p on p.id = step.id
            where coalesce((p.epoch, p.version) < (\(heard.epoch)::bigint, step.version), step.is_new)
            """, as: Int.self)
        if let behind, behind > 0 { throw NotYet("the new places of \(behind) pupils have not arrived") }
        return YearPart(changeID: change.changeID, changeVersion: heard.version)
    }
}
