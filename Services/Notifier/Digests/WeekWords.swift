import Directory
import Events
import Foundation
import Kernel
import Web

/// Puts a child's week into the reader's words.
struct WeekWords {
    private let week: ChildWeek
    /// The day on which the letter is sent.
    private let today: Day
    private let words: Words
    private let notices: [Notice]
    private var format: Format { words.format }

    private static let marksInRow = 4

    init(_ week: ChildWeek, sentOn today: Day, _ words: Words) {
        (self.week, self.today, self.words, notices) = (week, today, words, week.standing)
    }

    var letter: LetterWeek {
        let quotes = quotes
        return LetterWeek(
            summary: summary, actions: actions, columns: columns, legend: legend, averageTitle: averageTitle,
            subjects: week.subjects.map(subject), results: results, topics: topics, missed: missed, quotes: quotes,
            hasNoRemarks: week.sharing.remarks && !quotes.contains(where: \.isRemark), ahead: ahead, others: others, purse: purse)
    }

    // MARK: - At a glance

    private func count(_ kind: ChildWeek.OneDay.Lesson) -> Int { week.days.flatMap(\.lessons).count { $0 == kind } }

    /// «была на 31 уроке из 33», by the register; empty where the reader may not know, or there were no lessons.
    var status: String {
        let there = count(.there)
        let all = count(.there) + count(.missed)
        guard all > 0 else { return "" }
        guard there > 0 else { return words.trn(all, "%d lesson missed", "%d lessons missed") }
        let lessons =
            there == all && all > 1
            ? words.trn(all, "at all %d lesson", "at all %d lessons")
            : words.trn(there, "at %d lesson", "at %d lessons") + " " + words.tr("out of %@", all)
        return week.isWoman ? words.tr("she was %@", lessons) : words.tr("he was %@", lessons)
    }

    private var summary: String? {
        let marks = week.subjects.flatMap(\.marks).compactMap(\.mark?.value)
        let fives = marks.count { MarkValue.plain($0) == "5" }
        let twos = marks.count { MarkValue.plain($0) == "2" }
        let rose = week.subjects.filter { $0.movement > 0 }
        let fell = week.subjects.filter { $0.movement < 0 }
        let missed = count(.missed)
        let remarks = notices.count { $0.kind == .remark }
        let among = [
            fives > 0 ? words.trn(fives, "%d five", "%d fives") : nil,
            twos > 0 ? words.trn(twos, "%d two", "%d twos") : nil,
        ].compactMap(\.self)
        let given = words.trn(marks.count, "%d mark", "%d marks")
        let movement = [
            rose.isEmpty ? nil : words.tr("rose in %@", named(rose)), fell.isEmpty ? nil : words.tr("fell in %@", named(fell)),
        ].compactMap(\.self)
        let clauses = [
            marks.isEmpty ? nil : among.isEmpty ? given : words.tr("%@, among them %@", given, words.list(among)),
            movement.isEmpty ? nil : words.tr("the average %@", words.list(movement)),
            missed > 0
                ? words.trn(missed, "%d lesson missed", "%d lessons missed") : count(.there) > 0 ? words.tr("no lesson missed") : nil,
            remarks > 0 ? words.trn(remarks, "%d remark", "%d remarks") : nil,
        ].compactMap(\.self)
        return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
    }

    /// Returns one subject's name or a count of subjects, worded to follow «по» without declining the name.
    private func named(_ subjects: [ChildWeek.Subject]) -> String {
        subjects.count == 1 ? words.tr("the subject «%@»", subjects[0].name) : words.trn(subjects.count, "%d subject", "%d subjects")
    }

    // MARK: - What waits for the reader

    private var topUp: LetterWeek.Link { LetterWeek.Link(title: words.tr("Top up"), path: KidView.topUpPath(of: week.child.id)) }

    private var actions: [LetterWeek.Action] {
        let days = Set(week.unexplained.map(\.day)).sorted()
        let absence = LetterWeek.Action(
            text: words.tr("absent on %@", days.map { format.date($0) }.joined(separator: ", ")),
            note: words.tr("the school has no note and knows no reason"),
            link: week.tellsAbsence
                ? LetterWeek.Link(title: words.tr("Write a note"), path: Routes.address("/journal/children/{child}/absence", week.child.id))
                : nil)
        return [lackOfMoney, days.isEmpty ? nil : absence].compactMap(\.self) + notices.compactMap(action)
    }

