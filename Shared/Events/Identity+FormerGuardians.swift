public import Foundation
public import Kernel

/// A child whom a person may see no more. What the person has permitted or ordered for later days does not hold.
public struct FormerGuardianship: Codable, Sendable, Hashable {
    public let childID: UUID
    /// The last day with rights.
    public let until: Day

    public init(childID: UUID, until: Day) {
        self.childID = childID
        self.until = until
    }
}

/// The school office has ended a parent's rights to a child from a day, or has cancelled that entry.
///
/// The event serves to tell the other parent, and names no document. The rights themselves travel in `RightsChanged`.
public struct ParentRightsEnded: Event {
    public static let name: String = "identity.parent-rights.ended.v1"

    public let guardianID: UUID
    public let childID: UUID
    public let schoolID: UUID
    /// The first day without rights.
    public let from: Day
    /// Whether the office has cancelled the entry, so that the rights hold again.
    public let isCancelled: Bool
    public let at: Date

    public init(guardianID: UUID, childID: UUID, schoolID: UUID, from: Day, isCancelled: Bool, at: Date) {
        self.guardianID = guardianID
        self.childID = childID
        self.schoolID = schoolID
        self.from = from
        self.isCancelled = isCancelled
        self.at = at
    }

    public var aggregate: UUID { childID }

    public static var example: ParentRightsEnded {
        ParentRightsEnded(
            guardianID: Example.guardian, childID: Example.child, schoolID: Example.school, from: Example.day, isCancelled: false,
            at: Example.moment)
    }
}
