public import Foundation

/// Reading a whole XML file of another program, as a sequence of events.
extension XMLReader {
    /// What stands in the file, in its order. Names come without their prefixes.
    public enum Event: Sendable, Equatable {
        case begins(String, attributes: [String: String])
        case text(String)
        case ends(String)
    }

    /// The file is damaged or cut off, declares entities, is too deep or too large, or has an invalid attribute.
    public struct Unreadable: Error, Sendable, Equatable {
        public let line: Int
    }

    /// Reads a file in UTF-8, UTF-16, or the encoding of one byte a letter that it declares.
    public static func read(_ data: Data, _ handle: @escaping (Event) -> Void) throws(Unreadable) {
        guard data.count <= TableLimits.bytes, let xml = try? XMLReader(EventHandler(handle)) else {
            throw Unreadable(line: 1)
        }
        do {
            try data.withUnsafeBytes { try xml.take($0, isLast: true) }
        } catch {
            throw Unreadable(line: xml.line)
        }
    }

    private final class EventHandler: XMLHandler {
        private let handle: (Event) -> Void
        /// The size budget, in which elements and attributes count as cells.
        private var budget = TableBudget.page

        init(_ handle: @escaping (Event) -> Void) { self.handle = handle }

        func begins(_ name: String, _ attributes: XMLReader.Attributes) throws(FileRefused) {
            let all = attributes.all
            try budget.spend(cells: 1 + all.count)
            handle(.begins(name, attributes: all))
        }

        func says(_ text: UnsafeBufferPointer<CChar>) {
            handle(.text(String(decoding: UnsafeRawBufferPointer(text), as: UTF8.self)))
        }

        func ends(_ name: String) { handle(.ends(name)) }
    }
}
