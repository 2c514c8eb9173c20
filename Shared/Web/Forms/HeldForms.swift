import Foundation
import HTTPTypes

extension RouteBook {
    /// Refuses the form at a path for as long as `awaitedServices` names services to be upgraded. The page at the same path says so,
    /// and so does `otherPage`.
    public mutating func hold(_ path: String, otherPage: String?, awaitedServices: @escaping @Sendable () async throws -> [String]) {
        precondition(routes.contains { $0.path == path && $0.method == .post }, "there is no form at \(path)")
        for index in routes.indices where [path, otherPage].contains(routes[index].path) {
            routes[index].awaitedServices = awaitedServices
        }
    }
}

extension RouteBook.Route {
    /// Returns what a page says while its form is held; nil when it is not.
    func holdNotice(for visit: Visit) async throws -> String? {
        guard let services = try await awaitedServices?(), !services.isEmpty else { return nil }
        return visit.tr(
            "Zvonok is being upgraded. Nothing is saved on this page until the operator has upgraded these services: %@.",
            services.map(\.capitalized).joined(separator: ", "))
    }
}
