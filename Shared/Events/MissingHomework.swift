import Kernel

/// The rule for a teacher's words in the field for homework, which Journal and its consumers share.
public enum HomeworkText {
    /// What the button «Не задано» stores. It is plain text, so that older readers and printed books show it too.
    public static let nothingSet: String = "не задано"

    private static let denials: Set<String> = [
        "", "нет", nothingSet, "ничего не задано", "без задания", "нет задания", "задания нет", "без дз", "без д з", "нет дз", "нет д з",
        "без домашнего задания", "no homework",
    ]

    /// Whether the words give anything to do: «нет», «не задано» and a dash do not.
    public static func isTask(_ text: String?) -> Bool {
        text.map { !denials.contains($0.foldedWords.joined(separator: " ")) } ?? false
    }
}

/// What a family is told about a subject of the next school day that has no task.
public enum MissingHomework: Sendable, Equatable {
    /// The teacher has said that there is none.
    case nothingSet
    /// The teacher is expected to write homework, and has not yet.
    case notWritten

    /// What is recorded in the subject's lessons of ``LessonSlot/previousDay``.
    public struct PreviousLessons: Sendable, Equatable {
        /// Whether one of them has a homework text, for whichever day.
        public let hasHomework: Bool
        public let hasMajorWork: Bool

        public init(hasHomework: Bool, hasMajorWork: Bool) {
            self.hasHomework = hasHomework
            self.hasMajorWork = hasMajorWork
        }
    }

    /// Returns nil if the subject is not listed: no homework is expected, or the reader cannot know whether it is.
    ///
    /// - Parameters:
    ///   - isExpected: the lesson's ``LessonSlot/expectsHomework``.
    ///   - isDenied: whether the teacher has written «не задано» or the like for the lesson.
    ///   - previous: nil if the reader does not know those lessons.
    public init?(isExpected: Bool?, isDenied: Bool, after previous: PreviousLessons?) {
        guard isExpected != false, previous?.hasMajorWork != true else { return nil }
        guard isDenied || isExpected == true && previous?.hasHomework == false else { return nil }
        self = isDenied ? .nothingSet : .notWritten
    }
}
