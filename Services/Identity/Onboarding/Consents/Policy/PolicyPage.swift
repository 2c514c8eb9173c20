import Foundation
import Kernel
import Postgres
import Web

/// A school's policy on personal data, which anybody may read; without a school, the list of those that have one.
struct PolicyPage: Page {
    struct Policy: Encodable, Sendable {
        let name: String
        let address: String
        let responsible: String
        let paragraphs: [String]
        let link: String?
    }

    struct School: Encodable, Sendable {
        let name: String
        let address: String
    }

    static let template: String = "consents/policy"
    static let school: Input<UUID?> = Input.identifier("school").optional

    let title: String
    let section: String = "profile"
    let policy: Policy?
    let schools: [School]

    static func address(of school: UUID) -> String { Routes.address("/identity/privacy", query: ["school": school]) }

    init(for visit: Visit, _ database: Database) async throws {
        let asked: UUID? = visit.query(Self.school)
        let (found, listed) = try await database.read { tx -> (DataPolicy?, [(UUID, String)]) in
            if let asked { return (try DataPolicy.of(asked, in: tx), []) }
            let all: [(UUID, String)] = try tx.rows(
                """
                select id, name from school s where not ended and exists (select from data_policy where school_id = s.id)
                order by name, id
                """, as: UUID.self, String.self)
            return (nil, all)
        }
        title = visit.tr("Personal data")
        policy = found.map {
            Policy(
                name: $0.name, address: $0.address, responsible: $0.responsible,
                paragraphs: $0.text.split(whereSeparator: \.isNewline).map(String.init), link: $0.link)
        }
        schools = listed.map { School(name: $0.1, address: Self.address(of: $0.0)) }
    }
}
