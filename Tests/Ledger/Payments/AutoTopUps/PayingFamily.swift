import Directory
import Events
import Foundation
import Kernel
import Logging
import Postgres
import Support
import Testing

@testable import Ledger

/// Masha's two parents at a school whose acquirer is in memory. Times are hours after a Friday's 12:47.
struct PayingFamily: Sendable {
    let school = SchoolOfTests()
    let father: UUID = .v7()
    let acquirer = BadAcquirer(seed: 1, losses: 0)

    var settle: SettleCardPayment {
        SettleCardPayment(
            database: school.database, outbox: school.outbox, acquirer: acquirer, publicAddress: "https://localhost",
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
    }

    func moment(_ hours: Double) -> Date { school.now + hours * 3600 }

    func open() async throws {
        try await school.open()
        for parent in [school.mother, father] { try await give(parent, [school.masha], version: 1) }
    }

    func give(_ parent: UUID, _ children: [UUID], version: Int64) async throws {
        let rights = RightsChanged(
            personID: parent, version: version, roles: [],
            children: children.map { Guardianship(childID: $0, topics: Topic.allCases, isPrimary: true, until: nil) })
        try await school.database.transaction { tx in
            try Directory.apply([Told(rights)], in: tx)
            try ReviewAutoTopUps.request(forPayers: [parent], in: tx)
        }
    }

    /// Agrees to add 500 ₽, and says yes at the bank.
    func agree(
        _ payer: UUID, below: Int64 = 300, cap: Int64 = 5000, source: AgreeToAutoTopUp.Source = .card,
        at hours: Double = 0
    ) async throws {
        let consent = AgreeToAutoTopUp(
            id: .v7(), child: school.masha, payer: payer,
            sums: AutoTopUp.Sums(below: .roubles(below), amount: .roubles(500), cap: .roubles(cap)), fee: .zero,
            source: source, email: nil, terms: ["Условия"])
        try await school.database.transaction {
            try consent.run(settle.shops, in: $0, school.outbox, at: moment(hours))
        }
        try await LinkMethod(settle: settle).run(consent.id, at: moment(hours))
        let method: String? = try await school.database.read { try AutoTopUp.one(consent.id, in: $0)?.method }
        await acquirer.payer(ofMethod: try #require(method), says: true)
        try await LinkMethod(settle: settle).run(consent.id, at: moment(hours))
    }

    /// One round of two copies at once; Notifier then answers its warnings.
    func round(at hours: Double, isWarned: Bool = true) async throws {
        let work = TopUpAutomatically(settle: settle, logger: settle.logger)
        await acquirer.setClock(moment(hours))
        async let other: Int = work.round(at: moment(hours))
        try await work.round(at: moment(hours))
        _ = try await other
        guard isWarned else { return }
        try await school.database.transaction { tx in
            try AutoDebit.noteWarned(try tx.rows("select id from auto_debit", as: UUID.self), in: tx)
        }
    }

    /// A day's warning at noon, and its debit three hours later.
    func live(day: Int) async throws {
        for hours in [0, 3.0] { try await round(at: Double(day) * 24 + hours) }
    }

    func spend(_ roubles: Int64, day: Int) async throws {
        try await school.decide([school.charge(school.masha, roubles)], at: moment(Double(day) * 24 - 1))
    }

    func balance() async throws -> Money? { try await school.account(school.masha)?.balance }

    /// How many payments the acquirer was asked to make, whatever became of them.
    var debits: Int { get async { await acquirer.payments.count } }

    /// What the payers were told, in order: the step, and its cause if it has one.
    func told() async throws -> [String] {
        try await school.database.rows(
            """
            select concat_ws(' ', said ->> 'step', said ->> 'cause', said ->> 'intervention')
            from (select seq, convert_from(body, 'utf8')::jsonb -> 'data' as said from outbox
                where routing_key = \(AutoTopUpStepped.name)) news order by seq
            """, as: String.self)
    }

    func payers() async throws -> [UUID] {
        try await school.database.rows(
            "select by_id from card_payment where state = 'credited' order by made_at", as: UUID.self)
    }
}
