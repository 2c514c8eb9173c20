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

@Suite("The weekly letter", .database(NotifierService.migrations)) struct WeeklyLetterTests {
    private let school: SchoolOfTests
    private let week: WeekOfTests

    init() {
        school = SchoolOfTests()
        week = WeekOfTests(school: school)
    }

    private func text(to reader: UUID? = nil, on day: Int = 4, hour: Int = 19) async throws -> String {
        try #require(try await week.letter(.weekly, to: reader ?? school.mother, on: day, hour: hour)).text.unbound
    }

    @Test("NT-02, JR-11: an imported week is told whole, as a played one is, and on whichever day") func whole() async throws {
        try await week.tell(isImported: true)
        let letter = try #require(try await week.letter(.weekly, to: school.mother))
        expectEqual(
            letter.subject.unbound,
            "Маша пропустила 2 урока 18 ноября без объяснения причины. Также в письме: Егор. Неделя 16–20 ноября")
        let imported = letter.text.unbound
        let masha = "https://school.test/journal/children/\(school.masha.text)"
        let ofWeek = [
            "без объяснения причины. Она получила за 1-ю четверть «5» по алгебре.\n",
            "Ваши дети будут писать контрольную по физике 24 ноября.",
            "- Егор: не хватает 90 ₽ (на питание в следующий учебный день)\n  Пополнить: https://school.test/ledger/",
            "- Маша: пропуск 18 ноября — алгебра, биология (записки нет, причина школе неизвестна)\n",
            "Объяснить пропуск 18 ноября: \(masha)/absence?day=2026-11-18",
            "была на 24 уроках из 26", "ср, 18: 6 уроков, из них пропущено 2, вход 10:12, выход 14:25",
            "пт, 20: 5 уроков, кружок, вход 8:14",
            "- Алгебра: 4 5 (средний балл, 2-я четверть: 4,33, ▲ был 4,00)\n  Линейные уравнения; Текстовые задачи; 5 — контрольная работа",
            "- Физика: 4 (средний балл, 2-я четверть: 4,00, прежний)\n  Плотность; исправлено с 3 на 4",
            "- Русский язык: 2 (средний балл, 2-я четверть: 3,75, ▼ был 4,33)", "- Литература: 5 (средний балл, 2-я четверть: 5,00)",
            "Обратите внимание\n- Алгебра, 1-я четверть: 5", "- История: Реформация",
            "- Алгебра: Текстовые задачи; задано: № 220–223\n- Биология: Строение стебля; задано: § 12\n- Записки пока нет",
            "- Русский язык: урок 5\n- Школа знает об отсутствии", "«Задание 6 решено <необычно>» (Алгебра, к оценке 5, 20 ноября)",
            "Замечание. Забыл сменную обувь (Физика; 19 ноября;", "«Хорошо объяснил, почему лёд плавает»",
            "Впереди\n- Контрольная 24 ноября: физика (Плотность)",
            "вт, 24\n- Биология: Рабочий лист\n  Стебель.pdf: \(masha)/extra-homework/",
            "ср, 25\n- Литература: Сдать сочинение\n- История: § 9",
            "На счёте 412,50 ₽, хватит на 3 учебных дня, по ",
            " ноября.\nЗа неделю: 5 обедов на 640 ₽, буфет на 45 ₽, счёт пополнен на 500 ₽.",
            "Открыть кабинет: https://school.test/\n",
        ]
        let forMonday = "пн, 23\n- Алгебра: № 240, 242\n- Русский язык: упр. 201"
        for words in ofWeek + [forMonday] { #expect(imported.contains(words), "\(words)") }
        expect(imported.contains("хватит на 3 учебных дня, по 25 ноября."))
        expect(!imported.contains("№ 201") && !imported.contains("Егор: пропуск") && imported.ranges(of: "Рабочий лист").count == 1)
        expect(letter.html.contains("решено &lt;необычно&gt;") && !letter.html.contains("[[") && !letter.text.contains("\n\n\n"))

        // On Saturday and Sunday, and on Monday before the lessons.
        for (day, hour) in [(5, 18), (6, 9), (7, 7)] {
            let later = try await text(on: day, hour: hour)
            for words in ofWeek + [forMonday] { #expect(later.contains(words), "day \(day): \(words)") }
        }
        // On Wednesday the week before is told to its end, and the days to come from Thursday on.
        let wednesday = try await text(on: 9)
        expect(wednesday.contains("Неделя 19–25 ноября") && wednesday.contains("- Алгебра: 5 (") && !wednesday.contains("№ 240"))

        try await week.play()
        try await expectEqual(text().split(separator: "Отписаться")[0], imported.split(separator: "Отписаться")[0])

        // A mark that came after Friday's letter for a lesson before it is the next letter's.
        try await school.database.execute("update notice set changed_at = \(week.at(5, 12)) where facts ->> 'value' = '2'")
        let next = try await text(on: 11)
        #expect(
            next.contains("- Русский язык: 2 (средний балл, 2-я четверть: 3,75)\n  2 — за урок 17 ноября") && !next.contains("Физика: 4"))
    }

    @Test("SC-03, JR-15: an adult is told of his topics alone, and nobody of a module that the school has not") func closed() async throws {
        try await week.tell(isImported: true)
        let guest = Guardianship(childID: school.masha, topics: [.attendance], isPrimary: false, until: nil, isLegal: false)
        let rights = RightsChanged(personID: school.aunt, version: 2, roles: [], children: [guest])
        try await school.database.transaction { try Directory.apply([Told(rights)], in: $0) }
        let aunts = try await text(to: school.aunt)
        expect(aunts.contains("была на 24 уроках из 26") && aunts.contains("- Биология: урок 2") && aunts.contains("Пропуск 18 ноября"))
        for words in ["Егор", "стебля", "§", "оцен", "средний", "₽", "амечани", "кружок", "онтрольная", "дневник", "/absence"] {
            #expect(!aunts.contains(words), "\(words)")
        }
        try await expect(week.letter(.weekly, to: school.masha) == nil)

        let bare = SchoolChanged(
            schoolID: school.school, version: 2, name: "Набережная", timeZone: "Europe/Moscow", modules: ["diary"], contacts: [])
        try await school.database.transaction { try Directory.apply([Told(bare)], in: $0) }
        let mothers = try await text()
        expect(mothers.contains("4,33") && !mothers.contains("₽") && !mothers.contains("вход"))
    }

    @Test("NT-01, BY-11: the daily letter labels what it shows, and a preview is the letter") func dailyAndPreview() async throws {
        try await week.tell(isImported: false)
        try await week.play()
        let letter = try #require(try await week.letter(.daily, to: school.mother))
        let text = letter.text.unbound
        for words in [
            "- Алгебра, контрольная работа: 5 (Линейные уравнения) «Задание 6", "- Алгебра, 1-я четверть: 5", "На счёте 412,50 ₽",
            "Задано на 23 ноября\n- Алгебра: № 240, 242\n", "Открыть кабинет: https://school.test/\n",
        ] {
            #expect(text.contains(words), "\(words)")
        }
        expect(letter.html.contains("<b>вход 8:14</b>") && letter.html.contains("<b>выход 17:25</b>") && !letter.html.contains("[8:14"))

        func words(_ html: Substring) -> String {
            html.replacing(/<[^>]*>/, with: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
        let weekly = try #require(try await week.letter(.weekly, to: school.mother))
        try await school.database.execute("update digest set state = 'sent', until = \(week.at(-3, 19))")
        try await school.database.execute("update notice set changed_at = clock_timestamp() where facts ->> 'value' = '2'")
        try await school.database.execute(
            """
            insert into announcement (id, school_id, written_by, title, body, audiences, asks_confirmation, published_at, last_on)
            values (\(UUID.v7()), \(school.school), \(school.mother), 'Её собственное', '', \([Audience(.guardians, school.school).key]), false,
                now(), current_date + 400)
            """)
        let (pages, counts) = try await school.withClient { [school] client in
            var pages = [String]()
            var counts = [Int]()
            _ = try await school.get(client, "/notifier/letters", school.mother)
            for query in ["/next", "/\(weekly.id.text)", "/next?rhythm=daily", ""] {
                let log = StatementLog()
                pages.append(try await log.noting { try await school.get(client, "/notifier/letters" + query, school.mother).1 })
                counts.append(log.statements.count)
            }
            return (pages, counts)
        }
        #expect(counts.allSatisfy { (1...15).contains($0) }, "\(counts)")
        let mailed = try #require(weekly.html.firstMatch(of: /<h1[\s\S]*Выбрать письма/)?.output)
        expectEqual(pages.prefix(2).map { $0.contains("Продолжение письма") }, [true, false])
        for page in pages.prefix(2).map({ $0.replacing("Продолжение письма", with: "") }) {
            expectEqual(words(try #require(page.firstMatch(of: /<h1[\s\S]*Выбрать письма/)?.output)), words(mailed))
            #expect(!page.contains(" style=") && !page.contains("unsubscribe"))
        }
        #expect(pages[2].unbound.contains("Задано на 23 ноября"))
    }

    @Test("while lessons last, homework is dated by the next school day; one for a named day waits for it") func homeworkAtNoon()
        async throws
    {
        try await week.tell(isImported: false)
        try await week.play()
        let text = try #require(try await week.letter(.daily, to: school.mother, hour: 10)).text.unbound
        expect(text.contains("Задано на 23 ноября") && !text.contains("на 20 ноября") && !text.contains("сочинение"))
        try await school.database.execute("update notice set changed_at = \(week.at(8, 9))")
        let tuesday = try #require(try await week.letter(.daily, to: school.mother, on: 8)).text.unbound
        #expect(tuesday.contains("Задано на завтра") && tuesday.contains("- Литература: Сдать сочинение"))
    }

    @Test("late in long holidays, the homework for the first day back is that of the last lessons before them") func longHolidays()
        async throws
    {
        let week: WeekOfTests = WeekOfTests(school: school)
        try await week.tell(only: [], balance: Money(roubles: 5000))
        try await school.database.execute("update class_day set day = day + 14 where day > \(school.day)")
        let text: String = try #require(try await week.letter(.weekly, to: school.mother, on: 20)).text.unbound
        #expect(["№ 240, 242", "упр. 201", "§ 9"].allSatisfy { text.contains($0) }, "\(text)")
        #expect(!text.contains("№ 220") && !text.contains("§ 12"), "these were for lessons before the holidays")
    }

    @Test("topics lose what they repeat, and no initial or abbreviation ends a sentence") func topics() async throws {
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let cases: [([String], [String])] = [
            (["Дроби. Устный счёт", "Углы", "Дроби. Задачи", "Дроби"], ["Дроби (3 урока)", "Углы"]),
            (["Повторение. Дроби", "Повторение. Проценты."], ["Повторение. Дроби. Проценты"]),
            (["Режим дня. Чтение", "Режим дня. Письмо"], ["Режим дня. Чтение. Письмо"]),
            (["Басни И. А. Крылова. Чтение", "Басни И. А. Крылова. Пересказ"], ["Басни И. А. Крылова. Чтение. Пересказ"]),
            (["Баскетбол. Бросок", "Баскетбол. Бросок. Игра", "Баскетбол. Бросок"], ["Баскетбол. Бросок (3 урока)"]),
            (
                ["А.С. Пушкин", "А.С. Грибоедов", "Урок 1. Углы", "Урок 1. Лучи"],
                ["А.С. Пушкин", "А.С. Грибоедов", "Урок 1. Углы", "Урок 1. Лучи"]
            ),
            (["«Детство. Отрочество»", "«Детство. Юность»", " ", ""], ["«Детство. Отрочество»", "«Детство. Юность»"]),
        ]
        for (topics, told) in cases { expectEqual(TopicLine.shortened(topics, words).map(\.unbound), told) }
    }

    @Test("letters tell of a lesson cancelled days ahead and of a confirmation that is still owed, and of no club before he joined it")
    func aheadAndOwed() async throws {
        try await week.tell(isImported: false)
        let club = UUID.v7()
        let meeting = UUID.v7()
        let friday = school.day
        let group = GroupChanged(
            groupID: club, schoolID: school.school, version: 1, kind: .club, title: "Роботы", subject: "Роботы", classIDs: [],
            members: [GroupMember(personID: school.egor, from: friday)], teachers: [])
        let slot = LessonSlot(
            lessonID: .v7(), number: 15, startsAt: .midnight, endsAt: .midnight, subject: "Роботы", isCancelled: false, isClub: true)
        let thursday = ClassDayChanged(
            classDayID: .v7(), classID: club, schoolID: school.school, day: friday - 1, version: 1, lessons: [slot])
        func notice(_ topic: Topic, _ facts: Notice.Facts) -> Notice {
            Notice(
                id: .v7(), childID: school.egor, schoolID: school.school, day: friday - 2, at: week.at(2, 15), audience: .guardians,
                topic: topic, facts: facts, version: 1)
        }
        let notices = [
            notice(.money, .service(.charged(amount: Money(roubles: 120)), title: "Продлёнка")),
            notice(.diary, .mark(Notice.Mark(subject: "Шахматы", lessonNumber: 15, value: "5"))),
        ]
        try await school.database.transaction { [school, week] tx in
            try Directory.apply([Told(group)], in: tx)
            try NotifierHearings.remember(days: [Received(thursday, isRepublished: true)], in: tx)
            try Notice.tell(notices, in: tx)
            try tx.execute("update class_day set lessons = jsonb_set(lessons, '{2,isCancelled}', 'true') where day = \(friday + 3)")
            try Announcement(
                id: meeting, schoolID: school.school, writtenBy: school.aunt, title: "Собрание", text: "В зале",
                audiences: [Audience(.guardians, school.school)], asksConfirmation: true, publishedAt: week.at(-6, 12), lastDay: friday + 5,
                isWithdrawn: false, readAt: nil, confirmedAt: nil
            ).publish(in: tx)
            try Announcement.note(meeting, readBy: school.mother, isConfirmed: false, at: week.at(-5, 12), in: tx)
        }
        try await week.play()
        let weekly = try await text()
        for words in [
            "Впереди\n- Отменён 3-й урок 23 ноября: Физика", "\n- Собрание (", "платные услуги на 120 ₽", "ср, 18: 6 уроков, кружок",
        ] {
            #expect(weekly.contains(words), "\(words)")
        }
        #expect(!weekly.contains("чт, 19: 5 уроков, кружок") && !weekly.contains("В зале"))
        let daily = try #require(try await week.letter(.daily, to: school.mother))
        #expect(
            [daily.text, daily.html].allSatisfy { $0.unbound.contains("Отменён 3-й урок: Физика") && $0.contains("Собрание") })

        try await school.database.transaction { [school, week] in
            try Announcement.note(meeting, readBy: school.mother, isConfirmed: true, at: week.at(4, 12), in: $0)
        }
        try await expect(!text().contains("Собрание"))
    }

    @Test("a pupil who changed class is told its topics from his first day there, and all that it has been set") func moved() async throws {
        try await week.tell(isImported: true)
        let pupil = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0000000000",
            pupilCode: "I0", since: school.day - 1,
            pastClasses: [PastClass(schoolID: school.school, classID: .v7(), until: school.day - 2)])
        try await school.database.transaction { try Directory.apply([Told(pupil)], in: $0) }
        let hers = try #require(try await text().split(separator: "== Маша").last)
        expect(hers.contains("Плотность; исправлено") && hers.contains("- История: § 9") && !hers.contains("Реформация"))
    }

    @Test("the days before a move, and the day begun there, are the former class's") func formerClass() async throws {
        try await week.tell(isImported: true)
        let next: ClassChanged = ClassChanged(classID: .v7(), schoolID: school.school, version: 1, grade: 7, letter: "Я")
        let pupil: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: next.classID, accountNumber: "0000000000",
            pupilCode: "I0", since: school.day - 2,
            pastClasses: [PastClass(schoolID: school.school, classID: school.schoolClass, until: school.day - 3)],
            begunDays: [BegunDay(day: school.day - 2, schoolID: school.school, classID: school.schoolClass)])
        try await school.database.transaction { tx in
            try Directory.apply([Told(next)], in: tx)
            try Directory.apply([Told(pupil)], in: tx)
        }
        let hers: Substring = try #require(try await text().split(separator: "== Маша").last)
        for words in ["пн, 16: 5 уроков", "ср, 18: 6 уроков", "Тарас Бульба", "Реформация", "№ 220–223"] { #expect(hers.contains(words)) }
        #expect(!hers.contains("Причастный оборот") && !hers.contains("§ 9"))
    }

    @Test("a note about an earlier day brings no news of its meals", arguments: [0, 1]) func pastMeals(daysBack: Int) {
        let meals: MealsCancelled = MealsCancelled(
            noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, at: school.at(12), day: school.day, saved: [],
            late: [CancelledMeal(day: school.day - daysBack, meal: "lunch", price: Money(roubles: 100))])
        let notice: Notice = WhenSomethingHappens.notice(of: meals, version: 1)
        expect(notice.isEnded == (daysBack > 0) && notice.isOld == notice.isEnded)
    }

    @Test("an alert names the sum of a top-up and of a purchase") func sums() async throws {
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let bill = Notice.Bill(tillName: "Столовая", items: [], amount: Money(roubles: 45))
        let facts: [Notice.Facts] = [.topUp(amount: Money(roubles: 500), method: .bankCard), .purchase(bill, kind: .personal, meal: nil)]
        let lines = facts.map { facts in
            let notice = Notice(
                id: .v7(), childID: school.masha, schoolID: nil, day: school.day, at: Date(), audience: .guardians, topic: .money,
                facts: facts,
                version: 1)
            return PingText.line(notice, isWoman: true, words).unbound
        }
        #expect(lines[0].hasSuffix(": +500 ₽") && lines[1].hasSuffix(": 45 ₽"), "\(lines)")
    }
}
