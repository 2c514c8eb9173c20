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

/// It is Friday, 20 November 2026, 12:47, and the lessons are over.
@Suite("The home page in short", .database(NotifierService.migrations)) struct ShortHomeTests {
    private let school = SchoolOfTests()

    private func tell(_ facts: Notice.Facts, daysAgo: Int, of child: UUID, topic: Topic, to audience: Notice.Audience) async throws {
        let notice = Notice(
            id: .v7(), childID: child, schoolID: school.school, day: school.day - daysAgo, at: school.at(9) - Double(daysAgo) * 86_400,
            audience: audience, topic: topic, facts: facts, version: 1)
        try await school.database.transaction { try Notice.tell([notice], in: $0) }
    }

    private func miss(_ lesson: Int, daysAgo: Int, of child: UUID, _ state: AttendanceState = .absent) async throws {
        let missed = Notice.Attendance(subject: "Алгебра", lessonNumber: lesson, state: state)
        try await tell(.attendance(missed), daysAgo: daysAgo, of: child, topic: .attendance, to: .family)
    }

    private func page(_ reader: UUID, _ path: String = "/notifier/home", accept: String = "text/html") async throws -> String {
        try await school.withClient { [school] in try await school.get($0, path, reader, accept: accept).1 }
    }

    @Test("JR-15: yesterday's remark stands under the name for the parents alone, and an old one for nobody") func remark() async throws {
        try await school.open()
        try await tell(.remark(subject: nil, text: "забыла <обувь>"), daysAgo: 1, of: school.masha, topic: .remarks, to: .guardians)
        try await tell(.remark(subject: nil, text: "давнее"), daysAgo: 4, of: school.masha, topic: .remarks, to: .guardians)
        let home = try await page(school.mother)
        #expect(home.contains("<b>Замечание вчера:</b> забыла &lt;обувь&gt;</span></p>"))
        #expect(!home.contains("давнее") && !home.contains("1\u{a0}замечание"))
        for reader in [school.masha, school.aunt] {
            for path in ["/notifier/home", "/notifier/children/\(school.masha.text)/day"] {
                for accept in ["text/html", "application/json"] {
                    let text = try await page(reader, path, accept: accept)
                    expect(text.contains("Маша") && !text.contains("обувь") && !text.contains("Замечание"))
                }
            }
        }
    }

    @Test("JR-17: lessons missed on an earlier day wait until a note covers them") func unexplained() async throws {
        try await school.open()
        for lesson in [1, 2] { try await miss(lesson, daysAgo: 2, of: school.masha) }
        try await miss(1, daysAgo: 1, of: school.masha, .excused)
        try await miss(1, daysAgo: 7, of: school.egor)
        let home = try await page(school.mother)
        #expect(home.contains("Маша</b>: пропуск 18\u{a0}ноября") && home.contains("Объяснить пропуск 18\u{a0}ноября"))
        #expect(!home.contains("Егор</b>: пропуск"))
        #expect(home.contains("class=\"btn btn--main\" href=\"/journal/children/\(school.masha.text)/absence?day=2026-11-18\""))
        try await expect(!page(school.masha).contains("записки нет"))
        for (first, rest) in [(2, "пропуск 18\u{a0}ноября"), (nil, nil)] as [(Int?, String?)] {
            let note = AbsenceNoteChanged(
                noteID: .v7(), version: 1, personID: school.masha, schoolID: school.school, classID: school.schoolClass,
                from: school.day - 2, until: school.day - 2, firstLesson: first, reason: .illness, state: .sent, at: school.at(8))
            try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
            try await expectEqual(page(school.mother).contains(rest ?? "записки нет"), rest != nil)
        }
    }

    @Test("JR-17: the link opens a note for the latest run of missed days, across a weekend but no other gap") func span() async throws {
        try await school.open()
        for daysAgo in [4, 2, 1] { try await miss(1, daysAgo: daysAgo, of: school.masha) }
        let home = try await page(school.mother)
        #expect(home.contains("Объяснить пропуск 18–19\u{a0}ноября"))
        #expect(home.contains("/absence?day=2026-11-18&amp;until=2026-11-19\""))
        let overWeekend = try #require(MissedDays(latestOf: [school.day + 3, school.day, school.day, school.day - 2]))
        expect(overWeekend.first == school.day && overWeekend.last == school.day + 3)
    }

    @Test("what waits is one row unless it is due today, with one main button") func folded() async throws {
        try await school.open()
        let school = school
        for child in [school.masha, school.egor] {
            try await miss(1, daysAgo: 1, of: child)
            try await tell(.studyCertificateReady, daysAgo: 0, of: child, topic: .diary, to: .guardians)
        }
        try await expect(page(school.mother).contains(#"<summary><h2 id="awaited">Ждут вашего ответа"#))
        let account = AccountState(
            accountID: .v7(), version: 3, personID: school.masha, schoolID: school.school, accountNumber: "0000000000",
            balance: Money(roubles: -20), dailyLimit: nil, spentToday: .zero, day: school.day, isOpen: true)
        try await school.database.transaction { try NotifierHearings.remember(accounts: [(account, 1)], in: $0) }
        let home = try await page(school.mother)
        let list = try #require(home.firstMatch(of: /(?s)<section class="awaited".*?<summary>Ещё 4</)).output
        expect(list.ranges(of: "<li>").count == 1 && list.contains("Ждут вашего ответа") && home.ranges(of: "btn--main").count == 1)
    }

    @Test("the result of a period is named with its period among the day's marks") func result() async throws {
        try await school.open()
        try await school.tell(school.mark("4"))
        let result = Notice.Mark(subject: "ИЗО", value: "5", work: "2 четверть")
        try await tell(.mark(result), daysAgo: 0, of: school.masha, topic: .diary, to: .family)
        let home = try await page(school.mother)
        let marks = home.matches(of: /class="mark"[^>]*>(\d)<\/a>\s*<span>([^<]*)</).map { "\($0.1) \($0.2)" }
        expectEqual(marks.sorted(), ["4 алгебра", "5 ИЗО, 2-я четверть"])
        #expect(!home.contains("Написать учителю"))
    }

    @Test("a failed period waits for the parents for a week, in one line") func failedPeriod() async throws {
        try await school.open()
        let results: [(subject: String, value: String, daysAgo: Int)] = [("Алгебра", "2", 0), ("ИЗО", "н/а", 6)]
        for one in results {
            let result = Notice.Mark(subject: one.subject, value: one.value, work: "2 четверть")
            try await tell(.mark(result), daysAgo: one.daysAgo, of: school.masha, topic: .diary, to: .family)
        }
        let old = Notice.Mark(subject: "Алгебра", value: "2", work: "2 четверть")
        try await tell(.mark(old), daysAgo: 7, of: school.egor, topic: .diary, to: .family)
        let home = try await page(school.mother)
        #expect(home.contains("Маша</b>: «2» и «н/а» за 2-ю четверть") && !home.contains("Егор</b>: «2»"))
        try await expect(!page(school.aunt).contains("«н/а»"))
    }

    @Test("under the balance stand the school days that it lasts, by meals and buffet") func purse() async throws {
        try await school.open()
        func buy(_ roubles: Int64, _ kind: PurchaseKind, daysAgo: Int) async throws {
            let bill = Notice.Bill(tillName: "Буфет", items: [], amount: Money(kopecks: roubles * 100))
            try await tell(.purchase(bill, kind: kind, meal: nil), daysAgo: daysAgo, of: school.masha, topic: .meals, to: .family)
        }
        for (roubles, daysAgo) in [(45, 0), (32, 0), (90, 1)] as [(Int64, Int)] { try await buy(roubles, .personal, daysAgo: daysAgo) }
        try await expect(page(school.mother).contains(/<small>хватит на 4\sучебных дня, по \d+\s\w+</))
        try await buy(128, .collective, daysAgo: 1)
        try await expect(page(school.mother).contains(/<small>хватит на 1\sучебный день, по \d+\s\w+</))
        // A child who has left has no school days ahead.
        let left: PupilChanged = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0000000000",
            pupilCode: "I0", rosterNumber: nil, ended: true)
        try await school.database.transaction { try Directory.apply([Told(left)], in: $0) }
        try await expect(!page(school.mother).contains("хватит на"))
    }

    @Test("the forecast counts the newest ordered meals, and the buffet less its refunds") func ordered() async throws {
        try await school.open()
        let heard: [Received<ComingMealsChanged>] = ([(2, 100), (1, 10)] as [(Int64, Int64)]).map { version, roubles in
            let period: OrderedMeals = OrderedMeals(from: school.day + 1, meals: ["lunch"], share: Money(roubles: roubles))
            return Received(ComingMealsChanged(personID: school.masha, version: version, periods: [period]))
        }
        let bun: SaleCompleted = SaleCompleted(
            saleID: .v7(), personID: school.masha, schoolID: school.school, amount: Money(roubles: 90), kind: .personal, meal: "buffet",
            items: [], tillName: "Буфет", soldAt: Date(), day: school.day, chargeID: .v7())
        try await school.database.transaction { tx in
            for batch in [heard, Array(heard.suffix(1))] { try NotifierHearings.remember(comingMeals: batch, in: tx) }
            try NotifierHearings.tell([Received(bun)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
        try await expect(page(school.mother).contains(/<small>хватит на 2\sучебных дня, по/))
        let refund: Notice.Facts = .refund(amount: Money(roubles: 90), goods: "Торт", saleID: bun.saleID)
        try await tell(refund, daysAgo: 0, of: school.masha, topic: .money, to: .guardians)
        try await expect(page(school.mother).contains(/<small>хватит на 4\sучебных дня, по/))
    }

    @Test("AC-08: the forecast follows a benefit of the next school day before any meal was eaten by it") func benefit() async throws {
        try await school.open()
        let items: [SoldItem] = [
            SoldItem(name: "Обед", quantity: 1, price: Money(roubles: 100), parts: [SoldPart(name: "Суп", quantity: 1)]),
            SoldItem(name: "Сок", quantity: 1, price: Money(roubles: 40), parts: []),
        ]
        let bill = Notice.Bill(tillName: "Буфет", items: items, amount: Money(roubles: 110), fromBudget: Money(roubles: 30))
        try await tell(.purchase(bill, kind: .personal, meal: "lunch"), daysAgo: 1, of: school.masha, topic: .meals, to: .family)
        let category = MealCategoryChanged(
            categoryID: .v7(), version: 1, schoolID: school.school, title: "Малоимущие", kind: .document, gradeFrom: 1, gradeTo: 11,
            meals: ["lunch"], budget: .regional, rates: [MealRate(from: school.day - 9, amount: Money(roubles: 120))])
        try await school.database.transaction { try NotifierHearings.remember(category: Received(category), in: $0) }
        let document: UUID = .v7()
        // The right begins tomorrow, then in ten days; an older message changes nothing, and a deleted right leaves what was paid.
        for (days, lasts) in [(1, 10), (10, 2), (0, 2), (11, 3)] {
            let right = MealEntitlementChanged(
                entitlementID: document, version: Int64(days), categoryID: category.categoryID, personID: school.masha,
                schoolID: school.school, validFrom: school.day + days, ended: days == 11)
            try await school.database.transaction { try NotifierHearings.remember(entitlement: Received(right), in: $0) }
            let home: String = try await page(school.mother)
            expectEqual(home.firstMatch(of: /<small>хватит на (\d+)/).flatMap { Int($0.1) }, lasts)
        }
    }

    @Test("a refused service asks for a top-up only until it is charged") func refusedAndPaid() async throws {
        try await school.open()
        let price = Money(roubles: 900)
        let due: UnpaidDue = UnpaidDue(dueID: .v7(), serviceID: .v7(), what: "Хор", amount: price, day: school.day)
        let steps: [(news: Notice.ServiceNews, dues: [UnpaidDue])] = [
            (.refused(amount: price, reason: .notEnoughMoney, retriedUntil: nil), [due]), (.charged(amount: price), []),
        ]
        for (version, (news, dues)) in steps.enumerated() {
            let changed: UnpaidDuesChanged = UnpaidDuesChanged(personID: school.masha, version: Int64(version + 1), dues: dues)
            try await school.database.transaction { try NotifierHearings.remember(dues: Received(changed), in: $0) }
            try await tell(.service(news, title: "Хор"), daysAgo: 0, of: school.masha, topic: .money, to: .guardians)
            try await expectEqual(page(school.mother).contains("\(school.masha.text)/top-up"), news != .charged(amount: price))
        }
    }

    @Test("homework is for the next school day, which after holidays has its date; names are declined") func homework() async throws {
        try await school.open()
        let school = school
        func open(_ day: Day) async throws {
            let lesson = LessonSlot(
                lessonID: .v7(), number: 1, startsAt: TimeOfDay(hour: 8, minute: 30) ?? .midnight,
                endsAt: TimeOfDay(hour: 9, minute: 15) ?? .midnight, subject: "Алгебра", isCancelled: false, isClub: false)
            let changed = ClassDayChanged(
                classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: day, version: 1, lessons: [lesson])
            try await school.database.transaction { try NotifierHearings.remember(days: [Received(changed)], in: $0) }
        }
        try await open(school.day + 10)
        try await expect(page(school.mother).contains("data-if-filled hidden"))
        try await school.database.transaction { tx in
            _ = try tx.execute(
                """
                insert into lesson_record (lesson_id, class_id, day, number, subject, homework, version)
                values (\(UUID.v7()), \(school.schoolClass), \(school.day), 1, 'Алгебра', '№ 231', 1)
                """)
        }
        try await expect(page(school.mother).contains("<b>Егору</b>, на 30\u{a0}ноября"))
        let holiday = try await page(school.mother, "/notifier/home?day=2026-11-24")
        #expect(holiday.contains("Следующий урок 30\u{a0}ноября в 8:30: алгебра") && !holiday.contains("<figure"))
        #expect(!holiday.contains("data-live"), "today's news would replace the day that was asked for")
        try await open(school.day + 3)
        let home = try await page(school.mother)
        for text in ["<b>Маше</b>, на понедельник", "<dd>№ 231</dd>", "Весь день Маши", "Весь день Егора", "уроки закончились"] {
            #expect(home.contains(text), "\(text)")
        }
        expectEqual(home.ranges(of: "data-live=").count, 1)
        let own = try await page(school.masha)
        #expect(own.contains(">Понедельник</h2>") && own.contains("№ 231"))
        #expect(own.contains("<summary>Весь день</summary>"))
        let aunt = try await page(school.aunt)
        expect(!aunt.contains("Задано") && !aunt.contains("№ 231") && aunt.contains("Маша"))
    }

    @Test("lessons, rooms and subjects stand in a sentence as people say them") func sentences() async throws {
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        expectEqual([2, 3, 0].map(words.inLesson), ["на втором уроке", "на третьем уроке", "на уроке № 0"])
        expectEqual(["12а", "Малый зал"].map(words.room), ["кабинет 12а", "Малый зал"])
        let subjects = ["Математика", "История России", "ИЗО", "Python", "Россия — мои горизонты", ""]
        expectEqual(subjects.map(words.subjectInSentence), ["математика", "история России", "ИЗО", "Python", "Россия — мои горизонты", ""])
        expectEqual([-3, -1, 4].map { words.when(school.day + $0, seenFrom: school.day) }, ["17\u{A0}ноября", "вчера", "во вторник"])
        expectEqual([1, 5].map { words.due(school.day + $0, seenFrom: school.day) }, ["на завтра", "на среду"])
    }
}
