import Events
public import Foundation
public import Kernel
public import Postgres

// MARK: - Reading

extension Directory {
    /// Returns the days on which an order moved one of these pupils while the day was under way, the earliest first.
    ///
    /// On any other day a pupil has only the place of his stay.
    public static func moves(of pupils: [UUID], during days: DayRange, in tx: borrowing Transaction) throws -> [DayPlaces] {
        pupils.isEmpty ? [] : try moves(where: "b.person_id \(pupils.withoutRepeats.sorted().matched)", during: days, in: tx)
    }

    /// Returns such a day of one pupil; nil if no order moved him during it.
    public static func move(of pupil: UUID, on day: Day, in tx: borrowing Transaction) throws -> DayPlaces? {
        try moves(of: [pupil], during: DayRange(day), in: tx).first
    }

    /// Returns the places of the pupils who began a day at a school before an order moved them.
    public static func moves(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [DayPlaces] {
        try moves(where: "b.school_id = \(school)", during: DayRange(day), in: tx)
    }

    private static func moves(where condition: SQL, during days: DayRange, in tx: borrowing Transaction) throws -> [DayPlaces] {
        try tx.rows(
            """
            select \(dayPlaces(of: "moved.person_id", on: "moved.day")) from (
                select distinct b.person_id, b.day from directory_begun_day b
                where \(condition) and b.day between \(days.from ?? Day.range.lowerBound) and \(days.until ?? Day.range.upperBound)) moved
            order by moved.day, moved.person_id
            """, as: JSON<DayPlaces>.self
        ).map(\.value)
    }
}

// MARK: - The same rules inside a service's statement

extension Directory {
    /// Returns the JSON of a pupil's `DayPlaces`.
    public static func dayPlaces(of pupil: SQL, on day: SQL) -> SQL {
        let place: SQL = "jsonb_build_object('schoolID', own_row.school_id, 'classID', own_row.class_id)"
        return """
            (select jsonb_build_object('pupilID', own_day.pupil, 'day', own_day.day,
                'stays', array(
                    select jsonb_build_object('place', \(place), 'from', own_row.from_on, 'until', own_row.until_on,
                        'isComing', own_row.phase = 'coming')
                    from directory_stay own_row where own_row.person_id = own_day.pupil and \(isNear("own_row", "own_day.day"))
                    order by own_row.position),
                'begun', array(
                    select \(place) from directory_begun_day own_row where own_row.person_id = own_day.pupil and own_row.day = own_day.day))
            from (select (\(pupil))::uuid as pupil, (\(day))::date as day) own_day)
            """
    }

    /// Returns the JSON of a pupil's `DayPlaces`, or null if he spends the whole day in a class that he has already entered.
    public static func dayPlaces(of pupil: SQL, on day: SQL, unlessIn schoolClass: SQL) -> SQL {
        """
        (case when exists (\(begunRows(of: pupil, on: day)) offset 0) or not exists (
            select from directory_stay own_row where own_row.person_id = \(pupil) and own_row.class_id = \(schoolClass)
                and own_row.phase <> 'coming' and \(includes("own_row", day)) offset 0)
        then \(dayPlaces(of: pupil, on: day)) end)
        """
    }

    /// Returns a subquery with `person_id, school_id, class_id, is_finishing, is_coming` of all places of pupils on a day.
    ///
    /// - Parameter pupils: an identifier, or `any(…)` of several.
    public static func places(of pupils: SQL, on day: SQL) -> SQL { places(where: "own_row.person_id = \(pupils)", on: day) }

    /// Returns the same subquery for the places at a school. Its gates and tills know everybody who has one.
    public static func places(at school: SQL, on day: SQL) -> SQL { places(where: "own_row.school_id = \(school)", on: day) }

    private static func places(where condition: SQL, on day: SQL) -> SQL {
        """
        (select own_row.person_id, own_row.school_id, own_row.class_id, true as is_finishing, false as is_coming
        from directory_begun_day own_row where \(condition) and own_row.day = \(day)
        union all
        select own_row.person_id, own_row.school_id, own_row.class_id, false, own_row.phase = 'coming'
        from directory_stay own_row where \(condition) and \(includes("own_row", day)))
        """
    }

    /// Returns the class in which a school knows a pupil on a day; null if it does not know him then.
    public static func classID(of pupil: SQL, at school: SQL, on day: SQL) -> SQL {
        """
        (select own_place.class_id from \(places(of: pupil, on: day)) own_place
        where own_place.school_id = \(school) order by own_place.is_finishing desc limit 1)
        """
    }

