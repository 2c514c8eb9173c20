import Foundation
import Kernel

/// Foundation writes identifiers in upper case. The `encode(to:)` that the compiler writes for the messages finds
/// these here, in their own module, and prefers them to the general ones.
extension KeyedEncodingContainer {
    mutating func encode(_ value: UUID, forKey key: Key) throws {
        try encode(value.text, forKey: key)
    }

    mutating func encodeIfPresent(_ value: UUID?, forKey key: Key) throws {
        try encodeIfPresent(value?.text, forKey: key)
    }

    mutating func encode(_ values: [UUID], forKey key: Key) throws {
        try encode(values.map(\.text), forKey: key)
    }

    mutating func encodeIfPresent(_ values: [UUID]?, forKey key: Key) throws {
        try encodeIfPresent(values?.map(\.text), forKey: key)
    }
}
