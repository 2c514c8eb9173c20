import Events
import Foundation
import Kernel

extension SchoolCalendar {
    /// In days. Where a grade's own terms leave out a longer stretch, a term has not been entered yet, and lessons go on.
    static let longestOwnHolidays: Int = 21

    /// Returns a grade's grading terms in their order: its own, and the common ones that none of its own overlaps.
    ///
    /// Own terms of one name within one common term are one term with holidays inside.
    package func terms(of grade: Int?) -> [Term] {
        let common: [Term] = terms.filter(\.grades.isEmpty)
        let own: [Term] = ownTerms(of: grade)
        guard !own.isEmpty else { return common }
        var joined: [Term] = []
        for term in own {
            if let before = joined.last, before.name == term.name, common.contains(where: { $0.overlaps(before) && $0.overlaps(term) }) {
                joined[joined.count - 1] = Term(name: before.name, starts: before.starts, ends: term.ends, grades: before.grades)
            } else {
                joined.append(term)
            }
        }
        return (joined + common.filter { !own.contains(where: $0.overlaps) }).sorted { $0.starts < $1.starts }
    }

    private func ownTerms(of grade: Int?) -> [Term] {
        guard let grade else { return [] }
        return terms.filter { $0.grades.contains(grade) }.sorted { $0.starts < $1.starts }
    }

    /// Returns the stretches that a grade's own terms leave out of the school's terms which they replace.
    func stretchesLeftOut(by grade: Int) -> [ClosedRange<Day>] {
        let own: [Term] = ownTerms(of: grade)
        let replaced: [Term] = general.filter { $0.starts <= $0.ends && !$0.grades.contains(grade) && own.contains(where: $0.overlaps) }
        let days: Set<Day> = Set(replaced.flatMap { $0.starts...$0.ends })
        var stretches: [ClosedRange<Day>] = []
        for day in days.filter({ day in !own.contains { $0.starts <= day && day <= $0.ends } }).sorted() {
            if let before = stretches.last, before.upperBound + 1 == day {
                stretches[stretches.count - 1] = before.lowerBound...day
            } else {
                stretches.append(day...day)
            }
        }
        return stretches
    }

    /// Returns the holidays that follow from the grades' own terms, in their order.
    ///
    /// - Parameters:
    ///   - grades: the grade of each class of the school.
    ///   - weekendDays: the Saturdays and Sundays on which each class would have lessons.
    func ownHolidays(at school: UUID, grades: [UUID: Int], weekendDays: [UUID: [Day]]) -> [HomePeriod] {
        var classes: [ClosedRange<Day>: [UUID]] = [:]
        for grade in Set(terms.flatMap(\.grades)) {
            for days in stretchesLeftOut(by: grade) where days.count <= Self.longestOwnHolidays {
                let hasWeekday: Bool = days.contains { $0.weekday <= 5 }
                for (id, own) in grades where own == grade && (hasWeekday || weekendDays[id]?.contains(where: days.contains) == true) {
                    classes[days, default: []].append(id)
                }
            }
        }
        return classes.sorted { ($0.key.lowerBound, $0.key.upperBound) < ($1.key.lowerBound, $1.key.upperBound) }.map { days, ids in
            HomePeriod(
                id: .derived(from: school, "own holidays \(days.lowerBound) \(days.upperBound)"), kind: .holidays, first: days.lowerBound,
                last: days.upperBound, classIDs: ids.sorted())
        }
    }
}

extension SchoolCalendar.Term {
    func overlaps(_ other: SchoolCalendar.Term) -> Bool { starts <= other.ends && other.starts <= ends }
}
