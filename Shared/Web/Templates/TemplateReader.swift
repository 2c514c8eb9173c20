/// Takes the text of a template apart.
struct TemplateReader {
    private let text: Substring.UTF8View
    private var place: Substring.UTF8View.Index

    init(_ text: String) {
        self.text = text[...].utf8
        place = self.text.startIndex
    }

    private struct Tag {
        /// The sign before the name; a space for a value.
        let sign: Character
        let name: Substring
    }

    /// Parses the steps up to and including a section's closing tag; for nil, up to the end of the text.
    mutating func steps(until section: Substring?) throws(TemplateFault) -> [Template.Step] {
        var steps: [Template.Step] = []
        while let tag = try next(&steps) {
            let path = FieldPath(tag.name)
            switch tag.sign {
            case "/":
                guard tag.name == section else {
                    throw TemplateFault(description: "«\(tag.name)» ends where «\(section ?? "nothing")» is open")
                }
                return steps
            case "#": steps.append(.section(path, try self.steps(until: tag.name)))
            case "^": steps.append(.unless(path, try self.steps(until: tag.name)))
            case "?": steps.append(.notEmpty(path, try self.steps(until: tag.name)))
            case "$": steps.append(.block(FieldKey(String(tag.name)), otherwise: try self.steps(until: tag.name)))
            case "<": steps.append(.layout(FieldKey(String(tag.name)), blocks: Self.blocks(try self.steps(until: tag.name))))
            case ">" where tag.name.hasPrefix("*"): steps.append(.partialNamed(by: FieldPath(tag.name.dropFirst())))
            case ">": steps.append(.partial(FieldKey(String(tag.name))))
            case "!": break
            case "{", "&": steps.append(.value(path, isEscaped: false))
            default: steps.append(.value(path, isEscaped: true))
            }
        }
        if let section { throw TemplateFault(description: "«\(section)» has no end") }
        return steps
    }

    /// Returns the blocks inside a layout tag, by name; anything between them is dropped.
    private static func blocks(_ steps: [Template.Step]) -> [FieldKey: [Template.Step]] {
        steps.reduce(into: [:]) { blocks, step in
            if case .block(let name, let inner) = step { blocks[name] = inner }
        }
    }

    /// Appends the text before the next tag to `steps` and returns that tag; nil at the end.
    private mutating func next(_ steps: inout [Template.Step]) throws(TemplateFault) -> Tag? {
        guard let opening = find("{{", from: place) else {
            say(text[place...], &steps)
            place = text.endIndex
            return nil
        }
        let start = text.index(opening, offsetBy: 2)
        let isBare = start < text.endIndex && text[start] == UInt8(ascii: "{")
        guard let closing = find(isBare ? "}}}" : "}}", from: start) else {
            throw TemplateFault(description: "a tag has no end: «\(Substring(text[opening...].prefix(40)) )»")
        }
        let end = text.index(closing, offsetBy: isBare ? 3 : 2)
        let inner = Substring(text[start..<closing])
        let sign: Character = inner.first.map { "#^?/<>$!&{".contains($0) ? $0 : " " } ?? " "
        let tag = Tag(sign: sign, name: (sign == " " ? inner : inner.dropFirst()).trimmed)
        // A line that holds a section's tag and nothing else leaves no line behind.
        if !" {&".contains(sign), let line = lineAlone(opening, end) {
            say(text[place..<max(place, line.lowerBound)], &steps)
            place = line.upperBound
        } else {
            say(text[place..<opening], &steps)
            place = end
        }
        return tag
    }

    private func say(_ part: Substring.UTF8View, _ steps: inout [Template.Step]) {
        if !part.isEmpty { steps.append(.text(Array(part))) }
    }

    private func find(_ word: StaticString, from start: Substring.UTF8View.Index) -> Substring.UTF8View.Index? {
        let wanted = word.withUTF8Buffer { Array($0) }
        var place = start
        while let first = text[place...].firstIndex(of: wanted[0]) {
            if text[first...].starts(with: wanted) { return first }
            place = text.index(after: first)
        }
        return nil
    }

    /// The whole line around a tag, with its end, when there are only blanks beside it.
    private func lineAlone(
        _ opening: Substring.UTF8View.Index, _ end: Substring.UTF8View.Index
    ) -> Range<Substring.UTF8View.Index>? {
        let isBlank: (UInt8) -> Bool = { $0 == UInt8(ascii: " ") || $0 == UInt8(ascii: "\t") }
        let before = text[..<opening].lastIndex { !isBlank($0) }
        if let before, text[before] != UInt8(ascii: "\n") { return nil }
        let start = before.map { text.index(after: $0) } ?? text.startIndex
        guard let after = text[end...].firstIndex(where: { !isBlank($0) && $0 != UInt8(ascii: "\r") }) else {
            return start..<text.endIndex
        }
        return text[after] == UInt8(ascii: "\n") ? start..<text.index(after: after) : nil
    }
}

extension Substring {
    fileprivate var trimmed: Substring {
        guard let first = firstIndex(where: { !$0.isWhitespace }), let last = lastIndex(where: { !$0.isWhitespace }) else { return "" }
        return self[first...last]
    }
}
