public import Foundation
public import Kernel

/// A pupil's term, year, examination or final mark in a subject was set, corrected or withdrawn.
public struct ResultChanged: VersionedEvent {
    public static let name = "journal.result.changed.v1"

    public let resultID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let personID: UUID
    public let schoolID: UUID
    public let grade: Int
    /// The calendar year in which the school year began.
    public let year: Int
    /// “1” to “9” for a period of the year, “year”, “exam”, “final”.
    public let part: String
    /// As the school calls the part: “2 четверть”.
    public let title: String
    public let subject: String
    /// “5” … “2”, “зач”, “незач”, “осв”, “н/а”.
    public let value: String
    /// The value that families read before it was corrected.
    public let previous: String?
    /// The day it was set on, at the school.
    public let day: Day
    /// The teacher, as the report card names him.
    public let by: String
    public let at: Date
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        resultID: UUID, version: Int64, personID: UUID, schoolID: UUID, grade: Int, year: Int, part: String, title: String,
        subject: String, value: String, previous: String? = nil, day: Day, by: String, at: Date, ended: Bool = false
    ) {
        self.resultID = resultID
        self.version = version
        self.personID = personID
        self.schoolID = schoolID
        self.grade = grade
        self.year = year
        self.part = part
        self.title = title
        self.subject = subject
        self.value = value
        self.previous = previous
        self.day = day
        self.by = by
        self.at = at
        self.ended = ended
    }

    public var aggregate: UUID { resultID }

    public static var example: ResultChanged {
        ResultChanged(
            resultID: Example.result, version: 2, personID: Example.child, schoolID: Example.school, grade: 7, year: 2026, part: "1",
            title: "1 четверть", subject: "Алгебра", value: "4", previous: "3", day: Example.day, by: "Е. С. Кравцова", at: Example.moment,
            ended: false)
    }
}
