import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

private let root = Repository.root

/// What a whole timetable names: more classes and teachers than ``School`` has.
extension School {
    /// - Parameters:
    ///   - classes: their names, in any writing.
    ///   - staff: roster numbers of teachers.
    func grow(_ classes: some Collection<String>, staff: some Collection<String> = [String]()) async throws {
        let names = Set(classes.compactMap { ClassName($0) }).subtracting([ClassName(grade: 7, letter: "Б")])
        let numbers = Set(staff).subtracting(["S1", "S2", "S3"]).sorted()
        let rooms = names.map { name in
            Told(
                ClassChanged(
                    classID: .derived(from: school, "class \(name.compact)"), schoolID: school, version: 1, grade: name.grade,
                    letter: name.letter))
        }
        let people = numbers.map { number in
            Told(
                PersonChanged(
                    personID: .derived(from: school, "staff \(number)"), version: 1,
                    name: PersonName(surname: "Учителева \(number)", given: "Вера", patronymic: "Петровна"), gender: .female, accent: .sea,
                    rosterNumber: number, schoolID: school, isPupil: false, ended: false))
        }
        let rights = people.map { person in
            Told(
                RightsChanged(
                    personID: person.event.personID, version: 1, roles: [RoleHeld(schoolID: school, role: .subjectTeacher, classID: nil)],
                    children: [], ended: false))
        }
        try await database.transaction { tx in
            try Directory.apply(rooms, in: tx)
            try Directory.apply(people, in: tx)
            try Directory.apply(rights, in: tx)
        }
    }

    /// The classes by name, as ``ClassName`` writes it in tables.
    func classes() async throws -> [String: UUID] {
        try await database.read { [school] tx in
            Dictionary(try Directory.classes(ofSchool: school, in: tx).map { ($0.name.compact, $0.id) }, uniquingKeysWith: { $1 })
        }
    }

    /// Takes a file as the page does; nothing stays in which its names are not known.
    ///
    /// - Parameter from: the first day.
    func take(_ file: FileTimetable, from: Day) async throws -> MatchedTimetable {
        try await database.transaction { [school] tx in
            let matched = try MatchedTimetable(file, try NameIndex(school, in: tx), school: school, in: tx)
            try TakeTimetable(school: school, matched: matched, from: from).run(at: Self.noon, in: tx)
            return matched
        }
    }

    func timetable() async throws -> SchoolTimetable {
        try await database.read { [school] tx in try SchoolTimetable.of(school: school, in: tx) }
    }

    /// When each teacher teaches within days, `2026-11-23/2`, once however many classes he has there.
    func hours(from: Day, to: Day) async throws -> [UUID: [String]] {
        let timetable = try await timetable()
        let order = try await classes().values.sorted()
        var hours: [UUID: [String]] = [:]
        for day in from...to {
            for meeting in timetable.meetings(on: day, order: order) {
                for teacher in meeting.slot.teachers { hours[teacher, default: []].append("\(day)/\(meeting.slot.number)") }
            }
        }
        return hours.mapValues { $0.sorted() }
    }
}