    private var lackOfMoney: LetterWeek.Action? {
        guard let free = week.account?.free else { return nil }
        if let shortfall = week.account?.forecast?.shortfall {
            return LetterWeek.Action(
                text: words.tr("%@ short", format.money(shortfall)), note: words.tr("for the meals of the next school day"), link: topUp)
        }
        if free < .zero { return LetterWeek.Action(text: words.tr("the account is overdrawn"), note: format.money(free), link: topUp) }
        guard case .lowBalance(_, let threshold)? = notices.last(where: { $0.kind == .lowBalance })?.facts, free < threshold else {
            return nil
        }
        return LetterWeek.Action(
            text: words.tr("%@ is left, less than the %@ of which you wanted to be told", format.money(free), format.money(threshold)),
            link: topUp)
    }

    /// Returns the call to action for a notice that still needs one; nil for any other notice.
    private func action(_ notice: Notice) -> LetterWeek.Action? {
        switch notice.facts {
        case .loanReminder(.overdue, _, _): LetterWeek.Action(text: line(notice))
        case .service(.refused(let amount, _, let until?), _) where until >= today && (week.account?.free ?? .zero) < amount:
            LetterWeek.Action(text: line(notice), link: topUp)
        case .enrolment(.prolonged, _, let until?) where until >= today, .prolongationReminder(_, let until) where until >= today:
            LetterWeek.Action(text: line(notice), link: LetterWeek.Link(title: words.tr("The contracts"), path: "/journal/contracts"))
        case .certificate(.splitWaits):
            LetterWeek.Action(text: line(notice), link: LetterWeek.Link(title: words.tr("The contracts"), path: "/journal/contracts"))
        default: nil
        }
    }

    // MARK: - The days at school

    private var columns: [LetterWeek.Column] {
        guard week.days.contains(where: { !$0.lessons.isEmpty || $0.entered != nil }) else { return [] }
        return week.days.map { one in
            let entered = one.entered.map(format.time)
            let left = one.left.map(format.time)
            let all = one.lessons.count { $0 != .club }
            let missed = one.lessons.count { $0 == .missed }
            let parts = [
                all > 0 ? words.trn(all, "%d lesson", "%d lessons") : words.tr("no lessons"),
                missed > 0 ? words.tr("%@ of them missed", missed) : nil, one.lessons.contains(.club) ? words.tr("a club") : nil,
                entered.map { words.tr("in at %@", $0) }, left.map { words.tr("out at %@", $0) },
            ]
            return LetterWeek.Column(
                name: words.shortDay(one.day), entered: entered, isLate: one.isLate, bars: one.lessons.map { "\($0)" }, left: left,
                text: parts.compactMap(\.self).joined(separator: ", "))
        }
    }

    /// The legend of the week's chart, explaining only the symbols that occur in it.
    private var legend: String {
        let bars = [
            words.tr("A bar is a lesson"), count(.missed) > 0 ? words.tr("an empty one was missed") : nil,
            count(.club) > 0 ? words.tr("a light one is a club") : nil, count(.ahead) > 0 ? words.tr("a grey one is still to come") : nil,
        ]
        let doors = week.days.contains { $0.entered != nil || $0.left != nil } ? words.tr("Entry above, exit below.") + " " : ""
        return doors + bars.compactMap(\.self).joined(separator: ", ") + "."
    }

    // MARK: - Marks and topics

    private var averageTitle: String? {
        let periods = Set(week.subjects.filter { $0.average != nil }.compactMap(\.period))
        guard let period = periods.first else { return nil }
        return periods.count > 1 || period.isEmpty ? words.tr("average") : words.tr("average, %@", format.term(period))
    }

    /// - Parameter works: those that marks name; a lesson's topic that says the same is left out.
    private func topics(of subject: String, beside works: [String] = []) -> [String] {
        TopicLine.shortened(week.taught.filter { $0.subject == subject }.compactMap(\.topic).filter { !works.contains($0) }, words)
    }

    private func subject(_ subject: ChildWeek.Subject) -> LetterWeek.Subject {
        let marks = subject.marks.compactMap(\.mark).map {
            LetterWeek.Mark(value: $0.value, isFailing: MarkValue.hasFailing($0.value), isWork: $0.work?.isEmpty == false)
        }
        let topics = topics(of: subject.name, beside: subject.marks.compactMap(\.mark?.work))
        let note = (topics + subject.marks.compactMap(story)).joined(separator: "; ")
        let movement = subject.before.map { before in
            subject.movement == 0
                ? words.tr("unchanged") : (subject.movement > 0 ? "▲\u{A0}" : "▼\u{A0}") + words.tr("was %@", average(before))
        }
        return LetterWeek.Subject(
            name: subject.name, note: note.isEmpty ? nil : note,
            rows: stride(from: 0, to: marks.count, by: Self.marksInRow).map {
                LetterWeek.MarkRow(marks: Array(marks.dropFirst($0).prefix(Self.marksInRow)))
            }, average: subject.average.map(average), movement: movement)
    }

