extension RouteBook {
    public typealias Handler = @Sendable (Visit) async throws -> Answer

    /// Replaces the handlers of the routes added so far, for a rule that many of them share. Live streams stay as they are.
    ///
    /// - Parameter wrapper: gets a route's path and handler, and returns the handler to use. It runs after the permission check.
    public mutating func wrapHandlers(_ wrapper: (_ path: String, _ handler: @escaping Handler) -> Handler) {
        for index in routes.indices {
            guard case .answer(let handler) = routes[index].act else { continue }
            routes[index].act = .answer(wrapper(routes[index].path, handler))
        }
    }
}
