import Directory
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Postgres

extension WebHost {
    /// An answer on the wire: the page in its frame, or the same value as JSON.
    func respond(to visit: Visit, _ answer: Answer) throws -> Response {
        var headers = answer.keepingChoices(of: visit).keepingSchool(of: visit).fields
        let body: ResponseBody
        switch answer.body {
        case .none: body = .init()
        case .bytes(let data, let type):
            headers[.contentType] = type
            body = Self.body(of: data)
        case .json(let value):
            headers[.contentType] = "application/json; charset=utf-8"
            body = .init(byteBuffer: ByteBuffer(bytes: try Self.encoder.encode(value)))
        case .page(let page):
            if visit.wantsJSON {
                headers[.contentType] = "application/json; charset=utf-8"
                body = .init(byteBuffer: ByteBuffer(bytes: try Self.encoder.encode(page)))
            } else {
                headers[.contentType] = "text/html; charset=utf-8"
                let frame = Frame(for: visit, title: page.title, section: page.section, shownChild: page.shownChild)
                let html: String = visit.carryingSchool(in: pages.render(page, frame: frame), section: page.section)
                body = .init(byteBuffer: ByteBuffer(string: html))
            }
        }
        if visit.guest != nil {
            // Nobody after him goes back to it, and without a touch it closes by itself, also where no script runs.
            headers[.cacheControl] = "no-store"
            if let refresh = HTTPField.Name("Refresh") { headers[refresh] = "\(Int(KioskToken.seconds) + 1); url=/identity/kiosk" }
        }
        // By it a copy on a telephone is known as his (BY-17).
        if visit.isSignedIn { headers[.zvonokReader] = visit.viewer.personID.text }
        // The copy is dropped when his rights change, or a child's grant runs out.
        if let version = visit.rightsVersion, answer.status.kind == .successful {
            headers[.zvonokRights] = (["\(version)"] + visit.viewer.children.map(\.id.text)).joined(separator: " ")
        }
        Self.guardHeaders(&headers)
        return Response(status: answer.status, headers: headers, body: body)
    }

    /// A large file goes out piece by piece: it may be mapped from the disk, and is never copied whole.
    private static func body(of data: Data) -> ResponseBody {
        let piece = 1 << 22
        guard data.count > piece else { return ResponseBody(byteBuffer: ByteBuffer(bytes: data)) }
        return ResponseBody(contentLength: data.count) { writer in
            for start in stride(from: data.startIndex, to: data.endIndex, by: piece) {
                try await writer.write(ByteBuffer(bytes: data[start..<min(start + piece, data.endIndex)]))
            }
            try await writer.finish(nil)
        }
    }

    /// The terminal's cabinet has closed: back to the number and the PIN.
    func kioskClosed(_ visit: Visit) -> Response {
        if visit.wantsJSON { return problemResponse(Problem(.unauthorized, "You are not signed in"), visit) }
        var headers: HTTPFields = [.location: "/identity/kiosk"]
        Self.guardHeaders(&headers)
        return Response(status: .seeOther, headers: headers)
    }

    /// The same answer for what does not exist and for what is none of the reader's business.
    func notFound(_ visit: Visit) -> Response {
        if !visit.wantsJSON, let page = try? respond(to: visit, .page(StatePage.notFound(visit), .notFound)) { return page }
        return problemResponse(.notFound, visit)
    }

    /// Answers in place of a service that the proxy could not reach.
    func outage(_ request: Request) async throws -> Response {
        guard let failed = FailedRequest(request.headers) else { return await notFound(request) }
        var session: SessionToken?
        var canVerify: Bool = true
        do { session = try await token(of: request) } catch { canVerify = error != .unavailable }
        let now: Date = clock()
        let visit: Visit = outline(request, Parameters(), now, token: session, schools: await home(of: session, now))
        // A token that cannot be verified here would be renewed without end.
        if canVerify, let detour = failed.detour(for: visit) { return try respond(to: visit, .seeOther(detour)) }
        return try respond(to: visit, .page(OutagePage(failed, for: visit), .serviceUnavailable).with(.retryAfter, "5"))
    }

