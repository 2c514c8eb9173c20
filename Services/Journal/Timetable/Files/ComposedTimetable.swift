import Directory
import Foundation
import Kernel
import Postgres

/// A draft on its way through the preview. It names groups and teachers by their identifiers, so no name is asked about.
struct ComposedTimetable: Codable, Sendable, Equatable {
    /// The day whose teachers the lines name.
    let day: Day
    let lines: [ReplaceLines.NewLine]
    /// The classes that each group's pupils come from, by group ID.
    let homes: [UUID: [UUID]]
    let newGroups: [NeededGroups.New]

    /// Whether its classes and groups still exist, and its teachers may still teach.
    func isCurrent(at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        let planner: Planner = try Planner(school, in: tx)
        let classes: Set<UUID> = Set(planner.classes.map(\.id))
        let groups: Set<UUID> = classes.union(try Directory.groups(ofSchool: school, in: tx).map(\.id))
            .union(newGroups.filter { classes.contains($0.schoolClass) }.map(\.id))
        return lines.allSatisfy { groups.contains($0.group) } && Set(lines.flatMap(\.teachers)).allSatisfy(planner.mayTeach)
    }
}
