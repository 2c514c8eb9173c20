import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Service
import Support
import Testing
import Web

@testable import Journal
@testable import JournalCore
@testable import Postgres

/// Today is Friday, 20 November 2026; the quarter lasts from 2 November to 28 December.
@Suite("Results by a subject's kind and a pupil's curriculum", .serialized, .database(JournalService.migrations)) struct SubjectKindsTests {
    private let school: School = School()
    private let course: UUID = .v7()
    private let ranks: RecentStandings = RecentStandings()
    private let today: Day = SchoolZone.moscow.day(of: School.noon)
    private var home: String { "/journal/classes/\(school.schoolClass.text)" }
    private var ofCourse: String { "/journal/groups/\(course.text)/results" }
    private var masha: String { "cell-\(school.masha.text)" }

    private struct Sheet: Decodable {
        struct Row: Decodable {
            let proposal: String
            let missed: String
        }

        let rows: [Row]
    }

    /// What the class's results come to a week before the quarter ends.
    private struct Outcome: Sendable, Equatable {
        /// Masha's averages on her report card, in hundredths; 0 for a listed subject without one.
        let card: [String: Int]
        let missing: [String: Int]
        let atRisk: Set<UUID>
    }

    /// Returns the rows of Egor and Masha, as far as they are listed.
    private func rows(_ reader: Browser, _ address: String? = nil) async throws -> [Sheet.Row] {
        let seen: Browser.Seen = try await reader.get(address ?? home + "/results" + School.biology, accept: "application/json")
        return try JSONDecoder().decode(Sheet.self, from: Data(seen.body.utf8)).rows
    }

    /// Writes a mark or «н» on each day from 9 November on.
    private func give(_ values: String, to pupil: UUID, _ subject: String = "Биология", in group: UUID? = nil) async throws {
        try await school.database.transaction { tx in
            for (index, value) in values.split(separator: " ").map(String.init).enumerated() {
                let key: LessonKey = LessonKey(
                    classID: group ?? school.schoolClass, day: today - 11 + index, number: group == nil ? 2 : ClubLessons.number)
                let entry: SQL = "\(UUID.v7()), \(key.lessonID), \(pupil), \(School.noon - 60)"
                try tx.execute(
                    """
                    insert into lesson (id, school_id, class_id, day, number, subject)
                    values (\(key.lessonID), \(school.school), \(key.classID), \(key.day), \(key.number), \(subject)) on conflict do nothing
                    """)
                try tx.execute(
                    value == "н"
                        ? "insert into attendance (id, lesson_id, person_id, noted_at, state) values (\(entry), 'absent')"
                        : "insert into mark (id, lesson_id, person_id, given_at, value, given_by_name) values (\(entry), \(value), '')")
            }
        }
    }

    private func foundCourse(_ subject: String) async throws {
        try await school.database.transaction { tx in
            _ = try StudyGroups.found(course, .course, "Профиль", subject, classes: [], school: school.school, in: tx)
            _ = try GroupPeople.appoint(school.stranger, course, teaching: subject, from: nil, in: tx)
            for pupil in [school.masha, school.egor] { _ = try GroupPeople.join(pupil, course, from: today - 18, in: tx) }
            try GroupStates.changed([course], in: tx)
        }
    }

    /// Changes Masha's curriculum from 10 November on.
    private func take(_ subject: String, in group: UUID?) async throws {
        let way: StudyWay = group == nil ? .notStudied : .inGroup
        try await school.database.execute(
            """
            insert into own_subject (school_id, person_id, class_id, subject, way, group_id, from_on, until_on)
            values (\(school.school), \(school.masha), \(school.schoolClass), \(subject), \(way.rawValue), \(group), '2026-11-10',
                '2027-05-31')
            """)
    }

    /// Also holds the published averages and the cached ranks to the report card.
    private func outcome() async throws -> Outcome {
        try await PublishAverages(context: JobContext(school.database, school.outbox)).round(at: School.noon)
        _ = try await SumMarks(context: JobContext(school.database, school.outbox)).round(at: School.noon)
        let (found, copies): (Outcome, [[Int]]) = try await school.database.read { tx in
            let late: Day = today + 31
            guard let record = try Directory.schoolClass(school.schoolClass, in: tx) else { throw Problem.notFound }
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
            let card: ReportCard = try ReportCard(of: school.masha, period: nil, today: late, in: tx)
            let books: SchoolGradebooks = try SchoolGradebooks(timetable, [record], today: late, in: tx)
            let risks: TermRisks = try TermRisks.of([school.masha, school.egor], in: record, timetable.calendar, today: late, in: tx)
            let told: AveragesChanged? = try PublishAverages.page(KeysetPage(limit: 10), in: tx).first { $0.personID == school.masha }
            let weeks: StandingWeeks = try ranks.weeks(
                of: [record.id], school: school.school, from: today - 18, to: today, at: School.noon, in: tx)
            let found: Outcome = Outcome(
                card: Dictionary(card.subjects.map { ($0.name, $0.average.hundredths ?? 0) }) { $1 },
                missing: Dictionary(books.all.filter { $0.missing > 0 }.map { ($0.part?.title ?? $0.subject, $0.missing) }) { $0 + $1 },
                atRisk: Set(risks.byPupil.keys))
            let ranked: [Int] = [weeks.pupils[school.masha]?.all.hundredths].compactMap(\.self)
            return (found, [told?.averages.compactMap(\.steps.last?.hundredths) ?? [], ranked])
        }
        for copy in copies { expectEqual(copy, found.card.values.filter { $0 > 0 }) }
        return found
    }

    @Test("FM-3, AB-7: four passes give «зач», and the subject's teacher enters a release that gives «осв»") func passes() async throws {
        try await school.story { client in
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await give("зач зач зач зач", to: school.masha)
            try await expectEqual(rows(teacher).map(\.proposal), ["н/а", "зач"])
            try await expectEqual(outcome().atRisk, [school.egor])
            let form: [String: String] = ["pupil": school.egor.text, "subject": "Биология", "from": "2026-09-01", "until": "2027-05-31"]
            try await expectEqual(school.reader(school.stranger, client).post(home + "/releases", form).status, .notFound)
            try await expectEqual(teacher.post(home + "/releases", form).status, .seeOther)
            try await expectEqual(outcome().atRisk, [])
            let card: String = "/journal/children/\(school.egor.text)/results"
            try await expect(school.reader(school.director, client).plainPage(card).contains("освобождение до 31 мая"))
            try await expect(teacher.plainPage(home + "/results" + School.biology).contains("placeholder=\"зач?\""))
            let stale = try await teacher.post(
                home + "/results", ["subject": "Биология", "fill": "1", "seen-cell-\(school.egor.text)": ""])
            expect(stale.status == .unprocessableContent && stale.body.contains("теперь предлагается осв"))
            try await expectEqual(teacher.post(home + "/results", ["subject": "Биология", "fill": "1"]).status, .seeOther)
            try await expectEqual(rows(teacher, home + "/results" + School.biology + "&part=year").map(\.proposal), ["осв", "зач"])
            let page: String = try await teacher.get(home + "/releases").body
            let ending: Substring = try #require(page.firstMatch(of: /action="([^"]+\/end)"/)?.output.1)
            try await expectEqual(teacher.post(String(ending), ["mistake": "1"]).status, .seeOther)
            try await expectEqual(school.database.rows("select count(*) from lesson_release", as: Int.self), [0])
            let ethics: String = Routes.address("/journal/classes/{class}/results", school.schoolClass, query: ["subject": "ОРКСЭ"])
            try await expectEqual(rows(school.reader(school.director, client), ethics).map(\.proposal), ["", ""])
        }
    }

    @Test("FM-3: a pupil who has just been admitted is not at risk for too few marks") func newcomer() async throws {
        try await school.open()
        try await give("5 5 5", to: school.masha)
        for (days, expected) in [(31, Set<UUID>()), (18, []), (17, [school.egor])] {
            try await school.database.execute("update directory_stay set from_on = \(today + days) where person_id = \(school.egor)")
            try await expectEqual(outcome().atRisk, expected)
        }
    }

    @Test("AF-1, AF-3: proposals, averages, risks and debts follow the school's setting, from its year on") func settings() async throws {
        try await school.story { client in
            let head: Browser = try await school.reader(school.director, client)
            let address: String = SchoolSubjects.address(school.school)
            func set(_ kind: String, _ year: Int = 2026) async throws -> HTTPResponse.Status {
                try await head.post(address, ["subject": "Биология", "year": "\(year)", "grade-7": kind]).status
            }
            try await give("2 2 2", to: school.masha)
            try await expectEqual(head.post(home + "/results", ["subject": "Биология", "part": "year", masha: "2"]).status, .seeOther)
            let before: Outcome = try await outcome()
            expect(before.card["Биология"] == 200 && before.atRisk.count == 2)
            try await expectEqual(
                [set("pass", 2025), set("x"), set("pass", 2027)], [.unprocessableContent, .unprocessableContent, .seeOther])
            try await expectEqual(outcome(), before)
            for (kind, proposals) in [("pass", ["зач", "незач"]), ("ungraded", ["", ""]), ("extracurricular", ["зач", ""])] {
                try await expectEqual(set(kind), .seeOther)
                try await expectEqual(rows(head).map(\.proposal), proposals)
                let missing: [String: Int] = kind == "pass" ? before.missing : ["История": 2]
                try await expectEqual(outcome(), Outcome(card: ["Биология": 0, "История": 0], missing: missing, atRisk: []))
                try await expectEqual(head.post(home + "/results", ["subject": "Биология", masha: "5 так"]).status, .unprocessableContent)
                let debts: [Int] = try await school.database.read { tx in
                    let timetable: SchoolTimetable = try SchoolTimetable.of(school: school.school, in: tx)
                    let year: YearResults = try YearResults(of: 2026, timetable, today: today, in: tx)
                    return [
                        year.standings.flatMap(\.debts).count, try Debt.of([school.masha], timetable.calendar, today: today, in: tx).count,
                    ]
                }
                expectEqual(debts, kind == "pass" ? [1, 1] : [0, 0])
            }
            try await expect(head.get(address).body.contains("Внеурочная, с зачётом"))
            try await expect(head.get(address + School.biology).body.contains("value=\"extracurricular\" selected"))
            try await expectEqual(set("marks"), .seeOther)
            try await expectEqual(outcome(), before)
        }
    }

    @Test("HM-8: a course counts from the day on which it is a pupil's subject, and its teacher sets the result") func own() async throws {
        try await school.story { client in
            try await foundCourse("Биология")
            try await give("2 5 5 н 5", to: school.masha, in: course)
            try await give("2 2 2", to: school.egor, in: course)
            try await give("4 4 4", to: school.egor)
            try await give("н н н н", to: school.masha)
            let before: Outcome = Outcome(
                card: ["Биология": 0, "История": 0], missing: ["Биология": 2, "История": 2], atRisk: [school.masha])
            try await expectEqual(outcome(), before)
            try await take("Биология", in: course)
            try await take("История", in: nil)
            try await expectEqual(
                outcome(), Outcome(card: ["Биология": 500], missing: ["Биология": 1, "История": 1, "Профиль": 1], atRisk: []))
            let teacher: Browser = try await school.reader(school.stranger, client)
            let biologist: Browser = try await school.reader(school.biologist, client)
            try await expectEqual(rows(teacher, ofCourse).flatMap { [$0.proposal, $0.missed] }, ["5", "2 из 5"])
            try await expectEqual(rows(biologist).map(\.proposal), ["4", ""])
            try await expectEqual(biologist.post(home + "/results", ["subject": "Биология", masha: "3"]).status, .unprocessableContent)
            try await expectEqual(teacher.post(ofCourse, ["fill": "1", "cell-\(school.egor.text)": "2"]).status, .seeOther)
            try await expectEqual(school.database.rows("select subject || value from result", as: String.self), ["Биология5"])
            let head: Browser = try await school.reader(school.director, client)
            let report: ReportAddress = ReportAddress(
                school: school.school, level: .schoolClass(school.schoolClass), year: 2026, part: .period(1))
            try await expect(head.get(report.page(SheetReport.self)).body.contains("5,00"))
            let hers: ReportAddress = ReportAddress(
                school: school.school, level: .own, year: 2026, part: .period(1), filter: ReportFilter(list: SubjectFigures.list))
            let averages: String = try await teacher.get(hers.page(AveragesReport.self)).body
            expect(averages.contains("5,00") && averages.contains("Белова") && !averages.contains("Агапов"))
            try await expectEqual(teacher.post(ofCourse, [masha: "", "was-" + masha: "5"]).status, .seeOther)
            try await school.database.execute("delete from own_subject")
            try await expectEqual(outcome(), before)
        }
    }

    @Test("AF-3: a course gives «зачтено» or nothing, until it becomes one pupil's profile subject") func extracurricular() async throws {
        try await school.story { client in
            try await foundCourse("Право")
            try await give("5 4 4 4", to: school.masha, "Право", in: course)
            try await give("н н н", to: school.egor, "Право", in: course)
            let teacher: Browser = try await school.reader(school.stranger, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let card: String = "/journal/children/\(school.masha.text)/results"
            try await expectEqual(rows(teacher, ofCourse).map(\.proposal), ["", "зач"])
            try await expectEqual(teacher.post(ofCourse, [masha: "5"]).status, .unprocessableContent)
            for (form, isPassed) in [([masha: "Зачтено"], true), ([masha: "", "was-" + masha: "зач"], false), (["fill": "1"], true)] {
                try await expectEqual(teacher.post(ofCourse, form).status, .seeOther)
                try await expectEqual(mother.get(card).body.contains("зачтено"), isPassed)
            }
            try await expectEqual(outcome().card, ["Биология": 0, "История": 0])
            try await take("Право", in: course)
            try await expectEqual(
                outcome(),
                Outcome(
                    card: ["Биология": 0, "История": 0, "Право": 400], missing: ["Биология": 2, "История": 2, "Профиль": 1], atRisk: []))
        }
    }
}

private let beforeSettings: [Migrations] = JournalService.migrations.map { series in
    guard series.name == "journal" else { return series }
    return Migrations(series.name, files: series.files.filter { $0.number < 1100 }.map { ($0.name, $0.text) })
}

@Suite("Subjects of before", .database(beforeSettings)) struct SubjectSettingsUpgradeTests {
    @Test("a subject that has marks keeps them, whatever its name") func marked() async throws {
        let school: UUID = .v7()
        let home: UUID = .v7()
        let migration: String = try #require(JournalService.migrations.flatMap(\.files).first { $0.name.contains("subject-settings") }).text
        let settings: SubjectSettings = try await TestDatabase.current.database.transaction { tx in
            try Directory.apply(
                [Told(ClassChanged(classID: home, schoolID: school, version: 1, grade: 4, letter: "А", ended: false))], in: tx)
            try tx.execute(
                """
                insert into lesson (id, school_id, class_id, day, number, subject)
                select gen_random_uuid(), \(school), \(home), '2026-02-02', 1, unnest(array['Факультатив', 'ОРКСЭ'])
                """)
            try tx.execute(
                """
                insert into mark (id, lesson_id, person_id, value, given_by_name, given_at)
                select id, id, id, case subject when 'ОРКСЭ' then 'зач' else '5' end, '', now() from lesson
                """)
            try tx.script(migration)
            return try SubjectSettings.read(school: school, taught: [], in: tx)
        }
        expectEqual(["Факультатив", "ОРКСЭ"].map { settings.kind(of: $0, grade: 4, year: 2025) }, [.marked, .ungraded])
        expectEqual(settings.kind(of: "Факультатив", grade: 5, year: 2025), .ungraded)
    }
}
