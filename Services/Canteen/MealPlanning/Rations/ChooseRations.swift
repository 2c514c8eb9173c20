import Directory
import Foundation
import Kernel
import Postgres

/// Stores which ration a class and some of its children eat, as chosen by the kitchen or the class teacher.
///
/// A choice holds from today, except on the `settled` days.
struct ChooseRations {
    /// Today or a later day on which the rations stay as they are.
    struct Settled: Sendable {
        let day: Day
        /// Whether the class's ration stays; a class that has none on the day can still get one.
        let isForClass: Bool
        /// The children whose own rations stay.
        let children: Set<UUID>
    }

    let schoolClass: UUID
    let school: UUID
    /// The class's ration; nil lets the grades in the rations' names decide.
    let ofClass: ServedRation?
    /// Individual rations by child; a nil value returns the child to the class's ration.
    let ofChildren: [UUID: String?]
    let by: UUID
    var settled: [Settled] = []

    func run(in transaction: borrowing Transaction, at now: Date) throws {
        try keepFormer(today: Directory.zone(of: school, in: transaction).day(of: now), in: transaction)
        try StaleOrders.note(school: school, in: transaction)
        if let ofClass {
            try transaction.execute(
                """
                insert into class_ration (class_id, school_id, ration, shift, set_by, set_at)
                values (\(schoolClass), \(school), \(ofClass.ration), \(ofClass.shift), \(by), \(now))
                on conflict (class_id) do update set school_id = excluded.school_id, ration = excluded.ration, shift = excluded.shift,
                    set_by = excluded.set_by, set_at = excluded.set_at
                """)
        } else {
            try transaction.execute("delete from class_ration where class_id = \(schoolClass)")
        }
        for (child, ration) in ofChildren.sorted(by: { $0.key.uuidString < $1.key.uuidString }) {
            if let ration {
                try transaction.execute(
                    """
                    insert into child_ration (person_id, ration, set_by, set_at) values (\(child), \(ration), \(by), \(now))
                    on conflict (person_id) do update set ration = excluded.ration, set_by = excluded.set_by, set_at = excluded.set_at
                    """)
            } else {
                try transaction.execute("delete from child_ration where person_id = \(child)")
            }
        }
    }

    /// Keeps the choices that are about to change for the past days and the settled ones.
    private func keepFormer(today: Day, in tx: borrowing Transaction) throws {
        let classes: [UUID] = try ServedRation.chosen(for: schoolClass, in: tx) == ofClass ? [] : [schoolClass]
        let rows: [(UUID, String)] = try tx.rows(
            "select person_id, ration from child_ration where person_id = any(\(Array(ofChildren.keys)))", as: UUID.self, String.self)
        let own: [UUID: String] = Dictionary(rows) { $1 }
        let children: [UUID] = ofChildren.filter { own[$0.key] != $0.value }.map(\.key)
        try FormerRation.keep(ofClasses: classes, until: today - 1, in: tx)
        try FormerRation.keep(ofChildren: children, until: today - 1, in: tx)
        for one in settled {
            try FormerRation.keep(ofClasses: one.isForClass ? classes : [], until: one.day, isOneDay: true, in: tx)
            try FormerRation.keep(ofChildren: children.filter(one.children.contains), until: one.day, isOneDay: true, in: tx)
        }
        // The kitchen may since have taken a kept ration off the day's menu.
        try tx.execute(
            """
            delete from former_class_ration where class_id = \(schoolClass) and is_one_day and until_on >= \(today)
                and until_on <> all(\(settled.filter(\.isForClass).map(\.day))::date[])
            """)
        let kept: [(child: UUID, day: Day)] = settled.flatMap { one in one.children.map { ($0, one.day) } }
        try tx.execute(
            """
            delete from former_child_ration where person_id = any(\(Array(ofChildren.keys))) and is_one_day and until_on >= \(today)
                and (person_id, until_on) not in (select * from unnest(\(kept.map(\.child))::uuid[], \(kept.map(\.day))::date[]))
            """)
    }
}
