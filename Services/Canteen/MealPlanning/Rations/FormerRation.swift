import Foundation
import Kernel
import Postgres

/// A choice of a ration that a later one has replaced, and that still holds on earlier days.
struct FormerRation: Codable, Sendable {
    let until: Day
    /// Whether it holds on `until` alone.
    let isOneDay: Bool
    /// Nil if no ration was chosen.
    let ration: String?
    let shift: String?

    /// Returns the choice that holds on a day; nil if the latest choice does.
    static func holding(on day: Day, among former: [FormerRation]) -> FormerRation? {
        former.first { $0.isOneDay && $0.until == day } ?? former.filter { !$0.isOneDay && $0.until >= day }.min { $0.until < $1.until }
    }

    /// Returns an expression with the JSON list of a class's choices that hold on a day or later.
    static func list(ofClass schoolClass: SQL, from day: Day) -> SQL {
        """
        (select coalesce(jsonb_agg(jsonb_build_object(
            'until', f.until_on, 'isOneDay', f.is_one_day, 'ration', f.ration, 'shift', f.shift)), '[]')
        from former_class_ration f where f.class_id = \(schoolClass) and f.until_on >= \(day))
        """
    }

    /// Returns an expression with the JSON list of a child's choices that hold on a day or later.
    static func list(ofChild child: SQL, from day: Day) -> SQL {
        """
        (select coalesce(jsonb_agg(jsonb_build_object('until', f.until_on, 'isOneDay', f.is_one_day, 'ration', f.ration)), '[]')
        from former_child_ration f where f.person_id = \(child) and f.until_on >= \(day))
        """
    }

    /// Returns an expression with the JSON of the `DatedRation` of a category or subsidy, for a day and the later ones.
    static func choices(ofTitle title: SQL, at school: SQL, from day: Day) -> SQL {
        """
        jsonb_build_object(
            'latest', (select r.ration from subsidy_ration r where r.school_id = \(school) and r.title = \(title)),
            'former', (select coalesce(
                    jsonb_agg(jsonb_build_object('until', f.until_on, 'isOneDay', f.is_one_day, 'ration', f.ration)), '[]')
                from former_subsidy_ration f where f.school_id = \(school) and f.title = \(title) and f.until_on >= \(day)))
        """
    }

    /// Keeps the classes' latest choices for the days up to `day`, or for that day alone. Call it before replacing them.
    static func keep(ofClasses classes: [UUID], until day: Day, isOneDay: Bool = false, in tx: borrowing Transaction) throws {
        guard !classes.isEmpty else { return }
        try tx.execute(
            """
            insert into former_class_ration (class_id, until_on, is_one_day, ration, shift)
            select t.id, \(day), \(isOneDay), r.ration, r.shift
            from unnest(\(classes.sorted())::uuid[]) as t (id) left join class_ration r on r.class_id = t.id
            on conflict do nothing
            """)
    }

    /// Keeps the children's latest choices for the days up to `day`, or for that day alone. Call it before replacing them.
    static func keep(ofChildren children: [UUID], until day: Day, isOneDay: Bool = false, in tx: borrowing Transaction) throws {
        guard !children.isEmpty else { return }
        try tx.execute(
            """
            insert into former_child_ration (person_id, until_on, is_one_day, ration)
            select t.id, \(day), \(isOneDay), r.ration
            from unnest(\(children.sorted())::uuid[]) as t (id) left join child_ration r on r.person_id = t.id
            on conflict do nothing
            """)
    }
}

/// The latest choice of a ration with those that it has replaced.
struct DatedRation: Codable, Sendable {
    let latest: String?
    let former: [FormerRation]

    /// Returns the ration of a day; nil if none is chosen for it.
    func ration(on day: Day) -> String? {
        guard let holding = FormerRation.holding(on: day, among: former) else { return latest }
        return holding.ration
    }
}
