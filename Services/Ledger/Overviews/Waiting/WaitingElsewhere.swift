import Foundation
import Kernel
import Postgres
import Web

/// Counts the families' money that waits for an accountant at one of her other schools.
struct WaitingElsewhere: Codable, Sendable {
    let school: UUID
    let lostPayments: Int
    let openingLists: Int
    let cashOuts: Int
    /// The bank payments that are on no account yet, whether unclear or ready.
    let payments: Int

    /// Returns SQL for a JSON array of these schools' counts. It is a column of another statement, so the page needs none for a school.
    static func column(of schools: [UUID]) -> SQL {
        guard !schools.isEmpty else { return "'[]'::jsonb" }
        return """
            (select jsonb_agg(jsonb_build_object(
                'school', other.id,
                'lostPayments', (select count(*) from lost_payment where school_id = other.id and checked_at is null),
                'openingLists', (select count(*) from opening_list where school_id = other.id and is_confirmed is null),
                'cashOuts', (select count(*) from cash_out where school_id = other.id and state = 'asked'),
                'payments', \(ListedPayment.countOfWaiting(at: "other.id"))) order by other.id)
            from unnest(\(schools)::uuid[]) other (id))
            """
    }

    /// Returns the lines, each with the school's name and a link that opens that school.
    func lines(_ visit: Visit) -> [WaitingLine] {
        let name: String = visit.name(ofWorkplace: school)
        func line(_ title: String, _ count: Int, _ address: String) -> WaitingLine {
            WaitingLine(title: "\(title) · \(name)", count: count, address: SchoolLinks(school).address(address))
        }
        return [
            line(visit.tr("Payments that the restore took away"), lostPayments, LostPaymentsPage.address(school)),
            line(
                visit.tr("Opening balances to confirm"), openingLists, Routes.address("/ledger/schools/{school}/opening-balances", school)),
            line(visit.tr("Requests for money back"), cashOuts, "/ledger/cash-outs"),
            line(visit.tr("Payments that are not credited"), payments, "/ledger/desk/registers"),
        ]
    }
}
