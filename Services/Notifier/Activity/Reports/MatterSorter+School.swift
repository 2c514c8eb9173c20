import Events
import Foundation
import Kernel
import Web

/// Results of periods, absences and changes of the timetable.
extension MatterSorter {
    /// For each period, one matter of the failing marks and one of the others.
    mutating func takeResults() -> [Matter] {
        let results: [Notice] = take { $0.mark != nil && $0.mark?.lessonNumber == nil }
        return split(results) { $0.mark?.work }.flatMap { ofPeriod -> [Matter] in
            let failing: [Notice] = ofPeriod.filter(Self.isFailingResult)
            return [failed(failing), passed(ofPeriod.filter { !Self.isFailingResult($0) })].compactMap(\.self)
        }
    }

    private static func isFailingResult(_ notice: Notice) -> Bool {
        notice.mark.map { MarkValue.hasFailing($0.value) || $0.value == "н/а" } ?? false
    }

    /// - Parameter subject: empty for the class teacher.
    func writeToTeacher(of subject: String) -> Matter.Link? {
        guard background.isRepresentative else { return nil }
        let path: String = TermRisk.addressOfTeacher(of: subject, to: background.childID)
        return Matter.Link(title: words.tr("Write to the teacher"), path: path)
    }

    /// «„2“ за 2-ю четверть по 12 предметам».
    private func headline(ofResults marks: [Notice.Mark]) -> String {
        let values: String = words.list(marks.map { "«\($0.value)»" }.withoutRepeats.sorted())
        let names: [String] = marks.map(\.subject).withoutRepeats.sorted()
        let subjects: String =
            (2...3).contains(names.count)
            ? words.tr("the subjects %@", words.list(names.map { "«\($0)»" })) : words.named(subjects: names)
        let corrections: [String] = marks.count == 1 ? marks.compactMap(correction) : []
        return words.tr("%@ %@ in %@", values, words.forPeriod(marks.first?.work), subjects)
            + words.inBrackets(corrections.first)
    }

    private func correction(_ mark: Notice.Mark) -> String? {
        mark.previousValue.map { words.tr("corrected from %@ to %@", $0, mark.value) }
    }

    /// «алгебра, физика (исправлено с 4 на 5)».
    private func subjects(of marks: [Notice.Mark]) -> String {
        marks.sorted { $0.subject < $1.subject }
            .map { words.subjectInSentence($0.subject) + words.inBrackets(correction($0)) }.joined(separator: ", ")
    }

    /// «Пятёрки: алгебра, физика. Четвёрка: история. Поведение — зачёт».
    private func byValue(_ marks: [Notice.Mark]) -> String {
        let titles: [(value: String, one: String, many: String)] = [
            ("5", words.tr("A five"), words.tr("Fives")), ("4", words.tr("A four"), words.tr("Fours")),
            ("3", words.tr("A three"), words.tr("Threes")), ("2", words.tr("A two"), words.tr("Twos")),
        ]
        let graded: [String] = titles.compactMap { title in
            let own: [Notice.Mark] = marks.filter { $0.value == title.value }
            return own.isEmpty ? nil : "\(own.count == 1 ? title.one : title.many): \(subjects(of: own))"
        }
        let others: [String] = Set(marks.map(\.value)).subtracting(titles.map(\.value)).sorted().map { value in
            subjects(of: marks.filter { $0.value == value }).asSentence + "\u{A0}— " + words.spelledOut(mark: value)
        }
        return (graded + others).joined(separator: ". ")
    }

    private func failed(_ notices: [Notice]) -> Matter? {
        let marks: [Notice.Mark] = notices.compactMap(\.mark)
        guard let first = marks.first else { return nil }
        let headline: String = headline(ofResults: marks)
        let follows: String =
            words.isPartOfYear(first.work)
            ? words.tr("This counts towards the year's mark. Ask the teacher how to catch up.")
            : words.tr("Ask the class teacher whether and when it can be retaken.")
        let which: String =
            marks.allSatisfy { $0.value == first.value } ? subjects(of: marks).asSentence : byValue(marks)
        let isAllNamed: Bool =
            marks.count == 1
            || marks.count <= 3 && marks.allSatisfy { $0.value == first.value && $0.previousValue == nil }
        return Matter(
            weight: .failingResult, headline: headline, line: headline.asSentence,
            note: isAllNamed ? follows : "\(which). \(follows)",
            link: writeToTeacher(of: marks.count == 1 ? first.subject : ""), notices: notices)
    }

    private func passed(_ notices: [Notice]) -> Matter? {
        let marks: [Notice.Mark] = notices.compactMap(\.mark)
        guard let first = notices.first else { return nil }
        guard marks.count > 1 else {
            var one: Matter = matter(first)
            one.headline = headline(ofResults: marks)
            return one
        }
        let headline: String = words.tr("marks %@", words.forPeriod(first.mark?.work))
        return Matter(
            weight: .result, headline: headline, line: "\(headline.asSentence). \(byValue(marks))", notices: notices)
    }

    /// One matter each of the lessons missed without a reason, with one, and with a note that the teacher has not accepted.
    mutating func takeAbsences() -> [Matter] {
        let missed: [Notice] = take(\.isMissedLesson)
        let notes: [AbsenceNote] = background.notes ?? []
        let unexplained: [Notice] = missed.filter { $0.isUnexplainedAbsence(despite: notes) }
        let others: [Notice] = missed.filter { !$0.isUnexplainedAbsence(despite: notes) }
        let rejected: [Notice] = others.filter { $0.attendance?.isWithoutValidReason == true }
        var explained: [Notice] = others.filter { !rejected.contains($0) }
        if !explained.isEmpty {
            explained += take { if case .mealsCancelled = $0.facts { true } else { false } }
        }
        return [absence(unexplained, isExplained: false), rejection(rejected), absence(explained, isExplained: true)].compactMap(\.self)
    }

