public import Events
public import HTTPTypes
import Kernel
public import Postgres

/// A list of the API, without the type of its rows.
public struct APIList: Sendable {
    let scope: APIScope
    let furtherScope: APIScope?
    let operation: String
    let summary: String
    /// When the list answers 409; nil if it never does.
    let conflict: String?
    let parameters: [APIParameter]
    let row: APIType
    /// Reads the requested page, and returns it as JSON.
    let page: @Sendable (APIRequest, Database) async throws -> [UInt8]

    /// Whether a request must have the parameters `from` and `to`.
    public var needsPeriod: Bool { parameters.contains(.period) }

    fileprivate static func envelope<Row: APIRow>(of rows: [Row], for request: APIRequest) -> [UInt8] {
        let sent: [Row] = Array(rows.prefix(request.query.limit))
        let next: String? = rows.count > sent.count ? sent.last?.cursor.text(in: request.query.list) : nil
        var writer: APIWriter = APIWriter(zone: request.zone, capacity: 128 + 48 * Row.fields.count * sent.count)
        writer.append(#"{"data":"#)
        sent.write(to: &writer)
        writer.append(#","has_more":"#)
        (next != nil).write(to: &writer)
        writer.append(#","next_cursor":"#)
        next.write(to: &writer)
        writer.append("}")
        return writer.bytes
    }
}

extension RouteBook {
    /// Declares a list of the API, which only a key with the scope can read.
    ///
    /// - Parameters:
    ///   - path: under `/<service>/api/v1/`. The key is checked at its `{school}` or `{municipality}`.
    ///   - furtherScope: a scope that fills further fields of the rows; see ``APIRequest/has(_:)``.
    ///   - operation: the `operationId` in OpenAPI, after which generated clients name their function.
    ///   - conflict: when `rows` throws status 409, for OpenAPI.
    ///   - rows: returns up to ``APIRequest/rowLimit`` rows that follow ``APIRequest/after``, in the order of their cursors.
    public mutating func list<Row: APIRow>(
        _ path: String, _ scope: APIScope, also furtherScope: APIScope? = nil, operation: String, summary: String,
        conflict: String? = nil, parameters: [APIParameter] = [],
        rows: @escaping @Sendable (APIRequest, borrowing Transaction) throws -> [Row]
    ) {
        precondition(path.hasPrefix("\(prefix)/api/v1/"), "\(path) does not lie under \(prefix)/api/v1/")
        let list: APIList = APIList(
            scope: scope, furtherScope: furtherScope, operation: operation, summary: summary, conflict: conflict, parameters: parameters,
            row: Row.apiType
        ) { request, database in
            APIList.envelope(of: try await database.read { try rows(request, $0) }, for: request)
        }
        routes.append(Route(method: .get, path: path, door: .key(scope), act: .list(list), isHeavy: true, isPromised: true))
    }

    /// Lists routes of the book in the public OpenAPI document. The API's lists and the devices' routes are there anyway.
    ///
    /// - Parameter summaries: what each route does, by its path.
    public mutating func promise(_ method: HTTPRequest.Method, _ summaries: KeyValuePairs<String, String>) {
        for (path, summary) in summaries {
            guard let index: Int = routes.firstIndex(where: { $0.method == method && $0.path == path }) else {
                preconditionFailure("\(method) \(path) is not in the book")
            }
            routes[index].isPromised = true
            routes[index].summary = summary
        }
    }
}

extension RouteBook.Route {
    /// The list that the route serves; nil for a route outside the API.
    public var api: APIList? {
        guard case .list(let list) = act else { return nil }
        return list
    }
}
