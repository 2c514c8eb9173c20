import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The caches of the gradebook and the keypad", .serialized, .database(JournalService.migrations)) struct CachedGradebookTests {
    private struct Undone: Error {}

    private struct Keypad: Decodable {
        struct Pupil: Decodable {
            let standing: String
        }

        let pupils: [Pupil]
    }

    private struct Book: Decodable {
        struct Row: Decodable {
            let average: String
        }

        let rows: [Row]
    }

    private let divided: DividedClass = DividedClass()
    private let plan: UUID = UUID.v7()
    private let today: Day = SchoolZone.moscow.day(of: School.noon)
    private var school: School { divided.school }

    private func open() async throws {
        try await divided.open()
        let id: UUID = school.school
        for statement: SQL in [
            "insert into lesson_plan values (\(plan), \(id), 2026, 7, 'Биология', 40, \(school.director), 'Директор', now())",
            "insert into plan_line (plan_id, number, topic) select \(plan), n, 'Тема ' || n from generate_series(1, 40) n",
            "insert into plan_use values (\(school.schoolClass), 2026, 'Биология', \(school.schoolClass), \(id), \(plan))",
        ] {
            try await school.database.execute(statement)
        }
    }

    private func snapshot(of group: UUID? = nil, on day: Day? = nil) async throws -> GroupSnapshot {
        try await school.database.read { try GroupSnapshot.of(group ?? school.schoolClass, today: day ?? today, in: $0) }
    }

    private func json<Page: Decodable>(_ reader: Browser, _ address: String) async throws -> Page {
        try await JSONDecoder().decode(Page.self, from: Data(reader.get(address, accept: "application/json").body.utf8))
    }

    private func pages(_ reader: Browser, _ addresses: [String]) async throws -> [Data] {
        var pages: [Data] = []
        for address in addresses {
            let body: String = try await reader.get(address, accept: "application/json").body
            var page: [String: Any] = try #require(try JSONSerialization.jsonObject(with: Data(body.utf8)) as? [String: Any])
            #expect(page["teacher"] != nil, "\(address)")
            page["token"] = nil
            pages.append(try JSONSerialization.data(withJSONObject: page, options: .sortedKeys))
        }
        return pages
    }

    /// Plain statements, as a copy of the service that knows no cache sends them.
    private func changes(of pupil: UUID, in group: UUID, on day: Day) -> [SQL] {
        [
            "update directory_person set surname = 'Белова', given_name = 'Маша', patronymic = 'Ильинична' where id = \(pupil)",
            "update directory_pupil set pupil_code = 'I44F2EUE9' where id = \(pupil)",
            "update directory_pupil set placed_at = \(day)::date + time '12:00' where id = \(pupil)",
            "update directory_class set letter = 'В' where id = \(school.schoolClass)",
            "update directory_group set title = 'Сильная' where id = \(group)",
            "update study_group_member set until_on = \(day) where group_id = \(group)",
            "update plan_line set topic = topic || '!' where plan_id = \(plan)",
            "update plan_use set joined = '{2}' where plan_id = \(plan)",
            "insert into unusual_day values (\(school.school), \(today - 2), null, 'Праздник')",
        ]
    }

    @Test("after any writer the cached pages say what fresh ones say") func agreement() async throws {
        try await open()
        let group: UUID = try #require(try await divided.groups()["1 группа"])
        try await school.serve { [self] client in
            var random: SeededGenerator = SeededGenerator(seed: 8)
            let reader: Browser = try await school.reader(school.director, client)
            let addresses: [String] = [
                school.gradebook + School.biology, school.lesson + "/keypad", "/journal/groups/\(group.text)/gradebook",
                school.gradebook + School.biology + "&day=2026-11-27",
            ]
            var seen: Set<[Data]> = [try await pages(reader, addresses)]
            let pupil: UUID = school.egor
            let day: Day = today - Int.random(in: 1...9, using: &random)
            let left: PupilChanged = PupilChanged(
                personID: pupil, version: 2, schoolID: school.school, accountNumber: "0270000002", pupilCode: "I44F2EUE2", ended: true)
            var writers: [@Sendable (borrowing Transaction) throws -> Void] = []
            for change in changes(of: pupil, in: group, on: day) { writers.append { try $0.executeLater(change) } }
            writers.append { try AssessmentRules(givesOnes: true).save(school: school.school, in: $0) }
            writers.shuffle(using: &random)
            writers.append { try $0.executeLater("delete from directory_person where id = \(pupil)") }
            writers.append { try Directory.apply([Told(left, at: School.noon)], in: $0) }
            for (place, writer) in writers.enumerated() {
                try await school.database.transaction(.readCommitted, writer)
                let cached: [Data] = try await pages(reader, addresses)
                try await school.database.execute("update roll_stamp set stamp = hashint8extended(stamp, 1)")
                try await school.database.execute("update timetable_stamp set id = gen_random_uuid()")
                try await expect(pages(reader, addresses) == cached, "writer \(place)")
                seen.insert(cached)
            }
            #expect(seen.count > 7)
        }
    }

    @Test("a page sends at most 8 statements, and its short way to averages agrees with the full one") func statements() async throws {
        try await open()
        try await school.serve { [self] client in
            var random: SeededGenerator = SeededGenerator(seed: 8)
            let teacher: Browser = try await school.reader(school.biologist, client)
            let keypad: String = school.lesson + "/keypad"
            let lessons: [String] = ["04/2", "06/3", "11/2", "13/3", "18/2", "20/3"].shuffled(using: &random)
            let cells: [(String, String)] = [("5-", "3"), ("4/3", "н 4"), ("зач", "2"), ("2", "2>4"), ("4+", "+"), (".", "5")]
            for (lesson, (masha, egor)) in zip(lessons, cells) {
                let form: [String: String] = [
                    "weight": "\(Int.random(in: 1...3, using: &random))", "cell-\(school.masha.text)": masha,
                    "cell-\(school.egor.text)": egor,
                ]
                try await expectEqual(teacher.post(school.lesson.replacing("20/3", with: lesson), form).status, .seeOther)
                let full: Keypad = try await json(teacher, keypad + "?cells=1")
                let logs: [StatementLog] = [StatementLog(), StatementLog()]
                let short: Keypad = try await logs[0].noting { try await json(teacher, keypad) }
                let book: Book = try await logs[1].noting { try await json(teacher, school.gradebook + School.biology) }
                expectEqual(short.pupils.map(\.standing), full.pupils.map(\.standing))
                expectEqual(book.rows.map(\.average), full.pupils.map { String($0.standing.suffix(4)) })
                for log in logs { #expect((1...8).contains(log.statements.count), "\(log.statements.map { $0.text.prefix(50) })") }
            }
        }
    }

    @Test("a snapshot lasts a day; a transaction sees each of its changes, and they are gone with a rollback") func lifetime() async throws
    {
        try await open()
        let first: GroupSnapshot = try await snapshot()
        await #expect(throws: Undone.self) {
            try await school.database.transaction { tx in
                for surname in ["Юдина", "Яшина"] {
                    try tx.execute("update directory_person set surname = \(surname) where id = \(school.masha)")
                    expectEqual(try GroupSnapshot.of(school.schoolClass, today: today, in: tx).pupils.last?.name?.surname, surname)
                }
                throw Undone()
            }
        }
        try await expect(snapshot() === first)
        try await school.database.execute("update directory_pupil set placed_at = \(School.noon + 86_400) where id = \(school.masha)")
        try await expectEqual([snapshot().pupils.count, snapshot(on: today + 1).pupils.count], [1, 2])
    }

    @Test("of changes made at once, between readers, none is missed; every source has its trigger") func writersAtOnce() async throws {
        try await open()
        try await withThrowingTaskGroup(of: Void.self) { tasks in
            for number in 3...9 {
                tasks.addTask {
                    let pupil: PupilChanged = school.pupil(.v7(), number)
                    try await school.database.transaction { try Directory.apply([Told(pupil)], in: $0) }
                    try await expect(snapshot().pupils.contains { $0.id == pupil.personID })
                }
            }
            try await tasks.waitForAll()
        }
        let group: UUID = try #require(try await divided.groups()["1 группа"])
        let log: StatementLog = StatementLog()
        _ = try await log.noting { try await school.database.read { try GroupSnapshot(reading: group, today: today, in: $0) } }
        let named: [String] = log.statements.flatMap { $0.text.matches(of: /(?:from|join) ([a-z_]+)/).map { String($0.output.1) } }
        let tables: [(String, Bool)] = try await school.database.rows(
            """
            select distinct name, exists (select from pg_trigger where tgrelid = to_regclass(name) and tgname = 'stamps_rolls')
            from unnest(\(named)) name where to_regclass(name) is not null
            """, as: String.self, Bool.self)
        #expect(tables.count >= 9 && tables.allSatisfy(\.1), "\(tables)")
    }
}
