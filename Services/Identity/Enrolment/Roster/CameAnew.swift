import Postgres

/// A pupil who has left and reappeared under another number, probably because a spreadsheet altered the numbers.
///
/// An import on a page first asks whether they are the same person; the command line goes on and warns.
struct CameAnew: Sendable, Equatable {
    let name: String
    let before: String
    let now: String

    static func all(in transaction: borrowing Transaction) throws -> [CameAnew] {
        try transaction.rows(
            """
            select n.surname || ' ' || n.given_name, o.roster_number, n.roster_number
            from pupil u join person n on n.id = u.person_id
                join person o on o.search_name = n.search_name and o.birth_on = n.birth_on and o.id <> n.id
                join pupil l on l.person_id = o.id and l.school_id = u.school_id
            where not u.ended and l.ended and o.roster_number is not null and n.roster_number is not null
            order by \(SQL.nameOrder(of: "n")) limit 1000
            """, as: String.self, String.self, String.self
        ).map { name, before, now in CameAnew(name: name, before: before, now: now) }
    }

    /// Returns the command line's warning about these pupils; nil if there are none.
    static func warning(_ all: [CameAnew]) -> String? {
        guard !all.isEmpty else { return nil }
        let some = all.prefix(5).map { "\($0.name) (\($0.before), now \($0.now))" }.joined(separator: ", ")
        return """
            WARNING: pupils who have left and are there again under another number: \(all.count), namely \(some)\(all.count > 5 ? " …" : "").
            Their money and marks are still those of the old numbers. If the list has lost zeros or was numbered anew, bring it on the page \
            «Загрузить списки» instead: there one says that they are the same.
            """
    }
}
