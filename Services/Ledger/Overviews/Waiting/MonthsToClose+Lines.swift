import Foundation
import Kernel
import Web

extension MonthsToClose {
    /// Returns the line that leads to the latest month, whose closing closes the earlier ones too.
    func lines(_ visit: Visit) -> [WaitingLine] {
        guard let last = months.last else { return [] }
        let address: String = Routes.address("/ledger/schools/{school}/month", school, query: ["month": last.iso])
        return [WaitingLine(title: visit.tr("Close the month: %@", visit.monthWithYear(last)), count: months.count, address: address)]
    }
}
