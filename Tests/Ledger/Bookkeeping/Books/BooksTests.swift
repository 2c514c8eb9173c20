import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Ledger

@Suite("Books", .database(LedgerService.migrations)) struct BooksTests {
    let school = SchoolOfTests()

    @Test(
        "BY-02: what is written stays written",
        arguments: [
            "update transfer set amount = amount + 1", "delete from transfer", "truncate transfer cascade",
            "update entry set amount = amount + 1", "delete from entry", "truncate entry", "delete from receipt",
            "update receipt set number = 'x'", "delete from account", "update account set kind = 'terminal'",
            "delete from charge", "truncate charge cascade", "update charge set amount = amount + 1", "update charge set balance = 0",
            "update charge set payee_id = account_id", "update charge set position = 7", "update charge set what = 'x'",
            "update charge set state = 'declined', reason = 'tooLate'", "update charge set refunded = 1000000",
            "delete from meals_account", "delete from limit_change",
        ])
    func booksAreOnlyAddedTo(_ statement: String) async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        try await school.limit(school.masha, 500)
        try await school.decide([school.charge(school.masha, 10)])
        let refusal = await #expect(throws: PostgresError.self) {
            try await school.database.execute("\(unescaped: statement)")
        }
        #expect(refusal?.sqlState == "23001")
        try await expect(school.firstDifference() == nil)
    }

    @Test("BY-02: legs that do not sum to zero are refused by the database itself")
    func unbalancedTransferIsRefused() async throws {
        try await school.open()
        let account = Account.id(of: school.masha)
        let supplier = OrganisationAccount.supplier.id(of: school.school)
        let refusal = await #expect(throws: PostgresError.self) {
            try await school.database.execute(
                """
                with moved as (
                    insert into transfer (id, kind, account_id, made_at, business_on, amount, what, method, receipt)
                    values (\(school.mother), 'topUp', \(account), now(), current_date, 100, '', 'cashDesk', '1')
                )
                insert into entry (transfer_id, account_id, amount, position, balance)
                values (\(school.mother), \(account), 100, 1, 100), (\(school.mother), \(supplier), -99, null, null)
                """)
        }
        #expect(refusal?.constraint == "entry_sums_to_zero")
    }

    @Test(
        "AC-07, AC-15, BY-02: no account is given a sum below zero, whoever writes it",
        arguments: [
            ("held", "-1", "meals_account_held_not_negative"), ("daily_limit", "-1", "meals_account_limit_not_negative"),
            ("low_below", "0", "meals_account_low_below_positive"), ("spent", "-1", "meals_account_spent_not_negative"),
        ])
    func sumsStayRight(_ column: String, _ sum: String, _ refusal: String) async throws {
        try await school.open()
        let refused = await #expect(throws: PostgresError.self) {
            try await school.database.execute("update meals_account set \(unescaped: column) = \(unescaped: sum), is_open = is_open")
        }
        #expect(refused?.constraint == refusal)
        try await school.database.execute("update meals_account set \(unescaped: column) = 1")
    }

    @Test("D-01, SC-01: an account goes by the day and the supplier of its child's school, whatever changes at the same moment", arguments: Seeds.of(UInt64(1)...4))
    func accountsFollowTheirSchool(_ seed: UInt64) async throws {
        var dice = SeededGenerator(seed: seed)
        try await school.open()
        let schools = [school.school, UUID.v7()]
        let zones = try ["Europe/Kaliningrad", "Asia/Yekaterinburg", "Asia/Kamchatka"].map { try #require(SchoolZone($0)) }
        for round in 2...12 {
            let changed = schools[dice.below(2)]
            let (zone, child, goal) = (zones[dice.below(3)], dice.below(school.children.count), schools[dice.below(2)])
            let pupil = PupilChanged(
                personID: school.children[child], version: Int64(round), schoolID: goal, accountNumber: "027000000\(child + 1)",
                pupilCode: "I44F2EUE\(child + 1)", ended: false)
            async let moved: Void = school.database.transaction { [school] tx in
                try WhenPupilAppears(pupil: pupil, version: pupil.version).react(in: tx, school.outbox, at: school.now)
            }
            async let told: Void = school.database.transaction { [school] tx in
                try tx.openBooks(of: changed, version: Int64(round), zone: zone, at: school.now)
            }
            async let bought = school.decide([school.charge(school.children[child], 1)])
            _ = try await (moved, told, bought)
            let astray = try await school.database.rows(
                """
                select m.person_id from meals_account m join school_books b on b.school_id = m.school_id
                where (m.time_zone, m.supplier_id) is distinct from (b.time_zone, b.supplier_id)
                """, as: UUID.self)
            #expect(astray == [], "seed \(seed), round \(round)")
            try await expectEqual(school.account(school.children[child])?.schoolID, goal)
        }
    }

    @Test("BY-02: a transfer without entries, legs added later and unknown accounts are refused")
    func loosePiecesAreRefused() async throws {
        try await school.open()
        try await school.topUp(school.masha, 100)
        let account = Account.id(of: school.masha)
        let supplier = OrganisationAccount.supplier.id(of: school.school)
        let alone = await #expect(throws: PostgresError.self) {
            try await school.database.execute(
                """
                insert into transfer (id, kind, account_id, made_at, business_on, amount, what, method, receipt)
                values (gen_random_uuid(), 'topUp', \(account), now(), current_date, 100, '', 'cashDesk', '1')
                """)
        }
        #expect(alone?.constraint == "transfer_has_entries")
        let later = await #expect(throws: PostgresError.self) {
            try await school.database.execute(
                """
                insert into entry (transfer_id, account_id, amount)
                select id, unnest(array[\(supplier), \(OrganisationAccount.terminal.id(of: school.school))]),
                    unnest(array[5, -5]) from transfer
                """)
        }
        #expect(later?.constraint == "entry_sums_to_zero")
        let unknown = await #expect(throws: PostgresError.self) {
            try await school.database.execute(
                """
                with moved as (
                    insert into transfer (id, kind, account_id, made_at, business_on, amount, what, method, receipt)
                    values (\(school.mother), 'topUp', \(account), now(), current_date, 100, '', 'cashDesk', '1')
                )
                insert into entry (transfer_id, account_id, amount, position, balance)
                values (\(school.mother), \(account), 100, 2, 10100), (\(school.mother), \(school.mother), -100, null, null)
                """)
        }
        #expect(unknown?.constraint == "entry_account_known")
    }

    /// A statement that writes charges by hand, some of them wrong, and whether the books may take it.
    private struct Attempt {
        var transfers: [String] = []
        var legs: [String] = []
        var isRight = true

        /// One more charge; a defect is drawn for it, or none.
        mutating func add(_ school: SchoolOfTests, place: Int, _ dice: inout SeededGenerator) {
            let (id, account) = (UUID.v7(), Account.id(of: school.masha))
            let supplier = OrganisationAccount.supplier.id(of: school.school)
            let amount = 1 + dice.below(500)
            var (own, theirs, balance, written) = (-amount, amount, "\(dice.below(1000))", amount)
            var (position, theirPosition, payee, isOffline, parts) = ("\(place)", "null", supplier, dice.below(4) == 0, 1)
            switch dice.below(14) {
            case 0: theirs += 1
            case 1: own -= 1
            case 2: written += 1
            case 3: (position, balance) = ("null", "null")
            case 4: theirPosition = "\(place)"
            case 5: payee = .v7()
            case 6: balance = "-1"
            case 7: theirs = 0
            case 8: (own, theirs) = (0, 0)
            case 9: parts = 2
            case 10: (own, theirs) = (amount, -amount)
            default: break
            }
            isRight = isRight && own == -amount && theirs == amount && written == amount && position != "null" && theirPosition == "null"
                && payee == supplier && (balance != "-1" || isOffline)
            transfers.append("('\(id)', 'charge', '\(account)', now(), current_date, \(written), 'personal', '', '\(UUID.v7())', \(isOffline))")
            if own != 0 { legs.append("('\(id)', '\(account)', \(own), \(position), \(balance))") }
            if parts == 2, theirs > 1 {
                legs.append("('\(id)', '\(OrganisationAccount.terminal.id(of: school.school))', 1, null, null)")
                theirs -= 1
            }
            if theirs != 0 {
                legs.append("('\(id)', '\(payee)', \(theirs), \(theirPosition), \(theirPosition == "null" ? "null" : "5"))")
            }
        }
    }

    @Test("BY-02: whatever a statement brings, the books take what is right and refuse the whole of it when anything is not", arguments: Seeds.of(UInt64(1)...8))
    func statementsAreTakenOrRefused(_ seed: UInt64) async throws {
        try await school.open()
        var dice = SeededGenerator(seed: seed)
        var (place, taken) = (1, 0)
        for step in 0..<60 {
            var attempt = Attempt()
            for _ in 0..<(dice.below(3) == 0 ? 1 + dice.below(3) : 1) {
                attempt.add(school, place: place, &dice)
                place += 1
            }
            var refusal: String?
            do {
                try await school.database.execute(
                    """
                    with moved as (
                        insert into transfer (id, kind, account_id, made_at, business_on, amount, purchase, what, sale_id, offline)
                        values \(unescaped: attempt.transfers.joined(separator: ", "))
                    )
                    insert into entry (transfer_id, account_id, amount, position, balance)
                    select * from (values \(unescaped: (attempt.legs + ["(null::uuid, null::uuid, null::bigint, null::bigint, null::bigint)"]).joined(separator: ", "))) as l (t, a, m, p, b)
                    where t is not null
                    """)
                taken += attempt.transfers.count
            } catch let error as PostgresError { refusal = error.constraint ?? error.message }
            #expect((refusal == nil) == attempt.isRight, "seed \(seed), step \(step): \(refusal ?? "taken"): \(attempt)")
            try await expectEqual(school.database.rows("select count(*) from transfer", as: Int.self), [taken], "seed \(seed), step \(step)")
        }
        #expect(taken > 10, "seed \(seed)")
        let unbalanced = try await school.database.rows(
            "select count(*) from (select from entry group by transfer_id having sum(amount) <> 0 or count(*) < 2) e", as: Int.self)
        #expect(unbalanced == [0])
        // What the check needs aside is set back again.
        try await expectEqual(school.database.rows("select current_setting('enable_seqscan')", as: String.self), ["on"])
    }

    @Test("BY-01: an attempt that has ended cannot be ended again, whoever tries")
    func chargeEndsOnce() async throws {
        try await school.open()
        try await school.topUp(school.masha, 100)
        let charge = school.charge(school.masha, 10)
        try await school.decide([charge])
        try await school.withdraw([charge])
        await #expect(throws: PostgresError.self) {
            try await school.database.execute("update charge set state = 'posted'")
        }
    }

    @Test("AC-04: a top-up counts once, says so once, and a receipt number is used once at a desk")
    func topUpCountsOnce() async throws {
        try await school.open()
        let topUp = TopUpAtDesk(
            id: .v7(), child: school.masha, amount: .roubles(500), receipt: "ПКО-118", by: school.accountant)
        for _ in 1...2 {
            let account = try await school.database.transaction { [school] in try topUp.run(in: $0, school.outbox, at: school.now) }
            #expect(account.balance == .roubles(500))
        }
        let other = TopUpAtDesk(
            id: topUp.id, child: school.masha, amount: .roubles(501), receipt: "ПКО-118", by: school.accountant)
        await #expect(throws: TopUpRefused.repeatedWithOtherContents) {
            try await school.database.transaction { [school] in _ = try other.run(in: $0, school.outbox, at: school.now) }
        }
        await #expect(throws: TopUpRefused.receiptUsed) { try await school.topUp(school.egor, 5, receipt: "ПКО-118") }
        await #expect(throws: TopUpRefused.receiptUsed) { try await school.topUp(school.egor, 5, receipt: "пко-118") }
        await #expect(throws: TopUpRefused.notAnAmount) { try await school.topUp(school.egor, 0) }
        await #expect(throws: TopUpRefused.noAccount) { try await school.topUp(.v7(), 5) }
        try await expectEqual(school.account(school.egor)?.balance, .zero)
        try await expect(school.firstDifference() == nil)
    }

    @Test("BY-02: an organisation's balance is the same before, between and after roll-ups")
    func rollUpKeepsTheSum() async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        let supplier = OrganisationAccount.supplier.id(of: school.school)
        for round in 1...3 {
            try await school.decide([school.charge(school.masha, 100)])
            try await expect(school.firstDifference() == nil)
            try await rollUp(supplier, until: .roubles(Int64(100 * round)))
        }
        let terminal = OrganisationAccount.cashDesk.id(of: school.school)
        try await expectEqual(balance(terminal), -.roubles(500))
    }

    private func balance(_ organisation: UUID) async throws -> Money? {
        try await school.database.read {
            try $0.first("select balance from organisation_balance where account_id = \(organisation)", as: Money.self)
        }
    }

    private func rollUp() async throws {
        _ = try await school.database.transaction { [now = school.now] in try RollUpOrganisations.rollUp(in: $0, at: now) }
    }

    /// Rolls up until an organisation has a balance, which waits for all who are writing anywhere on the server; the books
    /// are right at every moment.
    private func rollUp(_ organisation: UUID, until sum: Money) async throws {
        try await eventually("the balance of \(sum)") {
            if try await balance(organisation) == sum { return true }
            try await rollUp()
            try await expect(school.firstDifference() == nil)
            return false
        }
    }

    @Test("BY-02: a charge that is written for long while others overtake it is in the supplier's balance once", arguments: UInt64(1)...3)
    func slowChargeIsRolledUp(_ seed: UInt64) async throws {
        try await school.open()
        for child in school.children { try await school.topUp(child, 500, receipt: "\(child)") }
        let supplier = OrganisationAccount.supplier.id(of: school.school)
        let (slow, quick) = (school.charge(school.masha, Int64(seed)), school.charge(school.egor, 10))
        try await school.database.transaction { [school] tx in
            _ = try tx.decide([slow], at: school.now)
        }
        let written = AsyncStream.makeStream(of: Void.self)
        let last = school.charge(school.masha, 7)
        async let ended: Void = school.database.transaction { [school] tx in
            _ = try tx.decide([last], at: school.now)
            written.continuation.finish()
            // Its number is drawn and nobody sees it yet.
            try tx.execute("select pg_sleep(1.5)")
        }
        for await _ in written.stream {}
        try await school.decide([quick])
        for _ in 1...4 { try await rollUp() }
        try await expect(school.firstDifference() == nil)
        try await ended
        try await rollUp(supplier, until: .roubles(Int64(seed) + 17))
    }

    @Test(
        "BY-02: the check finds what was falsified behind the books' back",
        arguments: [
            ("update entry set amount = amount + 1 where position is null", "the legs of every movement"),
            ("update transfer set amount = amount + 1 where kind = 'topUp'", "every movement moved its amount"),
            ("update transfer set other_id = gen_random_uuid() where kind = 'familyTransfer'", "a transfer in a family"),
            ("update transfer set account_id = other_id, other_id = account_id where kind = 'familyTransfer'", "a transfer in a family"),
            (
                "update entry set account_id = (select id from account where kind = 'meals' and id <> t.account_id limit 1) "
                    + "from transfer t where t.id = transfer_id and t.kind = 'topUp' and position is null", "a movement is about one child"
            ),
            ("update meals_account set balance = balance + 1 where position > 0", "a child's balance"),
            ("update meals_account set position = position + 1 where position > 0", "a child's balance"),
            ("update meals_account set balance = 1 where position = 0", "a child's balance"),
            ("update entry set balance = balance + 1 where position is not null", "every line of a statement"),
            ("update subsidy set balance = balance + 1", "a subsidy's balance"),
            ("update subsidy set position = position + 1", "a subsidy's balance"),
            ("update charge set subsidised = 1 where payee_id is not null", "what subsidies paid"),
            ("update charge set subsidised = subsidised - 1 where subsidised > 0", "what subsidies paid"),
            ("update subsidy set valid_from = '2001-01-01', valid_until = '2001-01-02'", "a subsidy is spent within its term"),
            ("update organisation_balance set balance = 7", "an organisation's balance"),
            ("delete from organisation_movement", "an organisation's balance"),
            ("update meals_account set spent = 0 where spent > 0", "what counts against the limit"),
            ("update meals_account set held = 5 where position > 0", "what is held"),
            ("insert into charge (id, sale_id, attempt, person_id, amount, purchase, what, decided_at, state) values "
                + "(gen_random_uuid(), gen_random_uuid(), 1, gen_random_uuid(), 5, 'personal', '', now(), 'posted')", "every paid attempt"),
            ("delete from charge where state = 'transfer'", "every paid attempt"),
            (
                "update charge c set state = 'withdrawn' from transfer t where t.id = c.id and t.kind = 'topUp'", "every paid attempt"
            ),
            ("update charge set state = 'transfer' where state = 'declined'", "every paid attempt"),
            ("update charge set refunded = 5 where subsidised > 0", "what was refunded"),
        ])
    func checkFindsFalsification(_ statement: String, _ claim: String) async throws {
        try await school.open()
        try await school.topUp(school.masha, 500)
        try await school.decide([school.charge(school.masha, 100)])
        try await school.decide([school.charge(school.masha, 1000)])
        let grant = GrantSubsidy(
            id: .v7(), child: school.timur, title: "Питание", certificate: "У-1", issuer: "УСЗН", validFrom: school.today - 10,
            validUntil: school.today + 10, purpose: .collective, amount: .roubles(100), rhythm: .once, by: school.accountant)
        let move = TransferInFamily(id: .v7(), from: school.masha, to: school.egor, amount: .roubles(7), by: school.mother)
        try await school.database.transaction { [school] tx in
            try grant.run(in: tx, at: school.now)
            try move.run(in: tx, school.outbox, at: school.now)
        }
        try await school.decide([school.charge(school.timur, 60, .collective)])
        try await expect(school.firstDifference() == nil)
        try await school.database.transaction { tx in
            for table in ["entry", "transfer", "charge"] { try tx.execute("alter table \(unescaped: table) disable trigger user") }
            try expect(tx.execute("\(unescaped: statement)") > 0)
        }
        let difference = try await school.firstDifference()
        #expect(difference?.hasPrefix(claim) == true, "\(difference ?? "nothing")")
    }

    @Test("AC-01: an account opens once, moves with the pupil, closes when he leaves, and old news changes nothing")
    func accountFollowsThePupil() async throws {
        try await school.open()
        let elsewhere = UUID.v7()
        let steps = [
            PupilChanged(personID: school.masha, version: 3, schoolID: elsewhere, accountNumber: "0270000001", pupilCode: "I44F2EUE1"),
            school.pupil(school.masha, number: 1, version: 2, ended: true),
            PupilChanged(
                personID: school.masha, version: 4, schoolID: elsewhere, accountNumber: "0270000001", pupilCode: "I44F2EUE1", ended: true),
        ]
        var seen: [Account?] = []
        for step in steps {
            try await school.database.transaction { [school] in
                try WhenPupilAppears(pupil: step, version: step.version).react(in: $0, school.outbox, at: school.now)
            }
            seen.append(try await school.account(school.masha))
        }
        #expect(seen.map { $0?.schoolID } == [elsewhere, elsewhere, elsewhere])
        #expect(seen.map { $0?.isOpen } == [true, true, false])
        #expect(seen.map { $0?.version } == [2, 2, 3])
    }

    @Test("ID-31: two children never share an account number")
    func numbersAreUnique() async throws {
        try await school.open()
        let twin = PupilChanged(
            personID: .v7(), version: 1, schoolID: school.school, accountNumber: "0270000001", pupilCode: "I99")
        await #expect(throws: Unacceptable.self) {
            try await school.database.transaction { [school] in
                try WhenPupilAppears(pupil: twin, version: 1).react(in: $0, school.outbox, at: school.now)
            }
        }
    }
}
