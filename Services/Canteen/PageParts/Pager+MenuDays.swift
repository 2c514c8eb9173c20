import Kernel
import Web

extension Pager {
    /// A day between the nearest days with a menu.
    static func ofMenuDays(_ visit: Visit, _ day: Day, _ neighbours: (before: Day?, after: Day?)) -> Pager {
        Pager(
            visit.tr("Day"), visit.format.longDate(day), before: neighbours.before.map { "\(visit.path)?day=\($0)" },
            visit.tr("The day before"), after: neighbours.after.map { "\(visit.path)?day=\($0)" }, visit.tr("The day after"))
    }
}
