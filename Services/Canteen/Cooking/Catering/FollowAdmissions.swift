import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Service

/// Withdraws a caterer's menus of coming days on which he is not admitted, and publishes them again when he is (CT-7).
///
/// The consumer of a school's changes does this at once. The job catches a publication that raced with such a change, and a change
/// that came by another way, such as a restore.
struct FollowAdmissions: ScheduledJob {
    /// A day that a caterer has published.
    private struct CateredMenu: Sendable {
        let school: UUID
        let day: Day
        let caterer: UUID
        let isWithdrawn: Bool
    }

    static let name: String = "menus outside admissions"

    let context: JobContext
    var pause: Duration { .seconds(300) }

    /// - Returns: how many days were withdrawn or published again.
    func round(at now: Date) async throws -> Int {
        let schools: [UUID] = try await database.read { tx in
            try Set(Self.stale(at: Directory.openSchools(at: now, in: tx), now: now, in: tx).map(\.school)).sorted()
        }
        return try await Round.shareSchools(schools, in: database) { school in
            let changed: Int = try await database.transaction { [outbox] in try Self.run(at: [school], now: now, in: $0, outbox) }
            await CanteenNews.ordersChanged.tell(database)
            return changed
        }
    }

    /// - Returns: how many days were withdrawn or published again.
    @discardableResult
    static func run(at schools: [UUID], now: Date, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Int {
        var changed: Int = 0
        let records: [SchoolRecord] = try Directory.schools(schools, in: tx)
        let due: [UUID: [CateredMenu]] = try Dictionary(grouping: stale(at: records, now: now, in: tx), by: \.school)
        for school in records.sorted(by: { $0.id < $1.id }) {
            guard let menus: [CateredMenu] = due[school.id] else { continue }
            // A caterer publishes under the same lock.
            try CyclicMenu.lock(school.id, in: tx)
            for menu in menus where !menu.isWithdrawn {
                if try withdraw(menu, in: tx, outbox) { changed += 1 }
            }
            // A withdrawal may have freed a day for another caterer's menu.
            for menu in try stale(at: [school], now: now, in: tx) where menu.isWithdrawn {
                if try restore(menu, in: tx, outbox) { changed += 1 }
            }
        }
        return changed
    }

    /// Returns the menus that are published without an admission after today, and the kept ones that can return from today on.
    ///
    /// A day that the kitchen has withdrawn itself gets no kept menu. Of one day's menus, the latest comes first.
    private static func stale(at schools: [SchoolRecord], now: Date, in tx: borrowing Transaction) throws -> [CateredMenu] {
        let records: [UUID: SchoolRecord] = Dictionary(schools.map { ($0.id, $0) }) { $1 }
        let menus: [CateredMenu] = try tx.records(
            """
            select school.id, m.day, m.caterer_id, m.is_withdrawn
            from unnest(\(schools.map(\.id)), \(schools.map { $0.zone.day(of: now) })) as school (id, today)
            cross join lateral (
                select day, caterer_id, version, false as is_withdrawn from menu
                where school_id = school.id and day > school.today and caterer_id is not null
                union all
                select day, k.caterer_id, k.version, true from kept_menu k join withdrawn_menu w using (school_id, day)
                where school_id = school.id and day >= school.today and w.caterer_id is not null) m
            order by school.id, m.day, m.version desc
            """
        ) { try CateredMenu(school: $0["id"], day: $0["day"], caterer: $0["caterer_id"], isWithdrawn: $0["is_withdrawn"]) }
        return menus.filter { records[$0.school]?.admits(caterer: $0.caterer, on: $0.day) == $0.isWithdrawn }
    }

    private static func withdraw(_ menu: CateredMenu, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let locked: (UUID, Int64)? = try tx.first(
            """
            select id, version + 1 from menu where school_id = \(menu.school) and day = \(menu.day) and caterer_id = \(menu.caterer)
            for update
            """, as: UUID.self, Int64.self)
        guard let (id, next) = locked, try !WithdrawMenu.isSold(at: menu.school, on: menu.day, in: tx) else { return false }
        let meals: [DraftMeal] = try MenuOfDay.meals(school: menu.school, day: menu.day, in: tx).map(DraftMeal.init)
        try tx.execute(
            """
            insert into kept_menu (school_id, day, caterer_id, version, meals)
            values (\(menu.school), \(menu.day), \(menu.caterer), \(next), \(JSON(meals)))
            on conflict (school_id, day, caterer_id) do update set version = excluded.version, meals = excluded.meals
            """)
        try WithdrawMenu.remove(id, as: next, at: menu.school, on: menu.day, of: menu.caterer, in: tx, outbox)
        // The successor must not be told to cook these dishes.
        try CountPortions.forget(menu.day, of: menu.school, in: tx)
        return true
    }

    private static func restore(_ menu: CateredMenu, in tx: borrowing Transaction, _ outbox: Outbox) throws -> Bool {
        let row: SQL = "kept_menu where school_id = \(menu.school) and day = \(menu.day) and caterer_id = \(menu.caterer)"
        let kept: JSON<[DraftMeal]>? = try tx.first("select meals from \(row)", as: JSON<[DraftMeal]>.self)
        guard let kept, try ImportMenu.claim(menu.day, at: menu.school, in: tx) else { return false }
        try tx.execute("delete from \(row)")
        try ImportMenu.save(menu.day, kept.value.compactMap(\.served), school: menu.school, caterer: menu.caterer, in: tx, outbox: outbox)
        CanteenNews.ordersChanged.note([menu.school])
        return true
    }
}
