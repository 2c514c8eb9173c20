import Directory
import Foundation
import Kernel
import Postgres

/// The one class with which a pupil eats on a day: that in which he began the day, or else that of his stay.
struct DiningPlace: Sendable, Hashable {
    let school: UUID
    let schoolClass: UUID

    /// `person_id, school_id, class_id, day`: the begun days on which the pupil was really at the school.
    ///
    /// A backdated order also leaves a begun day for a pupil who has been gone for days. It counts only if he passed a gate of
    /// that school, or bought something there, on that day.
    static let begunDays: SQL = """
        (select * from \(Directory.begunDays) b
        where coalesce((
                select max(coalesce(s.until_on, 'infinity')) >= b.day - 1 from \(Directory.allStays) s
                where s.person_id = b.person_id and s.school_id = b.school_id and coalesce(s.from_on <= b.day, true)), true)
            or exists (
                select from gate_day g where g.school_id = b.school_id and g.day = b.day and g.person_id = b.person_id and not g.ended offset 0)
            or exists (select from sale where sale.person_id = b.person_id and sale.day = b.day and sale.school_id = b.school_id offset 0))
        """

    /// Returns a subquery with `school_id, class_id` of a pupil's place on a day. It has no row if he is in no class then.
    ///
    /// A pupil whom two orders of one day took from two schools eats at the one where he had a stay before that day. A school at which
    /// he has neither such a stay nor a meal order, as after a cancelled transfer, yields to the school of his stay.
    static func row(of pupil: SQL, on day: SQL) -> SQL {
        """
        (select school_id, class_id from (
            select b.school_id, b.class_id, earlier.since,
                case when earlier.since is null and exists (
                    select from \(Directory.allStays) s
                    where s.person_id = b.person_id and s.school_id <> b.school_id and \(stayIncludes("b.day")) offset 0
                ) and not exists (
                    select from meal_wish w
                    where w.person_id = b.person_id and w.school_id = b.school_id
                        and (w.from_on = b.day or w.is_standing and w.from_on < b.day) offset 0
                ) then 3 else 1 end as rank
            from \(begunDays) b cross join lateral (
                select max(coalesce(s.from_on, '-infinity')) as since from \(Directory.allStays) s
                where s.person_id = b.person_id and s.school_id = b.school_id and coalesce(s.from_on < b.day, true)) earlier
            where b.person_id = \(pupil) and b.day = \(day)
            union all
            select s.school_id, s.class_id, null, 2 from \(Directory.allStays) s where s.person_id = \(pupil) and \(stayIncludes(day))
        ) found order by rank, since desc nulls last, school_id limit 1)
        """
    }

    /// Returns the condition that the stay `s` includes a day.
    static func stayIncludes(_ day: SQL) -> SQL {
        "(s.from_on is null or s.from_on <= \(day)) and coalesce(s.until_on, 'infinity') >= \(day)"
    }

    /// Returns the condition that one of these pupils has changed or will change his place after `first` began.
    static func changes(of pupils: [UUID], from first: Day) -> SQL {
        """
        (exists (select from \(Directory.allStays) s where s.person_id = any(\(pupils)) and (s.is_coming or s.until_on >= \(first)))
            or exists (select from \(Directory.begunDays) b where b.person_id = any(\(pupils)) and b.day >= \(first)))
        """
    }

    /// Reads the places of pupils by pupil and day. A day on which a pupil is in no class is left out.
    static func of(_ pupils: [UUID], on days: [Day], in tx: borrowing Transaction) throws -> [UUID: [Day: DiningPlace]] {
        guard !pupils.isEmpty else { return [:] }
        let rows: [(UUID, Day, UUID, UUID)] = try tx.rows(
            """
            select pupil.id, asked.day, place.school_id, place.class_id
            from unnest(\(pupils)::uuid[]) as pupil (id) cross join unnest(\(days)::date[]) as asked (day)
            cross join lateral \(row(of: "pupil.id", on: "asked.day")) place
            """, as: UUID.self, Day.self, UUID.self, UUID.self)
        return rows.reduce(into: [:]) { $0[$1.0, default: [:]][$1.1] = DiningPlace(school: $1.2, schoolClass: $1.3) }
    }

    /// Returns a pupil with the school and class in which he eats on a day, or unchanged if he is in no class then.
    static func placing(_ child: ChildRecord, on day: Day, in tx: borrowing Transaction) throws -> ChildRecord {
        try of([child.id], on: [day], in: tx)[child.id]?[day]?.record(of: child, on: day, in: tx) ?? child
    }

    /// Returns a pupil with this place, which is his on that day. His present place needs no query.
    func record(of child: ChildRecord, on day: Day, in tx: borrowing Transaction) throws -> ChildRecord {
        guard child.hasLeft || child.classID != schoolClass else { return child }
        return try Directory.attending(school, among: [child.id], on: day, in: tx).first ?? child
    }
}
