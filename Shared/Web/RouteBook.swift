public import Directory
public import Events
import Foundation
public import HTTPTypes
public import Postgres

/// Whom a route is about: what the one decision is asked about.
public enum RouteSubject: Sendable {
    /// The child whose identifier stands in the path.
    case child(parameter: String)
    case schoolClass(parameter: String)
    /// People who learn together, a whole class among them.
    case group(parameter: String)
    case school(parameter: String)
    /// The reader's own things.
    case oneself
    /// Something of any school where the reader holds the permission by a role.
    case anySchool
    /// Found from other parts of the path, a lesson's class for example; nil when there is no such thing.
    case resolved(@Sendable (Visit, borrowing Transaction) throws -> Subject?)
}

/// Every address of a service, and who may use it. There is no other way to serve one, so whoever walks the book (a test
/// walks it as every kind of stranger) has seen all.
public struct RouteBook: Sendable {
    /// How a route is entered.
    public enum Door: Sendable {
        /// Signed in, and allowed by the one decision.
        case permitted(Permission, RouteSubject)
        /// Anybody: signing in, one-click unsubscribing.
        case open
        /// A till or terminal with a key of its own, which this finds by the key it presents.
        case device(@Sendable (String) async throws -> PresentedDevice?)
        /// A pupil at a registered terminal, by a ``KioskToken``: these routes and no others.
        case kiosk
        /// A program with an API key that has the scope.
        case key(APIScope)
    }

    public struct Route: Sendable {
        public let method: HTTPRequest.Method
        /// `/ledger/children/{child}/statement`.
        public let path: String
        public let door: Door
        var act: Act
        var again: (@Sendable (Visit, FieldErrors) async throws -> any Page)? = nil
        /// Whether everybody begins here: who has no use for it is sent to his own first page.
        var isStart = false
        /// Whether it needs a fresh proof of who the reader is, where his school requires the second step.
        var asksAgain = false
        /// Returns the services that must be upgraded before the form at this path works.
        var awaitedServices: (@Sendable () async throws -> [String])? = nil
        /// Finds the warning above a first page.
        var notice: (@Sendable (Visit) async throws -> FirstPageNotice?)?
        /// Whether it waits for its reader's turn.
        var isHeavy = false
        /// Whether programs may rely on it, so that the public OpenAPI document lists it.
        var isPromised: Bool = false
        /// What a promised route does, for OpenAPI.
        var summary: String? = nil
        /// Returns whether a request is about a long list, and is therefore answered in the background.
        var isLong: (@Sendable (Visit) async throws -> Bool)? = nil
        /// Whether it sends what another route has answered, and has logged if that is a file.
        var repeatsResponse: Bool = false
        /// Whether the log may hold the identifiers in its path.
        var isLogged: Bool = true
        var file: FileRoute? = nil
        /// The most that a request may weigh.
        var most = Oversize.usual
        /// What it shows, where that is known: for the document of the interface.
        var shape: (any Page.Type)? = nil
        /// The fields of its form, or the parameters of its query.
        var inputs: (any Inputs)? = nil
        /// Answers in place of a stream that the replica has no room for.
        var poll: (@Sendable (Visit) async throws -> LivePoll)? = nil
    }

    enum Act: Sendable {
        case answer(@Sendable (Visit) async throws -> Answer)
        case live(@Sendable (Visit) async throws -> AsyncStream<ServerEvent>)
        case list(APIList)
    }

    /// Writes into the school's log that a file has left, or asks Identity to.
    public typealias FileLog = @Sendable (RecordExport, borrowing Transaction) throws -> Void

    /// `/ledger`.
    public let prefix: String
    public internal(set) var routes: [Route] = []
    let logFile: FileLog?
    /// A request whose path contains one of these is not logged.
    var unloggedParts: [String] = []

    /// - Parameter service: the service's name or prefix.
    public init(service: String, logFile: FileLog? = nil) {
        self.logFile = logFile
        prefix = service.hasPrefix("/") ? service : "/\(service)"
    }

    /// A page, as HTML and as JSON.
    public mutating func page<P: Page>(
        _ path: String, _ permission: Permission, about subject: RouteSubject, inputs: (any Inputs)? = nil,
        _ show: @escaping @Sendable (Visit) async throws -> P
    ) {
        add(.get, path, .permitted(permission, subject), inputs) { .page(try await show($0)) }
        routes[routes.count - 1].shape = P.self
    }

