import Foundation
import Kernel
import Postgres
import Web

/// A school's months of meals that are over and not closed.
struct MonthsToClose {
    private let school: UUID
    /// The months, oldest first. One for which no meal is booked is not among them.
    private let months: [Month]

    init(of school: UUID, before current: Month, in tx: borrowing Transaction) throws {
        self.school = school
        months = try tx.rows(
            "select month from told_month where school_id = \(school) and month < \(current.first) and not is_closed order by month",
            as: Day.self
        ).map(Month.init(of:))
    }

    /// Returns the line that leads to the latest month, whose closing closes the earlier ones too.
    func lines(_ visit: Visit) -> [WaitingLine] {
        guard let last = months.last else { return [] }
        let address: String = Routes.address("/ledger/schools/{school}/month", school, query: ["month": last.iso])
        return [WaitingLine(title: visit.tr("Close the month: %@", visit.monthWithYear(last)), count: months.count, address: address)]
    }
}
