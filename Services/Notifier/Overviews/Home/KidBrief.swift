import Directory
import Events
import Foundation
import Kernel
import Web

/// What the home page says of a child before anything is unfolded.
struct KidBrief: Encodable, Sendable {
    struct Mark: Encodable, Sendable {
        let shown: String
        let subject: String
        let isTwo: Bool
        let hasComment: Bool
        let address: String
    }

    struct Purse: Encodable, Sendable {
        let outlook: String?
        let address: String
    }

    /// A line of its own under the name.
    struct Flag: Encodable, Sendable {
        let title: String?
        let text: String
        let more: KidView.Link?
    }

    struct BlockedCard: Encodable, Sendable {
        let title: String
        let consequence: String
    }

    struct Homework: Encodable, Sendable {
        struct Line: Encodable, Sendable {
            let subject: String
            let text: String
            /// False for «не задано» and «учитель ещё не записал».
            let isTask: Bool
        }

        /// The child's name, in the dative where that is certain; nil on a pupil's own page.
        let name: String?
        let due: String
        /// The control works of that day.
        let works: String?
        /// Every subject that has a task or should have one, from Notifier's own data. Journal's `fragment` adds files and ticks.
        let subjects: [Line]
        /// One line for the top of the page: which subjects have a task, and which still lack one.
        let inShort: String?
        let fragment: String
    }

    /// Whether the page gets live updates; the stream covers only today.
    let isLive: Bool
    /// The SVG timeline of the day; nil on a day without lessons, entries or exits.
    let line: String?
    /// The sentence about the next lesson, shown when there is no timeline.
    let nextLesson: String?
    let marks: [Mark]
    let purse: Purse?
    let showsGlance: Bool
    /// The newest remark of the last days, which the home page shows in the child's first lines.
    let remark: Flag?
    let otherFlags: [Flag]
    /// The next note of absence that begins within a week.
    let comingNote: KidView.Note?
    let blockedCard: BlockedCard?
    let wholeDay: String
    /// The child's name for screen readers, when the `wholeDay` label lacks it.
    let wholeDayName: String?
    let homework: Homework?
    let nextDay: NextDayView?
    /// The URL of Ledger's fragment about what a pupil may still spend today; nil for everybody else.
    let spendingPath: String?
    /// The URL of the full statistics page, whose figures `KidView.statisticsPath` summarises.
    let statisticsPage: String?
    /// Whether Journal and Canteen serve this child's fragments together with the family's others, as they do for a legal representative.
    let batchesFragments: Bool
}

extension KidBrief {
    private static func blockedCardUse(_ day: ChildDay, _ words: Words) -> Flag? {
        guard day.notices.contains(where: { $0.blockedCardUse != nil }) else { return nil }
        return Flag(title: words.tr("The blocked card has opened a gate") + ".", text: words.adviceOnBlockedCard, more: nil)
    }

    /// Creates the summary of a child's day.
    ///
    /// - Parameter dayInWords: the timeline's description for screen readers.
    init(_ day: ChildDay, dayInWords: String, diary: String, _ words: Words) {
        let id = day.child.id
        let today = day.zone.day(of: day.now)
        let drawn = day.line
        let isEmpty = drawn.lessons.isEmpty && drawn.doors.isEmpty
        let caption = words.caption(of: day)
        nextDay = NextDayView(day, words)
        let spends: Bool = day.isToday && day.sharing.isPupil && day.modules.has(.wallet)
        spendingPath = spends ? "/ledger/left-today" : nil
        isLive = day.isToday
        batchesFragments = day.sharing.parentID != nil
        line = isEmpty ? nil : drawn.shortSVG(label: caption.isEmpty ? dayInWords : "\(caption). \(dayInWords)", caption: caption)
        nextLesson = (isEmpty ? day.next : nil).map { next in
            words.tr(
                "The next lesson is %@ at %@: %@", words.when(next.day, seenFrom: today), next.lesson.startsAt.text,
                words.subjectInSentence(next.lesson.subject)) + words.inBrackets(day.homeKind(of: next).map(words.status(atHome:)))
        }
        marks = day.notices.reversed().compactMap(\.mark).map { mark in
            // The result of a period must not pass for a lesson's mark.
            let period = (mark.lessonNumber == nil ? mark.work : nil).map { ", \(words.format.term($0))" } ?? ""
            return Mark(
                shown: mark.value, subject: words.subjectInSentence(mark.subject) + period, isTwo: MarkValue.hasFailing(mark.value),
                hasComment: mark.comment != nil, address: diary)
        }
        purse = day.account.map {
            Purse(
                outlook: Self.outlook($0, words),
                address: Routes.address("/ledger/children/{child}/statement", id))
        }
        showsGlance = !marks.isEmpty || purse != nil
        let first: [Flag] = [Self.blockedCardUse(day, words), Self.pickup(day, words), Self.homeDays(day, words)].compactMap(\.self)
        let last: [Flag] = [Self.change(day, words)].compactMap(\.self) + Self.changedMeals(day, words)
        remark = Self.remark(day, words)
        otherFlags = first + last
        comingNote = (day.isToday ? day.comingAbsence : nil).map { first in
            KidView.Note(
                path: Routes.address("/journal/children/{child}/absence", id, fragment: "notes"),
                fragment: Routes.address("/journal/children/{child}/absence-in-short", id, query: ["day": first]))
        }
        let hasCards = day.isToday && day.sharing.attendance && (day.modules.has(.entrance) || day.modules.has(.canteen))
        blockedCard = hasCards ? Self.blockedCard(day, words) : nil

        let given = GivenName(day.name, day.child.gender)
        let isRussian = words.language == .russian
        let whose = day.sharing.isPupil ? nil : isRussian ? given.genitive : day.name
        wholeDay = whose.map { words.tr("%@’s whole day", $0) } ?? words.tr("The whole day")
        wholeDayName = whose == nil && !day.sharing.isPupil ? day.name : nil
        homework = Self.homework(day, for: day.sharing.isPupil ? nil : (isRussian ? given.dative : nil) ?? day.name, words)
        statisticsPage = day.hasStatistics ? Routes.address("/journal/children/{child}/statistics", id) : nil
    }

