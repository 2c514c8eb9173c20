import Foundation
import Kernel
import Tables

/// The lessons of a week as some program or list names them, before anybody has looked who is meant.
struct FileTimetable: Codable, Sendable, Equatable {
    struct Lesson: Codable, Sendable, Hashable {
        /// Where it stands in the file: a line, or the ordinal number of the lesson.
        let place: Int
        var classes: [String]
        /// The part of the class that learns there; nil for all of it, empty where a part has no name.
        var group: String?
        /// 1 for Monday.
        let weekday: Int
        let number: Int
        let subject: String
        let teachers: [String]
        let rooms: [String]
        /// As ``WeekMask`` writes it.
        var weeks = WeekMask.everyWeek.text
    }

    /// An entry of the file that was left out, and why.
    struct Left: Codable, Sendable, Hashable, Error {
        enum Reason: String, Codable, Sendable {
            case noClass, noDay, noHour, noSubject, notPlaced, partOfYear, noWeeks, damaged, twice
        }

        let place: Int
        let reason: Reason
        /// What it is about: `7Б Алгебра`.
        let what: String
    }

    var lessons: [Lesson] = []
    var left: [Left] = []

    /// A school of a hundred classes has about 5,000.
    static let maximumLessons = 50_000

    enum Refused: Error, Equatable {
        /// It is none of the kinds that are read.
        case unknownKind
        case notXML(line: Int)
        case missing(columns: [String])
        case noSolution
        /// It is no table that can be read, and why.
        case foreign(Sentence)

        static let tooManyLessons = foreign(Sentence("The file has more lessons than any school's week."))
    }

    /// Reads whatever was brought: aSc Timetables' XML, an XHSTT archive, FET's CSV or a line for each lesson.
    init(_ data: Data) throws(Refused) {
        let head = String(decoding: data.prefix(4000), as: UTF8.self)
        if head.contains("<timetable") {
            self = try AscFile.read(data)
        } else if head.contains("<HighSchoolTimetable") {
            self = try Self(archive: data)
        } else if let text = String(data: data, encoding: .utf8) ?? Windows1251.decode(data), !head.contains("<") {
            self = try LessonList.read(text)
        } else {
            throw .unknownKind
        }
        leaveOutWhatFitsNoWeek()
    }

    /// Reads the same from the file of any spreadsheet, and the table that hangs in the hall.
    static func read(_ data: Data, name: String) async throws(Refused) -> FileTimetable {
        let refused: Refused
        do throws(Refused) { return try FileTimetable(data) } catch { refused = error }
        switch refused {
        case .notXML, .noSolution: throw refused
        case .unknownKind, .missing, .foreign: break
        }
        let file: TableFile
        do { file = try await TableFile.read(data, name: name) } catch {
            throw (error as? FileRefused).map { Refused.foreign($0.sentence) } ?? refused
        }
        // A line for each lesson, with its header wherever it stands.
        if let table = try? Table(file, as: [LessonList.kind]) {
            var timetable = try LessonList.read(NamedRows(table))
            timetable.leaveOutWhatFitsNoWeek()
            return timetable
        }
        let grids = ((try? file.grids()) ?? []).compactMap { HallGrid.read($0) }
        guard !grids.isEmpty else { throw refused }
        var timetable = FileTimetable(lessons: grids.flatMap(\.lessons), left: grids.flatMap(\.left))
        timetable.leaveOutWhatFitsNoWeek()
        return timetable
    }

    /// A lesson on the eighth day or at the fifteenth hour cannot be stored; it is named among what is left out.
    private mutating func leaveOutWhatFitsNoWeek() {
        func fault(_ lesson: Lesson) -> Left.Reason? {
            !(1...7).contains(lesson.weekday) ? .noDay : !(0...14).contains(lesson.number) ? .noHour : nil
        }
        left += lessons.compactMap { lesson in
            fault(lesson).map { Left(place: lesson.place, reason: $0, what: (lesson.classes + [lesson.subject]).joined(separator: " ")) }
        }
        lessons.removeAll { fault($0) != nil }
    }

