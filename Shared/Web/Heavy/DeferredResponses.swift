import Crypto
import Directory
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
public import Postgres
import Synchronization

/// Stores the progress and the responses of requests that are answered in the background, so that every replica can show them.
public struct DeferredResponses: Sendable {
    enum State: Sendable {
        case running(WorkProgress.State)
        case answered(Answer)
        /// The process that worked on it has ended.
        case interrupted
    }

    /// Collects the body of a response.
    private final class Collector: ResponseBodyWriter, Sendable {
        let data: Mutex<Data> = Mutex<Data>(Data())

        func write(_ buffer: ByteBuffer) { data.withLock { $0.append(contentsOf: buffer.readableBytesView) } }
        func finish(_ trailingHeaders: HTTPFields?) {}
    }

    /// The query parameter that names a deferred response.
    static let query: String = "deferred"
    private static let storedHeaders: [HTTPField.Name] = [.contentType, .contentDisposition, .location, .retryAfter]
    private static let isAlive: SQL = "seen_at > now() - interval '60 seconds'"

    private let database: Database

    public init(_ database: Database) { self.database = database }

    /// Deletes the responses that are older than an hour, since they may name people.
    public func deleteOld() async throws {
        try await Batches(size: 100).delete(from: "web_deferred_response", where: "seen_at < now() - interval '1 hour'", in: database)
    }

    /// Records that a request will be answered later, and returns the identifier of its response.
    func begin(_ visit: Visit, at address: String) async throws -> UUID {
        let id: UUID = UUID()
        try await database.execute(
            "insert into web_deferred_response (id, audience, request) values (\(id), \(Self.audience(visit)), \(Self.key(visit, address)))"
        )
        return id
    }

    /// Returns the response that is being made for the same user at the same address, if there is one.
    func running(like visit: Visit, at address: String) async throws -> UUID? {
        try await database.rows(
            "select id from web_deferred_response where request = \(Self.key(visit, address)) and status is null and \(Self.isAlive)",
            as: UUID.self
        ).first
    }

    func report(_ progress: WorkProgress.State, of id: UUID) async throws {
        try await database.execute(
            """
            update web_deferred_response
            set seen_at = now(), is_waiting = \(progress.isWaiting), rows_in_all = \(progress.rows), rows_done = \(progress.done)
            where id = \(id) and status is null
            """)
    }

    func finish(_ id: UUID, with response: Response) async throws {
        let collector: Collector = Collector()
        try await response.body.write(collector)
        let body: Data = collector.data.withLock { $0 }
        let headers: HTTPFields = HTTPFields(response.headers.filter { Self.storedHeaders.contains($0.name) })
        try await database.execute(
            """
            update web_deferred_response set seen_at = now(), status = \(response.status.code), headers = \(JSON(headers)), body = \(body)
            where id = \(id)
            """)
    }

    /// Returns the state of a response; nil if it has been deleted, or is for another user or path.
    func state(of id: UUID, for visit: Visit) async throws -> State? {
        try await database.records(
            """
            select is_waiting, rows_in_all, rows_done, status, headers, body, \(Self.isAlive) as is_alive
            from web_deferred_response where id = \(id) and audience = \(Self.audience(visit))
                and (status is null or seen_at > now() - interval '1 hour')
            """
        ) { row -> State in
            guard let status: Int = try row["status", as: Int?.self] else {
                guard try row["is_alive", as: Bool.self] else { return .interrupted }
                return try .running(WorkProgress.State(isWaiting: row["is_waiting"], rows: row["rows_in_all"], done: row["rows_done"]))
            }
            let headers: HTTPFields = try row["headers", as: JSON<HTTPFields>.self].value
            let body: Answer.Body = try headers[.contentType].map { try Answer.Body.bytes(row["body"], type: $0) } ?? Answer.Body.none
            return .answered(Answer(status: HTTPResponse.Status(code: status), body: body, fields: headers))
        }.first
    }

    private static func audience(_ visit: Visit) -> Data {
        // A file made for HEAD is not logged as a download, so GET must not receive it.
        hash("\(visit.viewer.personID) \(visit.method == .head) \(visit.path)")
    }

    private static func key(_ visit: Visit, _ address: String) -> Data {
        hash("\(visit.viewer.personID) \(visit.method == .head) \(visit.language) \(visit.wantsJSON) \(address)")
    }

    private static func hash(_ text: String) -> Data { Data(SHA256.hash(data: Data(text.utf8))) }
}
