public import Foundation
public import Kernel

/// A parent, or an adult whom a parent has let in, has ordered or cancelled a child's meal.
public struct AdultChangedMeal: Event {
    public static let name: String = "canteen.meal.changed-by-adult.v1"

    /// The child.
    public let personID: UUID
    public let changedBy: UUID
    /// breakfast, secondBreakfast, lunch or snack.
    public let meal: String
    /// The day of the meal.
    public let day: Day
    /// Whether the change holds for every day from `day` on.
    public let isStanding: Bool
    /// Whether the meal is ordered now.
    public let isWanted: Bool
    public let at: Date

    public init(personID: UUID, changedBy: UUID, meal: String, day: Day, isStanding: Bool, isWanted: Bool, at: Date) {
        self.personID = personID
        self.changedBy = changedBy
        self.meal = meal
        self.day = day
        self.isStanding = isStanding
        self.isWanted = isWanted
        self.at = at
    }

    public var aggregate: UUID { personID }

    public static var example: AdultChangedMeal {
        AdultChangedMeal(
            personID: Example.child, changedBy: Example.guardian, meal: "lunch", day: Example.day + 1, isStanding: true, isWanted: false,
            at: Example.moment)
    }
}

/// What an adult of the family has done with a note of absence.
public enum AbsenceNoteStep: String, DescribedEnum {
    case sent
    case corrected
    case withdrawn
}

/// A parent has sent, corrected or withdrawn a note of absence, or staff have ended it. `AbsenceNoteChanged` carries the note's state.
public struct AdultChangedAbsenceNote: Event {
    public static let name: String = "journal.absence-note.changed-by-adult.v1"

    public let noteID: UUID
    /// The child.
    public let personID: UUID
    public let changedBy: UUID
    public let step: AbsenceNoteStep
    /// The first day of the absence.
    public let from: Day
    /// The last day, included.
    public let until: Day
    /// Whether the child misses only some lessons of one day.
    public let isPartOfDay: Bool
    /// Set where staff have ended the note because the child has come to school on this day.
    public let cameOn: Day?
    public let at: Date

    public init(
        noteID: UUID, personID: UUID, changedBy: UUID, step: AbsenceNoteStep, from: Day, until: Day, isPartOfDay: Bool, cameOn: Day? = nil,
        at: Date
    ) {
        self.noteID = noteID
        self.personID = personID
        self.changedBy = changedBy
        self.step = step
        self.from = from
        self.until = until
        self.isPartOfDay = isPartOfDay
        self.cameOn = cameOn
        self.at = at
    }

    public var aggregate: UUID { noteID }

    public static var example: AdultChangedAbsenceNote {
        AdultChangedAbsenceNote(
            noteID: Example.absenceNote, personID: Example.child, changedBy: Example.guardian, step: .corrected, from: Example.day,
            until: Example.day + 2, isPartOfDay: false, cameOn: Example.day + 3, at: Example.moment)
    }
}
