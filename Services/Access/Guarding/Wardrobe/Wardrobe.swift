import Foundation
import Kernel
import Postgres

/// The wardrobe of a school (SC-04): a card gets a hook when the coat comes, and frees it when the coat goes.
struct Wardrobe: Sendable {
    /// Within this time a second reading of the same card is a repeat and changes nothing.
    static let sameTouch: TimeInterval = 10
    static let maximumHooks = 5000

    enum Touched: Sendable, Equatable {
        /// The coat now hangs on this hook.
        case hung(Int)
        /// The coat is given back from this hook; nil for a repeated swipe.
        case gone(Int?)
        /// There is no free hook.
        case full
    }

    struct Coat: Sendable, Equatable {
        let hook: Int
        let person: UUID
        let since: Date
    }

    let school: UUID

    /// Gives the person a hook, or frees the one that he has.
    func touch(_ person: UUID, at now: Date, in tx: borrowing Transaction) throws -> Touched {
        // Two attendants never give the same hook: they wait here for each other.
        try tx.execute("insert into wardrobe (school_id) values (\(school)) on conflict do nothing")
        let hooks = try tx.first("select hooks from wardrobe where school_id = \(school) for update", as: Int.self) ?? 0
        let known = try tx.first(
            "select hook, changed_at from wardrobe_coat where school_id = \(school) and person_id = \(person)", as: Int?.self, Date.self)
        if let (hook, changedAt) = known, now.timeIntervalSince(changedAt) < Self.sameTouch {
            return hook.map(Touched.hung) ?? .gone(nil)
        }
        if case (let hook?, _)? = known {
            try write(nil, of: person, at: now, in: tx)
            return .gone(hook)
        }
        let free = try tx.first(
            """
            select hook from generate_series(1, \(hooks)) as hook
            where not exists (select from wardrobe_coat c where c.school_id = \(school) and c.hook = hook.hook) order by hook limit 1
            """, as: Int.self)
        guard let free else { return .full }
        try write(free, of: person, at: now, in: tx)
        return .hung(free)
    }

    private func write(_ hook: Int?, of person: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into wardrobe_coat (school_id, person_id, hook, changed_at) values (\(school), \(person), \(hook), \(now))
            on conflict (school_id, person_id) do update set hook = excluded.hook, changed_at = excluded.changed_at
            """)
    }

    /// The coats in the wardrobe, ordered by hook.
    func coats(in tx: borrowing Transaction) throws -> [Coat] {
        try tx.records(
            "select hook, person_id, changed_at from wardrobe_coat where school_id = \(school) and hook is not null order by hook"
        ) { try Coat(hook: $0["hook"], person: $0["person_id"], since: $0["changed_at"]) }
    }

    func hooks(in tx: borrowing Transaction) throws -> Int {
        try tx.first("select hooks from wardrobe where school_id = \(school)", as: Int.self) ?? 300
    }

    func set(hooks: Int, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into wardrobe (school_id, hooks) values (\(school), \(hooks))
            on conflict (school_id) do update set hooks = excluded.hooks
            """)
    }
}
