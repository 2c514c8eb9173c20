import Directory
import Events
import Foundation
import Kernel
import Web

/// Puts a child's week into the reader's words.
struct WeekWords {
    private let week: ChildWeek
    private let report: ChildReport
    private let words: Words
    private let notices: [Notice]
    private var format: Format { words.format }

    private static let marksInRow = 4

    init(_ week: ChildWeek, _ report: ChildReport, _ words: Words) {
        (self.week, self.report, self.words, notices) = (week, report, words, week.standing)
    }

    var letter: LetterWeek {
        LetterWeek(
            actions: report.actions(words), columns: columns, legend: legend,
            averageTitle: averageTitle, subjects: week.subjects.map(subject), results: [], topics: topics,
            missed: missed, quotes: quotes,
            hasNoRemarks: week.sharing.remarks && !notices.contains { $0.kind == .remark },
            ahead: ahead, others: others, purse: purse)
    }

    // MARK: - At a glance

    private func count(_ kind: ChildWeek.OneDay.Lesson) -> Int { week.days.flatMap(\.lessons).count { $0 == kind } }

    /// «была на 31 уроке из 33». While a lesson is unaccounted for, only the missed ones are counted.
    var status: String {
        let days: [String] = week.dayCounts(words)
        guard days.isEmpty else { return words.list(days) }
        let there: Int = count(.there)
        let missed: Int = count(.missed)
        let isKnown: Bool = there > 0 && count(.unknown) == 0 && !week.days.contains(where: \.hasRoutine)
        guard isKnown, week.child.gender != nil else {
            return missed > 0 ? words.trn(missed, "%d lesson missed", "%d lessons missed") : isKnown ? words.tr("no lesson missed") : ""
        }
        var lessons: String = words.trn(there, "at %d lesson", "at %d lessons")
        if missed > 0 {
            lessons += " " + words.tr("out of %@", there + missed)
        } else if there > 1 {
            lessons = there % 10 == 1 ? words.tr("at every lesson") : words.trn(there, "at all %d lesson", "at all %d lessons")
        }
        return week.isWoman ? words.tr("she was %@", lessons) : words.tr("he was %@", lessons)
    }

    // MARK: - The days at school

    private var columns: [LetterWeek.Column] {
        guard week.days.contains(where: { !$0.lessons.isEmpty || $0.entered != nil || $0.presence == .noEntry }) else { return [] }
        return week.days.map { one in
            let entered = one.entered.map { words.time(of: $0) ?? "?" }
            let left = one.left.map { words.time(of: $0) ?? "?" }
            let all = one.lessons.count { $0 != .club }
            let missed = one.lessons.count { $0 == .missed }
            let caption: String? = one.hasRoutine ? one.presence?.text(words) : nil
            let parts: [String?] = [
                all > 0 ? words.trn(all, "%d lesson", "%d lessons") : caption ?? words.tr("no lessons"),
                missed > 0 ? words.tr("%@ of them missed", missed) : nil,
                one.lessons.contains(.club) ? words.tr("a club") : nil,
                one.entered.map { words.tr("in at %@", words.time(of: $0) ?? words.tr("at an unknown time")) },
                one.left.map { words.tr("out at %@", words.time(of: $0) ?? words.tr("at an unknown time")) },
            ]
            return LetterWeek.Column(
                name: words.shortDay(one.day), entered: entered, isLate: one.isLate, bars: one.lessons.map { "\($0)" }, left: left,
                text: parts.compactMap(\.self).joined(separator: ", "), caption: caption)
        }
    }

    /// The legend of the week's chart, explaining only the symbols that occur in it.
    private var legend: String {
        let bars = [
            words.tr("A bar is a lesson"), count(.missed) > 0 ? words.tr("an empty one was missed") : nil,
            count(.unknown) > 0 ? words.tr("an outlined grey one has no entry yet") : nil,
            count(.club) > 0 ? words.tr("a light one is a club") : nil, count(.ahead) > 0 ? words.tr("a grey one is still to come") : nil,
        ]
        let doors = week.days.contains { $0.entered != nil || $0.left != nil } ? words.tr("Entry above, exit below.") + " " : ""
        guard week.days.contains(where: { !$0.lessons.isEmpty }) else { return String(doors.dropLast()) }
        return doors + bars.compactMap(\.self).joined(separator: ", ") + "."
    }

    // MARK: - Marks and topics

