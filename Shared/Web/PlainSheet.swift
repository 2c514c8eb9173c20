/// Rewrites a style sheet so that old telephones understand it (BY-12).
///
/// Everybody gets the rewritten sheet, so what is tested is what they see. Browsers from before 2022 ignore all that
/// stands in an `@layer`; those from before 2021 know no `inset` and no `margin-inline`.
enum PlainSheet {
    /// A selector that matches everything with an id's specificity, above any number of classes; our sheets use no ids.
    private static let weight = ":not(#_)"
    /// The physical side for each logical one; both languages are written from left to right.
    private static let sides: [Substring: String] = [
        "inset-block-start": "top", "inset-block-end": "bottom", "inset-inline-start": "left", "inset-inline-end": "right",
    ]

    /// - Parameter sheet: as ``Assets/compact(_:)`` leaves it, beginning with the order of its layers.
    static func text(of sheet: String) -> String {
        var layers: [Substring] = []
        // For each open brace: the place of its layer, or nil for any other block.
        var open: [Int?] = []
        var plain = ""
        var start = sheet.startIndex
        for end in sheet.indices where sheet[end] == "{" || sheet[end] == "}" || sheet[end] == ";" {
            let words = sheet[start..<end]
            let sign = sheet[end]
            start = sheet.index(after: end)
            let layer = words.hasPrefix("@layer ") ? words.dropFirst("@layer ".count) : nil
            switch (sign, layer) {
            case (";", let names?): layers = names.split(separator: ",")
            case (";", nil): plain += spelledOut(words) + ";"
            case ("{", let name?): open.append(layers.firstIndex(of: name) ?? layers.count)
            case ("{", nil):
                // What stands in no layer wins over all of them.
                let place = open.compactMap { $0 }.last ?? layers.count
                plain += (words.hasPrefix("@") ? String(words) : weighted(words, by: place)) + "{"
                open.append(nil)
            default: if open.popLast() == .some(nil) { plain += spelledOut(words) + "}" }
            }
        }
        return plain
    }

    private static func weighted(_ selectors: Substring, by place: Int) -> String {
        let added = String(repeating: weight, count: place)
        return pieces(of: selectors, between: ",").map { selector in
            let element = selector.firstRange(of: "::")?.lowerBound ?? selector.endIndex
            return "\(selector[..<element])\(added)\(selector[element...])"
        }.joined(separator: ",")
    }

    /// Expands a CSS shorthand for several sides into one declaration for each.
    private static func spelledOut(_ declaration: Substring) -> String {
        guard let colon = declaration.firstIndex(of: ":") else { return String(declaration) }
        let name = declaration[..<colon]
        let value = declaration[colon...].dropFirst()
        switch name {
        case "margin-inline", "margin-block", "padding-inline", "padding-block":
            let values = pieces(of: value, between: " ")
            return "\(name)-start:\(values[0]);\(name)-end:\(values[values.count - 1])"
        case "border-inline", "border-block": return "\(name)-start:\(value);\(name)-end:\(value)"
        case "inset":
            // A side that is not named is like the opposite one.
            var values = pieces(of: value, between: " ")
            while values.count < 4 { values.append(values[max(0, values.count - 2)]) }
            return "top:\(values[0]);right:\(values[1]);bottom:\(values[2]);left:\(values[3])"
        default: return sides[name].map { "\($0):\(value)" } ?? String(declaration)
        }
    }

    /// Splits a text at a separator, except inside parentheses.
    private static func pieces(of text: Substring, between separator: Character) -> [Substring] {
        var depth = 0
        return text.split(omittingEmptySubsequences: false) { sign in
            if sign == "(" { depth += 1 } else if sign == ")" { depth -= 1 }
            return depth == 0 && sign == separator
        }
    }
}
