import Directory
import Events
import Foundation
import Kernel
import Web

/// A week told in days and meals, for a child whose lessons Zvonok does not record (BS-2, BS-3).
extension ChildWeek {
    /// Returns «5 дней в школе» and the days that notes cover; empty where the week is told by its lessons.
    func dayCounts(_ words: Words) -> [String] {
        guard isToldInDays else { return [] }
        let seen: Int = days.count { $0.presence == .seen }
        let excused: Int = days.count { $0.presence == .excused }
        // Meals alone, or gates that were silent on a school day, would give too few days.
        let isKnown: Bool = seen > 0 && !days.contains { $0.presence == .unknown }
        return [
            isKnown ? words.trn(seen, "%d day at school", "%d days at school") : nil,
            excused > 0 ? words.trn(excused, "%d day of absence known to the school", "%d days of absence known to the school") : nil,
        ].compactMap(\.self)
    }

    /// Returns «5 дней в школе и 5 обедов», as far as the reader may know either; nil where the week is told by its lessons.
    func tally(_ words: Words) -> String? {
        guard isToldInDays else { return nil }
        let parts: [String] = dayCounts(words) + Spending.mealCounts(in: standing.filter { week.contains($0.day) }, words)
        return parts.isEmpty ? nil : words.list(parts)
    }
}

extension ChildWeek.OneDay {
    /// What is known of a school day as a whole.
    enum Presence: Sendable, Equatable {
        /// A gate or a till has seen the child.
        case seen
        case excused
        case atHome(HomePeriodKind)
        /// The gates worked, and have not seen him.
        case noEntry
        case unknown

        func text(_ words: Words) -> String {
            switch self {
            case .seen: words.tr("present at school")
            case .excused: words.tr("absent, the school knows")
            case .atHome(let kind): words.status(atHome: kind)
            case .noEntry: words.tr("entry not recorded")
            case .unknown: words.tr("a school day")
            }
        }
    }
}

extension WeekMaterial {
    /// Returns what is known of a child's day as a whole; nil for a free day on which nothing has seen him.
    ///
    /// - Parameter gatesUntil: up to when the gates would have recorded an entry; nil if there may be no gate.
    func presence(
        of child: ChildRecord, on day: Day, _ notices: [Notice], gatesUntil: Date?, in zone: SchoolZone
    ) -> ChildWeek.OneDay.Presence? {
        if notices.contains(where: { $0.day == day && [.entered, .left, .purchase].contains($0.kind) }) { return .seen }
        let held: [LessonSlot] = lessons(of: child, on: day).filter { !$0.isClub }
        let hasRoutine: Bool = hasRoutine(child, on: day)
        guard hasRoutine || !held.isEmpty else { return nil }
        if let kind = learningDay(day, of: child)?.homeKind { return .atHome(kind) }
        let notes: [AbsenceNote] = notes(of: child)
        let isExcused: Bool =
            hasRoutine
            ? notes.contains { $0.coversWholeDay(day) }
            : held.allSatisfy { lesson in notes.contains { $0.covers(lesson.number, lesson: lesson.lessonID, on: day) } }
        if isExcused { return .excused }
        let end: TimeOfDay = learningDay(day, of: child)?.routine?.latestEnd ?? ClassRoutine.usualLatestEnd
        return gatesUntil.map { zone.date(day, end) <= $0 } == true ? .noEntry : .unknown
    }
}