    /// What is to be said of a mark beside its value: «5 — контрольная работа».
    private func story(_ notice: Notice) -> String? {
        guard let mark = notice.mark else { return nil }
        let parts = [
            mark.work, mark.previousValue.map { words.tr("corrected from %@ to %@", $0, mark.value) },
            week.week.contains(notice.day) ? nil : words.tr("for the lesson of %@", format.date(notice.day)),
        ].compactMap(\.self).filter { !$0.isEmpty }
        // A correction names the mark itself.
        let value = mark.previousValue == nil ? "\(mark.value)\u{A0}— " : ""
        return parts.isEmpty ? nil : value + parts.joined(separator: ", ")
    }

    private func average(_ hundredths: Int) -> String {
        let (whole, rest) = hundredths.quotientAndRemainder(dividingBy: 100)
        return "\(whole)\(words.language == .russian ? "," : ".")\(rest < 10 ? "0" : "")\(rest)"
    }

    private var results: [LetterWeek.Item] {
        notices.compactMap { notice in
            guard let mark = notice.mark, mark.lessonNumber == nil else { return nil }
            return LetterWeek.Item(label: line(notice), text: mark.value, isAlarm: MarkValue.hasFailing(mark.value))
        }
    }

    private var topics: [LetterWeek.Item] {
        Set(week.taught.map(\.subject)).subtracting(week.subjects.map(\.name)).sorted().compactMap { subject in
            let topics = topics(of: subject)
            return topics.isEmpty ? nil : LetterWeek.Item(label: subject, text: topics.joined(separator: "; "))
        }
    }

    // MARK: - Day by day

    private func byDay<Value>(_ values: [Value], _ day: (Value) -> Day, items: ([Value]) -> [LetterWeek.Item]) -> [LetterWeek.Dated] {
        Dictionary(grouping: values, by: day).sorted { $0.key < $1.key }.map { day, own in
            LetterWeek.Dated(day: day < week.week.lowerBound ? format.date(day) : words.shortDay(day), items: items(own))
        }
    }

    private var missed: [LetterWeek.Dated] {
        let unexplained = Set(week.unexplained.map(\.id))
        return byDay(notices.filter { $0.attendance != nil }, \.day) { own in
            let entries = own.compactMap { notice in notice.attendance.map { (day: notice.day, entry: $0) } }
            let lessons = entries.sorted { $0.entry.lessonNumber < $1.entry.lessonNumber }.map { missed($0.entry, on: $0.day) }
            guard entries.contains(where: { $0.entry.state != .late }) else { return lessons }
            if own.contains(where: { unexplained.contains($0.id) }) {
                return lessons + [LetterWeek.Item(text: words.tr("No note yet"), isAlarm: true)]
            }
            let isAccepted = !entries.contains { $0.entry.state == .absent }
            return lessons + [LetterWeek.Item(text: isAccepted ? words.tr("For a valid reason") : words.tr("The school has your note"))]
        }
    }

    /// A missed lesson with its topic and homework, which the teacher may have written after the absence.
    private func missed(_ entry: Notice.Attendance, on day: Day) -> LetterWeek.Item {
        guard entry.state != .late else {
            return LetterWeek.Item(label: entry.subject, text: entry.minutesLate.map { words.tr("late by %@ min", $0) } ?? words.tr("late"))
        }
        let record = week.taught.first { ($0.day, $0.number, $0.subject) == (day, entry.lessonNumber, entry.subject) }
        let parts = [record?.topic ?? entry.lessonTopic, record?.homework.map { words.tr("homework: %@", $0) }].compactMap(\.self)
        let text = parts.isEmpty ? words.tr("lesson %@", entry.lessonNumber) : parts.joined(separator: "; ")
        return LetterWeek.Item(label: entry.subject, text: text, isStrong: true)
    }

    /// The teachers' texts of the week: remarks, then comments, then comments on marks.
    private var quotes: [LetterWeek.Quote] {
        [Notice.Kind.remark, .comment, .mark].flatMap { kind in notices.filter { $0.kind == kind } }.compactMap { notice in
            func quote(_ text: String, _ source: String?..., isRemark: Bool = false) -> LetterWeek.Quote {
                let day = week.week.contains(notice.day) ? format.weekday(notice.day) : format.date(notice.day)
                return LetterWeek.Quote(text: text, source: (source + [day]).compactMap(\.self).joined(separator: ", "), isRemark: isRemark)
            }
            switch notice.facts {
            case .remark(let subject, let text): return quote(text, subject, isRemark: true)
            case .comment(let subject, let text): return quote(text, subject)
            case .mark(let mark): return mark.comment.map { quote($0, mark.subject, words.tr("on the mark %@", mark.value)) }
            default: return nil
            }
        }
    }

