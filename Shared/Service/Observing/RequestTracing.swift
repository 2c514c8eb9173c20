import Hummingbird
import Web

/// Traces the requests of a service, except those that its route book omits from the log.
struct RequestTracing: RouterMiddleware {
    typealias Context = BasicRequestContext

    let book: RouteBook
    private let tracing: TracingMiddleware<Context> = TracingMiddleware()

    @concurrent
    func handle(
        _ request: Request, context: Context, next: @concurrent (Request, Context) async throws -> Response
    ) async throws -> Response {
        guard book.logs(request.uri.path) else { return try await next(request, context) }
        return try await tracing.handle(request, context: context, next: next)
    }
}
