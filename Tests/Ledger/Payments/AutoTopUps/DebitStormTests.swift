import Curl
import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Ledger

extension StormTests {
    /// Two copies of the real program debit six children's parents at the emulator, and are killed while they do.
    @Test(
        "AC-02: with lost answers, notifications and copies, each account equals what the acquirer holds",
        arguments: Seeds.of(1...4, atLeast: 1))
    func automaticTopUps(seed: Int) async throws {
        let emulator = try await Emulator()
        let site = try await StormSite(variables: [
            "ACQUIRER_SHOP": Emulator.shop, "ACQUIRER_SECRET": Emulator.secret,
            "ACQUIRER_ADDRESS": emulator.address + "/v3", "ACQUIRER_IS_TRIAL": "true",
        ])
        var storm = DebitStorm(site: site, emulator: emulator, dice: SeededGenerator(seed: seed))
        do {
            try await storm.setUp(seed: seed)
            for day in 0..<DebitStorm.days { try await storm.live(day) }
            try await storm.check()
        } catch {
            await site.end()
            throw error
        }
        await site.end()
    }
}

/// The test's own account of who has agreed to what and what was bought. What was paid it reads at the emulator.
private struct DebitStorm {
    /// A payment as the emulator keeps it.
    struct Payment: Decodable {
        struct Method: Decodable { let id: String }
        struct Sum: Decodable { let value: String }

        let id: String
        let status: String
        let amount: Sum
        let refundedAmount: Sum?
        let paymentMethod: Method
        let metadata: [String: String]

        var isPaid: Bool { status == "succeeded" }
        var paid: Money { isPaid ? Money(amount.value) ?? .zero : .zero }
        var held: Money { paid - (refundedAmount.flatMap { Money($0.value) } ?? .zero) }
    }

    static let days = 6
    private static let below: Money = .roubles(300)
    private static let cap: Money = .roubles(1200)

    let site: StormSite
    let emulator: Emulator
    var dice: SeededGenerator
    /// Whose account each saved method is for; a parent has one method.
    var childOfMethod: [String: UUID] = [:]
    var spent: [UUID: Money] = [:]
    /// The debits whose time has come, and whether the acquirer's own figures left the account low then.
    var wasLow: [String: Bool] = [:]

    private var children: [UUID] { site.families.map { $0.children[0] } }

