public import Foundation

/// An order about a pupil was cancelled after his seats in these clubs, courses or programmes had been released.
public struct SeatsLost: Event {
    public static let name: String = "journal.seats.lost.v1"

    public let personID: UUID
    /// The pupil's school.
    public let schoolID: UUID
    /// The titles of the clubs, courses and programmes.
    public let titles: [String]
    public let at: Date

    public init(personID: UUID, schoolID: UUID, titles: [String], at: Date) {
        self.personID = personID
        self.schoolID = schoolID
        self.titles = titles
        self.at = at
    }

    public var aggregate: UUID { personID }

    public static var example: SeatsLost {
        SeatsLost(personID: Example.child, schoolID: Example.school, titles: ["Шахматы"], at: Example.moment)
    }
}
