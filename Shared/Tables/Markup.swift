import CExpat
import Glibc

/// What hears of an XML text as it is read; names come without their prefixes.
protocol MarkupReader: AnyObject {
    func begins(_ name: String, _ attributes: Markup.Attributes) throws(FileRefused)
    func says(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused)
    func ends(_ name: String) throws(FileRefused)
}

extension [UInt8] {
    /// Adds to the text of one cell.
    mutating func gather(_ text: UnsafeBufferPointer<CChar>) throws(FileRefused) {
        guard count + text.count <= TableLimits.cellLength else { throw TableLimits.longCell }
        text.withMemoryRebound(to: UInt8.self) { append(contentsOf: $0) }
    }
}

/// Reads XML in pieces, with expat. A text that defines a document type is refused: no office program writes one, and through it a
/// little text can become a giant one.
///
/// Expat keeps every open element, every name that it has met and the whole of an unfinished tag, so each of the three has a limit.
final class Markup {
    private static let maximumDepth = 100
    private static let maximumNames = 2000
    private static let maximumNameLength = 256
    private static let maximumTagLength = 1 << 20
    private static let pieceLength = 1 << 16

    /// The attributes of an element, as expat lends them for the moment.
    struct Attributes {
        fileprivate let pairs: UnsafeMutablePointer<UnsafePointer<CChar>?>?

        /// By the name without its prefix; the first kilobyte, which is more than a name, a number or a format has.
        subscript(_ name: StaticString) -> String? {
            guard var pair = pairs else { return nil }
            while let key = pair[0], let value = pair[1] {
                if Markup.local(key, is: name) {
                    return String(decoding: UnsafeRawBufferPointer(start: value, count: strnlen(value, 1024)), as: UTF8.self)
                }
                pair += 2
            }
            return nil
        }

        /// All of them, by their names without prefixes.
        var all: [String: String] {
            var (all, pair): ([String: String], _) = ([:], pairs)
            while let key = pair?[0], let value = pair?[1] {
                all[Markup.local(key)] = String(cString: value)
                pair = pair.map { $0 + 2 }
            }
            return all
        }
    }

    private let parser: XML_Parser
    private let reader: any MarkupReader
    private var refused: FileRefused?
    private var depth = 0
    /// The hashes of the names of elements and attributes.
    private var names: Set<Int> = []
    /// The bytes that expat has taken since it last reported anything.
    private var pending = 0

    /// - Parameter isUTF8: whether the text was decoded already, so that the encoding which it declares no longer holds.
    init(_ reader: any MarkupReader, isUTF8: Bool = false) throws(FileRefused) {
        guard let parser = isUTF8 ? XML_ParserCreate("UTF-8") : XML_ParserCreate(nil) else { throw Archive.damaged }
        self.parser = parser
        self.reader = reader
        // The parser is gone before this object is.
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        XML_SetElementHandler(
            parser, { Markup.from($0)?.begins($1, $2) }, { Markup.from($0)?.ends($1) })
        XML_SetCharacterDataHandler(parser) { markup, text, count in
            Markup.from(markup)?.says(UnsafeBufferPointer(start: text, count: Int(count)))
        }
        XML_SetStartDoctypeDeclHandler(parser) { markup, _, _, _, hasDefinitions in
            if hasDefinitions != 0 { Markup.from(markup)?.stop(Archive.damaged) }
        }
        XML_SetUnknownEncodingHandler(
            parser,
            { _, name, encoding in
                guard let name, let encoding else { return 0 }
                return Markup.describe(name, in: &encoding.pointee) ? 1 : 0
            }, nil)
    }

    deinit { XML_ParserFree(parser) }

    /// Where it is reading, or has stopped.
    var line: Int { Int(clamping: XML_GetCurrentLineNumber(parser)) }

