import Foundation
import Kernel

/// How often a class may write control works: the ministries' letter of 6 August 2021, № СК-228/03, 01-169/08-01.
struct ControlWorkNorms {
    enum Objection: Sendable, Equatable {
        /// The class writes another one on that day.
        case sameDay(subject: String)
        /// The last or next of the subject is nearer than two weeks and a half.
        case tooSoon(after: Day)
        /// More than a tenth of the subject's lessons.
        case tooMany(maximum: Int)
        /// The first or last lesson of a day, for a subject that has others.
        case edgeOfDay
    }

    /// The fewest days between two of a subject.
    static let fewestDays = 17
    private static let weeks = 34

    /// What the class writes in the school year.
    let works: [ControlWork]
    /// The numbers of the class's lessons on a day.
    let lessons: (Day) -> [Int]
    /// How many lessons a week it has of the subject that is planned.
    let weekly: Int

    /// - Parameter lessonsAWeek: of the subject.
    static func maximum(lessonsAWeek: Int) -> Int { lessonsAWeek * weeks / 10 }

    /// The norms that one more control work in this lesson would break.
    func objections(to subject: String, _ key: LessonKey) -> [Objection] {
        let others = works.filter { $0.concerns(key, subject) }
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
