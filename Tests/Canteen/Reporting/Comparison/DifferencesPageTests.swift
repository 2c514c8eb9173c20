import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Logging
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Canteen

@Suite("Comparing sales with charges", .database(CanteenService.migrations)) struct DifferencesPageTests {
    let canteen = CanteenOfTests()

    /// Runs a comparison to which Ledger reports these charges.
    private func compare(reporting charges: [ReportedCharge]) async throws {
        try await canteen.database.transaction { [outbox = canteen.outbox] tx in
            try SalesComparison.plan(since: Date() - 3600, in: tx)
            _ = try SalesComparison.advance(in: tx, outbox: outbox)
            let open = try tx.first("select query_id, since from sales_comparison where query_id is not null", as: UUID.self, Date.self)
            guard let (query, since) = open else { throw NotYet("no query was sent") }
            try SalesComparison.receive(ChargesReported(queryID: query, from: since, charges: charges), in: tx, outbox: outbox)
        }
    }

    private func posted(_ sale: UUID, _ kopecks: Int64) -> ReportedCharge {
        ReportedCharge(
            chargeID: Attempt.chargeID(of: sale, number: 1), saleID: sale, personID: canteen.masha, schoolID: canteen.school,
            state: .posted,
            amount: Money(kopecks: kopecks), what: "Компот", day: canteen.today, decidedAt: Date() - 60)
    }

    private func kinds() async throws -> [String] {
        try await canteen.database.rows("select kind from sale_difference where \(SaleDifference.isOpen) order by kind", as: String.self)
    }

    @Test("Another amount, and a charge that was lost with its refund, are listed and move no money")
    func listedOnly() async throws {
        try await canteen.open()
        let other = UUID.v7()
        let refunded = UUID.v7()
        for sale in [other, refunded] {
            try await canteen.sell(sale)
            try await canteen.accept(sale)
        }
        try await canteen.database.execute(
            "insert into known_refund values (\(UUID.v7()), \(Attempt.chargeID(of: refunded, number: 1)), \(canteen.masha), 1500, now())")
        try await compare(reporting: [posted(other, 2_000)])
        try await expectEqual(kinds(), ["otherAmount", "refunded"])
        for sale in [other, refunded] { try await expectEqual(canteen.said(sale), [Charge.name, SaleCompleted.name]) }
    }

    @Test("A night is compared once, and after missed nights from the last one that was")
    func nights() async throws {
        let work = CompareSales(context: JobContext(canteen.database, canteen.outbox), zone: .moscow)
        try await expect(!work.advance(at: canteen.now), "the first start only marks where comparing begins")
        try await canteen.database.execute("update sales_comparison set due_at = due_at - interval '4 days'")
        let later = canteen.now + 4 * 86_400
        try await expectEqual([work.advance(at: later), work.advance(at: later + 60)], [true, false])
        let reaches = try await canteen.database.rows(
            "select since < now() - interval '119 hours' from sales_comparison where finished_at is null", as: Bool.self)
        expectEqual(reaches, [true])
        try await canteen.database.execute("update sales_comparison set queried_at = queried_at - interval '6 minutes'")
        try await expect(work.advance(at: later + 360), "a query without a report is sent again")
    }

    @Test("The accountant reads the differences of her school and marks them as checked, which a later comparison leaves so")
    func page() async throws {
        try await Counter.story(canteen) { counter in
            let person = UUID.v7()
            let lost = UUID.v7()
            let unknown = UUID.v7()
            let path = DifferencesPage.path
            let rights = RightsChanged(
                personID: person, version: 1, roles: [RoleHeld(schoolID: canteen.school, role: .accountant, classID: nil)], children: [])
            let foreign = SaleDifference(
                kind: .unknownSale, saleID: .v7(), chargeID: .v7(), personID: .v7(), schoolID: .v7(), day: canteen.today, what: "Кисель",
                amount: Money(kopecks: 100))
            try await canteen.database.transaction { tx in
                try Directory.apply([Told(rights)], in: tx)
                try foreign.save(in: tx)
            }
            let accountant = try await counter.reader(person, sections: ["desk"])
            let empty = try await accountant.get(path)
            PagesTests.isWhole(empty)
            #expect(empty.body.contains("Проверять нечего") && !empty.body.contains("Кисель"))
            try await expect(accountant.get("/canteen/sales").body.contains(path))
            try await expectEqual(counter.reader(canteen.cashier, sections: ["till"]).get(path).status, .notFound)

            try await canteen.sell(lost)
            try await canteen.accept(lost)
            try await compare(reporting: [posted(unknown, 2_000)])
            try await canteen.accept(lost)
            let found = try await accountant.get(path)
            PagesTests.isWhole(found)
            #expect(found.body.contains("сумма списана автоматически") && found.body.contains("Уточните у кассира"))
            #expect(found.body.contains("\(unknown.text)/checked") && !found.body.contains("\(lost.text)/checked"))
            for sale in [unknown, foreign.saleID] {
                try await expectEqual(accountant.post("\(path)/\(sale.text)/checked", [:]).status, .seeOther)
            }
            try await compare(reporting: [posted(unknown, 2_000), posted(lost, 1_500)])
            let checked = try await accountant.get(path)
            #expect(checked.body.contains("Проверено бухгалтером") && checked.body.contains("Проверять нечего"))
            try await expectEqual(kinds(), ["unknownSale"], "the other school's stays open")
        }
    }
}
