import Foundation

extension RouteBook {
    /// Keeps every request whose path contains `part` out of the service's log. Call it after adding the routes.
    ///
    /// A failure is still logged, under the route's pattern. The proxy needs the same rule in `deploy/proxy.conf`.
    public mutating func omitFromLog(pathsContaining part: String) {
        unloggedParts.append(part)
        for index in routes.indices where routes[index].path.contains(part) { routes[index].isLogged = false }
    }

    /// Returns whether a request for this path gets a line in the service's log.
    public func logs(_ path: String) -> Bool { !unloggedParts.contains { path.contains($0) } }
}

extension RouteBook.Route {
    /// Returns the path under which the failure of a request is logged.
    func loggedPath(of visit: Visit) -> String { isLogged ? visit.path : path }
}
