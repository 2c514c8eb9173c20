import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import Ledger
@testable import Notifier

/// ID-38: a pupil, his mother and his teacher are forgotten, through all six services and the real broker; then every column of every
/// table is searched for them.
@Suite("Forgotten by all six services") struct ForgottenJourneyTests {
    /// Where a name may stay, and why.
    private static let keptNames = ["ledger.cash_out.details": "An order to pay is a document of the books, and never changes."]

    /// Where an identifier may stay beside what the services' own lists keep, by the beginning of the place, and why.
    private static let keptIdentifiers = [
        "ledger.": "The books stay by law.",
        "notifier.contact.person_id": "The end of his contacts may be heard after his own; the row is empty.",
        "journal.listed_phone.": "The end of his listed telephone may be heard after his own; the row has no number.",
        "notifier.child_account.child_id": "The books stay, and say the balance anew whenever the account changes.",
        "journal.timetable_line.teacher_ids": "The journal of a class stays by law, without a name.",
    ]

    private static let card = "0007654321"
    private static let words = [
        "Забытов", "Стёртина", "Ушедшая", "Исчезаев", "Прошлов", "Бывшевич", "gone-mother@example.org", "79160007001",
        "gone-teacher@example.org", "79160007002", "2013-03-07", card,
    ]

    private static func files(withLeavers: Bool) -> [(name: String, text: String)] {
        func list(_ name: String, _ stays: [String], _ leaves: [String]) -> (name: String, text: String) {
            (name, (stays + (withLeavers ? leaves : [])).joined(separator: "\n") + "\n")
        }
        return [
            list("school.csv", ["school,name,time_zone,modules", "demo,Школа,Europe/Moscow,"], []),
            list("classes.csv", ["school,class", "demo,7Б"], []),
            list(
                "pupils.csv",
                ["school,class,pupil_number,surname,given_name,patronymic,gender,birth_date", "demo,7Б,P2,Ким,Егор,,m,2013-05-01"],
                ["demo,7Б,P1,Забытова,Стёртина,,f,2013-03-07"]),
            list(
                "guardians.csv",
                [
                    "pupil_number,guardian_number,relation,surname,given_name,patronymic,gender,phone,email",
                    "P2,G2,отец,Ким,Олег,,m,+79160000002,oleg@example.org",
                ],
                [
                    "P1,G1,мать,Забытова,Ушедшая,,f,+79160007001,gone-mother@example.org",
                    "P1,G2,отец,Ким,Олег,,m,+79160000002,oleg@example.org",
                ]),
            list(
                "staff.csv",
                [
                    "school,staff_number,surname,given_name,patronymic,gender,role,class,subject,phone,email",
                    "demo,S1,Савина,Инна,Петровна,f,curator,,,,",
                ], ["demo,S2,Исчезаев,Прошлов,Бывшевич,m,classTeacher,7Б,,+79160007002,gone-teacher@example.org"]),
        ]
    }

    /// Who is who; the first three go.
    private struct People: Sendable {
        let child: UUID
        let mother: UUID
        let teacher: UUID
        let brother: UUID
        let father: UUID
        let curator: UUID
        let school: UUID
        let schoolClass: UUID

        var leavers: [UUID] { [child, mother, teacher] }

