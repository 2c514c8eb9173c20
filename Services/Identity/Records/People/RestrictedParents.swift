import Postgres

/// Says which accounts a restriction on taking a child from school concerns.
enum RestrictedParents {
    /// Returns the SQL condition that the row `r` of `pickup_restriction` stands and concerns the row `person` of `person`.
    ///
    /// It concerns merged accounts and the child's guardians of the same name too, because a list or a code can make a second account.
    static func includes(_ person: SQL) -> SQL {
        """
        r.cancelled_at is null and r.child_id in (select child_id from guardianship where guardian_id = \(person).id) and exists (
            select from person named where named.id = r.guardian_id and (
                coalesce(named.merged_into, named.id) = coalesce(\(person).merged_into, \(person).id)
                or (named.surname, named.given_name) = (\(person).surname, \(person).given_name)
                    and coalesce(nullif(named.patronymic, '') = nullif(\(person).patronymic, ''), true)))
        """
    }
}
