public import Foundation
public import Kernel

/// The days on which a school belongs to a municipality. One school's placements never overlap.
public struct SchoolPlacement: Codable, Sendable, Hashable {
    public let municipalityID: UUID
    /// Nil if the placement covers all earlier days.
    public let first: Day?
    /// Nil while no end is set.
    public let last: Day?

    public init(municipalityID: UUID, first: Day? = nil, last: Day? = nil) {
        self.municipalityID = municipalityID
        self.first = first
        self.last = last
    }

    /// Returns the placements of a school for which no days are stated: it has always been in its municipality, if it has one.
    public static func undated(_ municipality: UUID?) -> [SchoolPlacement] {
        municipality.map { [SchoolPlacement(municipalityID: $0)] } ?? []
    }

    public func holds(on day: Day) -> Bool { (first ?? day) <= day && day <= (last ?? day) }
}

extension [SchoolPlacement] {
    /// Returns the municipality to which the school belongs on a day.
    public func municipality(on day: Day) -> UUID? { first { $0.holds(on: day) }?.municipalityID }
}
