import Directory
public import Events
public import Foundation
import HTTPTypes
public import Hummingbird
import JWTKit
import Kernel
public import Logging
public import Postgres

/// Serves a route book: finds out who asks, asks the one decision, and turns what comes back into a page or JSON.
///
/// It answers refusals itself, so no route has to:
///
/// - Nobody, or a token that is not ours: a page goes to the sign-in and back (303), a program gets 401.
/// - An expired token: a page goes to the renewal and back (303), a form too, with what was typed (307); a program gets 401, and `app.js`
///   renews once and asks again. A proxy may follow the redirects of a page itself (``ProxyOffer``).
/// - A stranger, or something that is not there: 404, the same to the byte.
/// - A guardian whose grant lacks the topic: «not open to you», 403.
/// - Rights that have changed and not arrived here: «access is being updated», 503.
/// - A form from another site, by `Sec-Fetch-Site` or else `Origin`: 403.
public struct WebHost: Sendable {
    let pages: Pages
    let database: Database
    let keys: TokenKeys
    /// `https://school.example.org`: forms are accepted from here only.
    let publicAddress: String
    let logger: Logger
    /// The time, which tests set.
    let clock: @Sendable () -> Date
    private let heartbeat: Duration
    let streams: LiveStreamLimit
    private let looks: (@Sendable (Look) -> Void)?
    let keyUses: (@Sendable (APIKeyUse) -> Void)?
    var keyLimit: KeyRateLimit = KeyRateLimit()
    let schools = SchoolCache()
    let turns: Turns
    let backgroundTurns: Turns
    let longLists: LongListQueue = LongListQueue()
    var patience: Patience = Patience()

    /// - Parameters:
    ///   - publicAddress: scheme and host, as browsers see them.
    ///   - maximumStreams: with so many live streams open, further pages poll.
    ///   - heartbeat: how often a live stream says that it is still there.
    ///   - looks: hears of every allowed look of staff and second adults at a child (BY-10). It is called while the answer waits,
    ///     so it only notes.
    ///   - keyUses: hears of every answered request of an API key, and likewise only notes it.
    public init(
        pages: Pages, database: Database, publicAddress: String, logger: Logger, maximumStreams: Int = .max,
        clock: @escaping @Sendable () -> Date = { Date() }, heartbeat: Duration = .seconds(15),
        looks: (@Sendable (Look) -> Void)? = nil, keyUses: (@Sendable (APIKeyUse) -> Void)? = nil
    ) {
        self.pages = pages
        self.database = database
        keys = TokenKeys(database)
        turns = .ofRequests(poolSize: database.configuration.poolSize)
        backgroundTurns = .ofBackground(poolSize: database.configuration.poolSize)
        self.publicAddress = publicAddress
        self.logger = logger
        self.clock = clock
        self.heartbeat = heartbeat
        streams = LiveStreamLimit(maximum: maximumStreams)
        self.looks = looks
        self.keyUses = keyUses
    }

