import Foundation

/// Which of its seeds a generated test lives through in this run.
public enum Seeds {
    /// Whether this run is the trial `Seeds`, in which every case also opens new connections.
    public static let areAllWanted: Bool = ProcessInfo.processInfo.environment["ZVONOK_SEEDS"] == "all"

    /// The first quarter of them, or with `ZVONOK_SEEDS=all`, which `deploy/test Seeds` sets, every one.
    ///
    /// - Parameter least: how many are taken in any case. A test whose seed also chooses between ways names their number.
    public static func of<All: Collection>(_ all: All, atLeast least: Int = 2) -> [All.Element] {
        Array(areAllWanted ? all[...] : all.prefix(max(least, all.count / 4)))
    }
}