    private func rejection(_ notices: [Notice]) -> Matter? {
        guard let noted = absence(notices, isExplained: true) else { return nil }
        return Matter(
            weight: .unexplainedAbsence, headline: noted.headline.map { words.tr("%@ without a valid reason", $0) }, line: noted.line,
            note: words.tr("the school knows of the absence, but the teacher has entered no valid reason"), topic: noted.topic,
            notices: notices)
    }

    /// Says which days the family's notes for these lessons cover at present.
    private func notedDays(of notices: [Notice]) -> String {
        let covering: [AbsenceNote] = (background.notes ?? []).filter { note in notices.contains { $0.isCovered(by: [note]) } }
        guard covering.count == 1, let note = covering.first, note.from < note.until else {
            return words.tr("The school knows of the absence")
        }
        return words.tr("The school knows of the absence on %@", format.days(note.from, note.until))
    }

    private func absence(_ notices: [Notice], isExplained: Bool) -> Matter? {
        let meals: [Notice] = notices.filter { if case .mealsCancelled = $0.facts { true } else { false } }
        let days: [Day] = Set(notices.filter { !meals.contains($0) }.map(\.day)).sorted()
        guard let latest = MissedDays(latestOf: days) else { return nil }
        let entries: [Notice.Attendance] = notices.compactMap(\.attendance).sorted { $0.lessonNumber < $1.lessonNumber }
        // The register's entries are not all the lessons of a day on which he has not come.
        let namesLessons: Bool = !entries.isEmpty && !notices.contains(where: \.isMissingEntry)
        let headline: String = words.tr("absent on %@", words.dates(days))
        let subjects: String = entries.map { words.subjectInSentence($0.subject) }.withoutRepeats.joined(
            separator: ", ")
        let lessons: String = days.count > 1 ? words.trn(entries.count, "%d lesson", "%d lessons") : subjects
        let topics: [String] = entries.compactMap(\.lessonTopic).withoutRepeats
        var matter = Matter(
            weight: isExplained ? .excusedAbsence : .unexplainedAbsence, headline: headline,
            line: headline.asSentence + (namesLessons ? ": \(lessons)" : ""),
            topic: topics.isEmpty ? nil : topics.joined(separator: "; "), notices: notices)
        if isExplained {
            let isAccepted: Bool = !entries.isEmpty && entries.allSatisfy { $0.state == .excused }
            let reason: String = isAccepted ? words.tr("For a valid reason") : notedDays(of: notices)
            matter.note = ([reason] + meals.map(line)).joined(separator: ". ")
            return matter
        }
        let subject: String = namesLessons && entries.count == 1 ? words.inBrackets(subjects) : ""
        matter.headline = (background.notes == nil ? headline : words.tr("%@ without a note", headline)) + subject
        if !namesLessons {
            matter.note = notices.last { $0.attendance == nil }.map(line)
        } else if background.notes != nil {
            matter.note = words.tr("the school has had no note or explanation")
        }
        if background.isRepresentative, background.notes != nil {
            matter.link = latest.link(toNoteAbout: background.childID, words)
        }
        return matter
    }

    /// One matter for each day of the timetable. What is over is no longer unusual.
    mutating func takeChangedLessons() -> [Matter] {
        let changes: [Notice] = take { $0.lesson != nil }.sorted { ($0.lesson?.day ?? $0.day) < ($1.lesson?.day ?? $1.day) }
        return split(changes) { $0.lesson?.day }.compactMap { notices in
            let lessons: [Notice.ChangedLesson] = notices.compactMap(\.lesson)
            guard let day = lessons.first?.day else { return nil }
            let isOver: Bool = lessons.allSatisfy { words.zone.day(of: $0.staleAt) < background.today }
            let line: String = notices.map(line).joined(separator: ". ")
            let headline: String =
                lessons.count > 1
                ? words.tr("the timetable of %@ has changed", format.date(day)) : words.subjectInSentence(line)
            return Matter(weight: isOver ? .other : .changedLesson, headline: headline, line: line, notices: notices)
        }
    }
}

extension Notice {
    /// Whether the register or the gates say that the child has missed lessons, for whatever reason.
    var isMissedLesson: Bool {
        if case .discrepancy(.absentWithoutReason, _, _) = facts { return true }
        return attendance.map { $0.state != .late } ?? false
    }

    /// Whether Journal says that working gates have not seen the child's card on this day, and that nobody else has seen him.
    var isMissingEntry: Bool { if case .discrepancy(.absentWithoutReason, let numbers, _) = facts { numbers.isEmpty } else { false } }

    /// Whether it tells of missed lessons that have neither a reason from the school nor a note from the family.
    func isUnexplainedAbsence(despite notes: [AbsenceNote]) -> Bool {
        isMissedLesson && (attendance?.state ?? .absent) == .absent && !isCovered(by: notes)
    }

    /// Whether the family's notes cover all lessons that it names.
    func isCovered(by notes: [AbsenceNote]) -> Bool {
        switch facts {
        case .attendance(let entry): notes.contains { $0.covers(entry.lessonNumber, lesson: entry.lessonID, on: day) }
        case .discrepancy(.absentWithoutReason, let numbers, _) where numbers.isEmpty: notes.contains { $0.coversFirstLesson(on: day) }
        case .discrepancy(.absentWithoutReason, let numbers, _):
            numbers.allSatisfy { number in notes.contains { $0.covers(number, lesson: nil, on: day) } }
        default: false
        }
    }
}