        init(in tx: borrowing Transaction) throws {
            let ids = Dictionary(try tx.rows("select roster_number, id from person", as: String.self, UUID.self)) { first, _ in first }
            (child, mother, teacher) = (try #require(ids["P1"]), try #require(ids["G1"]), try #require(ids["S2"]))
            (brother, father, curator) = (try #require(ids["P2"]), try #require(ids["G2"]), try #require(ids["S1"]))
            let classes = try tx.rows("select school_id, id from class", as: UUID.self, UUID.self)
            (school, schoolClass) = try #require(classes.first)
        }
    }

    @Test("afterwards names, contacts and identifiers stand only where a list keeps them, and everybody else has what he had")
    func forgotten() async throws {
        let hears: @Sendable (String) -> Bool = { queue in
            queue.hasSuffix(".directory") || queue.hasSuffix(".erasures")
                || ["ledger.pupils", "notifier.feed", "notifier.protections", "canteen.cards"].contains(queue)
        }
        try await SixServices.with(hears: hears) { six in
            let identity = six.member("identity")
            func bring(withLeavers: Bool) async throws {
                let roster = try Roster(files: Self.files(withLeavers: withLeavers))
                _ = try await ImportRoster(roster: roster, isComplete: true, batch: 50).run(identity.database, identity.outbox)
            }
            try await bring(withLeavers: true)
            let people = try await identity.database.read { try People(in: $0) }
            try await Self.wait(
                six, "ledger", for: 2, "select count(*) from meals_account where is_open and not is_staff")
            try await Self.live(people, six)
            try await Self.wait(six, "notifier", for: 3, "select count(*) from notice where kind in ('mark', 'entered')")
            try await Self.wait(six, "canteen", for: 1, "select count(*) from known_card")
            let before = try await Self.places(of: Self.words, six)
            let expected: Set = [
                "access.raw_reading.body", "access.reading.key", "journal.mark_change.changed_by_name", "journal.class_day.lessons",
                "notifier.digest.content", "notifier.attached_file.name", "notifier.letter.subject", "canteen.diet.what",
            ]
            #expect(before.isSuperset(of: expected), "the search finds what is there")

            try await bring(withLeavers: false)
            // A leaver's card works until the night of the day on which he left.
            try await Self.wait(six, "access", for: 1, "select count(*) from directory_pupil where ended")
            let access = six.member("access")
            try await identity.database.execute("update begun_day set day = day - 1")
            try await access.database.execute("update directory_begun_day set day = day - 1")
            _ = try await EndLeaversCards(context: JobContext(access.database, access.outbox)).round(at: Date())
            try await Self.wait(six, "canteen", for: 0, "select count(*) from known_card where status = 'active'")
            for person in people.leavers {
                try await identity.database.transaction { try ErasePerson(personID: person, now: Date()).run(in: $0, identity.outbox) }
            }
            for service in ["access", "canteen", "journal", "notifier"] {
                try await Self.wait(six, service, for: 3, "select count(*) from inbox where queue like '%.erasures'")
                try await Self.wait(six, service, for: 3, "select count(*) from directory_person where surname = '—'")
            }
            for service in six.members.keys { try await Self.wait(six, service, for: 0, "select count(*) from outbox") }

            let named = try await Self.places(of: Self.words, six)
            expectEqual(named, Set(Self.keptNames.keys))
            let identifiers = people.leavers.flatMap { [$0.text, $0.uuidString] }
            let unlisted = try await Self.places(of: identifiers, six).filter { !Self.keepsIdentifier($0) }
            #expect(unlisted.isEmpty, "\(unlisted.sorted())")
            for service in ["access", "canteen", "journal", "notifier"] {
                let kinds: [String] = try await six.member(service).database.rows(
                    "select kind from protective_act where person_id = any(\(people.leavers))", as: String.self)
                expectEqual(Set(kinds).subtracting(["copy-of-erased-name", "copy-of-rights"]), [], "\(service)")
            }
            let left = try await Self.places(of: ["Егор", "Савина"], six)
            #expect(left.isSuperset(of: ["notifier.digest.content", "journal.mark.given_by_name", "journal.mark_change.changed_by_name"]))
            try await expect(Self.places(of: ["0000000042"], six).contains("access.raw_reading.body"))
        }
    }

    private static func keepsIdentifier(_ place: String) -> Bool {
        // Directory remembers that he has ended, so that nothing which comes late brings him back.
        if place.contains(".directory_") || keptIdentifiers.keys.contains(where: { place.hasPrefix($0) }) { return true }
        // A restore of an older backup must erase him again, and end his rights and the rights to him.
        if ["person_id", "subject", "details"].contains(where: { place.hasSuffix(".protective_act.\($0)") }) { return true }
        let books = [
            "access": Access.WhatIsKept.book, "canteen": Canteen.WhatIsKept.book, "journal": Journal.WhatIsKept.book,
            "notifier": Notifier.WhatIsKept.book,
        ]
        var listed: [String] = []
        for (service, book) in books {
            for table in book.tables {
                listed += (table.merely + (table.end == .deleted ? [] : table.about)).map { "\(service).\(table.name).\($0)" }
            }
        }
        for record in PersonalRecord.all {
            listed += (record.merely + (record.end == .deleted ? [] : record.about)).map { "identity.\(record.table).\($0)" }
        }
        return listed.contains(place)
    }

    private static func wait(_ six: SixServices, _ service: String, for count: Int, _ query: String) async throws {
        try await eventually(within: .seconds(60), "\(service): \(query) = \(count)") {
            try await six.member(service).database.rows("\(unescaped: query)", as: Int.self) == [count]
        }
    }

    /// `service.table.column` wherever one of these texts stands, as text or in bytes.
    private static func places(of texts: [String], _ six: SixServices) async throws -> Set<String> {
        var found: Set<String> = []
        for member in six.members.values {
            let columns = try await member.database.read { tx -> [String] in
                let tables = try tx.rows("select tablename::text from pg_tables where schemaname = current_schema()", as: String.self)
                let rows = tables.map { "select '\($0)' as name, to_jsonb(t) as whole from \"\($0)\" t" }.joined(separator: " union all ")
                return try tx.rows(
                    """
                    select distinct r.name || '.' || c.key from (\(unescaped: rows)) r, jsonb_each_text(r.whole) c, unnest(\(texts)) as word
                    where strpos(c.value, word) > 0 or strpos(c.value, encode(convert_to(word, 'UTF8'), 'hex')) > 0
                    """, as: String.self)
            }
            found.formUnion(columns.map { "\(member.name).\($0)" })
        }
        return found
    }
}

// MARK: - What they leave behind

extension ForgottenJourneyTests {
    private static let signature = "П. Б. Исчезаев"

