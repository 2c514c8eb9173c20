import Directory
import Foundation
import Kernel
import Postgres
import Web

/// A child's allergy or special diet (BY-07). It is stored by child, so it survives a change of class or school.
struct Diet: Sendable, Equatable {
    enum Kind: String, Sendable, CaseIterable {
        case allergy
        case diet
    }

    let id: UUID
    let personID: UUID
    let kind: Kind
    let what: String
    let until: Day?
    let saidBy: UUID
    let saidAt: Date
    let isConfirmed: Bool

    private static func found(_ condition: SQL, in transaction: borrowing Transaction) throws -> [Diet] {
        try transaction.records(
            """
            select id, person_id, kind, what, until_on, said_by, said_at, confirmed_at is not null as is_confirmed from diet
            where ended_at is null and \(condition) order by kind, said_at, id
            """, as: Diet.self)
    }

    /// The diets of these children on a day, without those whose consent about health was withdrawn.
    static func of(_ children: [UUID], on day: Day, in transaction: borrowing Transaction) throws -> [UUID: [Diet]] {
        guard !children.isEmpty else { return [:] }
        let condition: SQL = """
            person_id = any(\(children)) and (until_on is null or until_on >= \(day))
                and not exists (select from health_consent c where c.person_id = diet.person_id and not c.holds)
            """
        return Dictionary(grouping: try found(condition, in: transaction), by: \.personID)
    }

    /// Returns a child's diets on a day for the family, which needs no consent to read them.
    static func forFamily(of child: UUID, on day: Day, in transaction: borrowing Transaction) throws -> [Diet] {
        try found("person_id = \(child) and (until_on is null or until_on >= \(day))", in: transaction)
    }

    /// Returns the diet's label («аллергия: орехи»), marked as the parents' word until the nurse confirms it.
    func words(_ visit: Visit) -> String {
        let text = kind == .allergy ? visit.tr("allergy: %@", what) : visit.tr("diet: %@", what)
        return isConfirmed ? text : visit.tr("%@ (as the parents say)", text)
    }
}

extension Diet: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], personID: row["person_id"], kind: Kind(rawValue: row["kind"]) ?? .diet, what: row["what"],
            until: row["until_on"], saidBy: row["said_by"], saidAt: row["said_at"], isConfirmed: row["is_confirmed"])
    }
}

/// Adds, confirms and ends diets: the family or the nurse adds one, the nurse confirms it, either ends it.
struct ChangeDiets {
    /// How many diets one child may have at a time.
    static let maximumCount = 20
    static let maximumLength = 120

    enum Refused: Error, Equatable {
        case tooMany
        case noConsent
    }

    let child: UUID
    let by: UUID
    /// A diet that a nurse enters is confirmed at once.
    let isNurse: Bool

    /// - Throws: `Refused`.
    func say(
        _ id: UUID, _ kind: Diet.Kind, _ what: String, until: Day?, in transaction: borrowing Transaction, at now: Date
    ) throws {
        guard try !HealthConsent.isTakenBack(for: child, in: transaction) else { throw Refused.noConsent }
        let zone = try Directory.child(child, in: transaction).map { try Directory.zone(of: $0.schoolID, in: transaction) }
        let held = try Diet.forFamily(of: child, on: (zone ?? .moscow).day(of: now), in: transaction)
        guard held.count(where: { $0.id != id }) < Self.maximumCount else { throw Refused.tooMany }
        try transaction.execute(
            """
            insert into diet (id, person_id, kind, what, until_on, said_by, said_at, confirmed_by, confirmed_at)
            values (\(id), \(child), \(kind.rawValue), \(what), \(until), \(by), \(now), \(isNurse ? by : nil), \(isNurse ? now : nil))
            on conflict (id) do nothing
            """)
    }

    func confirm(_ id: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute(
            """
            update diet set confirmed_by = \(by), confirmed_at = \(now)
            where id = \(id) and person_id = \(child) and confirmed_at is null and ended_at is null
            """)
    }

    func end(_ id: UUID, in transaction: borrowing Transaction, at now: Date) throws {
        try transaction.execute("update diet set ended_at = \(now) where id = \(id) and person_id = \(child) and ended_at is null")
    }
}
