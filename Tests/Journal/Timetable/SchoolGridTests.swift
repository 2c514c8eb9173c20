import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The whole school's grid", .serialized, .database(JournalService.migrations)) struct SchoolGridTests {
    private struct Grid: Decodable {
        struct Lesson: Decodable {
            let subject: String
            let link: String?
            let note: String?
            let isOff: Bool
        }
        struct Target: Decodable {
            let label: String?
            let link: String?
            let hour: String?
            let drawback: String?
        }
        struct Cell: Decodable {
            let lessons: [Lesson]
            let target: Target?
        }
        struct Row: Decodable { let cells: [Cell] }
        struct Weekday: Decodable { let rows: [Row] }
        struct Column: Decodable {
            let title: String
            let shift: String?
        }
        struct Sheet: Decodable {
            let columns: [Column]
            let weekdays: [Weekday]
        }

        let sheets: [Sheet]

        var titles: [String] { sheets.flatMap(\.columns).map { $0.title.replacing("\u{A0}", with: " ") } }
        var cells: [Cell] { sheets.flatMap(\.weekdays).flatMap(\.rows).flatMap(\.cells) }
        var lessons: [Lesson] { cells.flatMap(\.lessons) }
    }

    private struct Page: Decodable {
        struct Overview: Decodable { let grid: Grid }
        struct Draft: Decodable { let whole: Grid? }

        let overview: Overview?
        let draft: Draft?
    }

    private static let monday: Day = DraftSchool.monday
    private static let week: String = "/journal/timetable?as-of=\(monday.iso)&by="

    private static func withoutFragment(_ address: String) -> String { String(address.prefix { $0 != "#" }) }

    private static func grid(_ address: String, _ own: DraftSchool) async throws -> Grid {
        let json: Data = try await own.deputy.bytes(withoutFragment(address).replacing("?", with: ".json?"))
        let page: Page = try JSONDecoder().decode(Page.self, from: json)
        return try #require(page.overview?.grid ?? page.draft?.whole)
    }

    /// Gives both classes a week with a joint lesson, a subgroup, two teachers in two rooms, and a teacher who has a namesake.
    private static func fill(_ own: DraftSchool) async throws {
        let school: School = own.school
        let home: UUID = school.schoolClass
        let joint: UUID = .v7()
        let half: UUID = .v7()
        let odd: WeekMask = try #require(WeekMask("10"))
        let lines: [ReplaceLines.NewLine] = [
            .init(group: home, weekday: 1, number: 1, subject: "Алгебра", rooms: ["21"], teachers: [school.biologist]),
            .init(group: own.otherClass, weekday: 1, number: 2, subject: "Геометрия", rooms: ["21"], teachers: [school.biologist]),
            .init(group: joint, weekday: 2, number: 1, subject: "История", rooms: [], teachers: [school.classTeacher]),
            .init(
                group: half, weekday: 3, number: 1, subject: "Труд", rooms: ["3", "Швейная"],
                teachers: [school.classTeacher, school.biologist], weeks: odd),
        ]
        try await school.database.transaction { tx in
            _ = try StudyGroups.found(joint, .merged, "Поток", "История", classes: [own.otherClass, home], school: school.school, in: tx)
            _ = try StudyGroups.found(half, .subgroup, "Девочки", "Труд", classes: [home], school: school.school, in: tx)
            try GroupStates.changed([joint, half], in: tx)
            try ReplaceLines(school: school.school, homes: [joint: [own.otherClass, home], half: [home]], newLines: lines, from: monday)
                .run(at: monday - 3, in: tx)
        }
    }

    @Test("LS-12: a head sees all classes, teachers or rooms, and moves a lesson to a free hour; a family has its own week")
    func moving() async throws {
        try await DraftSchool.story { own in
            try await Self.fill(own)
            let mother: Browser = try await own.school.reader(own.school.mother, own.deputy.sameClient, kids: [own.school.masha])
            try await expect(own.deputy.get("/journal/timetable").body.contains("По кабинетам"))
            try await expect(!mother.get(Self.week + "class").body.contains("По кабинетам"))
            let classes: Grid = try await Self.grid(Self.week + "class", own)
            expectEqual(classes.titles, ["7 «А»", "7 «Б»"])
            expectEqual(classes.lessons.map(\.subject), ["Алгебра", "Геометрия", "История", "История", "Труд"])
            try await expectEqual(Self.grid(Self.week + "room", own).titles, ["3", "21", "Швейная", "Без кабинета"])
            try await expectEqual(Self.grid(Self.week + "teacher", own).titles.count, 2)

            let chosen: String = try Self.withoutFragment(#require(classes.lessons.first?.link))
            let log: StatementLog = StatementLog()
            let page: Browser.Seen = try await log.noting { try await own.deputy.get(chosen) }
            expect(page.body.contains("target--free") && log.statements.count <= 25, "\(log.statements.count) statements")
            let free: [String] = try await Self.grid(chosen, own).cells.compactMap { $0.target?.link }
            // Of 25 hours it has one itself, its teacher has two more, and its pupils another.
            expectEqual(free.count, 21)
            expect(!free.contains { $0.contains("weekday=1&number=2") })
            let target: String = try #require(free.first { $0.contains("weekday=4&number=2") })
            let form: String = try await own.deputy.get(target).body
            let words: String = form.replacing("\u{A0}", with: " ")
            expect(words.contains("Перенос: понедельник, 1-й урок → четверг, 2-й урок") && form.contains("btn--main\" autofocus"))
            expect(form.contains("value=\"\(Self.monday.iso)\"") && form.contains("by=class"))
            let back: String = try await own.send(
                "\(target.prefix { $0 != "?" })?by=class",
                ["from": Self.monday.iso, "weekday": "4", "number": "2", "subject": "Алгебра", "teacher": own.school.biologist.text])
            expect(back.hasPrefix("/journal/timetable?") && back.contains("#at-"))
            try await expectEqual(Self.grid(back, own).lessons.map(\.subject), ["Геометрия", "История", "История", "Труд", "Алгебра"])
        }
    }

    @Test("A free hour of the week warns if the move leaves pupils a window or a day without its first lesson") func windows() async throws
    {
        try await DraftSchool.story { own in
            let lines: [ReplaceLines.NewLine] = ["Алгебра", "История", "Физика"].enumerated().map { index, subject in
                .init(group: own.school.schoolClass, weekday: 1, number: index + 1, subject: subject, rooms: [], teachers: [])
            }
            try await own.school.database.transaction { tx in
                _ = try ReplaceLines(school: own.school.school, homes: [:], newLines: lines, from: Self.monday).run(
                    at: Self.monday - 3, in: tx)
            }
            let lessons: [Grid.Lesson] = try await Self.grid(Self.week + "class", own).lessons
            let window: String = "будет окно у учеников"
            let cases: [(lesson: Int, hour: String, drawback: String?)] = [
                (2, "weekday=1&number=5", window), (2, "weekday=2&number=1", nil), (1, "weekday=2&number=1", window),
                (0, "weekday=1&number=4", "день без первого урока"),
            ]
            for (lesson, hour, drawback) in cases {
                let targets: [Grid.Target] = try await Self.grid(#require(lessons[lesson].link), own).cells.compactMap(\.target)
                expectEqual(targets.filter { $0.link?.contains(hour) == true }.map(\.drawback), [drawback], "\(lesson) to \(hour)")
            }
        }
    }

    @Test("A printed sheet names the school and the first day") func printing() async throws {
        try await DraftSchool.story { own in
            try await Self.fill(own)
            let page: String = try await own.deputy.get(Self.week + "class&paper=a4").body.replacing("\u{A0}", with: " ")
            expect(page.contains(". Расписание с 23 ноября. По классам</td>"))
            let sheets: [Grid.Sheet] = try await Self.grid(Self.week + "class&paper=a4", own).sheets
            expectEqual(sheets.flatMap(\.weekdays).map(\.rows.count), [2, 1, 1])
            expectEqual(sheets.flatMap(\.columns).map(\.shift), [nil, nil])
        }
    }

    @Test("A day shows a cancelled lesson struck out, and its change leads back to the grid") func day() async throws {
        try await DraftSchool.story { own in
            try await Self.fill(own)
            let address: String = "/journal/timetable?by=class&day=\(Self.monday.iso)"
            let first: String? = try await Self.grid(address, own).lessons.first?.link
            let link: String = try #require(first)
            let cancellation: String = link.replacing("?", with: "/cancellation?")
            let page: String = try await own.deputy.get(link).body
            expect(page.contains("action=\"\(link)\"") && page.contains(cancellation))
            let back: String = try await own.send(cancellation)
            expect(back.hasPrefix("/journal/timetable?") && back.contains("by=class&day=\(Self.monday.iso)&saved=1#at-"), "\(back)")
            let grid: String = try await own.deputy.get(address).body.replacing("\u{A0}", with: " ")
            expect(grid.contains("aria-current=\"true\">23 ноября, с заменами"))
            let lessons: [Grid.Lesson] = try await Self.grid(address, own).lessons
            expectEqual(lessons.map(\.isOff), [true, false])
            expectEqual(lessons.map(\.note), ["отменён", nil])
        }
    }

    @Test("The week's XLSX by classes changes nothing and asks nothing when it is imported; the other files are refused") func readBack()
        async throws
    {
        try await DraftSchool.story { own in
            try await Self.fill(own)
            let school: UUID = own.school.school
            let file: FileTimetable = try await FileTimetable(own.deputy.bytes(own.root + "/timetable.xlsx?as-of=\(Self.monday.iso)"))
            expectEqual(file.account.unused.map(\.excerpt), [])
            try await own.school.database.read { tx in
                let matched: MatchedTimetable = try MatchedTimetable(file, NameIndex(school, in: tx), school: school, in: tx)
                expectEqual(matched.unknown, [:])
                expectEqual(matched.groups.new, [])
                let change: ReplaceLines.Difference = try TakeTimetable(school: school, matched: matched, from: Self.monday)
                    .replacement(in: tx).difference(at: Self.monday - 3, in: tx)
                expectEqual([change.kept.count, change.added.count, change.ended.count], [4, 0, 0])
            }
            for query in ["by=teacher", "by=room", "day=\(Self.monday.iso)"] {
                let other: Data = try await own.deputy.bytes(own.root + "/timetable.xlsx?" + query)
                #expect(throws: FileTimetable.Refused.foreign(ExportedGrid.refusal), "\(query)") { try FileTimetable(other) }
            }
        }
    }

    @Test("A lesson of the draft is moved in the grid of teachers, which stays open") func draft() async throws {
        try await DraftSchool.story { own in
            try await Self.fill(own)
            for (home, subject) in [(own.school.schoolClass, "Алгебра"), (own.otherClass, "Геометрия")] {
                try await own.plan(home, subject, "1", own.school.biologist, ["rooms": "21"])
            }
            try await own.send(own.address + "/present", ["from": Self.monday.iso])
            let link: String? = try await Self.grid(own.address + "?by=teacher", own).lessons.first?.link
            let chosen: String = try #require(link)
            let targets: [Grid.Target] = try await Self.grid(chosen, own).cells.compactMap(\.target)
            expectEqual(targets.filter { $0.hour == "1/2" }.map(\.label), [nil])
            expect(targets.contains { $0.hour == "4/1" && $0.label != nil })
            let lesson: String = String(chosen.suffix(36))
            let back: String = try await own.send(own.address + "/move", ["lesson": lesson, "hour": "4/1", "by": "teacher"])
            expect(back.hasSuffix("by=teacher#at-\(lesson)"))
            try await expect(own.deputy.get(Self.withoutFragment(back)).body.contains("закреплён"))
            let file: FileTimetable = try await FileTimetable(own.deputy.bytes(own.address + ".xlsx"))
            expectEqual(file.account.unused.map(\.excerpt), [])
            expectEqual(file.lessons.filter { $0.subject == "Алгебра" }.map { "\($0.weekday)/\($0.number)" }, ["4/1"])
        }
    }

    @Test("The entries of «Все разделы» lead to the school's quarantine, bells and composer") func entries() async throws {
        try await DraftSchool.story { own in
            let bells: String = "school-year?part=bells#bells"
            for (entry, page) in [("home-periods", "home-periods"), ("school-year", bells), ("planning", "planning/curriculum")] {
                try await expectEqual(own.deputy.get("/journal/" + entry).location, "\(own.root)/\(page)")
            }
        }
    }
}
