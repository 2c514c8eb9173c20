import Crypto
import Foundation

/// Seals the secrets of shops, so that the database and its backups alone give nobody a shop (ChaCha20-Poly1305).
///
/// The key is derived from `secrets.key`. While that is rotated, `secrets.previousKey` opens what it has sealed.
struct ShopSecrets: Sendable {
    let key: String
    var previousKey = ""

    /// What was sealed for one shop opens for no other.
    func seal(_ secret: String, for shop: String) throws -> Data {
        try ChaChaPoly.seal(Data(secret.utf8), using: Self.derived(key), authenticating: Data(shop.utf8)).combined
    }

    /// Nil when it was sealed with neither key, for another shop, or has been changed.
    func open(_ sealed: Data, of shop: String) -> String? {
        guard let box = try? ChaChaPoly.SealedBox(combined: sealed) else { return nil }
        for key in [key, previousKey] where !key.isEmpty {
            if let secret = try? ChaChaPoly.open(box, using: Self.derived(key), authenticating: Data(shop.utf8)) {
                return String(decoding: secret, as: UTF8.self)
            }
        }
        return nil
    }

    private static func derived(_ key: String) -> SymmetricKey {
        HKDF<SHA256>.deriveKey(
            inputKeyMaterial: SymmetricKey(data: Data(key.utf8)), info: Data("zvonok.ledger.shops".utf8),
            outputByteCount: 32)
    }
}
