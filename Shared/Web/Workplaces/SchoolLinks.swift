public import Foundation
import Kernel

/// Carries a page's school into its links and forms, so that two tabs with two schools cannot mix them.
public struct SchoolLinks: Sendable {
    static let parameter: String = "school"

    private static let attributes: [String] = ["href", "action", "formaction", "data-fragment", "data-live"]
    /// The addresses that are about no school. Scripts know them by their exact text.
    private static let plain: Set<Substring> = ["/", "/identity/sign-out"]

    let school: UUID
    /// Whether a path with an identifier gets the school too. Most such paths name the school through their record.
    var marksRecords: Bool = true

    public init(_ school: UUID) { self.school = school }

    /// Returns the school that an address names.
    static func school(in address: String) -> UUID? {
        let query: Substring = address.prefix { $0 != "#" }.drop { $0 != "?" }.dropFirst()
        return Form(encoded: String(query)).values[parameter]?.first.flatMap(UUID.init(uuidString:))
    }

    /// Returns an address of this site with the school, unless it names one already.
    ///
    /// - Parameter separator: what joins the parameters of a query.
    public func address(_ address: String, separator: String = "&") -> String {
        let rest: Substring = address.prefix { $0 != "#" }
        let path: Substring = rest.prefix { $0 != "?" }
        guard path.hasPrefix("/"), !path.hasPrefix("//"), !path.contains("/assets/"), !Self.plain.contains(path),
            !["?", "&", "&amp;"].contains(where: { rest.contains("\($0)\(Self.parameter)=") }),
            marksRecords || !path.split(separator: "/").contains(where: { UUID(uuidString: String($0)) != nil })
        else { return address }
        return "\(rest)\(rest.count > path.count ? separator : "?")\(Self.parameter)=\(school.text)\(address.dropFirst(rest.count))"
    }

    /// Returns a request's address with this school in place of the one that it names.
    func replacing(in address: String) -> String {
        let path: Substring = address.prefix { $0 != "?" }
        let others: [Substring] = address.dropFirst(path.count + 1).split(separator: "&").filter { !$0.hasPrefix("\(Self.parameter)=") }
        return "\(path)?" + (others + ["\(Self.parameter)=\(school.text)"]).joined(separator: "&")
    }

    /// Returns a rendered page with the school in its links and forms. Templates escape the quotes and brackets of users' text.
    func page(_ html: String) -> String {
        var parts: [String] = html.components(separatedBy: "=\"/")
        for index in parts.indices.dropFirst() {
            let name: Substring = parts[index - 1].suffix(16).split(whereSeparator: \.isWhitespace).last ?? ""
            guard Self.attributes.contains(String(name)), let end = parts[index].utf8.firstIndex(of: UInt8(ascii: "\"")) else { continue }
            let marked: String = address("/\(parts[index][..<end])", separator: "&amp;")
            parts[index] = "\(marked.dropFirst())\(parts[index][end...])"
        }
        return withFields(parts.joined(separator: "=\"/"))
    }

    /// A form of the method GET drops the query of its action, so it gets the school as a field.
    private func withFields(_ html: String) -> String {
        var parts: [String] = html.components(separatedBy: "</form>")
        for index in parts.indices.dropLast() {
            guard let start = parts[index].range(of: "<form", options: .backwards) else { continue }
            let form: Substring = parts[index][start.lowerBound...]
            let tag: Substring = form.prefix { $0 != ">" }
            let isMarked: Bool = tag.contains("\(Self.parameter)=") || !tag.contains(" action=") && marksRecords
            guard isMarked, !tag.contains("method=\"post\""), !form.contains("name=\"\(Self.parameter)\"") else { continue }
            // Style sheets place a form's last child, so the field stands first.
            let field: String = "<input type=\"hidden\" name=\"\(Self.parameter)\" value=\"\(school.text)\">"
            parts[index] = "\(parts[index][..<start.lowerBound])\(tag)>\(field)\(form.dropFirst(tag.count + 1))"
        }
        return parts.joined(separator: "</form>")
    }
}