    private static func live(_ people: People, _ six: SixServices) async throws {
        let journal = six.member("journal")
        let access = six.member("access")
        let ledger = six.member("ledger")
        try await learn(people, journal)
        try await pass(people, access)
        try await six.member("notifier").database.transaction { try correspond(people, in: $0) }
        try await six.member("canteen").database.transaction { tx in
            try ChangeDiets(child: people.child, by: people.mother, isNurse: false)
                .say(.v7(), .allergy, "Стёртина не ест орехов", until: nil, in: tx, at: Date())
        }
        try await ledger.database.transaction { tx in
            let sum = Money(kopecks: 1_000)
            _ = try TopUpAtDesk(id: .v7(), child: people.child, amount: sum, receipt: "1", by: people.curator)
                .run(in: tx, ledger.outbox, at: Date())
            try AskCashOut(id: .v7(), child: people.child, amount: sum, way: .bank, details: "Забытова, счёт 1", by: people.mother)
                .run(in: tx, ledger.outbox, at: Date())
        }
    }

    /// The teacher gives marks, the curator corrects one, and the mother adds to the brother's portfolio.
    private static func learn(_ people: People, _ journal: SixServices.Member) async throws {
        let today = SchoolZone.moscow.day(of: Date())
        func record(_ marks: [UUID: String], by teacher: UUID, _ name: String, at now: Date) async throws {
            let cells = try marks.mapValues { try CellEntry($0) }
            try await journal.database.transaction { tx in
                let lesson = RecordLesson(
                    slot: LessonKey(classID: people.schoolClass, day: today, number: 1), school: people.school, subject: "Алгебра",
                    topic: nil, homework: nil, works: [LessonWork.first: .init(cells: cells)], teacher: teacher, teacherName: name)
                _ = try lesson.run(at: now, in: tx, outbox: journal.outbox)
            }
        }
        try await record([people.child: "5 Стёртина молодец", people.brother: "3"], by: people.teacher, signature, at: Date() - 60)
        try await record([people.brother: "4"], by: people.curator, "И. П. Савина", at: Date())
        let slot = LessonSlot(
            lessonID: .v7(), number: 1, startsAt: .midnight, endsAt: .midnight, subject: "Алгебра", teacher: signature, isCancelled: false,
            isClub: false)
        let told = ClassDayChanged(
            classDayID: .v7(), classID: people.schoolClass, schoolID: people.school, day: today - 60, version: 1, lessons: [slot])
        try await journal.database.transaction { tx in
            try journal.outbox.publish(told, in: tx)
            try tx.execute(
                """
                insert into class_day (id, class_id, school_id, day, version, lessons)
                values (\(told.classDayID), \(told.classID), \(told.schoolID), \(told.day), 1, \(JSON(told.lessons)))
                """)
            try tx.execute(
                """
                insert into timetable_line (id, school_id, group_id, weekday, number, subject, teacher_ids)
                values (\(UUID.v7()), \(people.school), \(people.schoolClass), 1, 1, 'Алгебра', \([people.teacher]))
                """)
            try tx.execute("insert into timetable_name values (\(people.school), 'teacher', 'Исчезаев', \(people.teacher.text))")
            try tx.execute(
                """
                insert into achievement
                    (id, person_id, school_id, section_id, title, day, added_by, added_by_name, added_at, confirmed_by, confirmed_by_name)
                values (\(UUID.v7()), \(people.brother), \(people.school), \(UUID.v7()), 'Шахматы', current_date, \(people.mother),
                    'У. Забытова', now(), \(people.teacher), \(signature))
                """)
            try tx.putFile("Стёртина.pdf", on: try tx.putNote("Стёртина болеет", of: people.child, by: people.father), by: people.father)
        }
    }

