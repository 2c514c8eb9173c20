import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// What a school would leave unfinished if it closed, in lines for the operator.
struct ClosingPreview: Sendable {
    static let hearing: Hearing = Hearing(
        queue: "identity.closings", remembers: false,
        [
            .each(SchoolBalancesReported.self) { heard, tx, _ in
                try tx.execute("update closing_preview set balances = \(JSON(heard.event)) where id = \(heard.event.previewID)")
            }
        ])

    let school: UUID
    /// How long Ledger may take to answer.
    var patience: Duration = .seconds(15)

    func lines(_ database: Database, _ outbox: Outbox) async throws -> [String] {
        let own: [String] = try await database.read { try people(in: $0) }
        guard let report: SchoolBalancesReported = try await balances(database, outbox) else {
            return own + ["balances: unknown, because Ledger has not answered. Identity and Ledger must both be running."]
        }
        return own + [
            "accounts with money: \(report.creditorCount), \(Self.roubles(report.credit))",
            "accounts in debt: \(report.debtorCount), \(Self.roubles(report.debt))",
            "requests for a refund that wait: \(report.refundCount)",
        ]
    }

    private func people(in tx: borrowing Transaction) throws -> [String] {
        try tx.rows(
            """
            select unnest(array[
                'pupils who have not left: ' || (select count(*) from pupil where school_id = \(school) and not ended),
                'orders about pupils that wait for their day: ' || (
                    select count(*) from order_line where school_id = \(school) and state = 'ahead'),
                'requests to transfer here that wait: ' || (
                    select count(*) from transfer where to_school_id = \(school) and state = 'asked'),
                'scheduled changes of year: ' || (select count(*) from year_change where school_id = \(school) and state = 'scheduled'),
                'staff, who keep their access: ' || (
                    select count(distinct person_id) from role_held where school_id = \(school) and not ended)])
            """, as: String.self)
    }

    private func balances(_ database: Database, _ outbox: Outbox) async throws -> SchoolBalancesReported? {
        let id: UUID = .v7()
        try await database.transaction { tx in
            try tx.execute("insert into closing_preview (id) values (\(id))")
            try outbox.publish(SchoolClosingPreviewed(previewID: id, schoolID: school), in: tx)
        }
        let deadline: ContinuousClock.Instant = .now + patience
        var report: SchoolBalancesReported?
        while report == nil, .now < deadline {
            try await Task.sleep(for: .milliseconds(100))
            report = try await database.rows(
                "select balances from closing_preview where id = \(id) and balances is not null", as: JSON<SchoolBalancesReported>.self
            ).first?.value
        }
        try await database.execute("delete from closing_preview where id = \(id)")
        return report
    }

    private static func roubles(_ sum: Money) -> String { String(format: "%lld.%02lld RUB", sum.kopecks / 100, sum.kopecks % 100) }
}
