import Foundation

/// A part of a controller's JSON that may be of any type: one wrong record must not make the whole call unreadable.
struct Lenient<Value: Decodable & Sendable>: Decodable, Sendable {
    let value: Value?

    init(from decoder: any Decoder) { value = try? decoder.singleValueContainer().decode(Value.self) }

    /// Decodes a JSON body. Bytes that are not UTF-8 spoil only the string that contains them.
    static func read(_ body: [UInt8]) -> Value? {
        try? JSONDecoder().decode(Value.self, from: Data(String(decoding: body, as: UTF8.self).utf8))
    }
}

/// A whole number or a short text, each of which firmware may write as the other.
struct LooseScalar: Decodable, Sendable {
    /// The value as text; nil unless it is a whole number or a short printable string.
    let text: String?

    private static let mostBytes = 64

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = (try? container.decode(String.self)) ?? (try? container.decode(Int64.self)).map(String.init)
        self.text = text.flatMap { $0.utf8.count <= Self.mostBytes && $0.utf8.allSatisfy { $0 >= 32 } ? $0 : nil }
    }

    var number: Int64? { text.flatMap { Int64($0) } }
}
