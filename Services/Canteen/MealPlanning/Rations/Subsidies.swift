import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Canteen's copy of Ledger's subsidies; a child with a subsidy eats the ration chosen for that subsidy.
enum KnownSubsidy {
    static func remember(_ heard: Received<SubsidyChanged>, in transaction: borrowing Transaction) throws {
        let subsidy = heard.event
        try transaction.execute(
            """
            insert into known_subsidy as known (id, person_id, school_id, title, valid_from, valid_until, ended, version)
            values (\(subsidy.subsidyID), \(subsidy.personID), \(subsidy.schoolID), \(subsidy.title), \(subsidy.validFrom),
                \(subsidy.validUntil), \(subsidy.ended), \(heard.version))
            on conflict (id) do update set person_id = excluded.person_id, school_id = excluded.school_id, title = excluded.title,
                valid_from = excluded.valid_from, valid_until = excluded.valid_until, ended = excluded.ended, version = excluded.version
            where excluded.version > known.version
            """)
        try StaleOrders.note(pupils: [subsidy.personID], in: transaction)
    }

    /// Whether a child has a subsidy on a day.
    static func holds(for child: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first(
            """
            select exists (
                select from known_subsidy
                where person_id = \(child) and not ended and \(day) between valid_from and valid_until)
            """, as: Bool.self) ?? false
    }

    /// The query of the JSON list with a `DatedRation` for each subsidy of a day, for a statement with the column `child.id`.
    static func rations(on day: Day) -> SQL {
        """
        select coalesce(jsonb_agg(\(FormerRation.choices(ofTitle: "s.title", at: "s.school_id", from: day.monday))
            order by s.valid_until desc, s.id), '[]')
        from known_subsidy s where s.person_id = child.id and not s.ended and \(day) between s.valid_from and s.valid_until
        """
    }
}

/// A category by document or a kind of subsidy that a school's children have, and the ration that was chosen for it.
struct SubsidyRation: Sendable, Equatable {
    let title: String
    let ration: String?

    static func all(of school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [SubsidyRation] {
        try transaction.records(
            """
            select s.title, r.ration
            from (
                select title from known_subsidy where school_id = \(school) and not ended and valid_until >= \(day)
                union
                select title from meal_category
                where school_id = \(school) and not ended and kind = 'document' and coalesce(valid_until, \(day)) >= \(day)
            ) s
            left join subsidy_ration r on r.school_id = \(school) and r.title = s.title
            order by 1
            """
        ) { row in
            try SubsidyRation(title: row["title"], ration: row["ration"])
        }
    }

    /// Stores the choice from today on, except for the `settled` days of the children of this category or subsidy.
    func save(
        for school: UUID, by person: UUID, settled: [ChooseRations.Settled] = [], in transaction: borrowing Transaction, at now: Date
    ) throws {
        let today: Day = try Directory.zone(of: school, in: transaction).day(of: now)
        let kept: [Day] = try settled.filter { try isHeld(byAnyOf: $0.children.sorted(), at: school, on: $0.day, in: transaction) }.map(
            \.day)
        try transaction.execute(
            """
            insert into former_subsidy_ration (school_id, title, until_on, is_one_day, ration)
            select \(school), \(title), d.day, d.day >= \(today), r.ration
            from unnest(\([today - 1] + kept)::date[]) as d (day)
            left join subsidy_ration r on r.school_id = \(school) and r.title = \(title)
            where r.ration is distinct from \(ration)::text
            on conflict do nothing
            """)
        // The kitchen may since have taken a kept ration off the day's menu.
        try transaction.execute(
            """
            delete from former_subsidy_ration where school_id = \(school) and title = \(title) and is_one_day and until_on >= \(today)
                and until_on <> all(\(kept)::date[])
            """)
        try StaleOrders.note(school: school, in: transaction)
        guard let ration else {
            try transaction.execute("delete from subsidy_ration where school_id = \(school) and title = \(title)")
            return
        }
        try transaction.execute(
            """
            insert into subsidy_ration (school_id, title, ration, set_by, set_at) values (\(school), \(title), \(ration), \(person), \(now))
            on conflict (school_id, title) do update set ration = excluded.ration, set_by = excluded.set_by, set_at = excluded.set_at
            """)
    }

    private func isHeld(byAnyOf children: [UUID], at school: UUID, on day: Day, in transaction: borrowing Transaction) throws -> Bool {
        try transaction.first(
            """
            select exists (
                select from known_subsidy where person_id = any(\(children)) and school_id = \(school) and title = \(title)
                    and not ended and \(day) between valid_from and valid_until)
            or exists (
                select from \(EntitledAtMeals.rows(of: children, on: day)) e
                where e.school_id = \(school) and e.kind = 'document' and e.category_title = \(title))
            """, as: Bool.self) ?? false
    }
}
