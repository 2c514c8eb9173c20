import Directory
import Foundation
import Kernel
import Postgres

/// What a family looks for among programmes (DO-2).
///
/// Only programmes that take applications are found, and one single group must meet all the conditions.
struct ProgrammeSearch: Sendable, Equatable {
    var words = ""
    var direction: Programme.Direction?
    /// The child's birthday; the age is checked on the first day of study (DO-3).
    var born: Day?
    var municipality: String?
    /// The family's convenient address, from which distances are measured (SE-10).
    var near: Coordinates?
    /// The maximum distance from `near`, in kilometres.
    var within: Int?
    /// A weekday on which the group must meet; 1 is Monday.
    var weekday: Int?
    /// The earliest start of a lesson; at least one weekly lesson must lie between `from` and `until`.
    var from: TimeOfDay?
    var until: TimeOfDay?
    var payment: Programme.Payment?
    var hasFreePlaces = false
    var forSpecialNeeds = false

    struct Found: Sendable, Equatable {
        let id: UUID
        let kilometres: Double?
    }

    /// Prepositions and conjunctions, which the search ignores: «Шахматы в Маяке».
    private static let small: Set = ["в", "во", "для", "до", "и", "из", "или", "к", "на", "о", "от", "по", "с", "со", "у"]

    /// Returns a page of matching programmes, nearest first when `near` is set, otherwise by title.
    ///
    /// - Parameter after: how many results to skip.
    func run(on today: Day, after: Int = 0, limit: Int, in transaction: borrowing Transaction) throws -> [Found] {
        let kilometres = Coordinates.kilometres(from: near)
        // `offset 0` fixes the order of the work: a distance for each organisation, then its programmes, and last their groups, which
        // are looked at only until the page is full.
        return try transaction.records(
            """
            select p.id, p.kilometres
            from (
                select p.id, p.title, p.from_age, p.until_age, o.kilometres
                from (
                    select o.id, \(kilometres) as kilometres from organisation o
                    where o.is_open and not \(Directory.isClosed(school: "o.id"))
                        and (\(municipality)::text is null or o.municipality = \(municipality))
                        and (\(within)::int8 is null or \(kilometres) <= \(within))
                    order by kilometres offset 0) o
                join programme p on p.organisation_id = o.id
                where p.is_published and \(hasWords)
                    and (\(direction?.rawValue)::text is null or p.direction = \(direction?.rawValue))
                    and (\(payment?.rawValue)::text is null or p.payment = \(payment?.rawValue))
                    and (p.special_needs or not \(forSpecialNeeds))
                order by o.kilometres, p.title, p.id offset 0) p
            where exists (select from programme_group g where g.programme_id = p.id and \(group(on: today)) offset 0)
            order by p.kilometres, p.title, p.id offset \(after) limit \(limit)
            """
        ) { row in try Found(id: row["id"], kilometres: row["kilometres"]) }
    }

    /// The SQL condition that each search word occurs in the programme aliased as `p` or in its organisation's name.
    private var hasWords: SQL {
        let meant = SearchWords.of(words).filter { !Self.small.contains($0) }.joined(separator: " ")
        return SearchWords.queries(meant).reduce("true") { (before: SQL, query: SQL) -> SQL in
            """
            \(before) and (p.id in (select id from programme where words @@ \(query))
                or p.organisation_id in (select school_id from school_words where words @@ \(query)))
            """
        }
    }

    /// Returns the SQL condition that the group aliased as `g`, of the programme `p`, meets the search's criteria.
    private func group(on today: Day) -> SQL {
        """
        g.is_open and g.ends_on >= \(today)
        and (\(born)::date is null
            or extract(year from age(greatest(g.starts_on, \(today)::date)::timestamp, \(born)::date::timestamp))
                between p.from_age and p.until_age)
        and (not \(hasFreePlaces) or \(ProgrammeGroup.taken(on: today)) < g.places)
        and exists (
            select from programme_time t where t.group_id = g.id and (\(weekday)::int8 is null or t.weekday = \(weekday))
                and (\(from)::time is null or t.starts_at >= \(from)) and (\(until)::time is null or t.ends_at <= \(until))
            offset 0)
        """
    }
}
