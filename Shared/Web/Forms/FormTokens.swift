public import Foundation
import HTTPTypes
import Hummingbird
public import Postgres

/// Lets an API client address what it created by the form's `id` token, though the real id differs (`Form.newID`).
public enum FormTokens {
    /// How many things of one token are tried, the oldest first: several schools may have sent the same.
    private static let maximumTried = 3

    /// Records the token of a form that an API client has sent; a browser follows the redirect and needs none.
    ///
    /// - Parameters:
    ///   - form: the form with the token.
    ///   - id: the id of what the form has created.
    ///   - parameter: what paths call such a thing: `lesson` for `/journal/lessons/{lesson}`.
    ///   - visit: the request that sent the form.
    ///   - transaction: the one in which the thing is created.
    public static func note(
        _ form: Form, made id: UUID, as parameter: String, _ visit: Visit, in transaction: borrowing Transaction
    ) throws {
        guard isProgram(visit.head), let token = form["id"].flatMap({ UUID(uuidString: $0) }), token != id else { return }
        try transaction.execute(
            "insert into web_form_token (token, parameter, made_id) values (\(token), \(parameter), \(id)) on conflict do nothing")
    }

    /// The parameters of a path with each token replaced by what it may stand for; none where the path has no token.
    static func resolve(_ parameters: Parameters, of request: Request, in database: Database) async throws -> [Parameters] {
        guard isProgram(request.headers) else { return [] }
        var made: [(name: Substring, ids: [UUID])] = []
        for (name, value) in parameters {
            // The router leaves `.json` on the last parameter.
            guard let token = UUID(uuidString: String(value.prefix { $0 != "." })) else { continue }
            let ids = try await database.rows(
                """
                select made_id from web_form_token where token = \(token) and parameter = \(String(name))
                order by number limit \(maximumTried)
                """, as: UUID.self)
            if !ids.isEmpty { made.append((name, ids)) }
        }
        return (0..<(made.map(\.ids.count).max() ?? 0)).map { attempt in
            var resolved = parameters
            for (name, ids) in made { resolved[name] = Substring(ids[min(attempt, ids.count - 1)].uuidString) }
            return resolved
        }
    }

    private static func isProgram(_ head: HTTPFields) -> Bool { head[.secFetchMode] == nil }
}
