import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

/// With `ZVONOK_TEST_PAGES` set to a folder, the first three tests write both letters there.
@Suite("What letters say first", .database(NotifierService.migrations)) struct RankedLetterTests {
    private let school: SchoolOfTests
    private let week: WeekOfTests

    init() {
        school = SchoolOfTests()
        week = WeekOfTests(school: school)
    }

    private var words: Words {
        get async throws { Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow) }
    }

    private func notice(_ facts: Notice.Facts, _ topic: Topic = .diary, of child: UUID? = nil, on day: Int = 4)
        -> Notice
    {
        Notice(
            id: .v7(), childID: child ?? school.masha, schoolID: school.school, day: school.day - 4 + day,
            at: week.at(day, 14), audience: .family, topic: topic, facts: facts, version: 1)
    }

    private func add(_ notices: [Notice]) async throws {
        try await school.database.transaction { try Notice.tell(notices, in: $0) }
        try await week.play()
    }

    private func letters(named name: String? = nil) async throws -> (daily: QueuedLetter, weekly: QueuedLetter) {
        let daily = try #require(try await week.letter(.daily, to: school.mother))
        let weekly = try #require(try await week.letter(.weekly, to: school.mother))
        if let name, let folder = ProcessInfo.processInfo.environment["ZVONOK_TEST_PAGES"] {
            for (kind, letter) in [("daily", daily), ("weekly", weekly)] {
                try letter.html.write(toFile: "\(folder)/\(name)-\(kind).html", atomically: true, encoding: .utf8)
                let text = "\(letter.subject)\n\n\(letter.text)"
                try text.write(toFile: "\(folder)/\(name)-\(kind).txt", atomically: true, encoding: .utf8)
            }
        }
        return (daily, weekly)
    }

    /// The week without its troubles, and with all of Friday's lessons written down.
    private func ordinaryWeek() async throws {
        try await week.tell(isImported: false)
        try await school.database.execute(
            """
            delete from notice where kind in ('absence', 'remark', 'comment')
                or kind = 'mark' and not facts ? 'lessonNumber'
            """)
        try await school.database.execute("delete from absence_note")
        try await school.database.execute("update child_account set balance_kopecks = 184400")
        let friday: [(Int, String, String)] = [
            (2, "Строение листа", "§ 13, вопросы 1–4"), (3, "Измерение плотности тела", "§ 22, задачи 3 и 5"),
            (4, "«Тарас Бульба»: Остап и Андрий", "Прочитать главы 7–9"),
        ]
        let records: [Received<LessonRecorded>] = friday.map { number, topic, homework in
            Received(
                LessonRecorded(
                    lessonID: .v7(), version: 1, classID: school.schoolClass, day: school.day, number: number,
                    subject: WeekOfTests.subjects[number - 1], topic: topic, homework: homework))
        }
        try await school.database.transaction { try NotifierHearings.remember(lessons: records, in: $0) }
        try await school.database.execute(
            """
            insert into notice (id, child_id, day, happened_at, kind, audience, topic, facts, version)
            select gen_random_uuid(), child_id, day + 1, happened_at + interval '1 day', kind, audience, topic, facts, 1
            from notice where child_id = \(school.egor) and day = \(school.day - 4)
            """)
        try await add([
            notice(.mark(.init(subject: "Биология", lessonNumber: 2, value: "4"))),
            notice(.mark(.init(subject: "Физика", lessonNumber: 3, value: "5")), of: school.egor),
            notice(.mark(.init(subject: "Литература", lessonNumber: 4, value: "4")), of: school.egor),
        ])
    }

    @Test("NT-02: an ordinary day is told by its marks, with every lesson's topic once, and is no log") func ordinary()
        async throws
    {
        try await ordinaryWeek()
        let daily: QueuedLetter = try await letters(named: "ordinary").daily
        let sentences: [String] = [
            "Егор получил 5 по физике и 4 по литературе", "Маша получила 5 за контрольную по алгебре и 4 по биологии",
        ]
        expectEqual(daily.subject.unbound, "\(sentences[0]). Также в письме: Маша")
        #expect(sentences.allSatisfy(daily.text.unbound.contains))
        for form in daily.forms {
            for topic in ["Линейные уравнения", "Строение листа", "Измерение плотности", "Причастный оборот"] {
                expectEqual(form.ranges(of: topic).count, 2, "\(topic)")
            }
            #expect(form.contains("Сегодня: обед — 128 ₽, сок — 45 ₽, счёт пополнен на 500 ₽."))
            #expect(!form.contains("Вошла") && !form.contains("Ждёт вашего ответа"))
        }
    }

    @Test("twelve failing marks of a quarter lead as one line, with what follows and whom to ask") func badWeek()
        async throws
    {
        try await week.tell(isImported: false)
        let subjects: [String] =
            WeekOfTests.subjects + ["Геометрия", "География", "Информатика", "Английский язык", "Музыка", "ИЗО"]
        try await school.database.execute("delete from notice where kind = 'mark' and not facts ? 'lessonNumber'")
        try await add(subjects.map { notice(.mark(.init(subject: $0, value: "2", work: "2 четверть"))) })
        let both = try await letters(named: "bad")
        for letter in [both.daily, both.weekly] {
            let lead = "Маша получила за 2-ю четверть «2» по 12 предметам"
            #expect(letter.subject.unbound.hasPrefix("\(lead). Также в письме: Егор"))
            #expect(letter.text.unbound.contains("У Егора на питание не хватает 90 ₽"))
            #expect(letter.text.unbound.split(separator: "\n")[1].hasPrefix(lead))
            for form in letter.forms {
                expect(form.ranges(of: "география").count == 1 && form.contains("повлияет на годовую"))
                #expect(form.contains("Написать учителю"))
            }
        }
        // The cabinet lists a letter whatever has been closed since, so its stored subject tells nothing.
        try await expectEqual(
            school.database.rows("select subject from digest", as: String.self).map(\.unbound),
            [
                "Егор и Маша: неделя 16–20 ноября"
            ])
    }

    @Test("holidays lead what comes, and on their eve the letter") func eveOfHolidays() async throws {
        try await ordinaryWeek()
        let friday: Day = school.day
        let days = SchoolDaysChanged(
            schoolID: school.school, version: 1,
            terms: [TermDays(first: friday - 60, last: friday), TermDays(first: friday + 10, last: friday + 60)])
        let hours = SchoolHoursChanged(
            schoolID: school.school, version: 1, bells: [],
            holidays: [SchoolHolidays(first: friday + 1, last: friday + 9)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(days)], in: tx)
            try WhatSchoolsTell.remember(hours: [Received(hours)], in: tx)
            try tx.execute("delete from class_day where day > \(friday + 3)")
            try tx.execute("update class_day set day = \(friday + 10) where day = \(friday + 3)")
        }
        let both = try await letters(named: "eve")
        for letter in [both.daily, both.weekly] {
            #expect(letter.subject.unbound.hasPrefix(letter.id == both.daily.id ? "Егор, Маша: каникулы с 21 ноября" : "Маша получила 2"))
            #expect(letter.forms.allSatisfy { $0.ranges(of: "аникулы").count == 1 && $0.contains("Алгебра: № 240, 242") })
        }
        let tuesday = try #require(try await week.letter(.daily, to: school.mother, on: 1))
        #expect(!tuesday.subject.contains("аникул") && tuesday.text.contains("Впереди\n- Каникулы"))
    }

    @Test("note and gate count until the register is written, and what is unknown is not called attended")
    func illChild() async throws {
        let entered = notice(.entered(place: ""), .attendance, of: school.egor, on: 0)
        try await week.tell(only: [entered], balance: .zero)
        try await school.database.execute("update notice set happened_at = \(week.at(0, 8))")
        try await school.database.execute("delete from lesson_record where day <> \(school.day - 3)")
        let note = AbsenceNoteChanged(
            noteID: .v7(), version: 1, personID: school.egor, schoolID: school.school, classID: school.schoolClass,
            from: school.day - 3, until: school.day - 3, reason: .illness, state: .sent, at: week.at(1, 7))
        try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
        let text: String = try #require(try await week.letter(.weekly, to: school.mother)).text.unbound
        // Monday by the gate, and the one lesson of Tuesday that is written without an absence.
        #expect(text.contains("Егор, 7 «Б»: пропущено 4 урока"))
        expect(text.contains("Маша, 7 «Б» ==") && !text.contains("ропусков") && !text.contains("нет сведений"))
    }

    @Test("marks of different days stand apart, and a correction names its mark once") func marksApart() async throws {
        try await week.tell(only: [], balance: .zero)
        let corrected = notice(.mark(.init(subject: "Алгебра", lessonNumber: 1, value: "5", previousValue: "4")), on: 2)
        try await add([corrected, notice(.mark(.init(subject: "Алгебра", lessonNumber: 1, value: "3")))])
        try await school.database.execute("update notice set changed_at = \(week.at(4, 15))")
        let both: (daily: QueuedLetter, weekly: QueuedLetter) = try await letters()
        let text: String = both.daily.text.unbound
        #expect(text.contains("Маша получила 3 по алгебре. Оценка по алгебре исправлена с 4 на 5."))
        #expect(both.weekly.text.contains("Маша получила 5 и 3 по алгебре. Вырос средний балл по алгебре."))
        let lines =
            "- Алгебра: 5 (Текстовые задачи; исправлено с 4 на 5; за урок 18 ноября)\n- Алгебра: 3 (Линейные"
        #expect(text.contains(lines))
        try await expectEqual(words.lineWithValue(corrected, isWoman: true), "Алгебра; исправлено с 4 на 5")
    }

    @Test("several failing marks, then holidays, outweigh the canteen; a count of marks says its days") func weights()
        async throws
    {
        let marks: [Notice] = [(4, "2"), (1, "5"), (3, "2"), (2, "3")].map { day, value in
            notice(.mark(.init(subject: "Алгебра", lessonNumber: 1, value: value)), on: day)
        }
        let holidays = UnusualDay.holidays(first: school.day + 1, last: school.day + 9, name: nil, eve: school.day, back: nil)
        let others: [Notice] = [notice(.complaintAnswer(saleID: .v7(), items: [], text: "Да")), notice(.unusualDay(holidays))]
        let report = ChildReport(alerts: others + marks, about: nil, try await words)
        let headlines: [String] = [
            "4 оценки (2 двойки, 1 тройка и 1 пятёрка) за 17–20 ноября", "каникулы с 21 ноября", "столовая ответила на вашу жалобу",
        ]
        expect(report.headlines.map(\.unbound) == headlines && report.weight == .failingMarks)
    }

    @Test("the weekly letter shows a remark once") func remarkOnce() async throws {
        try await week.tell(isImported: false)
        let letter = try #require(try await week.letter(.weekly, to: school.mother))
        #expect(letter.forms.allSatisfy { $0.ranges(of: "Забыл сменную обувь").count == 1 })
    }

    @Test("a stored letter has the keys that 1.2.0 requires", arguments: DigestKind.allCases)
    func requiredKeys(kind: DigestKind) async throws {
        try await ordinaryWeek()
        _ = try #require(try await week.letter(kind, to: school.mother))
        let condition: SQL = "content #> '{kids,0}' ?& array['groups', 'homework', 'balanceNote', 'isAlarm']"
        try await expectEqual(school.database.rows("select \(condition) from digest where content is not null", as: Bool.self), [true])
    }

    @Test("all that an enrolment brings is one line") func oneCause() async throws {
        let name = "Роботы"
        let facts: [Notice.Facts] = [
            .shrinkingCertificate(thisMonth: Money(roubles: 900), nextMonth: .zero, lastDayOfMonth: school.day),
            .certificate(.activated), .service(.subscribed, title: name),
            .certificate(.reserved(programme: name, certificate: Money(roubles: 140), parents: Money(roubles: 15))),
            .service(.charged(amount: Money(roubles: 15)), title: "Роботы, ноябрь 2026"),
            .enrolment(.enrolled, programme: name, objectionUntil: nil),
        ]
        let report = ChildReport(alerts: facts.map { notice($0) }, about: nil, try await words)
        expect(report.matters.count == 1 && report.matters[0].notices.count == facts.count)
        expect(
            report.matters[0].line.contains("«Роботы»")
                && report.matters[0].note?.unbound.ranges(of: "15 ₽").count == 1)
    }

    @Test("an announcement to confirm does not lead, and its time is called that of posting") func posted()
        async throws
    {
        try await ordinaryWeek()
        try await school.database.transaction { [school, week] tx in
            try Announcement(
                id: .v7(), schoolID: school.school, writtenBy: school.aunt, title: "Едем в музей", text: "14 января",
                audiences: [Audience(.guardians, school.school)], asksConfirmation: true, publishedAt: week.at(4, 12),
                lastDay: school.day + 60, isWithdrawn: false, readAt: nil, confirmedAt: nil
            ).publish(in: tx)
        }
        let daily: QueuedLetter = try await letters().daily
        #expect(daily.subject.hasPrefix("Егор получил") && daily.text.contains("Едем в музей"))
        #expect(daily.forms.allSatisfy { $0.contains("опубликовано 20 ноября, 12:00") })
        let page: String = try await school.withClient { [school] in
            try await school.get($0, "/notifier/announcements", school.mother).1
        }
        #expect(page.contains("опубликовано сегодня, 12:00"))
    }

    @Test("counts and periods are worded as they are read aloud") func aloud() async throws {
        let words: Words = try await words
        expect(
            words.tally(of: ["5"]).unbound == "1 пятёрка"
                && words.tally(of: ["5", "2", "2"]).unbound == "3 оценки (2 двойки и 1 пятёрка)")
        expectEqual(words.tally(of: ["5", "4"]).unbound, "2 оценки (1 пятёрка и 1 четвёрка)")
        let periods: [String] = ["2 четверть", "Третья четверть", "1 полугодие", "II триместр", "год", "Экзамен"]
        let declined: [String] = [
            "за 2-ю четверть", "за третью четверть", "за 1-е полугодие", "за II триместр", "за год", "(экзамен)",
        ]
        expectEqual(periods.map { words.forPeriod($0) }, declined)
        let entered: Notice = notice(.entered(place: "Главный вход"))
        expectEqual(words.line(entered, isWoman: false, showsMoney: false), "Вошёл в школу (главный вход)")
    }

    @Test("a daily letter that an earlier version stored is read again as it was") func stored() async throws {
        let line = LetterContent.Line(time: "9:00", line: "Алгебра", value: "5", note: "Верно", tone: .plain)
        try await ordinaryWeek()
        let id: UUID = try #require(try await week.letter(.daily, to: school.mother)).id
        try await school.database.execute(
            """
            update digest set state = 'sent', content = jsonb_set(content, '{kids}', jsonb_build_array(
                (content #> '{kids,0}') - 'told' - 'lead'
                    || jsonb_build_object('groups',
                        \(JSON([LetterContent.Group(title: "Как прошёл день", lines: [line])]))::jsonb)))
            """)
        let page: String = try await school.withClient { [school] in
            try await school.get($0, "/notifier/letters/\(id.text)", school.mother).1
        }
        expect(page.contains("Как прошёл день") && page.contains("«Верно»") && page.contains("9:00"))
    }
}
