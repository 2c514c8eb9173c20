public import Kernel

/// Reads a balance as people and accounting programs write it.
public enum WrittenBalance {
    /// Returns nil for a text that is no sum. A debt may have any dash before or behind it, or stand in brackets.
    /// An empty cell and a lone dash are zero.
    public static func sum(_ cell: String) -> Money? {
        var text: String = String(cell.filter { !$0.isWhitespace }.map { "−–—‒".contains($0) ? "-" : $0 })
        if text.isEmpty || text == "-" { return .zero }
        if text.hasPrefix("("), text.hasSuffix(")") {
            text = "-" + text.dropFirst().dropLast()
        } else if text.hasSuffix("-") {
            text = "-" + text.dropLast()
        }
        return Money(text)
    }

    /// Returns the digits of a former account's number; nil for anything else, which could be a name.
    public static func number(_ cell: String) -> String? {
        let digits: String = cell.filter { !$0.isWhitespace && $0 != "-" && $0 != "№" }
        let isNumber: Bool = digits.count <= 20 && digits.allSatisfy { $0.isASCII && $0.isNumber } && digits.contains { $0 != "0" }
        return isNumber ? digits : nil
    }
}
