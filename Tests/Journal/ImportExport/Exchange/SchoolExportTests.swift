import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Postgres
import Service
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The school's data out and in", .serialized, .database(JournalService.migrations)) struct SchoolExportTests {
    private let school = School()

    private var page: String { "/journal/schools/\(school.school.text)/export" }
    private var round: ExportRound { ExportRound(context: JobContext(school.database, school.outbox)) }

    private func text(_ name: String, in zip: Data) throws -> String {
        String(decoding: try #require(try Archive(zip)?.content(of: name), "\(name)"), as: UTF8.self)
    }

    @Test("AF-1: an exported group is loaded with its purpose, and an individual one is left to the curriculum")
    func purposes() async throws {
        try await school.story { client in
            let groups: [GroupPurpose: UUID] = [.extendedDay: .v7(), .individual: .v7()]
            try await school.database.transaction { tx in
                for (purpose, id) in groups {
                    _ = try StudyGroups.found(id, .course, purpose.rawValue, "Чтение", classes: [], school: school.school, in: tx)
                    try purpose.set(for: id, in: tx)
                    _ = try GroupPeople.join(school.masha, id, from: School.today, in: tx)
                    try GroupStates.changed([id], in: tx)
                }
            }
            let head: Browser = try await school.reader(school.director, client)
            _ = try await head.post(page, ["year": "2026", "marks": "yes"])
            try await expectEqual(round.round(at: School.noon), 1)
            let zip: Data = try await head.bytes(page + "/oneroster.zip")
            try await school.database.transaction { tx in
                for id in groups.values { try StudyGroups.close(id, on: School.today, in: tx) }
            }
            let door: String = "/journal/schools/\(school.school.text)/group-lists"
            let preview: String = try #require(try await head.post(door, [:], file: "file", named: "school.zip", zip).location)
            try await expectEqual(head.post(preview).status, .seeOther)
            let loaded: SQL = "select coalesce(purpose, '') from study_group where kind = 'course' and not ended"
            try await expectEqual(school.database.rows(loaded, as: String.self), ["extendedDay"])
        }
    }

    @Test("EX-3: the head asks, a process that died is taken over, every download is logged, and the files go after three days")
    func export() async throws {
        try await school.story { client in
            let teacher = try await school.reader(school.biologist, client)
            let head = try await school.reader(school.director, client)
            let form = ["topic": "Листья", "homework": "§ 13", "cell-\(school.masha.text)": "5", "cell-\(school.egor.text)": "н"]
            try await expectEqual(teacher.post(school.lesson, form).status, .seeOther)
            try await school.database.execute("update lesson set tenths = 15")
            try await school.database.execute(
                """
                insert into owed_mark (lesson_id, person_id, place, due_on, noted_by_name, noted_at)
                select id, \(school.egor), 1, '2026-11-27', 'Ветрова', now() from lesson
                """)
            let hours = [
                "class": school.schoolClass.text, "weekday": "5", "first": "2026-11-02", "shift": "2", "from-4": "14:00", "to-4": "14:35",
            ]
            _ = try await head.post("/journal/schools/\(school.school.text)/school-year/class-hours", hours)
            try await expectEqual(teacher.post(page, ["year": "2026", "marks": "yes"]).status, .notFound)
            try await expectEqual(head.post(page, ["year": "2031", "marks": "yes"]).status, .unprocessableContent)
            for _ in 1...2 { try await expectEqual(head.post(page, ["year": "2026", "marks": "yes"]).location, page) }
            try await expect(head.get(page).body.contains("<progress"))
            try await expectEqual(head.get(page + "/oneroster.zip").status, .notFound)

            try await school.database.execute("update school_export set attempts = 1, seen_at = now()")
            try await expectEqual(round.round(at: School.noon), 0, "another process is at work")
            try await school.database.execute("update school_export set seen_at = now() - interval '1 minute'")
            try await expectEqual(round.round(at: School.noon), 1)
            let ready = try await head.get(page).body
            expect(ready.contains("оценок: 1") && !ready.contains("<progress") && !ready.contains("[["))

            let roster = try await head.bytes(page + "/oneroster.zip")
            let tables = try await head.bytes(page + "/tables.zip")
            try expect(text("results.csv", in: roster).contains("\(school.masha.text),fully graded,5,2026-11-20"))
            let users = try text("users.csv", in: roster)
            #expect(users.contains(school.mother.text) && !users.contains(school.otherMother.text))
            try expect(text("lessons.csv", in: tables).contains("7Б;;Биология;2026-11-20;3;Листья;§ 13"))
            #expect(ready.contains("Что не выгружается и почему") && ready.contains("Очереди, уведомления, счётчики"))
            try expect(text("classes.csv", in: roster).contains(/,7Б,07,[0-9a-f-]+,,homeroom,/))
            try expect(text("academicSessions.csv", in: roster).contains("2026-11-02,2026-12-29"))
            try expect(text("demographics.csv", in: roster).contains(school.masha.text))
            let owed: String = try text("owed-marks.csv", in: tables)
            #expect(owed.contains(/Агапов Егор[^;]*;7Б;;Биология;2026-11-20;3;[^;]*;2026-11-27;Ветрова;/))
            try expect(text("README.txt", in: tables).contains("study-contracts.csv"))
            try expect(text("marks.csv", in: tables).contains(#";5;"1,5";да;"#))
            try expect(text("absences.csv", in: tables).contains("Агапов Егор"))
            try expect(text("timetable.csv", in: tables).contains("7Б;;5;3;Биология;Ветрова Анна;12;1;2;"))
            try expect(text("class-hours.csv", in: tables).contains("7Б;2026-11-02;;5;2;4. 14:00–14:35"))
            try expect(text("calendar.csv", in: tables).contains("2026-11-02;2026-12-28;период;2-я четверть"))
            try await expectEqual(school.database.rows("select count(*) from outbox where type = \(RecordExport.name)", as: Int.self), [2])

            try await expectEqual(round.round(at: School.noon + SchoolExport.life + 3600), 1)
            try await expectEqual(school.database.rows("select count(*) from school_export_piece", as: Int.self), [0])
        }
    }

    @Test("EX-3: an export that keeps failing says so, and can be asked for again") func failing() async throws {
        try await school.story { client in
            let head = try await school.reader(school.director, client)
            _ = try await head.post(page, ["year": "2026", "marks": "no"])
            try await school.database.execute("update school_export set attempts = \(ExportRound.maximumAttempts)")
            try await expectEqual(round.round(at: School.noon), 0)
            try await expect(head.get(page).body.contains("notice--alarm"))
            _ = try await head.post(page, ["year": "2026", "marks": "no"])
            try await expectEqual(round.round(at: School.noon), 1)
            expectEqual(Archive(try await head.bytes(page + "/tables.zip"))?.contains("marks.csv"), false)
            expectEqual(Archive(try await head.bytes(page + "/tables.zip"))?.contains("debts.csv"), false)
        }
    }

    @Test("EX-3, EX-6: another system's classes become a class's subject and subgroups, once, and a stranger's number places nobody")
    func groups() async throws {
        let files = [
            "manifest.csv": "propertyName,value\noneroster.version,1.1\n", "courses.csv": "sourcedId,title\nm,Алгебра\ne,Английский язык\n",
            "classes.csv": "sourcedId,title,courseSourcedId\nm,Алгебра,m\ne1,Первая,e\ne2,Вторая,e\n",
            "users.csv": """
            sourcedId,role,givenName,familyName,identifier
            a,student,Маша,Белова,P1
            b,student,Егор,Агапов,P2
            c,student,Ян,Лосев,P9
            t,teacher,Инна,Чужих,S3
            u,teacher,Нина,Орлова,S1
            """,
            "enrollments.csv": """
            sourcedId,classSourcedId,userSourcedId,role
            1,m,a,student
            2,m,b,student
            3,m,t,teacher
            4,e1,a,student
            5,e1,t,teacher
            6,e2,b,student
            7,e2,c,student
            8,e2,u,teacher
            """,
        ]
        let zip = try await ZipWriter.zip(files.map { ($0.key, Data($0.value.utf8)) })
        try await school.story { client in
            let head = try await school.reader(school.director, client)
            let door = "/journal/schools/\(school.school.text)/group-lists"
            func there() async throws -> [String] {
                let rows: [String] = try await school.database.rows(
                    """
                    select g.title || ' ' || t.subject from study_group g join study_group_teacher t on t.group_id = g.id where not t.by_timetable
                    union all select g.title || ' ' || g.kind from study_group g join study_group_member m on m.group_id = g.id
                    """, as: String.self)
                return rows.sorted()
            }
            let preview = try #require(try await head.post(door, [:], file: "file", named: "school.zip", zip).location)
            let shown = try await head.get(preview).body
            #expect(shown.contains("Лосев Ян") && shown.contains("другого человека: Ветрова Анна"))
            try await expectEqual(there(), [])
            try await expectEqual(head.post(preview).status, .seeOther)
            try await expectEqual(there(), ["7Б Алгебра", "Вторая subgroup", "Первая subgroup", "Первая Английский язык"])
            let again = try #require(try await head.post(door, [:], file: "file", named: "school.zip", zip).location)
            try await expect(head.get(again + ".json", accept: "application/json").body.contains("\"mayTake\":false"))
        }
    }
}
