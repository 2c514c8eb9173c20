import Events
import Foundation
import Kernel
import Web

/// Attendance, plans and all other news.
extension ChildOpening {
    /// Words a matter; nil for those that are told together with others of their kind.
    ///
    /// - Parameter today: the day that needs no date.
    func clause(of matter: Matter, today: Day?) -> Clause? {
        guard let headline = matter.headline else { return nil }
        // The absence is the news, and not the meals that its note has cancelled.
        if case .mealsCancelled? = matter.only?.facts { return nil }
        if matter.isOfTrip { return maker.state(matter.weight, headline) }
        switch matter.weight {
        case .failingResult, .result, .mark, .failingTerm, .remark, .praise, .lateness: return nil
        case .unexplainedAbsence, .excusedAbsence: return absence(matter, today: today)
        case .calendar, .changedLesson, .plannedChange, .work: return plan(matter, headline)
        case .lowMoney where !matter.notices.isEmpty: return maker.circumstance(.lowMoney, words.tr("%@ in the account", headline))
        case .lackOfMoney, .lowMoney: return maker.circumstance(matter.weight, headline)
        default:
            let main: Notice? = matter.notices.first { if case .enrolment = $0.facts { true } else { false } } ?? matter.notices.first
            let text: String = words.language == .english ? headline.prefix(1).lowercased() + headline.dropFirst() : headline
            guard let main else { return maker.circumstance(matter.weight, text) }
            guard !main.isEnded else { return maker.event(matter.weight, text) }
            return atDoors(main, matter.weight) ?? news(main, matter.weight, headline: text)
        }
    }

    func lateness(_ notices: [Notice]) -> Clause? {
        let entries: [Notice.Attendance] = notices.compactMap(\.attendance)
        guard let first = entries.first else { return nil }
        let minutes: String = first.minutesLate.map { " " + words.trn($0, "by %d minute", "by %d minutes") } ?? ""
        let what: String = lessons(entries) + (entries.count == 1 ? minutes : "")
        return maker.deed(
            .lateness, he: words.tr("was (he) late for %@", what), she: words.tr("was (she) late for %@", what),
            noun: words.tr("a late arrival for %@", what))
    }

    /// Returns «урок алгебры», «3 урока» or «занятие «Керамика»».
    private func lessons(_ entries: [Notice.Attendance]) -> String {
        switch entries.count {
        case 0: words.tr("some lessons")
        case 1: words.meeting(entries[0].subject, number: entries[0].lessonNumber) ?? words.lesson(of: entries[0].subject)
        default: words.trn(entries.count, "%d lesson", "%d lessons")
        }
    }

    /// Names the days on which nothing has seen the child, in the words of the home page, which claim no absence.
    func missingEntry(today: Day?) -> Clause? {
        let days: [Day] = daysWithoutEntry
        guard !days.isEmpty else { return nil }
        let text: String = days == [today] ? words.tr("no entry was recorded") : words.tr("no entry was recorded on %@", words.dates(days))
        return maker.event(.unexplainedAbsence, text)
    }

    /// Returns nil if ``missingEntry(today:)`` tells of all its days.
    private func absence(_ matter: Matter, today: Day?) -> Clause? {
        let unseen: [Day] = matter.weight == .unexplainedAbsence ? daysWithoutEntry : []
        let notices: [Notice] = matter.notices.filter { !unseen.contains($0.day) }
        if notices.isEmpty, !unseen.isEmpty { return nil }
        let all: [Notice.Attendance] = notices.compactMap(\.attendance)
        let ofLessons: [Notice.Attendance] = all.filter { words.meeting($0.subject, number: $0.lessonNumber) == nil }
        // A club is no lesson, so beside lessons it is not counted.
        let entries: [Notice.Attendance] = ofLessons.isEmpty && all.count == 1 ? all : ofLessons
        let days: [Day] = Set(notices.filter { $0.topic != .meals }.map(\.day)).sorted()
        let isAccepted: Bool = !all.isEmpty && all.allSatisfy { $0.state == .excused }
        let explained: String = isAccepted ? words.tr("for a valid reason") : words.tr("with the school's knowledge")
        let preposition: String = words.language == .english ? "on " : ""
        let date: String = days.allSatisfy { $0 == today } || days.count > 2 ? "" : "\(preposition)\(words.dates(days)) "
        let isRejected: Bool = !all.isEmpty && all.allSatisfy(\.isWithoutValidReason)
        let unexplained: String = isRejected ? words.tr("with no valid reason") : words.tr("with no reason given")
        let why: String = date + (matter.weight == .excusedAbsence ? explained : unexplained)
        let what: String = "\(lessons(entries)) \(why)"
        let noun: String =
            entries.count > 1
            ? words.trn(entries.count, "%d lesson missed", "%d lessons missed")
            : ofLessons.isEmpty ? words.tr("was absent") : words.tr("%@ missed", lessons(entries))
        var clause: Clause = maker.deed(
            matter.weight, he: words.tr("missed (he) %@", what), she: words.tr("missed (she) %@", what), noun: "\(noun) \(why)")
        clause.afterSameVerb = maker.addition(clause)
        return clause
    }

