import Directory
import Foundation
import Kernel
import Postgres

/// The one class with which a pupil eats on a day: that in which he began the day, or else that of his stay.
struct DiningPlace: Sendable, Hashable {
    let school: UUID
    let schoolClass: UUID

    /// Returns a subquery with `school_id, class_id, is_finishing` of a pupil's place on a day. It has no row if he is in no class then.
    static func row(of pupil: SQL, on day: SQL) -> SQL {
        Directory.expectedPlace(of: pupil, on: day) { school in
            """
            (exists (select from gate_day seen
                    where seen.school_id = \(school) and seen.day = \(day) and seen.person_id = \(pupil) and not seen.ended offset 0)
                or exists (select from sale seen
                    where seen.person_id = \(pupil) and seen.day = \(day) and seen.school_id = \(school) offset 0)
                or exists (select from cash_sale seen
                    where seen.person_id = \(pupil) and seen.day = \(day) and seen.school_id = \(school) and seen.undone_at is null
                    offset 0))
            """
        }
    }

    /// Returns a subquery with `person_id, school_id, class_id, day` of the places at a school that pupils finish on some days.
    static func finishing(at school: UUID, on days: [Day]) -> SQL {
        """
        (select own.person_id, own.school_id, own.class_id, asked.day from unnest(\(days)::date[]) as asked (day)
        cross join lateral (select * from \(Directory.places(at: "\(school)", on: "asked.day")) p where p.is_finishing offset 0) own)
        """
    }

    /// Returns the condition that the stay `s` includes a day.
    static func stayIncludes(_ day: SQL) -> SQL {
        "(s.from_on is null or s.from_on <= \(day)) and coalesce(s.until_on, 'infinity') >= \(day)"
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
