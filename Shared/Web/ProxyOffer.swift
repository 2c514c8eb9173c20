import HTTPTypes

/// What the proxy can do for a request, as it says in `Zvonok-Proxy`. A proxy that says nothing is asked for nothing.
///
/// An offer grants no access and reveals no token, so a client that forges one through another proxy only breaks its own page.
enum ProxyOffer: String, Sendable {
    /// The proxy serves the shared assets under one address.
    case assets
    /// The proxy can follow the redirect to the token's renewal itself.
    case renewal
    /// The proxy is renewing a token, and can then repeat the request that needed it.
    case replay

    func isMade(in head: HTTPFields) -> Bool { head[.zvonokProxy]?.split(separator: " ").contains { $0 == rawValue } ?? false }
}

extension Answer {
    /// Returns this redirect with renewed cookies so that a proxy which asked for the renewal follows it in place of the browser.
    public func replayedByProxy(of visit: Visit) -> Answer {
        visit.method == .get && ProxyOffer.replay.isMade(in: visit.head) ? with(.xAccelRedirect, "@replay") : self
    }
}
