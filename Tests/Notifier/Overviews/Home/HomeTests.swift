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
import Web

@testable import Notifier

@Suite("What waits at home", .database(NotifierService.migrations)) struct HomeTests {
    let school = SchoolOfTests()

    private func miss(_ version: Int64 = 1, _ state: AttendanceState = .absent, of id: UUID) async throws {
        let attendance = AttendanceChanged(
            attendanceID: id, version: version, personID: school.egor, classID: school.schoolClass, lessonID: .v7(), day: school.day,
            lessonNumber: 1, subject: "Алгебра", state: state, at: school.at(9))
        try await school.database.transaction { tx in
            try NotifierHearings.tell([Received(attendance)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
    }

    @Test("BY-04: home names a child who has left, and leads each reader to what is still open to him") func leaver() async throws {
        try await school.open()
        let school = school
        let left = PupilChanged(
            personID: school.masha, version: 2, schoolID: school.school, classID: school.schoolClass, accountNumber: "0000000000",
            pupilCode: "I0", rosterNumber: nil, ended: true)
        try await school.database.transaction { try Directory.apply([Told(left)], in: $0) }
        let pages = ["results", "leaving", "statement", "cash-outs", "transfer"].map { "/children/\(school.masha.text)/\($0)\"" }
        try await school.withClient { client in
            let mother = try await school.get(client, "/notifier/home", school.mother).1
            #expect(pages.allSatisfy { mother.contains($0) })
            #expect(mother.contains("<b>Маша</b><small>больше не учится"))
            let byMenu: String = try await school.get(client, "/notifier/children", school.mother).1
            for page in pages { #expect(byMenu.contains(page)) }
            let aunt = try await school.get(client, "/notifier/home", school.aunt).1
            #expect(aunt.contains("больше не учится в школе") && !aunt.contains("нет доступа ни к одному"))
            #expect(!pages.dropLast().contains { aunt.contains($0) })
        }
    }

    @Test("a parent reads first that the school misses a child, until he or the teacher has said why") func missed() async throws {
        try await school.open()
        let school = school
        let id = UUID.v7()
        let asked = "Егор</b>: нет на уроках <small>в школе не знают причину"
        try await school.withClient(at: school.at(10)) { client in
            func note(_ version: Int64, ended: Bool) async throws {
                let note = AbsenceNoteChanged(
                    noteID: id, version: version, personID: school.egor, schoolID: school.school, classID: school.schoolClass,
                    from: school.day,
                    until: school.day + 2, reason: .illness, state: ended ? .withdrawn : .sent, at: school.at(8), ended: ended)
                try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
            }
            func home() async throws -> String { try await school.get(client, "/notifier/home", school.mother).1 }
            try await expect(!home().contains(asked))
            try await miss(of: id)
            try await expect(home().contains(asked))
            try await expect(!school.get(client, "/notifier/home", school.masha).1.contains(asked))
            try await note(1, ended: false)
            try await expect(!home().contains(asked))
            try await note(2, ended: true)
            // What comes late changes nothing.
            try await note(1, ended: false)
            try await expect(home().contains(asked))
            try await miss(2, .excused, of: id)
            try await expect(!home().contains(asked))
        }
    }

    @Test("JR-17: the home page shows the day's note to the parents, and one for other lessons explains nothing") func noted() async throws
    {
        try await school.open()
        let school = school
        let id = UUID.v7()
        try await school.withClient { client in
            func home(_ version: Int64, from lesson: Int?, ended: Bool = false) async throws -> String {
                let note = AbsenceNoteChanged(
                    noteID: id, version: version, personID: school.masha, schoolID: school.school, classID: school.schoolClass,
                    from: school.day, until: school.day, firstLesson: lesson, reason: .illness, state: ended ? .withdrawn : .sent,
                    at: school.at(8), ended: ended)
                try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
                return try await school.get(client, "/notifier/home", school.mother).1
            }
            let fragment = "/journal/children/\(school.masha.text)/absence-in-short"
            let excused = "Маша: </span>отсутствует, школа знает"
            let whole = try await home(1, from: nil)
            #expect(whole.contains(fragment) && whole.contains(excused))
            let own = try await school.get(client, "/notifier/home", school.masha).1
            #expect(!own.contains(fragment) && !own.contains("школа знает"))
            let part = try await home(2, from: 9)
            #expect(part.contains(fragment) && !part.contains(excused))
            try await expect(!home(3, from: nil, ended: true).contains(fragment))

            let later = AbsenceNoteChanged(
                noteID: .v7(), version: 1, personID: school.egor, schoolID: school.school, classID: school.schoolClass, from: school.day,
                until: school.day, firstLesson: 5, reason: .doctor, state: .sent, at: school.at(8))
            try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(later)], in: $0) }
            try await miss(of: .v7())
            try await expect(school.get(client, "/notifier/home", school.mother).1.contains("Объяснить пропуск 20\u{a0}ноября"))
        }
    }

    @Test("a note for one of the next seven days stands under the child's name, for the parents") func comingNote() async throws {
        try await school.open()
        let school = school
        let id = UUID.v7()
        try await school.withClient { client in
            let changes = [(8, false, false), (7, false, true), (1, false, true), (1, true, false)]
            for (version, (ahead, ended, isShown)) in changes.enumerated() {
                let note = AbsenceNoteChanged(
                    noteID: id, version: Int64(version + 1), personID: school.masha, schoolID: school.school, classID: school.schoolClass,
                    from: school.day + ahead, until: school.day + 9, reason: .illness, state: ended ? .withdrawn : .sent,
                    at: school.at(8), ended: ended)
                try await school.database.transaction { _ = try WhenAbsenceIsTold.remember([Received(note)], in: $0) }
                let home = try await school.get(client, "/notifier/home", school.mother).1
                expectEqual(home.contains("/\(school.masha.text)/absence-in-short?day=\(note.from.iso)"), isShown, "\(ahead)")
                #expect(!home.contains("/\(school.egor.text)/absence-in-short") && !home.contains("отсутствует, школа знает"))
                try await expect(!school.get(client, "/notifier/home", school.masha).1.contains("absence-in-short"))
            }
        }
    }

    @Test("SC-03: without the wallet no balance, without the canteen no meals: neither at home, nor in alerts and the choice of them")
    func modules() async throws {
        try await school.open()
        try await school.enter()
        let school = school
        func connect(_ version: Int64, _ modules: [String]) async throws {
            let changed = SchoolChanged(
                schoolID: school.school, version: version, name: "Набережная", timeZone: "Europe/Moscow", modules: modules, contacts: [])
            try await school.database.transaction { try Directory.apply([Told(changed)], in: $0) }
        }
        let balance = ">412<"
        let meals = "/canteen/children/\(school.masha.text)/today"
        let passage = "8:09"
        let rows = ["Деньги на счёте", "Питание и покупки", "Пришёл и ушёл", "Книги из библиотеки"]
        func seen() async throws -> (home: String, choice: String) {
            try await school.withClient { client in
                (
                    home: try await school.get(client, "/notifier/home", school.mother).1,
                    choice: try await school.get(client, "/notifier/subscription", school.mother).1
                )
            }
        }
        let open = try await seen()
        for text in [balance, meals, passage] { #expect(open.home.contains(text), "\(text)") }
        for text in rows { #expect(open.choice.contains(text), "\(text)") }
        try await connect(2, ["management"])
        let closed = try await seen()
        for text in [balance, meals, passage, "/top-up"] { #expect(!closed.home.contains(text), "\(text)") }
        for text in rows { #expect(!closed.choice.contains(text), "\(text)") }
        #expect(closed.home.contains("Маша") && closed.choice.contains("Оценки"))

        // Who wants to be told of money by mail hears nothing while the school has no wallet, and keeps his choice.
        func alerts() async throws -> Int {
            let (now, low) = (
                Date(),
                Notice(
                    id: .v7(), childID: school.masha, schoolID: school.school, day: SchoolZone.moscow.day(of: Date()), at: Date(),
                    audience: .guardians, topic: .money,
                    facts: .lowBalance(available: Money(roubles: 20), threshold: Money(roubles: 500)), version: 1)
            )
            return try await school.database.transaction { tx in
                try Notice.tell([low], in: tx)
                try PlanAlerts.plan([low], at: now, in: tx)
                return try tx.first("select count(*) from alert where notice_id = \(low.id)", as: Int.self) ?? 0
            }
        }
        try await expectEqual(alerts(), 0)
        try await connect(3, ["management", "wallet"])
        try await expect(alerts() > 0)
        try await expect(seen().home.contains(balance))
    }

    @Test("JR-19: how the term goes is asked of the journal for whoever may read marks, the pupil too") func statistics() async throws {
        try await school.open()
        let school = school
        let fragment = "data-fragment=\"/journal/children/\(school.masha.text)/statistics/short\""
        try await school.withClient { client in
            for (reader, sees) in [(school.mother, true), (school.masha, true), (school.aunt, false)] {
                let home = try await school.get(client, "/notifier/home", reader).1
                expectEqual(home.contains(fragment), sees)
            }
        }
    }

    @Test("JR-12, NT-02: a control work of the next days stands beside the next lesson and in the letter") func works() async throws {
        try await school.open()
        let (school, monday) = (school, school.day + 3)
        func slot(_ number: Int, _ subject: String, work: String?) -> LessonSlot {
            LessonSlot(
                lessonID: .v7(), number: number, startsAt: TimeOfDay(hour: 8 + number, minute: 0) ?? .midnight,
                endsAt: TimeOfDay(hour: 8 + number, minute: 45) ?? .midnight, subject: subject, isCancelled: false, isClub: false,
                work: work)
        }
        let lessons = [slot(1, "История", work: nil), slot(2, "Алгебра", work: "Квадратные уравнения")]
        try await school.database.transaction { tx in
            let day = ClassDayChanged(
                classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: monday, version: 1, lessons: lessons)
            try NotifierHearings.remember(days: [Received(day)], in: tx)
        }
        try await school.tell(school.mark("5"))
        try await school.withClient { client in
            for reader in [school.mother, school.masha] {
                try await expect(school.get(client, "/notifier/home", reader).1.contains("контрольная: Алгебра"))
            }
            let letter = try await school.get(client, "/notifier/letters/next", school.mother).1
            #expect(letter.unbound.contains("Контрольная 23 ноября: алгебра") && letter.contains("Квадратные уравнения"))
        }
    }

    @Test("NT-07: a guardian who wanted to be told of a low balance finds it above with the way to top up, until he has paid in")
    func low() async throws {
        try await school.open()
        let school = school
        @Sendable func account(_ roubles: Int64, _ version: Int64) -> AccountState {
            AccountState(
                accountID: .v7(), version: version, personID: school.masha, schoolID: school.school, accountNumber: "0000000000",
                balance: Money(roubles: roubles), dailyLimit: nil, spentToday: .zero, day: school.day, isOpen: true)
        }
        @Sendable func becomes(_ account: AccountState) async throws {
            try await school.database.transaction { try NotifierHearings.remember(accounts: [(account, 1)], in: $0) }
        }
        let low = BalanceLow(
            chargeID: .v7(), personID: school.masha, below: Money(roubles: 300), at: school.at(11), account: account(250, 3))
        try await school.database.transaction { tx in
            try NotifierHearings.tell([Received(low)], in: tx) { WhenSomethingHappens.notice(of: $0.event, version: $0.version) }
        }
        try await becomes(account(250, 3))
        try await school.withClient { client in
            func top(_ reader: UUID) async throws -> String {
                try await school.get(client, "/notifier/home", reader).1.components(separatedBy: "class=\"home-kids\"")[0]
            }
            let asked = "вы просили предупредить"
            try await expect(top(school.mother).contains(asked))
            try await expect(top(school.mother).contains("/ledger/children/\(school.masha.text)/top-up"))
            for other in [school.masha, school.aunt] { try await expect(!top(other).contains(asked)) }
            try await becomes(account(800, 4))
            try await expect(!top(school.mother).contains(asked))
        }
    }

    @Test("NT-07: a low balance of an earlier day names the sum, and is not among the day's notices") func lowEarlier() async throws {
        try await school.open()
        let school = school
        let told = [(20, 100), (5, 200), (3, 300)].map { (daysAgo: Int, below: Int64) in
            Notice(
                id: .v7(), childID: school.masha, schoolID: school.school, day: school.day - daysAgo,
                at: school.at(11) - Double(daysAgo) * 86_400, audience: .guardians, topic: .money,
                facts: .lowBalance(available: Money(roubles: 20), threshold: Money(roubles: below)), version: 1)
        }
        try await school.database.transaction { try Notice.tell(told, in: $0) }
        for (later, expected) in [(0, told.suffix(2)), (12, [])] {
            let found = try await school.database.read { try ChildStanding.all(of: [school.masha], on: school.day + later, in: $0) }
            expectEqual(found[school.masha]?.notices, Array(expected))
        }
    }

    @Test("a document for free meals waits through its last day, for those who read the child's money") func endingDocument() async throws {
        try await school.open()
        let school = school
        let told = [("Многодетные", 14), ("Малоимущие", 15)].map { (title: String, daysAgo: Int) -> Notice in
            let day: Day = school.day - daysAgo
            let ending = MealEntitlementEnding(
                entitlementID: .v7(), personID: school.masha, schoolID: school.school, title: title, lastDay: day + 14, at: school.at(9))
            return WhenSomethingHappens.notice(of: ending, day: day, version: 1)
        }
        try await school.database.transaction { try Notice.tell(told, in: $0) }
        try await school.withClient { client in
            let page = try await school.get(client, "/notifier/home", school.mother).1
            expect(page.contains("Маша</b>: истекает документ") && page.contains("Многодетные") && !page.contains("Малоимущие"))
            #expect(page.contains("/menu#ask\">Кого спросить"))
            for reader in [school.masha, school.aunt] {
                let other = try await school.get(client, "/notifier/home", reader).1
                #expect(!other.contains("Многодетные"))
            }
            // Let in to the money, she reads that a document ends and not what it is for.
            let grant = Guardianship(childID: school.masha, topics: [.money], isPrimary: false, until: nil, isLegal: false)
            let ending = MealEntitlementEnding(
                entitlementID: .v7(), personID: school.masha, schoolID: school.school, title: "Дети-инвалиды", lastDay: school.day + 14,
                at: school.at(9))
            try await school.database.transaction { tx in
                try Directory.apply([Told(RightsChanged(personID: school.aunt, version: 2, roles: [], children: [grant]))], in: tx)
                try Notice.tell([WhenSomethingHappens.notice(of: ending, day: school.day, version: 1)], in: tx)
            }
            let letIn = try await school.get(client, "/notifier/home", school.aunt).1
            #expect(letIn.contains("истекает документ") && letIn.contains("Документ на льготное питание действует"))
            #expect(!letIn.contains("Многодетные") && !letIn.contains("инвалиды"))
        }
    }

    @Test("money that does not reach stands above with the way to top up") func money() async throws {
        try await school.open()
        let school = school
        try await school.database.transaction { tx in
            let account = AccountState(
                accountID: .v7(), version: 3, personID: school.masha, schoolID: school.school, accountNumber: "0000000000",
                balance: Money(roubles: -20), dailyLimit: nil, spentToday: .zero, day: school.day, isOpen: true)
            try NotifierHearings.remember(accounts: [(account, 1)], in: tx)
        }
        try await school.withClient { client in
            let page = try await school.get(client, "/notifier/home", school.mother).1
            let top = page.components(separatedBy: "class=\"home-kids\"")[0]
            #expect(top.contains("Маша</b>: счёт ушёл в минус") && top.contains("/ledger/children/\(school.masha.text)/top-up"))
            let pupil = try await school.get(client, "/notifier/home", school.masha).1
            #expect(!pupil.contains("счёт ушёл") && !pupil.contains("top-up"))
        }
    }
}
