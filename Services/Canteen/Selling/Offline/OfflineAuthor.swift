import Directory
import Events
import Foundation
import Postgres
import Web

/// Decides whose an offline sale or undoing is. A browser sends its queue under whoever is signed in when the network is back.
enum OfflineAuthor {
    /// Returns the cashier whom the entry names, if she sells at this school or did lately; otherwise its sender.
    ///
    /// The server has only the browser's word for her, so it notes who sent the entry, and her shift says so.
    static func accept(
        _ named: UUID?, of sale: UUID, isUndoing: Bool = false, at school: UUID, _ visit: Visit, in tx: borrowing Transaction
    ) throws -> UUID {
        let sender: UUID = visit.viewer.personID
        guard let named, named != sender else { return sender }
        let roles: [String] = Permission.sellAtTill.roles.keys.map(\.rawValue)
        let lately: SQL = "school_id = \(school) and sold_by = \(named) and sold_at > \(visit.now - 31 * 86_400)"
        let isCashier: Bool? = try tx.first(
            """
            select exists (
                    select from \(Directory.rolesHeld) held
                    where held.person_id = \(named) and held.school_id = \(school) and held.role = any(\(roles)))
                or exists (select from cash_sale where \(lately)) or exists (select from sale where \(lately) and class_id is null)
            """, as: Bool.self)
        guard isCashier == true else { return sender }
        try tx.execute(
            "insert into relayed_sale (sale_id, sent_by, is_undoing) values (\(sale), \(sender), \(isUndoing)) on conflict do nothing")
        return named
    }
}