    private var ahead: [LetterWeek.Dated] {
        let cancelled = week.cancelled.map { day, lesson in
            (day: day, item: LetterWeek.Item(label: lesson.subject, text: words.tr("lesson %@ is cancelled", lesson.number), isAlarm: true))
        }
        let set = week.coming.map { one in
            let item = LetterWeek.Item(
                label: one.isWork ? words.tr("%@, class test", one.subject) : one.subject, text: one.text, isStrong: one.isWork,
                files: one.files.map { LetterContent.File($0.file, of: $0.task, for: week.child.id) })
            return (day: one.day, item: item)
        }
        return byDay(cancelled + set, \.day) { $0.map(\.item).withoutRepeats }
    }

    /// The notices that fit no other section, and those withdrawn after a digest had reported them.
    private var others: [LetterWeek.Dated] {
        let rest = week.notices.filter { notice in
            guard !notice.isEnded else { return true }
            switch notice.facts {
            case .entered, .left, .mark, .attendance, .remark, .comment, .purchase, .lowBalance: return false
            case .topUp: return !week.week.contains(notice.day)
            case .lesson(let changed) where changed.state == .cancelled:
                return !week.cancelled.contains { $0.lesson.lessonID == changed.id }
            default: return action(notice) == nil
            }
        }
        return byDay(rest, \.day) { own in
            own.map { notice in
                let text = words.lineWithValue(notice, isWoman: week.isWoman)
                return LetterWeek.Item(text: notice.isEnded ? words.tr("Taken back: %@", text) : text)
            }
        }
    }

    private func line(_ notice: Notice) -> String { words.line(notice, isWoman: week.isWoman, showsMoney: true) }

    // MARK: - Meals and money

    var purse: LetterWeek.Purse? {
        let spent = spent
        guard week.account != nil || spent != nil else { return nil }
        let outlook = week.account.map { words.outlook(of: $0) }
        let notes = outlook?.notes.joined(separator: "; ") ?? ""
        return LetterWeek.Purse(
            balance: week.account.map { format.money($0.balance) }, isAlarm: outlook?.isAlarm ?? false,
            outlook: notes.isEmpty ? nil : notes,
            spent: spent, topUpPath: lackOfMoney?.link?.path)
    }

    /// «За неделю: 5 завтраков и 5 обедов на 1185 ₽, буфет на 135 ₽».
    private var spent: String? {
        var meals: [String: Int] = [:]
        var ofClass = [Money]()
        var buffet = [Money]()
        var services = [Money]()
        var topUps = [Money]()
        for notice in notices where week.week.contains(notice.day) {
            switch notice.facts {
            case .purchase(let bill, .collective, let meal):
                meals[meal.flatMap { Self.meals.contains($0) ? $0 : nil } ?? "", default: 0] += 1
                ofClass.append(bill.amount)
            case .purchase(let bill, _, _): buffet.append(bill.amount)
            case .service(.charged(let amount), _): services.append(amount)
            case .topUp(let amount, _): topUps.append(amount)
            default: break
            }
        }
        let eaten = (Self.meals + [""]).compactMap { name in meals[name].map { count($0, of: name) } }
        let parts = [
            eaten.isEmpty ? nil : words.tr("%@ for %@", words.list(eaten), format.money(ofClass.total)),
            buffet.isEmpty ? nil : words.tr("the buffet for %@", format.money(buffet.total)),
            services.isEmpty ? nil : words.tr("paid services for %@", format.money(services.total)),
            topUps.isEmpty ? nil : words.tr("topped up by %@", format.money(topUps.total)),
        ].compactMap(\.self)
        return parts.isEmpty ? nil : words.tr("In the week: %@.", parts.joined(separator: ", "))
    }

    private static let meals = ["breakfast", "secondBreakfast", "lunch", "snack", "dinner", "secondDinner"]

    private func count(_ count: Int, of meal: String) -> String {
        switch meal {
        case "breakfast": words.trn(count, "%d breakfast", "%d breakfasts")
        case "secondBreakfast": words.trn(count, "%d second breakfast", "%d second breakfasts")
        case "lunch": words.trn(count, "%d lunch", "%d lunches")
        case "snack": words.trn(count, "%d afternoon snack", "%d afternoon snacks")
        case "dinner": words.trn(count, "%d dinner", "%d dinners")
        case "secondDinner": words.trn(count, "%d second dinner", "%d second dinners")
        default: words.trn(count, "%d meal", "%d meals")
        }
    }
}

extension Words {
    /// `a, b и c`.
    func list(_ parts: [String]) -> String {
        guard let last = parts.last, parts.count > 1 else { return parts.joined() }
        return parts.dropLast().joined(separator: ", ") + " " + tr("and") + " " + last
    }

    /// `пн, 16`.
    func shortDay(_ day: Day) -> String { "\(format.shortWeekday(day.weekday)),\u{A0}\(day.day)" }
}
