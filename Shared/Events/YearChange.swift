public import Foundation
public import Kernel

// A school's change of year (MV-11): Journal tells how the year has ended, Identity says how far the change is, and every service
// answers when it has followed. One conversation, so it stands in one file.

/// The stage that a change of school year has reached.
public enum YearChangeState: String, DescribedEnum {
    /// The school prepares it; nothing has changed for anybody.
    case prepared
    /// It is confirmed and waits for its day.
    case scheduled
    /// The pupils are in their new classes.
    case applied
    /// It was applied, and the pupils are back. It can be applied again.
    case undone
}

/// What a class as a whole becomes. Classes last (YR-1): it is their pupils who move.
public struct ClassStep: Codable, Sendable, Hashable {
    /// Nil for a class that is filled with newcomers.
    public let fromClassID: UUID?
    /// Nil for a class that finishes school.
    public let toClassID: UUID?

    public init(fromClassID: UUID?, toClassID: UUID?) {
        self.fromClassID = fromClassID
        self.toClassID = toClassID
    }
}

/// What the change does with one pupil.
public struct PupilStep: Codable, Sendable, Hashable {
    public let personID: UUID
    /// Nil for a newcomer.
    public let fromClassID: UUID?
    /// Nil for a graduate or leaver; the same class for somebody who repeats the year or awaits an examination.
    public let toClassID: UUID?
    /// The version of the pupil's state after the change was applied or undone.
    ///
    /// A service that has this version or a newer one has caught up.
    public let placeVersion: Int64

    public init(personID: UUID, fromClassID: UUID?, toClassID: UUID?, placeVersion: Int64) {
        self.personID = personID
        self.fromClassID = fromClassID
        self.toClassID = toClassID
        self.placeVersion = placeVersion
    }
}

/// Where a scheduled change will put pupils and class teachers, so that the new year can be prepared before its day.
public struct ComingPlaces: Codable, Sendable, Hashable {
    /// A person and his class in the new year.
    public struct Place: Codable, Sendable, Hashable {
        public let personID: UUID
        /// Nil for a pupil who graduates or leaves.
        public let classID: UUID?

        public init(personID: UUID, classID: UUID?) {
            self.personID = personID
            self.classID = classID
        }
    }

    /// Every pupil of the school, also those who stay where they are, and the newcomers.
    public let pupils: [Place]
    /// The class teachers, once for each class that they will lead.
    public let teachers: [Place]

    public init(pupils: [Place], teachers: [Place] = []) {
        self.pupils = pupils
        self.teachers = teachers
    }
}

/// A school's change from one year to the next. The steps always point forwards, also when it is undone.
public struct YearChangeChanged: VersionedEvent {
    public static let name = "identity.year-change.changed.v1"

    /// The change's id; there is one for each school and year.
    public let changeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// The school year that ends: 2026 for 2026/27.
    public let year: Int
    public let state: YearChangeState
    /// How often it has been applied. A higher number than the one that a service has followed means that it was undone meanwhile.
    public let timesApplied: Int
    /// The first day in the new classes, 1 July or later; nil until it is scheduled.
    public let day: Day?
    public let classes: [ClassStep]
    /// The move of each pupil; empty until the change is applied.
    public let pupils: [PupilStep]
    /// Nil unless it is scheduled, and from an Identity before 0.6.0.
    public let coming: ComingPlaces?
    /// True when it exists no more; the other fields then say what was last known.
    public let ended: Bool

    public init(
        changeID: UUID, version: Int64, schoolID: UUID, year: Int, state: YearChangeState, timesApplied: Int = 0, day: Day? = nil,
        classes: [ClassStep] = [], pupils: [PupilStep] = [], coming: ComingPlaces? = nil, ended: Bool = false
    ) {
        self.changeID = changeID
        self.version = version
        self.schoolID = schoolID
        self.year = year
        self.state = state
        self.timesApplied = timesApplied
        self.day = day
        self.classes = classes
        self.pupils = pupils
        self.coming = coming
        self.ended = ended
    }

    public var aggregate: UUID { changeID }

    public static var example: YearChangeChanged {
        YearChangeChanged(
            changeID: Example.yearChange, version: 4, schoolID: Example.school, year: 2026, state: .applied, timesApplied: 1,
            day: Example.lastDay + 80, classes: [ClassStep(fromClassID: Example.schoolClass, toClassID: Example.otherClass)],
            pupils: [PupilStep(personID: Example.child, fromClassID: Example.schoolClass, toClassID: Example.otherClass, placeVersion: 8)],
            coming: ComingPlaces(
                pupils: [ComingPlaces.Place(personID: Example.child, classID: Example.otherClass)],
                teachers: [ComingPlaces.Place(personID: Example.teacher, classID: Example.otherClass)]))
    }
}

