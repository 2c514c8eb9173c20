import Foundation
import Kernel

/// Decodes a text file of unknown encoding: UTF-8, UTF-16, or one of three single-byte Russian encodings.
enum TextBytes {
    /// The detected encoding of a file.
    enum Encoding: String, Sendable, CaseIterable {
        case utf8 = "UTF-8"
        case utf16 = "UTF-16"
        case windows1251 = "windows-1251"
        case koi8 = "KOI8-R"
        case dos = "DOS (866)"
    }

    private static let noText = FileRefused(Sentence("This is no list: the file holds no text."))

    static func decode(_ data: Data) throws(FileRefused) -> (text: String, encoding: Encoding) {
        // The byte 1A ends a text of old programs.
        let bytes = [UInt8](data.contains(0) ? data : data.prefix { $0 != 0x1A })
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return (try composed(String(decoding: bytes.dropFirst(3), as: UTF8.self)), .utf8) }
        if bytes.starts(with: [0xFF, 0xFE]) { return (try composed(utf16(bytes.dropFirst(2), isLittle: true)), .utf16) }
        if bytes.starts(with: [0xFE, 0xFF]) { return (try composed(utf16(bytes.dropFirst(2), isLittle: false)), .utf16) }
        // Separators and digits have an empty half in UTF-16; in no other text there is a zero.
        let beginning = bytes.prefix(4096)
        if beginning.contains(0) {
            let empty = beginning.indices.filter { beginning[$0] == 0 }
            let isLittle = empty.count { $0 % 2 == 1 } * 2 > empty.count
            // A picture has one here and there, and on both sides.
            guard empty.count * 100 > beginning.count, empty.allSatisfy({ ($0 % 2 == 1) == isLittle }) else { throw noText }
            return (try composed(utf16(bytes[...], isLittle: isLittle)), .utf16)
        }
        // No text has control characters but tabs and the ends of lines and pages.
        if beginning.contains(where: { $0 < 32 && !(9...13).contains($0) }) { throw noText }
        if let text = String(validating: bytes, as: UTF8.self) { return (try composed(text), .utf8) }
        guard !bytes.contains(0) else { throw TableLimits.cannotBeKept }
        // The right table gives Russian: the letters that are frequent in it, and no capitals inside a word.
        let candidates: [(Encoding, [Unicode.Scalar])] = [(.windows1251, windows1251), (.koi8, koi8), (.dos, dos)]
        var best = (encoding: Encoding.windows1251, table: windows1251, score: Int.min)
        for (encoding, table) in candidates {
            let score = Self.score(bytes.prefix(200_000), table)
            if score > best.score { best = (encoding, table, score) }
        }
        var scalars = String.UnicodeScalarView()
        scalars.reserveCapacity(bytes.count)
        for byte in bytes { scalars.append(byte < 0x80 ? Unicode.Scalar(byte) : best.table[Int(byte) - 0x80]) }
        return (String(scalars), best.encoding)
    }

    /// Returns the text in composed form: «й» may come as «и» and a combining mark, as Macs write file names.
    private static func composed(_ text: String) throws(FileRefused) -> String {
        guard text.canBeKept else { throw TableLimits.cannotBeKept }
        let hasSigns = text.unicodeScalars.contains { (0x300...0x36F).contains($0.value) }
        return hasSigns ? text.precomposedStringWithCanonicalMapping : text
    }

    private static func utf16(_ bytes: ArraySlice<UInt8>, isLittle: Bool) -> String {
        var units: [UInt16] = []
        units.reserveCapacity(bytes.count / 2)
        var place = bytes.startIndex
        while place + 1 < bytes.endIndex {
            let first = UInt16(bytes[place])
            let second = UInt16(bytes[place + 1])
            units.append(isLittle ? second << 8 | first : first << 8 | second)
            place += 2
        }
        return String(decoding: units, as: UTF16.self)
    }

    /// How often a letter stands among a thousand of Russian. Capitals alone would not tell: those of windows-1251 are small letters in KOI8-R.
    private static let frequency: [UInt32: Int] = Dictionary(
        uniqueKeysWithValues: zip(
            "оеаинтсрвлкмдпуяыьгзбчйхжшюцщэфъё".unicodeScalars.map(\.value),
            [110, 85, 80, 74, 67, 63, 55, 47, 45, 44, 35, 32, 30, 28, 26, 20, 19, 17, 17, 16, 16, 14, 12, 10, 9, 7, 6, 5, 4, 3, 3, 1, 1]))

    private static func score(_ bytes: ArraySlice<UInt8>, _ table: [Unicode.Scalar]) -> Int {
        var wasSmall = false
        return bytes.reduce(0) { score, byte in
            guard byte >= 0x80 else {
                wasSmall = false
                return score
            }
            let letter = table[Int(byte) - 0x80].value
            let isCapital = (0x410...0x42F).contains(letter) || letter == 0x401
            defer { wasSmall = (0x430...0x451).contains(letter) }
            if let worth = frequency[letter == 0x401 ? 0x451 : isCapital ? letter + 32 : letter] {
                return score + worth - (isCapital && wasSmall ? 100 : 0)
            }
            // Blanks, quotes, dashes and № stand in every list; other signs come from a wrong table.
            return [0xA0, 0xAB, 0xBB, 0x2013, 0x2014, 0x201C, 0x201D, 0x201E, 0x2116].contains(letter) ? score : score - 100
        }
    }

    // MARK: The upper halves of the tables

    private static let windows1251: [Unicode.Scalar] = (0x80...0xFF).map { byte in
        Windows1251.decode([UInt8(byte)])?.unicodeScalars.first ?? "\u{FFFD}"
    }
    private static let koi8 = Array(
        ("─│┌┐└┘├┤┬┴┼▀▄█▌▐░▒▓⌠■∙√≈≤≥\u{a0}⌡°²·÷═║╒ё╓╔╕╖╗╘╙╚╛╜╝╞╟╠╡Ё╢╣╤╥╦╧╨╩╪╫╬©"
            + "юабцдефгхийклмнопярстужвьызшэщчъЮАБЦДЕФГХИЙКЛМНОПЯРСТУЖВЬЫЗШЭЩЧЪ").unicodeScalars)
    private static let dos = Array(
        ("АБВГДЕЖЗИЙКЛМНОПРСТУФХЦЧШЩЪЫЬЭЮЯабвгдежзийклмноп░▒▓│┤╡╢╖╕╣║╗╝╜╛┐└┴┬├─┼╞╟╚╔╩╦╠═╬╧╨╤╥╙╘╒╓╫╪┘┌█▄▌▐▀"
            + "рстуфхцчшщъыьэюяЁёЄєЇїЎў°∙·√№¤■\u{a0}").unicodeScalars)
}
