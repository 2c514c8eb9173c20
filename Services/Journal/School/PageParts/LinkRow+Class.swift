import Foundation
import Web

extension LinkRow {
    /// The class teacher's pages of a class.
    package static func ofClass(
        _ schoolClass: UUID, current: String, sight: ClassSight = .everything, keepsMarks: Bool = true, _ visit: Visit
    ) -> LinkRow {
        func link(_ page: String, _ title: String, _ address: String) -> Link { Link(title, address, isCurrent: page == current) }
        let tabs: [(needs: ClassSight, isOfMarks: Bool, link: Link)] = [
            (.absentees, false, link("today", visit.tr("Today"), Routes.address("/journal/classes/{class}/today", schoolClass))),
            (.absences, false, link("missed", visit.tr("Absences"), Routes.address("/journal/classes/{class}/missed", schoolClass))),
            (.everything, true, link("releases", visit.tr("Releases"), Routes.address("/journal/classes/{class}/releases", schoolClass))),
            (
                .everything, false,
                link("achievements", visit.tr("Portfolio"), Routes.address("/journal/classes/{class}/achievements", schoolClass))
            ),
            (.everything, true, link("papers", visit.tr("Papers"), Routes.address("/journal/classes/{class}/papers", schoolClass))),
        ]
        return LinkRow(visit.tr("The class"), tabs.filter { $0.needs <= sight && (keepsMarks || !$0.isOfMarks) }.map(\.link))
    }
}
