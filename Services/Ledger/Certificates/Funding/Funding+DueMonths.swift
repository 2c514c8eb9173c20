import Directory
import Foundation
import Kernel
import Postgres

extension Funding {
    /// For how many days a month that begins after the pupil has left waits for his contract's end, or for his return.
    ///
    /// Journal tells the end only when the order has stood for seven days, because an end cannot be taken back.
    static let daysOfWaiting: Int = 14

    /// Returns the unpaid months that are to be paid by a day. None is that begins when the organisation is closed.
    func dueMonths(on today: Day, in tx: borrowing Transaction) throws -> [FundingMonth] {
        let unpaid: [FundingMonth] = unpaidMonths(begunBy: today)
        let organisation: SchoolRecord? = try unpaid.isEmpty ? nil : Directory.school(organisationID, in: tx)
        let begun: [FundingMonth] = unpaid.filter { organisation?.isClosed(on: $0.firstDay) != true }
        guard endsOn == nil, !begun.isEmpty else { return begun }
        let ordered: SQL = Departure.firstDay(of: "m.person_id", from: nil, today: "\(today)::date")
        let found: Day?? = try tx.first(
            "select least(case when not m.is_open then m.left_on end, \(ordered)) from meals_account m where m.person_id = \(child)",
            as: Day?.self)
        guard let gone = found ?? nil else { return begun }
        return begun.filter { $0.firstDay < gone || $0.firstDay + Self.daysOfWaiting <= today }
    }

    /// Whether months have begun, and all of them wait because the pupil has left or the organisation is closed.
    func isWaiting(on today: Day, in tx: borrowing Transaction) throws -> Bool {
        try !unpaidMonths(begunBy: today).isEmpty && dueMonths(on: today, in: tx).isEmpty
    }

    private func unpaidMonths(begunBy day: Day) -> [FundingMonth] { standingMonths.filter { !$0.isPaid && $0.firstDay <= day } }
}