@Suite("Whole timetables", .serialized, .database(JournalService.migrations)) struct WholeTimetableTests {
    private let school = School()
    private static let monday = Day(year: 2026, month: 11, day: 23) ?? Day(daysSince1970: 0)

    @Test("Two groups at one hour are two lessons, five in all; a timetable for the second half leaves last week as it was held")
    func halves() async throws {
        try await school.open()
        try await school.grow([String](), staff: ["S001", "S002"])
        let first = """
            class;day;number;subject;teacher;room
            7Б;mon;1;Математика;S001;201
            7Б;mon;2;Английский язык;S001;202
            7Б;mon;2;Английский язык;S002;203
            7Б;mon;3;Информатика;S001;204
            7Б;mon;3;Технология;S002;101
            """
        let second = "class;day;number;subject;teacher;room\n7Б;mon;1;Математика;S001;201\n"
        for (text, from) in [(first, Day("2026-11-02")), (second, nil)] as [(String, Day?)] {
            let report = try await school.database.transaction { [school] tx in
                try ImportTimetable(table: NamedRows(text: text)).run(school: school.school, from: from, at: School.noon, in: tx)
            }
            expect(report.bad == [] && report.taken == (from == nil ? 1 : 5))
        }
        let timetable = try await school.timetable()
        func words(_ day: Day) -> [String] {
            timetable.slots(of: school.schoolClass, on: day).map { "\($0.number) \($0.subject) \($0.part?.title ?? "*") \($0.room ?? "")" }
        }
        expectEqual(
            words(Self.monday - 7),
            [
                "1 Математика * 201", "2 Английский язык 1 группа 202", "2 Английский язык 2 группа 203", "3 Информатика 1 группа 204",
                "3 Технология 2 группа 101",
            ])
        expectEqual(words(Self.monday), ["1 Математика * 201"])
    }

    @Test("A table that names no teachers leaves each subject to whoever teaches it") func hall() async throws {
        try await school.open()
        let file = try await FileTimetable.read(Data(";;7Б\nСреда;2;Биология 12\n;3;Химия\n".utf8), name: "hall.csv")
        _ = try await school.take(file, from: Self.monday)
        let slots = try await school.timetable().slots(of: school.schoolClass, on: Self.monday + 2)
        expect(slots.map(\.subject) == ["Биология", "Химия"] && slots.map(\.teachers) == [[school.biologist], []])
    }

    @Test("TI-1, TI-2: a real school's XHSTT archive comes in whole; its names are explained once and known in the next file")
    func archive() async throws {
        let map = try NamedRows(
            text: String(contentsOf: root.appendingPathComponent("deploy/demo/data/timetables/xhstt-map.csv"), encoding: .utf8))
        let names = Dictionary(grouping: map.rows, by: { $0["kind"] }).mapValues { rows in
            Dictionary(rows.map { ($0["reference"], $0["name"]) }, uniquingKeysWith: { $1 })
        }
        let ofClasses = try #require(names["class"])
        let ofTeachers = try #require(names["teacher"])
        let data = try Data(contentsOf: root.appendingPathComponent("deploy/demo/data/timetables/xhstt-ES-SS-08.xml"))
        try await school.open()
        try await school.grow(Array(ofClasses.values), staff: Array(ofTeachers.values))
        let classes = try await school.classes()
        try await school.serve { [school] client in
            let deputy = try await school.reader(school.director, client)
            let files = "/journal/schools/\(school.school.text)/timetable-files"
            var form = ["from": Self.monday.iso, "take": "yes"]
            for (reference, name) in ofClasses {
                form[NameFields.input(.init(kind: .schoolClass, text: reference)).name] = classes[name]?.text
            }
            for (reference, number) in ofTeachers {
                let teacher = UUID.derived(from: school.school, "staff \(number)")
                form[NameFields.input(.init(kind: .teacher, text: reference)).name] = teacher.text
            }
            for round in 1...2 {
                let brought = try await deputy.post(files, ["from": Self.monday.iso], file: "file", named: "school.xml", data)
                let address = try #require(brought.location)
                let page = try await deputy.get(address).body
                #expect(!page.contains("[["))
                if round == 1 {
                    for name in ["Класс «1-ESO-A»", "Учитель «CARME_Q2»"] { #expect(page.contains(name), "\(name)") }
                    try await expectEqual(deputy.post(address, form).location, files + "?taken=1")
                } else {
                    #expect(page.contains("Ничего: все эти уроки уже стоят") && !page.contains("id=\"names\""))
                }
            }
        }
        let timetable = try await school.timetable()
        for name in ofClasses.values {
            let id = try #require(classes[name])
            let week = (Self.monday...(Self.monday + 4)).flatMap { day in timetable.slots(of: id, on: day) }
            expectEqual(week.count, 30, "\(name)")
        }
        // A teacher has what several classes learn together once (LS-5).
        let archive = try XHSTTTimetable(data)
        let hours = try await school.hours(from: Self.monday, to: Self.monday + 4)
        // The command takes the names from the map itself.
        let listed = Dictionary(grouping: ImportTimetable(archive: archive, map: map).lines, by: \.className)
        expectEqual(Set(listed.keys), Set(ofClasses.values))
        #expect(listed.values.allSatisfy { lines in Set(lines.map { [$0.weekday, $0.number] }).count == 30 })
        for (reference, number) in ofTeachers {
            let own = Set(
                archive.placements.filter { $0.resources.contains(reference) }.map { "\(Self.monday + $0.dayNumber - 1)/\($0.number)" })
            expectEqual(hours[.derived(from: school.school, "staff \(number)")] ?? [], own.sorted(), "\(reference)")
        }
    }
}

/// Timetables of real schools whose licence keeps them out of the repository: ZVONOK_TIMETABLES names the folder that has them.
private let folder = ProcessInfo.processInfo.environment["ZVONOK_TIMETABLES"].map { URL(fileURLWithPath: $0) }

@Suite(
    "Timetables from outside", .serialized, .enabled(if: folder != nil, "ZVONOK_TIMETABLES names no folder"),
    .database(JournalService.migrations))
struct OutsideTimetableTests {
    private let school = School()
    private static let monday = Day(year: 2026, month: 11, day: 23) ?? Day(daysSince1970: 0)

    private func data(_ name: String) throws -> Data { try Data(contentsOf: #require(folder).appendingPathComponent(name)) }

    /// When each teacher teaches in two weeks by the lines of a table, by roster number.
    private func hours(_ table: NamedRows) -> [String: [String]] {
        let times = Set(table.rows.map { $0["start"] }).sorted()
        let days = ["mon", "tue", "wed", "thu", "fri", "sat"]
        var hours: [String: Set<String>] = [:]
        for row in table.rows {
            let number = (times.firstIndex(of: row["start"]) ?? 0) + 1
            for week in 0...1 where row["week"].isEmpty || row["week"] == (week == 0 ? "A" : "B") {
                let day = Self.monday + week * 7 + (days.firstIndex(of: row["day"]) ?? 0)
                for teacher in row["teachers"].split(separator: "+") { hours[String(teacher), default: []].insert("\(day)/\(number)") }
            }
        }
        return hours.mapValues { $0.sorted() }
    }

    @Test("A grammar school with subgroups, merged classes and lessons of a whole grade", arguments: ["lom-2007.csv", "asc-lom-2007.xml"])
    func grammarSchool(_ name: String) async throws {
        let table = try NamedRows(text: String(decoding: try data("lom-2007.csv"), as: UTF8.self))
        let expected = hours(table)
        let file = try FileTimetable(try data(name))
        expectEqual(file.left, [])
        try await school.open()
        try await school.grow(Set(file.lessons.flatMap(\.classes)), staff: Array(expected.keys))
        let matched = try await school.take(file, from: Self.monday)
        expectEqual(matched.unknown.keys.filter { $0.kind != .subject }, [])
        expectEqual(matched.newLines.count, 582)
        let found = try await school.hours(from: Self.monday, to: Self.monday + 13)
        for (number, hours) in expected {
            expectEqual(found[.derived(from: school.school, "staff \(number)")], hours, "\(number)")
        }
    }

    @Test("TI-1: on the page all of a school's file is taken, and what is broken in it is listed by name") func page() async throws {
        let broken = "1,,когда-то,08:15,8 б,Физика,T21,\n2,,mon,08:15,8 б,,T21,\n3,,mon,08:15,,Музика,T21,\n"
        let whole = try data("lom-2007.csv")
        let file = try FileTimetable(whole)
        let table = try NamedRows(text: String(decoding: whole, as: UTF8.self))
        try await school.open()
        try await school.grow(Set(file.lessons.flatMap(\.classes)), staff: Array(hours(table).keys))
        try await school.serve { [school] client in
            let deputy = try await school.reader(school.director, client)
            let files = "/journal/schools/\(school.school.text)/timetable-files"
            let form = ["from": Self.monday.iso, "take": "yes"]
            let brought = try await deputy.post(files, form, file: "file", named: "school.csv", whole + Data(broken.utf8))
            let address = try #require(brought.location)
            let page = try await deputy.get(address).body
            for left in ["8 б Физика: непонятен день", "8 б: не указан предмет", "Музика: не указан класс"] {
                #expect(page.contains(left), "\(left)")
            }
            try await expectEqual(deputy.post(address, form).location, files + "?taken=1")
        }
        let taken = try await school.database.rows(
            "select count(*) from timetable_line where from_on = \(Self.monday) and until_on is null", as: Int.self)
        expectEqual(taken, [582])
    }

    @Test("A college with two weeks in turn, whose groups are no classes of ours: each is named once, then all of it comes in")
    func college() async throws {
        let file = try FileTimetable(try data("medcollege-ru.csv"))
        let table = try NamedRows(text: String(decoding: try data("medcollege-ru.csv"), as: UTF8.self))
        let expected = hours(table)
        expectEqual(file.left, [])
        let names = Set(file.lessons.flatMap(\.classes)).sorted()
        expect(names.count == 14 && names.first == "ЛД101")
        try await school.open()
        try await school.grow((1...14).map { "\(($0 - 1) % 7 + 1)\($0 > 7 ? "Щ" : "Ш")" }, staff: Array(expected.keys))
        let classes = try await school.classes().filter { $0.key != "7Б" }.sorted { $0.key < $1.key }.map(\.value)
        let unknown = try await school.database.read { [school] tx in
            try MatchedTimetable(file, try NameIndex(school.school, in: tx), school: school.school, in: tx)
        }
        expectEqual(Set(unknown.unknown.keys.filter { $0.kind == .schoolClass }.map(\.text)), Set(names))
        expect(unknown.homeless == file.lessons.count && unknown.newLines.isEmpty)
        let whole = try data("medcollege-ru.csv")
        try await school.serve { [school] client in
            let deputy = try await school.reader(school.director, client)
            let files = "/journal/schools/\(school.school.text)/timetable-files"
            let brought = try await deputy.post(files, ["from": Self.monday.iso], file: "file", named: "college.csv", whole)
            let page = try await deputy.get(try #require(brought.location)).body
            expect(page.contains("Класс «ЛД101»") && page.contains("Пока неизвестно, какие это классы") && !page.contains("name=\"take\""))
        }
        let said = Dictionary(
            zip(names, classes).map { (NameIndex.Name(kind: .schoolClass, text: $0), $1.text) }, uniquingKeysWith: { $1 })
        try await school.database.transaction { [school] tx in try NameIndex.say(said, school: school.school, in: tx) }
        let matched = try await school.take(file, from: Self.monday)
        expect(matched.homeless == 0 && matched.newLines.count == file.lessons.count)
        let found = try await school.hours(from: Self.monday, to: Self.monday + 13)
        for (number, hours) in expected {
            expectEqual(found[.derived(from: school.school, "staff \(number)")], hours, "\(number)")
        }
    }
}
