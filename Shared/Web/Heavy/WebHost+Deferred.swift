import Directory
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging

/// Answers requests about long lists in the background. Whoever has waited too long is redirected to `…?deferred=<id>`, which shows
/// the progress and then the response, with the permission of the request itself.
extension WebHost {
    /// How long a request waits for a deferred response before it is redirected.
    struct Patience: Sendable {
        /// For a browser, which then sees the progress.
        var page: Duration = .seconds(3)
        /// For a program or a download. The proxy gives up after 75 seconds.
        var other: Duration = .seconds(60)
    }

    private typealias Handler = @Sendable (Visit) async throws -> Answer

    /// Starts a route's handler in the background, and waits a while for its response. A reloaded page joins the work that is under way.
    func deferred(
        _ visit: Visit, at address: String, _ route: RouteBook.Route, _ act: @escaping @Sendable (Visit) async throws -> Answer
    ) async throws -> Response {
        let running: UUID? = visit.method == .post ? nil : try await responses.running(like: visit, at: address)
        let id: UUID = if let running { running } else { try await start(visit, at: address, route, act) }
        let limit: Duration = Self.showsProgress(visit, route) ? patience.page : patience.other
        let spent: Duration = .seconds(max(0, clock().timeIntervalSince(visit.now)))
        if case .answered(let answer) = try await state(of: id, for: visit, within: limit - spent) { return try respond(to: visit, answer) }
        return try respond(to: visit, .seeOther(Self.address(address, naming: id)))
    }

    /// Returns the route that shows the deferred response which a request names; nil if it names none.
    ///
    /// - Parameters:
    ///   - route: the route at the request's path that defers its responses.
    ///   - hasPage: whether a page stands at this path, which is shown once the response has been deleted.
    func polling(_ request: Request, of route: RouteBook.Route?, hasPage: Bool) -> RouteBook.Route? {
        guard let route, let id: UUID = request.uri.queryParameters.get(DeferredResponses.query).flatMap(UUID.init) else { return nil }
        let asked: String = request.uri.description
        let own: String = Self.address(asked, naming: id)
        if request.headers[.accept]?.contains("text/event-stream") == true {
            return RouteBook.Route(method: .get, path: route.path, door: route.door, act: .live { events(of: id, at: own, for: $0) })
        }
        let show: Handler = { visit in
            let showsProgress: Bool = Self.showsProgress(visit, route)
            switch try await state(of: id, for: visit, within: showsProgress ? .zero : patience.other) {
            case .answered(let answer): return answer
            case .running(let progress): return showsProgress ? .page(ProgressPage(progress, at: own, for: visit)) : .seeOther(own)
            case .interrupted:
                throw Problem(
                    .conflict, "The work on the list was interrupted", detail: visit.tr("A list is loaded either whole or not at all."))
            case nil:
                guard hasPage else { throw Problem.notFound }
                return .seeOther(Self.address(asked, naming: nil))
            }
        }
        return RouteBook.Route(method: .get, path: route.path, door: route.door, act: .answer(show), repeatsResponse: true)
    }

    private var responses: DeferredResponses { DeferredResponses(database) }

    private static func showsProgress(_ visit: Visit, _ route: RouteBook.Route) -> Bool {
        visit.isNavigation && !visit.wantsJSON && route.file == nil
    }

    /// Returns an address with its query, in which this deferred response is named, or none.
    private static func address(_ address: String, naming id: UUID?) -> String {
        let name: String = DeferredResponses.query + "="
        let path: Substring = address.prefix { $0 != "?" }
        var query: [String] = address.dropFirst(path.count + 1).split(separator: "&").map(String.init).filter { !$0.hasPrefix(name) }
        if let id { query.append(name + id.text) }
        return query.isEmpty ? String(path) : "\(path)?\(query.joined(separator: "&"))"
    }

    private func start(_ visit: Visit, at address: String, _ route: RouteBook.Route, _ act: @escaping Handler) async throws -> UUID {
        let account: UUID = visit.viewer.personID
        try longLists.enter(account)
        let id: UUID
        do { id = try await responses.begin(visit, at: address) } catch {
            longLists.leave(account)
            throw error
        }
        let progress: WorkProgress = WorkProgress()
        let reporting: Task<Void, any Error> = Task {
            while true {
                try await Task.sleep(for: .seconds(1))
                try? await responses.report(progress.current, of: id)
            }
        }
        // A task of its own outlives the request, and does not run on the threads that serve pages.
        Task {
            let response: Response = await responseInTurn(to: visit, progress, route, act)
            longLists.leave(account)
            do { try await responses.finish(id, with: response) } catch {
                logger.error("a deferred response could not be stored", metadata: ["error": "\(error)"])
            }
            reporting.cancel()
        }
        return id
    }

    private func responseInTurn(to sent: Visit, _ progress: WorkProgress, _ route: RouteBook.Route, _ act: Handler) async -> Response {
        var visit: Visit = sent
        visit.progress = progress
        do {
            return try await longLists.inTurn(of: visit.viewer.personID) {
                try await visit.inBackgroundTurn {
                    progress.begin(rows: 0)
                    do {
                        let answer: Answer = try await once(visit, route, act)
                        try await FileRoute.release(answer, of: route, to: visit, database)
                        return try await deliver(answer, to: visit, route)
                    } catch let errors as FieldErrors {
                        // The page of a refused form reads the list again, so it is made within the turn.
                        return await again(errors, visit, route)
                    }
                }
            }
        } catch {
            return failure(error, visit, outside: visit, route)
        }
    }

    /// Returns the state of a response as soon as it is final, or when the time is over.
    private func state(of id: UUID, for visit: Visit, within limit: Duration) async throws -> DeferredResponses.State? {
        let end: ContinuousClock.Instant = .now + limit
        var pause: Duration = .milliseconds(20)
        while true {
            let state: DeferredResponses.State? = try await responses.state(of: id, for: visit)
            guard case .running = state, .now < end else { return state }
            try await Task.sleep(for: pause)
            pause = min(pause * 2, .milliseconds(200))
        }
    }

    /// Streams the progress bar as it changes. The last event is empty, which reloads the page.
    private func events(of id: UUID, at address: String, for visit: Visit) -> AsyncStream<ServerEvent> {
        AsyncStream { continuation in
            let task: Task<Void, any Error> = Task {
                defer { continuation.finish() }
                var shown: WorkProgress.State?
                while case .running(let progress) = try await responses.state(of: id, for: visit) {
                    let page: ProgressPage = ProgressPage(progress, at: address, for: visit)
                    if progress != shown, let bar: String = pages.render(page, template: ProgressPage.bar, language: visit.language) {
                        continuation.yield(ServerEvent("change", bar))
                    }
                    shown = progress
                    try await Task.sleep(for: .seconds(1))
                }
                continuation.yield(ServerEvent("change", ""))
            }
            continuation.onTermination = { _ in task.cancel() }
        }
    }
}
