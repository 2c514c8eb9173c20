/// Points of a work, typed as `17/20`, and the mark that they make. The points stay beside it as its comment.
struct WorkPoints: Sendable, Equatable {
    let reached: Int
    let most: Int

    /// From how many of a hundred points on it is a 5, a 4, a 3.
    static let steps = [(from: 86, mark: "5"), (from: 71, mark: "4"), (from: 51, mark: "3")]

    static func mark(_ reached: Int, of most: Int) -> String { steps.first { reached * 100 >= $0.from * most }?.mark ?? "2" }

    /// Nil for what can be two marks (`4/3`), or one of them mistyped (`4/6`).
    init?(_ word: String) {
        let numbers = word.split(separator: "/", omittingEmptySubsequences: false).map { $0.count < 4 ? Int($0) : nil }
        guard numbers.count == 2, let reached = numbers[0], let most = numbers[1], (0...most).contains(reached), reached > 5 || most >= 10
        else { return nil }
        self.reached = reached
        self.most = most
    }

    var mark: String { Self.mark(reached, of: most) }

    /// `17 из 20`.
    var text: String { "\(reached) из \(most)" }
}
