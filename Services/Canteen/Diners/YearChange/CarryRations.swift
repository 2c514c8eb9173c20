import Events
import Foundation
import Kernel
import Postgres

/// Updates the rations chosen for classes and children when the school year changes.
///
/// A class's ration for a special group, such as «ОВЗ», moves with the pupils to their new class. Any other ration, and
/// the shift, stays with the class. No ration follows pupils beyond the grades in its name.
struct CarryRations {
    let change: YearChangeChanged
    /// Each class's grade, by class id.
    let grades: [UUID: Int]
    /// The moment of the change; rations chosen later are meant for the new classes and are left alone.
    let chosenBefore: Date
    /// The last day on which the rations from before the change hold.
    let formerUntil: Day

    func ofClasses(in tx: borrowing Transaction) throws {
        let id = change.changeID
        let school = change.schoolID
        let rows = try tx.records(
            "select class_id, ration, shift, set_at from class_ration where school_id = \(school) order by class_id for update"
        ) { row in
            try (schoolClass: row["class_id", as: UUID.self], ration: ServedRation(row: row), setAt: row["set_at", as: Date.self])
        }
        let settled = try Set(
            rows.filter { $0.setAt >= chosenBefore }.map(\.schoolClass)
                + tx.rows("select class_id from carried_ration where change_id = \(id)", as: UUID.self))
        let before = Dictionary(rows.filter { $0.setAt < chosenBefore }.map { ($0.schoolClass, $0.ration) }, uniquingKeysWith: { $1 })
        let after = ComingRations.carried(before, along: change.classes, grades: grades)
        let changed = Set(before.keys).union(after.keys).subtracting(settled).filter { before[$0] != after[$0] }.sorted()
        guard !changed.isEmpty else { return }
        try FormerRation.keep(ofClasses: changed, until: formerUntil, in: tx)
        try tx.pipeline([
            """
            insert into carried_ration (change_id, class_id, ration_before, shift_before, ration_after, shift_after, set_by, set_at)
            select \(id), t.class_id, r.ration, r.shift, t.ration, t.shift, coalesce(r.set_by, \(id)), coalesce(r.set_at, \(chosenBefore - 1))
            from unnest(\(changed)::uuid[], \(changed.map { after[$0]?.ration })::text[], \(changed.map { after[$0]?.shift })::text[])
                as t (class_id, ration, shift)
            left join class_ration r on r.class_id = t.class_id
            """,
            "delete from class_ration where class_id = any(\(changed))",
            """
            insert into class_ration (class_id, school_id, ration, shift, set_by, set_at)
            select class_id, \(school), ration_after, shift_after, set_by, set_at from carried_ration
            where change_id = \(id) and class_id = any(\(changed)) and ration_after is not null
            """,
        ])
    }

    func ofChildren(in tx: borrowing Transaction) throws {
        let own = try Dictionary(
            tx.rows(
                "select person_id, ration from child_ration where person_id = any(\(change.pupils.map(\.personID))) and set_at < \(chosenBefore)",
                as: UUID.self, String.self), uniquingKeysWith: { $1 })
        let outgrown = change.pupils.filter { step in
            ComingRations.isOutgrown(
                own[step.personID] ?? "", from: step.fromClassID.flatMap { grades[$0] }, to: step.toClassID.flatMap { grades[$0] })
        }
        try FormerRation.keep(ofChildren: outgrown.map(\.personID), until: formerUntil, in: tx)
        try tx.execute(
            """
            with ended as (
                delete from child_ration where person_id = any(\(outgrown.map(\.personID))) and set_at < \(chosenBefore)
                returning person_id, ration, set_by, set_at
            )
            insert into outgrown_ration (change_id, person_id, ration, set_by, set_at)
            select \(change.changeID), person_id, ration, set_by, set_at from ended on conflict do nothing
            """)
    }

    /// Restores the rations from before an undone change of year, except those that somebody has chosen since.
    static func takeBack(_ change: UUID, at school: UUID, in tx: borrowing Transaction) throws {
        let untouched = try tx.rows(
            """
            select c.class_id from carried_ration c left join class_ration r on r.class_id = c.class_id
            where c.change_id = \(change) and (r.ration, r.shift) is not distinct from (c.ration_after, c.shift_after)
            """, as: UUID.self)
        try tx.pipeline([
            "delete from class_ration where class_id = any(\(untouched))",
            """
            with carried as (
                delete from carried_ration where change_id = \(change) and class_id = any(\(untouched))
                returning class_id, ration_before, shift_before, set_by, set_at
            )
            insert into class_ration (class_id, school_id, ration, shift, set_by, set_at)
            select class_id, \(school), ration_before, shift_before, set_by, set_at from carried where ration_before is not null
            on conflict do nothing
            """,
            """
            with ended as (delete from outgrown_ration where change_id = \(change) returning person_id, ration, set_by, set_at)
            insert into child_ration (person_id, ration, set_by, set_at) select person_id, ration, set_by, set_at from ended
            on conflict do nothing
            """,
        ])
    }
}
