import Foundation

/// The allow-list of push service hosts. A `*.` prefix matches subdomains; `:port` is needed unless it is 443.
struct PushHosts: Sendable, Equatable {
    private let names: [String]

    var isEmpty: Bool { names.isEmpty }

    /// - Parameter text: names with commas between them.
    init(_ text: String) {
        names = text.lowercased().split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }.filter { !$0.isEmpty }
    }

    fileprivate func contains(_ host: String, port: String?) -> Bool {
        let place = port.map { $0 == "443" ? host : "\(host):\($0)" } ?? host
        return names.contains { name in
            name.hasPrefix("*.") ? place.hasSuffix(name.dropFirst()) && place.count > name.count - 1 : place == name
        }
    }
}

/// A validated web push endpoint.
///
/// Anybody can submit one, so it is accepted only with HTTPS and a host that the operator's settings allow.
struct PushAddress: Sendable, Equatable {
    let text: String
    /// The audience of our VAPID signature.
    let origin: String

    static let maximumLength = 2000

    init?(_ text: String, among hosts: PushHosts) {
        // Read strictly, so that nobody who reads it after us finds another host in it.
        guard text.utf8.count <= Self.maximumLength, let parts = text.wholeMatch(of: /https:\/\/([a-z0-9.\-]+)(?::([0-9]{1,5}))?\/[!-~]*/),
            hosts.contains(String(parts.output.1), port: parts.output.2.map(String.init))
        else { return nil }
        self.text = text
        let port = parts.output.2.flatMap { $0 == "443" ? nil : ":\($0)" } ?? ""
        origin = "https://\(parts.output.1)\(port)"
    }
}
