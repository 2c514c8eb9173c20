public import Foundation
public import Kernel

/// What a parent's note covers of one day of a pupil.
public struct ExcusedHours: Sendable, Equatable {
    /// A note as its form had it. A nil end is open.
    public struct Note: Sendable, Equatable, Codable {
        /// The class whose lessons the form listed; nil in a copy that an older version has stored.
        public let classID: UUID?
        public let first: Int?
        public let last: Int?
        /// When the first missed lesson begins.
        public let from: TimeOfDay?
        /// When the last missed lesson ends.
        public let until: TimeOfDay?

        public init(classID: UUID? = nil, first: Int? = nil, last: Int? = nil, from: TimeOfDay? = nil, until: TimeOfDay? = nil) {
            self.classID = classID
            self.first = first
            self.last = last
            self.from = from
            self.until = until
        }
    }

    /// The numbers of a class's lessons. Any other number is a meeting's.
    private static let numbersByBell: Range<Int> = 0..<15

    public let first: Int?
    public let last: Int?
    /// Nil where the numbers decide.
    public let hours: MissedHours?

    public init(first: Int? = nil, last: Int? = nil, hours: MissedHours? = nil) {
        self.first = first
        self.last = last
        self.hours = hours
    }

    /// - Parameter places: nil for a day that the pupil spends in the note's class.
    public init(_ note: Note, on places: DayPlaces?) {
        let hours: MissedHours? = MissedHours(firstLesson: note.first, from: note.from, lastLesson: note.last, until: note.until)
        self.init(first: note.first, last: note.last, hours: places?.goesByHours(noteOf: note.classID) == true ? hours : nil)
    }

    /// Whether the note covers a lesson whose hours are unknown, or a meeting.
    public func covers(_ number: Int) -> Bool { (first ?? .min) <= number && number <= (last ?? .max) }

    public func covers(_ number: Int, starts: TimeOfDay, ends: TimeOfDay) -> Bool {
        guard let hours, Self.numbersByBell.contains(number) else { return covers(number) }
        return hours.overlap(starts: starts, ends: ends)
    }
}

extension DayPlaces {
    /// Whether a note for a part of this day goes by its hours, because he has a class whose lessons its numbers do not name.
    public func goesByHours(noteOf schoolClass: UUID?) -> Bool {
        guard let schoolClass else { return classIDs.count > 1 }
        return classIDs.contains { $0 != schoolClass }
    }
}

/// The time that a note's form showed beside the chosen lessons. It holds for the lessons of any class.
public struct MissedHours: Sendable, Equatable {
    /// Nil means from the morning.
    public let from: TimeOfDay?
    /// Nil means to the end of the day.
    public let until: TimeOfDay?

    /// Returns nil for a whole day, and if a lesson that the note names has no bell. The numbers decide then.
    ///
    /// - Parameters:
    ///   - from: when the first missed lesson begins.
    ///   - until: when the last missed lesson ends.
    public init?(firstLesson: Int?, from: TimeOfDay?, lastLesson: Int?, until: TimeOfDay?) {
        guard from != nil || until != nil, (firstLesson == nil) == (from == nil), (lastLesson == nil) == (until == nil) else { return nil }
        self.from = from
        self.until = until
    }

    /// Whether any part of a lesson lies in these hours.
    public func overlap(starts: TimeOfDay, ends: TimeOfDay) -> Bool { (from ?? starts) < ends && starts < (until ?? ends) }
}
