import Events
import Foundation
import Kernel
import Postgres
import Tables
import Web

/// The posts of a staff list for which no role is known. The preview asks, and the school keeps the answer.
struct UnknownPosts: Sendable {
    /// The preview's form.
    struct Question: Encodable, Sendable {
        let address: String
        let fields: [Field]
        /// Whether a post has no role yet, so that its rows are refused.
        let isOpen: Bool
    }

    private struct Post: Sendable {
        let key: String
        /// As the list first writes it.
        let title: String
        let chosen: Role?
        let input: Input<Role>
    }

    /// A class teacher needs a class, and a role that administers is given only by its own name.
    private static let roles: [Role] =
        [.employee] + Role.ofSchools.filter { !(Role.administering + [.classTeacher, .employee]).contains($0) }
    /// A list with more has something else in that column.
    private static let maximumAsked = 40
    static let role: Input<Role> = Input.choice("role-{row}", of: roles)

    private let school: UUID
    private var posts: [Post] = []

    init(in roster: Roster, at school: UUID) {
        self.school = school
        var seen: Set<String> = [""]
        let rows: [Table.Row] = roster.tables.filter { $0.kind.name == RosterKind.staff.rawValue }.flatMap(\.rows)
        // A signature below the list names nobody, and an overlong cell is refused for its length.
        for row in rows where !row["given_name"].isEmpty && row["role"].count <= 200 {
            for title in RoleTitle.posts(in: row["role"]) where posts.count < Self.maximumAsked {
                let key: String = RoleTitle.key(of: title)
                guard seen.insert(key).inserted, RoleTitle.read(title) == nil else { continue }
                let input: Input<Role> = Self.role.row(UUID.derived(from: school, key).text)
                posts.append(Post(key: key, title: title, chosen: roster.posts[key], input: input))
            }
        }
    }

    /// Returns the roles that a school has chosen, by `RoleTitle.key(of:)`.
    static func chosen(at school: UUID, in transaction: borrowing Transaction) throws -> [String: Role] {
        let rows: [(String, String)] = try transaction.rows(
            "select post, role from post_role where school_id = \(school)", as: String.self, String.self)
        return Dictionary(rows) { first, _ in first }.compactMapValues(Role.init(rawValue:))
    }

    /// Returns the form, with the least of the roles proposed; nil when every post is known.
    func question(sentTo address: String, _ visit: Visit) -> Question? {
        guard !posts.isEmpty else { return nil }
        let form = FormRenderer(for: visit, typed: nil)
        let choices: [(value: Role, title: String)] = Self.roles.map { ($0, visit.tr($0.english)) }
        return Question(
            address: address,
            fields: posts.map { form.field($0.input, $0.chosen ?? .employee, among: choices, label: $0.title) },
            isOpen: posts.contains { $0.chosen == nil })
    }

    /// Stores the roles of the posts that the form names.
    func store(_ reader: FormReader, in transaction: borrowing Transaction) throws {
        let answered: [Post] = posts.filter { reader.has($0.input) }
        let roles: [String] = try answered.map { try reader.read($0.input).rawValue }
        try transaction.execute(
            """
            insert into post_role (school_id, post, role)
            select \(school), t.post, t.role
            from unnest(\(answered.map(\.key))::text[], \(roles)::text[]) as t (post, role)
            on conflict (school_id, post) do update set role = excluded.role
            """)
    }
}
