import Foundation
import Kernel
import Tables

/// What aSc Timetables exports (`aSc Timetables 2012 XML`), whatever its encoding.
///
/// A lesson says who learns what with whom; each of its cards is one hour of the week. A double lesson has two cards.
enum AscFile {
    static func read(_ data: Data) throws(FileTimetable.Refused) -> FileTimetable {
        let reader = Reader()
        do throws(XMLReader.Unreadable) { try XMLReader.read(data, reader.handle) } catch { throw .notXML(line: error.line) }
        return try reader.timetable()
    }

    /// The days of a card, from 0, in a cycle of some length.
    private typealias CardDays = (held: [Int], length: Int)

    /// How a file counts the `day` of its cards: as its `day` elements do, else from 0.
    private struct DayNumbering {
        let first: Int
        let isDeclared: Bool
        private let length: Int
        /// The weekday (1 for Monday) of each day number, by the day's name in the file.
        private let named: [Int: Int]

        init(_ elements: [String: [[String: String]]]) {
            let days = (elements["day"] ?? []).compactMap { day in Int(day["day"] ?? "").map { ($0, day["name"] ?? day["short"] ?? "") } }
                .filter { (0..<100).contains($0.0) }
            let isFromOne = elements["timetable"]?.first?["options"]?.contains("daynumbering1") == true
            (first, isDeclared) = (days.map(\.0).min() ?? (isFromOne ? 1 : 0), !days.isEmpty)
            let last = (elements["card"] ?? []).compactMap { Int($0["day"] ?? "") }.filter { (0..<100).contains($0) }.max() ?? 0
            length = isDeclared ? days.count : last - first < 7 ? 7 : ((last - first) / 5 + 1) * 5
            named = Dictionary(
                days.compactMap { day in WeekdayName.number(among: day.1.foldedWords).map { (day.0, $0) } }
            ) { $1 }
        }

        func days(_ text: String) -> CardDays {
            guard let number = Int(text), (first..<(first + length)).contains(number) else { return ([], length) }
            return ([length <= 7 ? named[number].map { $0 - 1 } ?? number - first : number - first], length)
        }
    }

    /// Collects the elements by kind; cards come after what they are about, but nothing promises it.
    private final class Reader {
        private var elements: [String: [[String: String]]] = [:]

        func handle(_ event: XMLReader.Event) {
            if case .begins(let element, let attributes) = event { elements[element, default: []].append(attributes) }
        }

        private func names(_ element: String) -> [String: String] {
            Dictionary(
                (elements[element] ?? []).compactMap { one in one["id"].map { ($0, one["name"] ?? one["short"] ?? $0) } },
                uniquingKeysWith: { $1 })
        }