    /// Puts every route of a book, its assets and the answer for everything else on a router.
    public func register<Context: RequestContext>(_ book: RouteBook, on router: Router<Context>) {
        for (name, asset) in pages.assets.files {
            router.read(RouterPath("\(book.prefix)/assets/\(name)")) { _, _ in
                let life = asset.isLasting ? "no-cache" : "public, max-age=31536000, immutable"
                var headers: HTTPFields = [.contentType: asset.type, .cacheControl: life]
                // The worker looks after the pages of all services.
                if asset.isLasting { headers[.serviceWorkerAllowed] = "/" }
                headers[.xContentTypeOptions] = "nosniff"
                return Response(status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: asset.data)))
            }
        }
        let promised: ServedDocument = ServedDocument { OpenAPIDocument(book, publicAddress: publicAddress) }
        let full: ServedDocument = ServedDocument { OpenAPIDocument(book, publicAddress: publicAddress, isFull: true) }
        router.read(RouterPath("\(book.prefix)/openapi.json")) { request, _ in
            let document: ServedDocument = request.uri.query == "all=1" ? full : promised
            var headers: HTTPFields = [.contentType: "application/json; charset=utf-8", .cacheControl: "no-cache"]
            headers[.xContentTypeOptions] = "nosniff"
            return Response(status: .ok, headers: headers, body: .init(byteBuffer: ByteBuffer(bytes: document.json)))
        }
        router.read(RouterPath("\(book.prefix)/offline")) { request, _ in
            let visit = outline(request, Parameters(), clock())
            return try respond(to: visit, .page(StatePage.offline(visit)))
        }
        router.read(RouterPath("\(book.prefix)/outage")) { request, _ in try await outage(request) }
        // Refused forms are shown at their own addresses, beside the pages that are there.
        let pagePaths = Set(book.routes.filter { $0.method == .get }.map(\.path))
        var refusals: [String: RouteBook.Route] = [:]
        for form in book.routes where form.method == .post {
            if case .device = form.door { continue }
            refusals[form.path] = self.refusals(of: form, hasPage: pagePaths.contains(form.path))
        }
        let deferring: [String: RouteBook.Route] = Dictionary(book.routes.filter { $0.isLong != nil }.map { ($0.path, $0) }) { $1 }
        for (path, shown) in refusals where !pagePaths.contains(path) {
            router.read(RouterPath(path)) { request, context in
                if let polled: RouteBook.Route = polling(request, of: deferring[path], hasPage: false) {
                    return await answer(request, parameters: context.parameters, polled, files: [])
                }
                return Self.asksForRefused(request)
                    ? await answer(request, parameters: context.parameters, shown, files: []) : await notFound(request)
            }
        }
        for route in book.routes.map({ $0.auditingInputs(logger) }) {
            if let list: APIList = route.api {
                register(list, at: route.path, on: router)
                continue
            }
            let refused = route.method == .get ? refusals[route.path] : nil
            let deferred: RouteBook.Route? = route.method == .get ? deferring[route.path] : nil
            let files = route.again == nil ? [] : RouteInputs(of: route).files
            let work = "\(route.method.rawValue) \(route.path)"
            let serve: @Sendable (Request, Context) async throws -> Response = { request, context in
                if let refused, Self.asksForRefused(request) {
                    return await answer(request, parameters: context.parameters, refused, files: [])
                }
                let route: RouteBook.Route = polling(request, of: deferred, hasPage: true) ?? route
                let parameters = context.parameters
                return await Underway.$work.withValue(Underway.within(work)) {
                    await answer(request, parameters: parameters, route, files: files)
                }
            }
            if route.method == .get {
                router.read(RouterPath(route.path), use: serve)
                router.read(RouterPath(route.path + ".json"), use: serve)
            } else {
                router.on(RouterPath(route.path), method: .init(rawValue: route.method.rawValue) ?? .get, use: serve)
            }
        }
        router.read("\(book.prefix)/**") { request, _ in await notFound(request) }
        for method in [HTTPRequest.Method.post, .put, .patch, .delete] {
            router.on("\(book.prefix)/**", method: method) { request, _ in
                await notFound(request)
            }
        }
        // A middleware that is added last wraps none of the routes, only the router's own answer to everything else.
        router.add(middleware: UnroutedAPIRequests<Context>())
    }

    // MARK: A request

    /// Answers in a child task. A task keeps the memory of its deepest call until it ends, which is over 50 KB here, and a connection's
    /// own task lives as long as a stream that it carries.
    ///
    /// - Parameter files: which fields of the route's form are files.
    private func answer(
        _ request: Request, parameters: Parameters, _ route: RouteBook.Route, files: [String]
    ) async -> Response {
        async let response: Response = attempts(request, parameters: parameters, route, files: files)
        return await response
    }

    private func attempts(_ request: Request, parameters: Parameters, _ route: RouteBook.Route, files: [String]) async -> Response {
        var sent: Sent?
        let response = await attempt(request, parameters: parameters, route, files: files, &sent)
        guard response.status == .notFound, case .permitted = route.door else { return response }
        for resolved in (try? await FormTokens.resolve(parameters, of: request, in: database)) ?? [] {
            let other = await attempt(request, parameters: resolved, route, files: files, &sent)
            if other.status != .notFound { return other }
        }
        return response
    }

    /// - Parameter sent: the request's body once it has been read, which it can be only once.
    private func attempt(
        _ request: Request, parameters: Parameters, _ route: RouteBook.Route, files: [String], _ sent: inout Sent?
    ) async -> Response {
        let now = clock()
        // What is known of the reader alone. Refusals show this one, so that they tell nothing of what was asked about.
        var outside = outline(request, parameters, now)
        var visit = outside
        var looked: (@Sendable () -> Void)?
        var turn: UUID?
        defer { if let turn { turns.end(turn) } }
        do {
            // Much is read of nobody before the door has let him in.
            let isLarge = route.most > Oversize.usual
            if !isLarge, sent == nil { sent = try await Sent.with(request, most: route.most) }
            var body = sent ?? Sent()
            switch route.door {
            case .open:
                let token = try? await token(of: request)
                outside = outline(request, parameters, now, token: token, body: body, schools: await home(of: token, now))
                visit = outside
                if route.method != .get, request.headers[.authorization] == nil { try checkOrigin(request, allowsNone: true) }
            case .device(let find):
                outside = outline(request, parameters, now, isProgram: true)
                visit = outside
                let key = request.headers[.authorization].flatMap { $0.hasPrefix("Bearer ") ? String($0.dropFirst(7)) : nil }
                guard let key, let device = try await find(key) else {
                    throw Problem(.unauthorized, "This device is not known")
                }
                visit = outline(request, parameters, now, body: body, device: device, isProgram: true)
                outside = visit
            case .key: preconditionFailure("the API's routes are registered apart")
            case .kiosk:
                guard let found = try await guest(of: request) else { return kioskClosed(visit) }
                visit = outline(
                    request, parameters, now, subject: .child(found.guest.pupil), zone: found.zone, guest: found.guest)
                outside = visit
            case .permitted(let permission, let about):
                let token: SessionToken
                do {
                    token = try await self.token(of: request)
                } catch .unavailable {
                    throw Problem.unavailable
                } catch {
                    return signIn(request, visit, expired: error == .expired, isQuick: !route.isHeavy)
                }
                outside = outline(request, parameters, now, token: token, body: body)
                visit = outside
                if route.method != .get { try checkOrigin(request, allowsNone: false) }
                let found = try await decide(permission, about, outside)
                outside = outline(request, parameters, now, token: token, body: body, schools: found.schools)
                if route.isStart, found.decision == .notFound, !outside.wantsJSON {
                    // A token that is older than the reader's rights names first pages that may be closed to him now.
                    let own: Viewer = outside.viewer
                    let next: Viewer = Viewer(personID: own.personID, sessionID: own.sessionID, rightsNumber: own.rightsNumber + 1, name: "")
                    if outside.cookie(SessionToken.renewalCookie) != nil,
                        try await Directory.judge(next, permission, about: .oneself, on: outside.today, in: database).decision != .updating
                    {
                        return signIn(request, outside, expired: true)
                    }
                    return try respond(to: outside, .seeOther(Navigation.start(for: outside)))
                }
                if let refusal = try refusal(found.decision, outside, request) { return refusal }
                // A program gets the empty list that it asked for; a person is told why it is empty.
                if let topic = found.judged?.closed, !outside.wantsJSON, let refusal = try refusal(.notEntitled(topic), outside, request) {
                    return refusal
                }
                let places = try found.judged.map { try Workplaces(of: outside, at: route.path, permission, found.subject, $0) }
                let workplace: SchoolRecord? = places?.record(of: places?.confined)
                // Before a large body is read: who waits holds neither a connection nor his upload.
                if route.isHeavy {
                    try await turns.begin(outside.viewer.personID)
                    turn = outside.viewer.personID
                }
                if sent == nil {
                    body = try await Sent.with(request, most: route.most)
                    sent = body
                }
                visit = outline(
                    request, parameters, now, token: token, body: body, subject: found.subject, zone: workplace?.zone ?? found.zone,
                    schools: found.schools
                ).at(school: workplace?.id)
                if let places { visit.workplaces = places }
                visit.backgroundTurns = backgroundTurns
                visit.rightsVersion = found.judged?.rightsVersion
                visit.noted = noting(permission, visit)
                looked = { [visit] in for look in found.judged?.looks ?? [] { note(look, permission, visit) } }
                // Whoever asks about one child has looked, whatever he is answered.
                if case .child = found.subject {
                    looked?()
                    looked = nil
                }
            }
            if !visit.wantsJSON { visit.notice = try await route.notice?(visit) }
            visit.holdNotice = try await route.holdNotice(for: visit)
            if let notice = visit.holdNotice, route.method != .get {
                guard route.again != nil, !visit.wantsJSON else { throw Problem(.serviceUnavailable, Problem.unavailable.title, detail: notice) }
                return await again(FieldErrors(["upgrade": notice]), visit, route, .serviceUnavailable)
            }
            if route.asksAgain, let question = try await visit.questionAboutProof(at: request.uri.description) {
                return try await deliver(question, to: visit, route)
            }
            // After the door: to whoever may not send it, its size is no business.
            if let oversize = body.oversize {
                guard let errors = oversize.errors(for: visit, files: files) else { throw oversize.problem(for: visit) }
                return await again(errors, visit, route, .contentTooLarge)
            }
            switch route.act {
            case .answer(let act):
                if let isLong = route.isLong, body.data.count > Oversize.usual ? true : try await isLong(visit) {
                    if let account: UUID = turn.take() { turns.end(account) }
                    looked?()
                    return try await deferred(visit, at: request.uri.description, route, act)
                }
                let answer = try await once(visit, route, act)
                if let corrected = answer.correctingSchool(of: visit, at: request.uri.description) {
                    return try respond(to: visit, corrected)
                }
                if !route.repeatsResponse { try await FileRoute.release(answer, of: route, to: visit, database) }
                // A family's page shows its children; a redirection shows nobody.
                if answer.status.kind == .successful { looked?() }
                return try await deliver(answer, to: visit, route)
            case .list: preconditionFailure("the API's routes are registered apart")
            case .live(let events):
                // Nobody would read the stream, and so nobody would end it.
                if request.method == .head {
                    return stream(LiveStream(events: AsyncStream { $0.finish() }, life: .zero, heartbeat: heartbeat))
                }
                looked?()
                let place: LiveStreamLimit.Place? = streams.admit(canPoll: route.poll != nil)
                if place == nil, let poll = route.poll { return response(to: try await poll(visit)) }
                let end = try? await token(of: request).exp.value
                let seconds = max(1, min(SessionToken.seconds, end?.timeIntervalSince(now) ?? SessionToken.seconds))
                var live: LiveStream = LiveStream(events: try await events(visit), life: .seconds(seconds), heartbeat: heartbeat)
                live.isAllowed = { [visit] in try await isStillAllowed(visit, at: route.door) }
                live.place = place
                return stream(live)
            }
        } catch let errors as FieldErrors {
            return await again(errors, visit, route)
        } catch {
            return failure(error, visit, outside: outside, route)
        }
    }

    /// The answer to whoever is not let in; nil for whoever is.
    private func refusal(_ decision: Decision, _ visit: Visit, _ request: Request) throws -> Response? {
        switch decision {
        case .allowed: nil
        case .notFound: notFound(visit)
        case .signedOut: signIn(request, visit, expired: false)
        case .updating:
            try respond(to: visit, .page(StatePage.updating(visit, query: request.uri.query), .serviceUnavailable).with(.retryAfter, "2"))
        case .notEntitled(let topic): try respond(to: visit, .page(StatePage.notEntitled(visit, topic), .forbidden))
        }
    }

    private func note(_ look: Entitlement.Look, _ permission: Permission, _ visit: Visit) {
        looks?(
            Look(
                viewer: visit.viewer.personID, child: look.child, permission: permission.name, at: visit.now,
                asGuardian: look.asGuardian))
    }

    /// For a page about nobody in particular on which a member of staff has found a child.
    private func noting(_ permission: Permission, _ visit: Visit) -> (@Sendable (UUID) -> Void)? {
        guard let looks else { return nil }
        let (viewer, now, name) = (visit.viewer.personID, visit.now, permission.name)
        return { looks(Look(viewer: viewer, child: $0, permission: name, at: now, asGuardian: false)) }
    }

    func outline(
        _ request: Request, _ parameters: Parameters, _ now: Date, token: SessionToken? = nil, body: Sent = Sent(),
        device: PresentedDevice? = nil, isProgram: Bool = false, subject: Subject = .oneself, zone: SchoolZone? = nil,
        schools: [SchoolRecord] = [], guest: KioskGuest? = nil
    ) -> Visit {
        let path = request.uri.path
        let viewer = token?.viewer
        var named: [String: String] = [:]
        for (name, value) in parameters {
            let text = String(value)
            named[String(name)] = (text.hasSuffix(".json") ? String(text.dropLast(5)) : text).removingPercentEncoding ?? text
        }
        let accepted = request.headers[.accept] ?? ""
        let wantsJSON = path.hasSuffix(".json") || (accepted.contains("application/json") && !accepted.contains("text/html"))
        let chosen = viewer?.language ?? guest?.language ?? (request.headers[.acceptLanguage]?.lowercased().hasPrefix("en") == true ? "en" : "ru")
        var visit = Visit(
            viewer: viewer ?? Self.nobody, isSignedIn: viewer != nil, sections: token?.sections ?? [],
            closed: Set((token?.closed ?? []).compactMap(Topic.init(rawValue:))), schools: schools,
            language: Language(rawValue: chosen) ?? .russian, now: now, zone: zone ?? schools.first?.zone ?? .moscow,
            method: request.method, path: path, head: request.headers, subject: subject, wantsJSON: wantsJSON || isProgram,
            address: request.headers[.xForwardedFor]?.split(separator: ",").last.map { $0.trimmingCharacters(in: .whitespaces) } ?? "",
            device: device, guest: guest, parameters: named, queryItems: Form(encoded: request.uri.query ?? ""), body: body.data,
            catalogue: pages.catalogue)
        visit.oversize = body.oversize
        visit.starts = token?.starts ?? []
        visit.ties = viewer.flatMap { self.schools.ties(of: $0.personID) }
        visit.partlyClosed = token?.partlyClosed ?? []
        visit.provedUntil = token?.provedUntil
        visit.sessionEnds = token?.ends
        return visit
    }

    static let nobody = Viewer(
        personID: UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)),
        sessionID: UUID(uuid: (0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0)), rightsNumber: 0, name: "")

    func token(of request: Request) async throws(TokenKeys.Refused) -> SessionToken {
        guard let text = Visit.cookie(SessionToken.cookie, in: request.headers) else { throw .notOurs }
        return try await keys.verified(text)
    }

    /// The pupil at a terminal with the zone of his school; nil when the minute and a half are over or he has left.
    private func guest(of request: Request) async throws -> (guest: KioskGuest, zone: SchoolZone)? {
        guard let text = Visit.cookie(KioskToken.cookie, in: request.headers) else { return nil }
        let token: KioskToken
        do {
            token = try await keys.verifiedKiosk(text)
        } catch TokenKeys.Refused.unavailable {
            throw Problem.unavailable
        } catch {
            return nil
        }
        guard let guest = token.guest else { return nil }
        return try await database.read { transaction -> (guest: KioskGuest, zone: SchoolZone)? in
            guard let child = try Directory.child(guest.pupil, in: transaction), !child.hasLeft else { return nil }
            return (guest, try Directory.zone(of: child.schoolID, in: transaction))
        }
    }

    /// A change must come from one of our own pages: nobody else's page may act in the reader's name.
    private func checkOrigin(_ request: Request, allowsNone: Bool) throws {
        if let site = request.headers[.secFetchSite] {
            guard site == "same-origin" || site == "none" else { throw Problem(.forbidden, "This form came from another site") }
            return
        }
        guard let origin = request.headers[.origin] else {
            if allowsNone { return }
            throw Problem(.forbidden, "This form came from another site")
        }
        guard origin == publicAddress else { throw Problem(.forbidden, "This form came from another site") }
    }

    /// The reader's schools, for pages that are not about anybody; none while the database is away.
    func home(of token: SessionToken?, _ now: Date) async -> [SchoolRecord] {
        guard let viewer = token?.viewer else { return [] }
        let schools = schools
        return (try? await database.read { try schools.schools(of: viewer, at: now, in: $0) }) ?? []
    }

    func notFound(_ request: Request) async -> Response {
        if let problem: APIProblem = APIProblem.unrouted(request) { return problem.response }
        let (now, token) = (clock(), try? await token(of: request))
        return notFound(outline(request, Parameters(), now, token: token, schools: await home(of: token, now)))
    }
}
