import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import Ledger
@testable import Notifier
@testable import Service

@Suite("A restore takes no protection away", .serialized) struct RestoredProtectionTests {
    private static let books: [String: ProtectionBook] = [
        "identity": IdentityService.protections, "ledger": LedgerService.protections, "canteen": CanteenService.protections,
        "access": AccessService.protections, "journal": JournalService.protections, "notifier": NotifierService.protections,
    ]

    /// The kinds that give something, so that a restore lists them instead of applying them.
    private static let listedKinds: Set<String> = ["device-password-issued", "partner-key-issued", "alert-application-replaced"]

    /// Seed 0 makes every act once. The others make, cancel and repeat acts at random.
    @Test("Each act since the backup is in force before the first request, a cancelled one is not, and nobody gets mail", arguments: 0..<3)
    func acts(seed: Int) async throws {
        try await RightsSchool.with(hasSisterHere: true) { school in
            var dice: SeededGenerator = SeededGenerator(seed: seed)
            let cases: [ProtectiveCase] = try await school.protectiveCases()
            try await Self.check(cases, inForce: [], at: school, "seed \(seed), at the backup")
            let backup: [String: Snapshot] = try await Self.snapshots(of: school)
            let mail: [Int] = try await Self.mail(at: school)

            var made: Set<String> = []
            for _ in 0..<(seed == 0 ? 1 : 3) {
                for one in cases.shuffled(using: &dice) where seed == 0 || dice.chance(60) {
                    if made.insert(one.name).inserted {
                        try await one.make()
                    } else if let cancel = one.cancel {
                        try await cancel()
                        made.remove(one.name)
                    }
                    try await school.portal.carry()
                }
            }
            try await Self.check(cases, inForce: made, at: school, "seed \(seed), before the restore")
            if seed == 0 { try await Self.checkEveryKindIsMade(at: school) }

            // Each service is restored alone, beside the others' latest data, and then all together.
            let latest: [String: Snapshot] = try await Self.snapshots(of: school)
            let all: [String] = Self.books.keys.sorted()
            for services in all.map({ [$0] }) + [all] {
                let place: Comment = "seed \(seed), \(services) restored"
                for service in services {
                    try await Self.restore(service, from: backup, at: school)
                    try await expectEqual(school.rows(at: service, "select type from outbox", as: String.self), [], place)
                    let failed: [String] = try await school.rows(
                        at: service, "select kind from protective_act where state <> 'applied'", as: String.self)
                    expectEqual(Set(failed).subtracting(Self.listedKinds), [], place)
                }
                try await Self.check(cases, inForce: made, at: school, place)
                let diary: Browser.Seen = try await school.browser("FATHER").get("/journal/children/\(school.boy)/diary")
                expectEqual(diary.status != .ok, made.contains(ProtectiveCase.endedRights), place)
                if services.contains("notifier") { try await expectEqual(Self.mail(at: school), mail, place) }
                for service in services { try await latest[service]?.restore(school.portal.six.member(service).database) }
            }
        }
    }

    @Test("The allergy and the limit of a pupil whom the backup does not know are listed for those who can repeat them") func listed()
        async throws
    {
        try await RightsSchool.with { school in
            let backup: [String: Snapshot] = try await Self.snapshots(of: school)
            let ids: [String: UUID] = try await school.portal.enrol([
                "school.csv": ["school,name,time_zone,modules", "demo,Школа № 1,Europe/Moscow,"],
                "classes.csv": ["school,class", "demo,5А"],
                "pupils.csv": ["school,class,pupil_number,surname,given_name,gender,birth_date", "demo,5А,NEW,Новиков,Лев,m,2015-05-06"],
            ])
            let newcomer: UUID = try #require(ids["NEW"])
            try await school.send(as: "HEAD", "/canteen/children/\(newcomer.text)/diet", ["kind": "allergy", "what": "арахис"])
            try await school.portal.at("ledger") { tx, outbox in
                _ = try SetDailyLimit(child: newcomer, limit: .zero, by: school.id("MOTHER")).run(in: tx, outbox, at: Date())
            }
            for service in Self.books.keys.sorted() { try await Self.restore(service, from: backup, at: school) }

            let diets: String = try await school.page(as: "HEAD", "/canteen/protections")
            expect(diets.contains("Новиков Лев") && diets.contains("арахис"))
            let limits: String = try await school.page(as: "HEAD", "/ledger/protections")
            // Ledger keeps no names; the restore command adds them from Identity.
            expect(limits.contains("Потерян дневной лимит"))
            let readers: SQL = "select role from open_list where service = 'ledger' order by role"
            try await expectEqual(school.rows(at: "ledger", readers, as: String.self), ["curator", "secretary"])
            for act in try await school.rows(at: "ledger", "select id from protective_act where state = 'failed'", as: UUID.self) {
                try await school.send(as: "HEAD", "/ledger/protections", ["act": act.text])
            }
            try await expectEqual(school.rows(at: "ledger", readers, as: String.self), [])
            for stranger in ["TEACHER", "FAR"] {
                try await expect(!school.page(as: stranger, "/canteen/protections").contains("Новиков"), "\(stranger)")
            }
        }
    }

