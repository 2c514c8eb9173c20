import Foundation
import Kernel
import Postgres

/// A person at the school with the same name as one being added; the form asks about them to avoid a duplicate.
struct Namesake: Sendable, Equatable {
    let id: UUID
    let name: PersonName
    let birthDate: Day?
    /// A pupil's class, or the last class of a pupil who has left.
    let className: ClassName?
    /// Whether this is a pupil who has left, or a staff member with no role left at the school.
    let hasLeft: Bool

    /// The user's answer to whether the new person is one of the namesakes.
    enum Answer: Sendable, Equatable {
        case notAsked
        case somebodyElse
        /// The person is the namesake with this ID, who is coming back.
        case returns(UUID)

        init(_ text: String?) {
            switch text {
            case nil, "": self = .notAsked
            case "other": self = .somebodyElse
            case let id?: self = UUID(uuidString: id).map { .returns($0) } ?? .notAsked
            }
        }
    }

    /// Pupils of the school, or people with a role there, who have this surname and name, whatever their patronymic.
    static func find(_ name: PersonName, kind: String, at school: UUID, in transaction: borrowing Transaction) throws -> [Namesake] {
        let key = "\(name.surname) \(name.given)"
        let whole = SQL.folded("\(key)::text")
        let beginning = SQL.folded("\(FindPeople.literal(key) + " %")::text")
        return try transaction.records(
            """
            select p.id, p.surname, p.given_name, p.patronymic, p.birth_on, k.grade, k.letter,
                   p.ended or u.person_id is null
                       and not exists (select from role_held r where r.person_id = p.id and r.school_id = \(school) and not r.ended) as gone
            from person p left join pupil u on u.person_id = p.id left join class k on k.id = u.class_id
            where p.kind = \(kind) and p.merged_into is null
              and (p.search_name = \(whole) or p.search_name like \(beginning))
              and p.id = any(array(
                  select person_id from pupil where school_id = \(school)
                  union all select person_id from role_held where school_id = \(school)))
            order by gone, \(SQL.nameOrder(of: "p")), p.id limit 12
            """
        ) { row in
            try Namesake(
                id: row["id"], name: row.name(), birthDate: row["birth_on"], className: row.optionalClassName(), hasLeft: row["gone"])
        }
    }
}
