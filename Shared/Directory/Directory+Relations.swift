public import Postgres

/// Subqueries with named columns that a service joins with its own tables, so that only Directory knows its tables.
///
///     "select … from subscription b join \(Directory.pupilsInClasses) p on p.person_id = b.person_id"
extension Directory {
    /// `person_id, class_id, grade, letter`: pupils who have not left, with their class.
    public static let pupilsInClasses: SQL = """
        (select p.id as person_id, c.id as class_id, c.grade, c.letter
        from directory_pupil p join directory_class c on c.id = p.class_id where not p.ended)
        """

    /// `person_id, school_id, class_id, from_on, until_on, is_coming`: every stay in a class, with the orders for later days.
    ///
    /// Both days are included, and either may be null. A pupil has at most one stay on a day. Ask by person, class or school.
    public static let allStays: SQL = """
        (select person_id, school_id, class_id, from_on, until_on, phase = 'coming' as is_coming from directory_stay)
        """

    /// `person_id, school_id, time_zone, closed_on`: pupils who have not left; the zone is null while their school is unknown.
    public static let pupilsWithZones: SQL = """
        (select p.id as person_id, p.school_id, s.time_zone, s.closed_on
        from directory_pupil p left join directory_school s on s.id = p.school_id where not p.ended)
        """

    /// `person_id, school_id, place_id, from_on, until_on`: each class and group in which a pupil ever learned.
    ///
    /// Both days are included, and either may be null. Ask by person.
    public static let placesOfLearning: SQL = """
        (select stay.person_id, stay.school_id, place.id as place_id,
            stay.from_on, case when stay.phase = 'past' then stay.until_on end as until_on
        from (select * from directory_stay where phase <> 'coming') stay
        cross join lateral (
            select stay.class_id as id
            union all select id from directory_group where kind = 'merged' and class_ids @> array[stay.class_id]) place
        union all
        select m.person_id, g.school_id, m.group_id, m.from_on, m.until_on
        from directory_group_member m join directory_group g on g.id = m.group_id)
        """

    /// `person_id`: everybody who is no pupil. Ask by person.
    public static let adults: SQL = "(select id as person_id from directory_person where not is_pupil)"

    /// `guardian_id`, `child_id`, `topics`, `until_on`: what each adult may see of a child, including grants that have ended.
    public static let allGrants: SQL = "(select guardian_id, child_id, topics, until_on from directory_guardianship)"

    /// `person_id`: pupils who have left, and do not work at a school either.
    public static let leavers: SQL = """
        (select p.id as person_id from directory_pupil p where p.ended and not exists (
            select from directory_role r where r.person_id = p.id))
        """

    /// `person_id, school_id`: who learns or works at a school, once for each of his places there. Ask by person, or by school.
    public static let peopleOfSchools: SQL = """
        (select id as person_id, school_id from directory_pupil where not ended
        union all select person_id, school_id from directory_role)
        """

    /// `person_id, school_id, register_id`: pupils who have not left, with their register of certificates.
    ///
    /// Filter by person or by school.
    public static let pupilsOfRegisters: SQL = """
        (select p.id as person_id, p.school_id, coalesce(s.municipality_id, p.school_id) as register_id
        from directory_pupil p left join directory_school s on s.id = p.school_id where not p.ended)
        """

    /// `guardian_id, child_id, until_on, time_zone, closed_on`: children who have not left, with the grant's last day.
    public static let childrenOfGuardians: SQL = """
        (select g.guardian_id, g.child_id, g.until_on, s.time_zone, s.closed_on
        from directory_guardianship g join directory_pupil p on p.id = g.child_id join directory_school s on s.id = p.school_id
        where not p.ended)
        """

    /// `guardian_id, child_id`: who is a child's legal representative, as `Guardianship.answersByLaw` says.
    public static let representatives: SQL = """
        (select r.id as guardian_id, held."childID" as child_id from directory_rights r
        cross join lateral jsonb_to_recordset(r.children) as held ("childID" uuid, "isLegal" boolean, "isPrimary" boolean)
        where not r.ended and coalesce(held."isLegal", held."isPrimary"))
        """

    /// `school_id, days`: each school's calendar, as the JSON of `SchoolDaysChanged`.
    public static let calendars: SQL = "(select id as school_id, days from directory_school_days where not ended)"

    /// `person_id, listed, full_name`: everybody by surname and name, for lists in the order of people.
    public static let names: SQL = """
        (select id as person_id, surname || ' ' || given_name as listed, concat_ws(' ', surname, given_name, patronymic) as full_name
        from directory_person)
        """

    /// `person_id, school_id, role, class_id, time_zone, closed_on`: every role that somebody holds. Ask by person, or by school.
    public static let rolesHeld: SQL = """
        (select r.person_id, r.school_id, r.role, r.class_id, s.time_zone, s.closed_on
        from directory_role r join directory_school s on s.id = r.school_id)
        """
}
