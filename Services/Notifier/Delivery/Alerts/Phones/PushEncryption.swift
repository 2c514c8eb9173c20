import Crypto
import Foundation

/// Encrypts a web push message for one browser (RFC 8291), as one `aes128gcm` record (RFC 8188).
enum PushEncryption {
    /// The maximum content length: push services carry 4096 bytes, less 86 before the content and 17 after it.
    static let maximumLength = 4096 - 86 - 17

    /// Returns the encrypted message.
    ///
    /// - Parameter own: the sender's single-use key; like `salt`, it is passed only by tests.
    static func message(
        _ content: Data, for keys: PushDevice.Keys, own: P256.KeyAgreement.PrivateKey = .init(), salt: Data = randomSalt()
    ) throws -> Data {
        let ownKey = own.publicKey.x963Representation
        let agreed = try own.sharedSecretFromKeyAgreement(with: P256.KeyAgreement.PublicKey(x963Representation: keys.publicKey))
        var info = Data("WebPush: info\0".utf8)
        info.append(keys.publicKey)
        info.append(ownKey)
        let secret = agreed.hkdfDerivedSymmetricKey(using: SHA256.self, salt: keys.secret, sharedInfo: info, outputByteCount: 32)
        func derived(_ purpose: String, _ count: Int) -> SymmetricKey {
            HKDF<SHA256>.deriveKey(
                inputKeyMaterial: secret, salt: salt, info: Data("Content-Encoding: \(purpose)\0".utf8), outputByteCount: count)
        }
        let nonce = try AES.GCM.Nonce(data: derived("nonce", 12).withUnsafeBytes { Data($0) })
        var record = content
        // The last record, without padding.
        record.append(2)
        let sealed = try AES.GCM.seal(record, using: derived("aes128gcm", 16), nonce: nonce)
        var message = salt
        // The size of a record, 4096, and of our key.
        message.append(contentsOf: [0, 0, 16, 0, UInt8(ownKey.count)])
        message.append(ownKey)
        message.append(sealed.ciphertext)
        message.append(sealed.tag)
        return message
    }

    static func randomSalt() -> Data { SymmetricKey(size: .bits128).withUnsafeBytes { Data($0) } }
}
