import Foundation
import HTTPTypes

extension RouteBook {
    /// Refuses the form at a path for as long as `awaitedServices` names services to be upgraded. The page at the same path says so.
    public mutating func hold(_ path: String, awaitedServices: @escaping @Sendable () async throws -> [String]) {
        precondition(routes.contains { $0.path == path && $0.method == .post }, "there is no form at \(path)")
        for index in routes.indices where routes[index].path == path { routes[index].awaitedServices = awaitedServices }
    }
}

extension RouteBook.Route {
    /// Returns what a page says while its form is held; nil when it is not.
    ///
    /// - Throws: the refusal, when the route is the form itself.
    func holdNotice(for visit: Visit) async throws -> String? {
        guard let services = try await awaitedServices?(), !services.isEmpty else { return nil }
        let notice = visit.tr(
            "Zvonok is being upgraded. The form on this page will work when the operator has upgraded these services: %@.",
            services.map(\.capitalized).joined(separator: ", "))
        guard method == .get else { throw Problem(.serviceUnavailable, Problem.unavailable.title, detail: notice) }
        return notice
    }
}
