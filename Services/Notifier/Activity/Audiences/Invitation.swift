import Directory
import Postgres

/// The SQL conditions under which a trip or a parents' evening, `announcement a`, concerns a pupil on its own day.
///
/// A trip also asks about the school's own pupils whom an order brings into an invited class. Anybody else is asked from his first day
/// there, because a future stay gives neither his family nor the class's teachers a right.
enum Invitation {
    /// The first day of the trip or the day of the evening; null for any other announcement.
    static let day: SQL = """
        (case a.kind when 'trip' then (select from_on from trip where announcement_id = a.id)
            when 'evening' then (select day from evening where id = a.id) end)
        """

    /// Returns the condition that a pupil's place on a day is one that the announcement addresses.
    ///
    /// A change of year readdresses an announcement to the pupils whom it was for, so it takes away only those who leave with it.
    static func includes(_ child: SQL, on day: SQL) -> SQL {
        """
        exists (
            select from \(Directory.allStays) stay
            where stay.person_id = \(child) and stay.school_id = a.school_id
                and \(day) between coalesce(stay.from_on, '-infinity') and coalesce(stay.until_on, 'infinity')
                and (a.audiences && array['guardians ' || stay.school_id, 'guardians ' || stay.class_id, 'guardians ' || stay.person_id]
                    or exists (
                        select from \(Directory.comingPlaces) turn join \(Directory.allStays) eve using (person_id)
                        where person_id = stay.person_id and turn.day <= \(day) and 'guardians ' || eve.class_id = any(a.audiences)
                            and turn.day - 1 between coalesce(eve.from_on, '-infinity') and coalesce(eve.until_on, 'infinity')
                        offset 0))
            offset 0)
        """
    }

    /// Returns the array of the school's pupils who change their place between the announcement and a day, and are not included then.
    static func absentees(on day: SQL) -> SQL {
        """
        array(
            select ended.person_id from \(Directory.allStays) ended
            where ended.school_id = a.school_id and coalesce(ended.until_on, 'infinity') >= a.published_at::date - 2
                and coalesce(ended.until_on, 'infinity') < \(day) and not \(includes("ended.person_id", on: day)))
        """
    }

    /// Returns the rows `person_id, class_id` of the school's pupils whom an order brings into a class of a trip by its day.
    ///
    /// A change of year brings nobody: the trip then stays with the pupils whom it was for.
    ///
    /// - Parameter child: the one pupil to ask about; nil for all.
    static func newcomers(_ child: SQL? = nil, on day: SQL) -> SQL {
        let isAsked: SQL = child.map { "arrival.person_id = \($0)" } ?? "true"
        return """
            (select arrival.person_id, arrival.class_id from \(Directory.allStays) arrival
            where a.kind = 'trip' and \(isAsked) and arrival.school_id = a.school_id and arrival.is_coming
                and \(day) between arrival.from_on and coalesce(arrival.until_on, 'infinity')
                and 'guardians ' || arrival.class_id = any(a.audiences)
                and exists (
                    select from \(Directory.pupilsWithZones) here where here.person_id = arrival.person_id and here.school_id = a.school_id)
                and not exists (
                    select from \(Directory.comingPlaces) turn where turn.school_id = a.school_id and turn.day <= \(day))
            offset 0)
            """
    }

    /// Returns the array of the children to whom a guardian's rights end before a day.
    static func lostChildren(of guardian: SQL, by day: SQL) -> SQL {
        "array(select child_id from \(Directory.endsOfGuardianships) ending where guardian_id = \(guardian) and until_on < \(day))"
    }

    /// Why meeting `m` of `evening e` does not hold, as a `MeetingSuspension`; null while it holds.
    ///
    /// A school without staff is a copy that is being filled again, so no teacher has left it.
    static let suspension: SQL = """
        (case when not \(includes("m.child_id", on: "e.day")) then 'pupil'
            when not exists (
                    select from \(Directory.rolesHeld) held where held.person_id = m.teacher_person_id and held.school_id = e.school_id)
                and exists (select from \(Directory.rolesHeld) held where held.school_id = e.school_id) then 'teacher'
            when \(TeacherObstacle.closesMeeting) then 'obstacle'
            when not \(Directory.giverHasRights("m.booked_by", about: "m.child_id", on: "e.day")) then 'parent' end)
        """
}
