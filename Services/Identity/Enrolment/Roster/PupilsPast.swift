import Foundation
import Kernel
import Postgres
import Tables

/// Stores what a list knows of its pupils from before the school came here: the day of admission and the home address.
///
/// The day begins the pupil's first stay at the school. Classes of the years before the records are not known, so that
/// stay is in the first class that is. A day that a page, an order or a transfer has named is never replaced.
struct PupilsPast {
    struct Outcome {
        var changed: [UUID] = []
        var guesses: [Sentence] = []
    }

    private static let fromChange =
        "Who was admitted before the change of year and is entered after it counts from its day, %@."
    private static let recordsStand =
        "Pupils who keep the day of admission that the school's records have, and not the list's: %@ (%@)."

    let school: UUID
    let pupils: [UUID: PupilLine]

    /// Dates the first stays. Callers publish the changed pupils.
    func admit(in tx: borrowing Transaction) throws -> Outcome {
        let ids: [UUID] = pupils.filter { $0.value.admittedOn != nil }.keys.sorted()
        guard !ids.isEmpty else { return Outcome() }
        var outcome = Outcome()
        var days: [Day] = []
        var kept: [String] = []
        for stay in try FirstStay.of(ids, at: school, in: tx) {
            guard let line = pupils[stay.pupil], let listed = line.admittedOn, listed != stay.from else { continue }
            let day: Day = max(listed, stay.earliest ?? listed)
            guard stay.isOpen, day <= stay.until ?? day else {
                kept.append(line.person.name.listed)
                continue
            }
            if day != listed { outcome.guesses.append(Sentence(Self.fromChange, CellValue.day.shown(day.iso))) }
            guard day != stay.from else { continue }
            outcome.changed.append(stay.pupil)
            days.append(day)
        }
        if !kept.isEmpty {
            let names: String = kept.sortedByName().prefix(3).joined(separator: ", ") + (kept.count > 3 ? " …" : "")
            outcome.guesses.append(Sentence(Self.recordsStand, "\(kept.count)", names))
        }
        try tx.execute(
            """
            with listed as (select * from unnest(\(outcome.changed)::uuid[], \(days)::date[]) as t (id, day)),
            earlier as (
                update past_class c set from_on = t.day from listed t
                where c.person_id = t.id and c.until_on = (select min(until_on) from past_class where person_id = t.id)
                returning c.person_id)
            update pupil u set version = u.version + 1,
                since_on = case when t.id in (select person_id from earlier) then u.since_on else t.day end
            from listed t where u.person_id = t.id
            """)
        return outcome
    }

    /// Writes the addresses into the alphabetical book, once the pupils are in it. An empty cell changes nothing.
    ///
    /// - Returns: whose address is another now.
    func writeAddresses(in tx: borrowing Transaction) throws -> [UUID] {
        let listed: [(key: UUID, value: String)] = Array(pupils.compactMapValues(\.address))
        guard !listed.isEmpty else { return [] }
        return try tx.rows(
            """
            update book_entry b set address = t.address
            from unnest(\(listed.map(\.key))::uuid[], \(listed.map(\.value))::text[]) as t (id, address)
            where b.school_id = \(school) and b.person_id = t.id and b.address is distinct from t.address
            returning b.person_id
            """, as: UUID.self)
    }
}

/// A present pupil's first stay at his school.
private struct FirstStay {
    let pupil: UUID
    let from: Day?
    /// Nil while he is in that class.
    let until: Day?
    /// Whether a list may date it: it has no first day, or only the day on which the pupil was entered.
    let isOpen: Bool
    /// The day of the last change of year before he was entered. Until then his class had other children.
    let earliest: Day?

    static func of(_ pupils: [UUID], at school: UUID, in tx: borrowing Transaction) throws -> [FirstStay] {
        try tx.records(
            """
            select u.person_id, s.from_on, c.until_on,
                not exists (select from past_class o where o.person_id = u.person_id and o.school_id <> u.school_id)
                    and (s.from_on is null or c.until_on is null and coalesce(s.from_on - u.added_on in (0, 1), false))
                    and not exists (
                        select from order_line l
                        where l.person_id = u.person_id and l.kind = 'enrolment' and l.state = 'done'
                            and l.order_id is not null
                            and l.effective_on <= coalesce(c.until_on, l.effective_on)) as is_open,
                (select max(y.day_on) from year_change y
                    where y.school_id = u.school_id and y.state = 'applied' and y.day_on <= u.added_on) as earliest
            from pupil u
                left join lateral (
                    select from_on, until_on from past_class where person_id = u.person_id and school_id = u.school_id
                    order by until_on limit 1) c on true
                cross join lateral (select case when c.until_on is null then u.since_on else c.from_on end as from_on) s
            where u.person_id = any(\(pupils)) and u.school_id = \(school) and not u.ended order by u.person_id
            """
        ) { row in
            try FirstStay(
                pupil: row["person_id"], from: row["from_on"], until: row["until_on"], isOpen: row["is_open"],
                earliest: row["earliest"])
        }
    }
}
