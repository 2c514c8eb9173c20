import Events

/// Points of a work, typed as `17/20`, and the mark that they make. The points stay beside it as its comment.
package struct WorkPoints: Sendable, Equatable {
    let reached: Int
    let maximum: Int

    /// The lowest percentage of points that gives a 5, a 4 and a 3.
    package static let steps = [(from: 86, mark: "5"), (from: 71, mark: "4"), (from: 51, mark: "3")]

    static func mark(_ reached: Int, of maximum: Int) -> String { steps.first { reached * 100 >= $0.from * maximum }?.mark ?? "2" }

    /// Parses points such as `17/20`; nil for text that may be two marks (`4/3`), or two with a typo (`4/6`).
    /// With «б» behind them, as in `4/6б`, they are always points.
    init?(_ word: String) {
        let isNamed: Bool = word.hasSuffix("б")
        let numbers = word.dropLast(isNamed ? 1 : 0).split(separator: "/", omittingEmptySubsequences: false)
            .map { $0.count < 4 ? Int($0) : nil }
        guard numbers.count == 2, let reached = numbers[0], let maximum = numbers[1], maximum > 0, (0...maximum).contains(reached),
            isNamed || reached > 5 || maximum >= 10
        else { return nil }
        self.reached = reached
        self.maximum = maximum
    }

    /// Returns the text of a cell in a column of points with its number written out: `23` and `23 из 25` become `23/25`.
    ///
    /// A text that begins with «=», or has its points beside a mark already, stays as it is. `grid/typing.js` has the same rule.
    static func spelled(_ text: String, outOf maximum: Int) -> String {
        var words: [String] = text.split(whereSeparator: \.isWhitespace).map(String.init)
        let index: Int = words.first.flatMap { RegisterSign.typed[$0.lowercased()] }.map { $0.state == .late ? words.count : 1 } ?? 0
        guard index < words.count, words[index].allSatisfy({ ("0"..."9").contains($0) }), words.dropFirst(index + 2).first != "из" else {
            return text
        }
        let named: Int? = words.count > index + 2 && words[index + 1] == "из" ? Int(words[index + 2]) : nil
        if named != nil { words.removeSubrange((index + 1)...(index + 2)) }
        let most: Int = named ?? maximum
        words[index] += most < 10 ? "/\(most)б" : "/\(most)"
        return words.joined(separator: " ")
    }

    var mark: String { Self.mark(reached, of: maximum) }

    /// The points in words: `17 из 20`.
    var text: String { "\(reached) из \(maximum)" }
}