    /// Returns a subquery with `school_id, class_id, is_finishing` of `DayPlaces.expected(seenAt:)`. It has no row if that is nil.
    ///
    /// - Parameter isSeen: returns the condition that a school's gates or tills have seen him on that day.
    public static func expectedPlace(of pupil: SQL, on day: SQL, isSeen: (_ school: SQL) -> SQL) -> SQL {
        func hasStay(_ condition: SQL) -> SQL {
            """
            exists (select from directory_stay own_stay
                where own_stay.person_id = own_place.person_id and own_stay.school_id = own_place.school_id and \(condition) offset 0)
            """
        }
        return """
            (select own_place.school_id, own_place.class_id, own_place.is_finishing from \(places(of: pupil, on: day)) own_place
            where not own_place.is_finishing or \(hasStay(isNear("own_stay", day))) or \(isSeen("own_place.school_id"))
            order by own_place.is_finishing desc,
                own_place.is_finishing and \(hasStay(includes("own_stay", "(\(day))::date - 1"))) desc, own_place.school_id
            limit 1)
            """
    }

    /// Returns the condition that one of these pupils has changed or will change his place after `first` began.
    public static func changesPlace(of pupils: [UUID], from first: Day) -> SQL {
        """
        (exists (select from directory_stay own_row
                where own_row.person_id = any(\(pupils)) and (own_row.phase = 'coming' or own_row.until_on >= \(first)))
            or exists (select from directory_begun_day own_row where own_row.person_id = any(\(pupils)) and own_row.day >= \(first)))
        """
    }

    /// Returns a subquery with `old_class, new_class, from_on, begins_on` of a pupil's changes of class within a school.
    ///
    /// `begins_on` is the first day that he begins in the new class. A move that is cancelled during `day` leaves no stay, but is
    /// listed for that day, which he finishes with its class.
    public static func classChanges(of pupil: SQL, at school: SQL, seenOn day: SQL) -> SQL {
        let stays: SQL = "(select * from directory_stay own_row where own_row.person_id = \(pupil) offset 0)"
        let begun: SQL = "(select * from directory_begun_day own_row where own_row.person_id = \(pupil) offset 0)"
        return """
            (select former.class_id as old_class, s.class_id as new_class, s.from_on, coalesce((
                select max(b.day) + 1 from \(begun) b
                where b.class_id = former.class_id and \(includes("s", "b.day"))), s.from_on) as begins_on
            from \(stays) s join \(stays) former on former.until_on = s.from_on - 1
            where s.school_id = \(school) and former.school_id = \(school)
            union all
            select s.class_id, b.class_id, b.day, b.day from \(begun) b join \(stays) s on \(includes("s", "b.day"))
            where b.day = \(day) and b.school_id = \(school) and s.school_id = \(school)
                and not exists (select from \(stays) own where own.class_id = b.class_id and own.phase <> 'coming')
            offset 0)
            """
    }

    /// `person_id`: the pupils whom an order has ever moved during a day.
    public static let movedDuringDay: SQL = "(select distinct person_id from directory_begun_day)"

    /// Returns a subquery with `guardian_id, child_id, until_on, time_zone`, as `childrenOfGuardians` has them, of the children who
    /// have a place to finish on a day. Ask by guardian.
    public static func childrenOfGuardians(finishing day: Day) -> SQL {
        """
        (select g.guardian_id, g.child_id, g.until_on, s.time_zone from directory_guardianship g
        join directory_begun_day b on b.person_id = g.child_id and b.day = \(day) join directory_school s on s.id = b.school_id)
        """
    }

    /// The last day on which a pupil attends the group `g` by his membership `m`; null if nothing ends it.
    ///
    /// An order dated ahead ends it with his stay. An order of the day itself ends it a day earlier, but he finishes that day.
    public static let lastDayInGroup: SQL = """
        least(m.until_on + case when exists (\(begunRows(of: "m.person_id", on: "m.until_on + 1")) offset 0) then 1 else 0 end, (
            select case when bool_and(own_row.until_on is not null) then max(own_row.until_on) end from directory_stay own_row
            where own_row.person_id = m.person_id and own_row.phase <> 'past'
                and (own_row.school_id = g.school_id or g.kind = \(GroupKind.supplementary.rawValue))
                and (g.class_ids = '{}' or own_row.class_id = any(g.class_ids))))
        """

    /// Returns a subquery with `person_id, group_id` of the memberships that these pupils attend on a day.
    public static func memberships(of pupils: [UUID], on day: Day) -> SQL {
        """
        (select m.person_id, m.group_id from directory_group_member m join directory_group g on g.id = m.group_id
        where m.person_id = any(\(pupils)) and coalesce(m.from_on <= \(day), true) and coalesce(m.until_on >= \(day - 1), true)
            and coalesce(\(lastDayInGroup) >= \(day), true))
        """
    }

    private static func begunRows(of pupil: SQL, on day: SQL) -> SQL {
        "select from directory_begun_day own_row where own_row.person_id = \(pupil) and own_row.day = \(day)"
    }

    private static func includes(_ stay: SQL, _ day: SQL) -> SQL {
        "(\(stay).from_on is null or \(stay).from_on <= \(day)) and coalesce(\(stay).until_on, 'infinity') >= \(day)"
    }

    /// The condition that a stay is among `DayPlaces.stays`.
    private static func isNear(_ stay: SQL, _ day: SQL) -> SQL {
        "(\(stay).from_on is null or \(stay).from_on <= \(day)) and coalesce(\(stay).until_on, 'infinity') >= (\(day))::date - 1"
    }
}
