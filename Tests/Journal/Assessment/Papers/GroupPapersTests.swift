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
import Web

@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November 2026. The group has met since 9 November, and Чужих teaches it.
@Suite("Substitutions, prints and reports of groups", .serialized, .database(JournalService.migrations)) struct GroupPapersTests {
    private let palace: Palace = Palace()
    private let group: UUID = .v7()
    private var school: School { palace.school }
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var home: String { "/journal/classes/\(school.schoolClass.text)" }
    private var journal: String { "/journal/groups/\(group.text)/journal" }

    private func found(_ purpose: GroupPurpose, _ subject: String, _ times: String, at organisation: UUID? = nil) async throws {
        try await palace.open()
        let since: Day = try SeededYear.day("2026-11-09")
        try await school.database.transaction { [self] tx in
            let kind: GroupKind = organisation == nil ? .course : .supplementary
            _ = try StudyGroups.found(group, kind, subject, subject, classes: [], school: organisation ?? school.school, in: tx)
            try purpose.set(for: group, in: tx)
            _ = try GroupPeople.appoint(school.stranger, group, teaching: subject, from: since, in: tx)
            _ = try GroupPeople.join(school.masha, group, from: since, in: tx)
            try ClubTimetable.set(WeeklyTime.read(times) ?? [], room: "7", of: group, from: since, in: tx)
            try GroupStates.changed([group], in: tx)
        }
    }

    private func record(_ subject: String, on day: String, _ cell: String, number: Int = 15, at organisation: UUID? = nil) async throws {
        let key: LessonKey = LessonKey(classID: number < 15 ? school.schoolClass : group, day: try SeededYear.day(day), number: number)
        let lesson: RecordLesson = try RecordLesson(
            slot: key, school: organisation ?? school.school, subject: subject, topic: "Тема-\(day.suffix(2))", homework: nil,
            works: [1: RecordLesson.Work(cells: [school.masha: CellEntry(cell)])], teacher: nil, teacherName: "И. П. Чужих")
        try await school.database.transaction { [school] in _ = try lesson.run(at: School.noon, in: $0, outbox: school.outbox) }
    }

    private func meeting(on day: String) throws -> String { ClubLessons.key(group, try SeededYear.day(day)).lessonID.text }

    /// Checks the words of a page or a PDF, with single spaces in place of tags and white space.
    private func check(_ reader: Browser, _ path: String, has wanted: [String], lacks unwanted: [String] = []) async throws {
        let isFile: Bool = path.contains(".pdf") || path.contains("/volumes/")
        let raw: String =
            isFile ? try await PrintedText.pages(of: reader.bytes(path)).joined(separator: " ") : try await reader.visit(path).body
        let text: String = raw.replacing(/<[^>]*>/, with: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let wrong: [String] = wanted.filter { !text.contains($0) } + unwanted.filter { text.contains($0) }
        #expect(wrong.isEmpty, "\(path): \(text)")
    }

    /// Closes and stores the year, and checks the volume that follows a title in the archive's index.
    private func checkArchived(_ title: String, has wanted: [String], lacks unwanted: [String]) async throws {
        let autumn: Date = School.noon.addingTimeInterval(350 * 86_400)
        _ = try await school.database.transaction { [school] in
            try ClosedYears.close(through: 2_026, school: school.school, change: nil, at: autumn, in: $0)
        }
        let pages: Pages = try await JournalService.parts(database: school.database).pages
        let round: ArchiveRound = ArchiveRound(context: JobContext(school.database, school.outbox), pages: pages, quietSeconds: 0)
        try await school.serve(at: autumn) { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await round.round { autumn }
            _ = try await head.post("\(root)/archive/storing?year=2026")
            try await round.round { autumn }
            let index: String = try await head.get("\(root)/archive").body
            let after: [String] = Array(index.components(separatedBy: title).dropFirst())
            let volumes: [Substring] = after.compactMap { $0.firstMatch(of: /archive\/volumes\/[0-9a-f-]+/)?.output }
            let volume: Substring = try #require(volumes.last, "\(index)")
            try await check(head, "\(root)/\(volume)", has: wanted, lacks: unwanted)
        }
    }

    @Test("a meeting counts in hours of 45 minutes, and an extended day in clock hours") func hours() {
        expectEqual([0, 30, 60, 80, 100, 135].map(GroupPurpose.club.hours(ofMinutes:)), [1, 1, 1, 2, 2, 3])
        expectEqual([20, 200, 300].map(GroupPurpose.extendedDay.hours(ofMinutes:)), [1, 3, 5])
    }

    @Test("AF-2: an absent teacher's meetings are substituted, cancelled and given back, and the substitute's hours count")
    func substitutions() async throws {
        try await found(.extracurricular, "Шахматы", "чт 15:00–16:30, пт 10:45–11:30")
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let substitute: Browser = try await school.reader(school.biologist, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let thursday: String = try meeting(on: "2026-11-19")
            let friday: String = try meeting(on: "2026-11-20")
            let away: String = "\(root)/absent-teachers"
            let other: String = try await head.post(away, ["teacher": school.biologist.text, "from": "2026-11-27"]).location ?? ""
            try await check(head, other, has: ["Биология"], lacks: ["Чужих"])
            let free: String = try await head.post(away, ["teacher": school.biologist.text, "from": "2026-11-25"]).location ?? ""
            try await check(head, free, has: ["Чужих"])

            let absence: [String: String] = ["teacher": school.stranger.text, "from": "2026-11-19", "until": "2026-11-20"]
            let page: String = try await head.post(away, absence).location ?? ""
            try await check(head, page, has: ["15:00 Шахматы", "2 урока без замены"], lacks: ["15. "])
            try await check(head, "\(root)/today", has: ["1 урок без замены", "Шахматы"], lacks: ["15-й"])
            let chosen: String = "teacher-\(school.biologist.text)"
            try await expectEqual(head.post(page, ["do-\(friday)": chosen]).status, .unprocessableContent, "she teaches 7Б then")
            try await expectEqual(substitute.get("/journal/lessons/\(thursday)").status, .notFound)
            try await expectEqual(head.post(page, ["do-\(thursday)": chosen, "do-\(friday)": "cancelled"]).status, .seeOther)
            try await check(mother, school.diary, has: ["замена", "отменён"])
            try await check(substitute, "/journal/timetable", has: ["Шахматы"])
            try await expectEqual(substitute.post("/journal/lessons/\(thursday)", ["topic": "Дебют"]).status, .seeOther)
            try await expectEqual(substitute.get("\(journal).pdf").status, .notFound)
            try await check(head, "\(root)/substitution-register.pdf", has: ["15:00–16:30, 2 ч", "Ветрова 2 0 2 0"])
            try await check(head, "\(journal).pdf", has: ["Журнал внеурочной деятельности: Шахматы", "19.11 Дебют 2 А. П. Ветрова"])

            _ = try await head.post("\(page)/return", ["back": "2026-11-20"])
            let moved: [String: String] = ["teacher": school.stranger.text, "room": "Зал", "day": "2026-11-23", "number": "2"]
            try await expectEqual(head.post("\(root)/substitutions/2026-11-20/\(friday)", moved).status, .seeOther)
            try await check(mother, school.diary, has: ["замена", "Зал"], lacks: ["отменён", "перенесён"])
        }
    }

    @Test("AF-3: a recorded or substituted meeting keeps its hour when others are added, moved or removed") func numbers() async throws {
        expectEqual(MeetingNumbers(starts: [15: 900, 16: 950]).numbers(startingAt: [930, 980]), [15, 16])
        expectEqual(MeetingNumbers(starts: [15: 900]).numbers(startingAt: [800, 910]), [16, 15])
        try await found(.club, "Шахматы", "чт 17:00–17:45")
        try await record("Шахматы", on: "2026-11-12", "5")
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            _ = try await head.post("\(root)/substitutions/2026-11-26/\(meeting(on: "2026-11-26"))", ["teacher": school.biologist.text])
            let steps: [(times: String, numbers: [Int])] = [
                ("чт 16:00–16:45, чт 17:00–17:45", [16, 15]), ("чт 16:00–16:45, чт 18:00–18:45", [16, 15]), ("чт 16:00–16:45", [16]),
                ("чт 15:00–15:45, чт 16:00–16:45, чт 18:00–18:45", [17, 16, 15]),
            ]
            for (times, numbers) in steps {
                _ = try await head.post("/journal/groups/\(group.text)/hours", ["times": times, "from": "2026-11-09"])
                let clubs: ClubTimetable = try await school.database.read { try ClubTimetable.of(school: school.school, in: $0) }
                for day in [School.today - 8, School.today + 6] { expectEqual(clubs.plan(on: day) { _ in true }.map(\.number), numbers) }
            }
            try await check(head, "\(root)/substitutions?day=2026-11-26", has: ["18:00 Шахматы А. П. Ветрова"])
        }
    }

    @Test("AF-2: an organisation without classes, terms or bells cancels a meeting, finds the gaps and archives a closed group")
    func organisation() async throws {
        try await found(.club, "Роботы", "вт 16:00–17:30, чт 16:00–17:30", at: palace.id)
        try await record("Роботы", on: "2026-11-10", "5", at: palace.id)
        let own: String = "/journal/schools/\(palace.id.text)"
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(palace.head, client)
            try await expect(head.get("/journal/groups").body.contains("\(own)/substitutions"))
            try await check(head, "\(own)/substitutions?day=2026-11-12", has: ["16:00 Роботы"], lacks: ["Добавить урок"])
            _ = try await head.post("\(own)/substitutions/2026-11-12/\(meeting(on: "2026-11-12"))/cancellation")
            try await check(head, "\(own)/reports/view.pdf?kind=keeping&list=topics", has: ["17.11", "19.11"], lacks: ["10.11", "12.11"])
            let neighbour: Browser = try await school.reader(school.director, client)
            try await expectEqual(neighbour.get("\(root)/groups/\(group.text)/journal.pdf").status, .notFound)
        }
        let autumn: Date = School.noon.addingTimeInterval(350 * 86_400)
        try await school.database.transaction { [self] tx in
            try StudyGroups.close(group, on: SeededYear.day("2026-11-20"), in: tx)
            try ClosedYears.close(through: 2_026, school: palace.id, change: nil, at: autumn, in: tx)
        }
        let pages: Pages = try await JournalService.parts(database: school.database).pages
        let round: ArchiveRound = ArchiveRound(context: JobContext(school.database, school.outbox), pages: pages, quietSeconds: 0)
        try await school.serve(at: autumn) { [self] client in
            let head: Browser = try await school.reader(palace.head, client)
            try await round.round { autumn }
            try await check(head, "\(own)/archive", has: ["Роботы", "Пробелов в журналах: 2."])
            _ = try await head.post("\(own)/archive/storing?year=2026")
            try await expectEqual(round.round { autumn }, 1)
            try await record("Роботы", on: "2026-11-10", "4", at: palace.id)
            try await expectEqual(round.round { autumn }, 1, "a correction makes an edition")
            let newest: Substring = try await head.get("\(own)/archive").body.firstMatch(of: /archive\/volumes\/[0-9a-f-]+/)?.output ?? ""
            try await check(head, "\(own)/\(newest)", has: ["редакция 2", "Белова Маша", "Тема-10"], lacks: ["приказ", "прибыла"])
            try await expectEqual(head.get("\(own)/archive/year.zip").status, .ok)
            try await expectEqual(head.get("\(own)/groups/\(group.text)/journal.xlsx?period=2026").status, .ok)
        }
    }

    @Test("AF-4: the class's sheet names who has no course or too many hours; extracurricular subjects have their own journal")
    func load() async throws {
        try await found(.extracurricular, "Театр", "пн 14:00–17:45, ср 14:00–17:45")
        try await school.serve { [self] client in
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            let sheet: String = "\(home)/reports/view?kind=extracurricular"
            try await check(teacher, sheet, has: ["Егор 0 Без курсов", "Маша 10 10"], lacks: ["10 Больше"])
            _ = try await school.database.execute("update timetable_line set subject = 'Разговоры о важном' where number = 4")
            try await check(teacher, sheet, has: ["Егор 1 1", "Маша 1 10 11 Больше 10 ч"])
            let rules: [String: String] = [
                "five": "4,5", "four": "3,5", "three": "2,5", "fewestMarks": "3", "mostMissed": "50", "extracurricularHours": "11",
            ]
            _ = try await school.reader(school.director, client).post("\(root)/assessment-rules", rules)
            try await check(teacher, sheet, has: ["Больше 11 ч"], lacks: ["10 11 Больше"])
            try await record("Разговоры о важном", on: "2026-11-13", "н", number: 4)
            try await record("Биология", on: "2026-11-18", "5", number: 2)
            try await check(teacher, "\(home)/book.pdf", has: ["Тема-18"], lacks: ["Тема-13"])
            try await check(teacher, "\(home)/extracurricular.pdf", has: ["Тема-13", "Маша н"], lacks: ["Тема-18"])
        }
        try await checkArchived("внеурочной", has: ["Тема-13", "Маша н"], lacks: ["Тема-18"])
    }

    @Test("HM-8, HM-9: a pupil at home has his own printed journal with the month's hours, and the class's names the order")
    func atHome() async throws {
        try await found(.individual, "Биология", "вт 10:00–11:30, чт 10:00–10:45")
        try await record("Биология", on: "2026-11-11", "н", number: 2)
        try await school.database.transaction { [self] tx in
            let made: EnteredPeriod.Signature = EnteredPeriod.Signature(person: school.director, moment: School.noon)
            try EnteredPeriod(
                id: .v7(), kind: .taughtAtHome, first: SeededYear.day("2026-11-09"), last: SeededYear.day("2026-12-28"),
                whom: EnteredPeriod.Whom(pupil: school.masha), reason: nil, order: "417", made: made, changed: made
            ).save(at: school.school, in: tx)
            try tx.execute(
                """
                insert into own_subject (school_id, person_id, class_id, subject, way, group_id, from_on, until_on)
                values (\(school.school), \(school.masha), \(school.schoolClass), 'Биология', 'individually', \(group),
                    '2026-11-09', '2026-12-28')
                """)
        }
        for day in ["10", "12", "17", "24"] { try await record("Биология", on: "2026-11-\(day)", "5") }
        try await record("Биология", on: "2026-11-19", "н")
        try await school.serve { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let teacher: Browser = try await school.reader(school.classTeacher, client)
            _ = try await head.post("\(root)/substitutions/2026-11-12/\(meeting(on: "2026-11-12"))", ["teacher": school.biologist.text])
            try await check(head, "\(root)/substitutions?day=2026-11-12", has: ["10:00 Белова Маша · Биология"])
            let path: String = "\(home)/pupils/\(school.masha.text)/journal.pdf"
            try await expect(teacher.get("\(home)/papers").body.contains(path))
            let wanted: [String] = ["приказ № 417", "Подпись родителя", "Тема-10 5 2", "Чужих Биология 4 1", "Ветрова Биология 1"]
            try await check(teacher, path, has: wanted, lacks: ["Тема-24", "Тема-11"])
            try await check(school.reader(school.stranger, client), "\(journal).pdf", has: wanted)
            try await check(
                teacher, "\(home)/register.pdf\(School.biology)", has: ["обучение на дому", "417"], lacks: [" н ", "Тема-10"])
            try await expectEqual(teacher.get("\(home)/pupils/\(school.egor.text)/journal.pdf").status, .notFound)
            try await expectEqual(school.reader(school.biologist, client).get(path).status, .notFound)
        }
        try await checkArchived("Белова Маша · Биология", has: ["Тема-10"], lacks: ["Тема-11"])
    }
}
