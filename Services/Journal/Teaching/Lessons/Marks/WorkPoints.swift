/// Points of a work, typed as `17/20`, and the mark that they make. The points stay beside it as its comment.
package struct WorkPoints: Sendable, Equatable {
    let reached: Int
    let maximum: Int

    /// The lowest percentage of points that gives a 5, a 4 and a 3.
    package static let steps = [(from: 86, mark: "5"), (from: 71, mark: "4"), (from: 51, mark: "3")]

    static func mark(_ reached: Int, of maximum: Int) -> String { steps.first { reached * 100 >= $0.from * maximum }?.mark ?? "2" }

    /// Parses points such as `17/20`; nil for text that may be two marks (`4/3`), or two with a typo (`4/6`).
    init?(_ word: String) {
        let numbers = word.split(separator: "/", omittingEmptySubsequences: false).map { $0.count < 4 ? Int($0) : nil }
        guard numbers.count == 2, let reached = numbers[0], let maximum = numbers[1], (0...maximum).contains(reached),
            reached > 5 || maximum >= 10
        else { return nil }
        self.reached = reached
        self.maximum = maximum
    }

    var mark: String { Self.mark(reached, of: maximum) }

    /// The points in words: `17 из 20`.
    var text: String { "\(reached) из \(maximum)" }
}
