import Foundation
import Web

extension LinkRow {
    /// The class teacher's pages of a class.
    package static func ofClass(_ schoolClass: UUID, current: String, sight: ClassSight = .everything, _ visit: Visit) -> LinkRow {
        func link(_ page: String, _ title: String, _ address: String) -> Link { Link(title, address, isCurrent: page == current) }
        let tabs: [(needs: ClassSight, link: Link)] = [
            (.absentees, link("today", visit.tr("Today"), Routes.address("/journal/classes/{class}/today", schoolClass))),
            (.absences, link("missed", visit.tr("Missed lessons"), Routes.address("/journal/classes/{class}/missed", schoolClass))),
            (.everything, link("releases", visit.tr("Releases"), Routes.address("/journal/classes/{class}/releases", schoolClass))),
            (
                .everything,
                link("achievements", visit.tr("Portfolio"), Routes.address("/journal/classes/{class}/achievements", schoolClass))
            ),
            (.everything, link("papers", visit.tr("Papers"), Routes.address("/journal/classes/{class}/papers", schoolClass))),
        ]
        return LinkRow(visit.tr("The class"), tabs.filter { $0.needs <= sight }.map(\.link))
    }
}
