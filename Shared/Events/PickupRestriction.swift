public import Foundation
public import Kernel

/// The days on which a parent may neither collect a child, nor name collectors, nor let the child leave. His other rights stay.
public struct PickupRestriction: Codable, Sendable, Hashable {
    public let childID: UUID
    public let from: Day
    /// The last day, included; nil if the restriction has no end.
    public let until: Day?

    public init(childID: UUID, from: Day, until: Day? = nil) {
        self.childID = childID
        self.from = from
        self.until = until
    }
}
