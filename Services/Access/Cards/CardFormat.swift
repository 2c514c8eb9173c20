import Foundation
import Kernel

/// How a device or a list of cards writes their numbers. Without any setting the notation is told from the form of each number.
struct CardFormat: Codable, Sendable, Equatable {
    var notation: CardNumber.Notation?
    /// How many low bits of a card the reader sees; nil: as many as the text has.
    var bits: Int?
    /// Whether the lowest byte is written first.
    var isReversed = false

    /// The widths of readers: three to seven bytes.
    static let widths = [24, 32, 40, 48, 56]

    /// Parses a card number in this format; nil if the text is none.
    ///
    /// - Parameter sent: the notation that the message itself names, which overrides the format's.
    func read(_ text: String, as sent: CardNumber.Notation? = nil) -> CardNumber? { try? number(text, as: sent) }

    /// As ``read(_:as:)``, with the reason why a text is no card.
    func number(_ text: String, as sent: CardNumber.Notation? = nil) throws(CardNumberRefused) -> CardNumber {
        let form = sent ?? notation
        var number = try CardNumber(text, as: form)
        let isPadded = form == .decimal || (form?.width == nil && text.count(where: \.isHexDigit) == 12)
        // Only the reader's width tells the zeros of a number from those that fill up its field.
        if isPadded, let width = bits ?? (isReversed ? max(32, number.width) : nil) {
            number = CardNumber(value: number.value, mask: Self.mask(of: min(width, form == .decimal ? 56 : 48)))
        } else if let bits {
            number = CardNumber(value: number.value, mask: number.mask & Self.mask(of: bits))
        }
        guard number.value != 0 else { throw .empty }
        guard let turned = isReversed ? number.reversed : number else { throw .notANumber(text) }
        return turned
    }

    /// The text that the device makes of a card; nil if we do not know all the bits that it needs.
    ///
    /// Without a notation it is hexadecimal. A notation that fills up with zeros takes a card of which fewer bits are known than the reader
    /// sees: it opens if the others are zero.
    func write(_ card: CardNumber) -> String? {
        let form = notation ?? .hex
        let isPadded = form == .hex12 || form == .decimal
        var width = min(bits ?? form.width ?? card.width, form == .hex12 ? 48 : form.width ?? 56)
        if isPadded, !isReversed { width = min(width, card.width) }
        if isPadded, isReversed, bits == nil { width = 32 }
        guard !isReversed || form.pair == nil else { return nil }
        let seen = CardNumber(value: card.value, mask: card.mask & Self.mask(of: width))
        guard !isReversed || seen.mask == Self.mask(of: width), let number = isReversed ? seen.reversed : seen else { return nil }
        let needed = form.pair.map { Self.mask(of: $0.bits) << $0.shift | 0xFFFF } ?? Self.mask(of: width)
        guard number.mask & needed == needed, number.value & needed != 0 else { return nil }
        return Self.text(of: number.value, width: width, as: form)
    }

    /// Whether ``write(_:)`` puts zeros where the reader sees bits that are not known.
    func guessesZeros(of card: CardNumber) -> Bool {
        guard let bits, notation == .hex12 || notation == .decimal else { return false }
        return card.width < min(bits, notation == .hex12 ? 48 : 56)
    }

    /// The format in which an IronLogic controller is given a card. It compares all that its reader sees, up to six bytes, or the low
    /// three bytes of a short code. So a card that is not known whole becomes a short code.
    func wholeOrShort(for card: CardNumber) -> CardFormat {
        // With the lowest byte first, a short code would be the bytes that are not known.
        guard !isReversed else { return CardFormat(notation: notation, bits: min(bits ?? 32, 48), isReversed: true) }
        // Where nobody has told the reader's width, four known bytes may be those printed on an EM-Marine card, which has five.
        let width = min(bits ?? max(40, card.width), 48)
        let seen = Self.mask(of: width)
        let isWhole = card.mask & seen == seen && notation?.pair == nil && notation?.width ?? width >= width
        return CardFormat(notation: notation, bits: isWhole && !isShortCode(card.value & seen) ? width : 24)
    }

    /// Whether IronLogic is told to compare only three bytes of a number in its list.
    func isShortCode(_ number: UInt64) -> Bool { number <= 0xFF_FFFF && (!isReversed || bits == 24) }

    private static func text(of value: UInt64, width: Int, as form: CardNumber.Notation) -> String {
        switch form {
        case .hex: return digits(value, width / 4, radix: 16)
        case .hex12: return digits(value, 12, radix: 16)
        case .decimal: return String(value)
        case .dez8: return digits(value, 8)
        case .dez10: return digits(value, 10)
        case .dez13: return digits(value, 13)
        case .dez14: return digits(value, 14)
        case .fiveFive: return digits(value >> 16 & 0xFFFF, 5) + "." + digits(value & 0xFFFF, 5)
        case .threeFiveA: return digits(value >> 32 & 0xFF, 3) + "." + digits(value & 0xFFFF, 5)
        case .threeFiveB: return digits(value >> 24 & 0xFF, 3) + "." + digits(value & 0xFFFF, 5)
        case .threeFiveC: return digits(value >> 16 & 0xFF, 3) + "," + digits(value & 0xFFFF, 5)
        case .wiegand26: return digits(frame(value, bits: 24), 26, radix: 2)
        case .wiegand34: return digits(frame(value, bits: 32), 34, radix: 2)
        case .wiegand26Bytes: return digits(frame(value, bits: 24) << 6, 8, radix: 16)
        case .wiegand34Bytes: return digits(frame(value, bits: 32) << 6, 10, radix: 16)
        }
    }

    private static func digits(_ value: UInt64, _ count: Int, radix: Int = 10) -> String {
        let text = String(value, radix: radix, uppercase: true)
        return String(repeating: "0", count: max(0, count - text.count)) + text
    }

    /// The bits between even parity over their first half and odd parity over the second.
    private static func frame(_ value: UInt64, bits: Int) -> UInt64 {
        let first = value >> (bits / 2)
        let second = value & mask(of: bits / 2)
        return UInt64(first.nonzeroBitCount % 2) << (bits + 1) | value << 1 | UInt64(1 - second.nonzeroBitCount % 2)
    }

    fileprivate static func mask(of bits: Int) -> UInt64 { ~(UInt64.max << max(0, bits)) }
}

extension CardNumber {
    /// The number of bits up to the highest known one, rounded up to whole bytes.
    fileprivate var width: Int { (64 - mask.leadingZeroBitCount + 7) / 8 * 8 }

    /// The same bytes in the other order; nil if one of them is not known.
    fileprivate var reversed: CardNumber? {
        mask == CardFormat.mask(of: width) ? CardNumber(value: value.byteSwapped >> (64 - width), mask: mask) : nil
    }
}

extension CardNumber.Notation {
    /// The number of bits up to the highest that the notation shows; nil where the text decides.
    fileprivate var width: Int? {
        switch self {
        case .hex, .hex12, .decimal: nil
        case .dez8, .threeFiveC, .wiegand26, .wiegand26Bytes: 24
        case .dez10, .fiveFive, .threeFiveB, .wiegand34, .wiegand34Bytes: 32
        case .dez13, .dez14, .threeFiveA: 40
        }
    }

    /// Where the first number lies, in the two notations that leave out bits between their numbers.
    fileprivate var pair: (bits: Int, shift: Int)? {
        switch self {
        case .threeFiveA: (8, 32)
        case .threeFiveB: (8, 24)
        default: nil
        }
    }
}
