import CArgon2
import Dispatch
import Foundation

/// The code word that a parent says when an organisation enrols the child (SE-11).
/// It is stored hashed like a password (Argon2id, with the same parameters).
enum CodeWord {
    /// The allowed length of a code word, in characters.
    static let length = 4...60

    private static let passes: UInt32 = 2
    private static let memoryKiB: UInt32 = 19 * 1024
    private static let lanes: UInt32 = 1
    /// Hashes one word at a time, off the threads that answer requests.
    private static let queue = DispatchQueue(label: "journal.code-words")
    /// Set up before the first hash, so that the memory of each hash is returned to the system.
    private static let givesMemoryBack: Void = zvonok_give_large_blocks_back()
    /// A dummy hash, so that a refusal takes as long when no code word is stored.
    private static let ofNobody = (try? make(UUID().uuidString)) ?? ""

    /// Returns the text that is hashed: case, extra spaces and the dots of «ё» make no difference.
    ///
    /// It is not `foldedLine`, which joins a letter with its accent: a stored hash of a «й» typed in two code points
    /// would stop matching.
    static func normalized(_ word: String) -> String {
        word.lowercased().split(whereSeparator: \.isWhitespace).joined(separator: " ").replacing("ё", with: "е")
    }

    static func hash(_ word: String) async throws -> String {
        let text = normalized(word)
        return try await withCheckedThrowingContinuation { continuation in
            queue.async { continuation.resume(with: Result { try make(text) }) }
        }
    }

    /// Whether a word matches a hash; false without a hash.
    static func isRight(_ word: String, _ hash: String?) async -> Bool {
        let bytes = Array(normalized(word).utf8)
        return await withCheckedContinuation { continuation in
            queue.async {
                givesMemoryBack
                let known = hash ?? ofNobody
                let isSame = argon2id_verify(known, bytes, bytes.count) == 0
                continuation.resume(returning: isSame && hash != nil)
            }
        }
    }

    private static func make(_ text: String) throws -> String {
        givesMemoryBack
        let salt = (0..<16).map { _ in UInt8.random(in: .min ... .max) }
        var encoded = [CChar](repeating: 0, count: argon2_encodedlen(passes, memoryKiB, lanes, 16, 32, Argon2_id))
        let bytes = Array(text.utf8)
        let code = argon2id_hash_encoded(
            passes, memoryKiB, lanes, bytes, bytes.count, salt, salt.count, 32, &encoded, encoded.count)
        guard code == 0 else { throw NotHashed(code: code) }
        return String(decoding: encoded.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }

    /// libargon2 could not hash: practically always no memory.
    private struct NotHashed: Error { let code: Int32 }
}
