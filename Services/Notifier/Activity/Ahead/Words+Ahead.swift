import Events
import Foundation
import Kernel
import Web

/// What comes, in words for the home page and for letters alike. `line(_:)` tells an `UnusualDay`.
extension Words {
    /// «Завтра, 30 декабря», «Понедельник, 11 января».
    func title(of next: WhatComes.SchoolDay, seenFrom today: Day) -> String {
        next.day == today + 1 ? tr("Tomorrow, %@", format.date(next.day)) : format.longDate(next.day)
    }

    /// «уроки с 8:30 до 13:20», with the clubs that follow or precede them.
    func hours(of next: WhatComes.SchoolDay) -> String {
        let clubs: [String] = next.timetable.filter(\.isClub).map { "\($0.subject) \($0.startsAt.text)–\($0.endsAt.text)" }
        // The lessons of a pupil at home lie hours apart, so each is named.
        let own: [String] = next.timetable.filter { !$0.isClub }.map { "\(subjectInSentence($0.subject)) \($0.startsAt.text)" }
        guard let begins = next.begins, let ends = next.ends else {
            return ([next.homeKind.map(status(atHome:)) ?? schoolDay(from: next.begins)] + own + clubs).joined(separator: "; ")
        }
        let span: String = "\(begins.text)–\(ends.text)"
        let lessons: String =
            switch next.homeKind {
            case .remote?: tr("remote lessons, %@", span)
            case .mayStayHome?: tr("staying at home is allowed; for those who come, lessons are at %@", span)
            case .taughtAtHome?: own.isEmpty ? status(atHome: .taughtAtHome) : own.joined(separator: ", ")
            default: tr("lessons from %@ to %@", begins.text, ends.text)
            }
        return ([lessons] + clubs).joined(separator: "; ")
    }

    /// «уроки с 8:30» for a class without a timetable, or «учебный день» if the school has not entered its usual start.
    func schoolDay(from start: TimeOfDay?) -> String { start.map { tr("lessons from %@", $0.text) } ?? tr("a school day") }

    /// A line for each changed lesson; one of another day than the next school day begins with its date.
    func changes(in comes: WhatComes) -> [String] {
        let days: [Day] = comes.changes.map(\.day).withoutRepeats
        return days.flatMap { day -> [String] in
            let own: [WhatComes.Change] = comes.changes.filter { $0.day == day }
            guard day != comes.nextDay?.day else { return own.map { change($0) } }
            let meetings: [String] = own.filter(\.isOfClub).map { cancelled($0.number, $0.subject, on: day) }
            guard meetings.count < own.count else { return meetings }
            // Before the next school day no lesson is held.
            return [tr("%@: no lessons, all are cancelled or moved", format.longDate(day))] + meetings
        }
    }

    private func change(_ change: WhatComes.Change) -> String {
        let number: Int = change.number
        switch change.kind {
        case .cancelled where LessonNumber.isOfMeeting(number): return tr("The lesson is cancelled: %@", change.subject)
        case .cancelled: return tr("Lesson %@ is cancelled: %@", number, change.subject)
        case .added: return tr("Lesson %@ is added: %@", number, change.subject)
        case .replaces(let usual): return tr("Lesson %@ is replaced: %@ → %@", number, usual, change.subject)
        case .movedTo(change.day, let new): return tr("Lesson %@ is moved to lesson %@: %@", number, new, change.subject)
        case .movedTo(let day, _): return tr("Lesson %@ is moved to %@: %@", number, format.date(day), change.subject)
        case .movedFrom(let day): return tr("Lesson %@ is moved from %@: %@", number, format.date(day), change.subject)
        }
    }

    /// «В меню: завтрак — Омлет; обед — Борщ / Щи», by each set's first dish; nil without a menu.
    func menu(of next: WhatComes.SchoolDay) -> String? {
        let meals: [String] = next.menu.map(\.meal).withoutRepeats.map { kind in
            let dishes: [String] = next.menu.filter { $0.meal == kind }.map { $0.dishes.first ?? $0.name }
            return "\(meal(kind)) — " + dishes.withoutRepeats.joined(separator: " / ")
        }
        return meals.isEmpty ? nil : tr("On the menu: %@", meals.joined(separator: "; "))
    }
}