/// A pupil who has academic debts or missing results at the end of the year.
public struct YearStanding: Codable, Sendable, Hashable {
    public let personID: UUID
    /// Subjects whose final result is «2» or «н/а» (MV-8).
    public let debts: [String]
    /// How many of his year's results are not set.
    public let missingResults: Int

    public init(personID: UUID, debts: [String] = [], missingResults: Int = 0) {
        self.personID = personID
        self.debts = debts
        self.missingResults = missingResults
    }
}

/// What Journal knows of the two years between which a school changes.
///
/// It is published whenever it differs, until the change can no longer be undone.
public struct YearResultsChanged: VersionedEvent {
    public static let name = "journal.year-results.changed.v1"

    public let changeID: UUID
    /// Grows with every change of this one; only a higher one applies.
    public let version: Int64
    public let schoolID: UUID
    /// The last school day of the year that ends; nil without terms.
    public let lastDay: Day?
    /// The first school day of the next; nil while its terms are not entered.
    public let nextFirstDay: Day?
    /// The grades whose year is not closed.
    public let openGrades: [Int]
    /// The pupils with debts or missing results; all others have passed.
    public let standings: [YearStanding]
    /// Whether the next year has a mark, after which the change cannot be undone (MV-12).
    public let hasNewMarks: Bool
    /// Whether the old year's books are in the archive.
    public let isArchived: Bool
    public let ended: Bool

    public init(
        changeID: UUID, version: Int64, schoolID: UUID, lastDay: Day? = nil, nextFirstDay: Day? = nil, openGrades: [Int] = [],
        standings: [YearStanding] = [], hasNewMarks: Bool = false, isArchived: Bool = false, ended: Bool = false
    ) {
        self.changeID = changeID
        self.version = version
        self.schoolID = schoolID
        self.lastDay = lastDay
        self.nextFirstDay = nextFirstDay
        self.openGrades = openGrades
        self.standings = standings
        self.hasNewMarks = hasNewMarks
        self.isArchived = isArchived
        self.ended = ended
    }

    public var aggregate: UUID { changeID }

    public static var example: YearResultsChanged {
        YearResultsChanged(
            changeID: Example.yearChange, version: 3, schoolID: Example.school, lastDay: Example.lastDay,
            nextFirstDay: Example.lastDay + 93,
            openGrades: [9, 11], standings: [YearStanding(personID: Example.child, debts: ["Алгебра"], missingResults: 1)])
    }
}

/// A service's answer that it has followed a change of year, or its undoing.
public struct YearPart: Codable, Sendable, Equatable {
    public let changeID: UUID
    /// The answered version of the change, with its owner's epoch; an answer to an older version is ignored.
    public let changeVersion: Int64

    public init(changeID: UUID, changeVersion: Int64) {
        self.changeID = changeID
        self.changeVersion = changeVersion
    }
}

/// A service's part in a change of year, as an event of its own.
public protocol YearPartEvent: Event {
    var part: YearPart { get }
    init(part: YearPart)
}

extension YearPartEvent {
    public var aggregate: UUID { part.changeID }
    public static var example: Self { Self(part: YearPart(changeID: Example.yearChange, changeVersion: 4)) }
}

/// Ledger has followed a change of year with its accounts, subsidies and subscriptions.
public struct LedgerFollowedYear: YearPartEvent {
    public static let name = "ledger.year-part.changed.v1"
    public let part: YearPart
    public init(part: YearPart) { self.part = part }
}

/// Canteen has followed a change of year with its meal orders, rations and free meals.
public struct CanteenFollowedYear: YearPartEvent {
    public static let name = "canteen.year-part.changed.v1"
    public let part: YearPart
    public init(part: YearPart) { self.part = part }
}

/// Access has followed a change of year with its cards and textbooks.
public struct AccessFollowedYear: YearPartEvent {
    public static let name = "access.year-part.changed.v1"
    public let part: YearPart
    public init(part: YearPart) { self.part = part }
}

/// Journal has followed a change of year with its groups, their teachers and plans.
public struct JournalFollowedYear: YearPartEvent {
    public static let name = "journal.year-part.changed.v1"
    public let part: YearPart
    public init(part: YearPart) { self.part = part }
}

/// Notifier has followed a change of year with its audiences and letters.
public struct NotifierFollowedYear: YearPartEvent {
    public static let name = "notifier.year-part.changed.v1"
    public let part: YearPart
    public init(part: YearPart) { self.part = part }
}
