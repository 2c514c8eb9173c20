import Foundation
import Kernel
import Postgres

/// An event that an organisation holds, such as a fair, a concert or an open day (SE-22).
struct SchoolEvent: Sendable, Equatable {
    /// The event's details, which can be edited until it is over.
    struct Facts: Sendable, Equatable {
        let title: String
        let text: String
        let place: String
        /// The intended audience, as free text.
        let people: String
        let begins: Date
        let ends: Date
    }

    let id: UUID
    let schoolID: UUID
    let facts: Facts
    /// Grows with every change.
    let version: Int64
    let isCancelled: Bool
    /// When the event was last changed or cancelled; nil if never.
    var changedAt: Date?

    private static func found(_ condition: SQL, in tx: borrowing Transaction) throws -> [SchoolEvent] {
        try tx.records(
            """
            select id, school_id, title, body, place, people, begins_at, ends_at, version, cancelled_at is not null as is_cancelled,
                coalesce(cancelled_at, changed_at) as changed_at
            from school_event where \(condition)
            """, as: SchoolEvent.self)
    }

    static func one(_ id: UUID, in tx: borrowing Transaction) throws -> SchoolEvent? { try found("id = \(id)", in: tx).first }

    private static func isHeld(by school: UUID?) -> SQL { school.map { "school_id = \($0)" } ?? "true" }

    /// Returns upcoming and ongoing events, soonest first, with cancelled ones so that nobody comes in vain.
    ///
    /// - Parameter school: nil for all schools.
    static func coming(of school: UUID?, at now: Date, in tx: borrowing Transaction) throws -> [SchoolEvent] {
        try found("ends_at > \(now) and \(isHeld(by: school)) order by begins_at, id limit 100", in: tx)
    }

    /// What has taken place, the last one first.
    static func past(of school: UUID?, at now: Date, in tx: borrowing Transaction) throws -> [SchoolEvent] {
        try found(
            """
            ends_at <= \(now) and cancelled_at is null and \(isHeld(by: school))
            order by ends_at desc, id limit 30
            """, in: tx)
    }

    /// Schools that have held something, or will.
    static func schools(in tx: borrowing Transaction) throws -> [UUID] {
        // From one school to the next, past all its events.
        try tx.rows(
            """
            with recursive holder as (
                (select school_id from school_event order by school_id limit 1)
                union all
                select next.school_id from holder h cross join lateral (
                    select school_id from school_event where school_id > h.school_id order by school_id limit 1) next)
            select school_id from holder
            """, as: UUID.self)
    }

    func hold(by person: UUID, in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into school_event (id, school_id, written_by, title, body, place, people, begins_at, ends_at)
            values (\(id), \(schoolID), \(person), \(facts.title), \(facts.text), \(facts.place), \(facts.people), \(facts.begins),
                \(facts.ends))
            on conflict (id) do nothing
            """)
    }

    /// - Returns: false for one that was cancelled, and where nothing is new.
    @discardableResult
    static func change(_ id: UUID, to facts: Facts, in tx: borrowing Transaction) throws -> Bool {
        try tx.execute(
            """
            update school_event set title = \(facts.title), body = \(facts.text), place = \(facts.place), people = \(facts.people),
                begins_at = \(facts.begins), ends_at = \(facts.ends), version = version + 1, changed_at = now()
            where id = \(id) and cancelled_at is null and (title, body, place, people, begins_at, ends_at) is distinct from
                (\(facts.title), \(facts.text), \(facts.place), \(facts.people), \(facts.begins), \(facts.ends))
            """) == 1
    }

    static func cancel(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update school_event set cancelled_at = \(now), version = version + 1 where id = \(id) and cancelled_at is null")
    }
}

extension SchoolEvent: Record {
    init(row: DatabaseRow) throws {
        let facts = try Facts(
            title: row["title"], text: row["body"], place: row["place"], people: row["people"], begins: row["begins_at"],
            ends: row["ends_at"])
        try self.init(
            id: row["id"], schoolID: row["school_id"], facts: facts, version: row["version"], isCancelled: row["is_cancelled"],
            changedAt: row["changed_at"])
    }
}
