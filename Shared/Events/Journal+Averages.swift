public import Foundation
public import Kernel

/// A pupil's averages as his report card shows them, and how they moved in the last two weeks (FM-1). No consumer computes one.
public struct AveragesChanged: VersionedEvent {
    public static let name = "journal.averages.changed.v1"

    public let personID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    /// One for each subject and period with a mark that counts; only periods that reach into the last two weeks.
    public let averages: [SubjectAverage]
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(personID: UUID, version: Int64, averages: [SubjectAverage], ended: Bool = false) {
        self.personID = personID
        self.version = version
        self.averages = averages
        self.ended = ended
    }

    public var aggregate: UUID { personID }

    public static var example: AveragesChanged {
        let steps = [AverageStep(day: Example.day - 7, hundredths: 400), AverageStep(day: Example.day, hundredths: 433)]
        let algebra = SubjectAverage(
            subject: "Алгебра", period: "2 четверть", from: Example.day - 18, until: Example.day + 40, steps: steps)
        return AveragesChanged(personID: Example.child, version: 4, averages: [algebra])
    }
}

/// The weighted average of one subject in one period.
public struct SubjectAverage: Codable, Sendable, Equatable {
    public let subject: String
    /// As the school calls it: “2 четверть”. Empty at a school that has named no terms.
    public let period: String
    /// The first day whose lessons count for the period.
    public let from: Day
    /// The last day whose lessons count for the period.
    public let until: Day
    /// The average's history, oldest first; the last step is the present average.
    ///
    /// Of days more than two weeks ago only the latest is included.
    public let steps: [AverageStep]

    public init(subject: String, period: String, from: Day, until: Day, steps: [AverageStep]) {
        self.subject = subject
        self.period = period
        self.from = from
        self.until = until
        self.steps = steps
    }
}

/// The average of the marks for all lessons up to a day that had a mark.
public struct AverageStep: Codable, Sendable, Equatable {
    public let day: Day
    /// 433 is 4.33.
    public let hundredths: Int

    public init(day: Day, hundredths: Int) {
        self.day = day
        self.hundredths = hundredths
    }
}