    /// - Parameter isLast: whether the text must be whole with this piece.
    func take(_ piece: UnsafeRawBufferPointer, isLast: Bool = false) throws(FileRefused) {
        var rest = piece[...]
        repeat {
            let next = rest.prefix(Self.pieceLength)
            rest = rest.dropFirst(next.count)
            try parse(UnsafeRawBufferPointer(rebasing: next), isLast: isLast && rest.isEmpty)
        } while !rest.isEmpty
    }

    private func parse(_ piece: UnsafeRawBufferPointer, isLast: Bool) throws(FileRefused) {
        pending += piece.count
        guard pending <= Self.maximumTagLength else { throw TableLimits.tooComplex }
        let status = XML_Parse(parser, piece.baseAddress?.assumingMemoryBound(to: CChar.self), Int32(piece.count), isLast ? 1 : 0)
        if let refused { throw refused }
        guard status != XML_STATUS_ERROR else { throw Archive.damaged }
    }

    /// Reads a part of an archive.
    ///
    /// - Parameter limit: in bytes. The default is for styles and links, which are kept without a budget.
    /// - Returns: whether there is such a part.
    @discardableResult
    static func read(_ name: String, of archive: Archive, by reader: any MarkupReader, limit: Int = 16 << 20) throws(FileRefused) -> Bool {
        let markup = try Markup(reader)
        var left = limit
        return try archive.read(name) { piece throws(FileRefused) in
            left -= piece.count
            guard left >= 0 else { throw TableLimits.tooComplex }
            try markup.take(piece)
        }
    }

    private static func from(_ pointer: UnsafeMutableRawPointer?) -> Markup? {
        pointer.map { Unmanaged<Markup>.fromOpaque($0).takeUnretainedValue() }
    }

    private func begins(_ name: UnsafePointer<CChar>?, _ attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>?) {
        guard refused == nil, let name else { return }
        (depth, pending) = (depth + 1, 0)
        guard depth <= Self.maximumDepth, admits(name) else { return stop(TableLimits.tooComplex) }
        var pair = attributes
        while let key = pair?.pointee {
            guard admits(key) else { return stop(TableLimits.tooComplex) }
            pair = pair?.advanced(by: 2)
        }
        do throws(FileRefused) { try reader.begins(Self.local(name), Attributes(pairs: attributes)) } catch { stop(error) }
    }

    /// Counts a name.
    private func admits(_ name: UnsafePointer<CChar>) -> Bool {
        let length = strlen(name)
        var hasher = Hasher()
        hasher.combine(bytes: UnsafeRawBufferPointer(start: name, count: length))
        names.insert(hasher.finalize())
        return length <= Self.maximumNameLength && names.count <= Self.maximumNames
    }

    private func says(_ text: UnsafeBufferPointer<CChar>) {
        guard refused == nil else { return }
        pending = 0
        do throws(FileRefused) { try reader.says(text) } catch { stop(error) }
    }

    private func ends(_ name: UnsafePointer<CChar>?) {
        guard refused == nil, let name else { return }
        (depth, pending) = (depth - 1, 0)
        do throws(FileRefused) { try reader.ends(Self.local(name)) } catch { stop(error) }
    }

    private func stop(_ why: FileRefused) {
        refused = why
        XML_StopParser(parser, 0)
    }

    private static func local(_ name: UnsafePointer<CChar>) -> String {
        var start = name
        var place = name
        while place.pointee != 0 {
            if place.pointee == 58 { start = place + 1 }
            place += 1
        }
        return String(cString: start)
    }

    private static func local(_ name: UnsafePointer<CChar>, is wanted: StaticString) -> Bool {
        var start = name
        var place = name
        while place.pointee != 0 {
            if place.pointee == 58 { start = place + 1 }
            place += 1
        }
        return wanted.withUTF8Buffer { letters in
            letters.count == place - start && letters.enumerated().allSatisfy { UInt8(bitPattern: start[$0.offset]) == $0.element }
        }
    }
}
