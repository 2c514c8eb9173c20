import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil's current mark in a subject for a period, a year or an examination.
package struct SubjectResult: Sendable, Equatable {
    let personID: UUID
    let grade: Int
    let year: Int
    package let part: ResultPart
    package let subject: String
    package let value: String
    let proposal: String?
    let reason: String?
    /// The value that the family saw before a correction; nil if there was no correction.
    let previous: String?
    let by: String
    let at: Date

    var entry: ResultEntry { ResultEntry(value: value, reason: reason) }

    static func id(_ person: UUID, _ year: Int, _ part: ResultPart, _ subject: String) -> UUID {
        .derived(from: person, "result \(year) \(part.key) \(subject)")
    }

    /// Returns pupils' results, sorted by year, subject and part.
    ///
    /// - Parameters:
    ///   - years: the school years to read; nil for all.
    ///   - part: the only part to read; nil for all.
    ///   - subject: the only subject to read; nil for all.
    ///   - schools: the only schools whose results are read; nil for all.
    package static func of(
        _ people: [UUID], years: [Int]? = nil, part: ResultPart? = nil, subject: String? = nil, at schools: [UUID]? = nil,
        in transaction: borrowing Transaction
    ) throws -> [SubjectResult] {
        // In the text only where they are asked for, so that a kept plan finds them by the index.
        let inYears: SQL = years.map { "and year = any(\($0))" } ?? ""
        let inPart: SQL = part.map { "and part = \($0.key)" } ?? ""
        let atSchools: SQL = schools.map { "and school_id = any(\($0))" } ?? ""
        return try transaction.records(
            """
            select person_id, grade, year, part, subject, value, proposal, reason, previous, set_by_name, set_at from result
            where person_id = any(\(people)) and not ended \(inYears) \(inPart) \(atSchools)
                and (\(subject)::text is null or subject = \(subject))
            order by year, subject, part
            """
        ) { row -> SubjectResult? in
            guard let part = ResultPart(try row["part"]) else { return nil }
            return try SubjectResult(
                personID: row["person_id"], grade: row["grade"], year: row["year"], part: part, subject: row["subject"],
                value: row["value"], proposal: row["proposal"], reason: row["reason"], previous: row["previous"], by: row["set_by_name"],
                at: row["set_at"])
        }.compactMap(\.self)
    }
}

/// Sets results of one subject and part for several pupils; unchanged ones are neither written nor published.
struct SetResults {
    struct Cell: Sendable {
        let person: UUID
        let entry: ResultEntry
        let proposal: String?
    }

    let school: UUID
    let grade: Int
    let year: Int
    let part: ResultPart
    /// The title for events: `2 четверть`.
    let title: String
    let subject: String
    let cells: [Cell]
    /// Whether families already know the old value, which is then shown beside the new one (BY-14).
    let isCorrection: Bool
    let by: UUID?
    let byName: String
    /// Whether the results are imported from earlier days; those raise no notification and no daily e-mail.
    var isHistory = false

    /// Stores and publishes the results that changed, and returns their number.
    @discardableResult
    func run(at now: Date, on day: Day, in transaction: borrowing Transaction, outbox: Outbox) throws -> Int {
        let known = Dictionary(
            try SubjectResult.of(cells.map(\.person), years: [year], subject: subject, in: transaction).filter { $0.part == part }
                .map { ($0.personID, $0) }, uniquingKeysWith: { first, _ in first })
        // In one order, so that two who save at once never wait for each other in a ring.
        let changed = cells.filter { $0.entry != known[$0.person]?.entry ?? ResultEntry(value: nil, reason: nil) }
            .sorted { $0.person.uuidString < $1.person.uuidString }
        guard !changed.isEmpty else { return 0 }
        let values = changed.map { $0.entry.value ?? known[$0.person]?.value ?? "" }
        let events = try transaction.records(
            """
            with written as (
                insert into result as known (id, school_id, person_id, grade, year, part, title, subject, value, proposal, reason, ended,
                    set_by, set_by_name, set_at, set_on)
                select id, \(school), person, \(grade), \(year), \(part.key), \(title), \(subject), value, proposal, reason, ended, \(by),
                    \(byName), \(now), \(day)
                from unnest(\(changed.map { SubjectResult.id($0.person, year, part, subject) }), \(changed.map(\.person)), \(values),
                    \(changed.map(\.proposal)), \(changed.map(\.entry.reason)), \(changed.map { $0.entry.value == nil }))
                    as typed (id, person, value, proposal, reason, ended)
                on conflict (id) do update set school_id = excluded.school_id, grade = excluded.grade, value = excluded.value,
                    proposal = excluded.proposal, reason = excluded.reason, ended = excluded.ended, set_by = excluded.set_by,
                    set_by_name = excluded.set_by_name, set_at = excluded.set_at,
                    set_on = excluded.set_on, version = known.version + 1,
                    previous = case when known.ended or not \(isCorrection) then null
                        when known.value = excluded.value then known.previous else known.value end
                returning id, version, person_id, value, previous, reason, ended
            ), noted as (
                insert into result_change
                    (result_id, version, person_id, value, reason, is_correction, ended, changed_by, changed_by_name, changed_at)
                select id, version, person_id, value, reason, \(isCorrection), ended, \(by), \(byName), \(now) from written
            )
            select id, version, person_id, value, previous, ended from written
            """
        ) { row in
            try ResultChanged(
                resultID: row["id"], version: row["version"], personID: row["person_id"], schoolID: school, grade: grade, year: year,
                part: part.key, title: title, subject: subject, value: row["value"], previous: row["previous"], day: day, by: byName,
                at: now, ended: row["ended"])
        }
        if isHistory { try outbox.publish(history: events, in: transaction) } else { try outbox.publish(events, in: transaction) }
        return events.count
    }
}
