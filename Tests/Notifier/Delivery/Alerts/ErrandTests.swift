import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

/// What the canteen wants of families and staff.
@Suite("What the canteen asks", .database(NotifierService.migrations)) struct ErrandTests {
    let school = SchoolOfTests()
    let teacher = UUID.v7(), otherTeacher = UUID.v7(), cook = UUID.v7(), keeper = UUID.v7()
    private var today: Day { SchoolZone.moscow.day(of: Date()) }

    private func open() async throws {
        try await school.open()
        try await school.database.transaction { [self] tx in
            for (person, role, place) in [
                (teacher, Role.classTeacher, school.schoolClass as UUID?), (otherTeacher, .classTeacher, UUID.v7()), (cook, .kitchen, nil),
                (keeper, .operatorOfSystem, nil),
            ] {
                let held = RoleHeld(schoolID: school.school, role: role, classID: place)
                try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: [held], children: []))], in: tx)
                let name = PersonName(surname: "Ветрова", given: "Анна")
                let known = PersonChanged(personID: person, version: 1, name: name, gender: .female, accent: .sea, isPupil: false)
                try Directory.apply([Told(known)], in: tx)
                let contact = ContactChanged(
                    personID: person, version: 1, email: "\(person.text)@example.org", emailConfirmed: true, phone: nil,
                    language: "ru", ended: false)
                try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
            }
        }
    }

    private func lunch() -> [SoldItem] { [SoldItem(name: "Обед", quantity: 1, price: Money(kopecks: 12_800), parts: [])] }

    private func refuse(_ sale: UUID, of child: UUID, _ reason: DeclineReason = .notEnoughMoney) async throws {
        let refused = SaleRefused(
            saleID: sale, personID: child, schoolID: school.school, amount: Money(kopecks: 12_800), reason: reason, items: lunch(),
            tillName: "", at: Date(), day: today, kind: .collective)
        try await school.database.transaction { tx in
            try NotifierHearings.tell([Received(refused)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            try WhenMealIsNotPaid.remember([Received(refused)], in: tx)
        }
    }

    private func pay(_ sale: UUID, of child: UUID) async throws {
        let completed = SaleCompleted(
            saleID: sale, personID: child, schoolID: school.school, amount: Money(kopecks: 12_800), kind: .collective, meal: "lunch",
            items: lunch(), tillName: "", soldAt: Date(), day: today, chargeID: .v7())
        try await school.database.transaction { tx in
            try NotifierHearings.tell([Received(completed)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            try WhenMealIsNotPaid.settle([Received(completed)], in: tx)
        }
    }

    private func tellErrands() async throws -> Int {
        try await SendErrands(try await school.parts).round(at: Date().addingTimeInterval(61))
    }

    private func letters() async throws -> [UUID] {
        try await school.database.rows("select person_id from letter where kind = 'announcement' order by queued_at", as: UUID.self)
    }

    private func announcements(_ person: UUID) async throws -> String {
        let school = school
        return try await school.withClient { try await school.get($0, "/notifier/announcements", person).1 }
    }

    @Test("AC-11: an overdraft is mailed to the parents once on each day on which it grows")
    func overdrawn() async throws {
        try await open()
        for day in [today - 1, today, today] {
            let account: AccountState = AccountState(
                accountID: .v7(), version: 1, personID: school.masha, schoolID: school.school, accountNumber: "0000000000",
                balance: Money(roubles: -4), dailyLimit: nil, spentToday: .zero, day: day, isOpen: true)
            let low: BalanceLow = BalanceLow(chargeID: .v7(), personID: school.masha, below: .zero, at: Date(), account: account)
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(low)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            }
        }
        let mailed: SQL = """
            select n.day from alert a join notice n on n.id = a.notice_id
            where a.person_id = \(school.mother) and a.channel = 'email' order by n.day
            """
        try await expectEqual(school.database.rows(mailed, as: Day.self), [today - 1, today])
    }

    @Test("BY-05: a meal that the till refuses is mailed to the parents once a day, and a refused bun is not")
    func refusedAtTill() async throws {
        try await open()
        let meal: SoldItem = SoldItem(name: "Обед", quantity: 1, price: Money(roubles: 100), parts: [SoldPart(name: "Суп", quantity: 1)])
        let bun: SoldItem = SoldItem(name: "Булочка", quantity: 1, price: Money(roubles: 32), parts: [])
        for (child, item) in [(school.masha, meal), (school.masha, meal), (school.egor, bun)] {
            let refused: SaleRefused = SaleRefused(
                saleID: .v7(), personID: child, schoolID: school.school, amount: item.price, reason: .dailyLimit, items: [item],
                tillName: "Касса", at: Date(), day: today, kind: .personal)
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(refused)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            }
        }
        let mailed: SQL = "select child_id from alert where person_id = \(school.mother) and channel = 'email'"
        try await expectEqual(school.database.rows(mailed, as: UUID.self), [school.masha])
        try await refuse(.v7(), of: school.masha)
        try await expectEqual(school.database.rows(mailed, as: UUID.self), [school.masha, school.masha])
    }

    @Test("BY-05: each meal that a till refuses is mailed at once, however recent the last letter is")
    func refusedAtOnce() async throws {
        try await open()
        let parts: Parts = try await school.parts
        let sender: SendAlerts = SendAlerts(context: JobContext(parts), pages: parts.pages, publicAddress: parts.publicAddress)
        let now: Date = Date()
        let awake: Date = QuietHours.usual.next(after: now + 300, in: .moscow)
        for (second, name) in ["Обед", "Завтрак", "Обед"].enumerated() {
            let meal: SoldItem = SoldItem(name: name, quantity: 1, price: Money(roubles: 100), parts: [SoldPart(name: "Чай", quantity: 1)])
            let refused: SaleRefused = SaleRefused(
                saleID: .v7(), personID: school.masha, schoolID: school.school, amount: meal.price, reason: .notEnoughMoney, items: [meal],
                tillName: "Касса", at: now, day: today, kind: .personal, fromBudget: Money(roubles: 90))
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(refused)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            }
            _ = try await sender.send(at: awake + Double(second))
        }
        let mailed: SQL = "select subject from letter where person_id = \(school.mother) and kind = 'alert' order by queued_at"
        let subjects: [String] = try await school.database.rows(mailed, as: String.self)
        expectEqual(subjects.map { $0.contains("Завтрак") }, [false, true])
        expect(subjects.allSatisfy { $0.contains("доля семьи 10") })
    }

    @Test("CA-07: who cannot pay for a meal with the class is told to his class teacher and his parents, once a day, until it is paid")
    func unpaid() async throws {
        try await open()
        let breakfast = UUID.v7()
        let lunch = UUID.v7()
        let egors = UUID.v7()
        for sale in [breakfast, breakfast, lunch] { try await refuse(sale, of: school.masha) }
        try await refuse(egors, of: school.egor)
        // Nobody waits for an answer that came too late: the tutor asks again.
        try await refuse(.v7(), of: school.egor, .tooLate)
        let alerts = try await school.database.rows(
            "select child_id from alert where person_id = \(school.mother) and channel = 'email' and kind = 'money' order by child_id",
            as: UUID.self)
        expectEqual(alerts, [school.masha, school.egor].sorted())
        try await expectEqual(tellErrands(), 2)
        try await expectEqual(letters(), [teacher])
        try await refuse(.v7(), of: school.egor)
        try await expectEqual(tellErrands(), 0)
        let page = try await announcements(teacher)
        #expect(page.contains("не хватило денег на питание") && page.contains("Ким Егор; Ким Маша"))
        #expect(page.contains("/canteen/classes/\(school.schoolClass.text)/eaten?day=\(today)"))
        for other in [otherTeacher, cook, school.mother] {
            try await expect(!announcements(other).contains("не хватило денег на питание"))
        }
        try await pay(breakfast, of: school.masha)
        try await expect(announcements(teacher).contains("Ким Маша"))
        try await pay(lunch, of: school.masha)
        // What was refused before that is heard only now.
        try await refuse(lunch, of: school.masha)
        let left = try await announcements(teacher)
        #expect(left.contains("Ким Егор") && !left.contains("Ким Маша"))
    }

    @Test("ID-38: a child whose consent was taken back is named to his class teacher in the cabinet, and in no letter")
    func withoutConsent() async throws {
        try await open()
        let decided = ConsentChanged(consentID: .v7(), version: 1, personID: school.masha, kind: .personalData, holds: false, at: Date())
        try await school.database.transaction { try WhenConsentIsDecided.remember([Received(decided)], in: $0) }
        for child in [school.masha, school.egor] { try await refuse(.v7(), of: child) }
        try await expectEqual(tellErrands(), 2)
        let texts = try await school.database.rows("select body_text from letter where kind = 'announcement'", as: String.self)
        expect(texts.count == 1 && texts.allSatisfy { $0.contains("Ким Егор") && !$0.contains("Маша") })
        try await expect(announcements(teacher).contains("Ким Егор; Ким Маша"))
    }

    @Test("BY-19: the kitchen is told of a missing menu once, and reads of it until it is there")
    func missingMenu() async throws {
        try await open()
        func hear(_ version: Int64, _ day: Day, ended: Bool = false) async throws {
            let due = MenuDue(schoolID: school.school, version: version, day: day, until: Date().addingTimeInterval(7200), ended: ended)
            try await school.database.transaction { try WhenMenuIsMissing.remember([Received(due)], in: $0) }
        }
        try await hear(2, today + 1)
        try await hear(1, today + 1, ended: true)
        try await expectEqual(tellErrands(), 1)
        try await expectEqual(letters(), [cook])
        try await expect(announcements(cook).contains("Составить меню"))
        try await expect(!announcements(teacher).contains("Составить меню"))
        try await hear(3, today + 1, ended: true)
        try await expect(!announcements(cook).contains("Составить меню"))
        // It was taken back: the same day is told once.
        try await hear(4, today + 1)
        try await expectEqual(tellErrands(), 0)
        try await hear(5, today + 2)
        try await expectEqual(tellErrands(), 1)
        try await expectEqual(letters().count, 2)
    }

    @Test("a teacher who is reminded of his gradebooks is told once, he alone, and reads what is left until nothing is")
    func gradebooks() async throws {
        try await open()
        let id = UUID.v7()
        func hear(_ version: Int64, topics: Int, ended: Bool = false) async throws {
            let reminder = GradebookReminderChanged(
                reminderID: id, version: version, schoolID: school.school, teacherID: teacher, remindedOn: today, lastDay: today + 30,
                lessonsWithoutTopic: topics, missingPeriodMarks: 28, ended: ended)
            try await school.database.transaction { try WhenTeacherIsReminded.remember([Received(reminder)], in: $0) }
        }
        for _ in 1...2 { try await hear(1, topics: 3) }
        try await expectEqual(tellErrands(), 1)
        try await expect(announcements(teacher).contains("за период — 28, занятий без темы или записи — 3."))
        try await expect(!announcements(otherTeacher).contains("напоминают"))
        try await hear(2, topics: 0)
        try await hear(1, topics: 3)
        try await expectEqual(tellErrands(), 0)
        try await expectEqual(letters(), [teacher])
        let page = try await announcements(teacher)
        #expect(page.contains("за период — 28.") && page.contains("/journal/reminder?id=\(id.text)"))
        try await hear(3, topics: 0, ended: true)
        try await expect(!announcements(teacher).contains("напоминают"))
    }

    @Test("BY-09: whoever has a visitor is told at once, he alone, until the visitor has gone")
    func visitor() async throws {
        try await open()
        let id = UUID.v7()
        func hear(_ version: Int64, ended: Bool = false) async throws {
            let visit = VisitChanged(
                visitID: id, version: version, schoolID: school.school, hostID: teacher, visitor: ended ? "" : "Лосев Фёдор", at: Date(),
                day: today, ended: ended)
            try await school.database.transaction { try WhenVisitorComes.remember([Received(visit)], in: $0) }
        }
        try await hear(1)
        // He stands at the door: nothing is gathered first.
        let errands = SendErrands(try await school.parts)
        try await expectEqual(errands.round(at: Date()), 1)
        try await expectEqual(letters(), [teacher])
        try await expect(announcements(teacher).contains("Лосев Фёдор"))
        for other in [otherTeacher, cook, school.mother] { try await expect(!announcements(other).contains("Лосев Фёдор")) }
        try await hear(2, ended: true)
        try await hear(1)
        try await expect(!announcements(teacher).contains("Лосев Фёдор"))
        try await expectEqual(errands.round(at: Date()), 0)
        try await expectEqual(school.database.rows("select count(about) from staff_errand", as: Int.self), [0])
    }

    @Test("a silent turnstile is told once to the operator, until it speaks; its next silence is told again")
    func silentDevice() async throws {
        try await open()
        let first = UUID.v7()
        let second = UUID.v7()
        let device = UUID.v7()
        func hear(_ id: UUID, _ version: Int64) async throws {
            let silence = SilenceChanged(
                silenceID: id, version: version, schoolID: school.school, deviceID: device, name: "gate-1", place: "Двор",
                since: Date() - 3 * 86_400, ended: version > 1)
            try await school.database.transaction { try WhenDeviceIsSilent.remember([Received(silence)], in: $0) }
        }
        for _ in 1...2 {
            try await hear(first, 1)
            _ = try await tellErrands()
        }
        try await expectEqual(letters(), [keeper])
        try await expect(announcements(keeper).contains("Двор (gate-1)"))
        try await expect(!announcements(teacher).contains("gate-1"))
        for version: Int64 in [2, 1] { try await hear(first, version) }
        try await expect(!announcements(keeper).contains("gate-1"))
        try await hear(second, 1)
        try await expectEqual(tellErrands(), 1)
        try await expectEqual(letters(), [keeper, keeper])
    }

    @Test("BY-08: only the class's own teacher is asked to check who is at school, once, until the gates' data arrive")
    func attendanceCheck() async throws {
        try await open()
        let id: UUID = .v7()
        for (version, isShown) in [(Int64(1), true), (2, false), (1, false)] {
            let check: AttendanceCheckChanged = AttendanceCheckChanged(
                checkID: id, version: version, schoolID: school.school, classID: school.schoolClass, day: today + 1, since: Date(),
                ended: version == 2)
            try await school.database.transaction { try WhenGateDataAreMissing.remember(Received(check), in: $0) }
            _ = try await tellErrands()
            try await expectEqual(announcements(teacher).contains("проверьте, кто в школе"), isShown)
            try await expectEqual(letters(), [teacher])
        }
    }

    @Test("CA-10: the family reads the answer to its complaint at home, with the way to the purchase; the pupil does not")
    func answer() async throws {
        try await open()
        let answered = ComplaintAnswered(
            complaintID: .v7(), saleID: .v7(), personID: school.masha, schoolID: school.school, items: lunch(), answer: "Починили титан",
            at: school.at(11), day: school.day)
        for _ in 1...2 {
            try await school.database.transaction { tx in
                try NotifierHearings.tell([Received(answered)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
            }
        }
        let school = school
        try await school.withClient { client in
            let (_, home) = try await school.get(client, "/notifier/home", school.mother)
            #expect(home.contains("Столовая отвечает о покупке «Обед»: Починили титан"))
            #expect(home.contains("/canteen/children/\(school.masha.text)/purchases/\(answered.saleID.text)"))
            try await expect(!school.get(client, "/notifier/home", school.masha).1.contains("Починили титан"))
        }
    }
}
