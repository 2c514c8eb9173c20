public import Foundation
public import Kernel

/// The days on which a caterer may see a school's portions and complaints, as its director has set them (CT-6).
public struct CatererAdmission: Codable, Sendable, Hashable {
    public let catererID: UUID
    public let first: Day
    /// Nil while no end is set.
    public let last: Day?

    public init(catererID: UUID, first: Day, last: Day? = nil) {
        self.catererID = catererID
        self.first = first
        self.last = last
    }

    public func holds(on day: Day) -> Bool { first <= day && day <= (last ?? day) }
}