    /// A gate that counts nothing says it twice, another message cannot be read, and a third is of somebody else.
    private static func pass(_ people: People, _ access: SixServices.Member) async throws {
        let bodies = [
            #"{"card":"\#(card)","direction":"in"}"#, #"{"card":"\#(card)","direction":"in"}"#, "card=\(card)", #"{"card":"0000000042"}"#,
        ]
        try await access.database.transaction { tx in
            try tx.execute(
                """
                insert into device (id, school_id, name, place, password_hash)
                values (\(UUID.v7()), \(people.school), 'door', 'Вход', 'x')
                """)
            try AssignCard(person: people.child, number: CardNumber(card), written: card, kind: .serviceCard)
                .run(in: tx, outbox: access.outbox)
            let messages = bodies.map { RawMessage(routingKey: "device.door.reading", body: Array($0.utf8), receivedAt: Date()) }
            try WhenReadingArrives.react(to: messages, in: tx, outbox: access.outbox)
        }
    }

    private static func correspond(_ people: People, in tx: borrowing Transaction) throws {
        try tx.putDigest(to: people.father, of: [(people.child, "Стёртина"), (people.brother, "Егор")])
        try tx.execute("update digest set subject = 'Стёртина и Егор'")
        let answer = try tx.putAppeal("Я Забытова", answer: "Забытовой", by: people.mother, to: people.curator, at: people.school)
        try tx.putFile("Ответ Забытовой.pdf", on: answer, by: people.curator)
        let message = try tx.putMessage("Ваш Исчезаев", from: people.teacher, to: people.father)
        let copy = QueuedLetter(
            id: SendCopies.letter(of: message, to: people.father), personID: people.father, kind: .message, email: "oleg@example.org",
            subject: "Исчезаев: x", text: "Ваш Исчезаев", html: "", name: "message")
        try LetterQueue.add([copy], at: Date(), in: tx)
    }
}
