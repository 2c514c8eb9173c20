/// A piece of Swift source, for tests that read the code. Comments and regular expressions are left out.
public struct SwiftToken: Sendable {
    public enum Kind: Sendable {
        /// A name, a keyword or a number.
        case word(String)
        case sign(Unicode.Scalar)
        /// What stands between a pair of brackets, with the opening one.
        case group(Unicode.Scalar, [SwiftToken])
        /// A string literal: its texts, and the interpolations between them.
        case string(texts: [String], values: [[SwiftToken]])
    }

    public let kind: Kind
    public let line: Int
    /// The line of a group's closing bracket; nil for other tokens.
    public fileprivate(set) var closingLine: Int?

    /// The tokens of a file. It is read byte by byte, which is quick in a debug build too.
    public static func all(in source: String) -> [SwiftToken] {
        var reader = SwiftReader(bytes: Array(source.utf8))
        return reader.tokens()
    }

    public var word: String? { if case .word(let word) = kind { word } else { nil } }

    /// The texts of a string literal: one more than it has interpolations.
    public var texts: [String]? { if case .string(let texts, _) = kind { texts } else { nil } }

    /// The text of a string literal without interpolations.
    public var constant: String? { texts?.count == 1 ? texts?.first : nil }

    public func isSign(_ wanted: Unicode.Scalar) -> Bool { if case .sign(let sign) = kind { sign == wanted } else { false } }

    /// The tokens between brackets of this kind.
    public func inside(_ bracket: Unicode.Scalar) -> [SwiftToken]? {
        if case .group(bracket, let tokens) = kind { tokens } else { nil }
    }

    /// The tokens between its brackets, or those of each of its interpolations.
    public var children: [[SwiftToken]] {
        switch kind {
        case .group(_, let tokens): [tokens]
        case .string(_, let values): values
        case .word, .sign: []
        }
    }
}

extension [SwiftToken] {
    /// Nil beyond either end.
    public func at(_ index: Int) -> SwiftToken? { index >= 0 && index < count ? self[index] : nil }

    /// The arguments of a call, or the elements of a tuple.
    public var arguments: [[SwiftToken]] { split { $0.isSign(",") }.map(Array.init) }

    /// The label of an argument.
    public var label: String? { at(1)?.isSign(":") == true ? first?.word : nil }

    /// Visits every token at any depth, as its index among its neighbours.
    public func walk(_ visit: (_ tokens: [SwiftToken], _ index: Int) -> Void) {
        var index = 0
        while index < count {
            visit(self, index)
            switch self[index].kind {
            case .group(_, let tokens): tokens.walk(visit)
            case .string(_, let values): for value in values { value.walk(visit) }
            case .word, .sign: break
            }
            index += 1
        }
    }
}

private struct SwiftReader {
    let bytes: [UInt8]
    var place = 0
    var line = 1

    /// Reads up to the bracket that closes the current group, and that bracket.
    mutating func tokens() -> [SwiftToken] {
        var tokens: [SwiftToken] = []
        while place < bytes.count {
            let sign = Unicode.Scalar(bytes[place])
            let start = line
            switch sign {
            case " ", "\n": advance()
            case "(", "[", "{":
                place += 1
                let inner = self.tokens()
                tokens.append(SwiftToken(kind: .group(sign, inner), line: start, closingLine: line))
            case ")", "]", "}":
                place += 1
                return tokens
            case "\"": tokens.append(SwiftToken(kind: string(), line: start))
            case "#" where isAt("#\"") || isAt("##\""): tokens.append(SwiftToken(kind: string(), line: start))
            case "#" where isAt("#/"): skip(past: "/#")
            case "/" where isAt("//"): skip(past: "\n")
            case "/" where isAt("/*"): skip(past: "*/")
            case "/" where startsRegex: skipRegex()
            case _ where isInWord(place): tokens.append(SwiftToken(kind: .word(word()), line: start))
            default:
                place += 1
                tokens.append(SwiftToken(kind: .sign(sign), line: start))
            }
        }
        return tokens
    }

    private mutating func word() -> String {
        let start = place
        while isInWord(place) { place += 1 }
        // `1.5` is one number, while `pair.1.5` has two positions.
        let isMember = byte(start - 1) == "." && byte(start - 2) != "."
        if isDigit(start), !isMember, byte(place) == ".", isDigit(place + 1) {
            place += 1
            while isInWord(place) { place += 1 }
        }
        return String(decoding: bytes[start..<place], as: UTF8.self)
    }

    private mutating func string() -> SwiftToken.Kind {
        var hashes = ""
        while byte(place + hashes.count) == "#" { hashes += "#" }
        place += hashes.count
        let quotes = isAt("\"\"\"") ? "\"\"\"" : "\""
        place += quotes.count
        var texts: [String] = []
        var values: [[SwiftToken]] = []
        var text: [UInt8] = []
        while place < bytes.count, !(bytes[place] == 0x22 && isAt(quotes + hashes)) {
            if bytes[place] == 0x5C, isAt("\\" + hashes) {
                place += 1 + hashes.count
                if byte(place) == "(" {
                    place += 1
                    texts.append(String(decoding: text, as: UTF8.self))
                    text = []
                    values.append(tokens())
                    continue
                }
                text.append(byte(place) == "n" ? 0x0A : bytes[place])
            } else {
                text.append(bytes[place])
            }
            advance()
        }
        place += quotes.count + hashes.count
        return .string(texts: texts + [String(decoding: text, as: UTF8.self)], values: values)
    }

    /// A division has spaces on both sides or on neither.
    private var startsRegex: Bool { " ([".unicodeScalars.contains(byte(place - 1)) && !" \n=)".unicodeScalars.contains(byte(place + 1)) }

    private mutating func skipRegex() {
        place += 1
        while place < bytes.count, byte(place) != "/" { place += byte(place) == "\\" ? 2 : 1 }
        place += 1
    }

    private mutating func skip(past end: String) {
        let first = end.utf8.first
        while place < bytes.count, !(bytes[place] == first && isAt(end)) { advance() }
        for _ in end.utf8 where place < bytes.count { advance() }
    }

    private mutating func advance() {
        if bytes[place] == 0x0A { line += 1 }
        place += 1
    }

    private func byte(_ index: Int) -> Unicode.Scalar { index >= 0 && index < bytes.count ? Unicode.Scalar(bytes[index]) : " " }

    private func isAt(_ text: String) -> Bool { bytes[place...].starts(with: text.utf8) }

    private func isDigit(_ index: Int) -> Bool { index < bytes.count && bytes[index] >= 0x30 && bytes[index] <= 0x39 }

    /// Letters of any alphabet, digits, `_` and `$`.
    private func isInWord(_ index: Int) -> Bool {
        guard index < bytes.count else { return false }
        let byte = bytes[index]
        return (byte | 0x20 >= 0x61 && byte | 0x20 <= 0x7A) || byte >= 0x80 || byte == 0x5F || byte == 0x24 || isDigit(index)
    }
}
