import Directory
import Events
import Foundation
import HTTPTypes
import Hummingbird
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("Letters", .database(NotifierService.migrations)) struct DigestTests {
    let school = SchoolOfTests()

    /// Notices are told of by the clock of the database, so these tests live at this moment.
    private var digests: Digests {
        get async throws { Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5) }
    }

    private func worker(_ server: MailServer) async throws -> DigestWorker {
        DigestWorker(digests: try await digests, delivery: school.delivery(server))
    }

    private var evening: Date { school.evening }

    private func state() async throws -> [String] {
        try await school.database.rows("select state from digest order by id", as: String.self)
    }

    @Test("a letter that is sent ahead of its hour tells what happened seconds ago") func settled() async throws {
        try await school.open()
        try await school.tell(school.mark("5", of: school.egor))
        try await school.database.execute("update notice set changed_at = \(Date().addingTimeInterval(-2))")
        var digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test")
        try await digests.settle(school.database)
        let built = try await school.database.transaction { [digests, evening] in try digests.build(at: evening, in: $0) }
        #expect(built.letters.count == 1 && built.letters.allSatisfy { $0.subject.contains("Егор") })
    }

    @Test("a daily letter waits for events that it would omit, but not for ever", arguments: [true, false])
    func postponed(calmsDown: Bool) async throws {
        try await school.open()
        try await school.tell(school.mark("5", of: school.egor))
        let digests: Digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test")
        let hour: Date = SchoolZone.moscow.date(SchoolZone.moscow.day(of: evening), LetterChoice.unchosen.sendAt)
        try await school.database.execute("update notice set changed_at = \(hour + 3600)")
        try await expect(school.database.transaction { try digests.build(at: hour, in: $0).looked > 0 })
        try await expectEqual(school.database.transaction { try digests.build(at: hour + 1, in: $0).looked }, 0)
        try await expectEqual(state(), [])
        if calmsDown { try await school.database.execute("update notice set changed_at = \(min(hour, Date()) - 36)") }
        try await school.database.transaction { _ = try digests.build(at: hour + (calmsDown ? 36 : 3001), in: $0) }
        try await expect(!state().isEmpty)
    }

    @Test("NT-01, BY-11, BY-14: one letter for all children, with names, corrections, remarks and one-click end") func letter() async throws {
        try await school.open()
        try await school.tell(school.mark("4", version: 2, previous: "3"))
        try await school.tell(school.mark("5", of: school.egor))
        try await school.remark("Разговаривает")
        let server = try await MailServer("plain")
        let (worker, now) = (try await worker(server), evening)
        try await expectEqual(worker.sendDue { now }, 1)
        try await expectEqual(worker.sendDue { now }, 0)
        try await eventually { try server.taken.count == 1 }
        let letter = try #require(try server.taken.first)
        #expect(letter.to == ["olga@example.org"] && letter.subject.contains("Маша") && letter.subject.contains("Егор"))
        for part in ["text/plain", "text/html"] {
            let text = letter.parts[part] ?? ""
            #expect(text.contains("исправлено с 3 на 4") && text.contains("Разговаривает") && text.contains("Егор") && !text.contains("[["), "\(part)")
        }
        #expect(letter.id.hasPrefix("<digest.") && letter.id.contains(".daily.\(school.mother.text)@school.test"))
        #expect(letter.unsubscribe?.hasPrefix("<https://school.test/notifier/unsubscribe/") == true)
        try await expectEqual(school.database.rows("select count(*) from outbox where type = 'notifier.digest.sent.v1'", as: Int.self), [1])
    }

    @Test("BY-14: a slip that is undone before anybody is told is no correction and no news") func undoneSlip() async throws {
        try await school.open()
        let id: UUID = .v7()
        func correct(_ previous: String, to value: String, _ version: Int64) async throws -> String {
            try await school.tell(school.mark(value, version: version, id: id, previous: previous))
            let stored: [Notice] = try await school.database.read { try Notice.these([.derived(from: id, "notice")], in: $0) }
            return stored.first?.mark?.previousValue ?? "none"
        }
        try await school.tell(school.mark("5", id: id))
        try await school.database.execute("update notice set changed_at = now() - interval '2 hours'")
        try await expectEqual(correct("5", to: "2", 2), "5")
        try await expectEqual(correct("2", to: "3", 3), "5")
        try await expectEqual(correct("3", to: "5", 4), "none")
        try await expectEqual(correct("3", to: "5", 4), "none", "a repeated event")
        let news: [UUID] = try await school.database.rows(
            "select id from notice where kind = 'mark' and changed_at > now() - interval '1 hour'", as: UUID.self)
        #expect(news.isEmpty)

        try await expectEqual(correct("5", to: "2", 5), "5")
        try await school.database.execute(
            """
            insert into digest (id, person_id, rhythm, day, since, email, state, until)
            values (\(UUID.v7()), \(school.mother), 'daily', \(school.day), now() - interval '1 day', 'olga@example.org', 'sent', now())
            """)
        try await expectEqual(correct("2", to: "5", 6), "2", "a digest has told the 2")
    }

    @Test("JR-01: a letter names the files of the homework and leads to them in the cabinet") func worksheets() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let (task, file, tomorrow) = (UUID.v7(), UUID.v7(), SchoolZone.moscow.day(of: Date()) + 1)
        let lesson = LessonSlot(
            lessonID: .v7(), number: 1, startsAt: TimeOfDay(hour: 8, minute: 30) ?? .midnight,
            endsAt: TimeOfDay(hour: 9, minute: 15) ?? .midnight, subject: "Биология", room: "12", teacher: nil, isCancelled: false, isClub: false)
        let day = ClassDayChanged(
            classDayID: .v7(), classID: school.schoolClass, schoolID: school.school, day: tomorrow, version: 1, lessons: [lesson],
            termName: "Вторая четверть", termStarts: tomorrow - 18, ended: false)
        let homework = HomeworkChanged(
            homeworkID: task, version: 1, classID: school.schoolClass, subject: "Биология", text: "Заполнить лист", due: tomorrow,
            isForAll: false, personIDs: [school.masha], files: [HomeworkFile(id: file, name: "Лист <1>.pdf")])
        try await school.database.transaction { tx in
            try NotifierHearings.remember(days: [Received(day)], in: tx)
            try NotifierHearings.remember(tasks: [Received(homework)], in: tx)
        }
        let server = try await MailServer("plain")
        let (worker, now) = (try await worker(server), evening)
        try await expectEqual(worker.sendDue { now }, 1)
        try await eventually { try server.taken.count == 1 }
        let letter = try #require(try server.taken.first)
        let address = "https://school.test/journal/children/\(school.masha.text)/extra-homework/\(task.text)/files/\(file.text)"
        #expect(letter.parts["text/plain"]?.contains("Лист <1>.pdf: \(address)") == true)
        let page = letter.parts["text/html"] ?? ""
        #expect(page.contains("Заполнить лист") && page.contains("href=\"\(address)\"") && page.contains("Лист &lt;1&gt;.pdf"))
    }

    @Test("NT-02: a letter is sent once however often a worker dies between two steps", arguments: 0..<3) func dies(step: Int) async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let server = try await MailServer("plain")
        let (worker, now, digests) = (try await worker(server), evening, try await digests)
        // It dies after freezing, after claiming, or after sending and before it wrote that down.
        let claimed = try await school.database.transaction { try digests.build(at: now, by: step == 0 ? nil : UUID(), in: $0) }.letters
        if step > 1 { try await worker.delivery.mailer.send(worker.delivery.letter(try #require(claimed.first), at: now)) }
        if step > 0 { try await expectEqual(worker.sendDue { now }, 0) }
        let later = now.addingTimeInterval(step == 0 ? 0 : 301)
        try await expectEqual(worker.delivery.sendWaiting { later }.sent, 1)
        try await expectEqual(worker.delivery.sendWaiting { later.addingTimeInterval(9999) }.sent, 0)
        try await eventually { try server.taken.count == (step == 2 ? 2 : 1) }
        try expectEqual(Set(server.taken.map(\.id)).count, 1)
        try await expectEqual(state(), ["sent"])
    }

    @Test("copies that work at once send one letter") func copies() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let server = try await MailServer("plain")
        let (worker, now) = (try await worker(server), evening)
        let counts = try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<4 { group.addTask { try await worker.sendDue { now } } }
            return try await group.reduce(0, +)
        }
        #expect(counts == 1)
    }

    @Test("copies look through more people than one search does, and nobody is passed by") func many() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let (database, digests, now, mother) = (school.database, try await digests, evening, school.mother)
        // Every third of them has no child here: there is nothing to write to him.
        try await database.transaction { tx in
            try tx.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                select gen_random_uuid(), 'guardian-' || n || '@example.org', true, 'ru', 1 from generate_series(1, 700) as n
                """)
            try tx.execute(
                """
                insert into directory_guardianship (guardian_id, child_id, topics, is_primary, until_on)
                select c.person_id, g.child_id, g.topics, g.is_primary, g.until_on
                from contact c join directory_guardianship g on g.guardian_id = \(mother)
                where c.email like 'guardian-%' and split_part(c.email, '-', 2)::text !~ '^[0-9]*[369]@'
                """)
        }
        let wanted = try await database.rows("select count(distinct guardian_id) from directory_guardianship g join contact c on c.person_id = g.guardian_id", as: Int.self)
        let written = try await withThrowingTaskGroup(of: Int.self) { group in
            for _ in 0..<3 {
                group.addTask {
                    var count = 0
                    while true {
                        let built = try await database.transaction { try digests.build(at: now, in: $0) }
                        count += built.letters.count
                        guard built.looked == 100 else { return count }
                    }
                }
            }
            return try await group.reduce(0, +)
        }
        let rest = try await database.transaction { try digests.build(at: now, limit: 1000, in: $0) }
        #expect([written + rest.letters.count] == wanted)
        try await expectEqual(database.rows("select count(*) from digest", as: Int.self), wanted)
        try await expectEqual(database.transaction { try digests.build(at: now, in: $0) }.looked, 0)
    }

    @Test("a refusal for good ends it; a refusal for now waits longer each time") func failures() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let now = evening
        let (putting, refuser) = (try await MailServer("later"), try await MailServer("refuse"))
        defer { withExtendedLifetime((putting, refuser)) {} }
        let later = try await worker(putting)
        try await expectEqual(later.sendDue { now }, 0)
        try await expectEqual(state(), ["queued"])
        try await expect(school.database.rows("select last_error from letter", as: String.self)[0].contains("451"))
        try await expectEqual(later.sendDue { now.addingTimeInterval(30) }, 0)
        try await expectEqual(school.database.rows("select attempts from letter", as: Int.self), [1])
        let refusing = try await worker(refuser)
        try await expectEqual(refusing.sendDue { now.addingTimeInterval(59) }, 0)
        _ = try await refusing.sendDue { now.addingTimeInterval(61) }
        try await expect(state().contains("refused"))
    }

    @Test("a letter that the relay did not take for a day is replaced by the next, which tells both days") func replaced() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let (door, now) = (try await MailServer("door"), evening)
        try await expectEqual(worker(door).sendDue { now }, 0)
        try await expectEqual(state(), ["queued"])
        try await school.tell(school.mark("4", of: school.egor))
        let server = try await MailServer("plain")
        try await expectEqual(worker(server).sendDue { now.addingTimeInterval(86_400) }, 1)
        let text = try await server.taken(1)[0].parts["text/plain"] ?? ""
        #expect(text.contains("Маша") && text.contains("Егор"))
        try await expectEqual(state().sorted(), ["refused", "sent"])
    }

    @Test("whoever sends for a later hour tells what there is; what comes until then is the next letter's") func ahead() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let (server, now) = (try await MailServer("plain"), evening)
        let worker = try await worker(server)
        try await expectEqual(worker.sendDue { now }, 1)
        // The lag of these tests looks five seconds ahead.
        try await school.database.execute("update digest set until = until - interval '5 seconds'")
        try await school.tell(school.mark("4", of: school.egor))
        try await expectEqual(worker.sendDue { now.addingTimeInterval(86_400) }, 1)
        try await expectEqual(server.taken(2)[1].parts["text/plain"]?.contains("Егор"), true)
    }

    @Test("a paid service is told on the day that it was by the school's clock", arguments: ["Pacific/Honolulu", "Asia/Kamchatka"])
    func clock(zone: String) async throws {
        try await school.open()
        let school = school
        try await school.database.transaction { tx in
            try Directory.apply([Told(SchoolChanged(schoolID: school.school, version: 2, name: "Набережная", timeZone: zone, modules: [], contacts: []))], in: tx)
        }
        let moment = SchoolZone.moscow.date(school.day + 1, TimeOfDay(hour: zone.hasPrefix("Pacific") ? 4 : 16, minute: 30) ?? .midnight)
        let change = SubscriptionChanged.example
        let event = SubscriptionChanged(
            subscriptionID: .v7(), version: 1, personID: school.masha, schoolID: school.school, serviceID: change.serviceID, title: "Английский клуб",
            rhythm: .month, price: change.price, startsOn: school.day, endsOn: nil, by: nil, at: moment)
        try await school.database.transaction { try NotifierHearings.tell(subscriptions: [Received(event)], in: $0) }
        try await expectEqual(school.database.rows("select day from notice", as: Day.self), [school.day + (zone.hasPrefix("Pacific") ? 0 : 2)])
    }

    @Test("NT-01: the next letter can be seen before it goes, and a sent one be read again, as far as it is still open") func cabinet() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await school.remark("Разговаривает")
        let school = school
        let (server, now) = (try await MailServer("plain"), evening)
        let worker = try await worker(server)
        try await school.withClient { client in
            let next = try await school.get(client, "/notifier/letters/next", school.mother)
            #expect(next.0 == .ok && next.1.contains("Разговаривает") && next.1.contains("Алгебра") && !next.1.contains("[["))
            let fold = try #require(next.1.firstRange(of: "Продолжение письма"))
            #expect(next.1[..<fold.lowerBound].contains("замечание") && !next.1[..<fold.lowerBound].contains("Разговаривает"))
            try await expect(school.get(client, "/notifier/letters/next", school.aunt).1.contains("Пока нечего рассказать"))
            try await expectEqual(worker.sendDue { now }, 1)
            let list = try await school.get(client, "/notifier/letters", school.mother).1
            let path = try #require(list.firstMatch(of: #/href="(/notifier/letters/[0-9a-f-]{36})"/#)?.1)
            let sent = try await school.get(client, String(path), school.mother).1
            #expect(sent.contains("Разговаривает") && !sent.contains("Продолжение письма"))
            // Somebody else's letter is not there, and what was closed since is not shown.
            try await expectEqual(school.get(client, String(path), school.aunt).0, .notFound)
            try await school.database.transaction { tx in
                let guardianship = Guardianship(childID: school.masha, topics: [.attendance], isPrimary: false, until: nil)
                try Directory.apply([Told(RightsChanged(personID: school.mother, version: 2, roles: [], children: [guardianship]))], in: tx)
            }
            let closed = try await school.get(client, String(path), school.mother).1
            #expect(!closed.contains("Разговаривает") && !closed.contains("Алгебра"))
        }
    }

    @Test("ID-38: the preview names the withdrawn consent that stops the next letter") func previewWithoutConsent() async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        let school = school
        try await school.withClient { client in
            for (person, words) in [(school.masha, "в письмах о ребёнке ничего нет"), (school.mother, "Вы отозвали согласие")] {
                let decided = ConsentChanged(consentID: .v7(), version: 1, personID: person, kind: .personalData, holds: false, at: Date())
                try await school.database.transaction { try WhenConsentIsDecided.remember([Received(decided)], in: $0) }
                let page = try await school.get(client, "/notifier/letters/next", school.mother).1
                expect(page.contains(words) && !page.contains("Пока нечего рассказать"), "\(page)")
            }
        }
    }

    @Test("RFC 8058: a look ends nothing, a press ends the letters at once and again changes nothing") func unsubscribe() async throws {
        try await school.open()
        let token = UUID()
        let mother = school.mother
        try await school.database.transaction { tx in
            _ = try tx.execute("insert into letter_choice (person_id, rhythm, send_at, unsubscribe_token) values (\(mother), 'daily', '19:00', \(token))")
        }
        let database = school.database
        try await school.withClient { client in
            let path = "/notifier/unsubscribe/\(token.text)"
            try await expectEqual(client.execute(uri: path, method: .get).status, .ok)
            try await expectEqual(database.rows("select rhythm from letter_choice", as: String.self), ["daily"])
            for _ in 0..<2 {
                let answer = try await client.execute(
                    uri: path, method: .post, headers: [.contentType: "application/x-www-form-urlencoded"], body: ByteBuffer(string: "List-Unsubscribe=One-Click"))
                #expect(answer.status == .ok)
            }
            try await expectEqual(database.rows("select rhythm from letter_choice", as: String.self), ["never"])
            let stranger = try await client.execute(uri: "/notifier/unsubscribe/\(UUID().text)", method: .post)
            #expect(stranger.status == .notFound)
        }
        let (digests, now) = (try await digests, evening)
        try await expectEqual(school.database.transaction { try digests.build(at: now, in: $0) }.looked, 0)
    }

    @Test("due once a day at the school's hour, also when the clocks change", arguments: ["Europe/Moscow", "Europe/Berlin", "Asia/Kamchatka"])
    func due(zone: String) throws {
        let zone = try #require(SchoolZone(zone))
        let choice = LetterChoice(rhythm: .daily, sendAt: try #require(TimeOfDay(hour: 2, minute: 30)), weekday: 5)
        let weekly = LetterChoice(rhythm: .weekly, sendAt: choice.sendAt, weekday: 5)
        let both = LetterChoice(rhythm: .both, sendAt: choice.sendAt, weekday: 5)
        for offset in 0..<730 {
            let day = Day(daysSince1970: 20_454 + offset)
            let noon = zone.date(day, try #require(TimeOfDay(hour: 12, minute: 0)))
            #expect(choice.due(now: noon, zone: zone) == [.daily])
            #expect(choice.due(now: zone.start(of: day), zone: zone) == [])
            #expect(weekly.due(now: noon, zone: zone) == (day.weekday == 5 ? [.weekly] : []))
            #expect(both.due(now: noon, zone: zone) == (day.weekday == 5 ? [.daily, .weekly] : [.daily]))
            #expect(zone.day(of: choice.nextHour(after: zone.start(of: day), zone: zone)) == day)
            #expect(zone.day(of: choice.nextHour(after: noon, zone: zone)) == day + 1)
        }
    }
}
