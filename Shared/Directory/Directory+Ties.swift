public import Foundation
public import Postgres

extension Directory {
    /// Returns the relation `person_id, tie`: the rights by which people are told about children and schools at a moment.
    ///
    /// A tie is a child, a child and a topic with a space between them, or a school where the person works. A grant ends by the clock
    /// of its child's school. Ask by person.
    public static func ties(at moment: Date) -> SQL {
        """
        (select g.guardian_id as person_id, concat_ws(' ', g.child_id, topic) as tie
        from directory_guardianship g cross join lateral unnest(array_append(g.topics, null)) topic
        where g.until_on is null or g.until_on >= (\(moment) at time zone coalesce(
            (select s.time_zone from directory_pupil p join directory_school s on s.id = p.school_id where p.id = g.child_id),
            'Europe/Moscow'))::date
        union all select person_id, school_id::text from directory_role)
        """
    }

    /// Returns the subjects that a teacher has ever taught in a pupil's classes and groups, in alphabetical order.
    public static func subjects(everTaughtBy teacher: UUID, to pupil: UUID, in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            """
            select distinct t.subject from directory_group_teacher t
            where t.person_id = \(teacher) and t.group_id in (select place_id from \(placesOfLearning) p where p.person_id = \(pupil))
            order by 1
            """, as: String.self)
    }
}
