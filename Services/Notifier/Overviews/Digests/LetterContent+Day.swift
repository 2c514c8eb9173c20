import Directory
import Events
import Foundation
import Kernel
import Web

/// A child's part of the daily letter.
extension LetterContent.Draft {
    /// Money for fewer school days than these is told as running out.
    private static let daysToLast = 3

    /// Nil when the child has no open matter, no news, no absence with a note and no lessons that no letter has told of.
    ///
    /// - Parameters:
    ///   - changed: what changed since the last letter.
    ///   - since: up to when that letter told.
    init?(
        _ story: ChildDay, _ changed: [Notice], since: Date, reader: UUID, isRepresentative: Bool, card: ReportCard?,
        asked: [OpenMatter], _ next: NextLetter, _ words: Words
    ) {
        let today: Day = story.day
        let topics: [LetterWeek.Item] = Self.topics(of: story, beside: changed, since: since, words)
        guard !changed.isEmpty || !topics.isEmpty || !asked.isEmpty || story.missesEntry || story.isExcused else { return nil }
        var background: ChildReport.Background = story.background
        background.asked = asked.map(\.matter)
        background.topUp = story.account?.topUp(for: story.child.id)
        background.showsAmounts = true
        background.isRepresentative = isRepresentative
        background.trips = (isRepresentative ? story.trips : []).told(to: reader, seesMoney: story.sharing.money, since: since, words)
        background.funds = story.account.map {
            ChildReport.Funds(free: $0.free, forecast: $0.forecast, daysToLast: Self.daysToLast)
        }
        let works: [Matter] = story.works.map { day, lesson in
            Matter.work(lesson.work ?? "", in: lesson.subject, on: day, leads: day == story.nextSchoolDay, words)
        }
        let outings: [Matter] = story.outings(reader: reader, isRepresentative: isRepresentative).map { outing in
            let isNear: Bool = story.zone.day(of: outing.begins) <= story.nextSchoolDay ?? today + 1
            return Matter.outing(outing, leads: isNear && outing.begins > story.now, words)
        }
        let report = ChildReport(
            changed.filter { !$0.repeatsCalendar }, background,
            plans: Matter.plans(story.comes, beside: changed, words) + outings + works, words)
        let status: String = Self.status(of: story, words)
        let outlook: (notes: [String], isAlarm: Bool)? = story.account.map { words.outlook(of: $0) }
        let files: [LetterContent.File] = story.homeworkFiles.map { task, file in
            LetterContent.File(file, of: task, for: story.child.id)
        }
        let due: String? = story.nextSchoolDay.map {
            $0 == today + 1 ? words.tr("Homework for tomorrow") : words.tr("Homework for %@", words.format.date($0))
        }
        var kid: LetterContent.Kid = LetterContent.Kid(
            childID: story.child.id, sharing: story.sharing, childName: story.name,
            className: story.child.className?.text, status: status, accent: story.child.accent,
            balance: story.account.map { words.format.money($0.balance) },
            balanceNote: outlook?.notes.joined(separator: "; ") ?? "", isAlarm: outlook?.isAlarm ?? false)
        kid.keepsMarks = story.modules.has(.gradebook)
        kid.topUpPath = background.topUp?.path
        kid.isRunningLow = report.matters.contains { $0.weight == .lowMoney }
        let attached: [LetterWeek.Item] = files.isEmpty ? [] : [LetterWeek.Item(text: words.tr("Files:"), files: files)]
        kid.everySubject = due.map { LetterWeek.Dated(day: $0, items: story.homeworkSubjects.map { $0.item(words) } + attached) }
        kid.line = LetterLine(story.line, unknown: story.lessonsOfUnknownPresence, accent: story.child.accent, words)
        let spent: String? = Spending(changed, beside: report, namesGoods: true, words).text
        let isOfToday: Bool = report.matters.allSatisfy { $0.weight != .payment || $0.notices.last?.day == today }
        kid.told = LetterContent.Told(
            actions: report.actions(words), unusual: report.lines(today: today, words) { $0.rank == .unusual },
            coming: report.ahead.map { LetterContent.Line($0, today: today, words) },
            marks: report.lines(today: today, words) { $0 == .mark }, topics: topics,
            others: report.lines(today: today, words) { $0.rank == .rest && $0 != .mark && !$0.isRoutine },
            spent: spent.map { isOfToday ? words.tr("Today: %@.", $0) : words.tr("Since the last e-mail: %@.", $0) })
        var opening: ChildOpening = ChildOpening(
            report, of: story.child, card, today: today, missesEntry: story.missesEntry && story.routine == nil,
            canWait: { next.isInTime(for: $0, story.account) }, words)
        opening.addAbsence(of: story)
        opening.addMissingEntry(of: story)
        opening.routine = opening.routine(of: story, changed)
        self.init(kid: kid, opening: opening)
    }

    /// «в школе 8:09–16:36». Never «has not arrived yet»: a letter is read later, and a school may have no gate.
    private static func status(of story: ChildDay, _ words: Words) -> String {
        let lessons: Int = story.lessons.count { !$0.isClub }
        switch story.presence {
        case .out(let left) where story.gateGap == nil:
            guard let entered = story.notices.last(where: { $0.kind == .entered }) else { break }
            if entered.isTimeUnknown || story.isUntimed(left) { break }
            return words.tr("at school %@–%@", words.format.time(entered.at), words.format.time(left))
        case .inside(let since) where story.gateGap != nil: return words.entered(at: since, story)
        case .unknown where lessons > 0 && story.routine == nil && !story.isExcused && story.trip == nil && story.homeKind == nil:
            if story.missesEntry { return words.tr("no entry was recorded") }
            let missed: Int = story.notices.filter { !$0.isEnded }.compactMap(\.attendance).count { $0.state != .late }
            return missed > 0 ? words.trn(missed, "%d lesson missed", "%d lessons missed") : words.trn(lessons, "%d lesson", "%d lessons")
        default: break
        }
        return words.status(of: story, isRecord: true)
    }

    /// The topics of the lessons since the last letter, but for those that stand with a mark (NT-02).
    private static func topics(of story: ChildDay, beside changed: [Notice], since: Date, _ words: Words) -> [LetterWeek
        .Item]
    {
        // As with the week, a letter before 15:00 has not told its own day.
        let last: Day = story.zone.day(of: since)
        let first: Day = story.zone.timeOfDay(of: since).minutes < 15 * 60 ? last : last + 1
        let lessons: [TaughtLesson] = story.taught.filter { lesson in
            lesson.day >= first && lesson.topic != nil
                && !changed.contains { notice in
                    !notice.isEnded && notice.mark.map { lesson.isLesson(of: $0, on: notice.day) } ?? false
                }
        }
        return lessons.map(\.day).withoutRepeats.flatMap { day -> [LetterWeek.Item] in
            let ofDay: [TaughtLesson] = lessons.filter { $0.day == day }
            return ofDay.map(\.subject).withoutRepeats.compactMap { subject in
                let topics: [String] = TopicLine.shortened(
                    ofDay.filter { $0.subject == subject }.compactMap(\.topic), words)
                let label: String = day == story.day ? subject : "\(subject), \(words.format.date(day))"
                return topics.isEmpty ? nil : LetterWeek.Item(label: label, text: topics.joined(separator: "; "))
            }
        }
    }
}

extension SubjectHomework {
    func item(_ words: Words) -> LetterWeek.Item { LetterWeek.Item(label: subject, text: words.text(of: state)) }
}
