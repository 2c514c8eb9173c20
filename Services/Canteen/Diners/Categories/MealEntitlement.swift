import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A document that entitles a child to a free-meal category for a term.
struct MealEntitlement: Sendable, Equatable {
    let id: UUID
    let categoryID: UUID
    let schoolID: UUID
    let personID: UUID
    var documentKind: String
    var documentNumber: String
    var validFrom: Day
    /// The last day; nil for a document without a term.
    var validUntil: Day?
    /// Whether staff ended the document before its term was over.
    var isStopped = false
    /// Whether the document was deleted as a mistake, and so is valid on no day.
    var isDeleted = false
    var version: Int64 = 0

    /// How many days before a document's last day the family is warned.
    static let daysOfWarning = 14

    var lastDay: Day { validUntil ?? Day.range.upperBound }

    /// Returns a document's number without a leading «№», which pages add themselves.
    static func bare(_ number: String) -> String { String(number.drop { $0 == "№" || $0.isWhitespace }) }

    func overlaps(_ other: MealEntitlement) -> Bool { validFrom <= other.lastDay && other.validFrom <= lastDay }

    func changed(_ edit: EntitlementEdit? = nil) -> MealEntitlementChanged {
        MealEntitlementChanged(
            entitlementID: id, version: version, categoryID: categoryID, personID: personID, schoolID: schoolID, validFrom: validFrom,
            validUntil: validUntil, ended: isDeleted, edit: edit)
    }

    /// Returns a category's documents, of all children or of one, oldest first.
    static func all(in category: UUID, of child: UUID? = nil, in transaction: borrowing Transaction) throws -> [MealEntitlement] {
        try found(
            "category_id = \(category) and (\(child)::uuid is null or person_id = \(child)) and not ended order by valid_from, id",
            in: transaction)
    }

    /// Returns a child's documents in all categories of a school, oldest first.
    static func all(of child: UUID, at school: UUID, in transaction: borrowing Transaction) throws -> [MealEntitlement] {
        try found("person_id = \(child) and school_id = \(school) and not ended order by valid_from, id", in: transaction)
    }

    /// Returns a document by its id; nil if it belongs to another category or was deleted.
    static func one(_ id: UUID, in category: UUID, in transaction: borrowing Transaction) throws -> MealEntitlement? {
        try found("id = \(id) and category_id = \(category) and not ended", in: transaction).first
    }

    static func told(_ page: KeysetPage, in transaction: borrowing Transaction) throws -> [MealEntitlementChanged] {
        try found(page.rows(by: "id"), in: transaction).map { $0.changed() }
    }

    /// Locks and returns the documents that ended before a day.
    ///
    /// A document ends with its term or its category, when the child leaves, or when it is deleted as a mistake.
    static func over(before day: Day, limit: Int, in transaction: borrowing Transaction) throws -> [MealEntitlement] {
        let away = try found(
            """
            valid_from < \(day) and not exists (
                select from \(Directory.peopleOfSchools) p
                where p.person_id = meal_entitlement.person_id and p.school_id = meal_entitlement.school_id)
            """, in: transaction)
        let stays = Dictionary(grouping: try Directory.stays(ofPupils: Array(Set(away.map(\.personID))), in: transaction), by: \.personID)
        let left = away.filter { one in
            let last = stays[one.personID]?.last { $0.schoolID == one.schoolID }
            return (last?.until ?? day) < day
        }
        return try found(
            """
            id = any(\(left.map(\.id))) or least(
                valid_until, case when ended then entered_at::date end,
                (select c.valid_until from meal_category c where c.id = meal_entitlement.category_id)
            ) < \(day)
            limit \(limit) for update skip locked
            """, in: transaction)
    }

    /// Stores and publishes the document without validation; `GiveCategory` has the rules.
    func save(by person: UUID?, in transaction: borrowing Transaction, outbox: Outbox) throws {
        var takesAway = isDeleted
        if isStopped, try Self.one(id, in: categoryID, in: transaction)?.isStopped == false { takesAway = true }
        var saved = self
        saved.version =
            try transaction.first(
                """
                insert into meal_entitlement as known
                    (id, category_id, school_id, person_id, document_kind, document_number, valid_from, valid_until, is_stopped, ended, entered_by)
                values (\(id), \(categoryID), \(schoolID), \(personID), \(documentKind), \(documentNumber), \(validFrom), \(validUntil),
                    \(isStopped), \(isDeleted), \(person))
                on conflict (id) do update set document_kind = excluded.document_kind, document_number = excluded.document_number,
                    valid_from = excluded.valid_from, valid_until = excluded.valid_until, is_stopped = excluded.is_stopped,
                    ended = excluded.ended, entered_by = excluded.entered_by, version = known.version + 1
                returning version
                """, as: Int64.self) ?? 1
        try StaleOrders.note(pupils: [saved.personID], in: transaction)
        try outbox.publish(saved.changed(EntitlementEdit(editID: .v7(), by: person, at: Date(), takesAway: takesAway)), in: transaction)
    }

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [MealEntitlement] {
        try transaction.records(
            """
            select id, category_id, school_id, person_id, document_kind, document_number, valid_from, valid_until, is_stopped, ended, version
            from meal_entitlement where \(condition)
            """
        ) { row in
            try MealEntitlement(
                id: row["id"], categoryID: row["category_id"], schoolID: row["school_id"], personID: row["person_id"],
                documentKind: row["document_kind"], documentNumber: row["document_number"], validFrom: row["valid_from"],
                validUntil: row["valid_until"], isStopped: row["is_stopped"], isDeleted: row["ended"], version: row["version"])
        }
    }
}
