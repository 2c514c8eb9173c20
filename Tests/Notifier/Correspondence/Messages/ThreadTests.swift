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

@Suite("Messages as threads", .database(NotifierService.migrations)) struct ThreadTests {
    /// Sends a message and returns its address.
    @discardableResult
    private func send(_ text: String, by writer: Browser, to keys: [String] = [], under address: String? = nil) async throws -> String {
        let sent = try await writer.post(
            address.map { $0 + "/replies" } ?? "/notifier/messages", keys.map { ("to", $0) } + [("text", text)])
        try #require(sent.status == .seeOther)
        return String(sent.location.prefix { $0 != "?" })
    }

    private func giveAddresses(to people: [UUID], in school: TalkingSchool) async throws {
        let contacts: [Received<ContactChanged>] = people.map {
            Received(ContactChanged(personID: $0, version: 1, email: "\($0.text)@example.org", emailConfirmed: true, language: "ru"))
        }
        try await school.database.transaction { try NotifierHearings.remember(contacts: contacts, in: $0) }
    }

    private func numbers(in page: String) -> Set<Int> { Set(page.matches(of: /secret(\d+)z/).compactMap { Int($0.1) }) }

    @Test("MS-14: a thread shows exactly what two people wrote to each other, and no third person sees a reply", arguments: Seeds.of(0..<8))
    func privacy(seed: Int) async throws {
        let school: TalkingSchool = TalkingSchool(seed: 1280 + seed)
        try await school.story { browsers in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let audiences: [Audience] = [Audience(.guardians, school.classes[0].id), Audience(.pupils, school.classes[0].id)]
            let members: Set<UUID> = try await school.database.read { tx in
                Set(try audiences.flatMap { try $0.members(on: school.today, in: tx).map(\.personID) })
            }
            let staff: [UUID] = [school.person(.classTeacher).id, school.person(.director).id]
            let people: [UUID] = school.people.map(\.id).filter { members.contains($0) || staff.contains($0) }
            var sessions: [UUID: Browser] = [:]
            for person in school.people where people.contains(person.id) { sessions[person.id] = try await browsers.of(person) }
            try await giveAddresses(to: people, in: school)
            for session in sessions.values { try await session.post("/notifier/subscription/copies", [("copies", "on")]) }
            var sent: [(address: String, from: UUID, to: Set<UUID>)] = []
            for number in 0..<16 {
                let text: String = "secret\(number)z"
                guard number > 1, let answered = sent.randomElement(using: &dice),
                    let reader = people.filter(answered.to.contains).randomElement(using: &dice)
                else {
                    let writer: Browser = try #require(sessions[staff[number]])
                    sent.append((try await send(text, by: writer, to: audiences.map(\.key)), staff[number], members))
                    continue
                }
                let followsUp: Bool = answered.to.count == 1 && dice.chance(30)
                let from: UUID = followsUp ? answered.from : reader
                // Recipients that come with a reply mean nothing.
                let address: String = try await send(text, by: #require(sessions[from]), to: audiences.map(\.key), under: answered.address)
                sent.append((address, from, [followsUp ? reader : answered.from]))
            }
            for (person, session) in sessions {
                let own: Set<Int> = Set(sent.indices.filter { sent[$0].from == person || sent[$0].to.contains(person) })
                let mail: [String] = try await school.database.rows(
                    "select body_text from letter where person_id = \(person)", as: String.self)
                expectEqual(numbers(in: mail.joined()), own.filter { sent[$0].from != person })
                for path in ["messages", "messages?words=secret", "messages?box=received", "messages/log", "home", "kept"] {
                    try await expect(numbers(in: session.get("/notifier/" + path).body).isSubset(of: own), "\(path)")
                }
                for (number, message) in sent.enumerated() {
                    let page = try await session.get(message.address)
                    guard own.contains(number) else {
                        let reply = try await session.post(message.address + "/replies", [("text", "Чужой")])
                        expect(page.status == .notFound && reply.status == .notFound && numbers(in: page.body + reply.body).isEmpty)
                        try await expectEqual(session.get(message.address + "/live").status, .notFound)
                        continue
                    }
                    let pair: Set<UUID> = message.from == person ? message.to.union([person]) : [message.from, person]
                    let between: Set<Int> = own.filter { pair.contains(sent[$0].from) && !pair.isDisjoint(with: sent[$0].to) }
                    expectEqual(numbers(in: page.body), pair.count > 2 ? [number] : between, "seed \(seed), message \(number)")
                }
            }
        }
    }

    @Test("MS-14: messages stored in the first released format are paged as a thread; a refused reply and the list keep their place")
    func storedMessages() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 1290)
        try await school.story { browsers in
            let mother: Browser = try await browsers.of(school.mother(0))
            try await school.database.transaction { tx in
                _ = try tx.execute(
                    """
                    with old as (
                        insert into message (id, written_by, subject, body, school_ids, audiences, files, sent_at, words)
                        select gen_random_uuid(), \(school.person(.director).id), 'Тема', 'secret' || n || 'z', \([school.schools[0]]), '{}',
                            0, now() - n * interval '1 day', ''
                        from generate_series(1, 32) n returning id, written_by, sent_at)
                    insert into message_copy (message_id, person_id, is_sent, is_named, sent_at)
                    select id, person, person = written_by, person <> written_by, sent_at
                    from old, unnest(array[written_by, \(school.mother(0).id)]) person
                    """)
            }
            func row() async throws -> [String: Any] {
                let threads: [String: Any]? = try await mother.json("/notifier/messages")["threads"] as? [String: Any]
                let rows: [[String: Any]] = threads?["rows"] as? [[String: Any]] ?? []
                try #require(rows.count == 1)
                return rows[0]
            }
            var address: String = ""
            for (unread, shown, link) in [(32, 31...32, "Более поздние"), (30, 1...30, "Более ранние")] {
                let listed: [String: Any] = try await row()
                expect(listed["unread"] as? Int == unread && listed["line"] as? String == "secret1z")
                address = listed["address"] as? String ?? ""
                let page: String = try await mother.get(address).body
                expect(numbers(in: page) == Set(shown) && page.contains(link))
            }
            let refused = try await mother.post(address + "/replies", [("text", "Не теряется"), ("link", "просто слова")])
            expect(refused.status == .unprocessableContent && refused.body.contains("Не теряется") && refused.body.contains("secret1z"))
            try await send("Спасибо", by: mother, under: address)
            try await expectEqual(row()["line"] as? String, "Вы: Спасибо")
            for place in ["?page=2", "?box=received&order=files&page=1"] {
                let form: String = try await mother.get(address + place).body.components(separatedBy: "id=\"mark-deleted\"").last ?? ""
                let fields: [(String, String)] = form.matches(of: /type="hidden" name="(\w+)" value="([^"]*)"/).map {
                    ("\($0.1)", "\($0.2)")
                }
                try await expectEqual(mother.post("/notifier/messages/marked", fields).location, "/notifier/messages" + place)
            }
        }
    }

    @Test("MS-14: deleting a message leaves the reader in its thread, or in the folder that he came from") func deleting() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 1305)
        try await school.story { browsers in
            let mother: Browser = try await browsers.of(school.mother(0))
            let parents: String = Audience(.guardians, school.classes[0].id).key
            let first: String = try await send("Вопрос", by: browsers.of(school.person(.classTeacher)), to: [parents])
            func delete(_ address: String, from place: [(String, String)] = []) async throws -> String {
                let fields: [(String, String)] = [("act", "delete"), ("stay", "yes"), ("message", String(address.suffix(36)))]
                return try await mother.post("/notifier/messages/marked", fields + place).location
            }
            try await expectEqual(delete(send("Да", by: mother, under: first), from: [("page", "2")]), first + "?page=2")
            try await expectEqual(delete(send("Нет", by: mother, under: first), from: [("box", "sent")]), "/notifier/messages?box=sent")
            let last: String = try await send("Может быть", by: mother, under: first)
            try await expectEqual(delete(first), last)
            try await expectEqual(delete(last), "/notifier/messages")
        }
    }

    @Test("MS-08, MS-15: an adult is mailed who wrote, once until he reads it; a copy is his choice, and off means nothing")
    func notes() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 1291)
        let reader: UUID = school.mother(0).id
        try await school.story { browsers in
            try await giveAddresses(to: [reader, school.pupil(0).id], in: school)
            let mother: Browser = try await browsers.of(school.mother(0))
            let everybody: [String] = [Audience(.guardians, school.classes[0].id).key, Audience(.pupils, school.classes[0].id).key]
            func mail(from role: Role = .classTeacher, isRead: Bool = true) async throws -> [String] {
                let address: String = try await send("Секрет", by: browsers.of(school.person(role)), to: everybody)
                let letters: [String] = try await school.database.transaction {
                    try $0.rows("delete from letter returning subject || body_text || body_html", as: String.self)
                }
                #expect(letters.allSatisfy { $0.contains(address) && $0.contains(school.person(role).name.full) })
                #expect(letters.allSatisfy { $0.contains("Прочитать и ответить") != $0.contains("Секрет") })
                if isRead { _ = try await mother.get(address) }
                return letters.map { $0.contains("Секрет") ? "copy" : "note" }
            }
            try await expectEqual(mail(isRead: false), ["note"])
            try await expectEqual(mail(from: .director), ["note"])
            try await expectEqual(mail(), [])
            try await expectEqual(mail(), ["note"])
            // This is all that a released version stores of switching copies off.
            try await school.database.transaction { try AlertChoices.choose([(reader, .messages, .email, false)], for: reader, in: $0) }
            try await expectEqual(mail(), [])
            let tokens: [UUID] = try await school.database.rows(
                "select unsubscribe_token from letter_choice where person_id = \(reader)", as: UUID.self)
            let choices: [(path: String, form: [(String, String)], mail: [String])] = [
                ("/notifier/subscription/preset", [("preset", "important")], ["note"]),
                ("/notifier/subscription/preset", [("preset", "quiet")], []),
                ("/notifier/subscription/copies", [("copies", "on"), ("notes", "on")], ["copy"]), ("/notifier/subscription/copies", [], []),
                ("/notifier/subscription", [("on", "message-notes"), ("from", "22"), ("until", "7")], ["note"]),
                (Unsubscribing.path(try #require(tokens.first), .message), [], []),
            ]
            for choice in choices {
                try await mother.post(choice.path, choice.form)
                try await expectEqual(mail(), choice.mail, "\(choice)")
            }
        }
    }

    @Test("MS-16: alerts about messages wait for a teacher's hours, which the parent sees") func hours() async throws {
        let school: TalkingSchool = TalkingSchool(seed: 1292)
        let person: TalkingSchool.Person = school.person(.classTeacher)
        let path: String = "/notifier/messages/hours"
        try await school.story { browsers in
            try await giveAddresses(to: [person.id], in: school)
            let mother: Browser = try await browsers.of(school.mother(0))
            let teacher: Browser = try await browsers.of(person)
            let begins: TimeOfDay = try #require(TimeOfDay("13:30"))
            func form(inDays days: Int, until: String = "19:00") -> [(String, String)] {
                [("weekday", "\((school.today + days).weekday)"), ("begins", "13:30"), ("ends", until)]
            }
            func due() async throws -> [Date] {
                try await school.database.rows("select try_after from letter where expires_at > try_after", as: Date.self)
            }
            try await expectEqual(mother.post(path, form(inDays: 3)).status, .notFound)
            for wrong in [form(inDays: 3, until: "13:30"), Array(form(inDays: 3).dropFirst())] {
                try await expectEqual(teacher.post(path, wrong).status, .unprocessableContent)
            }
            try await teacher.post(path, form(inDays: 3))
            let address: String = try await send(
                "Вопрос", by: mother, to: [Recipient(Audience(.teachers, school.classes[0].id), person.id).key])
            try await expectEqual(due(), [SchoolZone.moscow.date(school.today + 3, begins)])
            for page in [address, "/notifier/messages/new"] { try await expect(mother.get(page).body.contains("13:30–19:00")) }
            try await teacher.post(path, form(inDays: 5))
            try await expectEqual(due(), [SchoolZone.moscow.date(school.today + 5, begins)])
            try await teacher.post(path, [("remove", "yes")])
            try await expectEqual(due().map { $0.timeIntervalSinceNow < 86_400 }, [true])
            try await expect(!mother.get(address).body.contains("13:30–19:00"))

            let ends: TimeOfDay = try #require(TimeOfDay("19:00"))
            let weekly: MessageHours = MessageHours(weekdays: [school.today.weekday], begins: begins, ends: ends, zone: .moscow)
            let closing: Date = weekly.zone.date(school.today, ends)
            expectEqual(weekly.next(after: closing - 1), closing - 1)
            expectEqual(weekly.next(after: closing), weekly.zone.date(school.today + 7, begins))
        }
    }
}
