import Configuration
import Crypto
import Foundation
import Service

/// What must be read again by us and by nobody who has only the database: sealed with a key of the installation (ChaCha20-Poly1305).
///
/// The key stands in the configuration (`secrets.key`). Two keys are derived from it (HKDF-SHA-256), so that what is sealed and what is
/// only recognised have nothing in common. While the key is rotated, `secrets.previousKey` opens what has not been sealed again.
struct SecretBox: Sendable {
    static let setting = Setting(
        "secrets.key", "any long random text: with it the secrets in the database are sealed; keep it as safe as the database's backup",
        isRequired: true, isSecret: true)
    static let previousSetting = Setting(
        "secrets.previousKey", "what secrets.key was before it was rotated: opens secrets until reseal-secrets has run, and old backups",
        isSecret: true)

    private struct Keys {
        let sealing: SymmetricKey
        var recognising: SymmetricKey

        init(_ key: String) {
            let whole = SymmetricKey(data: Data(key.utf8))
            func derived(_ purpose: String) -> SymmetricKey {
                HKDF<SHA256>.deriveKey(inputKeyMaterial: whole, info: Data("zvonok.identity.\(purpose)".utf8), outputByteCount: 32)
            }
            sealing = derived("seal")
            recognising = derived("recognise")
        }

        func open(_ sealed: Data, of owner: UUID) throws -> Data {
            try ChaChaPoly.open(ChaChaPoly.SealedBox(combined: sealed), using: sealing, authenticating: SecretBox.bytes(owner))
        }
    }

    private var current: Keys
    private let previous: Keys?

    init(key: String, previousKey: String = "") {
        current = Keys(key)
        previous = previousKey.isEmpty ? nil : Keys(previousKey)
    }

    init(_ configuration: ConfigReader) {
        self.init(
            key: configuration.string(forKey: "secrets.key", isSecret: true) ?? "",
            previousKey: configuration.string(forKey: "secrets.previousKey", isSecret: true) ?? "")
    }

    /// - Parameter owner: whose it is: what was sealed for one person opens for no other.
    func seal(_ secret: Data, for owner: UUID) throws -> Data {
        try ChaChaPoly.seal(secret, using: current.sealing, authenticating: Self.bytes(owner)).combined
    }

    /// - Throws: when it was sealed with neither key, for somebody else, or has been changed.
    func open(_ sealed: Data, of owner: UUID) throws -> Data { try keys(of: sealed, owner).open(sealed, of: owner) }

    /// By what a short secret is known again: without the key nobody can try out what it was.
    func mark(_ text: String, of owner: UUID) -> Data {
        Data(HMAC<SHA256>.authenticationCode(for: Self.bytes(owner) + Data(text.utf8), using: current.recognising))
    }

    /// The box that marks one person's recovery codes: by the key stored with his secret, else by the key that sealed the secret.
    func forCodes(of owner: UUID, secret: Data, codesKey: Data?) throws -> SecretBox {
        var box = self
        box.current.recognising = try codesKey.map { SymmetricKey(data: try open($0, of: owner)) } ?? keys(of: secret, owner).recognising
        return box
    }

    /// A secret and the key of its owner's recovery codes, sealed with the current key; nil when they are already.
    ///
    /// - Throws: when neither key opens them.
    func resealed(secret: Data, codesKey: Data?, of owner: UUID) throws -> (secret: Data, codesKey: Data)? {
        if (try? current.open(secret, of: owner)) != nil { return nil }
        let key = try forCodes(of: owner, secret: secret, codesKey: codesKey).current.recognising.withUnsafeBytes { Data($0) }
        return (try seal(open(secret, of: owner), for: owner), try seal(key, for: owner))
    }

    /// The previous keys where they sealed this, else the current ones.
    private func keys(of sealed: Data, _ owner: UUID) -> Keys {
        if let previous, (try? previous.open(sealed, of: owner)) != nil { return previous }
        return current
    }

    private static func bytes(_ id: UUID) -> Data { withUnsafeBytes(of: id.uuid) { Data($0) } }
}