    /// To sign in, or to have an expired token renewed and come back.
    ///
    /// - Parameter isQuick: whether the page comes soon enough to carry the new cookies, which are lost if the user gives up on it.
    func signIn(_ request: Request, _ visit: Visit, expired: Bool, isQuick: Bool = false) -> Response {
        if visit.wantsJSON || visit.asksForEvents {
            return problemResponse(Problem(.unauthorized, "You are not signed in"), visit)
        }
        var headers = HTTPFields()
        Self.guardHeaders(&headers)
        let renewable = expired || visit.cookie(SessionToken.renewalCookie) != nil
        if renewable, visit.method == .post {
            // The browser sends the form again there, and from there once more here: what was typed is not lost.
            headers[.location] = Routes.address("/identity/session/renewal", query: ["again": 1, "to": request.uri.description])
            return Response(status: .temporaryRedirect, headers: headers)
        }
        // Back to where he wanted to go; after a form, to the page it stood on.
        let wanted = [.get, .head].contains(visit.method) ? request.uri.description : Self.pathAndQuery(visit.head[.referer]) ?? "/"
        headers[.location] =
            renewable
            ? Routes.address("/identity/session/renewal", query: ["to": wanted])
            : Routes.address("/identity/sign-in", query: ["to": wanted])
        if renewable, isQuick, visit.isOpenedByReader, ProxyOffer.renewal.isMade(in: visit.head) { headers[.xAccelRedirect] = "@renewal" }
        return Response(status: .seeOther, headers: headers)
    }

    private static func pathAndQuery(_ address: String?) -> String? {
        guard let address, let parts = URLComponents(string: address), !parts.path.isEmpty else { return nil }
        return parts.percentEncodedPath + (parts.percentEncodedQuery.map { "?" + $0 } ?? "")
    }

    static func pathOnly(_ address: String?) -> String? {
        guard let address, let parts = URLComponents(string: address), !parts.path.isEmpty else { return nil }
        return parts.path
    }

    /// The form once more with the errors beside its fields, or all of them for a program.
    func again(
        _ errors: FieldErrors, _ visit: Visit, _ route: RouteBook.Route, _ status: HTTPResponse.Status = .unprocessableContent
    ) async -> Response {
        if !visit.wantsJSON, let again = route.again {
            do {
                var shown = visit
                shown.isShownAgain = true
                let page = try await again(shown, errors)
                return try await deliver(Answer(status: status, body: .page(page)), to: visit, route)
            } catch let problem as Problem {
                return problem.status == .notFound ? notFound(visit) : problemResponse(problem, visit)
            } catch {
                logger.error("a form could not be shown again", metadata: ["path": "\(route.loggedPath(of: visit))", "error": "\(error)"])
                return problemResponse(.failed, visit)
            }
        }
        let all = errors.messages.sorted { $0.key < $1.key }.map(\.value).joined(separator: " ")
        return problemResponse(
            Problem(status, "Some fields are not right", detail: all), visit, errors: errors.messages)
    }

    /// Returns the response to what a route has thrown, and logs a fault of ours.
    ///
    /// - Parameter outside: the visit without its subject, which is shown where nothing was found.
    func failure(_ error: any Error, _ visit: Visit, outside: Visit, _ route: RouteBook.Route) -> Response {
        guard let problem: Problem = error as? Problem else {
            logger.error("a request failed", metadata: ["path": "\(route.loggedPath(of: visit))", "error": "\(error)"])
            return problemResponse(Self.isOutage(error) ? .unavailable : .failed, visit)
        }
        if problem.status == .notFound, visit.device == nil { return notFound(outside) }
        var response: Response = problemResponse(problem, visit)
        if route.isHeavy, problem.status == .tooManyRequests { response.headers[.retryAfter] = "60" }
        return response
    }

    /// Returns whether an error means that the database is away or overloaded, so that the request is worth repeating.
    static func isOutage(_ error: any Error) -> Bool { (error as? PostgresError)?.isConnectionLost == true || error is PoolExhausted }

