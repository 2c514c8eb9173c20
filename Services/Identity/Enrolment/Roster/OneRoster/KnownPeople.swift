import Events
import Foundation
import Kernel
import Postgres

/// The stored data of a school's people, which fill the gaps of a OneRoster ZIP so that an import erases nothing.
struct KnownPeople: Sendable {
    struct Person: Sendable {
        /// The ID of the person's present account, after any merge.
        let id: UUID
        let number: String?
        let kind: String
        let gender: Gender?
        let birthDate: Day?
        let className: ClassName?
        let room: String
        /// The contacts that the school's lists last gave.
        let contact: RosterContact
    }

    struct Post: Sendable {
        let role: String
        let className: ClassName?
        let subject: String
    }

    /// The people by account ID; a merged account has an entry for each original.
    private(set) var byID: [UUID: [Person]] = [:]
    private(set) var byNumber: [String: Person] = [:]
    /// Each guardian's relation to a child, keyed by `[guardian, child]`.
    private(set) var relations: [[UUID]: String] = [:]
    private(set) var posts: [UUID: [Post]] = [:]

    /// Creates the empty value, for a school without people.
    init() {}

    init(of school: UUID, in transaction: borrowing Transaction) throws {
        let ties = try transaction.rows(
            """
            select g.guardian_id, g.child_id, coalesce(g.relation, '') from guardianship g join pupil u on u.person_id = g.child_id
            where u.school_id = \(school) and not g.ended
            """, as: UUID.self, UUID.self, String.self)
        for (guardian, child, relation) in ties { relations[[guardian, child]] = relation }
        let held = try transaction.records(
            """
            select r.person_id, r.role, coalesce(r.subject, '') as subject, k.grade, k.letter
            from role_held r left join class k on k.id = r.class_id where r.school_id = \(school) and not r.ended order by r.id
            """
        ) { row in
            let post = try Post(role: row["role"], className: row.optionalClassName(), subject: row["subject"])
            return (try row["person_id", as: UUID.self], post)
        }
        for (person, post) in held { posts[person, default: []].append(post) }
        let pupils = try transaction.rows("select person_id from pupil where school_id = \(school)", as: UUID.self)
        let ids = pupils + ties.map(\.0) + held.map(\.0)
        let people = try transaction.records(
            """
            select coalesce(p.merged_into, p.id) as id, \(ListNumbers.number(at: [school])) as roster_number,
                p.kind, p.gender, p.birth_on, coalesce(p.room, '') as room,
                k.grade, k.letter, coalesce(c.roster_line, '') as contact
            from person p left join pupil u on u.person_id = p.id and not u.ended left join class k on k.id = u.class_id
                left join contact c on c.person_id = p.id
            where p.id = any(\(ids)) or p.merged_into = any(\(ids)) order by p.merged_into nulls first, p.id
            """
        ) { row in
            try Person(
                id: row["id"], number: row["roster_number"], kind: row["kind"], gender: Gender(rawValue: row["gender"]),
                birthDate: row["birth_on"], className: row.optionalClassName(), room: row["room"],
                contact: RosterContact(fingerprint: row["contact"]))
        }
        byID = Dictionary(grouping: people, by: \.id)
        for person in people {
            if let number = person.number { byNumber[number] = person }
        }
    }
}
