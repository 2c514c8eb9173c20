/// Where the readings of a batch stand in its bytes, found without decoding them.
///
/// A JSON decoder needs several times the memory of a message, and offers no way to read a part of an array.
/// The outline follows only strings and brackets. Each portion is checked when it is decoded.
struct BatchOutline: Equatable, Sendable {
    /// How many readings one transaction records.
    static let portion: Int = 200

    /// The number of elements in the array `readings`.
    private(set) var count: Int = 0
    /// The offsets of the bracket or comma before each portion, and of the closing bracket.
    private(set) var cuts: [Int] = []

    private static let key: [UInt8] = Array(#""readings""#.utf8)

    /// Returns nil unless the body is an object with a closed array `readings`.
    init?(_ body: [UInt8], portion: Int = Self.portion) {
        let isFound: Bool = body.withUnsafeBufferPointer { bytes in
            guard let start = bytes.baseAddress, let opening = Self.openingBracket(in: start, length: bytes.count) else { return false }
            return cut(start, length: bytes.count, after: opening, portion: portion)
        }
        guard isFound else { return nil }
    }

    private mutating func cut(_ bytes: UnsafePointer<UInt8>, length: Int, after opening: Int, portion: Int) -> Bool {
        cuts = [opening]
        var depth: Int = 0
        var place: Int = opening + 1
        while place < length {
            let byte: UInt8 = bytes[place]
            if byte == Byte.quote {
                place = Self.closingQuote(in: bytes, length: length, after: place)
            } else if byte == Byte.openBrace || byte == Byte.openBracket {
                depth += 1
            } else if depth > 0 {
                if byte == Byte.closeBrace || byte == Byte.closeBracket { depth -= 1 }
            } else if byte == Byte.comma {
                count += 1
                if count.isMultiple(of: portion) { cuts.append(place) }
            } else if byte == Byte.closeBracket {
                count += 1
                cuts.append(place)
                return true
            }
            place += 1
        }
        return false
    }

    private static func openingBracket(in bytes: UnsafePointer<UInt8>, length: Int) -> Int? {
        var depth: Int = 0
        var followsKey: Bool = false
        var place: Int = 0
        while place < length {
            let byte: UInt8 = bytes[place]
            if byte == Byte.quote {
                let end: Int = closingQuote(in: bytes, length: length, after: place)
                guard end < length else { return nil }
                followsKey = depth == 1 && UnsafeBufferPointer(start: bytes + place, count: end + 1 - place).elementsEqual(key)
                place = end
            } else if byte == Byte.openBracket, followsKey {
                return place
            } else if byte != Byte.colon, byte > Byte.space {
                followsKey = false
                if byte == Byte.openBrace || byte == Byte.openBracket { depth += 1 }
                if byte == Byte.closeBrace || byte == Byte.closeBracket { depth -= 1 }
            }
            place += 1
        }
        return nil
    }

    /// Returns an offset beyond the body for a string that does not end.
    private static func closingQuote(in bytes: UnsafePointer<UInt8>, length: Int, after opening: Int) -> Int {
        var place: Int = opening + 1
        while place < length, bytes[place] != Byte.quote { place += bytes[place] == Byte.backslash ? 2 : 1 }
        return place
    }

    private enum Byte {
        static let space: UInt8 = 0x20
        static let quote: UInt8 = 0x22
        static let comma: UInt8 = 0x2C
        static let colon: UInt8 = 0x3A
        static let openBracket: UInt8 = 0x5B
        static let backslash: UInt8 = 0x5C
        static let closeBracket: UInt8 = 0x5D
        static let openBrace: UInt8 = 0x7B
        static let closeBrace: UInt8 = 0x7D
    }
}
