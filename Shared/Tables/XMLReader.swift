import CExpat
import Glibc
import Kernel

/// Receives the elements and texts of an XML document as it is read. Names come without their prefixes.
protocol XMLHandler: AnyObject {
    func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused)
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

/// Reads all XML that people upload, in pieces, with expat. Foundation's `XMLParser` traps on bytes that are no UTF-8.
///
/// A document that defines its own type is refused: no office program writes one, and its entities can make a small
/// text a giant one.
///
/// Expat keeps every open element, every name that it has met and the whole of an unfinished tag, so each of the three has a limit.
public final class XMLReader {
    private static let maximumDepth = 100
    private static let maximumNames = 2000
    private static let maximumNameLength = 256
    private static let maximumTagLength = 1 << 20
    /// The maximum size in bytes of an attribute that a handler reads; a list of all teachers of a school fits.
    private static let maximumAttributeLength = 8192
    private static let pieceLength = 1 << 16

    /// The attributes of an element, valid only during the handler's call. Reading one that is too long, or is no
    /// text, refuses the file.
    struct Attributes {
        fileprivate let pairs: UnsafeMutablePointer<UnsafePointer<CChar>?>?
        fileprivate let reader: XMLReader

        /// Returns the value of the attribute with this name, whatever its prefix.
        subscript(_ name: StaticString) -> String? { find(name).flatMap { text($0) } }

        func contains(_ name: StaticString) -> Bool { find(name) != nil }

        /// All values, by their names without prefixes.
        var all: [String: String] {
            var all: [String: String] = [:]
            var pair = pairs
            while let key = pair?[0], let value = pair?[1] {
                all[XMLReader.local(key)] = text(value)
                pair = pair.map { $0 + 2 }
            }
            return all
        }

        private func find(_ name: StaticString) -> UnsafePointer<CChar>? {
            guard var pair = pairs else { return nil }
            while let key = pair[0], let value = pair[1] {
                if XMLReader.local(key, is: name) { return value }
                pair += 2
            }
            return nil
        }

        private func text(_ value: UnsafePointer<CChar>) -> String? {
            guard strlen(value) <= XMLReader.maximumAttributeLength else {
                reader.stop(TableLimits.tooComplex)
                return nil
            }
            let text = String(cString: value)
            guard text.canBeKept else {
                reader.stop(TableLimits.cannotBeKept)
                return nil
            }
            return text
        }
    }

    private let parser: XML_Parser
    private let handler: any XMLHandler
    private var refused: FileRefused?
    private var depth = 0
    /// The hashes of the names of elements and attributes.
    private var names: Set<Int> = []
    /// The bytes that expat has taken since it last reported anything.
    private var pending = 0

    /// - Parameter isUTF8: whether the text was decoded already, so that the encoding which it declares no longer holds.
    init(_ handler: any XMLHandler, isUTF8: Bool = false) throws(FileRefused) {
        guard let parser = isUTF8 ? XML_ParserCreate("UTF-8") : XML_ParserCreate(nil) else { throw Archive.damaged }
        self.parser = parser
        self.handler = handler
        // The parser is gone before this object is.
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        XML_SetElementHandler(
            parser, { XMLReader.from($0)?.begins($1, $2) }, { XMLReader.from($0)?.ends($1) })
        XML_SetCharacterDataHandler(parser) { xml, text, count in
            XMLReader.from(xml)?.says(UnsafeBufferPointer(start: text, count: Int(count)))
        }
        XML_SetStartDoctypeDeclHandler(parser) { xml, _, _, _, hasDefinitions in
            if hasDefinitions != 0 { XMLReader.from(xml)?.stop(Archive.damaged) }
        }
        XML_SetUnknownEncodingHandler(
            parser,
            { _, name, encoding in
                guard let name, let encoding else { return 0 }
                return XMLReader.describe(name, in: &encoding.pointee) ? 1 : 0
            }, nil)
    }

    deinit { XML_ParserFree(parser) }

    /// The line that the parser is reading, or has stopped at.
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
    static func read(
        _ name: String, of archive: Archive, by handler: any XMLHandler, limit: Int = 16 << 20
    ) throws(FileRefused) -> Bool {
        let xml = try XMLReader(handler)
        var left = limit
        let isThere = try archive.read(name) { piece throws(FileRefused) in
            left -= piece.count
            guard left >= 0 else { throw TableLimits.tooComplex }
            try xml.take(piece)
        }
        // A part that is cut off would lose its last rows.
        if xml.depth > 0 { try xml.take(UnsafeRawBufferPointer(start: nil, count: 0), isLast: true) }
        return isThere
    }

    private static func from(_ pointer: UnsafeMutableRawPointer?) -> XMLReader? {
        pointer.map { Unmanaged<XMLReader>.fromOpaque($0).takeUnretainedValue() }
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
        let lent = Attributes(pairs: attributes, reader: self)
        do throws(FileRefused) { try handler.begins(Self.local(name), lent) } catch { stop(error) }
    }

    /// Records an element's or attribute's name, and returns whether the limits on names still hold.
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
        do throws(FileRefused) { try handler.says(text) } catch { stop(error) }
    }

    private func ends(_ name: UnsafePointer<CChar>?) {
        guard refused == nil, let name else { return }
        (depth, pending) = (depth - 1, 0)
        do throws(FileRefused) { try handler.ends(Self.local(name)) } catch { stop(error) }
    }

    private func stop(_ why: FileRefused) {
        guard refused == nil else { return }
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
