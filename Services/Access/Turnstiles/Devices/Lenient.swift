import Foundation

/// A part of a device's JSON that may be of any type: one wrong record must not make the whole message unreadable.
struct Lenient<Value: Decodable & Sendable>: Decodable, Sendable {
    let value: Value?

    init(from decoder: any Decoder) { value = try? decoder.singleValueContainer().decode(Value.self) }

    /// Decodes a JSON body. Bytes that are not UTF-8 spoil only the string that contains them.
    static func read(_ body: [UInt8]) -> Value? {
        try? JSONDecoder().decode(Value.self, from: Data(String(decoding: body, as: UTF8.self).utf8))
    }
}