    init(lessons: [Lesson] = [], left: [Left] = []) {
        self.lessons = lessons
        self.left = left
    }

    /// The first solution of an archive; day 1 is Monday.
    private init(archive data: Data) throws(Refused) {
        let archive: XHSTTTimetable
        do throws(XHSTTTimetable.Refused) { archive = try XHSTTTimetable(data) } catch {
            switch error {
            case .notXML(let line): throw .notXML(line: line)
            case .tooLarge: throw .tooManyLessons
            case .noSolution, .unknown: throw .noSolution
            }
        }
        for (index, placement) in archive.placements.enumerated() {
            func resources(_ type: String) -> [String] { placement.resources.filter { archive.resourceTypes[$0] == type } }
            let classes = resources("Class")
            if classes.isEmpty {
                left.append(Left(place: index + 1, reason: .noClass, what: placement.course))
                continue
            }
            lessons.append(
                Lesson(
                    place: index + 1, classes: classes, group: nil, weekday: placement.dayNumber, number: placement.number,
                    subject: placement.course, teachers: resources("Teacher"), rooms: resources("Room")))
        }
    }
}

extension FileTimetable {
    /// A class that is named by its grade alone is the whole grade where that has several: `9` beside `9А` and `9Б`.
    mutating func spreadGrades() {
        let names = Set(lessons.flatMap(\.classes)).compactMap { text in ClassName(text).map { (text: text, name: $0) } }
        let grades = Dictionary(grouping: names.filter { !$0.name.letter.isEmpty }, by: \.name.grade)
        let whole = Dictionary(
            names.filter { $0.name.letter.isEmpty }.compactMap { one in grades[one.name.grade].map { (one.text, $0.map(\.text).sorted()) }
            },
            uniquingKeysWith: { $1 })
        guard !whole.isEmpty else { return }
        for index in lessons.indices { lessons[index].classes = lessons[index].classes.flatMap { whole[$0] ?? [$0] } }
    }

    /// What is held alike in some weeks of a cycle and in its others is one lesson.
    mutating func joinWeeks() {
        var (known, joined): ([Lesson: Int], [Lesson]) = ([:], [])
        for lesson in lessons {
            let hour = Lesson(
                place: 0, classes: lesson.classes, group: lesson.group, weekday: lesson.weekday, number: lesson.number,
                subject: lesson.subject,
                teachers: lesson.teachers, rooms: lesson.rooms, weeks: "")
            let (present, more) = (known[hour].flatMap { WeekMask(joined[$0].weeks) }, WeekMask(lesson.weeks))
            // Two groups without names may have the same lesson in the same week.
            if let index = known[hour], let present, let more, present.text.count == more.text.count, !present.meets(more) {
                let both = zip(present.text, more.text).map { $0 == "1" || $1 == "1" ? "1" : "0" }.joined()
                joined[index].weeks = WeekMask(both)?.text ?? both
            } else {
                known[hour] = joined.count
                joined.append(lesson)
            }
        }
        lessons = joined
    }
}

/// Days of the week as people and programs write them.
enum DayName {
    private static let beginnings = [
        ["пн", "пон", "mon", "1"], ["вт", "tue", "2"], ["ср", "wed", "3"], ["чт", "чет", "thu", "4"], ["пт", "пят", "fri", "5"],
        ["сб", "суб", "sat", "6"], ["вс", "вос", "sun", "7"],
    ]

    /// 1 for Monday; nil for what is no day.
    static func number(_ text: String) -> Int? {
        let word = text.trimmingCharacters(in: .whitespaces).lowercased()
        guard !word.isEmpty else { return nil }
        return beginnings.firstIndex { names in names.contains { $0.count == 1 ? word == $0 : word.hasPrefix($0) } }.map { $0 + 1 }
    }
}
