import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Names the subgroup of a changed lesson for a pupil who is in none yet, and so has the lessons of all of them.
///
/// It costs a statement only when such a pupil has such a lesson.
struct SubgroupNames: Sendable {
    /// By child, the subgroups that are named to him.
    private let named: [UUID: Set<UUID>]
    private let records: [UUID: GroupRecord]

    /// Reads the names for the children's changed lessons after a day.
    ///
    /// - Parameter homes: each child's class.
    /// - Parameter groups: each child's groups beside his class, with what is learned there.
    init(
        in published: PublishedDays, after day: Day, homes: [UUID: UUID], groups: [UUID: [UUID: String]], _ tx: borrowing Transaction
    ) throws {
        var named: [UUID: Set<UUID>] = [:]
        for (child, home) in homes {
            for one in published.days(of: child, in: home) where one.day > day {
                let own: [UUID: String] = published.itinerary(of: child).groups(on: one.day) ?? groups[child] ?? [:]
                let changed: [LessonSlot] = one.lessons.filter { $0.isCancelled || $0.isAdded == true || $0.insteadOf != nil }
                let inPlace: [UUID] = changed.compactMap { Self.group(toName: $0.groupID, of: $0.subject, asMemberOf: own) }
                let moved: [UUID] = one.moves.compactMap { Self.group(toName: $0.groupID, of: $0.subject, asMemberOf: own) }
                named[child, default: []].formUnion(inPlace + moved)
            }
        }
        let ids: [UUID] = Array(Set(named.values.joined()))
        self.named = named
        records = try ids.isEmpty ? [:] : Directory.groups(ids, in: tx)
    }

    /// Returns a changed lesson's subject as it is told of a child.
    func subject(_ subject: String, in group: UUID?, for child: UUID) -> String {
        guard let group, named[child]?.contains(group) == true else { return subject }
        return Self.subject(subject, of: records[group])
    }

    /// Returns a lesson's group if the pupil has the lesson without being a member; else nil.
    static func group(toName group: UUID?, of subject: String, asMemberOf own: [UUID: String]) -> UUID? {
        guard let group, own[group] == nil, own.hasLesson(in: subject, of: group) else { return nil }
        return group
    }

    /// Returns «История, 1 группа» for a subgroup, and the subject alone for any other group or an unknown one.
    static func subject(_ subject: String, of group: GroupRecord?) -> String {
        guard let group, group.kind == .subgroup else { return subject }
        return "\(subject), \(group.title)"
    }
}