    /// The page that `/` shows: where the decision does not let a reader in, he goes to the first page of his own work instead,
    /// which his token names. A program gets the refusal.
    public mutating func start<P: Page>(
        _ path: String, _ permission: Permission, inputs: (any Inputs)? = nil, _ show: @escaping @Sendable (Visit) async throws -> P
    ) {
        page(path, permission, about: .oneself, inputs: inputs, show)
        routes[routes.count - 1].isStart = true
    }

    /// Something to look at that is not always a page: a redirection, an attachment.
    public mutating func get(
        _ path: String, _ permission: Permission, about subject: RouteSubject, inputs: (any Inputs)? = nil,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        add(.get, path, .permitted(permission, subject), inputs, act)
    }

    /// A change.
    public mutating func post(
        _ path: String, _ permission: Permission, about subject: RouteSubject, inputs: (any Inputs)? = nil,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        add(.post, path, .permitted(permission, subject), inputs, act)
    }

    /// A form: a change whose ``FieldErrors`` show the form once more, with what was typed and the errors
    /// beside the fields.
    ///
    /// - Parameter most: how many bytes it takes, where files of people come with it; 1 MB otherwise.
    public mutating func form<P: Page>(
        _ path: String, _ permission: Permission, about subject: RouteSubject, most: Int? = nil, inputs: (any Inputs)? = nil,
        again: @escaping @Sendable (Visit, FieldErrors) async throws -> P,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        add(.post, path, .permitted(permission, subject), inputs, act)
        routes[routes.count - 1].again = { try await again($0, $1) }
        if let most { routes[routes.count - 1].most = most }
        routes[routes.count - 1].shape = P.self
    }

    /// A stream of events that ends with the reader's token.
    ///
    /// A page shows it in `<div data-live="/access/…">`: the data of each event replaces what is in there, and an event without data
    /// loads the page again.
    public mutating func live(
        _ path: String, _ permission: Permission, about subject: RouteSubject, inputs: (any Inputs)? = nil,
        events: @escaping @Sendable (Visit) async throws -> AsyncStream<ServerEvent>
    ) {
        routes.append(Route(method: .get, path: path, door: .permitted(permission, subject), act: .live(events), inputs: inputs))
    }

    /// Marks routes of the book as grave acts, before which the password or a code is asked again (``ProofPage``).
    public mutating func askAgain(before method: HTTPRequest.Method, _ paths: String...) {
        for path in paths {
            guard let index = routes.firstIndex(where: { $0.method == method && $0.path == path }) else {
                preconditionFailure("\(method) \(path) is not in the book")
            }
            routes[index].asksAgain = true
        }
    }

    /// A route that needs no sign-in; its visit may be signed in all the same.
    public mutating func open(
        _ method: HTTPRequest.Method = .get, _ path: String, inputs: (any Inputs)? = nil,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        add(method, path, .open, inputs, act)
    }

    /// A route for devices that present `Authorization: Bearer <key>`.
    public mutating func device(
        _ method: HTTPRequest.Method = .post, _ path: String, inputs: (any Inputs)? = nil,
        _ find: @escaping @Sendable (_ key: String) async throws -> PresentedDevice?,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        add(method, path, .device(find), inputs, act)
        routes[routes.count - 1].isPromised = true
    }

    /// A page of the terminal's cabinet (AC-15, AC-19): about the pupil of the token, without names (ID-33).
    public mutating func kiosk<P: Page>(
        _ path: String, inputs: (any Inputs)? = nil, _ show: @escaping @Sendable (Visit, KioskGuest) async throws -> P
    ) {
        add(.get, path, .kiosk, inputs) { visit in
            guard let guest = visit.guest else { throw Problem.notFound }
            return .page(try await show(visit, guest))
        }
        routes[routes.count - 1].shape = P.self
    }

    private mutating func add(
        _ method: HTTPRequest.Method, _ path: String, _ door: Door, _ inputs: (any Inputs)?,
        _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) {
        precondition(path.hasPrefix(prefix), "\(path) does not lie under \(prefix)")
        routes.append(Route(method: method, path: path, door: door, act: .answer(act), inputs: inputs))
    }
}

/// One event of a live page (server-sent events of the HTML standard).
public struct ServerEvent: Sendable, Equatable {
    /// What the page listens for.
    public let name: String
    /// Any text; usually a fragment of the page.
    public let data: String

    public init(_ name: String, _ data: String) {
        self.name = name
        self.data = data
    }

    /// The event on the wire: a line for each line of the data, an empty one at the end.
    public var frame: String {
        let lines = data.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return "event: \(name)\n" + lines.map { "data: \($0)\n" }.joined() + "\n"
    }
}
