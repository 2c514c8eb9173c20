import Directory
import HTTPTypes

/// A request that its service did not answer, as the proxy describes it to another service: `Zvonok-Failed: GET /journal/diary`.
struct FailedRequest: Sendable {
    /// The path and query, always on this site.
    let address: String
    let isForm: Bool

    /// The services with paths of their own. The proxy passes every other path to Notifier.
    private static let prefixes: Set<Substring> = ["identity", "ledger", "canteen", "access", "journal"]

    init?(_ head: HTTPFields) {
        let words: [Substring] = head[.zvonokFailed]?.split(separator: " ") ?? []
        guard words.count == 2 else { return nil }
        let bytes: [UInt8] = Array(words[1].utf8)
        // Browsers read «//host» and «/\host» as another site, and skip tabs.
        let isLocal: Bool =
            bytes.starts(with: "/".utf8) && !bytes.starts(with: "//".utf8) && !bytes.starts(with: "/\\".utf8)
            && bytes.allSatisfy { $0 > UInt8(ascii: " ") }
        address = isLocal ? String(words[1]) : "/"
        isForm = words[0] != "GET" && words[0] != "HEAD"
    }

    var service: String { Self.service(of: address) }
    var isHome: Bool { ["/", "/notifier/home"].contains(address.prefix { $0 != "?" }) }

    /// Returns the name of the service that answers at an address.
    static func service(of address: String) -> String {
        let prefix: Substring = address.dropFirst().prefix { $0 != "/" }
        return prefixes.contains(prefix) ? String(prefix) : "notifier"
    }

    /// Returns where the reader goes without seeing the outage: to renew his token, to sign in, or from `/` to his work.
    func detour(for visit: Visit) -> String? {
        guard !isForm, service != "identity" else { return nil }
        guard visit.isSignedIn else {
            if visit.cookie(SessionToken.renewalCookie) != nil {
                return Routes.address("/identity/session/renewal", query: ["to": address])
            }
            return isHome ? Routes.address("/identity/sign-in") : nil
        }
        let hasHome: Bool = visit.viewer.isPupil || !visit.viewer.children.isEmpty
        let start: String = Navigation.start(for: visit)
        return isHome && !hasHome && Self.service(of: start) != service ? start : nil
    }
}
