import Foundation
import Kernel
import Postgres

/// The parents of some children whose rights the office has ended or will end, and whom nothing may give them anew.
///
/// A list or a code can make a second account for the same person, so his present and former names are barred too.
struct EndedRights: Sendable {
    private struct Entry: Sendable {
        let guardianID: UUID
        let name: PersonName
        /// The child's present parents, who lose nothing by having the same name.
        let parents: [UUID]
    }

    private let entries: [UUID: [Entry]]

    init(about children: [UUID], in tx: borrowing Transaction) throws {
        let rows: [(UUID, [Entry])] = try tx.records(
            """
            select e.child_id, e.guardian_id, n.surname, n.given_name, n.patronymic,
                array(select g.guardian_id from guardianship g
                    where g.child_id = e.child_id and not g.ended and g.source <> 'family') as parents
            from rights_ending e cross join lateral (
                select surname, given_name, patronymic from person where id = e.guardian_id
                union select surname, given_name, patronymic from former_name where person_id = e.guardian_id) n
            where e.child_id = any(\(children)) and e.cancelled_at is null
            """
        ) { row in
            let entry: Entry = try Entry(guardianID: row["guardian_id"], name: row.name(), parents: row["parents"])
            return (try row["child_id", as: UUID.self], [entry])
        }
        entries = Dictionary(rows, uniquingKeysWith: +)
    }

    /// Returns whether an adult may not be given this child.
    ///
    /// - Parameters:
    ///   - person: the adult's account, or nil if he has none yet.
    ///   - name: the adult's name.
    ///   - child: the child to whom he would get access.
    func bar(_ person: UUID?, called name: PersonName, from child: UUID) -> Bool {
        (entries[child] ?? []).contains { entry in
            if let person, entry.parents.contains(person) { return false }
            return entry.guardianID == person || Self.agree(entry.name, name)
        }
    }

    /// Returns whether an adult who has an account may not be given one of these children.
    static func bar(_ person: UUID, fromAnyOf children: [UUID], in tx: borrowing Transaction) throws -> Bool {
        let ended: EndedRights = try EndedRights(about: children, in: tx)
        guard !ended.entries.isEmpty else { return false }
        let name: PersonName? = try tx.record(
            "select surname, given_name, patronymic from person where id = \(person)"
        ) { try $0.name() }
        guard let name else { return false }
        return children.contains { ended.bar(person, called: name, from: $0) }
    }

    /// Returns the children about whom an entry of the office stands for this account.
    static func children(of guardian: UUID, in tx: borrowing Transaction) throws -> Set<UUID> {
        let children: [UUID] = try tx.rows(
            "select child_id from rights_ending where guardian_id = \(guardian) and cancelled_at is null", as: UUID.self)
        return Set(children)
    }

    /// Returns whether two names may mean one person. A missing patronymic agrees with any.
    static func agree(_ one: PersonName, _ other: PersonName) -> Bool {
        guard one.listed.foldedLine == other.listed.foldedLine else { return false }
        guard let first = one.patronymic, let second = other.patronymic else { return true }
        return first.isEmpty || second.isEmpty || first.foldedLine == second.foldedLine
    }
}
