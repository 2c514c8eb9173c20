import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child's purchases, refused attempts among them (CA-02, CA-05).
enum Purchases {
    /// What heads a child's purchases: his given name for whoever may see his meals, the number of his account for the accountant.
    static func heading(for child: ChildRecord, _ visit: Visit, in transaction: borrowing Transaction) throws -> String {
        let isNamed = try Directory.decide(visit.viewer, .seeMeals, about: .child(child.id), on: visit.today, in: transaction) == .allowed
        return isNamed ? child.name?.given ?? child.pupilCode : child.accountNumber
    }

    /// Newest first, within days.
    ///
    /// - Parameter isForPupil: he reads what he bought; why something was refused is between the till and his parents (AC-06), for
    ///   it tells of the account, the limit and the bans.
    static func of(
        _ person: UUID, from: Day, to: Day, isForPupil: Bool, in transaction: borrowing Transaction
    ) throws -> [Sale] {
        try Sale.found(
            """
            \(Sale.columns) where person_id = \(person) and day between \(from) and \(to) and state <> 'pending'
                and not (\(isForPupil) and state = 'refused')
            order by sold_at desc, id
            """, in: transaction)
    }
}
