public import Foundation
public import Kernel
public import Postgres

extension Directory {
    /// Returns each person's time zone; people who belong to no school are left out.
    ///
    /// It is that of the school where he learns, else of a child whose guardian he is, else of the school where he
    /// works.
    public static func zones(of people: [UUID], in tx: borrowing Transaction) throws -> [UUID: SchoolZone] {
        guard !people.isEmpty else { return [:] }
        let found = try tx.rows(
            """
            select distinct on (a.id) a.id, s.time_zone
            from unnest(\(people.withoutRepeats.sorted())) as a (id) cross join lateral (
                select school_id, 0 as rank from directory_pupil where id = a.id and not ended
                union all
                select p.school_id, 1 from directory_guardianship g join directory_pupil p on p.id = g.child_id
                where g.guardian_id = a.id and not p.ended
                union all
                select school_id, 2 from directory_role where person_id = a.id) as place
            join directory_school s on s.id = place.school_id
            order by a.id, place.rank, s.id
            """, as: UUID.self, String.self)
        return Dictionary(found.compactMap { id, zone in SchoolZone(zone).map { (id, $0) } }, uniquingKeysWith: { first, _ in first })
    }
}
