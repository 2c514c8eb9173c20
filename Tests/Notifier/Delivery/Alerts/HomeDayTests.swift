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

/// It is Friday, 20 November 2026. Маша and Егор are in 7 «Б», which has a lesson on each weekday.
@Suite("Days at home", .database(NotifierService.migrations)) struct HomeDayTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let periodID: UUID = .v7()
    private var monday: Day { school.day + 3 }

    private func at(_ day: Day, _ hour: Int) -> Date { SchoolZone.moscow.date(day, TimeOfDay.midnight.adding(minutes: hour * 60)) }

    private func open() async throws {
        try await school.open()
        for day in [monday, monday + 1, monday + 2] { try await publish(day) }
    }

    private func publish(_ day: Day, version: Int64 = 1, isCancelled: Bool = false) async throws {
        let lesson: LessonSlot = LessonSlot(
            lessonID: .derived(from: school.schoolClass, day.iso), number: 1, startsAt: TimeOfDay.midnight.adding(minutes: 510),
            endsAt: TimeOfDay.midnight.adding(minutes: 555), subject: "Алгебра", room: "12", isCancelled: isCancelled, isClub: false)
        let event: ClassDayChanged = ClassDayChanged(
            classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: day, version: version, lessons: [lesson])
        try await school.database.transaction { [school] in
            try NotifierHearings.remember(days: [Received(event)], at: school.at(14), in: $0)
        }
    }

    private func period(
        _ kind: HomePeriodKind, _ days: ClosedRange<Day>, pupil: UUID? = nil, changedAt: Date?
    ) -> HomePeriod {
        HomePeriod(
            id: pupil ?? periodID, kind: kind, first: days.lowerBound, last: days.upperBound,
            classIDs: pupil == nil ? [school.schoolClass] : [], pupilID: pupil, reason: pupil == nil ? "карантин" : nil,
            changedAt: changedAt)
    }

    private func teller() async throws -> TellOfHomeDays {
        TellOfHomeDays(copies: SendCopies(pages: try await school.parts.pages, publicAddress: "https://school.test"))
    }

    /// Hears a calendar twice, and returns what is newly told of Маша.
    @discardableResult
    private func hear(_ periods: [HomePeriod], at now: Date) async throws -> [String] {
        let event: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: school.school, version: Int64(now.timeIntervalSince1970), terms: [TermDays(first: monday - 40, last: monday + 40)],
            homePeriods: periods, at: now)
        let teller: TellOfHomeDays = try await teller()
        try await school.database.transaction { tx in
            try Directory.apply([Told(event)], in: tx)
            for _ in 1...2 { try teller.calendarsChanged(at: [event.schoolID], now: now, in: tx) }
        }
        return try await told(at: now)
    }

    private func told(at now: Date) async throws -> [String] {
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let all: [Notice] = try await school.database.read { [school] in
            try Notice.of([school.masha], kind: .unusualDay, since: school.day, in: $0)
        }
        return all.filter { $0.at == now }.compactMap(\.homeDaysNews).map { words.line($0).replacing("\u{A0}", with: " ") }
    }

    private func send(at now: Date) async throws -> Int {
        let parts: Parts = try await school.parts
        return try await SendAlerts(context: JobContext(parts), pages: parts.pages, publicAddress: parts.publicAddress).send(at: now)
            .letters
    }

    private func page(_ path: String = "/notifier/home", at now: Date) async throws -> String {
        try await school.withClient(at: now) { [school] in try await school.get($0, path, school.mother).1 }.replacing("\u{A0}", with: " ")
    }

    @Test("HM-5: each change is told once and at once, and through quiet hours only for the next school morning")
    func changes() async throws {
        try await open()
        let contact: ContactChanged = ContactChanged(
            personID: school.masha, version: 1, email: "masha@example.org", emailConfirmed: true, phone: nil, language: "ru", ended: false)
        try await school.database.transaction { try NotifierHearings.remember(contacts: [Received(contact)], in: $0) }
        var now: Date = at(monday - 1, 23)
        try await expectEqual(
            hear([period(.remote, monday...(monday + 2), changedAt: now)], at: now),
            ["23–25 ноября уроки пройдут дистанционно, приходить не нужно. Причина: карантин"])
        try await expectEqual(send(at: now), 1)
        try await expectEqual(
            school.database.rows("select subject from letter where person_id = \(school.masha)", as: String.self).count, 1)
        now = at(monday, 23)
        try await expectEqual(
            hear([period(.remote, monday...(monday + 4), changedAt: now)], at: now),
            ["Дистанционные уроки продлены по 27 ноября. Причина: карантин"])
        try await expectEqual(send(at: now), 0)
        try await expectEqual(send(at: at(monday + 1, 7)), 1)
        now = at(monday + 1, 23)
        try await expectEqual(
            hear([period(.remote, monday...(monday + 1), changedAt: now)], at: now),
            ["Дистанционные уроки заканчиваются раньше: последний день — 24 ноября"])
        try await expectEqual(send(at: now), 1)
        try await expectEqual(hear([], at: at(monday + 2, 9)), [], "only past days change")
    }

    @Test("HM-5: a withdrawal is alerted only to those who have heard of the days", arguments: ["nothing", "alert", "digest", "home"])
    func withdrawal(heardBy: String) async throws {
        try await open()
        try await hear([period(.suspended, monday...monday, changedAt: school.at(10))], at: school.at(10))
        if heardBy == "alert" { try await expectEqual(send(at: school.at(10)), 1) }
        if heardBy == "digest" {
            try await school.database.execute(
                """
                insert into digest (id, person_id, rhythm, day, since, email, state, until)
                values (\(UUID.v7()), \(school.mother), 'daily', \(school.day), \(school.at(9)), 'olga@example.org', 'sent',
                    \(school.at(11)))
                """)
        }
        let now: Date = heardBy == "home" ? at(school.day + 1, 12) : school.at(12)
        try await hear([], at: now)
        try await expectEqual(send(at: now), heardBy == "nothing" ? 0 : 1)
    }

    @Test("HM-5: a digest tells no withdrawal of days that its reader has not heard of", arguments: [false, true])
    func withdrawalInDigest(isAlerted: Bool) async throws {
        try await open()
        try await hear([period(.suspended, monday...monday, changedAt: school.at(10))], at: school.at(10))
        if isAlerted { try await expectEqual(send(at: school.at(10)), 1) }
        try await hear([], at: school.at(11))
        try await school.database.execute("update notice set changed_at = \(max(Date(), school.at(19)) - 60)")
        let letter: String = try await page("/notifier/letters/next?rhythm=daily", at: school.at(19))
        expectEqual(letter.contains("возвращены в расписание"), isAlerted)
    }

    @Test("HM-5: a parent who has not heard of the days gets the shortened period as a new one") func unheardEnd() async throws {
        try await open()
        try await hear([period(.suspended, monday...(monday + 2), changedAt: school.at(10))], at: school.at(10))
        try await hear([period(.suspended, monday...monday, changedAt: school.at(11))], at: school.at(11))
        try await expectEqual(send(at: school.at(11)), 1)
        let texts: [String] = try await school.database.rows(
            "select body_text from letter where person_id = \(school.mother)", as: String.self)
        expect(texts.joined().contains("приходить не нужно"))
    }

    @Test("HM-5: old, past and derived periods are no news, but the withdrawal of an old one is") func silence() async throws {
        try await open()
        try await expectEqual(hear([period(.holidays, monday...monday, changedAt: nil)], at: school.at(9)), [])
        try await expectEqual(hear([period(.remote, (monday - 6)...(monday - 5), changedAt: school.at(10))], at: school.at(10)), [])
        try await expectEqual(hear([period(.suspended, monday...monday, changedAt: at(monday - 9, 9))], at: school.at(11)), [])
        try await expectEqual(hear([], at: school.at(12)), ["Уроки 23 ноября возвращены в расписание: их отмена снята"])
        try await expect(page(at: school.at(13)).contains("возвращены в расписание"))
    }

    @Test("HM-5: refilling the directory tells nothing, whether the pupil or the calendar comes first", arguments: [false, true])
    func refilling(isCalendarFirst: Bool) async throws {
        try await open()
        let periods = [period(.remote, monday...(monday + 2), changedAt: school.at(9))]
        try await expectEqual(hear(periods, at: school.at(9)).count, 1)
        try await school.database.execute("delete from directory_school_days")
        if isCalendarFirst {
            try await school.database.execute("delete from directory_pupil")
            try await expectEqual(hear(periods, at: school.at(10)), [])
        }
        let teller = try await teller()
        let pupil = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0000000000",
            pupilCode: "I0", pastClasses: [], comingMoves: [])
        try await school.database.transaction { [school] tx in
            try Directory.apply([Told(pupil)], in: tx)
            try teller.placesChanged(of: [pupil.personID], now: school.at(11), in: tx)
        }
        try await expectEqual(told(at: school.at(11)), [])
        try await expectEqual(hear(periods, at: school.at(12)), [])
        try await expectEqual(hear([], at: school.at(13)).count, 1, "a real withdrawal is still told")
    }

    @Test("HM-5: the early end of a suspension promises no lessons, for another one may follow") func earlyEnd() async throws {
        try await open()
        try await hear([period(.suspended, monday...(monday + 2), changedAt: school.at(10))], at: school.at(10))
        try await expectEqual(
            hear([period(.suspended, monday...monday, changedAt: school.at(11))], at: school.at(11)),
            ["Отмена уроков сокращена: её последний день — 23 ноября"])
    }

    @Test("HM-5: a suspension raises one alert, whether its cancelled lessons come before or after it") func lessons() async throws {
        try await open()
        try await publish(monday, version: 2, isCancelled: true)
        try await hear([period(.suspended, monday...(monday + 1), changedAt: school.at(14))], at: school.at(14))
        try await publish(monday + 1, version: 2, isCancelled: true)
        let live: [String] = try await school.database.rows(
            "select n.kind from alert a join notice n on n.id = a.notice_id where a.child_id = \(school.masha) and not n.ended",
            as: String.self)
        expectEqual(live, ["unusualDay"])
    }

    @Test("HM-5: a pupil who is ordered into the class hears of his days there") func newcomer() async throws {
        try await open()
        let other: UUID = .v7()
        let teller: TellOfHomeDays = try await teller()
        func order(_ moves: [ComingMove], version: Int64, at now: Date) async throws -> [String] {
            let pupil: PupilChanged = PupilChanged(
                personID: school.masha, version: version, schoolID: school.school, classID: other, accountNumber: "0000000000",
                pupilCode: "I0", pastClasses: [], comingMoves: moves)
            try await school.database.transaction { tx in
                try Directory.apply(
                    [Told(ClassChanged(classID: other, schoolID: pupil.schoolID, version: 1, grade: 7, letter: "А"))], in: tx)
                try Directory.apply([Told(pupil)], in: tx)
                try teller.placesChanged(of: [pupil.personID], now: now, in: tx)
            }
            return try await told(at: now)
        }
        try await expectEqual(order([], version: 2, at: school.at(9)), [])
        try await expectEqual(hear([period(.holidays, monday...(monday + 4), changedAt: at(monday - 9, 9))], at: school.at(10)), [])
        let move: ComingMove = ComingMove(day: monday + 2, schoolID: school.school, classID: school.schoolClass)
        try await expectEqual(order([move], version: 3, at: school.at(11)), ["Каникулы 25–27 ноября. Причина: карантин"])
        try await expectEqual(
            order([], version: 4, at: school.at(12)), ["Класс изменился, поэтому сообщение «каникулы 25–27 ноября» больше не действует"])
    }

    @Test(
        "HM-5: home and both letters tell the days, and expect nobody at school or at lunch",
        arguments: [
            (HomePeriodKind.holidays, "Каникулы 21–29 ноября, в школу 30 ноября", "каникулы"),
            (.suspended, "21–29 ноября уроки отменены", "уроки отменены"),
            (.remote, "21–29 ноября уроки пройдут дистанционно", "уроки дистанционно"),
            (.mayStayHome, "21–29 ноября можно остаться дома", "можно остаться дома"),
            (.taughtAtHome, "Обучение на дому: 21–29 ноября", "учится на дому"),
        ])
    func pages(kind: HomePeriodKind, line: String, status: String) async throws {
        try await open()
        try await hear([period(kind, (monday - 2)...(monday + 6), changedAt: school.at(14))], at: school.at(14))
        try await school.database.execute(
            """
            insert into lesson_record (lesson_id, class_id, day, number, subject, homework, version)
            values (\(UUID.v7()), \(school.schoolClass), \(school.day), 1, 'Алгебра', '№ 231', 1)
            """)
        let eve: String = try await page(at: school.at(19))
        expectEqual(eve.contains("№ 231"), kind != .holidays && kind != .suspended)
        expect(eve.contains(line) && !eve.contains("роки с 8:30") && !eve.contains("meals-in-short"))
        for rhythm in ["daily", "weekly"] {
            try await school.database.execute("update notice set changed_at = \(max(Date(), school.at(19)) - 60)")
            let letter: String = try await page("/notifier/letters/next?rhythm=\(rhythm)", at: school.at(19))
            #expect(letter.contains(line) && !letter.contains("роки с 8:30"), "\(rhythm)")
        }
        let morning: String = try await page(at: at(monday, 9))
        #expect(morning.contains("Маша: </span>\(status)</p>") && !morning.contains("/today\""))
    }

    @Test("HM-5: on a day of a suspension, the letter's opening has all the period's days") func daysOfOpening() async throws {
        try await open()
        let first: Day = monday
        let evening: Date = at(first, 19)
        try await hear([period(.suspended, first...(first + 2), changedAt: school.at(14))], at: school.at(14))
        let home: HomeDays? = try await school.database.read { [school] tx -> HomeDays? in
            guard let child = try Directory.child(school.masha, in: tx) else { return nil }
            return try ChildDay(child, on: first, for: Sharing(guardianWith: [.diary]), at: evening, in: tx).daysAtHome
        }
        expectEqual([home?.first, home?.last], [first, first + 2])
    }

    @Test("A letter tells the nearest days first, and an early end in one line") func nearestFirst() async throws {
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .english, zone: .moscow)
        let far: HomeDays = HomeDays(kind: .holidays, first: monday + 14, last: monday + 20)
        let near: HomeDays = HomeDays(kind: .remote, first: monday, last: monday + 1)
        let notice: Notice = Notice(
            id: .v7(), childID: school.masha, schoolID: nil, day: school.day, at: school.at(9), audience: .guardians, topic: .diary,
            facts: .homeDays(HomeDaysNews(change: .entered, days: far, isPressing: false)), version: 1)
        let report: ChildReport = ChildReport(
            [notice], ChildReport.Background(childID: school.masha, isWoman: true, today: school.day),
            plans: [Matter.calendar(near, leads: true, words)], words)
        expectEqual(report.headlines, [words.headline(near), words.headline(far)])

        let early: Notice = Notice(
            id: .v7(), childID: school.masha, schoolID: nil, day: school.day, at: school.at(9), audience: .guardians, topic: .diary,
            facts: .homeDays(HomeDaysNews(change: .shortened, days: near, isPressing: false)), version: 1)
        let joined: ChildReport = ChildReport(
            [early], ChildReport.Background(childID: school.masha, isWoman: true, today: school.day),
            plans: [Matter.calendar(near, leads: false, words)], words)
        expect(joined.matters.map(\.line) == ["The period is shortened. \(words.line(near))"] && joined.headlines.count == 1)
    }

    @Test("HM-10: a lesson that a period has set aside gives no homework, and one that was held does", arguments: [false, true])
    func preparedLesson(wasHeld: Bool) async throws {
        try await open()
        try await publish(monday, version: 2, isCancelled: !wasHeld)
        try await hear([period(.suspended, monday...monday, changedAt: school.at(14))], at: school.at(14))
        for (day, homework) in [(school.day, "№ 231"), (monday, "№ 777")] {
            try await school.database.execute(
                """
                insert into lesson_record (lesson_id, class_id, day, number, subject, homework, version)
                values (\(UUID.v7()), \(school.schoolClass), \(day), 1, 'Алгебра', \(homework), 1)
                """)
        }
        let eve: String = try await page(at: at(monday, 19))
        expect(eve.contains("№ 777") == wasHeld && eve.contains("№ 231") != wasHeld)
        let letter: String = try await page("/notifier/letters/next?rhythm=weekly", at: school.at(19))
        #expect(wasHeld || !letter.contains("№ 777"))
    }

    @Test("A joint lesson and a club that go on are not those of the class at home, even if both classes are read together")
    func joint() async throws {
        try await open()
        let (other, group, club): (UUID, UUID, UUID) = (.v7(), .v7(), .v7())
        let monday: Day = monday
        let lesson: LessonSlot = LessonSlot(
            lessonID: .v7(), number: 2, startsAt: .midnight, endsAt: .midnight, subject: "Химия", isCancelled: false, isClub: false)
        try await school.database.transaction { [school] tx in
            try Directory.apply([Told(ClassChanged(classID: other, schoolID: school.school, version: 1, grade: 7, letter: "А"))], in: tx)
            let moved: PupilChanged = PupilChanged(
                personID: school.egor, version: 9, schoolID: school.school, classID: other, accountNumber: "0000000009", pupilCode: "I9",
                pastClasses: [], comingMoves: [])
            try Directory.apply([Told(moved)], in: tx)
            for id in [group, club] {
                let made: GroupChanged = GroupChanged(
                    groupID: id, schoolID: school.school, version: 1, kind: id == club ? .club : .subgroup, title: "Химия",
                    subject: "Химия",
                    classIDs: [school.schoolClass, other], members: [school.masha, school.egor].map { GroupMember(personID: $0) })
                try Directory.apply([Told(made)], in: tx)
            }
            let days: [ClassDayChanged] = [other, club].map {
                ClassDayChanged(classDayID: .v7(), classID: $0, schoolID: school.school, day: monday, version: 1, lessons: [lesson])
            }
            try NotifierHearings.remember(days: days.map { Received($0) }, at: school.at(14), in: tx)
            try tx.execute(
                """
                insert into lesson_record (lesson_id, class_id, group_id, day, number, subject, homework, version)
                values (\(UUID.v7()), \(other), \(group), \(school.day), 2, 'Химия', '§ 1', 1),
                    (\(lesson.lessonID), \(other), \(group), \(monday), 2, 'Химия', '§ 2', 1)
                """)
        }
        try await hear([period(.suspended, monday...monday, changedAt: school.at(14))], at: school.at(14))
        let seen: [String] = try await school.database.read { [school] tx in
            let children: [ChildRecord] = try Directory.children([school.masha, school.egor], in: tx)
            let material: LessonMaterial = try LessonMaterial(of: children, on: monday, in: tx)
            return children.map { child -> String in
                let homework: String = material.homework(in: "Химия", of: child, isTaughtToday: false) ?? ""
                return "\(child.id == school.masha ? "home" : "school") \(homework) \(material.clubs(of: child, on: monday).count)"
            }
        }
        expectEqual(seen.sorted(), ["home § 1 0", "school § 2 1"])
    }

    @Test("HM-5: one pupil's period reaches only his family, and the public page names only classes") func privacy() async throws {
        try await open()
        let periods: [HomePeriod] = [
            period(.taughtAtHome, monday...(monday + 1), pupil: school.egor, changedAt: school.at(14)),
            period(.suspended, (monday + 2)...(monday + 3), changedAt: at(monday - 9, 9)),
        ]
        try await hear(periods, at: school.at(14))
        try await expectEqual(school.database.rows("select child_id from notice", as: UUID.self), [school.egor])
        let all: [ClassesAtHome] = try await school.database.read { [school] in
            try ClassesAtHome.all(at: school.school, from: school.day, in: $0)
        }
        expectEqual(all.map(\.days.kind), [.suspended])
    }

    @Test("A late note says nothing of paying for a free meal") func freeMeal() async throws {
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .english, zone: .moscow)
        func line(_ prices: [Int64]) -> String {
            let late: [CancelledMeal] = zip(["breakfast", "lunch"], prices).map {
                CancelledMeal(day: monday, meal: $0, price: Money(roubles: $1))
            }
            let notice: Notice = Notice(
                id: .v7(), childID: school.masha, schoolID: nil, day: monday, at: school.at(9), audience: .guardians, topic: .meals,
                facts: .mealsCancelled(inTime: [], tooLate: late), version: 1)
            return words.line(notice, isWoman: true, showsMoney: true).replacing("\u{A0}", with: " ")
        }
        expectEqual(line([0]), "It was too late to cancel breakfast on 23 November")
        #expect(line([0, 90]).hasSuffix("breakfast and lunch on 23 November, but an uneaten meal costs you nothing"))
    }
}
