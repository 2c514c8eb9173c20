/// Text as programs for Windows have written it in Russia, one byte for a letter, and as banks' programs write it to this day.
public enum Windows1251 {
    /// The characters of bytes 80 to BF; 98 is unassigned. Bytes from C0 on are the letters А to я in order.
    private static let upper: [Unicode.Scalar] = Array(
        "ЂЃ‚ѓ„…†‡€‰Љ‹ЊЌЋЏђ‘’“”•–—\u{0}™љ›њќћџ\u{a0}ЎўЈ¤Ґ¦§Ё©Є«¬\u{ad}®Ї°±Ііґµ¶·ё№є»јЅѕї".unicodeScalars)

    /// Decodes Windows-1251 bytes; nil when one is unassigned.
    public static func decode(_ bytes: some Collection<UInt8>) -> String? {
        var scalars: String.UnicodeScalarView = .init()
        scalars.reserveCapacity(bytes.count)
        for byte in bytes {
            switch byte {
            case 0x00..<0x80: scalars.append(Unicode.Scalar(byte))
            case 0x98: return nil
            case 0x80..<0xC0: scalars.append(upper[Int(byte) - 0x80])
            default:
                guard let letter = Unicode.Scalar(0x0410 + UInt32(byte) - 0xC0) else { return nil }
                scalars.append(letter)
            }
        }
        return String(scalars)
    }

    /// Encodes a text in Windows-1251; nil when a character has no byte there.
    public static func encode(_ text: String) -> [UInt8]? {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(text.utf8.count)
        for scalar in text.unicodeScalars {
            switch scalar.value {
            case 0x00..<0x80: bytes.append(UInt8(scalar.value))
            case 0x0410...0x044F: bytes.append(UInt8(scalar.value - 0x0410 + 0xC0))
            default:
                guard let place = upper.firstIndex(of: scalar) else { return nil }
                bytes.append(UInt8(place + 0x80))
            }
        }
        return bytes
    }
}
