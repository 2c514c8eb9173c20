import Crypto
import Foundation
import Kernel

/// The secret of an API key. It has 256 random bits, so a fast hash without salt is enough to store it.
public struct APISecret: Sendable, CustomStringConvertible {
    /// Lets people and secret scanners recognise a key.
    private static let prefix: String = "zvk_"

    /// What a program sends as its bearer token.
    public let text: String

    /// Creates a new secret.
    public init() {
        text = Self.prefix + SymmetricKey(size: .bits256).withUnsafeBytes { Data($0) }.base64URL
    }

    /// Returns nil unless the text has a secret's prefix and length.
    public init?(_ text: String) {
        guard text.utf8.count == Self.prefix.utf8.count + 43, text.hasPrefix(Self.prefix) else { return nil }
        self.text = text
    }

    /// The SHA-256 in hexadecimal, which is all that is stored.
    public var hash: String { SHA256.hash(data: Data(text.utf8)).hexadecimal }

    /// Hides the secret from logs.
    public var description: String { Self.prefix + "…" }
}
