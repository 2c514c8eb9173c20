import Kernel
import Web

extension Pager {
    /// Returns a pager that leads from a day to the previous and next days with a menu.
    static func ofMenuDays(_ visit: Visit, _ day: Day, _ neighbours: (before: Day?, after: Day?)) -> Pager {
        Pager(
            visit.tr("Day"), visit.format.longDate(day), before: neighbours.before.map { "\(visit.path)?day=\($0)" },
            visit.tr("Previous day"), after: neighbours.after.map { "\(visit.path)?day=\($0)" }, visit.tr("Next day"))
    }
}
