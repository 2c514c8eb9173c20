import Foundation
import Kernel
import Postgres

/// The log as somebody reads it who administers schools: newest first, a page at a time.
struct AuditLog: Sendable {
    struct Entry: Sendable, Equatable {
        let id: UUID
        let at: Date
        let action: AuditAction?
        /// As it stands in the log, for an action that this version does not know.
        let rawAction: String
        let by: PersonName?
        let byID: UUID?
        let about: PersonName?
        let aboutID: UUID?
        let detail: [String: String]
    }

    /// The schools of whoever reads.
    let schools: [UUID]
    /// Those of them whose director he is.
    var directed: [UUID] = []
    var kind: AuditKind?
    /// Only what somebody did or what concerns him.
    var person: UUID?
    /// Only people whose name contains these words.
    var words: [String] = []
    var from: Date?
    var until: Date?
    /// What comes after this entry, that is, what is older.
    var after: UUID?
    var limit = 50

    func run(in transaction: borrowing Transaction) throws -> [Entry] {
        let page: SQL = words.isEmpty ? newest(where: "a.schools && \(schools)") : newestOfNamedPeople
        return try transaction.records(
            """
            with a as materialized (\(page)), named as materialized (
                select id, surname, given_name, patronymic from person
                where id = any(array(select unnest(array[by_person_id, about_person_id]) from a))
            )
            select a.id, a.at, a.action, b.surname as by_surname, b.given_name as by_given, b.patronymic as by_patronymic, a.by_person_id,
                   p.surname, p.given_name, p.patronymic, a.about_person_id,
                   a.detail || jsonb_strip_nulls(jsonb_build_object(
                       'requests', (select sum(u.requests)::text from api_key_use u where u.entry_id = a.id))) as detail
            from a left join named b on b.id = a.by_person_id left join named p on p.id = a.about_person_id
            order by a.at desc, a.id desc
            """
        ) { row in
            let action: String = try row["action"]
            return try Entry(
                id: row["id"], at: row["at"], action: AuditAction(rawValue: action), rawAction: action,
                by: row.optionalName("by_surname", "by_given", "by_patronymic"), byID: row["by_person_id"], about: row.optionalName(),
                aboutID: row["about_person_id"], detail: row["detail", as: JSON<[String: String]>.self].value)
        }
    }

    /// A query for one page of the entries that meet a condition and every filter but `schools` and `words`.
    private func newest(where condition: SQL) -> SQL {
        """
        select * from audit a
        where \(condition)
          and (a.action <> all(\(AuditKind.categories.actions.map(\.rawValue))) or a.schools && \(directed))
          and (\(kind == nil) or a.action = any(\((kind?.actions ?? []).map(\.rawValue))))
          and (\(person == nil) or \(person ?? UUID.least) in (a.by_person_id, a.about_person_id))
          and (\(from == nil) or a.at >= \(from ?? .distantPast)) and (\(until == nil) or a.at < \(until ?? .distantFuture))
          and (\(after == nil) or (a.at, a.id) < (select x.at, x.id from audit x where x.id = \(after ?? UUID.least)))
        order by a.at desc, a.id desc limit \(limit)
        """
    }

    /// A query for one page of a search by name. It finds the people first, so that a rare name does not read the whole log.
    private var newestOfNamedPeople: SQL {
        // `coalesce` keeps the planner from the index of schools, through which it would read the whole log for each person.
        let isOfSchools: SQL = "coalesce(a.schools && \(schools), false)"
        let done: SQL = newest(where: "a.by_person_id = found.id and \(isOfSchools)")
        let concerning: SQL = newest(where: "a.about_person_id = found.id and \(isOfSchools)")
        return """
        select distinct on (e.at, e.id) e.* from (
            select id from person
            where id = any(array(select person_id from audit_person where school_id = any(\(schools))))
              and search_name like all(\(words.map { "%" + FindPeople.literal($0) + "%" })::text[])
            offset 0
        ) found cross join lateral ((\(done)) union all (\(concerning))) e
        order by e.at desc, e.id desc limit \(limit)
        """
    }
}
