import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Who is in which group of a school on a day, and where something is wrong: a pupil of a divided class is in exactly
/// one of the groups for a subject (LS-3).
package struct SchoolDivisions: Sendable {
    /// One subject for which a class is divided.
    package struct Division: Sendable, Equatable {
        package let subject: String
        package let groups: [GroupRecord]
        /// The groups of each pupil of the class: none and two are both wrong.
        package let places: [UUID: [UUID]]
        /// The pupils who need no group, because their own curricula take them out of the subject.
        package let exempt: Set<UUID>

        /// Whether a pupil must be in one of the groups; in an elective he need not.
        package var isCompulsory: Bool { CompulsorySubject.isCompulsory(subject, subgroups: groups.count) }
    }

    /// How many learn in each group.
    package private(set) var sizes: [UUID: Int] = [:]
    /// The divisions of each class, sorted by subject.
    package private(set) var divisions: [UUID: [Division]] = [:]

    /// - Parameter only: one class; nil for all of them.
    package init(_ school: UUID, only: UUID? = nil, on day: Day, in transaction: borrowing Transaction) throws {
        let groups = try Directory.groups(ofSchool: school, in: transaction).filter { group in
            only.map { group.classIDs.contains($0) } ?? true
        }
        let pupils =
            try only.map { try Directory.pupils(of: $0, in: transaction) }
            ?? Directory.pupils(ofSchool: school, in: transaction)
        let classes = Dictionary(grouping: pupils.filter { $0.classID != nil }, by: { $0.classID ?? $0.id }).mapValues { $0.map(\.id) }
        var members: [UUID: Set<UUID>] = [:]
        for learner in try GroupPeople.learners(of: groups.map(\.id), in: transaction) where learner.isThere(on: day) {
            members[learner.groupID, default: []].insert(learner.personID)
        }
        for group in groups {
            sizes[group.id] =
                group.kind.takesWholeClasses ? group.classIDs.map { classes[$0]?.count ?? 0 }.reduce(0, +) : members[group.id]?.count ?? 0
        }
        let apart: [(pupil: UUID, subject: String)] = try transaction.rows(
            "select person_id, subject from own_subject where school_id = \(school) and \(day) between from_on and until_on",
            as: UUID.self, String.self)
        for (schoolClass, people) in classes {
            let dividing = groups.filter { $0.kind == .subgroup && $0.classIDs.contains(schoolClass) }
            divisions[schoolClass] = Dictionary(grouping: dividing, by: { $0.subject ?? "" }).map { subject, groups in
                Division(
                    subject: subject, groups: groups,
                    places: Dictionary(
                        people.map { person in (person, groups.map(\.id).filter { members[$0]?.contains(person) == true }) },
                        uniquingKeysWith: { $1 }), exempt: Set(apart.filter { $0.subject == subject }.map(\.pupil)))
            }.sorted { $0.subject < $1.subject }
        }
    }

    /// By class, how many pupils are in no group or in two for some subject. Classes without such pupils are left out.
    package var troubles: [UUID: Int] {
        divisions.mapValues { divisions in
            let wrong: [UUID] = divisions.flatMap { division in
                let isCompulsory: Bool = division.isCompulsory
                return division.places.filter {
                    $0.value.count > 1 || $0.value.isEmpty && isCompulsory && !division.exempt.contains($0.key)
                }.keys
            }
            return Set(wrong).count
        }.filter { $0.value > 0 }
    }
}