    private func plan(_ matter: Matter, _ headline: String) -> Clause {
        var text: String = headline
        if let lesson = matter.only?.lesson, lesson.state != .cancelled {
            text = words.tr("the timetable of %@ has changed", words.format.date(lesson.day))
        } else if let subject = matter.subject ?? matter.only?.lesson?.subject, let day = matter.day ?? matter.only?.lesson?.day {
            let date: String = words.format.date(day)
            guard matter.weight != .work else { return classTest(in: subject, on: date) }
            let meeting: String? = words.meeting(subject, number: matter.only?.lesson?.number)
            text =
                meeting.map { words.tr("%@ on %@ is called off", $0, date) }
                ?? words.tr("on %@ %@ is cancelled", date, words.lesson(of: subject))
        }
        let isPlanned: Bool = matter.weight == .calendar && matter.notices.isEmpty
        var clause: Clause = isPlanned ? maker.possession(.calendar, text) : maker.circumstance(matter.weight, text)
        if let home = matter.homeDays ?? matter.only?.homeDaysNews?.days, home.kind != .holidays, text == words.headline(home) {
            clause = atHome(home, .calendar)
        } else if let news = matter.only?.homeDaysNews, news.change == .entered {
            let days: String = words.tr("from %@ through %@", words.format.date(news.days.first), words.format.date(news.days.last))
            let areComing: Bool = news.days.first > matter.notices[0].day && news.days.first < news.days.last
            clause = areComing ? maker.state(.calendar, words.tr("will be on holiday %@", days)) : maker.possession(.calendar, text)
        } else if matter.homeDays.map({ $0.kind != .holidays }) == true {
            clause = maker.circumstance(.calendar, text)
        }
        let isOfCalendar: Bool = matter.begins != nil || matter.only?.kind == .unusualDay
        let ofAll: String = (isPlanned ? words.tr("your children have %@", text) : words.tr("for your children, %@", text)).asSentence
        clause.common = LetterContent.Lead(
            weight: matter.weight.rawValue, headline: text, sentence: isOfCalendar ? matter.line : ofAll)
        clause.isOfCalendar = isOfCalendar
        if let notice = matter.only, let news = notice.homeDaysNews, news.days.first > notice.day + 2 * WhatComes.reach {
            // Days that are weeks away follow the day's own news.
            clause.weight = .other
            clause.common = nil
        }
        return clause
    }

    private func classTest(in subject: String, on date: String) -> Clause {
        let place: String = words.inSubjects([subject])
        var clause: Clause = maker.possession(.work, words.tr("a class test %@ on %@", place, date))
        let ofAll: String = words.tr("Your children have a class test %@ on %@", place, date)
        clause.common = LetterContent.Lead(weight: clause.weight.rawValue, headline: clause.bare, sentence: ofAll)
        return clause
    }

