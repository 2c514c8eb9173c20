import HTTPTypes
import Hummingbird

extension Router {
    /// Serves GET, and HEAD with the same status and fields but no body (RFC 9110, 9.3.2). Calendar programs ask by HEAD before they subscribe.
    func read(_ path: RouterPath, use serve: @escaping @Sendable (Request, Context) async throws -> Response) {
        on(path, method: .get, use: serve)
        on(path, method: .head) { request, context -> Response in
            let whole = try await serve(request, context)
            var head = whole.createHeadResponse()
            // A stream has no length, and the empty body must not give it one.
            head.headers[.contentLength] = whole.headers[.contentLength]
            return head
        }
    }
}
