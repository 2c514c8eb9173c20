import Events
import Foundation
import Kernel
import Web

/// What comes.
extension Matter {
    /// - Parameter leads: whether it is near enough for a subject.
    static func calendar(_ unusual: UnusualDay, leads: Bool, _ words: Words) -> Matter {
        var matter: Matter = Matter(
            weight: .calendar, headline: leads ? words.headline(unusual) : nil, line: words.line(unusual), begins: unusual.day)
        if leads, case .firstDayBack(let day, _) = unusual {
            matter.headline = words.tr("the first day back at school on %@", words.format.date(day))
        }
        if case .holidays(let first, let last, _, _, _) = unusual { matter.homeDays = HomeDays(kind: .holidays, first: first, last: last) }
        return matter
    }

    /// - Parameter leads: whether it is near enough for a subject.
    static func calendar(_ home: HomeDays, leads: Bool, _ words: Words) -> Matter {
        Matter(weight: .calendar, headline: leads ? words.headline(home) : nil, line: words.line(home), begins: home.first, homeDays: home)
    }

    /// - Parameter leads: whether it is near enough for a subject.
    static func outing(_ outing: Outing, leads: Bool, _ words: Words) -> Matter {
        let day: String = words.format.date(words.zone.day(of: outing.begins))
        let headline: String =
            outing.kind == .trip
            ? words.tr("an event with the class on %@", day) : words.tr("meetings with teachers on %@", day)
        return Matter(weight: .calendar, headline: leads ? headline : nil, line: words.line(outing), day: words.zone.day(of: outing.begins))
    }

    /// What comes after a day: unusual days, which lead when they are near, and the next school day with its changes.
    ///
    /// - Parameter notices: a change of which one of them tells is not told again.
    static func plans(_ comes: WhatComes, beside notices: [Notice], _ words: Words) -> [Matter] {
        var plans: [Matter] = comes.homeDays.filter { $0.last > comes.today }.map {
            calendar($0, leads: comes.today < $0.first && $0.first <= comes.today + 3, words)
        }
        plans += comes.unusual.map { calendar($0, leads: $0.isNear(comes.today), words) }
        let told = Set(notices.filter { !$0.isEnded }.compactMap(\.lesson?.id))
        let untold = WhatComes(
            today: comes.today, nextDay: comes.nextDay, changes: comes.changes.filter { !told.contains($0.lessonID) },
            unusual: [])
        if !untold.changes.isEmpty {
            let days: String = words.dates(untold.changes.map(\.day).withoutRepeats)
            let headline: String = words.tr("the timetable of %@ has changed", days)
            let changes: String = words.changes(in: untold).joined(separator: ". ")
            let first: Day? = untold.changes.first?.day
            plans.append(Matter(weight: .plannedChange, headline: headline, line: headline.asSentence, note: changes, day: first))
        }
        if let next = comes.nextDay, !next.isExcused, !comes.unusual.contains(where: { $0.day <= next.day }) {
            let line = "\(words.title(of: next, seenFrom: comes.today)): \(words.hours(of: next))"
            plans.append(Matter(weight: .nextDay, headline: nil, line: line, day: next.day))
        }
        return plans
    }

    /// - Parameter leads: whether it is near enough for a subject.
    static func work(_ title: String, in subject: String, on day: Day, leads: Bool, _ words: Words) -> Matter {
        let test: String = words.tr("a class test on %@", words.format.date(day))
        let name: String = words.subjectInSentence(subject)
        return Matter(
            weight: .work, headline: leads ? "\(test) (\(name))" : nil, line: "\(test.asSentence): \(name)",
            note: title.isEmpty ? nil : title, day: day, subject: subject)
    }

    /// The lessons of a day that will not be held, but for those of which a notice tells; nil without any.
    static func cancellation(of lessons: [LessonSlot], on day: Day, beside notices: [Notice], _ words: Words) -> Matter? {
        let told = Set(notices.filter { !$0.isEnded }.compactMap(\.lesson?.id))
        let lines: [String] = lessons.filter { !told.contains($0.lessonID) }.map {
            words.cancelled($0.number, $0.subject, on: day)
        }.withoutRepeats
        guard let first = lines.first else { return nil }
        let headline: String =
            lines.count > 1
            ? words.tr("the timetable of %@ has changed", words.format.date(day)) : words.subjectInSentence(first)
        let subject: String? = lines.count == 1 ? lessons.first { !told.contains($0.lessonID) }?.subject : nil
        return Matter(weight: .plannedChange, headline: headline, line: lines.joined(separator: ". "), day: day, subject: subject)
    }
}

extension UnusualDay {
    /// From its eve on, and holidays from three days before them.
    fileprivate func isNear(_ today: Day) -> Bool {
        guard today < day else { return false }
        if case .holidays = self, day <= today + 3 { return true }
        return eve <= today
    }
}

extension Words {
    /// «каникулы с 28 декабря».
    func headline(_ unusual: UnusualDay) -> String {
        switch unusual {
        case .bells(let day, _, let begins, let ends):
            "\(format.date(day)) " + hours(from: begins, to: ends)
        case .holidays(let first, _, nil, _, _): tr("holidays from %@", format.date(first))
        case .holidays(let first, let last, _, _, _):
            tr("no lessons on %@", format.days(first, last))
        case .firstDayBack(let day, _): tr("back to school on %@", format.date(day))
        }
    }
}

extension Notice {
    /// Whether it says what a letter reads from the calendar. Bells and days at home that were called off are in no calendar.
    var repeatsCalendar: Bool {
        if let news = homeDaysNews { return isEnded || news.isCorrection == false && news.days.first <= day + WhatComes.reach }
        guard case .unusualDay(let unusual) = facts else { return classChange != nil }
        if case .bells(_, nil, _, _) = unusual { return isEnded }
        return true
    }
}
