import Foundation
import Tables

/// What aSc Timetables exports (`aSc Timetables 2012 XML`), whatever its encoding.
///
/// A lesson says who learns what with whom; each of its cards is one hour of the week. A double lesson has two cards.
enum AscFile {
    static func read(_ data: Data) throws(FileTimetable.Refused) -> FileTimetable {
        let reader = Reader()
        do throws(XMLFile.Unreadable) { try XMLFile.read(data, reader.handle) } catch { throw .notXML(line: error.line) }
        return try reader.timetable()
    }

    /// Collects the elements by kind; cards come after what they are about, but nothing promises it.
    private final class Reader {
        private var elements: [String: [[String: String]]] = [:]

        func handle(_ event: XMLFile.Event) {
            if case .begins(let element, let attributes) = event { elements[element, default: []].append(attributes) }
        }

        private func names(_ element: String) -> [String: String] {
            Dictionary(
                (elements[element] ?? []).compactMap { one in one["id"].map { ($0, one["name"] ?? one["short"] ?? $0) } },
                uniquingKeysWith: { $1 })
        }

        func timetable() throws(FileTimetable.Refused) -> FileTimetable {
            let (subjects, teachers, rooms, classes) = (names("subject"), names("teacher"), names("classroom"), names("class"))
            let groups = Dictionary((elements["group"] ?? []).compactMap { one in one["id"].map { ($0, one) } }, uniquingKeysWith: { $1 })
            let lessons = Dictionary((elements["lesson"] ?? []).compactMap { one in one["id"].map { ($0, one) } }, uniquingKeysWith: { $1 })
            func list(_ text: String?) -> [String] { (text ?? "").split(separator: ",").map(String.init) }
            var found = FileTimetable()
            var placed: Set<String> = []
            var weight = 0
            for (index, card) in (elements["card"] ?? []).enumerated() {
                guard let id = card["lessonid"], let lesson = lessons[id] else { continue }
                placed.insert(id)
                let subject = subjects[lesson["subjectid"] ?? ""] ?? ""
                let learners = Self.learners(lesson, groups, classes)
                let what = "\(learners.map { [$0.schoolClass, $0.group ?? ""].joined(separator: " ") }.joined(separator: ", ")) \(subject)"
                func leave(_ reason: FileTimetable.Left.Reason) { found.left.append(.init(place: index + 1, reason: reason, what: what)) }
                guard !learners.isEmpty else { leave(.noClass); continue }
                guard !subject.isEmpty else { leave(.noSubject); continue }
                guard let number = Int(card["period"] ?? ""), (0...14).contains(number) else { leave(.noHour); continue }
                // Of a commas' list of masks each may be meant; the card names one.
                let days = Array(list(card["days"]).first ?? "")
                guard days.contains("1"), !days.dropFirst(7).contains("1") else { leave(.noDay); continue }
                guard let weeks = WeekMask(list(card["weeks"]).first ?? "1") else { leave(.noWeeks); continue }
                if list(card["terms"]).first?.contains("0") == true { leave(.partOfYear); continue }
                let places = card["classroomids"].flatMap { $0.isEmpty ? nil : $0 } ?? lesson["classroomids"]
                // A class as a whole learns with the other whole classes; its parts learn each by itself.
                let whole = learners.filter { $0.group == nil }.map(\.schoolClass)
                let parts: [(classes: [String], group: String?)] =
                    (whole.isEmpty ? [] : [(whole, nil)]) + learners.filter { $0.group != nil }.map { ([$0.schoolClass], $0.group) }
                for (offset, day) in days.enumerated() where day == "1" {
                    for part in parts {
                        // A few bytes of a card stand for all names of its lesson.
                        weight += 1 + (lesson["teacherids"]?.utf8.count ?? 0) / 100 + (places?.utf8.count ?? 0) / 100
                        guard weight <= FileTimetable.maximumLessons else { throw .tooManyLessons }
                        found.lessons.append(
                            .init(
                                place: index + 1, classes: part.classes, group: part.group, weekday: offset + 1, number: number,
                                subject: subject,
                                teachers: list(lesson["teacherids"]).map { teachers[$0] ?? $0 },
                                rooms: list(places).map { rooms[$0] ?? $0 },
                                weeks: weeks.text))
                    }
                }
            }
            for lesson in elements["lesson"] ?? [] where !placed.contains(lesson["id"] ?? "") {
                let names = list(lesson["classids"]).map { classes[$0] ?? $0 }.joined(separator: ", ")
                found.left.append(.init(place: 0, reason: .notPlaced, what: "\(names) \(subjects[lesson["subjectid"] ?? ""] ?? "")"))
            }
            found.spreadGrades()
            found.joinWeeks()
            found.nameParts()
            return found
        }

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
