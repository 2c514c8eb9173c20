import Directory
import Events
import Foundation
import Kernel

/// The holidays, days at home and changed bells of one pupil in one class, from what Journal has published of its school.
struct ClassCalendar: Sendable {
    /// How far a school day is looked for, in days: longer than a summer.
    private static let farthest = 125

    let classID: UUID
    let pupilID: UUID
    let schoolDays: SchoolDays
    let holidays: [SchoolHolidays]
    let changedBells: [ChangedBells]

    func learningDay(_ day: Day) -> LearningDay { schoolDays.learningDay(day, of: classID, pupil: pupilID) }

    /// Returns the periods other than holidays that hold on a day or within `WhatComes.reach` after it.
    ///
    /// - Parameters:
    ///   - isAtSchool: whether the pupil belongs to this school on a day. His own periods go on through a change of class.
    ///   - isHis: whether the pupil is in this class on a day.
    func homeDays(from today: Day, isAtSchool: (Day) -> Bool, isHis: (Day) -> Bool) -> [HomeDays] {
        periods.filter { $0.kind != .holidays && $0.last >= today && $0.first <= today + WhatComes.reach }.compactMap { period in
            let days: [Day] = period.days.filter {
                (period.pupilID == nil ? isHis($0) : isAtSchool($0)) && schoolDays.counts(period.id, for: pupilID, in: classID, on: $0)
            }
            return schoolDays.homeDays(period, on: days, of: pupilID, in: classID)
        }.filter { home in
            // Months of teaching at home are told only at their ends.
            let isRoutine: Bool = home.kind == .taughtAtHome && home.first < today && home.last > today + WhatComes.reach
            return home.last >= today && home.first <= today + WhatComes.reach && !isRoutine
        }
    }

    private var periods: [HomePeriod] { schoolDays.homePeriods.filter { $0.names(pupilID, in: classID) } }

    /// What is unusual from a day on and within `WhatComes.reach`, the nearest first.
    ///
    /// - Parameter hours: when the child's lessons of a day begin and end; nil if none is known.
    func unusualDays(from today: Day, hours: (Day) -> (begins: TimeOfDay, ends: TimeOfDay)?) -> [UnusualDay] {
        let last: Day = today + WhatComes.reach
        var found: [UnusualDay] = changedBells.compactMap { bells -> UnusualDay? in
            guard today <= bells.day, bells.day <= last, bells.classIDs.contains(classID), let own = hours(bells.day),
                learningDay(bells.day).homePeriod == nil
            else { return nil }
            return .bells(day: bells.day, name: bells.name, begins: own.begins, ends: own.ends)
        }
        // Free days with no school day between them are one break: a day off that joins the holidays is not told apart.
        let own: [SchoolHolidays] = periods.filter { $0.kind == .holidays }.map { SchoolHolidays(first: $0.first, last: $0.last) }
        let near: [SchoolHolidays] = (holidays + own).filter { today - 7 <= $0.last && $0.first <= last + 7 }
            .flatMap { stretches(of: $0) }
        for (eve, parts) in Dictionary(grouping: near, by: { schoolDay(from: $0.first, step: -1) }) {
            guard let first = parts.map(\.first).min(), let end = parts.map(\.last).max() else { continue }
            let resumed: Day? = schoolDay(from: end, step: 1)
            // The lessons of a pupil who is taught at home resume with his class's.
            let back: Day? = (1...Self.farthest).lazy.map { end + $0 }.first {
                isTaught($0) && [nil, .taughtAtHome].contains(learningDay($0).homePeriod?.kind)
            }
            let areHolidays: Bool = parts.contains { $0.name == nil }
            if areHolidays, eve.map({ $0 < today }) ?? true, first <= today {
                if let back, back == resumed, learningDay(back).homePeriod == nil, today < back, back <= today + 2 * WhatComes.reach {
                    found.append(.firstDayBack(day: back, begins: hours(back)?.begins ?? learningDay(back).routine?.start))
                }
            } else if let eve, today < end || today < first, first <= last || eve <= today {
                let names: [String] = parts.compactMap(\.name).filter { !$0.isEmpty }.withoutRepeats
                let name: String? = areHolidays ? nil : names.joined(separator: ", ")
                found.append(.holidays(first: first, last: end, name: name, eve: eve, back: back))
            }
        }
        return found.sorted { $0.day < $1.day }
    }

    /// The stretches of free days that cost the class a school day; a working day within holidays divides them.
    private func stretches(of free: SchoolHolidays) -> [SchoolHolidays] {
        guard free.first <= free.last else { return [] }
        let days: [Day] = Array(free.first...min(free.last, free.first + 366))
        return days.split(whereSeparator: isTaught).compactMap { stretch in
            guard let first = stretch.first, let last = stretch.last, stretch.contains(where: isUsuallyTaught) else { return nil }
            return SchoolHolidays(first: first, last: last, name: free.name)
        }
    }

    private func isTaught(_ day: Day) -> Bool { schoolDays.byCalendar(day, for: classID) == true && learningDay(day).isSchoolDay }

    private func isUsuallyTaught(_ day: Day) -> Bool {
        day.weekday <= 5 || [day - 7, day + 7].contains { schoolDays.byCalendar($0, for: classID) == true }
    }

    /// The nearest day before or after one on which the calendar has lessons for the class.
    private func schoolDay(from day: Day, step: Int) -> Day? {
        (1...Self.farthest).lazy.map { day + $0 * step }.first(where: isTaught)
    }
}
