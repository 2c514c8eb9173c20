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

    /// Whether the lines that it would add have groups that still exist and teachers who may still teach.
    func isCurrent(at school: UUID, in tx: borrowing Transaction) throws -> Bool {
        let context: CurriculumContext = try CurriculumContext(school, on: day, in: tx)
        let classes: Set<UUID> = Set(context.groups.classes.map(\.id))
        let groups: Set<UUID> = classes.union(context.groups.parts.map(\.id))
            .union(newGroups.filter { classes.contains($0.schoolClass) }.map(\.id))
        return lines.allSatisfy { line in
            groups.contains(line.group) && context.staffIDs.isSuperset(of: line.teachers)
                || context.lines.contains { $0.holds(on: day) && line.isSame(as: $0) }
        }
    }
}
