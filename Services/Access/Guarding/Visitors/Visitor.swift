import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Somebody who does not belong to the school and comes to it: a parent to the class teacher, a craftsman for a week.
struct Visitor: Sendable, Equatable {
    /// A visitor's details, entered by the announcing staff member or by the guard.
    struct Facts: Sendable, Equatable {
        let name: String
        var purpose = ""
        /// The identity document shown at the door; only where the school's rules ask for it.
        var document = ""
        /// The staff member being visited; nil for nobody in particular.
        var host: UUID?
        let from: Day
        let until: Day
        var begins: TimeOfDay?
        var ends: TimeOfDay?
    }

    let id: UUID
    let schoolID: UUID
    /// The number on the visitor's pass.
    let number: String
    let facts: Facts
    let announcedBy: UUID
    let isCancelled: Bool
    /// The visitor's last entry on the queried day; `leftAt` is the exit after it.
    let enteredAt: Date?
    let leftAt: Date?

    var isInside: Bool { enteredAt != nil && leftAt == nil }

    /// Whether the guard still expects the visitor:
    /// one announced for several days may return, a one-day visitor does not.
    var isAwaited: Bool {
        guard !isInside, !isCancelled else { return false }
        return enteredAt == nil || facts.from < facts.until
    }

    /// Whether the viewer is this visitor's host or announcer, and still works at the school.
    func concerns(_ viewer: Viewer, in tx: borrowing Transaction) throws -> Bool {
        guard facts.host == viewer.personID || announcedBy == viewer.personID else { return false }
        return try Directory.workplaces(of: viewer, .announceVisitors, in: tx).contains(schoolID)
    }

    /// Whether the visitor is still inside after the announced end of the visit.
    func isOverdue(at now: Date, in zone: SchoolZone) -> Bool {
        guard isInside, let ends = facts.ends else { return false }
        return zone.timeOfDay(of: now) > ends
    }

    // MARK: - Kept

    private static func found(_ condition: SQL, on day: Day, in tx: borrowing Transaction) throws -> [Visitor] {
        try tx.records(query(where: condition, on: day), as: Visitor.self)
    }

    private static func query(where condition: SQL, on day: Day) -> SQL {
        """
        select v.id, v.school_id, v.number, v.full_name, v.purpose, v.document, v.host_person_id, v.from_on, v.until_on, v.begins,
            v.ends, v.announced_by, v.cancelled_at is not null as is_cancelled, came.entered_at, came.left_at
        from visitor v left join lateral (
            select entered_at, left_at from visit where visitor_id = v.id and day = \(day) order by entered_at desc limit 1
        ) came on true
        where \(condition)
        order by v.from_on, v.begins nulls last, \(SQL.nameOrder(text: "v.full_name")), v.id
        """
    }

    /// Everybody whom a school expects on a day, and everybody who came.
    static func all(at school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [Visitor] {
        try tx.records(query(at: school, on: day), as: Visitor.self)
    }

    static func query(at school: UUID, on day: Day) -> SQL {
        let isExpected: SQL = """
            v.school_id = \(school) and \(day) between v.from_on and v.until_on and (v.cancelled_at is null or came.entered_at is not null)
            """
        return query(where: isExpected, on: day)
    }

    /// Returns the visitors in the building, for the guard in the evening and for the roll call after an evacuation.
    static func inside(school: UUID, on day: Day, in tx: borrowing Transaction) throws -> [Visitor] {
        try all(at: school, on: day, in: tx).filter(\.isInside)
    }

    /// Returns the visitors that a person hosts or has announced, from a day on.
    static func of(_ person: UUID, from day: Day, in tx: borrowing Transaction) throws -> [Visitor] {
        try found(
            """
            (v.host_person_id = \(person) or v.announced_by = \(person)) and v.until_on >= \(day)
                and (v.cancelled_at is null or came.entered_at is not null)
            """, on: day, in: tx)
    }

    static func visitor(_ id: UUID, on day: Day, in tx: borrowing Transaction) throws -> Visitor? {
        try found("v.id = \(id)", on: day, in: tx).first
    }

    /// The school of a visitor; nil when there is no such one.
    static func school(of id: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from visitor where id = \(id)", as: UUID.self)
    }
}

extension Visitor: Record {
    init(row: DatabaseRow) throws {
        let facts = try Facts(
            name: row["full_name"], purpose: row["purpose"], document: row["document"], host: row["host_person_id"], from: row["from_on"],
            until: row["until_on"], begins: row["begins"], ends: row["ends"])
        try self.init(
            id: row["id"], schoolID: row["school_id"], number: row["number"], facts: facts, announcedBy: row["announced_by"],
            isCancelled: row["is_cancelled"], enteredAt: row["entered_at"], leftAt: row["left_at"])
    }
}
