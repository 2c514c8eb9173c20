public import Foundation
public import Kernel

/// Why a period would end badly if it ended now.
public enum TermRiskCause: String, DescribedEnum {
    /// The average gives a «2».
    case lowAverage
    /// Too few marks: «н/а».
    case fewMarks
    /// Too many lessons missed: «н/а».
    case missedLessons
}

/// A pupil's period is heading for «2» or «н/а» in a subject while there is time to mend it, or no longer is.
public struct TermRiskChanged: VersionedEvent {
    public static let name = "journal.term-risk.changed.v1"

    /// One for a pupil, a period and a subject.
    public let riskID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    public let subject: String
    /// As the school calls it: “2 четверть”.
    public let period: String
    /// The period's last day of lessons.
    public let lastDay: Day
    public let cause: TermRiskCause
    /// By the cause: the average in hundredths, the number of marks, or the number of missed lessons.
    public let figure: Int
    /// The school's day of `at`.
    public let day: Day
    /// When the risk was found, or ceased to be quiet. Parents are told once for each such moment.
    public let at: Date
    /// True while it rests on what was imported or was there before risks were looked for: shown, but sent to nobody.
    public let isQuiet: Bool
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        riskID: UUID, version: Int64, personID: UUID, schoolID: UUID, subject: String, period: String, lastDay: Day,
        cause: TermRiskCause, figure: Int, day: Day, at: Date, isQuiet: Bool = false, ended: Bool = false
    ) {
        self.riskID = riskID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.subject = subject
        self.period = period
        self.lastDay = lastDay
        self.cause = cause
        self.figure = figure
        self.day = day
        self.at = at
        self.isQuiet = isQuiet
        self.ended = ended
    }

    public var aggregate: UUID { riskID }

    public static var example: TermRiskChanged {
        TermRiskChanged(
            riskID: .derived(from: Example.child, "term risk"), version: 2, personID: Example.child,
            schoolID: Example.school, subject: "Алгебра", period: "2 четверть", lastDay: Example.day + 40,
            cause: .lowAverage, figure: 233, day: Example.day, at: Example.moment)
    }
}