    /// Every second child has a second parent who sets it up too.
    mutating func setUp(seed: Int) async throws {
        for copy in 0...1 { try site.start(copy) }
        var payers: [(parent: UUID, child: UUID)] = site.families.map { ($0.guardian, $0.children[0]) }
        for child in stride(from: 0, to: children.count, by: 2).map({ children[$0] }) {
            let grant = Guardianship(childID: child, topics: Topic.allCases, isPrimary: true, until: nil)
            let rights = RightsChanged(personID: .v7(), version: 1, roles: [], children: [grant])
            try await site.ledger.transaction { try Directory.apply([Told(rights)], in: $0) }
            payers.append((rights.personID, child))
        }
        for (index, payer) in payers.enumerated() {
            let form: [String: String] = [
                "id": UUID.v7().text, "below": Self.below.typed, "amount": "500", "cap": Self.cap.typed,
                "source": index % 3 == 0 ? "sbp" : "card", "agrees": "yes",
            ]
            try await expect(
                site.post("/ledger/children/\(payer.child.text)/auto-top-up", form, by: payer.parent) < 400)
        }
        try await wait(whileAny: "auto_top_up where link_at is null")
        let links: [(String, String, UUID)] = try await site.ledger.rows(
            "select link_at, method, person_id from auto_top_up", as: String.self, String.self, UUID.self)
        for (link, method, child) in links {
            try await emulator.payer(link, says: "pay")
            childOfMethod[method] = child
        }
        try await wait(whileAny: "auto_top_up where state <> 'active'")
        expectEqual(childOfMethod.count, payers.count)
        try await emulator.control(
            "notify", #"{"address": "http://127.0.0.1:\#(site.port(0))/ledger/acquiring/notifications"}"#)
        try await emulator.trouble(
            #"{"seed": \#(seed), "loseQuestions": 0.1, "loseAnswers": 0.25, "notify": "random"}"#)
    }

    /// The children eat, the shop's staff refund, and the day's debits are made by copies that are killed at it.
    mutating func live(_ day: Int) async throws {
        for child in children where dice.chance(80) { try await eat(child) }
        for payment in try await payments() where payment.held == .roubles(500) && dice.chance(20) {
            try await emulator.control(
                "refund", #"{"payment": "\#(payment.id)", "value": "\#(50 + dice.below(200)).00"}"#)
        }
        let outcomes: [String] = ["succeeded", "pending", day == 2 ? "insufficient_funds" : "issuer_unavailable"]
        try await emulator.trouble(#"{"debits": \#(outcomes.shuffled(using: &dice))}"#)
        try await passNight()
        for copy in 0...1 { site.kill(copy) }
        let due: [UUID] = try await warnAndWaitThreeHours()
        for copy in 0...1 { try site.start(copy) }
        // Killed as soon as some of them are on their way.
        let left: Int = dice.below(max(1, due.count))
        let waiting: SQL = "select count(*) from auto_debit where state = 'warned'"
        let deadline: ContinuousClock.Instant = .now + StormSite.patience
        while try await site.ledger.rows(waiting, as: Int.self).first ?? 0 > left {
            try #require(.now < deadline, "no debit is sent: \(site.log(0))")
            try await Task.sleep(for: .milliseconds(2))
        }
        for copy in 0...1 { site.kill(copy) }
        // Hours pass: debits that wait end, and one that never arrived is given up.
        try await emulator.control("finish", "{}")
        try await site.ledger.execute(
            "update auto_debit set sent_at = \(Date() - AutoTopUpRules.search) where state = 'sent'")
        for copy in 0...1 { try site.start(copy) }
        try await wait(whileAny: "auto_debit where state = 'warned'")
    }

    func check() async throws {
        try await emulator.trouble(#"{"loseQuestions": 0, "loseAnswers": 0}"#)
        try await eventually(within: StormSite.patience, "every debit has ended") {
            try await emulator.control("finish", "{}")
            try await site.ledger.execute(
                "update auto_debit set sent_at = \(Date() - AutoTopUpRules.search) where state = 'sent'")
            return try await !hasAny("auto_debit where state in ('sent', 'made')")
        }
        // The night's comparison finds the refunds that nobody told of.
        let asked = Date()
        try await site.ledger.execute("update card_comparison set asked_at = \(asked)")
        try await wait(whileAny: "card_comparison where compared_at is null or compared_at < \(asked - 0.001)")
        try await wait(whileAny: "card_recheck")
        let all: [Payment] = try await payments()
        for child in children {
            let account: Account? = try await site.ledger.read { try $0.account(of: child, at: Date()) }
            expectEqual(account?.balance, balance(of: child, by: all))
        }
        let orders: [String] = all.map { $0.metadata["order"] ?? "" }
        expectEqual(Set(orders).count, orders.count, "a debit was sent twice")
        for payment in all where payment.isPaid {
            expectEqual(wasLow[payment.metadata["order"] ?? ""], true, "debited unwarned, or for a balance that was paid")
        }
        // The test may run into a new month.
        let months: [Int] = try await site.ledger.rows("select count(distinct month) from auto_debit", as: Int.self)
        for own in Dictionary(grouping: all, by: \.paymentMethod.id).values {
            #expect(own.map(\.paid).total <= Self.cap * (months.first ?? 1))
        }
        #expect(all.count(where: \.isPaid) >= children.count)
        try await site.command("verify")
    }

    // MARK: Steps

    private mutating func eat(_ child: UUID) async throws {
        let charge = Charge(
            chargeID: .v7(), saleID: .v7(), attempt: 1, personID: child, amount: .roubles(Int64(210 + dice.below(150))),
            kind: .personal, what: "Обед", tillID: nil, soldAt: Date(), expiresAt: nil, offlineDay: nil,
            allowanceID: nil)
        let outcomes: [ChargeOutcome?] = try await site.ledger.transaction { try $0.decide([charge], at: Date()) }
        if outcomes.first??.state == .posted { spent[child, default: .zero] += charge.amount }
    }

    /// Yesterday's debits and refusals hold nothing back any more; returns when the accounts were reviewed after that.
    private func passNight() async throws {
        try await site.ledger.execute("update auto_debit set sent_at = sent_at - interval '1 day' where state = 'paid'")
        try await site.ledger.execute(
            "update auto_top_up set not_before = null, check_at = agreed_at where state = 'active'")
        try await wait(whileAny: "auto_top_up where check_at = agreed_at")
    }

    private mutating func warnAndWaitThreeHours() async throws -> [UUID] {
        let all: [Payment] = try await payments()
        let announced: [(UUID, UUID)] = try await site.ledger.rows(
            """
            select d.id, a.person_id from auto_debit d join auto_top_up a on a.id = d.top_up_id
            where d.state = 'announced'
            """, as: UUID.self, UUID.self)
        for (id, child) in announced { wasLow[id.text] = balance(of: child, by: all) < Self.below }
        expectEqual(Set(announced.map(\.1)).count, announced.count, "two parents are to pay for one child")
        let ids: [UUID] = announced.map(\.0)
        try await site.ledger.transaction { tx in
            try AutoDebit.noteWarned(ids, in: tx)
            try tx.execute("update auto_debit set due_at = now(), next_at = now() where id = any(\(ids))")
        }
        return ids
    }

    // MARK: Reading

    private func balance(of child: UUID, by payments: [Payment]) -> Money {
        payments.filter { childOfMethod[$0.paymentMethod.id] == child }.map(\.held).total - (spent[child] ?? .zero)
    }

    private func payments() async throws -> [Payment] {
        struct State: Decodable { let payments: [Payment] }
        let answer = try await HTTPClient(within: .seconds(30), upTo: 1 << 22)
            .send(.get, emulator.address + "/emulator/state")
        let decoder = JSONDecoder()
        decoder.keyDecodingStrategy = .convertFromSnakeCase
        return try decoder.decode(State.self, from: answer.body).payments
    }

    /// Whether there are such rows. Whatever waits for a later question to the acquirer is asked about now.
    private func hasAny(_ rows: SQL) async throws -> Bool {
        try await site.ledger.execute("update auto_top_up set check_at = now() where state = 'linking'")
        for (table, column) in [("auto_debit", "next_at"), ("card_payment", "ask_at"), ("card_recheck", "ask_at")] {
            let isWaiting: SQL = table == "auto_debit" ? "state in ('sent', 'made')" : "true"
            try await site.ledger.execute(
                """
                update \(unescaped: table) set \(unescaped: column) = now() where id in (
                    select id from \(unescaped: table) where \(unescaped: column) > now() and \(isWaiting)
                    for update skip locked)
                """)
        }
        return try await site.ledger.rows("select exists (select from \(rows))", as: Bool.self) == [true]
    }

    private func wait(whileAny rows: SQL) async throws {
        try await eventually(within: StormSite.patience, "Ledger has done its work") { try await !hasAny(rows) }
    }
}
