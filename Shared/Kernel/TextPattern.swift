import Foundation

/// A regular expression of ICU, for the program's own files that are searched at every start.
///
/// It is compiled once and can be shared. Swift's `Regex` is not `Sendable`, and its literal is parsed at every use.
public struct TextPattern: Sendable {
    /// The whole match and then each group; a group that took no part is empty.
    public typealias Match = [String]

    private let expression: NSRegularExpression

    public init(_ pattern: StaticString) {
        guard let expression = try? NSRegularExpression(pattern: pattern.description) else {
            preconditionFailure("\(pattern) is no regular expression")
        }
        self.expression = expression
    }

    public func matches(in text: String) -> [Match] {
        let units: [UInt16] = Array(text.utf16)
        return results(in: text).map { Self.match($0, in: units) }
    }

    public func replacingMatches(in text: String, with replacement: (Match) -> String) -> String {
        let units: [UInt16] = Array(text.utf16)
        var replaced = ""
        var start = 0
        for result in results(in: text) {
            replaced += String(decoding: units[start..<result.range.lowerBound], as: UTF16.self)
            replaced += replacement(Self.match(result, in: units))
            start = result.range.upperBound
        }
        return replaced + String(decoding: units[start...], as: UTF16.self)
    }

    private func results(in text: String) -> [NSTextCheckingResult] {
        expression.matches(in: text, range: NSRange(location: 0, length: text.utf16.count))
    }

    private static func match(_ result: NSTextCheckingResult, in units: [UInt16]) -> Match {
        (0..<result.numberOfRanges).map { group in
            Range(result.range(at: group)).map { String(decoding: units[$0], as: UTF16.self) } ?? ""
        }
    }
}
