import Directory
import Events
import Foundation
import Kernel
import Web

/// The localized texts that describe absence notes.
package enum AbsenceWords {
    /// Returns the time of an absence in words: «сегодня», «завтра, с 3-го урока», «21–23 декабря».
    ///
    /// A note with ``AbsenceNote/hoursOfMove`` gives those hours, because a number does not say which class's lesson it is.
    package static func term(of note: AbsenceNote, _ visit: Visit) -> String {
        let term: AbsenceTerm = note.term
        guard term.from == term.until else { return visit.format.days(term.from, term.until) }
        let day: String = day(term.from, visit)
        if let leavesAt = note.leavesAt { return visit.tr("%@, from %@", day, leavesAt.text) }
        switch (note.hoursOfMove?.from, note.hoursOfMove?.until) {
        case (let from?, let until?): return visit.tr("%@, from %@ to %@", day, from.text, until.text)
        case (let from?, nil): return visit.tr("%@, from %@", day, from.text)
        case (nil, let until?): return visit.tr("%@, until %@", day, until.text)
        case (nil, nil): break
        }
        switch (term.firstLesson, term.lastLesson) {
        case (let first?, let last?) where first == last: return visit.tr("%@, lesson %@", day, first)
        // Russian has another preposition before «второго».
        case (2?, let last?): return visit.tr("%@, lessons 2 to %@", day, last)
        case (2?, nil): return visit.tr("%@, from lesson 2", day)
        case (let first?, let last?): return visit.tr("%@, lessons %@ to %@", day, first, last)
        case (let first?, nil): return visit.tr("%@, from lesson %@", day, first)
        case (nil, let last?): return visit.tr("%@, until lesson %@", day, last)
        case (nil, nil): return day
        }
    }

    package static func day(_ day: Day, _ visit: Visit) -> String {
        switch visit.today.days(until: day) {
        case 0: visit.tr("today")
        case 1: visit.tr("tomorrow")
        default: "\(visit.format.date(day, thisYear: visit.today.year)), \(visit.format.weekday(day))"
        }
    }

    package static func reason(_ reason: AbsenceNoteReason, _ visit: Visit) -> String {
        switch reason {
        case .illness: visit.tr("ill")
        case .doctor: visit.tr("at the doctor's")
        case .family: visit.tr("family matters")
        case .competition: visit.tr("competition or olympiad")
        case .other: visit.tr("another reason")
        }
    }

    /// The note's reason, the title of the trip that it stands for, or that staff have let the pupil go.
    package static func reason(of note: AbsenceNote, _ visit: Visit) -> String {
        guard note.leavesAt != nil else { return note.trip ?? reason(note.reason, visit) }
        return visit.tr("let go by the school") + (note.reason == .other ? "" : " (\(reason(note.reason, visit)))")
    }

    /// The reason with a capital letter.
    package static func title(_ reason: AbsenceNoteReason, _ visit: Visit) -> String {
        let words = Self.reason(reason, visit)
        return words.prefix(1).uppercased() + words.dropFirst()
    }

    /// «отсутствуют 3 ученика, причина неизвестна: 1»; nil if nobody is absent.
    package static func count(_ today: ClassToday, _ visit: Visit) -> String? {
        let (all, unexplained) = today.absent(at: visit.zone.timeOfDay(of: visit.now))
        guard all > 0 else { return nil }
        let words = visit.trn(all, "%d pupil is absent", "%d pupils are absent")
        return unexplained == 0 ? words : visit.tr("%@, reason unknown: %@", words, unexplained)
    }

    /// Says since when the data of the class's gates are missing; nil if they are not.
    package static func gateGap(_ today: ClassToday, _ visit: Visit) -> String? {
        today.gateDataMissingSince(at: visit.zone.timeOfDay(of: visit.now)).map { GateCoverage.words(missingSince: $0, visit) }
    }

    static func tag(of note: AbsenceNote, _ visit: Visit) -> Tag {
        switch note.state {
        case .sent: .wait(visit.tr("sent"))
        case .confirmed: .plain(note.leavesAt == nil ? visit.tr("confirmed") : visit.tr("the guard knows"))
        case .withdrawn: .plain(note.isByTeacher ? visit.tr("ended by the school") : visit.tr("taken back"))
        }
    }
}
