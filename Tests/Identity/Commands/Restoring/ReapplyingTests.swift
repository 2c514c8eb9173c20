import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Identity

@Suite("A restore of Identity takes no protection away", .database(School.migrations)) struct ReapplyingTests {
    /// The acts that the replaced data show, as JSON. Throwing them rolls the data back to the backup.
    private struct Replaced: Error {
        let acts: String
    }

    let school: School = School(database: TestDatabase.current.database)
    var database: Database { school.database }
    var today: Day { SchoolZone.moscow.day(of: Date()) }

    @Test("ended rights and a restriction hold with their days, although the backup does not know their author", arguments: [0, 5])
    func parents(daysAhead: Int) async throws {
        try await school.open()
        let mother: UUID = try await school.id("G1")
        let father: UUID = try await school.id("G2")
        let child: UUID = try await school.id("P1")
        let day: Day = today + daysAhead
        let outcome: ProtectionBook.Outcome = try await restore { tx, outbox in
            let secretary: UUID = try addPerson("Новикова", in: tx)
            _ = try ending(of: mother, child, from: day, by: secretary).run(in: tx, outbox)
            _ = try restriction(of: father, child, from: day).save(by: secretary, at: Date(), today: today, in: tx, outbox)
        }
        expectEqual(outcome.failures, [])
        let rights: GiverRights = try await database.read { try Directory.rights(ofGivers: [mother, father], in: $0) }
        expectEqual(rights.lastDay(of: mother, about: child), day - 1)
        try await expectEqual(school.rights("G2")?.pickupRestrictions, [PickupRestriction(childID: child, from: day)])
        try await expectEqual(count("guardianship where ended"), daysAhead == 0 ? 1 : 0)
        try await expectEqual(count("outbox"), 0, "nothing is published, so nobody gets mail")
        try await expectEqual(count("protective_act where names is not null or state <> 'applied'"), 0)
    }

    @Test("an act that was cancelled since is not applied") func cancelled() async throws {
        try await school.open()
        let mother: UUID = try await school.id("G1")
        let child: UUID = try await school.id("P1")
        let curator: UUID = try await school.id("S1")
        try await restore { tx, outbox in
            _ = try ending(of: mother, child, from: today, by: curator).run(in: tx, outbox)
            try RestoreParentRights(childID: child, parentID: mother, by: curator, now: Date()).run(in: tx, outbox)
            _ = try restriction(of: mother, child, from: today).save(by: curator, at: Date(), today: today, in: tx, outbox)
            try RestrictionEntry.lift(from: mother, about: child, by: curator, at: Date(), in: .moscow, tx, outbox)
            try tx.pipeline([
                "update role_held set ended = true", "update role_held set ended = false",
                "update school set closed_on = current_date", "update school set closed_on = null",
            ])
        }
        for rows: SQL in ["rights_ending", "pickup_restriction", "role_held where ended", "school where closed_on is not null"] {
            try await expectEqual(count(rows), 0)
        }
        try await expectEqual(count("directory_guardianship where child_id = \(child)"), 2)
    }

    @Test("a restriction that replaced the backup's own never shortens it") func replacedRestriction() async throws {
        try await school.open()
        let father: UUID = try await school.id("G2")
        let child: UUID = try await school.id("P1")
        let curator: UUID = try await school.id("S1")
        _ = try await database.transaction {
            try restriction(of: father, child, from: today, until: today + 3)
                .save(by: curator, at: Date(), today: today, in: $0, school.outbox)
        }
        try await restore { tx, outbox in
            try RestrictionEntry.lift(from: father, about: child, by: curator, at: Date(), in: .moscow, tx, outbox)
            _ = try restriction(of: father, child, from: today + 2).save(by: curator, at: Date(), today: today, in: tx, outbox)
        }
        try await expectEqual(school.rights("G2")?.pickupRestrictions, [PickupRestriction(childID: child, from: today)])
    }

    @Test("plain statements, as of an import or an older replica, are applied again, and twice is as once") func statements() async throws {
        try await school.open()
        _ = try await school.codes("3А")
        let mother: UUID = try await school.id("G3")
        let child: UUID = try await school.id("P1")
        try await database.transaction { tx in
            try tx.pipeline([
                "update contact set email_confirmed = true where person_id = \(mother)",
                "insert into pin (child_id, hash, set_at, set_by) values (\(child), 'old', now(), \(mother))",
                """
                insert into caterer_admission (id, school_id, caterer_id, first_day)
                select gen_random_uuid(), id, id, date '2026-09-01' from school
                """,
                """
                insert into terminal (id, school_id, name, key_hash, registered_by, registered_at)
                select gen_random_uuid(), id, 'Холл', 'key', \(mother), now() from school
                """,
            ])
        }
        try await restore { tx, _ in
            try tx.pipeline([
                "update role_held set ended = true, ended_by = 'roster' where role = 'cashier'",
                "update guardianship set ended = true, ended_by = 'roster', is_primary = false where guardian_id = \(mother)",
                "update guardianship set topics = '{diary}' where child_id = \(child)",
                "update invitation set revoked_at = now()", "update caterer_admission set last_day = '2026-10-01'",
                "update school set closed_on = '2040-01-01', second_factor = true", "update terminal set ended_at = now()",
                "update contact set email = 'new@example.org' where person_id = \(mother)", "update pin set hash = 'new'",
                """
                insert into second_factor (person_id, secret, begun_at, confirmed_at) values (\(mother), 'sealed', now(), now())
                """,
                """
                insert into consent (id, text_id, person_id, given, at, by_person_id)
                select gen_random_uuid(), \(School.words), guardian_id, false, now(), guardian_id from guardianship
                where child_id = \(child) and is_primary
                """,
            ])
        }
        let expected: [(rows: SQL, count: Int)] = [
            ("role_held where ended", 1), ("guardianship where ended", 1), ("guardianship where topics = '{diary}'", 2),
            ("invitation where revoked_at is null", 0), ("caterer_admission where last_day = '2026-10-01'", 1),
            ("school where closed_on = '2040-01-01' and second_factor", 1), ("terminal where key_hash is null", 1),
            ("contact where email_confirmed", 0), ("pin", 0), ("second_factor where secret = 'sealed'", 1), ("consent where not given", 1),
        ]
        for _ in 1...2 {
            for (index, line) in expected.enumerated() { try await expectEqual(count(line.rows), line.count, "line \(index)") }
            try await database.execute("update protective_act set state = 'due'")
            try await expectEqual(IdentityService.protections.applyDue(in: database, outbox: school.outbox).failures, [])
        }
    }

    @Test("after a changed password none works and no session lives, until the owner gets a new one") func password() async throws {
        try await school.open()
        try await school.give("G1", login: "o.vetrova")
        try await expect(signsIn("gz7mtk4q"))
        let mother: UUID = try await school.id("G1")
        let hash: String = try PasswordHash.make("k4qgz7mt")
        try await restore { tx, _ in try SetPassword(personID: mother, hash: hash, now: school.now + 60).run(in: tx) }
        try await expectEqual(count("session where ended_at is null"), 0)
        for password in ["gz7mtk4q", "k4qgz7mt"] { try await expect(!signsIn(password)) }
        try await school.give("G1", login: "o.vetrova", password: "mtk4qgz7")
        try await expect(signsIn("mtk4qgz7"))
    }

    @Test("an ended session stays ended, and the person's other session stays open") func session() async throws {
        try await school.open()
        try await school.give("G1", login: "o.vetrova")
        for _ in 1...2 { try await expect(signsIn("gz7mtk4q")) }
        let mother: UUID = try await school.id("G1")
        let ended: UUID = try await #require(database.rows("select id from session", as: UUID.self).first)
        try await restore { try EndSessions.one(ended, of: mother, because: "out", in: $0, $1) }
        try await expectEqual(database.rows("select id from session where ended_at is not null", as: UUID.self), [ended])
    }

    @Test("an erased person is erased again and republished as such, and no act names him") func erasure() async throws {
        try await school.open()
        let mother: UUID = try await school.id("G3")
        try await restore { tx, outbox in
            try ErasePerson(personID: mother, now: Date()).run(in: tx, outbox)
            let named: Int? = try tx.first("select count(*) from protective_act_named where summary like '%Ёлкина%'", as: Int.self)
            expectEqual(named, 0)
        }
        try await expectEqual(count("person where surname = 'Ёлкина'"), 0)
        let republished: [PersonErased] = try await database.read { try ErasePerson.facts(KeysetPage(after: nil, limit: 10), in: $0) }
        expectEqual(republished.map(\.personID), [mother])
    }

    @Test("a request for erasure that was cancelled or refused since erases nobody", arguments: [false, true])
    func cancelledErasure(isRefused: Bool) async throws {
        try await school.open()
        let mother: UUID = try await school.id("G3")
        try await database.transaction { try RequestDeletion(personID: mother, by: mother, now: Date()).run(in: $0) }
        let outcome: ProtectionBook.Outcome = try await restore { tx, _ in
            if isRefused { try tx.execute("update deletion_request set refused = 'works'") }
            try CancelDeletion(personID: mother, by: mother, now: Date()).run(in: tx)
        }
        expectEqual(outcome.failures, [])
        try await expectEqual(CarryOutDeletions(now: Date() + 365 * 86_400).run(database, school.outbox), 0)
        try await expectEqual(count("deletion_request where refused is not null"), isRefused ? 1 : 0)
    }

    @Test("an act that is cancelled after one restore is not left for the next") func cancelledAfterRestore() async throws {
        try await school.open()
        let mother: UUID = try await school.id("G1")
        let child: UUID = try await school.id("P1")
        let curator: UUID = try await school.id("S1")
        try await restore { tx, outbox in
            _ = try restriction(of: mother, child, from: today).save(by: curator, at: Date(), today: today, in: tx, outbox)
            _ = try ending(of: mother, child, from: today + 5, by: curator).run(in: tx, outbox)
        }
        let acts: SQL = "protective_act where kind in ('parent-rights-ended', 'pickup-restricted')"
        try await expectEqual(count(acts), 2)
        try await database.transaction { tx in
            try RestoreParentRights(childID: child, parentID: mother, by: curator, now: Date()).run(in: tx, school.outbox)
            try RestrictionEntry.lift(from: mother, about: child, by: curator, at: Date(), in: .moscow, tx, school.outbox)
        }
        try await expectEqual(count(acts), 0)
    }

    @Test("a restriction on a parent whom the backup does not know is listed for the office alone, which can undo its tick")
    func listed() async throws {
        try await school.open()
        try await school.give("S1", login: "i.savina")
        try await school.give("S3", login: "v.zueva")
        let child: UUID = try await school.id("P1")
        let curator: UUID = try await school.id("S1")
        let outcome: ProtectionBook.Outcome = try await restore { tx, outbox in
            let parent: UUID = try addPerson("Новикова", in: tx)
            try tx.execute("insert into guardianship (guardian_id, child_id, topics, source) values (\(parent), \(child), '{}', 'roster')")
            try TouchedPeople(people: [parent]).publish(to: outbox, in: tx)
            _ = try restriction(of: parent, child, from: today).save(by: curator, at: Date(), today: today, in: tx, outbox)
        }
        expectEqual(outcome.failures.count, 1)
        let act: UUID = try await #require(database.rows("select id from protective_act where state = 'failed'", as: UUID.self).first)
        try await school.withPages { client in
            for (login, isReader) in [("v.zueva", false), ("i.savina", true)] {
                let browser: Browser = Browser(client)
                _ = try await Story(school: school).signIn(browser, login)
                try await expectEqual(browser.get("/identity/people").body.contains("/identity/protections"), isReader)
                let page: String = try await browser.get("/identity/protections").body
                expectEqual(page.contains("Новикова") && page.contains("Ветрова Анна"), isReader)
                expectEqual(page.contains("№ 2-18"), isReader)
                _ = try await browser.post("/identity/protections", ["act": act.text])
                try await expectEqual(count("protective_act where state = 'failed'"), isReader ? 0 : 1)
                try await expectEqual(browser.get("/identity/protections").body.contains("Новикова"), isReader)
                _ = try await browser.post("/identity/protections", ["act": act.text, "reopen": "yes"])
                try await expectEqual(count("protective_act where state = 'failed' and names is not null"), 1)
            }
        }
    }

    @Test("a copy of rights keeps only what both states allow, against an older event too, until it is republished")
    func copy() async throws {
        try await school.open()
        let mother: UUID = try await school.id("G1")
        let kept: UUID = try await school.id("P2")
        let gained: UUID = try await school.id("P3")
        let before: RightsChanged = try await #require(school.rights("G1"))
        let children: [Guardianship] = [kept, gained].map { Guardianship(childID: $0, topics: [.diary], isPrimary: false) }
        let later: RightsChanged = RightsChanged(personID: mother, version: before.version + 2, roles: [], children: children)
        let stale: RightsChanged = RightsChanged(personID: mother, version: before.version + 1, roles: [], children: before.children)
        let own: SQL = "select child_id from directory_guardianship where guardian_id = \(mother)"
        try await restore { tx, _ in try Directory.apply([Told(later)], in: tx) }
        try await database.transaction { try Directory.apply([Told(stale)], in: $0) }
        try await expectEqual(database.rows(own, as: UUID.self), [kept])
        try await database.transaction { try Directory.apply([Told(later, isRepublished: true)], in: $0) }
        let republished: [UUID] = try await database.rows(own, as: UUID.self)
        expectEqual(Set(republished), [kept, gained])
    }

    /// Makes changes, goes back to the present data as to a backup, and carries the later acts over as the restore command does.
    @discardableResult
    private func restore(
        after changes: @escaping @Sendable (borrowing Transaction, Outbox) throws -> Void
    ) async throws -> ProtectionBook.Outcome {
        do {
            try await database.transaction { (tx: borrowing Transaction) -> Void in
                try changes(tx, school.outbox)
                throw Replaced(acts: try tx.first("select jsonb_agg(t)::text from protective_act_named t", as: String.self) ?? "[]")
            }
        } catch let replaced as Replaced {
            try await database.execute(
                """
                insert into protective_act
                select (jsonb_populate_record(null::protective_act, act || '{"state": "due"}')).*
                from jsonb_array_elements(\(replaced.acts)::text::jsonb) act on conflict do nothing
                """)
        }
        try await school.forget()
        return try await IdentityService.protections.applyDue(in: database, outbox: Outbox(service: "identity", epoch: 2))
    }

    private func count(_ rows: SQL) async throws -> Int { try await database.rows("select count(*) from \(rows)", as: Int.self)[0] }

    private func signsIn(_ password: String) async throws -> Bool {
        if case .signedIn = try await school.signIn("o.vetrova", password) { true } else { false }
    }

    private func addPerson(_ surname: String, in tx: borrowing Transaction) throws -> UUID {
        let id: UUID = UUID.v7()
        try tx.execute(
            """
            insert into person (id, kind, surname, given_name, gender, accent)
            values (\(id), 'guardian', \(surname), 'Нина', 'female', 'sea')
            """)
        return id
    }

    private func ending(of parent: UUID, _ child: UUID, from day: Day, by author: UUID) -> EndParentRights {
        EndParentRights(
            childID: child, parentID: parent, from: day, paperKind: .court, paper: SignedPaper(number: "2-17", day: today), by: author,
            now: Date())
    }

    private func restriction(of parent: UUID, _ child: UUID, from day: Day, until: Day? = nil) -> RestrictionEntry {
        RestrictionEntry(
            childID: child, parentID: parent, from: day, until: until, paperKind: .court, paper: SignedPaper(number: "2-18", day: today))
    }
}