    private static func blockedCard(_ day: ChildDay, _ words: Words) -> BlockedCard? {
        CardBlock(among: day.cards ?? [], on: day.day).map { block in
            BlockedCard(
                title: block.isBySchool ? words.tr("The school has blocked the card") : words.tr("The card is blocked"),
                consequence: block.hasWorkingCard ? words.tr("another one works") : words.tr("there is no other"))
        }
    }

    private static func outlook(_ account: ChildAccount, _ words: Words) -> String? {
        if account.owed > .zero { return words.dues(of: account) }
        if account.free < .zero { return words.tr("overdrawn") }
        if let forecast = account.forecast { return words.lasts(forecast) }
        return account.held > .zero ? words.tr("%@ on hold", words.format.money(account.held)) : nil
    }

    /// Returns the flag for days at home that were taken back on the day; those that hold stand in `AheadView`.
    private static func homeDays(_ day: ChildDay, _ words: Words) -> Flag? {
        day.notices.compactMap(\.homeDaysNews).first.flatMap { $0.isCorrection ? Flag(title: nil, text: words.line($0), more: nil) : nil }
    }

    /// Returns the flag that says who took the child from his extended-day group, or else that such a record was a mistake.
    private static func pickup(_ day: ChildDay, _ words: Words) -> Flag? {
        let all: [PickupNews] = day.notices.compactMap(\.pickup)
        return (all.first { !$0.isCorrection } ?? all.first).map { Flag(title: nil, text: words.line($0, isWoman: day.isWoman), more: nil) }
    }

    /// The newest remark of the last days.
    private static func remark(_ day: ChildDay, _ words: Words) -> Flag? {
        let remarks = (day.notices + day.earlier).filter { $0.kind == .remark }
        guard let newest = remarks.first, case .remark(_, let text) = newest.facts else { return nil }
        let all = KidView.Link(
            title: words.trn(remarks.count - 1, "and %d more remark", "and %d more remarks"),
            path: Routes.address("/journal/children/{child}/results/remarks", day.child.id))
        return Flag(
            title: words.tr("Remark %@:", words.when(newest.day, seenFrom: day.zone.day(of: day.now))), text: text,
            more: remarks.count > 1 ? all : nil)
    }

    /// Returns one flag for the meals that the pupil himself has changed on the day, those for good first.
    private static func changedMeals(_ day: ChildDay, _ words: Words) -> [Flag] {
        let changes: [Notice] = [true, false].flatMap { isForGood in
            day.notices.filter {
                if case .mealChangedByPupil(_, _, isForGood, _) = $0.facts { true } else { false }
            }
        }
        let lines: [String] = changes.prefix(3).map { words.line($0, isWoman: day.isWoman, showsMoney: false) }
        let meals = KidView.Link(
            title: words.tr("Open the meal orders"),
            path: Routes.address("/canteen/children/{child}/menu", day.child.id))
        return lines.isEmpty ? [] : [Flag(title: nil, text: lines.joined(separator: ". ") + ".", more: meals)]
    }

    /// Returns the flag for a mismatch of turnstile and register, or else for the last change of a lesson.
    private static func change(_ day: ChildDay, _ words: Words) -> Flag? {
        let disagreement = day.notices.first { notice in
            if case .discrepancy(let kind, _, _) = notice.facts { kind != .absentWithoutReason } else { false }
        }
        return (disagreement ?? day.notices.first { $0.kind == .lesson }).map {
            Flag(title: nil, text: words.line($0, isWoman: day.isWoman, showsMoney: false), more: nil)
        }
    }

    private static func homework(_ day: ChildDay, for name: String?, _ words: Words) -> Homework? {
        guard let next = day.nextSchoolDay else { return nil }
        let works = day.works.filter { $0.day == next }.map { words.subjectInSentence($0.lesson.subject) }
        guard !day.homeworkSubjects.isEmpty || !works.isEmpty else { return nil }
        return Homework(
            name: name, due: words.due(next, seenFrom: day.zone.day(of: day.now)),
            works: works.isEmpty ? nil : words.tr("class test: %@", works.joined(separator: ", ")),
            subjects: day.homeworkSubjects.map { .init(subject: $0.subject, text: words.text(of: $0.state), isTask: $0.state.task != nil) },
            inShort: words.homeworkInShort(day.homeworkSubjects),
            fragment: Routes.address("/journal/children/{child}/homework-in-short", day.child.id, query: ["day": next]))
    }
}
