import Foundation
import Kernel
import Postgres

/// The office's entry that a parent has no rights to a child from a day on.
struct RightsEnding: Record, Sendable {
    /// The kinds of document that end a parent's rights.
    enum PaperKind: String, CaseIterable, Sendable {
        case court
        case authority
        case other

        /// The English title, whose Russian is in the catalogue.
        var title: String {
            switch self {
            case .court: "Court decision"
            case .authority: "Act of the guardianship authority"
            case .other: "Another document"
            }
        }
    }

    let id: UUID
    let guardianID: UUID
    let childID: UUID
    /// The first day without rights.
    let from: Day
    let paperKind: PaperKind
    let paperNumber: String
    let paperDay: Day
    let enteredBy: UUID
    let wasPrimary: Bool
    /// The class into which the parent had asked to move the child, if the entry has withdrawn that request.
    let askedClassID: UUID?

    init(row: DatabaseRow) throws {
        id = try row["id"]
        guardianID = try row["guardian_id"]
        childID = try row["child_id"]
        from = try row["from_on"]
        paperKind = try PaperKind(rawValue: row["paper_kind"]) ?? .other
        paperNumber = try row["paper_number"]
        paperDay = try row["paper_on"]
        enteredBy = try row["entered_by"]
        wasPrimary = try row["was_primary"]
        askedClassID = try row["asked_class_id"]
    }

    /// Returns the entry about a parent and a child that is not cancelled.
    static func standing(of parent: UUID, about child: UUID, in tx: borrowing Transaction) throws -> RightsEnding? {
        try tx.records(
            """
            select id, guardian_id, child_id, from_on, paper_kind, paper_number, paper_on, entered_by,
                was_primary, asked_class_id
            from rights_ending where guardian_id = \(parent) and child_id = \(child) and cancelled_at is null
            """, as: RightsEnding.self
        ).first
    }

    /// Locks the child's row, at which all changes of his entries meet, and returns his school.
    static func lock(child: UUID, in tx: borrowing Transaction) throws -> UUID? {
        try tx.first("select school_id from pupil where person_id = \(child) for update", as: UUID.self)
    }

    /// Returns the parent and the adults whom he has invited, whose last days depend on this entry.
    func concerned(in tx: borrowing Transaction) throws -> Set<UUID> {
        let invited: [UUID] = try tx.rows(
            "select guardian_id from guardianship where child_id = \(childID) and granted_by = \(guardianID)",
            as: UUID.self)
        return Set(invited + [guardianID])
    }
}
