public import Foundation

/// A count or a sum of the rows read so far, for comparing it with the totals that a file states.
///
/// A total may stand for the whole list, or for its rows since the beginning of any part.
public struct RunningSum: Sendable {
    public private(set) var whole: Decimal = 0
    /// What it was where each part began.
    private var earlier: Set<Decimal> = [0]
    private var atLastPart: Decimal = 0

    public init() {}

    public mutating func add(_ number: Decimal) { whole += number }

    /// Notes a total, a title or a change of block.
    public mutating func beginPart() {
        earlier.insert(whole)
        atLastPart = whole
    }

    /// Returns what was added after an earlier state, as a sum without parts.
    func since(_ start: RunningSum?) -> RunningSum {
        var rest: RunningSum = RunningSum()
        rest.add(whole - (start?.whole ?? 0))
        return rest
    }

    /// Returns the stated number if some part comes to it; else the last part or the whole, whichever is nearer.
    public func read(for stated: Decimal) -> Decimal {
        if earlier.contains(whole - stated) { return stated }
        let part: Decimal = whole - atLastPart
        return part != 0 && abs(part - stated) < abs(whole - stated) ? part : whole
    }
}
