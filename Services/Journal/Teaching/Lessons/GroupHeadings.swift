import Directory
import Events
import Foundation
import Kernel
import Postgres

/// The headings of groups' gradebooks. That of an individual group names its pupil, and so is only for those who write in it.
package struct GroupHeadings: Sendable {
    /// The names of the pupils, by their individual groups.
    package private(set) var pupils: [UUID: String] = [:]

    /// - Parameter isOpen: whether the reader may see a group's pupil.
    package init(_ timetable: SchoolTimetable, in tx: borrowing Transaction, isOpen: (UUID) -> Bool) throws {
        var owners: [UUID: UUID] = [:]
        for own in timetable.curricula.all where own.way == .individually {
            if let group = own.groupID, isOpen(group) { owners[group] = own.pupilIDs.first }
        }
        guard !owners.isEmpty else { return }
        let children: [ChildRecord] = try Directory.children(Set(owners.values).sorted(), in: tx)
        pupils = owners.compactMapValues { id in children.first { $0.id == id }?.listedName }
    }

    func heading(of group: ClubTimetable.Group) -> String { pupils[group.id].map { "\($0) · \(group.subject)" } ?? group.heading }
}

extension Planner {
    /// Returns a planner that calls individual groups by their pupils, for the pages of substitutions.
    static func namingPupils(_ school: UUID, in tx: borrowing Transaction) throws -> Planner {
        var planner: Planner = try Planner(school, in: tx)
        planner.pupils = try GroupHeadings(planner.timetable, in: tx) { _ in true }.pupils
        return planner
    }
}

extension SchoolTimetable {
    /// Returns the groups whose gradebooks are listed on a day. An individual group is never closed, and is listed in its own year.
    func listedClubs(on day: Day) -> [ClubTimetable.Group] {
        let begin: Day = calendar.firstDay(ofYearBegunBy: day)
        let taken: Set<UUID> = Set(curricula.all.filter { begin <= $0.last }.compactMap(\.groupID))
        return clubs.groups.filter { !$0.isClosed && ($0.purpose != .individual || taken.contains($0.id)) }
    }
}
