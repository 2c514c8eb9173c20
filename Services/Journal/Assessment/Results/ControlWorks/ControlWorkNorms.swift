import Foundation
import Kernel

/// How often a class may write control works: the ministries' letter of 6 August 2021, № СК-228/03, 01-169/08-01.
struct ControlWorkNorms {
    enum Objection: Sendable, Equatable {
        /// The class has another control work on that day.
        case sameDay(subject: String)
        /// The subject's previous or next control work is less than two and a half weeks away.
        case tooSoon(after: Day)
        /// Control works would take more than a tenth of the subject's lessons.
        case tooMany(maximum: Int)
        /// The lesson is the day's first or last, and the subject has more than one lesson a week.
        case edgeOfDay
    }

    /// The minimum number of days between two control works in one subject.
    static let fewestDays = 17
    private static let weeks = 34

    /// The class's control works in the school year.
    let works: [ControlWork]
    /// The numbers of the class's lessons on a day.
    let lessons: (Day) -> [Int]
    /// The class's lessons per week in the subject being planned.
    let weekly: Int

    /// Returns how many control works a year may have in a subject with `lessonsAWeek` lessons a week.
    static func maximum(lessonsAWeek: Int) -> Int { lessonsAWeek * weeks / 10 }

    /// The norms that one more control work in this lesson would break.
    func objections(to subject: String, _ key: LessonKey) -> [Objection] {
        let others = works.filter { $0.concerns(key, subject) && !$0.isReplaced(by: key, subject) }
        let own = others.filter { $0.subject == subject }
        var found = others.filter { $0.day == key.day }.map { Objection.sameDay(subject: $0.subject) }
        if let near = own.first(where: { $0.day != key.day && abs($0.day.days(until: key.day)) < Self.fewestDays }) {
            found.append(.tooSoon(after: near.day))
        }
        let maximum = Self.maximum(lessonsAWeek: weekly)
        if own.count >= maximum { found.append(.tooMany(maximum: maximum)) }
        let numbers = lessons(key.day)
        if weekly > 1, key.number == numbers.first || key.number == numbers.last { found.append(.edgeOfDay) }
        return found
    }
}
