import Foundation

/// Checks the web addresses that people type.
public enum WebLink {
    public static let maximumLength: Int = 1_000

    /// Returns the text if it is a valid `http` or `https` address, else nil.
    ///
    /// A host with `@` is refused, since what precedes it could pose as another site.
    public static func address(_ text: String) -> String? {
        let beginning = text.prefix(8).lowercased()
        guard text.count <= maximumLength, let scheme = ["https://", "http://"].first(where: { beginning.hasPrefix($0) }),
            !text.contains(where: { $0.isWhitespace || "<>\"\\".contains($0) })
        else { return nil }
        let site = text.dropFirst(scheme.count).prefix { !"/?#".contains($0) }
        guard site.contains("."), !site.hasPrefix("."), !site.contains("@") else { return nil }
        return text
    }

    /// Validates an address typed into the link field, adding `https://` if the scheme is missing.
    public static func typed(_ text: String) -> String? { address(text.contains("://") ? text : "https://\(text)") }
}