    @Test("A newer pupil's allergy is in force once Canteen knows him again, unless the operator left it out", arguments: [false, true])
    func caughtUp(isLeftOut: Bool) async throws {
        try await RightsSchool.with { school in
            let child: UUID = school.id("BOY")
            let canteen: SixServices.Member = school.portal.six.member("canteen")
            let backup: [String: Snapshot] = try await Self.snapshots(of: school)
            try await school.send(as: "HEAD", "/canteen/children/\(child.text)/diet", ["kind": "allergy", "what": "арахис; киви"])
            let isMeant: SQL = "kind = 'allergy-or-diet-recorded' and details ->> 'what' like '%киви%'"
            try await canteen.database.execute("update protective_act set left_out = \(isLeftOut) where \(isMeant)")
            let state: SQL = "select state from protective_act where \(isMeant)"
            let stored: SQL = "select count(*) from diet where person_id = \(child) and what like '%киви%'"
            // The pupil has another identifier while Canteen has yet to hear of him.
            let unknown: UUID = UUID.v7()
            try await canteen.database.execute("update protective_act set person_id = \(unknown) where \(isMeant)")
            try await Self.restore("canteen", from: backup, at: school)
            try await expectEqual(CanteenService.protections.retryListed(in: canteen.database, outbox: canteen.outbox), 0)
            try await expectEqual(school.rows(at: "canteen", state, as: String.self), ["failed"])

            try await canteen.database.execute("update protective_act set person_id = \(child) where \(isMeant)")
            _ = try await CanteenService.protections.retryListed(in: canteen.database, outbox: canteen.outbox)
            try await expectEqual(school.rows(at: "canteen", stored, as: Int.self), [isLeftOut ? 0 : 1])
            let page: String = try await school.page(as: "HEAD", "/canteen/protections")
            expectEqual(page.contains("киви"), isLeftOut)
            expectEqual(page.contains("исключил эту запись"), isLeftOut)
        }
    }

    @Test("A refusal is in force before the catch-up, although the backup has no decision of the family") func firstRefusal() async throws {
        try await RightsSchool.with { school in
            let child: UUID = school.id("BOY")
            try await school.portal.at("notifier") { tx, _ in try tx.execute("delete from consent where person_id = \(child)") }
            try await school.portal.at("canteen") { tx, _ in try tx.execute("delete from health_consent where person_id = \(child)") }
            let backup: [String: Snapshot] = try await Self.snapshots(of: school)
            try await school.portal.at("notifier") { tx, _ in
                try tx.execute("insert into consent (person_id, kind, holds, version) values (\(child), 'personalData', false, 2)")
            }
            try await school.portal.at("canteen") { tx, _ in
                try tx.execute("insert into health_consent (person_id, holds, version) values (\(child), false, 2)")
            }
            for service in ["canteen", "notifier"] { try await Self.restore(service, from: backup, at: school) }

            let six: SixServices = school.portal.six
            try await expect(six.member("canteen").database.read { try HealthConsent.isTakenBack(for: child, in: $0) })
            try await expectEqual(six.member("notifier").database.read { try LetterConsents.takenBack(among: [child], in: $0) }, [child])
        }
    }

    private static func snapshots(of school: RightsSchool) async throws -> [String: Snapshot] {
        var snapshots: [String: Snapshot] = [:]
        for service in books.keys { snapshots[service] = try await Snapshot(school.portal.six.member(service).database) }
        return snapshots
    }

    /// Carries the acts that the backup lacks over, as the restore command does, and applies them.
    private static func restore(_ service: String, from backup: [String: Snapshot], at school: RightsSchool) async throws {
        let member: SixServices.Member = school.portal.six.member(service)
        let carried: [String] = try await member.database.rows(
            "select (to_jsonb(t) || jsonb_build_object('state', 'due'))::text from protective_act_named t", as: String.self)
        try await #require(backup[service]).restore(member.database)
        try await member.database.execute(
            """
            insert into protective_act
            select act.* from unnest(\(carried)::text[]) line, jsonb_populate_record(null::protective_act, line::jsonb) act
            on conflict do nothing
            """)
        try await #require(books[service]).applyDue(in: member.database, outbox: member.outbox)
    }

    private static func check(_ cases: [ProtectiveCase], inForce made: Set<String>, at school: RightsSchool, _ place: Comment) async throws
    {
        var wrong: [String] = []
        for one in cases {
            for (service, condition) in one.isInForce {
                let found: [Bool] = try await school.rows(at: service, "select \(condition)", as: Bool.self)
                if found != [made.contains(one.name)] { wrong.append("\(one.name) at \(service)") }
            }
        }
        expectEqual(wrong, [], place)
    }

    /// Identity's suites try the rest of its kinds.
    private static func checkEveryKindIsMade(at school: RightsSchool) async throws {
        for (service, book) in books where service != "identity" {
            let recorded: [String] = try await school.rows(at: service, "select kind from protective_act", as: String.self)
            expectEqual(Set(book.protections.map(\.kind)).subtracting(recorded), [], "\(service)")
        }
    }

    /// Returns the numbers of rows from which Notifier sends something.
    private static func mail(at school: RightsSchool) async throws -> [Int] {
        var counts: [Int] = []
        for table: SQL in ["letter", "access_letter", "ping", "alert", "family_change", "notice"] {
            counts += try await school.rows(at: "notifier", "select count(*) from \(table)", as: Int.self)
        }
        return counts
    }
}
