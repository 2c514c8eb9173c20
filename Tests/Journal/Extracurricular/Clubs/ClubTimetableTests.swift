import Events
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Service
import Support
import Tables
import Testing
import Web

@testable import Directory
@testable import Journal
@testable import JournalCore

@Suite("Clubs in diary, timetable and calendar", .serialized, .database(JournalService.migrations)) struct ClubTimetableTests {
    private let palace = Palace()
    private var school: School { palace.school }
    private let chess = UUID.v7()

    /// The clubs of a diary or a timetable, as a program reads them.
    private struct Week: Decodable {
        struct Sign: Decodable { let value: String }
        struct Club: Decodable {
            let title: String?
            let subject: String?
            let detail: String
            let time: String?
            let sign: Sign?
        }
        struct Part: Decodable {
            let date: String
            let afterLessons: [Club]
        }
        let left: [Part]
        let right: [Part]
    }

    /// `18 Шахматы 15:00–16:00`, with the day of the month first.
    private func clubs(_ reader: Browser, _ path: String) async throws -> [String] {
        let week = try JSONDecoder().decode(Week.self, from: Data(try await reader.get(path).body.utf8))
        return (week.left + week.right).flatMap { day in
            day.afterLessons.map { club in
                [String(day.date.prefix { $0.isNumber }), club.title, club.subject, club.time, club.detail, club.sign?.value]
                    .compactMap(\.self).filter { !$0.isEmpty }.joined(separator: " ").replacing("\u{A0}", with: " ")
            }
        }
    }

    /// Masha plays chess from Wednesday, 18 November; the club meets on Mondays, Wednesdays and Saturdays.
    private func story(_ tell: @escaping @Sendable (TestClient) async throws -> Void) async throws {
        try await palace.open()
        let joined = try #require(Day("2026-11-18"))
        try await school.database.transaction { [school, chess] tx in
            _ = try StudyGroups.found(chess, .club, "Шахматы", "Шахматы", classes: [], school: school.school, in: tx)
            _ = try GroupPeople.appoint(school.stranger, chess, teaching: "Шахматы", from: nil, in: tx)
            _ = try GroupPeople.join(school.masha, chess, from: joined, in: tx)
            try GroupStates.changed([chess], in: tx)
        }
        try await school.serve { [school, chess] client in
            let form = ["times": "пн 15:00–16:00, ср 15:00–16:00, сб 11:00–12:00", "room": "21", "from": "2026-11-02"]
            let saved = try await school.reader(school.director, client).post("/journal/groups/\(chess.text)/hours", form)
            expectEqual(saved.status, .seeOther)
            try await tell(client)
        }
    }

    private var diary: String { "\(school.diary).json?week=" }

    @Test("DO-4: a club stands in the diary and the timetable of its members from the day they join, and new hours change no earlier day")
    func members() async throws {
        try await story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let teacher = try await school.reader(school.stranger, client)
            let director = try await school.reader(school.director, client)
            let journal = "/journal/groups/\(chess.text)/journal"
            _ = try await teacher.post("\(journal)/2026-11-18", ["cell-\(school.masha.text)": "5", "topic": "Дебют"])
            _ = try await teacher.post("\(journal)/2026-11-19", ["topic": "Турнир"])
            let week = ["18 Шахматы 15:00–16:00 · Кабинет 21 · Дебют 5", "19 Шахматы Турнир", "21 Шахматы 11:00–12:00 · Кабинет 21"]
            try await expectEqual(clubs(mother, diary + "2026-11-16"), week)
            try await expectEqual(
                clubs(mother, "/journal/timetable.json"),
                [
                    "18 Шахматы 15:00–16:00 И. П. Чужих · 21", "21 Шахматы 11:00–12:00 И. П. Чужих · 21",
                ])
            try await expectEqual(clubs(teacher, "/journal/timetable.json").first, "16 Шахматы 15:00–16:00 21")
            try await expectEqual(clubs(director, "/journal/timetable.json?of=room-21").count, 3)
            try await expectEqual(clubs(director, "/journal/timetable.json?of=class-\(school.schoolClass.text)"), [])
            let egor = try await school.reader(school.egor, client, isPupil: true)
            try await expectEqual(clubs(egor, "/journal/children/\(school.egor.text)/diary.json"), [])
            let group = "/journal/groups/\(chess.text)"
            for (reader, page) in [(mother, school.diary), (mother, "/journal/timetable"), (director, group)] {
                let seen = try await reader.get(page)
                Palace.isWhole(seen)
                #expect(seen.body.contains("11:00–12:00"), "\(page)")
            }

            try await expectEqual(director.post("\(group)/hours", ["times": "ср", "from": "2026-11-23"]).status, .unprocessableContent)
            try await expect(teacher.post("\(group)/hours", ["times": "", "from": "2026-11-23"]).status != .seeOther)
            try await expectEqual(director.post("\(group)/hours", ["times": "чт 14:00-14:45", "from": "2026-11-23"]).status, .seeOther)
            try await expectEqual(clubs(mother, diary + "2026-11-16"), week)
            try await expectEqual(clubs(mother, diary + "2026-11-23"), ["26 Шахматы 14:00–14:45"])
            try await expectEqual(clubs(mother, diary + "2027-01-04"), [], "the holidays")
            let told = try await school.database.rows(
                """
                select day, lessons from class_day where class_id = \(chess) and day >= '2026-11-23' and lessons <> '[]' order by day
                """, as: Day.self, JSON<[LessonSlot]>.self)
            expect(told.map(\.0.iso) == ["2026-11-26"] && told.flatMap(\.1.value).map(\.isClub) == [true])
        }
    }

    @Test("DO-4: clubs are shown to readers of the diary, and an absence from one to readers of attendance") func topics() async throws {
        try await story { [self] client in
            let teacher = try await school.reader(school.stranger, client)
            _ = try await teacher.post("/journal/groups/\(chess.text)/journal/2026-11-18", ["cell-\(school.masha.text)": "н"])
            func relative(_ topics: [Topic]) async throws -> Browser {
                let person = UUID.v7()
                let grant = Guardianship(childID: school.masha, topics: topics, isPrimary: false, until: nil)
                let rights = RightsChanged(personID: person, version: 1, roles: [], children: [grant], ended: false)
                try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
                return try await school.reader(person, client, kids: [school.masha])
            }
            try await expectEqual(clubs(relative([.attendance]), "/journal/timetable.json"), [])
            try await expectEqual(clubs(relative([.diary]), diary + "2026-11-16").first, "18 Шахматы 15:00–16:00 · Кабинет 21")
            try await expectEqual(clubs(relative([.diary, .attendance]), diary + "2026-11-16").first?.hasSuffix("21 н"), true)
        }
    }

    @Test("DO-4: a course and a programme have the hours of their offers; only the programme meets in the holidays")
    func coursesAndProgrammes() async throws {
        try await story { [self] client in
            let offer = UUID.v7()
            let course = UUID.v7()
            let first = try #require(Day("2026-11-01"))
            let times = try #require(WeeklyTime.read("пт 14:00–14:45"))
            try await school.database.transaction { [self] tx in
                _ = try StudyGroups.found(course, .course, "Логика", "Логика", classes: [], school: school.school, in: tx)
                _ = try StudyGroups.found(palace.group, .supplementary, "Роботы", "Роботы", classes: [], school: palace.id, in: tx)
                for group in [course, palace.group] { _ = try GroupPeople.join(school.egor, group, from: first, in: tx) }
                try GroupStates.changed([course, palace.group], in: tx)
                try tx.execute(
                    """
                    insert into course_offer (id, school_id, kind, title, teacher_id, times, smallest, largest, opens_at, closes_at, made_by,
                        made_at)
                    values (\(offer), \(school.school), 'elective', 'Логика', \(school.stranger), \(JSON(times)), 1, 9, '2026-10-01',
                        '2026-10-20', \(school.director), now())
                    """)
                try tx.execute(
                    """
                    insert into course_period (id, offer_id, from_on, until_on, decided_at, group_id)
                    values (\(UUID.v7()), \(offer), '2026-11-16', '2027-01-31', now(), \(course))
                    """)
            }
            let egor = try await school.reader(school.egor, client, isPupil: true)
            let diary = "/journal/children/\(school.egor.text)/diary.json?week="
            try await expectEqual(clubs(egor, diary + "2026-11-09"), ["10 Роботы 16:00–17:30"], "before the course begins")
            try await expectEqual(clubs(egor, diary + "2026-11-16"), ["17 Роботы 16:00–17:30", "20 Логика 14:00–14:45"])
            try await expectEqual(clubs(egor, diary + "2027-01-04"), ["5 Роботы 16:00–17:30"])
            let hours = ["times": "пн 9:00–10:00", "from": "2026-11-23"]
            try await expectEqual(
                school.reader(school.director, client).post("/journal/groups/\(course.text)/hours", hours).status, .conflict)
        }
    }

    @Test("BY-16: an event keeps its UID and gets a higher SEQUENCE with each change, also when it is changed back")
    func sequence() async throws {
        try await story { [self] client in
            let mother = try await school.reader(school.mother, client, kids: [school.masha])
            let director = try await school.reader(school.director, client)
            let made = try await mother.post("/journal/children/\(school.masha.text)/calendar")
            let address = String(try #require(made.body.firstMatch(of: /https:\/\/localhost(\/journal\/calendars\/\w+)/)?.output.1))
            let wednesday = try #require(Day("2026-11-25"))
            let lesson = LessonKey(classID: school.schoolClass, day: wednesday, number: 2).lessonID
            /// The start, sequence and status of an event.
            func event(_ id: UUID) async throws -> String {
                let events = try await Browser(client).get(address).body.components(separatedBy: "BEGIN:VEVENT")
                let lines = try #require(events.first { $0.contains("UID:\(id.text)@") }).components(separatedBy: "\r\n")
                return lines.filter { line in ["DTSTART", "SEQUENCE", "STATUS"].contains(where: line.hasPrefix) }.joined(separator: " ")
            }
            let club = ClubLessons.key(chess, wednesday).lessonID
            let change = "/journal/schools/\(school.school.text)/substitutions"
            try await expectEqual(event(lesson), "DTSTART:20261125T062500Z")
            try await expectEqual(event(club), "DTSTART:20261125T120000Z")
            try await expectEqual(director.post("\(change)/\(wednesday)/\(lesson.text)/cancellation").status, .seeOther)
            for _ in 1...2 { try await expectEqual(event(lesson), "DTSTART:20261125T062500Z SEQUENCE:1 STATUS:CANCELLED") }
            try await expectEqual(director.post("\(change)/\(wednesday)/\(lesson.text)/return").status, .seeOther)
            try await expectEqual(event(lesson), "DTSTART:20261125T062500Z SEQUENCE:2")
            _ = try await director.post("/journal/groups/\(chess.text)/hours", ["times": "ср 16:00–17:00", "from": "2026-11-23"])
            try await expectEqual(event(club), "DTSTART:20261125T130000Z SEQUENCE:1")
        }
    }

    @Test("A group's page warns while its pupils or a teacher, even one appointed later, have lessons at its hours")
    func overlaps() async throws {
        try await story { [self] client in
            let director: Browser = try await school.reader(school.director, client)
            let page: String = "/journal/groups/\(chess.text)"
            func warnings(at times: String?) async throws -> [Bool] {
                if let times {
                    try await expectEqual(director.post("\(page)/hours", ["times": times, "from": "2026-11-23"]).status, .seeOther)
                }
                let body: String = try await director.get(page).body
                return ["пересекается", "Ученики в это время", "ведёт занятие"].map { body.contains($0) }
            }
            try await expectEqual(warnings(at: "ср 10:00–11:00"), [true, true, false])
            try await school.database.transaction { tx in
                _ = try GroupPeople.appoint(school.biologist, chess, teaching: "Шахматы", from: nil, in: tx)
                try GroupStates.changed([chess], in: tx)
            }
            try await expectEqual(warnings(at: nil), [true, true, true])
            try await expectEqual(warnings(at: "ср 10:10–11:00"), [false, false, false])
        }
    }

    @Test("Published lessons name a teacher in full if a colleague has her surname and initials") func namesakes() async throws {
        try await school.open()
        let namesake: PersonChanged = PersonChanged(
            personID: school.stranger, version: 2, name: PersonName(surname: "Ветрова", given: "Алла", patronymic: "Павловна"),
            gender: .female, accent: .sea, rosterNumber: "S3", schoolID: school.school, isPupil: false, ended: false)
        let days: [JSON<[LessonSlot]>] = try await school.database.transaction { tx in
            try Directory.apply([Told(namesake)], in: tx)
            try AnnounceClassDays(school: school.school).run(at: School.noon, in: tx, outbox: school.outbox)
            return try tx.rows("select lessons from class_day where class_id = \(school.schoolClass)", as: JSON<[LessonSlot]>.self)
        }
        expectEqual(Set(days.flatMap(\.value).compactMap(\.teacher)), ["Ветрова Анна Петровна", "И.\u{A0}П.\u{A0}Громова"])
    }

    @Test("An organiser without teachers is led to enter one, and can then name him") func organiser() async throws {
        try await palace.open()
        let organiser = UUID.v7()
        let teacher = UUID.v7()
        @Sendable func rights(_ person: UUID, _ role: Role) -> Told<RightsChanged> {
            Told(
                RightsChanged(personID: person, version: 1, roles: [RoleHeld(schoolID: palace.id, role: role, classID: nil)], children: []))
        }
        try await school.database.transaction { [palace] tx in
            try Directory.apply([rights(organiser, .curator)], in: tx)
            _ = try StudyGroups.found(palace.group, .supplementary, "Роботы", "Роботы", classes: [], school: palace.id, in: tx)
            try GroupStates.changed([palace.group], in: tx)
        }
        try await school.serve { [school, palace] client in
            let desk = try await school.reader(organiser, client)
            let page = "/journal/groups/\(palace.group.text)"
            let empty = try await desk.get(page)
            Palace.isWhole(empty)
            for text in ["пока нет учителей", "/identity/schools/\(palace.id.text)/staff/new", "16:00–17:30"] {
                #expect(empty.body.contains(text), "\(text)")
            }
            let person = PersonChanged(
                personID: teacher, version: 1, name: PersonName(surname: "Винтов", given: "Пётр"), gender: .male, accent: .sea,
                schoolID: palace.id, isPupil: false)
            try await school.database.transaction { tx in
                try Directory.apply([Told(person)], in: tx)
                try Directory.apply([rights(teacher, .subjectTeacher)], in: tx)
            }
            try await expect(desk.get(page).body.contains("value=\"\(teacher.text)\""))
            try await expectEqual(desk.post("\(page)/teachers", ["teacher": teacher.text, "from": "2026-11-20"]).status, .seeOther)
            try await expectEqual(school.reader(teacher, client).get("\(page)/journal").status, .ok)
        }
    }
}
