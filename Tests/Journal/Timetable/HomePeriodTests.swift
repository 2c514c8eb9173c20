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

@testable import Directory
@testable import Journal
@testable import JournalCore

/// Today is Friday, 20 November. 7 «Б» has biology on Wednesdays and Fridays, and history on Fridays.
@Suite("Periods at home", .serialized, .database(JournalService.migrations)) struct HomePeriodTests {
    private let school: School = School()
    private var root: String { "/journal/schools/\(school.school.text)" }
    private var form: String { root + "/home-periods" }

    private func day(_ text: String) throws -> Day { try #require(Day(text)) }

    private func fields(_ kind: HomePeriodKind, _ first: String, _ last: String, _ whom: [String: String]? = nil) -> [String: String] {
        ["kind": kind.rawValue, "first": first, "last": last].merging(whom ?? ["class": school.schoolClass.text]) { $1 }
    }

    /// Saves a form and returns the address of the period.
    @discardableResult
    private func save(_ deputy: Browser, _ fields: [String: String] = [:], at address: String? = nil) async throws -> String {
        let seen: Browser.Seen = try await deputy.post(address ?? form, fields.merging(["sure": "1"]) { $1 })
        try #require(seen.status == .seeOther, "\(fields)")
        try #require(address?.contains("/substitutions/") == true || seen.location?.hasSuffix("?saved=1") == true)
        return String((seen.location ?? "").prefix { $0 != "?" })
    }

    private func counts(_ seen: Browser.Seen) -> [String] {
        seen.body.matches(of: /<dt>([^<]+)<\/dt><dd>(\d+)<\/dd>/).map { "\($0.output.1) \($0.output.2)" }
    }

    private func published() async throws -> SchoolDaysChanged {
        try #require(try await school.database.read { try PublishSchoolDays.page(KeysetPage(limit: 9), in: $0) }.first)
    }

    private func timetable() async throws -> SchoolTimetable {
        try await school.database.read { [school] in try SchoolTimetable.of(school: school.school, in: $0) }
    }

    /// Returns for each of the class's lessons of a day whether it is held.
    private func held(on text: String, by schoolClass: UUID? = nil) async throws -> [Bool] {
        try await timetable().plan(of: schoolClass ?? school.schoolClass, on: day(text)).map(\.isHeld)
    }

    /// Lets Journal hear of its periods twice, and returns the version of each extra task and whether it has ended.
    private func toldTasks() async throws -> [String] {
        for _ in 1...2 { try await school.hearOwnDays() }
        return try await school.database.read { try ExtraHomework.told("true", in: $0) }.map { "\($0.version) \($0.ended)" }
    }

    private func addClass(_ id: UUID, grade: Int, _ letter: String) async throws {
        try await school.database.transaction { [school] tx in
            let made = ClassChanged(classID: id, schoolID: school.school, version: 1, grade: grade, letter: letter, ended: false)
            try Directory.apply([Told(made)], in: tx)
            try JournalService.placed(DirectoryParts.Placed(classes: [id], pupils: []), at: School.noon, in: tx, school.outbox)
        }
    }

    @Test("classes that return one by one in a catch-up withdraw no period") func refilledClasses() async throws {
        try await school.story { [self] client in
            let other: UUID = UUID()
            let older: UUID = UUID()
            try await addClass(other, grade: 7, "В")
            try await addClass(older, grade: 8, "Я")
            let deputy: Browser = try await school.reader(school.director, client)
            try await save(deputy, fields(.suspended, "2026-11-24", "2026-11-30", ["grade": "7"]))
            let before: SchoolDaysChanged = try await published()
            try #require(before.homePeriods?.first?.classIDs.contains(other) == true)
            try await school.database.execute("delete from directory_class where id = any(\([other, older]))")
            try await addClass(older, grade: 8, "Я")
            try await expectEqual(published(), before)
            try await addClass(other, grade: 7, "В")
            try await expectEqual(published(), before)
        }
    }

    @Test("HM-1, HM-2: a quarantine is previewed, saved once, prolonged, ended early and withdrawn") func quarantine() async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let opened: Browser.Seen = try await deputy.get(form + "/new?kind=suspended&class=\(school.schoolClass.text)")
            #expect(opened.body.contains("value=\"\(school.schoolClass.text)\" checked"))
            #expect(opened.body.contains("value=\"2026-11-23\"") && opened.body.contains("value=\"2026-11-29\""), "a week from Monday")
            let asked: [String: String] = fields(.suspended, "2026-11-24", "2026-11-30").merging(["reason": "<ОРВИ>"]) { $1 }
            let preview: Browser.Seen = try await deputy.post(form, asked)
            expectEqual(counts(preview), ["Учеников 2", "Учебных дней 5", "Уроков отменяется 3"])
            #expect(preview.body.contains("home-portions?first=2026-11-24&amp;last=2026-11-30&amp;class=\(school.schoolClass.text)"))
            try await expectEqual(held(on: "2026-11-25"), [true])
            let far: String = try await deputy.post(form, fields(.suspended, "2027-10-04", "")).body
            #expect(far.contains("учебного года: 1.") && !preview.body.contains("за пределами"))

            let period: String = try await save(deputy, asked)
            try await expectEqual(save(deputy, asked), period)
            try await expectEqual(held(on: "2026-11-27"), [false, false])
            let told: SchoolDaysChanged = try await published()
            expect(told.homePeriods?.map(\.reason) == ["<ОРВИ>"] && told.at == School.noon && told.cancelledDays == nil)
            let announced: [JSON<[LessonSlot]>] = try await school.database.rows(
                "select lessons from class_day where day = '2026-11-25'", as: JSON<[LessonSlot]>.self)
            expectEqual(announced.flatMap(\.value).map(\.isCancelled), [true])
            try await school.database.transaction { [school] tx in
                _ = try AnnounceClassDays(school: school.school).run(at: School.noon + 3_600, in: tx, outbox: school.outbox)
            }
            try await expectEqual(published(), told, "a later hour is no new version")
            for page in [period, form, root + "/substitutions?day=2026-11-25", "/journal/timetable?week=2026-11-23"] {
                let body: String = try await deputy.get(page).body
                #expect(body.contains("Занятия приостановлены") && !body.contains("<ОРВИ>"), "\(page)")
            }
            try await expect(deputy.post(form, fields(.remote, "2026-11-30", "2026-12-02")).body.contains("уже внесено другое"))
            let added: [String: String] = ["group": school.schoolClass.text, "subject": "Биология", "day": "2026-11-26", "number": "2"]
            try await expect(deputy.post(root + "/substitutions", added).body.contains("каникулы или занятия приостановлены"))

            let longer: Browser.Seen = try await deputy.post(period + "/last-day", ["last": "2026-12-02"])
            expectEqual(counts(longer), ["Учеников 2", "Учебных дней 2", "Уроков отменяется 1"])
            try await save(deputy, ["last": "2026-12-02"], at: period + "/last-day")
            try await expectEqual(held(on: "2026-12-02"), [false])
            try await expectEqual(counts(deputy.post(period + "/last-day", ["last": "2026-11-25"])).last, "Уроков возвращается 3")
            try await save(deputy, ["last": "2026-11-25"], at: period + "/last-day")
            try await expectEqual(held(on: "2026-11-27"), [true, true])
            try await expectEqual(counts(deputy.post(period + "/withdrawal")).last, "Уроков возвращается 1")
            for _ in 1...2 { try await save(deputy, at: period + "/withdrawal") }
            try await expectEqual(held(on: "2026-11-25"), [true])
            try await expect(published().homePeriods == nil)
            try await expect(deputy.get(period).body.contains("Эти дни дома отменены"))
            try await expectEqual(deputy.post(period + "/last-day", ["last": "2026-12-02", "sure": "1"]).status, .unprocessableContent)
        }
    }

    @Test("A task for the next lesson follows it, and the first day after long holidays is published") func nextLesson() async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let tasks: String = school.lesson + "/homework"
            try await expectEqual(deputy.post(tasks, ["text": "Корни измерить"]).status, .seeOther)
            let lesson: UUID = LessonKey(classID: school.schoolClass, day: try #require(Day("2026-11-25")), number: 2).lessonID
            for action in ["cancellation", "return"] {
                try await expectEqual(deputy.post("\(root)/substitutions/2026-11-25/\(lesson.text)/\(action)").status, .seeOther)
            }
            let dues: [String] = try await school.database.rows(
                "select convert_from(body, 'UTF8')::jsonb #>> '{data,due}' from outbox where type = \(HomeworkChanged.name) order by seq",
                as: String.self)
            expectEqual(dues, ["2026-11-25", "2026-11-27", "2026-11-25"])
            try await save(deputy, fields(.holidays, "2026-11-21", "2026-12-01"))
            let later: [String] = try await school.database.rows(
                "select day::text from class_day where class_id = \(school.schoolClass) and day > '2026-11-27'", as: String.self)
            expectEqual(later, ["2026-12-02"])
        }
    }

    @Test("HM-10: a late period keeps the lessons that were held, and moves those that were only prepared", arguments: [true, false])
    func late(isHolidays: Bool) async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let lessons: String = "/journal/classes/\(school.schoolClass.text)/lessons"
            let marked: [String: String] = [
                "topic": "Листья", "homework": "Гербарий", "weight": "1", "cell-\(school.masha.text)": "4 за доску",
            ]
            try await expectEqual(deputy.post(lessons + "/2026-11-18/2", marked).status, .seeOther)
            let prepared: [String: String] = ["topic": "Корни", "homework": "Корни зарисовать", "weight": "1"]
            try await expectEqual(deputy.post(lessons + "/2026-11-25/2", prepared).status, .seeOther)
            try await expectEqual(deputy.post(lessons + "/2026-11-25/2/homework", ["text": "Корни измерить"]).status, .seeOther)
            let asked: [String: String] = fields(isHolidays ? .holidays : .suspended, "2026-11-16", "2026-11-25")
            try await expect(counts(deputy.post(form, asked)).contains("Записанных уроков остаётся, с оценками 1"))
            let period: String = try await save(deputy, asked)
            try await save(deputy, ["last": "2026-11-26"], at: period + "/last-day")
            try await expectEqual(held(on: "2026-11-18"), [true])
            try await expectEqual(held(on: "2026-11-20"), isHolidays ? [] : [false, false])
            try await expect(mother.get(school.diary).body.contains("за доску"))
            let next: String = try await mother.get(school.diary + "?week=2026-11-23").body
            expect(next.contains("Гербарий") && !next.contains("Корни зарисовать"), "the last real homework is due after the period")
            try await expect(mother.get(school.diary + "?week=2026-11-30").body.contains("Корни зарисовать"))
            try await expectEqual(toldTasks(), ["3 false"])
            try await expectEqual(deputy.post(lessons + "/2026-11-18/2", marked).status, .seeOther)
            try await expectEqual(deputy.post(school.lesson, marked).status, isHolidays ? .notFound : .conflict)
            try await save(deputy, at: period + "/withdrawal")
            try await expect(mother.get(school.diary + "?week=2026-11-23").body.contains("Корни измерить"))
            try await expect(mother.get(school.diary + "?week=2026-11-23").body.contains("Корни зарисовать"))
            try await expectEqual(toldTasks(), ["5 false"])
        }
    }

    @Test("holidays of a grade reach a class that is made later; those of all classes are days off and one range") func holidays()
        async throws
    {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            let later: UUID = .v7()
            let club: UUID = .v7()
            try await addClass(.v7(), grade: 8, "А")
            try await save(deputy, fields(.holidays, "2026-11-23", "2026-11-29", ["grade": "7"]))
            try await addClass(later, grade: 7, "В")
            try await expectEqual(published().homePeriods?.first?.classIDs, [school.schoolClass, later].sorted())
            try await expect(published().daysOff.isEmpty)
            try await expect(mother.get(school.diary + "?week=2026-11-23").body.contains("Каникулы по 29"))

            let times: [WeeklyTime] = try #require(WeeklyTime.read("ср 15:00–15:45"))
            let first: Day = try day("2026-12-07")
            try await school.database.transaction { [school] tx in
                _ = try StudyGroups.found(club, .club, "Шахматы", "Шахматы", classes: [], school: school.school, in: tx)
                try ClubTimetable.set(times, room: nil, of: club, from: first - 30, in: tx)
            }
            try await save(deputy, fields(.holidays, "2026-12-07", "2026-12-13", ["everyone": "1"]))
            try await expectEqual(published().daysOff, Array(first...(first + 6)))
            let hours: [SchoolHoursChanged] = try await school.database.read { try PublishSchoolHours.page(KeysetPage(limit: 9), in: $0) }
            expectEqual(hours.first?.holidays.first, SchoolHolidays(first: first, last: first + 6))
            let clubs: ClubTimetable = try await school.database.read { [school] in try ClubTimetable.of(school: school.school, in: $0) }
            expectEqual([first - 12, first + 2].map { clubs.meetings(on: $0) { _ in true }.count }, [1, 0])
        }
    }

    @Test("a joint lesson goes on for the class that is at school, and remote lessons stay") func joint() async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let other: UUID = .v7()
            let group: UUID = .v7()
            try await addClass(other, grade: 7, "В")
            try await school.database.transaction { [school] tx in
                _ = try StudyGroups.found(
                    group, .merged, "Поток", "Химия", classes: [school.schoolClass, other], school: school.school, in: tx)
                try tx.execute(
                    """
                    insert into timetable_line (id, school_id, group_id, weekday, number, subject)
                    values (\(UUID.v7()), \(school.school), \(group), 4, 2, 'Химия')
                    """)
                try FollowTimetable(school: school.school).run(at: School.noon, in: tx)
                try GroupStates.changed([group], in: tx)
            }
            let asked: [String: String] = fields(.suspended, "2026-11-19", "")
            try await expectEqual(counts(deputy.post(form, asked)).last, "Совместных уроков пройдёт у других классов 1")
            try await save(deputy, asked)
            try await expectEqual(held(on: "2026-11-19"), [false])
            try await expectEqual(held(on: "2026-11-19", by: other), [true])
            let lesson: String = "/journal/groups/\(group.text)/lessons/2026-11-19/2"
            try await expectEqual(deputy.post(lesson, ["topic": "Соли", "homework": "Соли выучить", "weight": "1"]).status, .seeOther)
            let mother: Browser = try await school.reader(school.mother, client, kids: [school.masha])
            try await expect(!mother.get(school.diary).body.contains("Соли"))
            try await expect(!mother.get(school.diary + "?week=2026-11-23").body.contains("Соли"))

            try await save(deputy, fields(.remote, "2026-11-25", ""))
            try await expectEqual(held(on: "2026-11-25"), [true])
            let teacher: Browser = try await school.reader(school.biologist, client)
            try await expect(teacher.get("/journal/timetable?week=2026-11-23").body.contains("дистанционно"))
        }
    }

    @Test("HM-4: a day is published as cancelled while all of a class's lessons are, however far ahead") func cancelled() async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let friday: Day = try day("2026-12-18")
            let lessons: [String] = [3, 4].map {
                "\(root)/substitutions/\(friday)/\(LessonKey(classID: school.schoolClass, day: friday, number: $0).lessonID.text)"
            }
            try await save(deputy, at: lessons[0] + "/cancellation")
            try await expect(published().cancelledDays == nil)
            try await save(deputy, at: lessons[1] + "/cancellation")
            try await expectEqual(published().cancelledDays, [DaysOfClasses(classIDs: [school.schoolClass], days: [friday])])
            try await save(deputy, at: lessons[0] + "/return")
            try await expect(published().cancelledDays == nil)
        }
    }

    @Test("one pupil's period has no reason and goes with his erasure; a wrong form saves nothing") func pupil() async throws {
        try await school.story { [self] client in
            let deputy: Browser = try await school.reader(school.director, client)
            let masha: [String: String] = ["pupil": school.masha.text]
            for wrong in [
                fields(.suspended, "2026-11-23", "", masha), fields(.taughtAtHome, "2026-11-23", ""),
                fields(.remote, "2026-11-23", "", [:]),
                fields(.remote, "2026-11-23", "2026-11-22"), fields(.remote, "2026-11-23", "2199-01-01"),
                fields(.remote, "2026-11-23", "", ["class": UUID.v7().text]), fields(.remote, "2026-11-23", "", ["pupil": UUID.v7().text]),
                fields(.remote, "2026-11-23", "", ["shift": "2"]),
            ] {
                try await expectEqual(deputy.post(form, wrong.merging(["sure": "1"]) { $1 }).status, .unprocessableContent, "\(wrong)")
            }
            try await expect(deputy.get(form + "/new?one=1").body.contains("Белова"))
            let asked: [String: String] = fields(.taughtAtHome, "2026-11-23", "2026-11-29", masha).merging(["reason": "Перелом"]) { $1 }
            try await expectEqual(counts(deputy.post(form, asked)), ["Учебных дней 5"])
            try await save(deputy, asked)
            let told: SchoolDaysChanged = try await published()
            expect(told.homePeriods?.map(\.pupilID) == [school.masha] && told.homePeriods?.first?.reason == nil)
            try await expectEqual(held(on: "2026-11-25"), [true])
            try await school.database.transaction { [school] in try WhatIsKept.forget(school.masha, at: School.noon, in: $0, school.outbox)
            }
            let after: SchoolDaysChanged = try await published()
            expect(after.homePeriods == nil && after.version == told.version + 1)
        }
    }
}