        func timetable() throws(FileTimetable.Refused) -> FileTimetable {
            let subjects = names("subject")
            let teachers = names("teacher")
            let rooms = names("classroom")
            let classes = names("class")
            let groups = Dictionary((elements["group"] ?? []).compactMap { one in one["id"].map { ($0, one) } }, uniquingKeysWith: { $1 })
            let lessons = Dictionary((elements["lesson"] ?? []).compactMap { one in one["id"].map { ($0, one) } }, uniquingKeysWith: { $1 })
            func list(_ text: String?) -> [String] { (text ?? "").split(separator: ",").map(String.init) }
            var found = FileTimetable()
            var placed: [String: Int] = [:]
            var bytes = 0
            func spend(_ names: [String]) throws(FileTimetable.Refused) {
                bytes += FileTimetable.bytes(of: names)
                guard bytes <= TableLimits.bytes, found.lessons.count + found.left.count < FileTimetable.maximumLessons else {
                    throw .tooManyLessons
                }
            }
            let numbering = DayNumbering(elements)
            let times = (elements["period"] ?? []).compactMap { $0["starttime"] }
            found.account.skip(Sentence("Times of lessons"), cells: times, why: FileTimetable.timesOfBells)
            for (index, card) in (elements["card"] ?? []).enumerated() {
                // The cards of the older format say everything themselves.
                guard let lesson = lessons[card["lessonid"] ?? ""] ?? (card["subjectid"] == nil ? nil : card) else {
                    try spend([card["lessonid"] ?? ""])
                    found.left.append(.init(place: index + 1, reason: .damaged, what: card["lessonid"] ?? ""))
                    continue
                }
                placed[card["lessonid"] ?? "", default: 0] += max(1, list(card["days"]).first?.count { $0 == "1" } ?? 1)
                let subject = subjects[lesson["subjectid"] ?? ""] ?? ""
                let learners = Self.learners(lesson, groups, classes)
                try spend(learners.flatMap { [$0.schoolClass, $0.group ?? ""] })
                try spend([subject, lesson["groupids"] ?? "", lesson["classids"] ?? ""])
                let what = "\(learners.map { [$0.schoolClass, $0.group ?? ""].joined(separator: " ") }.joined(separator: ", ")) \(subject)"
                func leave(_ reason: FileTimetable.Left.Reason) { found.left.append(.init(place: index + 1, reason: reason, what: what)) }
                guard !learners.isEmpty else { leave(.noClass); continue }
                guard !subject.isEmpty else { leave(.noSubject); continue }
                guard let number = Int(card["period"] ?? ""), (0...14).contains(number) else { leave(.noHour); continue }
                // Of a commas' list of masks each may be meant; the card names one.
                let days = list(card["days"]).first.map(Self.days) ?? numbering.days(card["day"] ?? "")
                guard let cycle = DayCycle(days: days.length), !days.held.isEmpty else { leave(.noDay); continue }
                guard let weeks = WeekMask(list(card["weeks"]).first ?? "1"), weeks == .everyWeek || cycle.weeks == 1 else {
                    leave(.noWeeks)
                    continue
                }
                if cycle.weeks > 1 {
                    found.account.guess(
                        Sentence("The cycle of %@ days is read as weeks of %@ days.", "\(days.length)", "\(cycle.daysInWeek)"))
                    found.account.guess(FileTimetable.numberedWeeks(cycle.weeks))
                }
                if card["days"] == nil, !numbering.isDeclared {
                    found.account.guess(Sentence("The file does not name its days: day %@ is read as Monday.", "\(numbering.first)"))
                }
                if list(card["terms"]).first?.contains("0") == true { leave(.partOfYear); continue }
                let places = card["classroomids"].flatMap { $0.isEmpty ? nil : $0 } ?? lesson["classroomids"]
                // A class as a whole learns with the other whole classes; its parts learn each by itself.
                let whole = learners.filter { $0.group == nil }.map(\.schoolClass)
                let parts: [(classes: [String], group: String?)] =
                    (whole.isEmpty ? [] : [(whole, nil)]) + learners.filter { $0.group != nil }.map { ([$0.schoolClass], $0.group) }
                let who = list(lesson["teacherids"]).map { teachers[$0] ?? $0 }
                let whereTaught = list(places).map { rooms[$0] ?? $0 }
                for day in days.held.map(cycle.day) {
                    for part in parts {
                        try spend(who + whereTaught + part.classes + [subject, part.group ?? ""])
                        found.lessons.append(
                            .init(
                                place: index + 1, classes: part.classes, group: part.group, weekday: day.weekday, number: number,
                                subject: subject, teachers: who, rooms: whereTaught,
                                weeks: cycle.weeks > 1 ? day.weeks.text : weeks.text))
                    }
                }
            }
            for lesson in elements["lesson"] ?? [] {
                let cards: Int = placed[lesson["id"] ?? ""] ?? 0
                // A cycle of several weeks has more cards than a week has hours, so only fewer cards are a difference.
                let stated: Decimal = Totals.number(in: lesson["periodsperweek"] ?? "") ?? 0
                guard cards == 0 || Decimal(cards) < stated else { continue }
                let names = list(lesson["classids"]).map { classes[$0] ?? $0 }
                let subject = subjects[lesson["subjectid"] ?? ""] ?? ""
                try spend(names + [subject])
                let what: String = "\(names.joined(separator: ", ")) \(subject)"
                if cards == 0 {
                    found.left.append(.init(place: 0, reason: .notPlaced, what: what))
                } else {
                    found.account.guess(FileTimetable.differingHours(of: what, stated: "\(stated)", placed: cards))
                }
            }
            found.spreadGrades()
            found.joinWeeks()
            found.nameParts()
            return found
        }

        /// Parses a card's mask of days, such as `0100000000`.
        private static func days(_ mask: String) -> CardDays { (mask.enumerated().filter { $1 == "1" }.map(\.offset), mask.count) }

        private static func learners(
            _ lesson: [String: String], _ groups: [String: [String: String]], _ classes: [String: String]
        ) -> [(schoolClass: String, group: String?)] {
            let named = (lesson["groupids"] ?? "").split(separator: ",").compactMap { groups[String($0)] }
            guard !named.isEmpty else {
                return (lesson["classids"] ?? "").split(separator: ",").compactMap { classes[String($0)] }.map { ($0, nil) }
            }
            return named.compactMap { group in
                classes[group["classid"] ?? ""].map { ($0, group["entireclass"] == "1" ? nil : group["name"] ?? "") }
            }
        }
    }
}
