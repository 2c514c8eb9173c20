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

@Suite("Another school", .database(JournalService.migrations)) struct OtherSchoolTests {
    private let school = School()
    private let other = (school: UUID.v7(), schoolClass: UUID.v7(), head: UUID.v7())
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var otherRoot: String { "/journal/schools/\(other.school.text)" }

    private func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await school.open()
        try await school.database.transaction { [other] tx in
            let named = SchoolChanged(
                schoolID: other.school, version: 1, name: "Другая", timeZone: "Europe/Moscow", modules: [], contacts: [])
            try Directory.apply([Told(named)], in: tx)
            try Directory.apply(
                [Told(ClassChanged(classID: other.schoolClass, schoolID: other.school, version: 1, grade: 7, letter: "А"))], in: tx)
            let head = PersonChanged(
                personID: other.head, version: 1, name: PersonName(surname: "Соседова", given: "Вера"), gender: .female, accent: .sea,
                schoolID: other.school, isPupil: false)
            try Directory.apply([Told(head)], in: tx)
        }
        try await move(other.head, as: .deputyHead)
        try await school.serve(tell)
    }

    /// He works at the other school from now on, and nowhere else.
    private func move(_ person: UUID, as role: Role) async throws {
        let rights = RightsChanged(personID: person, version: 2, roles: [RoleHeld(schoolID: other.school, role: role)], children: [])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
    }

    private func lesson(_ id: UUID, of group: UUID, by teacher: UUID, on day: String = "2026-11-20") -> [String: String] {
        ["id": id.text, "group": group.text, "subject": "Физика", "teacher": teacher.text, "day": day, "number": "2", "anyway": "1"]
    }

    @Test("LS-6: the token of the form that adds a lesson reaches no lesson of another school") func addedLesson() async throws {
        try await story { [self] client in
            let written = try await school.reader(school.biologist, client).post(school.lesson, ["topic": "Клетка", "was-topic": ""])
            expectEqual(written.status, .seeOther)
            let own = lesson(.v7(), of: school.schoolClass, by: school.stranger)
            try await expectEqual(school.reader(school.director, client).post("\(root)/substitutions", own).status, .seeOther)
            func kept() async throws -> [String] {
                try await school.database.rows(
                    """
                    select l::text from lesson l where school_id = \(school.school)
                    union all select c::text from lesson_change c where school_id = \(school.school) order by 1
                    """, as: String.self)
            }
            let before = try await kept()
            let ids = try await school.database.rows("select id from lesson union all select lesson_id from lesson_change", as: UUID.self)
            expectEqual(ids.count, 2)
            let head = try await school.reader(other.head, client)
            for id in ids {
                let form = lesson(id, of: other.schoolClass, by: other.head, on: "2026-11-17")
                try await expectEqual(head.get("/journal/lessons/\(id.text)").status, .notFound)
                try await expectEqual(head.post("\(otherRoot)/substitutions", form).status, .seeOther)
                // As his token it names the lesson that he has added.
                let page = try await head.get("/journal/lessons/\(id.text).json")
                expect(page.status == .ok && page.body.contains("«А»"))
                #expect(!page.body.contains("Клетка") && !page.body.contains(school.masha.text))
            }
            let byToken = "/journal/lessons/\(own["id"] ?? "").json"
            try await expect(school.reader(school.stranger, client).get(byToken).body.contains(school.masha.text))
            try await expectEqual(head.get(byToken).status, .notFound)
            try await expectEqual(kept(), before)
        }
    }

    @Test("a club is founded once, and under no identifier that was sent") func club() async throws {
        try await story { [self] client in
            let head = try await school.reader(other.head, client)
            let form = ["id": school.school.text, "kind": "club", "title": "Кружок", "subject": "Шахматы"]
            let page = try #require(try await head.post("\(otherRoot)/groups", form).location)
            try await expectEqual(head.post("\(otherRoot)/groups", form).location, page)
            try await expectEqual(head.get(page).status, .ok)
            let id = school.school
            let taken = try await school.database.read { try Directory.group(id, in: $0) }
            expectNil(taken)
        }
    }

    @Test("LS-3, LS-6, TI-2: nobody is made a teacher who works at another school, or has left for it") func teachers() async throws {
        try await story { [self] client in
            let director = try await school.reader(school.director, client)
            let groups = "/journal/classes/\(school.schoolClass.text)"
            let division = ["subject": "Труд", "count": "2", "deal": FirstDeal.bySurname.rawValue, "from": "2026-11-20"]
            try await expectEqual(director.post("\(groups)/divisions", division).status, .seeOther)
            let half = try #require(
                try await school.database.rows("select id from study_group where kind = 'subgroup'", as: UUID.self).first)
            let absence = try await director.post("\(root)/absent-teachers", ["teacher": school.biologist.text, "from": "2026-11-20"])
            let held = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-20")), number: 3, groupID: nil).lessonID
            // The timetable names her still.
            try await move(school.classTeacher, as: .subjectTeacher)
            for (teacher, status) in [(other.head, 422), (school.classTeacher, 422), (school.masha, 422), (school.stranger, 303)] {
                let forms: [(String, [String: String])] = [
                    ("\(groups)/groups", ["subject": "Труд", "from": "2026-11-20", "teacher-\(half.text)": teacher.text]),
                    (absence.location ?? "", ["do-\(held.text)": "teacher-\(teacher.text)"]),
                    ("\(root)/substitutions", lesson(.v7(), of: school.schoolClass, by: teacher)),
                ]
                for (path, form) in forms { try await expectEqual(director.post(path, form).status.code, status, "\(path)") }
            }
            let teacher = NameIndex.Name(kind: .teacher, text: "Иванова")
            let schoolClass = NameIndex.Name(kind: .schoolClass, text: "7-й")
            let names = try await school.database.transaction { [school, other] tx -> NameIndex in
                try NameIndex.say([teacher: other.head.text, schoolClass: other.schoolClass.text], school: school.school, in: tx)
                return try NameIndex(school.school, in: tx)
            }
            expect(names.teacher(teacher.text) == .unknown && names.schoolClass(schoolClass.text) == .unknown)
            #expect(names.can(teacher, mean: school.stranger.text) && names.can(schoolClass, mean: school.schoolClass.text))
        }
    }

    @Test("BY-10: whoever has left for another school has no lesson, course or group of this one") func left() async throws {
        try await story { [self] client in
            let director = try await school.reader(school.director, client)
            let added = lesson(.v7(), of: school.schoolClass, by: school.biologist)
            try await expectEqual(director.post("\(root)/substitutions", added).status, .seeOther)
            let id = try #require(try await school.database.rows("select held_id from lesson_change", as: UUID.self).first)
            let course = [
                "title": "Шахматы", "kind": "elective", "about": "", "teacher": school.biologist.text, "times": "сб 18:00–19:00",
                "smallest": "1", "largest": "9", "first": "2026-12-11", "last": "2026-12-27", "opens": "2026-11-19", "opens-time": "09:00",
                "closes": "2026-12-04", "closes-time": "20:00",
            ]
            let offer = try #require(try await director.post("\(root)/course-offers", course).location)
            let teacher = try await school.reader(school.biologist, client)
            let today = SchoolZone.moscow.day(of: School.noon)
            for isHere in [true, false] {
                if !isHere { try await move(school.biologist, as: .subjectTeacher) }
                let status: HTTPResponse.Status = isHere ? .ok : .notFound
                for path in ["/journal/lessons/\(id.text)", offer] { try await expectEqual(teacher.get(path).status, status, "\(path)") }
                try await expectEqual(teacher.get("/journal/course-offers").body.contains(offer), isHere)
                let saved = try await teacher.post("/journal/lessons/\(id.text)", ["topic": "Свет", "was-topic": ""])
                expectEqual(saved.status, isHere ? .seeOther : .notFound)
                let (groups, named) = try await school.database.read { [school] tx in
                    (
                        try Directory.groups(taughtBy: school.biologist, on: today, in: tx),
                        try Directory.teachers(ofPlace: school.schoolClass, on: today, in: tx).map(\.personID)
                    )
                }
                expect(groups.isEmpty != isHere && named.contains(school.biologist) == isHere)
            }
        }
    }
}
