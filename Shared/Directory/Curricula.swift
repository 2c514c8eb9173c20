public import Events
public import Foundation
public import Kernel

/// The subjects that pupils take apart from their classes, day by day (HM-7). Every other subject is taken with the class.
public struct Curricula: Sendable, Equatable {
    /// The records of all pupils. A page must show only those that concern its reader.
    public let all: [OwnSubject]
    private let byPupil: [UUID: [OwnSubject]]

    public init(_ all: [OwnSubject] = []) {
        self.all = all
        byPupil = all.reduce(into: [:]) { found, own in
            for pupil in own.pupilIDs { found[pupil, default: []].append(own) }
        }
    }

    /// Returns a pupil's records. Those of one subject never overlap.
    public func subjects(of pupil: UUID) -> [OwnSubject] { byPupil[pupil] ?? [] }

    /// Returns how a pupil takes a subject on a day; nil if he takes it with his class.
    public func own(_ subject: String, of pupil: UUID, on day: Day) -> OwnSubject? {
        byPupil[pupil]?.first { $0.holds(on: day) && $0.subject == subject }
    }

    /// Returns the subject that a pupil takes in a course on a day; nil if the course's marks do not count for him then.
    public func own(in group: UUID, of pupil: UUID, on day: Day) -> OwnSubject? {
        byPupil[pupil]?.first { $0.groupID == group && $0.holds(on: day) }
    }

    /// Whether a pupil's curriculum takes him out of a lesson of his class (HM-8).
    ///
    /// - Parameter group: the group that has the lesson; nil for the whole class.
    public func exempts(_ pupil: UUID, from subject: String, in group: UUID? = nil, on day: Day) -> Bool {
        own(subject, of: pupil, on: day).map { $0.groupID == nil || $0.groupID != group } ?? false
    }
}
