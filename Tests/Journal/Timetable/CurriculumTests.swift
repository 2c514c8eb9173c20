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

@testable import Journal
@testable import JournalCore

/// It is Friday, 20 November 2026. The class has biology on Wednesday and Friday, and history on Friday.
@Suite("A pupil's own curriculum", .serialized, .database(JournalService.migrations)) struct CurriculumTests {
    private let school: School = School()
    private var list: String { "/journal/schools/\(school.school.text)/curricula" }
    private var page: String { "\(list)/\(school.masha.text)" }
    private var cell: String { "cell-\(school.masha.text)" }
    private var group: UUID { GroupOfOne.id(of: school.masha, learning: "Биология", at: school.school, inYearWith: School.today) }

    /// Sends the form for biology with a teacher who does not teach the class, on Tuesday and Friday from 16 November.
    private func enter(_ changes: [String: String] = [:], by head: Browser) async throws -> Browser.Seen {
        let form: [String: String] = [
            "subject": "биология", "way": "individually", "teacher": school.stranger.text, "times": "вт 15.00-15.45 пт 9:00–9:45",
            "from": "2026-11-16",
        ]
        return try await head.post(page + "/subject", form.merging(changes) { $1 })
    }

    private func withdrawLatest(by head: Browser) async throws {
        let ids: [UUID] = try await school.database.rows(
            "select id from curriculum_entry where not is_withdrawn order by position desc limit 1", as: UUID.self)
        for id in ids { try await expectEqual(head.post(page + "/withdrawal", ["entry": id.text]).status, .seeOther) }
    }

    private func days(in table: SQL) async throws -> [String] {
        try await school.database.rows(
            "select concat(to_char(from_on, 'DD.MM'), '-', to_char(until_on, 'DD.MM')) from \(table) order by from_on", as: String.self)
    }

    @Test("HM-7, HM-8: a pupil at home has his own lessons, homework, marks and absences in place of the class's")
    func atHome() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let teacher: Browser = try await school.reader(school.stranger, client)
            let lessons: String = "/journal/classes/\(school.schoolClass.text)/lessons"
            try await expectEqual(head.post(lessons + "/2026-11-18/2", ["homework": "Для класса", cell: "н"]).status, .seeOther)
            let period: String = try await school.keepAtHome(.taughtAtHome, "2026-11-16", "2026-12-04", pupil: school.masha, by: head)
            try await expect(head.plainPage(period).contains(page))
            try await expect(head.plainPage(page + "/subject" + School.biology).contains("value=\"2026-11-16\""))
            for _ in 1...2 { try await expectEqual(enter(by: head).status, .seeOther) }
            try await expectEqual(days(in: "curriculum_entry"), ["16.11-"])
            try await expect(head.plainPage(page).contains("индивидуально · И. П. Чужих"))
            try await expect(head.plainPage(list).contains("предметов не с классом: 1"))
            try await expect(!head.plainPage(school.gradebook + School.biology).contains(cell))
            try await expect(head.plainPage(school.gradebook + School.biology).contains("учебному плану: Белова"))
            let register: String = "/journal/classes/\(school.schoolClass.text)/register" + School.biology
            let cells: String = try await head.get(register, accept: "application/json").body
            #expect(cells.contains("Белова") && !cells.contains("\"н\""))
            let week: String = "/journal/timetable?of=\(TimetableChoice.teacher(school.stranger).text)"
            try await expect(teacher.plainPage(week).contains("Белова Маша"))
            let foreign: String = try await school.reader(school.biologist, client).plainPage(week)
            #expect(foreign.contains("Индивидуальные и другие") && !foreign.contains("Белова"))
            try await expect(teacher.plainPage("/journal/groups/\(group.text)/results" + School.biology).contains("Маша · Биология"))

            let own: String = "/journal/groups/\(group.text)/lessons"
            try await expectEqual(teacher.post(own + "/2026-11-17/15", ["homework": "Гербарий", cell: "5 за опыт"]).status, .seeOther)
            try await expectEqual(teacher.post(own + "/2026-11-20/15", ["homework": "Клетка", cell: "н"]).status, .seeOther)
            let diary: String = try await mother.plainPage(school.diary)
            for words in ["Гербарий", "за опыт", "9:00–9:45 · индивидуально", "История", "24 ноября"] { #expect(diary.contains(words)) }
            #expect(!diary.contains("Для класса") && !diary.contains("что проходит класс"))
            try await expect(mother.plainPage("/journal/children/\(school.masha.text)/homework-in-short").contains("Клетка"))
            let link: String = try await mother.post("/journal/children/\(school.masha.text)/calendar").body
            let address: String = String(try #require(link.firstMatch(of: /\/journal\/calendars\/\w+/)?.output))
            let feed: String = try await mother.get(address, accept: "text/calendar").body
            expect(feed.contains("DTSTART:20261124T120000Z") && feed.contains("Клетка") && feed.contains("DTSTART:20261127T092000Z"))
            #expect(!feed.contains("DTSTART:20261125T062500Z") && feed.contains("DTSTART:20261209T062500Z"))

            try await expectEqual(attendance(), [3, 1, 0, 0])
            try await expectEqual(head.post(lessons + "/2026-11-20/4", [cell: "н"]).status, .seeOther)
            try await expectEqual(attendance(), [3, 2, 1, 1])
            try await school.withdrawPeriod(at: period, by: head)
            try await expect(mother.plainPage(school.diary).contains("Для класса"))
            try await expectEqual(teacher.get("/journal/groups/\(group.text)/gradebook").status, .notFound)
            try await school.keepAtHome(.taughtAtHome, "2026-11-17", "2026-12-04", pupil: school.masha, by: head)
            try await expect(mother.plainPage(school.diary).contains("за опыт"))
        }
    }

    @Test("HM-7: a note is taken for an individual lesson during the class's quarantine") func noteInQuarantine() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await school.keepAtHome(.taughtAtHome, "2026-11-16", "2026-12-04", pupil: school.masha, by: head)
            try await expectEqual(enter(by: head).status, .seeOther)
            try await school.keepAtHome(.suspended, "2026-11-23", "2026-11-27", by: head)
            for day in ["2026-11-24", "2026-11-25"] {
                _ = try await mother.post("/journal/children/\(school.masha.text)/absence", ["from": day, "reason": "illness"])
            }
            try await expectEqual(days(in: "absence_note"), ["24.11-24.11"])
        }
    }

    @Test("HM-7: a subject entered before the order ends with it, unless the order is withdrawn") func lateOrder() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            _ = try await enter(["anyway": "yes"], by: head)
            try await school.database.execute("update curriculum_entry set changed_at = changed_at - interval '1 hour'")
            let period: String = try await school.keepAtHome(.taughtAtHome, "2026-11-16", "2026-12-04", pupil: school.masha, by: head)
            try await expectEqual(days(in: "own_subject"), ["16.11-04.12"])
            try await school.withdrawPeriod(at: period, by: head)
            try await expectEqual(days(in: "own_subject"), ["16.11-30.06"])
        }
    }

    /// Returns Masha's lessons of this week, those missed without a reason, and her whole days by the report and by her own page.
    private func attendance() async throws -> [Int] {
        try await school.database.read { [school] tx in
            let absences: ClassAbsences = try ClassAbsences(
                school: school.school, [school.schoolClass: (School.today - 4)...School.today],
                dueBy: SchoolStays(ofSchool: school.school, in: tx), in: tx)
            let tally: AttendanceTally = absences.tally(of: school.masha, in: school.schoolClass)
            guard let child = try Directory.child(school.masha, in: tx) else { return [] }
            let own: AbsenceCount = try MissedTopics.of(child, from: School.today - 4, to: School.today, in: tx).count
            expectEqual(tally.missed.lessons, tally.missed.open)
            return [tally.due, tally.missed.open, tally.missed.days, own.days]
        }
    }

    @Test("HM-7: lessons and membership follow any order of entries, withdrawals, last days and leavings") func generated() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let period: String = try await school.keepAtHome(.taughtAtHome, "2026-11-10", "2026-11-30", pupil: school.masha, by: head)
            var random: SeededGenerator = SeededGenerator(seed: 87)
            var entries: [(first: Int, way: String, isForHome: Bool)] = []
            var lastAtHome: Int = 10
            var left: Int?
            for first in (-15...14).shuffled(using: &random) {
                switch Int.random(in: 0..<7, using: &random) {
                case 0:
                    try await withdrawLatest(by: head)
                    _ = entries.popLast()
                case 1:
                    lastAtHome = max(first, -10)
                    _ = try await head.post(period + "/last-day", ["last": (School.today + lastAtHome).iso, "sure": "1"])
                case 2:
                    left = left == nil ? min(first, 0) : nil
                    try await school.order(left.map { [(day: $0, home: nil)] } ?? [])
                default:
                    let way: String = entries.count.isMultiple(of: 2) ? "individually" : first < 0 ? "notStudied" : "withClass"
                    let isSaved: Bool = try await enter(["way": way, "from": (School.today + first).iso], by: head).status == .seeOther
                    expectEqual(isSaved, first < left ?? .max)
                    if isSaved { entries.append((first, way, way != "withClass" && (-10...lastAtHome).contains(first))) }
                }
                let (timetable, members) = try await school.database.read { [self] tx in
                    try (SchoolTimetable.of(school: school.school, in: tx), GroupPeople.learners(of: [group], in: tx))
                }
                for offset in -16...20 {
                    let day: Day = School.today + offset
                    let holding: String? = entries.last { $0.first <= offset && (!$0.isForHome || offset <= lastAtHome) }?.way
                    let way: StudyWay? = offset < left ?? .max ? holding.flatMap { StudyWay(rawValue: $0) } : nil
                    expectEqual(timetable.curricula.own("Биология", of: school.masha, on: day)?.way, way)
                    expectEqual(members.count { $0.isThere(on: day) }, way == .individually ? 1 : 0)
                    expect(timetable.slots(of: group, on: day).isEmpty != (way == .individually && [2, 5].contains(day.weekday)))
                }
            }
        }
    }

    @Test("HM-7: the teacher's clashes are found from both sides, and bad entries are refused") func refusals() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let busy: [String: String] = ["teacher": school.biologist.text, "times": "ср 10:00-10:45"]
            let wrong: [[String: String]] = [
                ["teacher": school.mother.text], ["times": ""], ["times": "вт 25:00"], ["last": "2026-11-01"], ["last": "2027-09-10"],
                ["way": "inGroup", "group": school.schoolClass.text], ["subject": ""], busy,
            ]
            for form in wrong { try await expectEqual(enter(form, by: head).status, .unprocessableContent) }
            let duringHistory: [String: String] = ["times": "пт 8:00-15:00"]
            let asked: String = try await enter(duringHistory, by: head).body
            #expect(asked.contains("урок с классом: История") && !asked.contains("урок с классом: Биология"))
            _ = try await enter(["subject": "История", "way": "notStudied"], by: head)
            try await expectEqual(enter(duringHistory, by: head).status, .seeOther)
            try await expectEqual(head.get("\(list)/\(school.mother.text)").status, .notFound)
            try await expectEqual(enter(busy.merging(["anyway": "yes"]) { $1 }, by: head).status, .seeOther)
            try await expect(enter(["subject": "История", "times": "ср 10:30-11:00"], by: head).body.contains("У ученика в это время"))
            let line: [String: String] = [
                "group": school.schoolClass.text, "weekday": "3", "number": "3", "subject": "Биология", "teacher": school.biologist.text,
                "from": "2026-11-23",
            ]
            try await expect(head.post("/journal/schools/\(school.school.text)/timetable-lines", line).body.contains("индивидуально (7Б)"))
        }
    }

    @Test("HM-7: an individual subject follows a move, the new class's holidays and a handover, and ends with the year")
    func moves() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let other: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 8, letter: "А", ended: false)
            _ = try await school.database.transaction { try Directory.apply([Told(other)], in: $0) }
            _ = try await enter(by: head)
            try await school.database.execute(
                """
                insert into load_handover (id, school_id, from_person_id, to_person_id, from_on, group_ids, offer_ids, made_by, made_at)
                values (\(UUID.v7()), \(school.school), \(school.stranger), \(school.biologist), '2026-11-25', \([group]), '{}',
                    \(school.director), \(School.noon))
                """)
            try await school.order([(day: -1, home: other.classID)])
            try await expectEqual(days(in: "own_subject"), ["16.11-18.11", "19.11-30.06"])
            let holidays: [String: String] = ["kind": "holidays", "grade": "8", "first": "2026-11-24", "sure": "1"]
            _ = try await head.post("/journal/schools/\(school.school.text)/home-periods", holidays)
            let timetable: SchoolTimetable = try await school.database.read { [school] in
                try SchoolTimetable.of(school: school.school, in: $0)
            }
            let teachers: [[UUID]] = [0, 4, 7].map { timetable.slots(of: group, on: School.today + $0).flatMap(\.teachers) }
            expectEqual(teachers, [[school.stranger], [], [school.biologist]])
            try await school.database.transaction { [school] in try WhatIsKept.forget(school.masha, at: School.noon, in: $0, school.outbox)
            }
            try await expectEqual(school.database.rows("select days ->> 'ownSubjects' is null from school_days", as: Bool.self), [true])
        }
    }

    @Test("HM-7: a course becomes a subject that the class lacks, and an undo leaves the pupil's own place in it") func course()
        async throws
    {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            let course: UUID = .v7()
            try await school.database.transaction { [school] tx in
                _ = try StudyGroups.found(course, .course, "Профиль", "Химия", classes: [], school: school.school, in: tx)
                _ = try GroupPeople.join(school.masha, course, from: School.today - 2, in: tx)
                try GroupStates.changed([course], in: tx)
            }
            let form: [String: String] = ["subject": "", "way": "inGroup", "group": course.text]
            try await expectEqual(enter(form, by: head).status, .seeOther)
            try await expect(head.plainPage(page).contains("в группе «Профиль»"))
            try await expectEqual(days(in: "study_group_member"), ["16.11-17.11", "18.11-"])
            try await withdrawLatest(by: head)
            try await expectEqual(days(in: "study_group_member") + days(in: "own_subject"), ["18.11-"])
            _ = try await enter(form, by: head)
            _ = try await head.post("/journal/groups/\(course.text)/pupils/\(school.masha.text)/end")
            try await expectEqual(days(in: "own_subject"), ["16.11-19.11"])

            _ = try await head.post(page, ["form": "partTime", "from": "2026-11-09"])
            try await expect(head.plainPage(page).contains("Очно-заочная форма с 9 ноября"))
            let shown: String = try await head.get(page).body
            let offer: String = String(try #require(shown.firstMatch(of: /href="([^"]+mayStayHome[^"]*)"/)).1).replacing("&amp;", with: "&")
            let proposed: String = try await head.get(offer).body
            #expect(proposed.contains("value=\"2026-11-20\"") && proposed.contains("value=\"2027-06-30\""))
            let period: String = try await school.keepAtHome(.mayStayHome, "2026-11-20", "2027-06-30", pupil: school.masha, by: head)
            let settled: String = try await head.plainPage(page)
            expect(shown.contains("по-прежнему ждут") && !settled.contains("по-прежнему ждут") && settled.contains(period))
            _ = try await head.post(page, ["form": "fullTime", "from": "2026-11-09"])
            try await expect(!head.plainPage(list).contains("Белова"))
        }
    }

    @Test("HM-7: an entry or a withdrawal that changes what counts in a closed period is asked about first") func closed() async throws {
        try await school.story { [self] client in
            let head: Browser = try await school.reader(school.director, client)
            try await school.database.execute(
                "insert into closed_period values (\(school.school), 2026, '1', 7, \(school.director), 'Директор', \(School.noon))")
            try await expect(enter(by: head).body.contains("закрытый период: 2"))
            try await expectEqual(days(in: "own_subject"), [])
            for form in [["anyway": "yes"], ["room": "12"]] { try await expectEqual(enter(form, by: head).status, .seeOther) }
            try await withdrawLatest(by: head)
            let ids: [UUID] = try await school.database.rows("select id from curriculum_entry where not is_withdrawn", as: UUID.self)
            let id: String = try #require(ids.first).text
            let asked: String = try await head.post(page + "/withdrawal" + School.biology, ["entry": id]).body
            #expect(asked.contains("\(id)\">Всё равно отменить запись") && asked.contains("<h1>Биология"))
            try await expectEqual(days(in: "own_subject"), ["16.11-30.06"])
            _ = try await head.post(page + "/withdrawal", ["entry": id, "anyway": "yes"])
            try await expectEqual(days(in: "own_subject"), [])
        }
    }
}
