import Foundation
import Kernel
import Web

/// A day on which a family cannot go by its habit.
enum UnusualDay: Sendable, Equatable {
    /// Other bells ring. `name` is the school's for them; nil calls off the bells or day off that were announced.
    /// `begins` equals `ends` where a day off is called off for a class without a timetable, whose hours are unknown.
    case bells(day: Day, name: String?, begins: TimeOfDay, ends: TimeOfDay)
    /// Holidays, or days off with their name. `eve` is the last school day before them; `back` is nil while the school
    /// has entered no later term.
    case holidays(first: Day, last: Day, name: String?, eve: Day, back: Day?)
    /// The first school day after holidays; `begins` is nil until its lessons are published.
    case firstDayBack(day: Day, begins: TimeOfDay?)

    /// Its first day.
    var day: Day {
        switch self {
        case .bells(let day, _, _, _), .holidays(let day, _, _, _, _), .firstDayBack(let day, _): day
        }
    }

    /// The day on whose evening families are told.
    var eve: Day { if case .holidays(_, _, _, let eve, _) = self { eve } else { day - 1 } }

    var bellsDay: Day? { if case .bells(let day, _, _, _) = self { day } else { nil } }
}

extension Words {
    /// Words the hours of `UnusualDay.bells`.
    func hours(from begins: TimeOfDay, to ends: TimeOfDay) -> String {
        begins == ends ? tr("a school day") : tr("lessons from %@ to %@", begins.text, ends.text)
    }

    /// With dates and never «tomorrow»: it may be read on another day.
    func line(_ unusual: UnusualDay) -> String {
        switch unusual {
        case .bells(let day, let name, let begins, let ends):
            return "\(format.longDate(day)): \(hours(from: begins, to: ends)) (\(name.map(subjectInSentence) ?? tr("back to normal")))"
        case .holidays(let first, let last, let name, _, let back):
            let days: String = format.days(first, last)
            guard let name else {
                guard let back else { return tr("Holidays from %@", format.date(first)) }
                return tr("Holidays: %@; back to school on %@", days, format.date(back))
            }
            return tr("No lessons on %@", days) + (name.isEmpty ? "" : ": \(name)")
        case .firstDayBack(let day, let begins):
            let back: String = tr("%@: back to school after the holidays", format.longDate(day))
            return back + (begins.map { ", " + tr("lessons from %@", $0.text) } ?? "")
        }
    }
}
