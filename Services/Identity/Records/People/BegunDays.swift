import Postgres

/// The days that pupils began in a class and were moved from it, which the trigger `pupil_began_day` notes.
enum BegunDays {
    /// In SQL: the begun days of the pupil `u` in the last five weeks, as JSON. Readers keep the earlier ones.
    static let ofPupil: SQL = """
        coalesce((
            select jsonb_agg(jsonb_build_object('day', b.day, 'schoolID', b.school_id, 'classID', b.class_id)
                order by b.day, b.school_id)
            from begun_day b where b.person_id = u.person_id and b.day >= current_date - 35), '[]'::jsonb)
        """

    /// Notes no begun days for the rest of a transaction that carries out what was ordered ahead.
    ///
    /// The day of such a move begins in the new place.
    static func skip(in tx: borrowing Transaction) throws {
        try tx.execute("select set_config('zvonok.moves_overnight', 'yes', true)")
    }
}
