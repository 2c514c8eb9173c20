import Foundation
import Web

extension LinkRow {
    /// The class teacher's pages of a class.
    static func ofClass(_ schoolClass: UUID, current: String, _ visit: Visit) -> LinkRow {
        func link(_ page: String, _ title: String, _ address: String) -> Link { Link(title, address, isCurrent: page == current) }
        return LinkRow(
            visit.tr("The class"),
            [
                link("today", visit.tr("Today"), Routes.address("/journal/classes/{class}/today", schoolClass)),
                link("missed", visit.tr("Missed lessons"), Routes.address("/journal/classes/{class}/missed", schoolClass)),
                link("releases", visit.tr("Releases"), Routes.address("/journal/classes/{class}/releases", schoolClass)),
                link("achievements", visit.tr("Portfolio"), Routes.address("/journal/classes/{class}/achievements", schoolClass)),
            ])
    }
}