    private var averageTitle: String? {
        let periods = Set(week.subjects.filter { $0.average != nil }.compactMap(\.period))
        guard let period = periods.first else { return nil }
        return periods.count > 1 || period.isEmpty ? words.tr("average") : words.tr("average, %@", words.format.term(period))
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

    private var topics: [LetterWeek.Item] {
        Set(week.taught.map(\.subject)).subtracting(week.subjects.map(\.name)).sorted().compactMap { subject in
            let topics = topics(of: subject)
            return topics.isEmpty ? nil : LetterWeek.Item(label: subject, text: topics.joined(separator: "; "))
        }
    }

    // MARK: - Day by day

    private func byDay<Value>(_ values: [Value], _ day: (Value) -> Day, items: ([Value]) -> [LetterWeek.Item]) -> [LetterWeek.Dated] {
        Dictionary(grouping: values, by: day).sorted { $0.key < $1.key }.map { day, own in
            let isNear: Bool = week.week.lowerBound <= day && day <= week.week.upperBound + 8
            return LetterWeek.Dated(day: isNear ? words.shortDay(day) : format.date(day), items: items(own))
        }
    }

    private var missed: [LetterWeek.Dated] {
        let unexplained = Set(notices.filter { $0.isUnexplainedAbsence(despite: week.notes) }.map(\.id))
        return byDay(notices.filter { $0.attendance != nil }, \.day) { own in
            let entries = own.compactMap { notice in notice.attendance.map { (day: notice.day, entry: $0) } }
            let lessons = entries.sorted { $0.entry.lessonNumber < $1.entry.lessonNumber }.map { missed($0.entry, on: $0.day) }
            guard entries.contains(where: { $0.entry.state != .late }) else { return lessons }
            if own.contains(where: { unexplained.contains($0.id) }) {
                return lessons + [LetterWeek.Item(text: words.tr("No note yet"), isAlarm: true)]
            }
            let isAccepted = !entries.contains { $0.entry.state == .absent }
            return lessons + [
                LetterWeek.Item(text: isAccepted ? words.tr("For a valid reason") : words.tr("The school knows of the absence"))
            ]
        }
    }

    /// A missed lesson with its topic and homework, which the teacher may have written after the absence.
    private func missed(_ entry: Notice.Attendance, on day: Day) -> LetterWeek.Item {
        guard entry.state != .late else {
            return LetterWeek.Item(label: entry.subject, text: entry.minutesLate.map { words.tr("late by %@ min", $0) } ?? words.tr("late"))
        }
        let own: [WeekMaterial.Record] = week.taught.filter { record in
            guard record.isOfMoveDay else { return true }
            return entry.lessonID.map { $0 == record.id } ?? (record.topic == entry.lessonTopic ?? record.topic)
        }
        let record = own.first { ($0.day, $0.number, $0.subject) == (day, entry.lessonNumber, entry.subject) }
        let homework: String? = record?.homework.map {
            HomeworkText.isTask($0) ? words.tr("homework: %@", $0) : words.text(of: .nothingSet)
        }
        let parts = [record?.topic ?? entry.lessonTopic, homework].compactMap(\.self)
        let isApart: Bool = LessonNumber.isOfMeeting(entry.lessonNumber)
        let lesson: String = isApart ? words.tr("a separate lesson") : words.tr("lesson %@", entry.lessonNumber)
        let text = parts.isEmpty ? lesson : parts.joined(separator: "; ")
        return LetterWeek.Item(label: entry.subject, text: text, isStrong: true)
    }

    /// What teachers wrote about marks.
    private var quotes: [LetterWeek.Quote] {
        notices.compactMap { notice in
            guard let mark = notice.mark, let comment = mark.comment else { return nil }
            let source: [String] = [mark.subject, words.tr("on the mark %@", mark.value), format.date(notice.day)]
            return LetterWeek.Quote(text: comment, source: source.joined(separator: ", "), isRemark: false)
        }
    }

    /// The homework of the days ahead.
    private var ahead: [LetterWeek.Dated] {
        // The next school day's «не задано» comes with its other subjects that have no task.
        let listed: [ChildWeek.Coming] = week.coming.filter { !$0.isWork && ($0.entry.isTask || $0.day != week.withoutTask?.day) }
        let missing: [(day: Day, item: LetterWeek.Item)] = week.withoutTask.map { day, all in all.map { (day, $0.item(words)) } } ?? []
        let set: [(day: Day, item: LetterWeek.Item)] = listed.map { one in
            let item = LetterWeek.Item(
                label: one.subject, text: one.entry.isTask ? one.text : words.text(of: .nothingSet),
                files: one.files.map { LetterContent.File($0.file, of: $0.task, for: week.child.id) })
            return (one.day, item)
        }
        return byDay(set + missing, \.day) { $0.map(\.item).withoutRepeats }
    }

    /// The matters that no other part tells of.
    private var others: [LetterWeek.Dated] {
        let rest: [(day: Day, text: String)] = report.matters.flatMap { matter -> [(day: Day, text: String)] in
            guard let last = matter.notices.last else { return [] }
            switch matter.weight {
            case .other: return [(last.day, matter.text + (matter.note.map { "; \($0)" } ?? ""))]
            case .payment:
                return last.kind == .lowBalance || week.week.contains(last.day) ? [] : [(last.day, matter.text)]
            case .excusedAbsence:
                return matter.notices.filter { $0.topic == .meals }.map {
                    ($0.day, words.lineWithValue($0, isWoman: week.isWoman))
                }
            default: return []
            }
        }
        return byDay(rest, \.day) { own in own.map { LetterWeek.Item(text: $0.text) } }
    }

    // MARK: - Meals and money

    private var purse: LetterWeek.Purse? {
        let ofWeek: [Notice] = notices.filter { week.week.contains($0.day) }
        let spent: String? = Spending(ofWeek, beside: report, namesGoods: false, words).text
        guard week.account != nil || spent != nil else { return nil }
        let outlook = week.account.map { words.outlook(of: $0) }
        let notes = outlook?.notes.joined(separator: "; ") ?? ""
        let lacksMoney: Bool = report.matters.contains { $0.weight == .lowMoney || $0.weight == .lackOfMoney && $0.link != nil }
        return LetterWeek.Purse(
            balance: week.account.map { format.money($0.balance) }, isAlarm: outlook?.isAlarm ?? false,
            outlook: notes.isEmpty ? nil : notes, spent: spent.map { words.tr("This week: %@.", $0) },
            topUpPath: lacksMoney ? week.account?.topUp(for: week.child.id).path : nil)
    }
}

extension Words {
    /// `пн, 16`.
    func shortDay(_ day: Day) -> String { "\(format.shortWeekday(day.weekday)),\u{A0}\(day.day)" }
}
