import Events
import Foundation
import Kernel
import Postgres

/// A row of `notice` inside the JSON of another statement.
struct ListedNotice: Codable, Sendable {
    /// Holds nothing where the facts are damaged, so that the rest of the list stays readable.
    private struct Facts: Codable, Sendable {
        let stored: StoredFacts?

        init(from decoder: any Decoder) { stored = try? StoredFacts(from: decoder) }

        func encode(to encoder: any Encoder) throws { try stored.encode(to: encoder) }
    }

    static let json: SQL = """
        jsonb_build_object('id', id, 'childID', child_id, 'schoolID', school_id, 'day', day, 'at', extract(epoch from happened_at),
            'kind', kind, 'audience', audience, 'topic', topic, 'facts', facts, 'version', version)
        """

    private let id: UUID
    private let childID: UUID
    private let schoolID: UUID?
    private let day: Day
    private let at: TimeInterval
    private let kind: String
    private let audience: String
    private let topic: String
    private let facts: Facts?
    private let version: Int64

    /// Nil for a notice that is damaged, or that only a newer version can read.
    var notice: Notice? {
        guard let kind = Notice.Kind(rawValue: kind), let audience = Notice.Audience(rawValue: audience),
            let topic = Topic(rawValue: topic), let facts = try? facts?.stored?.facts(of: kind)
        else { return nil }
        return Notice(
            id: id, childID: childID, schoolID: schoolID, day: day, at: Date(timeIntervalSince1970: at), audience: audience, topic: topic,
            facts: facts, version: version)
    }
}
