public import Directory
public import Events
import HTTPTypes

/// What is in a file, which decides whether the school's log notes that it left.
public enum FileContents: Sendable, Equatable {
    /// The file lists no people; those who sign it do not count.
    case noNames
    case names(NamedPaper)
    /// A part of the school's export. The log has the file's name, which therefore names nobody.
    case schoolData

    /// The rows of an uploaded list, which may be one of people.
    public static let refusedRows: FileContents = .names(.refusedRows)
}

/// Routes of heavy work. Each waits for its reader's turn (``Turns``).
extension RouteBook {
    /// Declares a route that serves a generated file. No other route of a signed-in user may answer with one.
    public mutating func file(
        _ path: String, _ permission: Permission, about subject: RouteSubject, holding contents: FileContents,
        inputs: (any Inputs)? = nil, _ make: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        precondition(contents == .noNames || logFile != nil, "\(path) needs a route book with a log of files")
        get(path, permission, about: subject, inputs: inputs, make)
        routes[routes.count - 1].isHeavy = true
        routes[routes.count - 1].file = FileRoute(contents: contents, service: String(prefix.dropFirst()), log: logFile)
    }

    /// Declares a page that computes as much as a printed report does, and so waits for its user's turn.
    public mutating func report<P: Page>(
        _ path: String, _ permission: Permission, about subject: RouteSubject, inputs: (any Inputs)? = nil,
        _ show: @escaping @Sendable (Visit) async throws -> P
    ) {
        page(path, permission, about: subject, inputs: inputs, show)
        routes[routes.count - 1].isHeavy = true
    }

    /// Makes heavy work of the form at this path and of the routes declared below it: an upload, its preview and its loading.
    ///
    /// - Parameter isLong: returns whether a request of these, or of a heavy page at the path, is answered in the background.
    public mutating func markHeavy(from path: String, isLong: (@Sendable (Visit) async throws -> Bool)? = nil) {
        precondition(routes.contains { $0.path == path && $0.method == .post }, "there is no form at \(path)")
        for (index, route) in routes.enumerated() {
            let isStep: Bool = route.path == path ? route.method == .post || route.isHeavy : route.path.hasPrefix(path + "/")
            guard case .answer = route.act, isStep else { continue }
            routes[index].isHeavy = true
            if let isLong { routes[index].isLong = isLong }
        }
    }
}
