import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Journal
@testable import Ledger
@testable import Notifier

extension KeptReading {
    static func by(_ reader: UUID, of person: UUID, isPupil: Bool = false) -> KeptReading {
        let viewer = Viewer(personID: reader, sessionID: .v7(), rightsNumber: 0, name: "", isPupil: isPupil)
        return KeptReading(of: person, by: viewer, on: SchoolZone.moscow.day(of: Date()))
    }
}

/// ID-38: a person's file holds what its reader may read in the cabinet. Every row has a marked word, by which it is found.
@Suite("A person's file") struct PersonalFileTests {
    private let world = World()
    private var database: Database { TestDatabase.current.database }

    private func file(_ book: KeptBook, _ reading: KeptReading) async throws -> KeptFile {
        try await database.read { try book.file(reading, service: "test", in: $0) }
    }

    private func marks(_ book: KeptBook, _ reading: KeptReading) async throws -> Set<String> {
        let values = try await file(book, reading).parts.flatMap(\.rows).flatMap(\.values)
        return Set(values.flatMap { value in value.matches(of: /mark-([a-z]+)/).map { String($0.output.1) } })
    }

    @Test("Notifier: messages, appeals and letters are in the file of whose they are", .database(NotifierService.migrations))
    func notifier() async throws {
        let world = world
        let book = Notifier.WhatIsKept.book
        try await world.settle(in: database)
        try await database.transaction { tx in
            let sent = try tx.putMessage("mark-sent", from: world.child, to: world.classmate)
            try tx.putFile("mark-photo", on: sent, by: world.child)
            let got = try tx.putMessage("mark-got", from: world.colleague, to: world.child)
            try tx.putFile("mark-sheet", on: got, by: world.colleague)
            let answer = try tx.putAppeal("mark-asked", answer: "mark-answered", by: world.mother, to: world.colleague, at: world.school)
            try tx.putFile("mark-order", on: answer, by: world.colleague)
            for (kind, audience, word) in [("mark", "family", "five"), ("remark", "guardians", "remark"), ("course", "pupil", "course")] {
                try tx.execute(
                    """
                    insert into notice (id, child_id, day, happened_at, kind, audience, topic, facts, version)
                    values (\(UUID.v7()), \(world.child), current_date, now(), \(kind), \(audience), 'diary',
                        \(JSON(["text": "mark-\(word)"])), 1)
                    """)
            }
            for (person, word) in [(world.mother, "mark-mothers"), (world.father, "mark-fathers")] {
                try tx.execute("insert into alert_choice values (\(person), \(world.child), \(word), 'email', true)")
            }
            try tx.execute(
                """
                insert into contact (person_id, email, email_confirmed, language, version)
                values (\(world.child), 'mark-address@example.org', true, 'ru', 1)
                """)
            // The aunt has no topic left, and the neighbour no grant.
            for reader in [world.mother, world.aunt, world.neighbour] { try tx.putDigest(to: reader, of: [(world.child, "mark-letter")]) }
        }
        let pupil = try await marks(book, .by(world.child, of: world.child, isPupil: true))
        expectEqual(pupil, ["sent", "photo", "got", "sheet", "five", "course", "address"])
        try await expectEqual(marks(book, .by(world.mother, of: world.child)), ["five", "remark", "mothers"])
        try await expectEqual(marks(book, .by(world.mother, of: world.mother)), ["asked", "answered", "order", "mothers", "letter"])
        for reader in [world.aunt, world.neighbour] { try await expect(marks(book, .by(reader, of: reader)).isEmpty) }
    }

    @Test("Journal: files on notes are the parents', tests the pupil's", .database(JournalService.migrations))
    func journal() async throws {
        let world = world
        let book = Journal.WhatIsKept.book
        try await world.settle(in: database)
        try await database.transaction { tx in
            try tx.putFile("mark-certificate", on: try tx.putNote("mark-note", of: world.child, by: world.father), by: world.father)
            let others = try tx.putNote("mark-other", of: world.classmate, by: world.otherMother)
            try tx.putFile("mark-strange", on: others, by: world.otherMother)
            let achievement = UUID.v7()
            let quiz = UUID.v7()
            let assigned = UUID.v7()
            try tx.execute(
                """
                insert into achievement (id, person_id, school_id, section_id, title, day, added_by, added_by_name, added_at)
                values (\(achievement), \(world.child), \(world.school), \(UUID.v7()), 'x', current_date, \(world.colleague), 'x', now())
                """)
            try tx.putFile("mark-diploma", on: achievement, by: world.colleague)
            try tx.execute("insert into quiz (id, title, made_by, made_at) values (\(quiz), 'x', \(world.colleague), now())")
            try tx.execute(
                """
                insert into assigned_quiz
                    (id, quiz_id, school_id, group_id, subject, opens_at, closes_at, is_for_all, shows_answers, assigned_by, assigned_at)
                values (\(assigned), \(quiz), \(world.school), \(world.ownClass), 'x', now(), now() + interval '1 day', true, true,
                    \(world.colleague), now())
                """)
            try tx.execute("insert into quiz_mark values (\(assigned), \(world.child), 'mark-test', \(world.colleague), now())")
            try tx.execute(
                """
                insert into remark (id, school_id, person_id, day, body, written_by, written_by_name, written_at, ended)
                values (\(UUID.v7()), \(world.school), \(world.child), current_date, 'mark-withdrawn', \(world.colleague), 'x', now(), true)
                """)
        }
        try await expectEqual(marks(book, .by(world.mother, of: world.child)), ["note", "certificate", "diploma"])
        try await expectEqual(marks(book, .by(world.child, of: world.child, isPupil: true)), ["diploma", "test"])
        let files = try await file(book, .by(world.mother, of: world.child)).parts.filter { $0.table == "attached_file" }.flatMap(\.rows)
        expectEqual(files.count, 2)
        for row in files {
            let folder = row["name"]?.contains("certificate") == true ? "absence" : "achievements"
            expectEqual(row["address"], "/journal/children/\(world.child.text)/\(folder)/\(row["thing_id"] ?? "")/files/\(row["id"] ?? "")")
        }
    }

    @Test("Ledger: refunds, cash-outs, subsidies and paid services are in the child's file", .database(LedgerService.migrations))
    func ledger() async throws {
        try await world.settle(in: database)
        _ = try await World.OfLedger.settle(world, in: database)
        let tables = Set(try await file(Ledger.WhatIsKept.book, .by(world.mother, of: world.child)).parts.map(\.table))
        #expect(tables.isSuperset(of: ["transfer", "charge", "refund_request", "cash_out", "subsidy", "subscription", "card_payment"]))
        try await expect(file(Ledger.WhatIsKept.book, .by(world.otherMother, of: world.classmate)).parts.isEmpty)
    }
}
