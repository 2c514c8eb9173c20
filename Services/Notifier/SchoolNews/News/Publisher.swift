import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The source of a news story (SE-22): an organisation, or an authority that has no account of its own.
struct Publisher: Sendable, Hashable {
    enum Kind: String, Sendable {
        case organisation
        case authority
        case regionalOperator
    }

    let id: UUID
    let kind: Kind
    let name: String

    /// An authority is identified by its folded name. One that has news keeps the identifier of that news, which earlier versions
    /// derived without joining letters with their accents.
    static func authority(_ kind: Kind, _ name: String, in tx: borrowing Transaction) throws -> Publisher {
        let words = name.foldedLine
        let known = try all(in: tx).first { $0.kind == kind && $0.name.foldedLine == words }
        return Publisher(id: known?.id ?? .derived(from: nobody, "\(kind.rawValue) \(words)"), kind: kind, name: name)
    }

    private static let nobody = UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0))

    /// Returns all publishers that have news: authorities before organisations, each sorted by name.
    static func all(in tx: borrowing Transaction) throws -> [Publisher] {
        // From one publisher's newest story to the next publisher's, past all others.
        let newest: SQL = "select publisher_id, publisher_kind, publisher_name from news_story where withdrawn_at is null"
        let order: SQL = "order by publisher_id desc, id desc limit 1"
        let found = try tx.records(
            """
            with recursive publisher as (
                (\(newest) \(order))
                union all
                select next.* from publisher p cross join lateral (\(newest) and publisher_id < p.publisher_id \(order)) next)
            select publisher_id, publisher_kind, publisher_name from publisher
            """, as: Publisher.self)
        return try named(found, in: tx).sorted { $0.place < $1.place }
    }

    /// The sort key.
    private var place: (Int, String, String) { (kind == .organisation ? 1 : 0, name, id.text) }

    /// Returns the publishers with each school's current name.
    static func named(_ publishers: [Publisher], in tx: borrowing Transaction) throws -> [Publisher] {
        let schools = Set(publishers.filter { $0.kind == .organisation }.map(\.id))
        let names = Dictionary(try Directory.schools(Array(schools), in: tx).map { ($0.id, $0.name) }, uniquingKeysWith: { $1 })
        return publishers.map { Publisher(id: $0.id, kind: $0.kind, name: names[$0.id] ?? $0.name) }
    }
}

extension Publisher: Record {
    init(row: DatabaseRow) throws {
        try self.init(id: row["publisher_id"], kind: Kind(rawValue: row["publisher_kind"]) ?? .organisation, name: row["publisher_name"])
    }
}

/// In whose name somebody may publish news and events.
struct PublishingRight: Sendable {
    let schools: [SchoolRecord]
    /// The operator of the system writes for the authorities, which have no cabinet.
    let isForAuthorities: Bool

    init(of viewer: Viewer, in tx: borrowing Transaction) throws {
        schools = try Directory.schools(of: viewer, .publishNews, in: tx)
        isForAuthorities = try Directory.roles(of: viewer.personID, in: tx).contains { $0.role == .operatorOfSystem }
    }

    func holds(for school: UUID) -> Bool { schools.contains { $0.id == school } }
}
