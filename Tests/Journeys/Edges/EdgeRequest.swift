import Events
import Foundation
import HTTPTypes
import Kernel
import NIOCore

/// A request to a route, with each of its values where it can be replaced.
struct EdgeRequest: Sendable {
    enum Place: String, Sendable {
        case path, query, field
        /// Of the only row of the list that is sent as a file.
        case cell
    }

    struct Value: Sendable {
        let place: Place
        let name: String
        var text: String

        init(_ place: Place, _ name: String, _ text: String) { (self.place, self.name, self.text) = (place, name, text) }
    }

    let method: HTTPRequest.Method
    /// As the route book has it.
    let route: String
    /// Who sends it.
    var reader: String
    var values: [Value] = []
    /// The field that takes a file.
    var file: String?
    var json: JSONValue?

    var key: String { "\(method.rawValue) \(route)" }

    func has(_ name: String) -> Bool { values.contains { $0.name == name && $0.place != .path } }

    private func all(_ place: Place) -> [Value] { values.filter { $0.place == place } }

    private static let plain = CharacterSet(charactersIn: "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-.")
    private static func encoded(_ text: String) -> String { text.addingPercentEncoding(withAllowedCharacters: plain) ?? "" }

    private static func pairs(_ values: [Value]) -> String {
        values.map { "\(encoded($0.name))=\(encoded($0.text))" }.joined(separator: "&")
    }

    var address: String {
        let path = all(.path).reduce(route) { $0.replacingOccurrences(of: "{\($1.name)}", with: Self.encoded($1.text)) }
        return all(.query).isEmpty ? path : "\(path)?\(Self.pairs(all(.query)))"
    }

    /// What is sent with it. By `new` a form or a sale is told from a repeat, so it is another each time.
    func body() throws -> (type: String, content: ByteBuffer)? {
        guard method != .get else { return nil }
        if let json {
            let sent = json.replacingTexts { $0 == Self.new ? UUID.v7().text : $0 }
            return ("application/json", ByteBuffer(bytes: try JSONEncoder().encode(sent)))
        }
        let fields = all(.field).map { Value(.field, $0.name, $0.text == Self.new ? UUID.v7().text : $0.text) }
        let cells = all(.cell)
        guard let file, !cells.isEmpty else { return ("application/x-www-form-urlencoded", ByteBuffer(string: Self.pairs(fields))) }
        func row(_ texts: [String]) -> String {
            texts.map { "\"" + $0.replacingOccurrences(of: "\"", with: "\"\"") + "\"" }.joined(separator: ",") + "\n"
        }
        func part(_ head: String, _ content: String) -> String { "--edge\r\nContent-Disposition: form-data; \(head)\r\n\r\n\(content)\r\n" }
        var parts = fields.map { part("name=\"\($0.name)\"", $0.text) }
        parts.append(part("name=\"\(file)\"; filename=\"list.csv\"", row(cells.map(\.name)) + row(cells.map(\.text))))
        return ("multipart/form-data; boundary=edge", ByteBuffer(string: parts.joined() + "--edge--\r\n"))
    }

    static let new = "ffffffff-ffff-7fff-8fff-ffffffffffff"
}
