import Directory
import Events
import Foundation
import Kernel
import Logging
import Mail
import Messaging
import Postgres
import Service
import Support
import Synchronization
import Testing
import Web

@testable import Notifier

@Suite("Addresses, letters about access, claims", .database(NotifierService.migrations)) struct AccessLetterTests {
    let school = SchoolOfTests()

    private func contact(_ email: String?, confirmed: Bool, fromSchool: Bool = false, new: String? = nil, version: Int64 = 2) async throws {
        let mother = school.mother
        try await school.database.transaction { tx in
            try NotifierHearings.remember(
                contacts: [Received(ContactChanged(personID: mother, version: version, email: email, emailConfirmed: confirmed, emailFromSchool: fromSchool, newEmail: new, language: "ru"))], in: tx)
        }
    }

    @Test("ID-15: the home page offers the school's address to its owner until she confirms or replaces it") func offer() async throws {
        try await school.open()
        let address: String = "listed@example.org"
        let states: [(isConfirmed: Bool, new: String?, isOffered: Bool)] = [
            (false, nil, true), (false, "own@example.org", false), (true, nil, false),
        ]
        try await school.withClient { client in
            for (version, state) in zip(Int64(2)..., states) {
                try await contact(address, confirmed: state.isConfirmed, fromSchool: true, new: state.new, version: version)
                let home: String = try await school.get(client, "/notifier/home", school.mother).1
                #expect(home.contains(address) == state.isOffered && home.contains("/identity/profile/confirmation") == state.isOffered)
                let firstChild: Range<String.Index> = try #require(home.range(of: "<article"))
                #expect(!home[..<firstChild.lowerBound].contains(address))
                try await expect(!school.get(client, "/notifier/home", school.masha).1.contains(address))
            }
        }
    }

    @Test("ID-14, AX-07: letters go to a confirmed address or the school's, never to one that was only typed", arguments: [
        (true, false, 1), (false, true, 1), (false, false, 0),
    ])
    func addresses(confirmed: Bool, fromSchool: Bool, letters: Int) async throws {
        try await school.open()
        try await school.tell(school.mark("5"))
        try await contact("olga@example.org", confirmed: confirmed, fromSchool: fromSchool, new: "typed@example.org")
        let digests = Digests(pages: try await school.parts.pages, publicAddress: "https://school.test", lag: -5)
        let now = school.evening
        let built = try await school.database.transaction { try digests.build(at: now, in: $0) }
        #expect(built.letters.map(\.email) == Array(repeating: "olga@example.org", count: letters))
        let school = school
        try await school.withClient { client in
            let page = try await school.get(client, "/notifier/letters", school.mother).1
            #expect(page.contains("typed@example.org") && page.contains("не подтверждён"))
            #expect(page.contains("Письма приходят на") == (letters == 1))
        }
    }

    private func command(_ id: UUID = .v7(), _ kind: AccessLetterKind = .recoverAccess, until: Date? = nil) -> SendAccessLetter {
        SendAccessLetter(
            letterID: id, personID: school.mother, kind: kind, email: "olga@example.org", language: "ru", greeting: "Ольга Сергеевна",
            about: "o.vetrova", link: "https://school.test/identity/recovery/secret", expiresAt: until ?? Date(timeIntervalSinceNow: 3600))
    }

    private var letters: AccessLetters { get async throws { AccessLetters(pages: try await school.parts.pages, zone: .moscow) } }

    private func take(_ commands: [SendAccessLetter]) async throws {
        let letters = try await letters
        try await school.database.transaction { try letters.take(commands, in: $0) }
    }

    private func send(_ server: MailServer) async throws -> Int { try await school.delivery(server).sendWaiting([.access]) { Date() }.sent }

    @Test("D-04: the letter about a reset says what was reset, and does not send its reader to the curator")
    func reset() async throws {
        let words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        for (reset, said) in [(AccessReset.password, "сбросил ваш пароль"), (.secondStep, "сбросил ваш второй шаг")] {
            let letter = SendAccessLetter(
                letterID: .v7(), personID: school.mother, kind: .accessChanged, email: "olga@example.org", language: "ru",
                greeting: "Ольга", about: reset.rawValue)
            let content = AccessLetterContent(letter, words)
            #expect(content.paragraphs.joined().contains(said) && content.closing.contains("директору или оператору"))
        }
    }

    @Test("ID-17: a letter asked for twice is sent once, says login and link, and its secret is forgotten") func once() async throws {
        let letter = command()
        try await take([letter])
        try await take([letter, letter].prefix(1).map { $0 })
        let server = try await MailServer("plain")
        try await expectEqual(send(server), 1)
        try await expectEqual(send(server), 0)
        try await take([letter])
        try await expectEqual(send(server), 0)
        try await eventually { try server.taken.count == 1 }
        let taken = try #require(try server.taken.first)
        #expect(taken.id == "<access.\(letter.letterID.text)@school.test>" && taken.unsubscribe == nil)
        for part in ["text/plain", "text/html"] {
            let text = taken.parts[part] ?? ""
            #expect(text.contains("Ольга Сергеевна") && text.contains("o.vetrova") && text.contains("/identity/recovery/secret") && !text.contains("[["), "\(part)")
        }
        #expect(taken.parts["text/html"]?.contains("prefers-color-scheme") == true)
        let kept = try await school.database.rows("select state, body_text || body_html from letter", as: String.self, String.self)
        #expect(kept.count == 1 && kept[0].0 == "sent" && kept[0].1.isEmpty)
    }

    @Test("every kind of letter is written in both languages", arguments: AccessLetterKind.allCases) func kinds(kind: AccessLetterKind) async throws {
        let (letters, command) = (try await letters, command(.v7(), kind))
        for language in [Language.russian, .english] {
            let said = SendAccessLetter(
                letterID: command.letterID, personID: command.personID, kind: kind, email: command.email, language: language.rawValue,
                greeting: "Ольга", about: command.about, link: command.link, expiresAt: command.expiresAt)
            let letter = letters.letter(said, zone: .moscow)
            #expect(!letter.subject.isEmpty && letter.text.contains("https://school.test/identity") && !letter.text.contains("%@"))
            #expect(letter.text.contains("куратор") || letter.text.contains("curator") || kind == .confirmAddress || kind == .recoverAccess)
        }
    }

    @Test("a warning that is asked for twice is one letter, in Russian") func warnings() async throws {
        let letters = try await letters
        let warnings = WarningKind.allCases.map { kind in
            SendWarningLetter(
                letterID: .v7(), personID: school.mother, kind: kind, email: "olga@example.org", language: "ru", greeting: "Ольга",
                about: "Лицей <1>", link: "https://school.test/identity/audit", at: Date())
        }
        for _ in 0..<2 { try await school.database.transaction { try letters.take(warnings: warnings + warnings, in: $0) } }
        let kept = try await school.database.rows("select subject, body_html from letter", as: String.self, String.self)
        #expect(kept.map(\.0).sorted() == ["Вход из нового браузера", "Изменены банковские реквизиты"])
        #expect(kept.allSatisfy { $0.1.contains("Лицей &lt;1") && $0.1.contains("/identity/audit") })
    }

    @Test("what has come too late is not sent, and a server that is away is tried again") func late() async throws {
        try await take([command(until: Date(timeIntervalSinceNow: -1))])
        let server = try await MailServer("later")
        try await expectEqual(send(server), 0)
        try await expectEqual(school.database.rows("select state from letter", as: String.self), ["late"])
        try await take([command()])
        try await expectEqual(send(server), 0)
        try await expectEqual(school.database.rows("select state from letter where attempts = 1 and try_after > now() + interval '20 seconds'", as: String.self), ["waiting"])
    }

    @Test("the hour until which a link is good is told by the reader's own clock") func clock() async throws {
        try await school.open()
        let school = school
        try await school.database.transaction { tx in
            try Directory.apply([Told(SchoolChanged(schoolID: school.school, version: 2, name: "Набережная", timeZone: "Asia/Kamchatka", modules: [], contacts: []))], in: tx)
        }
        let until = SchoolZone.moscow.date(SchoolZone.moscow.day(of: Date()) + 1, TimeOfDay(hour: 10, minute: 30) ?? .midnight)
        try await take([command(until: until)])
        try await expect(school.database.rows("select body_text from letter", as: String.self)[0].contains("19:30"))
    }

    @Test("a lesson that is entered or moved wakes the open pages of its class", .timeLimit(.minutes(1))) func wakes() async throws {
        try await school.open()
        await LiveFeed.changes.tell(school.database)
        let (database, schoolClass, today) = (school.database, school.schoolClass, SchoolZone.moscow.day(of: Date()))
        var heard = database.listen(LiveFeed.changes.channel).makeAsyncIterator()
        // The first word says that we listen.
        _ = await heard.next()
        try await database.transaction { tx in
            try NotifierHearings.remember(lessons: [Received(LessonRecorded(lessonID: .v7(), version: 1, classID: schoolClass, day: today, number: 1, subject: "Алгебра", topic: "Дроби", homework: "№ 5", ended: false))], in: tx)
        }
        await LiveFeed.changes.tell(database)
        var payload = await heard.next() ?? ""
        while !payload.contains(school.masha.text) { payload = await heard.next() ?? "" }
        #expect(payload.contains(school.egor.text))
        try await database.transaction { [school] tx in
            try NotifierHearings.remember(days: [Received(ClassDayChanged(classDayID: .v7(), classID: schoolClass, schoolID: school.school, day: today, version: 9, lessons: []))], in: tx)
        }
        await LiveFeed.changes.tell(database)
        payload = await heard.next() ?? ""
        while !payload.contains(school.masha.text) { payload = await heard.next() ?? "" }
    }

    @Test("BY-11: the line of the letter carries doors, marks and lessons, in order where it crowds") func line() throws {
        func label(_ hour: Int, _ minute: Int, _ width: Int) -> LetterLine.Label {
            LetterLine.Label(at: TimeOfDay(hour: hour, minute: minute) ?? .midnight, width: width, text: "\(hour):\(minute)")
        }
        let placed = LetterLine.placed([label(10, 5, 5), label(10, 0, 5), label(8, 0, 5), label(18, 58, 5), label(18, 59, 5)])
        #expect(placed.map(\.label.text) == ["8:0", "10:0", "10:5", "18:58"])
        for (one, next) in zip(placed, placed.dropFirst()) { #expect(one.from + one.label.width <= next.from) }
        #expect((placed.last?.from ?? 99) + 5 <= 50)
    }
}
