import Configuration
import Hummingbird
import Web

extension SchoolService {
    /// Everything the service serves, as the process serves it: spans and metrics around the route book.
    ///
    /// Tests run the very same: `Application(router: try LedgerService.router(parts)).test(.router) { client in … }`.
    public static func router(_ parts: Parts) throws -> Router<BasicRequestContext> {
        let router = Router(context: BasicRequestContext.self)
        let book: RouteBook = routes(parts)
        router.addMiddleware {
            RequestTracing(book: book)
            MetricsMiddleware()
        }
        WebHost(
            pages: parts.pages, database: parts.database, publicAddress: parts.publicAddress, logger: parts.logger,
            maximumStreams: parts.configuration.int(forKey: "http.maximumStreams", default: .max),
            looks: { [looks = parts.looks] in looks.note($0) }, keyUses: { [uses = parts.keyUses] in uses.note($0) }
        ).register(book, on: router)
        return router
    }
}

/// The same for a service named as a value.
public func router<S: SchoolService>(for service: S.Type, parts: Parts) throws -> Router<BasicRequestContext> {
    try service.router(parts)
}
