import Kernel

/// Validates a message's values: sums and counts within the ranges of `Kernel`, texts without U+0000.
enum MessageRanges {
    /// Checks every value by reflection, which is slow: it is for messages that the quick decoder did not handle.
    ///
    /// - Throws: ``Unacceptable`` that names the first value beyond its range.
    static func check(_ value: Any, called path: String) throws {
        switch value {
        case let sum as Money:
            guard sum.isPossible else { throw Unacceptable("\(path): \(sum) roubles are beyond any sum") }
        case let count as Int:
            guard Int.counts.contains(count) else { throw Unacceptable("\(path): \(count) is beyond any count") }
        case let text as String:
            guard !text.hasZero else { throw Unacceptable("\(path): a text with the character 0") }
        default:
            for part in Mirror(reflecting: value).children {
                try check(part.value, called: part.label.flatMap { $0 == "some" ? nil : "\(path).\($0)" } ?? path)
            }
        }
    }
}
