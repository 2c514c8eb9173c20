import Directory
import Foundation
import Kernel
import Postgres

/// The pupils whom a school's gate knows on a day: its own, and those who began the day there before an order moved them.
enum Attending {
    /// Returns the school's pupils by class and surname, each in the class in which he began the day.
    ///
    /// Newcomers who have no class yet are included.
    static func pupils(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        let own: [ChildRecord] = try Directory.pupils(ofSchool: school, in: tx)
        guard try !moved(from: school, on: day, in: tx).isEmpty else { return own }
        let attending: [ChildRecord] = try Directory.attending(school, on: day, in: tx)
        let known: Set<UUID> = Set(attending.map(\.id))
        return attending + own.filter { !known.contains($0.id) }
    }

    /// Returns the pupils who began a day at a school, and whom an order of that day has moved.
    static func moved(from school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [UUID] {
        try tx.rows("select b.person_id from \(Directory.begunDays) b where b.school_id = \(school) and b.day = \(day)", as: UUID.self)
    }

    /// Returns those of the moved pupils whose order is dated back, so that their last day at the school was before yesterday.
    ///
    /// The gate still lets them through, but only a passage shows that one of them has come.
    static func leftEarlier(_ school: UUID, than day: Day, in tx: borrowing Transaction) throws -> Set<UUID> {
        Set(
            try tx.rows(
                """
                select b.person_id from \(Directory.begunDays) b where b.school_id = \(school) and b.day = \(day) and not exists (
                    select from \(Directory.allStays) s where s.person_id = b.person_id and s.school_id = b.school_id
                        and coalesce(s.from_on, '-infinity') <= b.day and coalesce(s.until_on, 'infinity') >= b.day - 1 offset 0)
                """, as: UUID.self))
    }

    /// Returns the SQL query for the `person_id` of those of these pupils who began a day at another school and not at this one.
    ///
    /// Only that school's gate proves it: an order may be entered late, when the pupil is already sitting in his new school.
    static func begunElsewhere(_ pupils: [UUID], than school: UUID, on day: Day) -> SQL {
        """
        select b.person_id from \(Directory.begunDays) b where b.person_id = any(\(pupils)) and b.day = \(day)
        group by b.person_id having bool_and(b.school_id <> \(school)) and bool_or(exists (
            select from passage seen where seen.person_id = b.person_id and seen.day = b.day and seen.school_id = b.school_id offset 0))
        """
    }

    /// Returns these children in their order, each with the school and class in which he began a day.
    static func asBegun(_ children: [ChildRecord], on day: Day, in tx: borrowing Transaction) throws -> [ChildRecord] {
        guard !children.isEmpty else { return [] }
        let begun: [(UUID, UUID)] = try tx.rows(
            """
            select b.person_id, b.school_id from \(Directory.begunDays) b
            where b.person_id = any(\(children.map(\.id))) and b.day = \(day) order by b.school_id
            """, as: UUID.self, UUID.self)
        var result: [ChildRecord] = []
        for child in children {
            let schools: [UUID] = begun.filter { $0.0 == child.id }.map(\.1)
            // Of a move that was made and cancelled on one day, the school that has him now counts.
            guard let school = schools.contains(child.schoolID) ? child.schoolID : schools.first else {
                result.append(child)
                continue
            }
            result.append(try Directory.attending(school, among: [child.id], on: day, in: tx).first ?? child)
        }
        return result
    }

    /// Returns the SQL value of the class in which a pupil spends a day at a school; it is null on a day on which he is not there.
    static func classID(of person: SQL, at school: SQL, on day: SQL) -> SQL {
        """
        coalesce(
            (select begun.class_id from \(Directory.begunDays) begun
            where begun.person_id = \(person) and begun.school_id = \(school) and begun.day = \(day)),
            (select stay.class_id from \(Directory.allStays) stay
            where stay.person_id = \(person) and stay.school_id = \(school)
                and \(day) between coalesce(stay.from_on, '-infinity') and coalesce(stay.until_on, 'infinity') limit 1))
        """
    }
}