    /// What went wrong: a page for a person, `problem+json` (RFC 9457) for a program.
    ///
    /// - Parameter errors: what is wrong with which field, for programs.
    func problemResponse(_ problem: Problem, _ visit: Visit, errors: [String: String]? = nil) -> Response {
        struct Details: Encodable {
            let type = "about:blank"
            let title: String
            let message: String
            let status: Int
            let detail: String?
            let errors: [String: String]?
        }
        if !visit.wantsJSON, visit.head[.authorization] == nil, !visit.asksForEvents,
            let page = try? respond(to: visit, .page(StatePage.problem(visit, problem), problem.status))
        {
            return page
        }
        let details = Details(
            title: problem.title, message: visit.tr(problem.title), status: problem.status.code, detail: problem.detail, errors: errors)
        var headers: HTTPFields = [.contentType: "application/problem+json"]
        Self.guardHeaders(&headers)
        let body = (try? Self.encoder.encode(details)) ?? Data()
        return Response(status: problem.status, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: body)))
    }

    /// Decides again about the reader of an open stream, whose session or rights may have ended since he opened it.
    func isStillAllowed(_ visit: Visit, at door: RouteBook.Door) async throws -> Bool {
        guard case .permitted(let permission, _) = door else { return true }
        let today: Day = visit.zone.day(of: clock())
        return try await Directory.judge(visit.viewer, permission, about: visit.subject, on: today, in: database).decision == .allowed
    }

    func stream(_ live: LiveStream) -> Response { eventResponse(live.body) }

    func response(to poll: LivePoll) -> Response { eventResponse(ResponseBody(byteBuffer: ByteBuffer(string: poll.text()))) }

    private func eventResponse(_ body: ResponseBody) -> Response {
        var headers: HTTPFields = [.contentType: "text/event-stream", .cacheControl: "no-store"]
        headers[.xAccelBuffering] = "no"
        Self.guardHeaders(&headers)
        return Response(status: .ok, headers: headers, body: body)
    }

    private static let policy: HTTPField = HTTPField(
        name: .contentSecurityPolicy,
        value: "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; "
            + "media-src 'self'; manifest-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'")

    /// What every answer says: nothing runs here but our own files, nobody frames us, nothing is kept on the way.
    static func guardHeaders(_ headers: inout HTTPFields) {
        headers[fields: .contentSecurityPolicy] = [policy]
        headers[.xContentTypeOptions] = "nosniff"
        headers[.referrerPolicy] = "same-origin"
        if headers[.cacheControl] == nil { headers[.cacheControl] = "private, no-store" }
        headers[.vary] = "Accept, Cookie, Accept-Language"
    }

    static var encoder: JSONEncoder {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        encoder.dateEncodingStrategy = .custom { date, encoder in
            var container = encoder.singleValueContainer()
            try container.encode(date.iso8601)
        }
        return encoder
    }
}

extension Visit {
    /// Whether a live page asks, which reads events and no pages.
    fileprivate var asksForEvents: Bool { head[.accept]?.contains("text/event-stream") == true }
}

extension HTTPField.Name {
    // Names of the standards that HTTPTypes does not list; each is a valid token, so the initialiser cannot fail.
    static let secFetchSite = HTTPField.Name("Sec-Fetch-Site")!
    static let lastEventID = HTTPField.Name("Last-Event-ID")!
    static let xForwardedFor = HTTPField.Name("X-Forwarded-For")!
    static let xAccelBuffering = HTTPField.Name("X-Accel-Buffering")!
    static let xAccelRedirect = HTTPField.Name("X-Accel-Redirect")!
    static let referrerPolicy = HTTPField.Name("Referrer-Policy")!
    static let xContentTypeOptions = HTTPField.Name("X-Content-Type-Options")!
    static let serviceWorkerAllowed = HTTPField.Name("Service-Worker-Allowed")!
    /// The method and address of a request that another service did not answer.
    static let zvonokFailed = HTTPField.Name("Zvonok-Failed")!
    /// The proxy's offers, with spaces between them.
    static let zvonokProxy = HTTPField.Name("Zvonok-Proxy")!
    /// Whose page it is: the identifier of who is signed in.
    static let zvonokReader = HTTPField.Name("Zvonok-Reader")!
    static let zvonokRights = HTTPField.Name("Zvonok-Rights")!
}
