import Crypto
import Foundation
import Kernel

/// What a bank's statement says of a payment in words. These are personal data, and kept only while they are needed.
struct PayerWords: Equatable, Codable, Sendable {
    /// How long the words of a payment stay after a person has decided about it.
    static let lifeAfterDecision: TimeInterval = 30 * 86_400
    /// How long digests stay, and the words of a payment that nobody settles.
    static let longestLife: TimeInterval = 365 * 86_400

    var payer = ""
    var purpose = ""

    /// Stands for the payer's name, without the tax and account numbers that some banks add; empty without a name.
    var payerDigest: String {
        Self.digest(payer.foldedWords.filter { $0.allSatisfy(\.isLetter) && !["инн", "р", "с"].contains($0) })
    }

    /// The number in an organisation's name, which the digest leaves out: 5 for «Школа № 5». Empty without one.
    var payerNumber: String { payer.firstMatch(of: /№\s*([0-9]{1,4})(?![0-9])/).map { String($0.output.1) } ?? "" }

    /// Stands for the purpose, however a bank breaks its lines; empty without one.
    var purposeDigest: String { Self.digest(purpose.foldedWords) }

    /// Returns a text as one short line without control characters.
    static func line(_ text: String) -> String {
        let scalars: [Unicode.Scalar] = text.unicodeScalars.prefix(300).map {
            [.control, .format, .unassigned].contains($0.properties.generalCategory) ? " " : $0
        }
        return String(String.UnicodeScalarView(scalars)).split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    private static func digest(_ words: [String]) -> String {
        words.isEmpty ? "" : Data(SHA256.hash(data: Data(words.joined().utf8)).prefix(15)).base64EncodedString()
    }
}
