import Postgres

extension SQL {
    /// Returns what to `order by` for a family's children: the highest grade first, then by given name.
    ///
    /// Pages take this order from the session token. Letters have no token and know no birthdays, so they sort by the same facts.
    ///
    /// - Parameter person: the alias of the table `person`.
    static func familyOrder(of person: SQL) -> SQL {
        """
        (select seat_class.grade from pupil seat join class seat_class on seat_class.id = seat.class_id
            where seat.person_id = \(person).id) desc nulls last,
        \(SQL.nameOrder(text: "\(person).given_name")), \(person).id
        """
    }
}
