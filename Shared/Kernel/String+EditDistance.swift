extension StringProtocol {
    /// How many letters must be inserted, deleted, replaced or swapped with a neighbour to make the other text of this one.
    public func editDistance(to other: some StringProtocol) -> Int {
        let one = Array(self)
        let other = Array(other)
        var beforeLast: [Int] = []
        var last = Array(0...other.count)
        for (i, letter) in one.enumerated() {
            var row = [i + 1]
            for (j, counterpart) in other.enumerated() {
                var least = Swift.min(last[j] + (letter == counterpart ? 0 : 1), last[j + 1] + 1, row[j] + 1)
                if i > 0, j > 0, letter == other[j - 1], one[i - 1] == counterpart { least = Swift.min(least, beforeLast[j - 1] + 1) }
                row.append(least)
            }
            (beforeLast, last) = (last, row)
        }
        return last[other.count]
    }
}