    func atHome(_ home: HomeDays, _ weight: Matter.Weight) -> Clause {
        let text: String = words.headline(home)
        let days: String = words.format.days(home.first, home.last)
        return switch home.kind {
        case .holidays, .remote: maker.possession(weight, text)
        case .suspended: maker.circumstance(weight, text)
        case .mayStayHome: maker.possession(weight, words.tr("permission to stay at home on %@", days))
        case .taughtAtHome: maker.possession(weight, words.tr("lessons at home on %@", days))
        }
    }

    private func atDoors(_ notice: Notice, _ weight: Matter.Weight) -> Clause? {
        switch notice.facts {
        case .discrepancy(.leftEarly, _, let time?):
            return maker.deed(
                weight, he: words.tr("left (he) school at %@, before lessons ended", time.text),
                she: words.tr("left (she) school at %@, before lessons ended", time.text),
                noun: words.tr("an exit from school at %@, before lessons ended", time.text))
        case .discrepancy(.markedAbsent, _, let time?):
            return maker.circumstance(weight, words.tr("an absence is recorded despite an entry to school at %@", time.text))
        case .pickup(let news) where !news.isCorrection:
            let unasked: String =
                news.collector == nil
                ? words.tr("%@ without the parents' permission", news.time.text)
                : words.tr("%@ with somebody who is not on your list", news.time.text)
            let how: String = news.reason == nil ? news.time.text : unasked
            return maker.deed(
                weight, he: words.tr("left (he) the extended-day group at %@", how),
                she: words.tr("left (she) the extended-day group at %@", how),
                noun: words.tr("an exit from the extended-day group at %@", how))
        default: return nil
        }
    }

    private func news(_ notice: Notice, _ weight: Matter.Weight, headline: String) -> Clause {
        switch notice.facts {
        case .complaintAnswer:
            return maker.event(weight, headline) { words.tr("the canteen has answered your complaint about %@'s purchase", $0) }
        case .refusal(_, _, let reason, let banned):
            let why: String = words.reason(reason, bannedGoods: banned)
            return maker.deed(
                weight, he: words.tr("had (he) a canteen purchase declined (%@)", why),
                she: words.tr("had (she) a canteen purchase declined (%@)", why), noun: words.tr("a declined canteen purchase (%@)", why))
        case .mealChangedByPupil(let meal, let day, let isStanding, let isWanted):
            let date: String = words.format.date(day)
            let what: String = words.meal(meal) + " " + (isStanding ? words.tr("every day from %@ on", date) : words.tr("on %@ only", date))
            return maker.deed(
                weight, he: isWanted ? words.tr("ordered (he) %@", what) : words.tr("cancelled (he) %@", what),
                she: isWanted ? words.tr("ordered (she) %@", what) : words.tr("cancelled (she) %@", what),
                noun: isWanted ? words.tr("%@ ordered", what) : words.tr("%@ cancelled", what))
        case .loanReminder(.overdue, let title, _):
            return maker.deed(
                weight, he: words.tr("is (he) late returning «%@» to the library", title),
                she: words.tr("is (she) late returning «%@» to the library", title), noun: words.tr("an overdue library book, «%@»", title))
        case .enrolment(.enrolled, let programme, _):
            return maker.deed(
                weight, he: words.tr("was (he) enrolled in «%@»", programme), she: words.tr("was (she) enrolled in «%@»", programme),
                noun: words.tr("a place in «%@»", programme))
        case .transfer(.confirmed, let place, let day?):
            return maker.state(weight, words.tr("will learn in a new place from %@: %@", words.format.date(day), place))
        case .transfer(.done, let place, _): return maker.state(weight, words.tr("now learns in a new place: %@", place))
        case .returnedWork(let work):
            let place: String = words.inSubjects([work.subject])
            return maker.deed(
                weight, he: words.tr("needs (he) to correct a piece of work %@", place),
                she: words.tr("needs (she) to correct a piece of work %@", place), noun: words.tr("a piece of work %@ to correct", place))
        case .newYear: return maker.circumstance(weight, words.tr("a new school year is beginning"))
        case .studyCertificateReady, .documentEnds, .seatsLost, .certificate, .enrolment, .prolongationReminder, .service,
            .pickupList, .lesson, .refund, .recount:
            return maker.circumstance(weight, headline)
        default: return maker.event(weight, headline)
        }
    }
}
