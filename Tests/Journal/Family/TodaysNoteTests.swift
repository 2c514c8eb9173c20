import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore

/// It is Friday, 20 November 2026, 12:47: biology is over, and history runs.
@Suite("Today's note of absence", .serialized, .database(JournalService.migrations)) struct TodaysNoteTests {
    private let school = School()
    private let friday = SchoolZone.moscow.day(of: School.noon)
    private var page: String { "/journal/children/\(school.masha.text)/absence" }
    private var cell: String { "cell-\(school.masha.text)" }
    private var confirmation: String { "/journal/classes/\(school.schoolClass.text)/absence-notes/confirmation" }

    private func send(_ mother: Browser, _ form: [String: String] = [:]) async throws -> UUID {
        let form = ["reason": "illness", "from": "2026-11-20", "words": "кашель-7"].merging(form) { $1 }
        try await expectEqual(mother.post(page, form).status, .seeOther)
        return try #require(try await school.database.rows("select id from absence_note where not ended", as: UUID.self).first)
    }

    private func register() async throws -> [String] {
        try await school.database.rows(
            "select state || coalesce(' ' || reason, '') from attendance join lesson on lesson.id = lesson_id order by day", as: String.self
        )
    }

    @Test("JR-17: the form proposes the day that the home page asks about") func askedDay() async throws {
        try await school.story { [self] client in
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            for day in ["2026-11-18", "2026-11-20"] {
                let form: String = try await mother.get(page + "?day=\(day)").body
                #expect(form.contains("value=\"\(day)\"") && form.contains("Записка о пропуске"))
            }
            for (until, proposed) in [("2026-11-19", "2026-11-19"), ("2026-11-17", ""), ("tomorrow", "")] {
                let form: String = try await mother.get(page + "?day=2026-11-18&until=\(until)").body
                #expect(form.contains("name=\"from\" type=\"date\" value=\"2026-11-18\""))
                #expect(form.contains("name=\"until\" type=\"date\" value=\"\(proposed)\""))
            }
        }
    }

    @Test("JR-17: it is corrected whole and withdrawn after lessons have begun, and the register follows it") func whole() async throws {
        try await school.story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let biologist = try await school.reader(school.biologist, client)
            let teacher = try await school.reader(school.classTeacher, client)
            // The school knew of Wednesday's illness by itself; on Friday she was missed before the note came.
            try await expectEqual(
                biologist.post(school.lesson.replacing("2026-11-20/3", with: "2026-11-18/2"), [cell: "б"]).status, .seeOther)
            try await expectEqual(biologist.post(school.lesson, [cell: "н"]).status, .seeOther)
            try await school.database.execute("update attendance set noted_at = noted_at - interval '1 hour'")
            let own = "\(page)/\(try await send(mother, ["from": "2026-11-18", "until": "2026-11-20"]).text)"
            _ = try await teacher.post(confirmation)
            try await expectEqual(register(), ["excused illness", "excused illness"])

            try await expectEqual(mother.post(own, ["reason": "doctor", "from": "2026-11-20", "last": "3"]).status, .seeOther)
            let corrected = try await mother.get(page).body
            expect(corrected.contains("отправлена") && corrected.contains("\(own)/withdrawal") && !corrected.contains("кашель-7"))
            try await expectEqual(register(), ["excused illness", "absent"])
            _ = try await teacher.post(confirmation)
            try await expectEqual(register(), ["excused illness", "excused valid"])

            try await expectEqual(mother.post("\(own)/withdrawal").location?.hasSuffix("done=withdrawn"), true)
            try await expectEqual(register(), ["excused illness", "absent"])
        }
    }

    @Test("a note sent yesterday is still withdrawn on its first day, and a form with the last day alone changes only that") func firstDay()
        async throws
    {
        try await school.story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let own = "\(page)/\(try await send(mother, ["reason": "family"]).text)"
            try await school.database.execute("update absence_note set sent_at = sent_at - interval '1 day'")
            try await expectEqual(mother.post(own, ["until": "2026-11-25"]).status, .seeOther)
            let stored = try await school.database.rows("select concat_ws(' ', reason, words, until_on) from absence_note", as: String.self)
            expectEqual(stored, ["family кашель-7 2026-11-25"])
            try await expectEqual(school.reader(school.biologist, client).post(school.lesson, [cell: "у/п"]).status, .seeOther)
            try await expectEqual(mother.post("\(own)/withdrawal").location?.hasSuffix("done=withdrawn"), true)
            try await expectEqual(register(), ["absent"])
        }
    }

    @Test("BY-10: a family's batch has what each fragment has, for the represented children and their open topics only")
    func batch() async throws {
        try await school.story { [self] client in
            _ = try await send(school.reader(school.mother, client, kids: [school.masha]))
            try await expectEqual(school.reader(school.biologist, client).post(school.lesson, ["homework": "§ 13"]).status, .seeOther)
            let asked: [(part: String, child: UUID, day: Day)] = [
                ("homework", school.masha, friday + 5), ("absence", school.masha, friday), ("homework", school.egor, friday + 5),
                ("absence", school.egor, friday), ("homework", .v7(), friday + 5),
            ]
            let query: String = asked.map { "part=\($0.part)&child=\($0.child.text)&day=\($0.day.iso)&" }.joined()
            let cases: [(grant: Guardianship, served: [Int])] = [
                (Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true), [0, 1, 2, 3]),
                (Guardianship(childID: school.masha, topics: [.diary], isPrimary: true), [0, 2, 3]),
                (Guardianship(childID: school.masha, topics: [.attendance], isPrimary: true), [1, 2, 3]),
                (Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: false), [2, 3]),
                (Guardianship(childID: school.masha, topics: Topic.allCases, isPrimary: true, until: friday - 1), [2, 3]),
                (Guardianship(childID: .v7(), topics: Topic.allCases, isPrimary: true), [2, 3]),
            ]
            for (grant, served) in cases {
                let son: Guardianship = Guardianship(childID: school.egor, topics: Topic.allCases, isPrimary: true)
                let rights: RightsChanged = RightsChanged(personID: .v7(), version: 1, roles: [], children: [grant, son])
                try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                let parent: Browser = try await school.reader(rights.personID, client, kids: [school.masha, school.egor])
                let body: String = try await parent.get("/journal/family-in-short?" + query).body
                var expected: [String?] = asked.map { _ in nil }
                for index in served {
                    let (part, child, day): (String, UUID, Day) = asked[index]
                    expected[index] = try await parent.get("/journal/children/\(child.text)/\(part)-in-short?day=\(day.iso)").body
                }
                try expectEqual(JSONDecoder().decode([String?].self, from: Data(body.utf8)), expected)
                expect(body.contains("§ 13") && body.contains("болеет") == served.contains(1))
            }
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            for wrong in [query + "part=absence", query + "part=absence&child=1&day=2", String(repeating: query, count: 7)] {
                try await expectEqual(mother.get("/journal/family-in-short?" + wrong).status, .badRequest)
            }
        }
    }

    @Test("BY-06, BY-10: diary and fragment show it with its meals, to each reader within his topics and without its words") func shown()
        async throws
    {
        try await school.story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let id = try await send(mother)
            func hear(_ version: Int64, isSaved: Bool) async throws {
                let lunch = [CancelledMeal(day: friday, meal: "lunch", price: Money(kopecks: 8_000))]
                let meals = MealsCancelled(
                    noteID: id, version: version, personID: school.masha, schoolID: school.school, at: School.noon, day: friday,
                    saved: isSaved ? lunch : [], late: isSaved ? [] : lunch)
                try await school.database.transaction { try NoteMeals.remember(Received(meals), in: $0) }
            }
            let short = "\(page)-in-short?week=2026-11-18"
            try await hear(1, isSaved: false)
            try await expect(mother.get(short).body.contains("платить нужно только за то, что ребёнок съест"))
            try await hear(2, isSaved: true)
            try await hear(1, isSaved: false)
            for address in [school.diary, short] {
                let seen = try await mother.get(address).body
                #expect(seen.contains("болеет, сегодня") && seen.contains("отменено, деньги не спишутся"), "\(address)")
                for wrong in ["кашель-7", "[[", "{{"] { #expect(!seen.contains(wrong)) }
            }
            try await expect(!mother.get("\(page)-in-short?day=2026-11-18").body.contains("болеет"))
            let masha = try await school.reader(school.masha, client, isPupil: true)
            try await expect(!masha.get(school.diary).body.contains("болеет"))
            try await expectEqual(masha.get(short).status, .notFound)

            for (version, topics) in [(2, [.diary, .attendance]), (3, [.diary, .meals])] as [(Int64, [Topic])] {
                let grant = Guardianship(childID: school.masha, topics: topics, isPrimary: false, until: nil)
                let rights = RightsChanged(personID: school.otherMother, version: version, roles: [], children: [grant], ended: false)
                try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                let aunt = try await school.reader(school.otherMother, client, kids: [school.masha])
                for address in [school.diary, short, page] {
                    let seen = try await aunt.get(address).body
                    expect(
                        seen.contains("болеет") == topics.contains(.attendance) && !seen.contains("не спишутся"), "\(topics) \(address)")
                }
            }

            try await school.database.execute(
                """
                insert into meal_cut_off (menu_id, school_id, day, order_until, version, ended)
                values (\(UUID.v7()), \(school.school), \(friday), \(School.noon - 3600), 1, false)
                """)
            try await expect(mother.get(page).body.contains("останется отменённым"))
            _ = try await mother.post("\(page)/\(id.text)/withdrawal")
            try await expect(mother.get(page).body.contains("остаётся отменённым"))
            try await expect(!mother.get(school.diary).body.contains("болеет"))
        }
    }

    @Test("the list of classes and the class's page count the same pupils as absent") func oneCount() async throws {
        try await school.story { [self] client in
            let other = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 8, letter: "А", ended: false)
            try await school.database.transaction { try Directory.apply([Told(other)], in: $0) }
            let director = try await school.reader(school.director, client)
            func expectPage(_ words: String) async throws {
                for address in ["/journal/my-class", "/journal/classes/\(school.schoolClass.text)/today"] {
                    try await expect(director.get(address).body.contains(words), "\(address): \(words)")
                }
            }
            // The note counts before any lesson is written down.
            _ = try await send(try await school.reader(school.mother, client, kids: [school.masha]))
            try await expectPage("отсутствует 1 ученик<")
            _ = try await school.reader(school.biologist, client).post(school.lesson, [cell: "б", "cell-\(school.egor.text)": "н"])
            try await expectPage("отсутствуют 2 ученика, причина неизвестна: 1<")
        }
    }
}
