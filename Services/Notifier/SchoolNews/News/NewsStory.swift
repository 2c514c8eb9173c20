import Foundation
import Kernel
import Postgres

/// A piece of news, which everybody who is signed in may read (SE-22).
struct NewsStory: Sendable, Equatable {
    let id: UUID
    var publisher: Publisher
    /// The school whose staff wrote the story and may withdraw it.
    let schoolID: UUID
    let writtenBy: UUID
    let title: String
    let text: String
    let publishedAt: Date
    let isWithdrawn: Bool
    /// Whether it stands on the school's public page as well (NT-08).
    var isPublic = false

    /// The number of stories on one page.
    static let page = 30

    private static func found(_ condition: SQL, _ limit: Int, in tx: borrowing Transaction) throws -> [NewsStory] {
        let stories = try tx.records(
            """
            select id, publisher_id, publisher_kind, publisher_name, school_id, written_by, title, body, published_at,
                withdrawn_at is not null as is_withdrawn, is_public
            from news_story where \(condition) order by id desc limit \(limit)
            """, as: NewsStory.self)
        return try zip(stories, Publisher.named(stories.map(\.publisher), in: tx)).map { story, publisher in
            var story = story
            story.publisher = publisher
            return story
        }
    }

    static func one(_ id: UUID, in tx: borrowing Transaction) throws -> NewsStory? { try found("id = \(id)", 1, in: tx).first }

    /// Returns a page of stories, newest first, plus one more if a next page exists.
    ///
    /// - Parameters:
    ///   - publisher: nil for all publishers.
    ///   - before: the last story of the previous page.
    static func all(of publisher: UUID?, before: UUID?, in tx: borrowing Transaction) throws -> [NewsStory] {
        let isHis: SQL = publisher.map { "publisher_id = \($0)" } ?? "true"
        let isEarlier: SQL = before.map { "id < \($0)" } ?? "true"
        return try found("withdrawn_at is null and \(isHis) and \(isEarlier)", page + 1, in: tx)
    }

    /// The news on a school's public page.
    static func open(of school: UUID, limit: Int, in tx: borrowing Transaction) throws -> [NewsStory] {
        try found("withdrawn_at is null and is_public and publisher_kind = 'organisation' and publisher_id = \(school)", limit, in: tx)
    }

    func publish(in tx: borrowing Transaction) throws {
        try tx.execute(
            """
            insert into news_story
                (id, publisher_id, publisher_kind, publisher_name, school_id, written_by, title, body, published_at, is_public)
            values (\(id), \(publisher.id), \(publisher.kind.rawValue), \(publisher.name), \(schoolID), \(writtenBy), \(title), \(text),
                \(publishedAt), \(isPublic))
            on conflict (id) do nothing
            """)
    }

    /// Withdraws a story; only those who may publish for its school still see it.
    static func withdraw(_ id: UUID, at now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("update news_story set withdrawn_at = \(now) where id = \(id) and withdrawn_at is null")
    }
}

extension NewsStory: Record {
    init(row: DatabaseRow) throws {
        try self.init(
            id: row["id"], publisher: Publisher(row: row), schoolID: row["school_id"], writtenBy: row["written_by"], title: row["title"],
            text: row["body"], publishedAt: row["published_at"], isWithdrawn: row["is_withdrawn"], isPublic: row["is_public"])
    }
}
