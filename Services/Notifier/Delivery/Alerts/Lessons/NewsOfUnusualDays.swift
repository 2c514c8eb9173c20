import Directory
import Events
import Foundation
import Kernel

/// What one child's family has yet to hear of unusual days at a moment.
struct NewsOfUnusualDays {
    /// For how long after the alert of a class's own holidays no other alert tells of them.
    private static let echo: TimeInterval = 12 * 3600

    let child: ChildRecord
    let material: LessonMaterial
    /// The school's time of `now`.
    let time: TimeOfDay
    let now: Date

    private var today: Day { material.day }

    /// Returns the new notices, and the earlier ones that they end.
    ///
    /// - Parameter earlier: the child's notices of unusual days, ended ones too.
    func notices(after earlier: [Notice]) -> [Notice] {
        let standing: [UnusualDay] = material.unusualDays(of: child)
        var news: [UnusualDay] = standing.filter(isDue)
        var ended: [Notice] = []
        for notice in earlier where !notice.isEnded {
            guard case .unusualDay(let told) = notice.facts, told.day >= today else { continue }
            let present: UnusualDay? = standing.first { $0.isAbout(told) }
            if let present, present == told || told.isFirstDayBack {
                news.removeAll { $0 == present }
            } else if present != nil || !told.isCalledOff && !(told.day == today && hasHappened(told)) {
                ended.append(notice.ended(isOld: true))
                let correction: UnusualDay? = present ?? correction(of: told, among: standing)
                if let correction, !news.contains(correction), !isOver(correction) { news.append(correction) }
            }
        }
        let announced: [HomeDays] = earlier.filter { $0.at > now - Self.echo }.compactMap(\.homeDaysNews?.days).filter {
            $0.kind == .holidays
        }
        return ended
            + news.map { unusual in
                Notice(
                    id: .v7(at: now), childID: child.id, schoolID: child.schoolID, day: today, at: now, audience: .family,
                    topic: .diary, facts: .unusualDay(unusual), version: 1, isOld: announced.contains(where: unusual.repeats))
            }
    }

    private func isDue(_ unusual: UnusualDay) -> Bool {
        if unusual.day <= today { return unusual.bellsDay == today && !isOver(unusual) }
        return unusual.eve < today || unusual.eve == today && time >= WhatComes.evening
    }

    private func isOver(_ unusual: UnusualDay) -> Bool {
        if case .bells(today, _, _, let ends) = unusual { ends <= time } else { false }
    }

    /// Whether today is as it was told: what has begun no longer lies ahead, and is not called off by that.
    private func hasHappened(_ told: UnusualDay) -> Bool {
        let isSchoolDay: Bool = material.hours(of: child, on: today) != nil || material.routine(of: child, on: today) != nil
        return told.bellsDay == nil && told.isFirstDayBack == isSchoolDay
    }

    /// What holds instead of something that was told: lessons as usual, or another first day.
    private func correction(of told: UnusualDay, among standing: [UnusualDay]) -> UnusualDay? {
        if told.isFirstDayBack { return standing.first(where: \.isFirstDayBack) }
        guard material.learningDay(told.day, of: child)?.homePeriod == nil else { return nil }
        if let routine = material.routine(of: child, on: told.day) {
            return .bells(day: told.day, name: nil, begins: routine.latestEnd, ends: routine.latestEnd)
        }
        return material.hours(of: child, on: told.day).map { .bells(day: told.day, name: nil, begins: $0.begins, ends: $0.ends) }
    }
}

extension UnusualDay {
    /// Whether it says that a day is as usual after all.
    var isCalledOff: Bool { if case .bells(_, nil, _, _) = self { true } else { false } }

    fileprivate var isFirstDayBack: Bool { if case .firstDayBack = self { true } else { false } }

    /// Whether it says no more than the news of these holidays.
    fileprivate func repeats(_ holidays: HomeDays) -> Bool {
        guard bellsDay == nil || isCalledOff else { return false }
        // The free days around holidays are told together with them.
        return holidays.first - WhatComes.reach <= day && day <= holidays.last + 3
    }

    /// Whether the one replaces the other; a first day back may have changed bells beside it.
    fileprivate func isAbout(_ other: UnusualDay) -> Bool { day == other.day && isFirstDayBack == other.isFirstDayBack }
}
