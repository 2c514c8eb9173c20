import Foundation
import Kernel
import Postgres
import Web

/// A reset of somebody's password or second step. His profile shows it, for he may have no address to which a letter could go.
struct RecentReset: Sendable {
    private static let shownFor: TimeInterval = 30 * 86_400

    let isOfPassword: Bool
    let at: Date
    /// Who made the reset; nil for the operator at the command line.
    let by: PersonName?

    static func all(of personID: UUID, now: Date, in transaction: borrowing Transaction) throws -> [RecentReset] {
        let actions = [AuditAction.passwordGiven, .passwordSetByOperator, .loginGiven, .secondFactorReset].map(\.rawValue)
        // The operator's first login for somebody resets nothing.
        return try transaction.records(
            """
            select a.action, a.at, b.surname, b.given_name, b.patronymic
            from audit a left join person b on b.id = a.by_person_id
            where a.about_person_id = \(personID) and a.at > \(now.addingTimeInterval(-shownFor)) and a.action = any(\(actions))
                and (a.action <> \(AuditAction.loginGiven.rawValue) or a.at > (select created_at from login where person_id = \(personID)))
            order by a.at desc limit 4
            """
        ) { row in
            try RecentReset(
                isOfPassword: row["action", as: String.self] != AuditAction.secondFactorReset.rawValue, at: row["at"],
                by: row.optionalName())
        }
    }

    func sentence(_ visit: Visit) -> String {
        let when = visit.format.moment(at, now: visit.now)
        let who = by?.full ?? visit.tr("the operator of the system")
        return isOfPassword
            ? visit.tr("Your password was reset: %@, %@.", when, who) : visit.tr("Your second step was reset: %@, %@.", when, who)
    }
}
