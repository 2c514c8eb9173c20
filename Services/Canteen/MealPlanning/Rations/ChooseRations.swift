import Foundation
import Kernel
import Postgres

/// Stores which ration a class and some of its children eat, as chosen by the kitchen or the class teacher.
struct ChooseRations {
    let schoolClass: UUID
    let school: UUID
    /// The class's ration; nil lets the grades in the rations' names decide.
    let ofClass: ServedRation?
    /// Individual rations by child; a nil value returns the child to the class's ration.
    let ofChildren: [UUID: String?]
    let by: UUID

    func run(in transaction: borrowing Transaction, at now: Date) throws {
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
}
