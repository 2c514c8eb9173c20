public import Foundation
import HTTPTypes
import Hummingbird
public import Postgres

/// Lets a program name what it has made by the token that it sent in the form's `id`, though the identifier is another (`Form.newID`).
///
/// A token is tried only when a path names nothing by itself, and the door decides about what it stands for. So a token that is somebody
/// else's identifier hides nothing and opens nothing.
public enum FormTokens {
    /// How many things of one token are tried, the oldest first: several schools may have sent the same.
    private static let maximumTried = 3

    /// Remembers the token of a form that a program has sent; a browser goes where the answer leads.
    ///
    /// - Parameters:
    ///   - form: with the token.
    ///   - id: of what it has made.
    ///   - parameter: what paths call such a thing: `lesson` for `/journal/lessons/{lesson}`.
    ///   - visit: that brought the form.
    ///   - transaction: in which the thing is made.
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
