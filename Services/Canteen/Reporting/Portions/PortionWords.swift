import Directory
import Foundation
import Web

extension PortionDay? {
    /// Says whether the day has its menu.
    func menuWords(_ visit: Visit) -> String {
        switch self?.state {
        case .counted: visit.tr("published")
        case .noMenu: visit.tr("missing")
        case .dayOff: visit.tr("a day without meals")
        case nil: visit.tr("no data")
        }
    }
}

extension [PortionDay] {
    /// Says when the oldest portions were counted; nil if there are none.
    func countedWords(_ visit: Visit) -> String? {
        let oldest: Date? = filter { $0.state == .counted }.map(\.countedAt).min()
        return oldest.map { visit.tr("Portions were counted: %@.", visit.format.moment($0, now: visit.now)) }
    }
}

extension [SchoolRecord] {
    /// The schools' names in one line; nil if there are none.
    var listedNames: String? { isEmpty ? nil : map(\.name).joined(separator: ", ") }
}
