import Directory
import Events
import Foundation
import Kernel

extension HomePeriod {
    /// The most days of one period that are looked at.
    private static let longest: Int = 400

    /// Its days, oldest first.
    var days: [Day] { first <= last ? Array(first...min(last, first + Self.longest)) : [] }

    /// Whether it names a pupil or his class, on whichever days.
    func names(_ pupil: UUID, in schoolClass: UUID) -> Bool { pupilID.map { $0 == pupil } ?? classIDs.contains(schoolClass) }
}

extension LearningDay {
    /// The kind of the period that keeps the pupil at home, or lets him stay there; nil on a day that has no lessons anyway.
    var homeKind: HomePeriodKind? {
        homePeriod.flatMap { hasLessons || $0.kind == .holidays || $0.kind == .suspended && isSchoolDay ? $0.kind : nil }
    }

    /// Whether a period leaves the pupil none of his class's lessons, whatever the published timetable still says.
    var isWithoutClassLessons: Bool { homePeriod != nil && lessons != .atSchool && lessons != .remote && !hasOwnLessons }

    /// Whether a period has taken the lessons from the whole class, and not only from a pupil who is taught at home.
    var areClassLessonsOff: Bool { homePeriod != nil && !hasLessons }

    /// Whether a suspension or remote lessons keep the pupil from his school's clubs. In holidays and on a frost day he may come.
    var keepsFromClubs: Bool { homePeriod?.kind == .suspended || homePeriod?.kind == .remote }
}

extension SchoolDays {
    /// Returns the days of a range on which holidays or a suspension take a class's lessons away.
    func closedDays(of schoolClass: UUID, within range: ClosedRange<Day>) -> [Day] {
        homePeriods.filter { [.holidays, .suspended].contains($0.kind) && $0.classIDs.contains(schoolClass) }.flatMap { period in
            period.days.filter { range.contains($0) && applies(period, on: $0, to: schoolClass) }
        }
    }

    /// Returns the suspension that takes the lessons with his class from a pupil who has individual ones at home.
    func suspension(besideOwnLessonsOf pupil: UUID, in schoolClass: UUID, on day: Day) -> HomePeriod? {
        guard let period = learningDay(day, of: schoolClass).homePeriod, period.kind == .suspended else { return nil }
        return learningDay(day, of: schoolClass, pupil: pupil).hasOwnLessons ? period : nil
    }

    /// Whether a period changes a pupil's day, and is not outranked by another.
    func counts(_ period: UUID, for pupil: UUID, in schoolClass: UUID, on day: Day) -> Bool {
        learningDay(day, of: schoolClass, pupil: pupil).homePeriod?.id == period
            || suspension(besideOwnLessonsOf: pupil, in: schoolClass, on: day)?.id == period
    }

    /// Describes some days of a period for a pupil of a class; nil without days.
    ///
    /// - Parameter days: the days on which the period concerns him, oldest first.
    func homeDays(_ period: HomePeriod, on days: [Day], of pupil: UUID, in schoolClass: UUID) -> HomeDays? {
        guard let first = days.first, let last = days.last else { return nil }
        let isPartial: Bool =
            period.shift != nil
            && (first...last).contains { isSchoolDay($0, for: schoolClass) && shift(of: schoolClass, on: $0) != period.shift }
        let spares: Bool =
            period.kind == .suspended && days.contains { suspension(besideOwnLessonsOf: pupil, in: schoolClass, on: $0) != nil }
        return HomeDays(
            kind: period.kind, first: first, last: last, reason: period.reason, shift: isPartial ? period.shift : nil,
            sparesOwnLessons: spares ? true : nil)
    }
}
